// How a view names its stacks: in the title, and in the parts that only `--all` and `--stacks` have.
import { shortList } from '../../core/diagnostics.ts';
import { hasDeferred, type Plan, type PlanStep, type RunHead } from '../../core/documents/plan.ts';
import type { DriftReport } from '../../core/documents/reports.ts';
import { escapeText, stackPhrase } from '../text.ts';
import { type Detail, type EntrySection, entry, type Line, list } from './view.ts';
import { targetWords } from './words.ts';

type OfStacks<Step> = Pick<Plan, 'stacks' | 'deferred' | 'undeclared' | 'output_changes'> & {
  readonly steps: readonly Step[];
};

export function stackLine(stack: string, counts: string): Line {
  return { stack: escapeText(stack), counts };
}

/** The stacks that a report is about, for its title. Null if it is about all stacks of the log. */
export function stacksOf({ stack, stacks = stack === null ? [] : [stack] }: Pick<DriftReport, 'stack' | 'stacks'>) {
  const [noun, names] = stackPhrase(stacks);
  return stacks.length === 0 ? null : { noun, names };
}

/** `stack prod`, for a title. Empty for a plan without a stack. */
export function stackWords({ stacks }: Pick<Plan, 'stacks'>): readonly string[] {
  return stacks.length === 0 ? [] : [stackPhrase(stacks).join(' ')];
}

/** Each is followed by its preposition, if the title names stacks or playbooks. */
const TITLES = {
  plan: ['Plan', 'of'],
  apply: ['Apply', 'of'],
  destroy: ['Destroy'],
  adopt: ['Adopt', 'into'],
} as const;

const MODES = { live: '', offline: ', offline', mixed: ', partly offline' } as const;

/** The title of a plan, or of the report of its apply: `Plan of stack dev on the emulator`. */
export function runTitle(
  verb: keyof typeof TITLES,
  run: RunHead,
  { namesPlaybooks = false }: Pick<Detail, 'namesPlaybooks'>,
): string {
  const [word, ...preposition] = TITLES[verb];
  const stacks = stackWords(run);
  const paths = escapeText(playbookPaths(run));
  const named = [...stacks, ...(namesPlaybooks ? [stacks.length === 0 ? paths : `(${paths})`] : [])];
  const mode = run.replay ? escapeText(`, as recorded at ${run.replay.recorded_at}`) : MODES[run.mode];
  return `${[word, ...(named.length === 0 ? [] : preposition), ...named].join(' ')} on ${targetWords(run.target)}${mode}`;
}

export function playbookPaths({ playbook, playbooks }: Pick<Plan, 'playbook' | 'playbooks'>): string {
  return shortList([...new Set([playbook, ...playbooks.slice(1)].map(({ path }) => path))]);
}

const FEWEST_IDLE = 4;

/**
 * A line for each stack. Beside stacks that change, many unchanged ones share a line. `countsOf` words the part of the
 * report that is the line's own.
 */
export function stackLines<Step extends PlanStep>(
  { stacks, deferred, steps, undeclared, output_changes = [] }: OfStacks<Step>,
  { verbose }: Detail,
  countsOf: (own: Pick<OfStacks<Step>, 'steps' | 'undeclared' | 'output_changes'>) => string,
): readonly Line[] {
  if (deferred === undefined) return [];
  const partOf = (names: readonly string[]) => {
    const isOwn = ({ stack }: { readonly stack: string | null }) => names.includes(stack ?? '');
    return {
      steps: steps.filter(isOwn),
      undeclared: undeclared.filter(isOwn),
      output_changes: output_changes.filter(isOwn),
    };
  };
  const idle = stacks.filter((name) => {
    const own = partOf([name]);
    return own.undeclared.length + own.output_changes.length === 0 && own.steps.every(isAsDeclared);
  });
  const isJoined = !verbose && idle.length >= FEWEST_IDLE && idle.length < stacks.length;
  const single = stacks.filter((name) => !isJoined || !idle.includes(name)).map((name) => [name]);
  return [
    ...(isJoined ? [...single, idle] : single).map((names) => stackLine(names.join(', '), countsOf(partOf(names)))),
    ...deferred.map(({ stack }) => stackLine(stack, 'deferred')),
  ];
}

function isAsDeclared({ change, record, diagnostics }: PlanStep): boolean {
  return change === 'none' && record === null && diagnostics.every(({ severity }) => severity === 'note');
}

export function deferredSection({ deferred = [] }: Pick<Plan, 'deferred'>): EntrySection {
  const entries = deferred.map(({ stack, reason }) =>
    entry(escapeText(stack), { status: 'doubtful', rule: 'deferred', text: 'deferred', remarks: [escapeText(reason)] }),
  );
  return list('Deferred stacks', 'warning', entries);
}

/** Ends the summary, which is all that some formats show. */
export function deferredSentence(plan: Pick<Plan, 'deferred'>): string {
  return hasDeferred(plan) ? ` Deferred: ${deferredNames(plan)}.` : '';
}

export function deferredNames({ deferred = [] }: Pick<Plan, 'deferred'>): string {
  return escapeText(deferred.map(({ stack }) => stack).join(', '));
}

// Dangers come from changes, codes and values. A diagnostic's text may be quoted, but never decides.
import type { Change, FieldDetails } from '../../core/changes/change.ts';
import type { DangerCatalogue } from '../../core/changes/dangers.ts';
import {
  type Danger,
  type DangerKind,
  type DescribedDanger,
  dangersBetween,
  ranked,
} from '../../core/changes/dangers.ts';
import type { Code } from '../../core/diagnostics.ts';
import { goesWithContainer, hasPendingWrite, type PlanStep } from '../../core/documents/plan.ts';
import { inlineValue } from '../../core/text/inline-value.ts';
import { outsideChanges } from './outside-changes.ts';

type Step = Omit<PlanStep, 'dangers'>;

/** The planner's knowledge about a step, beyond what it prints. */
export interface DangerContext {
  readonly catalogue: DangerCatalogue;
  /** Null without a live resource. */
  readonly change: Pick<Change, 'dangers' | 'normalized'> | null;
  /** Its kind has data, or takes its contents along. */
  readonly hasData: boolean;
  /** It depends on a replaced resource, so this plan is the reason why it is missing. */
  readonly followsReplacement: boolean;
  /** It adds a grant whose access the live policy gives already. */
  readonly gainsNothing?: boolean;
}

/** Only for the warnings of a step's read or write. A warning about its input belongs to the plan, so it needs a field's rule. */
const BY_CODE: ReadonlyMap<string, DangerKind> = new Map<Code, DangerKind>([
  ['STOPS_WORKLOADS', 'stopped-workload'],
  ['RESTARTS', 'stopped-workload'],
  ['INTERRUPTS', 'stopped-workload'],
  ['GRANTS_LOST', 'role-lost'],
]);

/** Gravest first. */
export function stepDangers(step: Step, context: DangerContext): readonly Danger[] {
  if (!mayChange(step)) return [...ranked(unmanagedDangers(step.unmanaged_fields)), ...droppedFields(step)];
  const isRemade = step.change === 'create' && context.followsReplacement;
  const isUnfinished = context.catalogue.leftByRuns?.some((field) => field in step.diff) === true;
  return ranked([
    ...removal(step, context),
    ...warnings(step),
    ...ofFields(step, context),
    ...(step.change === 'move' ? [move(step)] : []),
    ...restoration(step, context),
    ...(isRemade || isUnfinished ? [] : outsideChanges(step)),
    ...droppedFields(step),
  ]);
}

export function unmanagedDangers(fields: FieldDetails['unmanaged_fields'] = []): readonly DescribedDanger[] {
  const dangers = fields.flatMap(({ path, danger: kind, why }) =>
    kind === null ? [] : { kind, path, text: why ?? path },
  );
  // Several members of one new rule are one danger.
  return [...new Map(dangers.map((danger) => [danger.text, danger])).values()];
}

export function droppedFields({ dropped = [], leaves = [] }: FieldDetails): readonly DescribedDanger[] {
  return dropped.map(({ path, actual }) => {
    const isCleared = leaves.some((leaf) => leaf.path === path && leaf.desired === null);
    const text = `${path} left the playbook and ${isCleared ? 'is cleared; it was' : 'stays'} ${inlineValue(actual)}`;
    return { kind: 'dropped-field', path, text };
  });
}

/** A step that was not read counts, so that an offline plan shows what a pull request asks for. */
function mayChange(step: Step): boolean {
  if (step.held !== null || (step.change === 'delete' && step.present === false)) return false;
  return hasPendingWrite(step) || step.change === 'unknown' || goesWithContainer(step);
}

function isDeletion(step: Step): boolean {
  return step.change === 'delete' || goesWithContainer(step);
}

function removal(step: Step, { hasData }: DangerContext): readonly Danger[] {
  const isReplaced = step.change === 'replace';
  // A removed grant is listed as a lost role.
  if (!(isReplaced || isDeletion(step)) || step.words?.noun === 'grant') return [];
  const notes = step.diagnostics.filter(({ code }) => code === 'CONTENTS_GO');
  const contents = notes.map(({ detail }) => detail).join(' ');
  const isDataNamed = !step.words?.hasNoData && notes.some(({ severity }) => severity !== 'note');
  const losesData = hasData || isDataNamed;
  if (!isReplaced) return [{ kind: losesData ? 'data-loss' : 'deletion', contents }];
  const replacement = { kind: 'replacement', contents: '' } as const;
  return losesData ? [{ kind: 'data-loss', contents }, replacement] : [replacement];
}

function warnings({ diagnostics }: Step): readonly Danger[] {
  return diagnostics.flatMap(({ code, detail }) => {
    const kind = BY_CODE.get(code);
    return kind === undefined ? [] : { kind, path: null, text: detail };
  });
}

/** The provider's change has the dangers of an update. Any other step makes or removes all fields at once. */
function ofFields(step: Step, { catalogue, change, gainsNothing }: DangerContext): readonly Danger[] {
  if (step.change === 'create' && gainsNothing) return [];
  if (step.change === 'update' || step.change === 'move') return change?.dangers ?? [];
  const desired = step.desired ?? {};
  const sides = isDeletion(step) ? ([{ ...desired, ...change?.normalized }, {}] as const) : ([{}, desired] as const);
  return dangersBetween(catalogue, step.kind ?? '', sides);
}

function restoration({ kind, diagnostics }: Step, { catalogue }: DangerContext): readonly Danger[] {
  const isRestored = diagnostics.some(({ code }) => code === 'RESTORES');
  if (!isRestored || catalogue.restoresAccess?.(kind ?? '') !== true) return [];
  return [{ kind: 'role-gained', path: null, text: 'is restored, and so is the access that it gave' }];
}

function move({ diff: { parent } }: Step): Danger {
  const [from, to] = [parent?.actual, parent?.desired].map((name = null) => inlineValue(name));
  return { kind: 'move', path: 'parent', text: `moves from ${from} to ${to}, and inherits other grants and policies` };
}

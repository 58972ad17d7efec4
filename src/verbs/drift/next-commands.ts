import { type Advice, infra, PLAYBOOK, type Word } from '../../core/advice.ts';
import type { DriftEntry, DriftReport, NotUndone } from '../../core/documents/reports.ts';
import { groupBy } from '../../core/graph.ts';
import { UNSCOPED } from '../../core/log/facts.ts';
import { forbids } from '../../core/policies/findings.ts';

interface DriftRun {
  readonly targets: readonly string[];
  /** The stacks of the run's playbooks. Without `--stack`, a report has the log's other stacks too. */
  readonly stacks: ReadonlySet<string>;
  /** The run has `--all` or the like, which `adopt` does not take. */
  readonly isOfStacks: boolean;
  /** Whether infra.yaml has the stack's playbooks. */
  isListed(stack: string): boolean;
}

/** Unlike `PLAYBOOK`, it is never filled in with the run's own. */
const ITS_PLAYBOOK: Word = { placeholder: '<its playbook>' };

/** The commands that undo and accept the report's changes. Null if it has none that a plan or an adoption deals with. */
export function nextCommands(report: DriftReport, run: DriftRun) {
  const isOwn = ({ stack }: DriftEntry) => run.stacks.has(stack);
  const open = report.resources
    .filter(({ ignored }) => ignored === null)
    .map((entry) => (isOwn(entry) ? entry : { ...entry, isEnforced: undefined }));
  if (!open.some(hasChange)) return null;
  const commands = (entries: readonly DriftEntry[], isTogether: typeof isOwn, command: typeof undoing) =>
    [...groupBy(entries, (entry) => (isTogether(entry) ? null : entry.stack))].map(([stack, own]) => {
      // The run's own words may name a step that this stack lacks.
      const targets = stack === null || run.targets.length === 0 ? run.targets : own.map(({ urn }) => urn);
      return command(
        stackWords(stack, run),
        targets.flatMap((target) => ['--target', target]),
        own,
      );
    });
  return {
    undo: commands(open.filter(isPlanned), isOwn, undoing),
    accept: commands(open.filter(hasChange), (entry) => isOwn(entry) && !run.isOfStacks, accepting),
    notUndone: notUndone(report, open),
  };
}

function undoing(stack: readonly Word[], selection: readonly Word[], entries: readonly DriftEntry[]): Advice {
  return infra('plan', ...stack, ...(entries.some(hasUndeclaredChange) ? ['--revert'] : []), ...selection);
}

function accepting(stack: readonly Word[], selection: readonly Word[]): Advice {
  return infra('adopt', ...stack, '--write', ...selection);
}

/** Null stands for the stacks of the run. */
function stackWords(stack: string | null, { isListed, stacks }: DriftRun): readonly Word[] {
  if (stack === null) return [PLAYBOOK];
  const playbook = stacks.size === 0 ? PLAYBOOK : ITS_PLAYBOOK;
  if (stack === UNSCOPED) return [playbook];
  return [...(isListed(stack) ? [] : [playbook]), '--stack', stack];
}

/** The report's findings, less those that the undo deals with. */
function notUndone(
  { grants = [], violations = [], unallowed = [] }: DriftReport,
  open: readonly DriftEntry[],
): NotUndone {
  const findings = open.filter((entry) => entry.drift !== 'in_sync' || hasChange(entry));
  const planned = findings.filter(isPlanned);
  const undone = new Set(planned.filter(({ isEnforced }) => isEnforced !== false).map(({ urn }) => urn));
  const removed = new Set(unallowed);
  const staying = grants.filter(({ urn }) => !removed.has(urn));
  return {
    grants: staying.length,
    providersOfGrants: [...new Set(staying.map(({ urn }) => urn.slice(0, urn.indexOf(':'))))],
    unenforced: planned.filter(({ urn }) => !undone.has(urn)).length,
    fields: planned
      .filter(({ urn }) => undone.has(urn))
      .flatMap(({ irreversible = [], ignored_fields }) =>
        irreversible.flatMap(({ paths }) => paths).filter((path) => !Object.hasOwn(ignored_fields, path)),
      ).length,
    others: findings.length - planned.length,
    violations: violations.filter((one) => forbids(one) && !undone.has(one.urn ?? '')).length,
  };
}

function isPlanned(entry: DriftEntry): boolean {
  return hasChange(entry) || ['missing', 'not_managed'].includes(entry.drift);
}

function hasChange(entry: DriftEntry): boolean {
  return entry.fields.length > 0 || entry.hasStaleResult === true || hasUndeclaredChange(entry);
}

function hasUndeclaredChange({ unmanaged_fields: fields, ignored_fields: ignored }: DriftEntry): boolean {
  return fields.some(({ path }) => !Object.hasOwn(ignored, path));
}

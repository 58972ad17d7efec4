// The commands that undo and accept a report's changes. They do no more than the report lists.

import { differencesOf } from '../../core/changes/differences.ts';
import { type Advice, infra, PLAYBOOK, type Word } from '../../core/command-hints.ts';
import { distinctBy } from '../../core/distinct.ts';
import {
  type AppliedDependency,
  countedOpenEdits,
  type DriftEntry,
  type DriftReport,
  hasDrift,
  isOnlyToUndo,
  type NotUndone,
  type Removal,
  type WaitingWork,
} from '../../core/documents/reports.ts';
import { closureOf, type Edges, reversed } from '../../core/graph.ts';
import { UNSCOPED } from '../../core/log/facts.ts';
import type { OwnershipModel } from '../../core/log/fold.ts';
import { forbids } from '../../core/policies/findings.ts';
import { withinStack } from '../../core/steps/address.ts';
import { isAtOrBelow, isRelated } from '../../core/value-paths.ts';

interface DriftRun {
  /** The report before `--known` or the nightly job has hidden a finding. */
  readonly whole: DriftReport;
  /** `--target` or `--exclude` may have left resources unchecked. */
  readonly isTargeted: boolean;
  /** The stacks of the run's playbooks. Without `--stack`, a report has the log's other stacks too. */
  readonly stacks: ReadonlySet<string>;
  /** The reports of those other stacks that were checked again, with their own playbooks. */
  readonly rechecked: ReadonlyMap<string, DriftReport>;
  /** The run has `--all` or the like, which `adopt` does not take. */
  readonly isOfStacks: boolean;
  /** Whether infra.yaml has the stack's playbooks. */
  isListed(stack: string): boolean;
  /** The log's resources. They stand in for the steps of a playbook that the run lacks, but only for `adopt`. */
  readonly owned: { readonly model: OwnershipModel; dependencies(): Edges };
}

/** Null stands for the stacks of the run. */
type Scope = string | null;

/** A step that a command for its whole scope would run, or the resource of an unknown step. */
interface Member {
  /** Its address, or else its URN. */
  readonly name: string;
  readonly urn: string | null;
  readonly dependsOn: readonly string[];
  readonly isEdited: boolean | 'unknown';
  readonly lacksAccepted?: boolean;
  readonly isNew?: boolean;
  readonly isAuthoritative?: boolean;
  /** Undefined unless the run has checked it. */
  readonly entry: DriftEntry | undefined;
}

interface Undo {
  readonly command: Advice;
  readonly dependencies: readonly AppliedDependency[];
}

/** Unlike `PLAYBOOK`, it is never filled in with the run's own. */
const ITS_PLAYBOOK: Word = { placeholder: '<its playbook>' };

/** The commands that undo or accept the `listed` part of the report. Null if it has nothing that they deal with. */
export function nextCommands(listed: DriftReport, run: DriftRun) {
  // Harmless changes get commands only where nobody can take those for the remedy of a finding.
  const isAskedFor = hasDrift(listed) ? ({ drift }: DriftEntry) => drift !== 'in_sync' : hasChange;
  const whole = withRechecked(run);
  const entries = new Map(whole.resources.map((entry) => [keyOf(entry), entry]));
  const withOwnStep = (entry: DriftEntry): DriftEntry => {
    const own = run.rechecked.has(entry.stack) ? entries.get(keyOf(entry)) : undefined;
    return { ...entry, step: own?.step, isEnforced: own?.isEnforced };
  };
  const open = listed.resources
    .filter((entry) => entry.ignored === null && entry.drift !== 'not_managed' && isAskedFor(entry))
    .map((entry) => (run.stacks.has(entry.stack) ? entry : withOwnStep(entry)));
  const grants = new Set(listed.grants?.map(({ urn }) => urn));
  const removals = (whole.unallowed ?? []).filter(({ urn }) => grants.has(urn));
  if (removals.length === 0 && !open.some(isPlanned)) return null;
  const commands = new Commands({ ...run, whole }, open, removals);
  const undoing = commands.undoing();
  const changed = open.filter(hasChange);
  const accepted = changed.filter((entry) => commands.accepts(entry));
  return {
    undo: undoing.map(({ command }) => command),
    accept: commands.accepting(),
    acceptsOnly: accepted.length < changed.length ? accepted : null,
    toDeclare: changed.flatMap((entry) =>
      isOnlyToUndo(entry) ? [] : unignored(entry, entry.unloggablePaths).map((path) => ({ entry, path })),
    ),
    pipelineVariables: changed.flatMap(({ urn, pipelineVariables = [] }) =>
      pipelineVariables.map((one) => ({ ...one, urn })),
    ),
    recheck: commands.rechecking(),
    dependencies: distinctBy(
      undoing.flatMap((one) => one.dependencies),
      ({ urn }) => urn,
    ),
    notUndone: notUndone(listed, open, removals, commands),
    waiting: commands.waitingWork(),
  };
}

/** The plan that creates the steps which nobody has applied. The nightly job has its own advice for those. */
export function createCommand({ resources, unapplied }: DriftReport): Advice | null {
  const isNew = ({ drift, ignored, isEnforced }: DriftEntry) =>
    drift === 'not_managed' && ignored === null && isEnforced !== false;
  return unapplied === undefined && resources.some(isNew) ? infra('plan', PLAYBOOK) : null;
}

/** The stacks in which a plan would deal with a change. */
export function stacksToUndo({ resources }: DriftReport): readonly string[] {
  return [
    ...new Set(resources.filter((entry) => entry.ignored === null && isPlanned(entry)).map(({ stack }) => stack)),
  ];
}

/** The run's report, in which each rechecked stack has the entries and the steps of its own. */
function withRechecked({ whole, rechecked }: DriftRun): DriftReport {
  const joined = <Item extends { readonly stack: string }>(itemsOf: (report: DriftReport) => readonly Item[]) => [
    ...itemsOf(whole).filter(({ stack }) => !rechecked.has(stack)),
    ...[...rechecked.values()].flatMap(itemsOf),
  ];
  return {
    ...whole,
    resources: joined(({ resources }) => resources),
    undeclared: joined(({ undeclared }) => undeclared),
    unallowed: joined(({ unallowed = [] }) => unallowed),
    playbookSteps: joined(({ playbookSteps = [] }) => playbookSteps),
  };
}

class Commands {
  readonly #run: DriftRun;
  readonly #open: readonly DriftEntry[];
  readonly #openKeys: ReadonlySet<string>;
  readonly #removals: readonly Removal[];
  /** The steps of all playbooks that were read. */
  readonly #steps: readonly Member[];
  /** The steps that are not created yet or that no update can put back, and those that need one. No undo plans them. */
  readonly #unplannable: ReadonlySet<string>;
  readonly #immutable: ReadonlySet<string>;

  /** The commands are for the `open` entries and for the `removals`. */
  constructor(run: DriftRun, open: readonly DriftEntry[], removals: readonly Removal[]) {
    this.#run = run;
    this.#open = open;
    this.#openKeys = new Set(open.map(keyOf));
    this.#removals = removals;
    this.#steps = [null, ...run.rechecked.keys()].flatMap((scope) => this.#membersOf(scope));
    const stuck = this.#steps.filter((step) => isUncreated(step) || isImmutable(step));
    this.#unplannable = closureOf(namesOf(stuck), reversed(edgesOf(this.#steps)));
    this.#immutable = new Set(stuck.flatMap((step) => (step.entry && isImmutable(step) ? keyOf(step.entry) : [])));
  }

  isImmutable(entry: DriftEntry): boolean {
    return this.#immutable.has(keyOf(entry));
  }

  waitingWork(): WaitingWork {
    const members = this.#steps;
    const planned = this.#open.filter(isUndoable);
    const targets = new Set(this.#targetsOf(planned, this.#removals));
    const drifted = members.filter(({ name, entry }) => targets.has(name) && entry?.isEnforced !== false);
    const strandedBy = ({ name: step }: Member) => {
      const needed = reachedFrom([step], members);
      const areImmutable = !needed.some(isUncreated);
      return { step, needs: namesOf(needed.filter(areImmutable ? isImmutable : isUncreated)), areImmutable };
    };
    const isStranded = ({ name }: Member) => this.#unplannable.has(name);
    return {
      stranded: drifted.filter((one) => isStranded(one) && !isImmutable(one)).map(strandedBy),
      edited: drifted
        .filter((one) => one.isEdited === true && !one.lacksAccepted && this.#isOpen(one) && !isStranded(one))
        .map(({ name }) => name),
    };
  }

  /**
   * A `drift` command for each stack whose playbook the run has not read. Such a stack gets no undo, because even a
   * target may bring a new step along.
   */
  rechecking(): readonly Advice[] {
    const stacks = new Set(this.#open.filter(isUndoable).map(({ stack }) => stack));
    return [...stacks]
      .filter((stack) => !this.#isRead(stack))
      .map((stack) => infra('drift', ...stackWords(stack, this.#run)));
  }

  undoing(): readonly Undo[] {
    const planned = this.#open.filter((entry) => isUndoable(entry) && this.#isRead(entry.stack));
    // In a plan of several stacks, a target would bring the steps of the stacks that it needs.
    const isByStack = this.#run.isOfStacks && this.#undoReachesOthers(null);
    const scopeOf = ({ stack }: { readonly stack: string }) => this.#scopeOf(stack, isByStack);
    return [...new Set([...planned, ...this.#removals].map(scopeOf))].flatMap((scope) => {
      const isInScope = (item: DriftEntry | Removal) => scopeOf(item) === scope;
      return this.#undo(scope, planned.filter(isInScope), this.#removals.filter(isInScope));
    });
  }

  accepts(entry: DriftEntry): boolean {
    return hasAcceptableChange(entry) && !isOnlyToUndo(entry) && this.#nameOf(entry) !== undefined;
  }

  accepting(): readonly Advice[] {
    const isSpared = (member: Member) =>
      this.#isBystander(member) || (member.entry !== undefined && isOnlyToUndo(member.entry));
    const accepted = this.#open.filter((entry) => this.accepts(entry));
    const byScope = Map.groupBy(accepted, ({ stack }) => this.#scopeOf(stack, this.#run.isOfStacks));
    return [...byScope].map(([scope, entries]) => {
      const adopt = (...words: readonly Word[]) => infra('adopt', ...stackWords(scope, this.#run), '--write', ...words);
      const members = this.#membersOf(scope);
      if (!members.some(isSpared)) return adopt();
      const targets = entries.flatMap((entry) => this.#nameOf(entry) ?? []);
      const spared = reachedFrom(targets, members).filter(isSpared);
      const excludes = spared.map(({ name }) => name);
      return adopt(...selectionWords(scope, targets, excludes));
    });
  }

  #undo(scope: Scope, entries: readonly DriftEntry[], removals: readonly Removal[]): readonly Undo[] {
    const reverts = entries.some(hasRevertibleChange);
    const words = [...stackWords(scope, this.#run), ...(reverts ? ['--revert'] : [])];
    if (!this.#undoReachesOthers(scope))
      return [{ command: infra('plan', ...words, ...this.#pruneWords(scope, [])), dependencies: [] }];
    const targets = this.#targetsOf(entries, removals).filter((name) => !this.#unplannable.has(name));
    // An output is no step, so no target names it.
    const hasOutput = entries.some((entry) => entry.hasStaleResult && this.#nameOf(entry) === undefined);
    return [
      ...(targets.length > 0 ? [this.#sparingPlan(scope, words, targets)] : []),
      ...(hasOutput ? [this.#sparingPlan(scope, stackWords(scope, this.#run), [])] : []),
    ];
  }

  #targetsOf(entries: readonly DriftEntry[], removals: readonly Removal[]): readonly string[] {
    return [
      ...entries.flatMap((entry) => this.#nameOf(entry) ?? []),
      ...removals.flatMap(({ steps }) => steps.find((step) => !this.#unplannable.has(step)) ?? steps.slice(0, 1)),
    ];
  }

  /** `--no-prune`, unless the run knows that the plan has nothing to prune. A target also selects its former resource. */
  #pruneWords(scope: Scope, targets: readonly string[]): readonly Word[] {
    const isUnknown = this.#run.isTargeted && targets.length === 0;
    return isUnknown || this.#undeclared(scope).length > 0 ? ['--no-prune'] : [];
  }

  /**
   * A plan for the `targets` that leaves as much else alone as it can. It can't exclude a dependency, which would
   * exclude its target too.
   */
  #sparingPlan(scope: Scope, words: readonly Word[], targets: readonly string[]): Undo {
    const members = this.#membersOf(scope);
    const reached =
      targets.length === 0 ? members.filter(({ name }) => !this.#unplannable.has(name)) : reachedFrom(targets, members);
    const names = new Set(reached.map(({ name }) => name));
    const spared = this.#hiddenRemovals(scope).filter(({ steps }) => steps.some((step) => names.has(step)));
    const stuck = targets.length === 0 ? members.filter((one) => isUncreated(one) || isImmutable(one)) : [];
    // An authoritative step revokes a grant that the playbook has dropped, also under `--no-prune`.
    const dropped = reached.some(({ isAuthoritative }) => isAuthoritative) ? this.#undeclared(scope) : [];
    const excludes = [...[...spared, ...dropped].map(({ urn }) => urn), ...namesOf(stuck)];
    return {
      command: infra(
        'plan',
        ...words,
        ...selectionWords(scope, targets, excludes),
        ...this.#pruneWords(scope, targets),
      ),
      dependencies: reached.flatMap((member) => (this.#isUndone(member) ? [] : (this.#asApplied(member) ?? []))),
    };
  }

  #undoReachesOthers(scope: Scope): boolean {
    const isChanged = ({ isEdited, entry }: Member) => isEdited !== false || entry?.drift === 'untracked';
    return (
      this.#hiddenRemovals(scope).length > 0 ||
      this.#undeclared(scope).length > 0 ||
      this.#membersOf(scope).some(
        (one) =>
          isUncreated(one) || isImmutable(one) || this.#isBystander(one) || (!this.#isUndone(one) && isChanged(one)),
      )
    );
  }

  #isRead(stack: string): boolean {
    return this.#run.stacks.has(stack) || this.#run.rechecked.has(stack);
  }

  /** Whether the advised plan is meant for this step's finding. It is not for an untracked resource. */
  #isUndone(member: Member): boolean {
    return this.#isOpen(member) && member.entry?.drift !== 'untracked';
  }

  #isOpen({ entry }: Member): boolean {
    return entry !== undefined && this.#openKeys.has(keyOf(entry));
  }

  /** Whether it has a harmless, ignored or hidden change, or may have one because the run has not checked it. */
  #isBystander(member: Member): boolean {
    const { entry, urn } = member;
    if (entry === undefined) return this.#run.isTargeted && urn !== null;
    return !this.#isOpen(member) && (entry.drift !== 'in_sync' || entry.unmanaged_fields.length > 0);
  }

  /** How the advised plan would change a dependency of its targets. Null if it leaves that as it is. */
  #asApplied(member: Member): AppliedDependency | null {
    const { urn, entry, isEdited } = member;
    if (urn === null || entry?.isEnforced === false) return null;
    if (entry !== undefined && entry.fields.length > 0) return { urn, why: 'modified', fields: entry.fields };
    if (isEdited === true || entry?.hasStaleResult) return { urn, why: 'edited', fields: [] };
    const why = entry?.drift ?? (this.#isBystander(member) ? 'unchecked' : 'in_sync');
    if (why !== 'in_sync' && why !== 'modified' && why !== 'not_managed') return { urn, why, fields: [] };
    return isEdited === 'unknown' ? { urn, why: 'unchecked', fields: [] } : null;
  }

  #undeclared(scope: Scope): DriftReport['undeclared'] {
    return this.#run.whole.undeclared.filter((entry) => this.#isIn(scope, entry));
  }

  #hiddenRemovals(scope: Scope): readonly Removal[] {
    const { unallowed = [] } = this.#run.whole;
    return unallowed.filter((removal) => this.#isIn(scope, removal) && !this.#removals.includes(removal));
  }

  #scopeOf(stack: string, isByStack: boolean): Scope {
    return this.#run.stacks.has(stack) && !isByStack ? null : stack;
  }

  #isIn(scope: Scope, { stack }: { readonly stack: string }): boolean {
    return scope === null ? this.#run.stacks.has(stack) : stack === scope;
  }

  /** The word for `--target`: the step's address, or the URN without a playbook. Undefined for a removed step. */
  #nameOf({ stack, step, urn }: DriftEntry): string | undefined {
    return this.#isRead(stack) ? step?.address : urn;
  }

  #membersOf(scope: Scope): readonly Member[] {
    const { whole, owned } = this.#run;
    const entries = whole.resources.filter((entry) => this.#isIn(scope, entry));
    const byName = new Map(entries.map((entry) => [this.#nameOf(entry), entry]));
    if (scope === null || this.#isRead(scope))
      return (whole.playbookSteps ?? [])
        .filter((step) => this.#isIn(scope, step))
        .map((step) => ({ ...step, name: step.address, entry: byName.get(step.address) }));
    const edges = owned.dependencies();
    const resources = [...owned.model.owned.values()].filter(({ stack }) => stack === scope);
    return resources.map(({ urn }) => ({
      name: urn,
      urn,
      dependsOn: edges.get(urn) ?? [],
      isEdited: false,
      entry: byName.get(urn),
    }));
  }
}

function keyOf({ stack, urn }: DriftEntry): string {
  return `${stack} ${urn}`;
}

function isUncreated({ entry, isNew = false }: Member): boolean {
  return entry === undefined ? isNew : entry.drift === 'not_managed';
}

/** Whether no update can undo the drift. An edit of the step may have ended that, as by declaring a new column. */
function isImmutable({ entry, isEdited }: Member): boolean {
  return entry?.undoObstacle === 'immutable' && entry.isEnforced !== false && isEdited !== true;
}

function namesOf(members: readonly Member[]): readonly string[] {
  return members.map(({ name }) => name);
}

function edgesOf(members: readonly Member[]): Edges {
  return new Map(members.map(({ name, dependsOn }) => [name, dependsOn]));
}

/** The targets and their dependencies. */
function reachedFrom(targets: readonly string[], members: readonly Member[]): readonly Member[] {
  const reached = closureOf(targets, edgesOf(members));
  return members.filter(({ name }) => reached.has(name));
}

/** The `--target` and `--exclude` flags. A command for one stack takes that stack's own addresses. */
function selectionWords(scope: Scope, targets: readonly string[], excludes: readonly string[]): readonly Word[] {
  const flags = (flag: string, names: readonly string[]) =>
    [...new Set(names)].flatMap((name) => [flag, (scope !== null && withinStack(name, scope)) || name]);
  return [...flags('--target', targets), ...flags('--exclude', excludes)];
}

function stackWords(scope: Scope, { isListed, stacks }: DriftRun): readonly Word[] {
  if (scope === null) return [PLAYBOOK];
  const playbook = stacks.size === 0 ? PLAYBOOK : ITS_PLAYBOOK;
  if (scope === UNSCOPED) return [playbook];
  return [...(isListed(scope) ? [] : [playbook]), '--stack', scope];
}

/** The report's findings, less those that the undo deals with. A resource that was not read is no finding. */
function notUndone(
  { grants = [], violations = [] }: DriftReport,
  open: readonly DriftEntry[],
  removals: readonly Removal[],
  commands: Commands,
): NotUndone {
  const whyLeft = (entry: DriftEntry) => {
    if (!isPlanned(entry) && entry.hasOnlyOpenEdits) return 'open edit';
    if (!isPlanned(entry)) return entry.drift === 'untracked' ? 'untracked' : 'fault';
    if (entry.isEnforced === false) return 'unenforced';
    return commands.isImmutable(entry) ? 'immutable' : null;
  };
  const found = open.filter(({ drift }) => drift !== 'unchecked');
  const undone = new Set(found.filter((entry) => whyLeft(entry) === null).map(({ urn }) => urn));
  const removed = new Set(removals.map(({ urn }) => urn));
  return {
    resources: found.flatMap((entry) => {
      const why = whyLeft(entry) ?? whyPartlyLeft(entry);
      return why === null ? [] : { entry, why };
    }),
    grants: grants.filter(({ urn }) => !removed.has(urn)).length,
    violations: violations.filter((one) => forbids(one) && !undone.has(one.urn ?? '')).length,
  };
}

function whyPartlyLeft(entry: DriftEntry): 'fields' | 'open edit' | null {
  if (hasIrreversibleField(entry)) return 'fields';
  return countedOpenEdits(entry).length > 0 ? 'open edit' : null;
}

function hasIrreversibleField({ irreversible = [], ignored_fields }: DriftEntry): boolean {
  return irreversible.some(({ paths }) => paths.some((path) => !Object.hasOwn(ignored_fields, path)));
}

function isPlanned(entry: DriftEntry): boolean {
  return hasChange(entry) || entry.drift === 'missing';
}

/** Whether a plan would put back any of it. */
function isUndoable(entry: DriftEntry): boolean {
  return isPlanned({ ...entry, unmanaged_fields: [] }) || hasRevertibleChange(entry);
}

function hasRevertibleChange(entry: DriftEntry): boolean {
  const lost = (entry.irreversible ?? []).flatMap(({ paths }) => paths);
  const unmanaged_fields = entry.unmanaged_fields.filter(({ path }) => !lost.includes(path));
  return hasUndeclaredChange({ ...entry, unmanaged_fields });
}

function hasChange(entry: DriftEntry): boolean {
  return entry.fields.length > 0 || entry.hasStaleResult === true || hasUndeclaredChange(entry);
}

/**
 * Whether an adoption would accept any of the entry's changes. It accepts no stale result, and no value that the log
 * can't hold.
 */
function hasAcceptableChange(entry: DriftEntry): boolean {
  const { unloggablePaths = [] } = entry;
  const declared = unignored(
    entry,
    differencesOf(entry).map(({ path }) => path),
  );
  return hasUndeclaredChange(entry) || declared.some((path) => !unloggablePaths.some((one) => isRelated(path, one)));
}

function unignored({ ignored_fields }: DriftEntry, paths: readonly string[] = []): readonly string[] {
  return paths.filter((path) => !Object.keys(ignored_fields).some((field) => isAtOrBelow(path, field)));
}

function hasUndeclaredChange({ unmanaged_fields: fields, ignored_fields: ignored }: DriftEntry): boolean {
  return fields.some(({ path }) => !Object.hasOwn(ignored, path));
}

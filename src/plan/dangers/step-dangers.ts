// Finds the dangers of a planned step, from its change, its diagnostics' codes and its values. A danger may quote a
// diagnostic's text, but no decision here depends on that text.

import type { Change, FieldDetails, Reset } from '../../core/changes/change.ts';
import type { DangerCatalogue } from '../../core/changes/dangers.ts';
import {
  type Danger,
  type DangerKind,
  type DescribedDanger,
  dangersBetween,
  described,
  ranked,
} from '../../core/changes/dangers.ts';
import { hintText } from '../../core/command-hints.ts';
import { type Code, detailText } from '../../core/diagnostics.ts';
import { distinctBy } from '../../core/distinct.ts';
import { goesWithContainer, hasPendingWrite, type PlanStep } from '../../core/documents/plan.ts';
import { stackList } from '../../core/steps/reason-phrases.ts';
import { inlineValue } from '../../core/text/inline-value.ts';
import { type OutsideContext, outsideChanges } from './outside-changes.ts';

type Step = Omit<PlanStep, 'dangers'>;

/** The facts about a step that are needed to judge its dangers, and that the printed `PlanStep` does not have. */
export interface DangerContext extends OutsideContext {
  readonly catalogue: DangerCatalogue;
  /** The provider's comparison of the step with the live resource. Null if there is no live resource. */
  readonly change: Pick<Change, 'dangers' | 'normalized' | 'since'> | null;
  /** The step deletes or replaces a resource that holds data, or whose deletion also deletes its contents. */
  readonly hasData: boolean;
  /** The resource is a template. Only a replacement changes it, so that has the dangers of an update too. */
  readonly isTemplate?: boolean;
  /** The dangers of the values that the cloud gives to the fields which the step's create omits. */
  readonly ofDefaults?: (() => readonly Danger[]) | undefined;
  /** For an adoption: the dangers of the live values that it accepts, beside its `unmanaged_fields`. */
  readonly ofAccepted?: readonly DescribedDanger[];
  /** For a replacement: the dangers of losing these values. */
  readonly ofResets?: (resets: readonly Reset[]) => readonly Danger[];
  /** The step's former resource holds data, which the new one does not get. */
  readonly startsEmpty?: boolean;
  /** For the create of a data store that was deleted outside: the dangers in place of a plain outside change. */
  readonly ofLostData?: readonly Danger[] | null;
  /** The step adds a grant, but the live policy already gives the member that access. */
  readonly gainsNothing?: boolean;
  /** For a membership: its group, by its address if the playbook or the log has that. */
  readonly group?: string | undefined;
  /** Whether the role is a custom one of the playbook or the log that lets its holders grant roles. */
  readonly isBroadRole?: (role: string) => boolean;
  /** The step records `protect: false` for a resource that is protected until then. */
  readonly liftsProtection?: boolean;
  /** The other stacks that claim the resource, and those that claim contents which its delete takes along. */
  readonly otherStacks?: { readonly own: readonly string[]; readonly contents: readonly string[] } | undefined;
}

/**
 * The danger that each warning code stands for. This works only for warnings from a step's read or write. A warning
 * about a step's input is listed on the plan and not on the step, so its danger needs a rule on the field.
 */
const BY_CODE: ReadonlyMap<string, DangerKind> = new Map<Code, DangerKind>([
  ['DISCARDS_DATA', 'data-loss'],
  ['STOPS_WORKLOADS', 'stopped-workload'],
  ['RESTARTS', 'stopped-workload'],
  ['INTERRUPTS', 'stopped-workload'],
  ['USERS_LOSE_ACCESS', 'stopped-workload'],
  ['IRREVERSIBLE', 'irreversible'],
  ['MANAGED_ELSEWHERE', 'managed-elsewhere'],
  ['GRANTS_LOST', 'role-lost'],
]);

const STARTS_EMPTY: Danger = {
  kind: 'starts-empty',
  path: null,
  text: "gets none of the data of the step's old resource",
};
const LIFTED: Danger = { kind: 'protection-off', path: 'protect', text: 'protect: false lets infra delete it' };
const LIFTED_FOR_BOTH: Danger = {
  ...LIFTED,
  text: `${LIFTED.text}; the new resource is unprotected too, until you apply protect: true`,
};

/**
 * The dangers of applying one planned step, such as data loss or public access, the gravest first. A step that changes
 * nothing in the cloud, because it is held, blocked, unchanged or an adoption, has only three sorts: dangerous live
 * values that its adoption accepts, a lifted `protect`, and fields that have left the playbook.
 */
export function stepDangers(step: Step, context: DangerContext): readonly Danger[] {
  const lifted = context.liftsProtection ? [step.change === 'replace' ? LIFTED_FOR_BOTH : LIFTED] : [];
  if (!mayChange(step)) {
    const accepted = distinct([...(context.ofAccepted ?? []), ...unmanagedDangers(step.unmanaged_fields)]);
    return [...ranked([...accepted, ...lifted]), ...droppedFields(step)];
  }
  const isRemade = step.change === 'create' && context.followsReplacement;
  const isUnfinished = context.catalogue.leftByRuns.some((field) => field in step.diff);
  return ranked([
    ...removalDangers(step, context),
    ...(context.startsEmpty ? [STARTS_EMPTY] : []),
    ...otherStackDangers(context),
    ...warningDangers(step),
    ...lifted,
    ...valueDangers(step, context).map((danger) => withBreadth(inGroup(danger, context), context)),
    ...(step.change === 'move' ? [moveDanger(step)] : []),
    ...restorationDangers(step, context),
    ...(context.ofLostData ?? (isRemade || isUnfinished ? [] : outsideChanges(step, context))),
    ...droppedFields(step),
  ]);
}

export function unmanagedDangers(fields: FieldDetails['unmanaged_fields'] = []): readonly DescribedDanger[] {
  const dangers = fields.flatMap(({ path, danger: kind, why, whyParts }) =>
    kind === null ? [] : { kind, path, text: why ?? path, ...whyParts },
  );
  return distinct(dangers);
}

/** One danger for each text. Several fields of one new rule, such as a firewall's ports and ranges, share theirs. */
function distinct(dangers: readonly DescribedDanger[]): readonly DescribedDanger[] {
  return distinctBy(dangers, ({ text }) => text);
}

export function droppedFields({ dropped = [], leaves = [] }: FieldDetails): readonly DescribedDanger[] {
  return dropped.map(({ path, actual }) => {
    const isCleared = leaves.some((leaf) => leaf.path === path);
    const text = `${path} is no longer declared, ${isCleared ? 'and is cleared; it was' : 'but the cloud keeps'} ${inlineValue(actual)}`;
    return { kind: 'dropped-field', path, text, ...(isCleared && { isInDiff: true }) };
  });
}

/**
 * Whether applying the step may change the cloud: it writes, or its resource is deleted with its container. A step
 * whose change is `unknown` counts too, so that an offline plan shows the dangers that a pull request asks for. Always
 * false for a held step.
 */
function mayChange(step: Step): boolean {
  if (step.held !== null || (step.change === 'delete' && step.present === false)) return false;
  return hasPendingWrite(step) || step.change === 'unknown' || goesWithContainer(step);
}

function isDeletion(step: Step): boolean {
  return step.change === 'delete' || goesWithContainer(step);
}

function removalDangers(step: Step, { hasData, group }: DangerContext): readonly Danger[] {
  const isReplaced = step.change === 'replace';
  // Removing a grant or a member is reported as a lost role, so it is not also reported as a deletion.
  const isAccess = step.words?.noun === 'grant' || (group !== undefined && !isReplaced);
  if (!(isReplaced || isDeletion(step)) || isAccess) return [];
  const notes = step.diagnostics.filter(({ code }) => code === 'CONTENTS_GO');
  const contents = notes.map(detailText).join(' ');
  const isDataNamed = !step.words?.hasNoData && notes.some(({ severity }) => severity !== 'note');
  const losesData = hasData || isDataNamed;
  if (!isReplaced) return [{ kind: losesData ? 'data-loss' : 'deletion', contents }];
  const replacement = { kind: 'replacement', contents: '' } as const;
  return losesData ? [{ kind: 'data-loss', contents }, replacement] : [replacement];
}

function otherStackDangers({ otherStacks }: DangerContext): readonly Danger[] {
  const { own = [], contents = [] } = otherStacks ?? {};
  const danger = (stacks: readonly string[], words: string): readonly Danger[] =>
    stacks.length === 0 ? [] : [{ kind: 'other-stack', path: null, text: `${words} ${stackList(stacks)}`, stacks }];
  return [...danger(own, 'it belongs to'), ...danger(contents, 'it contains resources of')];
}

function warningDangers({ diagnostics }: Step): readonly Danger[] {
  return diagnostics.flatMap(({ code, detail }) => {
    const kind = BY_CODE.get(code);
    return kind === undefined ? [] : { kind, path: null, text: hintText(detail) };
  });
}

/**
 * The dangers in the step's field values, such as a firewall rule that is open to everybody. For an update or a move,
 * they are taken from the provider's comparison. A delete is judged as removing all its fields, and any other change as
 * setting them all. A replacement also takes the roles that only the old resource gave. A new grant has none if its
 * member has that access already (`gainsNothing`).
 */
function valueDangers(step: Step, context: DangerContext): readonly Danger[] {
  const { catalogue, change, gainsNothing, ofDefaults, isTemplate } = context;
  if (step.change === 'create' && gainsNothing) return [];
  if (step.change === 'update' || step.change === 'move') return change?.dangers ?? [];
  const desired = step.desired ?? {};
  const sides = isDeletion(step) ? ([{ ...desired, ...change?.normalized }, {}] as const) : ([{}, desired] as const);
  const ofOld =
    step.change === 'replace' ? dangersBetween(catalogue, step.kind ?? '', [change?.normalized ?? {}, desired]) : [];
  const mayCreate = ['create', 'replace', 'unknown'].includes(step.change);
  const ofValues = dangersBetween(catalogue, step.kind ?? '', sides);
  const isListed = (danger: Danger) => ofValues.some((other) => described(other).text === described(danger).text);
  return [
    ...ofValues,
    ...((mayCreate && ofDefaults?.()) || []),
    ...ofOld.filter((danger) => danger.kind === 'role-lost' || (isTemplate && !isListed(danger))),
    ...(context.ofResets?.(step.resets ?? []) ?? []).filter((danger) => !isListed(danger)),
  ];
}

function inGroup(danger: Danger, { group }: DangerContext): Danger {
  return group && 'grant' in danger ? { ...danger, grant: { ...danger.grant, resource: group } } : danger;
}

function withBreadth(danger: Danger, { isBroadRole }: DangerContext): Danger {
  const isBroad = 'grant' in danger && isBroadRole?.(danger.grant.role) === true;
  return isBroad ? { ...danger, grant: { ...danger.grant, isBroad } } : danger;
}

function restorationDangers({ kind, diagnostics }: Step, { catalogue }: DangerContext): readonly Danger[] {
  const isRestored = diagnostics.some(({ code }) => code === 'RESTORES');
  if (!isRestored || !catalogue.restoresAccess(kind ?? '')) return [];
  return [{ kind: 'role-gained', path: null, text: 'is restored, and so is the access that it gave' }];
}

function moveDanger({ diff: { parent } }: Step): Danger {
  const [from, to] = [parent?.actual, parent?.desired].map((name = null) => inlineValue(name));
  return { kind: 'move', path: 'parent', text: `moves from ${from} to ${to}, and inherits other grants and policies` };
}

// A grant can move between a step of its own and a resource's list. The form that it leaves must not revoke it.
// A shared list drops only the entries that it has applied. So where one is involved, the old form answers for the grant
// until the new one is applied. Otherwise nothing would revoke it if the member left in between.
import { advice, type Hint, infra, sentence } from '../../core/command-hints.ts';
import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { type Owned, stackName } from '../../core/log/fold.ts';
import type { PresentObservation } from '../../core/steps/action-spec.ts';
import { type Access, accessText, asGrant } from '../../core/steps/member-access.ts';
import { type Phrase, phrase, phraseSentence } from '../../core/steps/reason-phrases.ts';
import { localAddress } from '../../core/steps/step.ts';
import { lazily, onceWeakly } from '../../core/values/value.ts';
import { coOwnersOf } from '../../ownership/claims.ts';
import { type Ownership, soleAccessOf } from '../../ownership/identity/resource-index.ts';
import type { LinkedStep } from '../../ownership/identity/step-resources.ts';
import type { Planning } from '../context.ts';
import { readAsDeclared } from '../decide/read-without-planning.ts';
import {
  type AccessRequest,
  type DeclaredAccess,
  type Declarers,
  declaredAccess,
  isOfRun,
} from '../declared/access.ts';
import { hasEphemeral } from '../declared/in-other-stacks.ts';
import type { PreparedStep } from '../prepare/link-steps.ts';
import type { StepRun } from '../step-run.ts';
import { accessListOf, appliedAccess, droppedFromList, entriesGiving, withAppliedEntries } from './step-access.ts';

type AskingRun = Omit<AccessRequest, 'resolve'>;

function grantsOfAllStacks(run: AskingRun, valuesOf: (item: PreparedStep) => Promise<Pick<StepRun, 'desired'>>) {
  const resolve = async (item: PreparedStep) => ({ desired: (await valuesOf(item)).desired, isComing: false });
  return declaredAccess({ ...run, resolve }, 'listed stacks');
}

/** The declared grants, before their steps are planned. Their references are resolved by reads instead. */
const grantsAheadOfPlan = onceWeakly((context: Planning) =>
  grantsOfAllStacks(context, ({ step }) => readAsDeclared(context, step.address)),
);

/** Keeps each entry of the access list that the update would drop, but that another step declares, or may. */
export async function spareEntries(context: Planning, run: StepRun, seen: PresentObservation): Promise<void> {
  const { prepared, ownership } = context;
  const declared = await grantsAheadOfPlan(context);
  const isElsewhere = (step: LinkedStep) => !isOfRun(prepared, step);
  const spared: Access[] = [];
  const unclaimed: Access[] = [];
  for (const access of droppedFromList(run, seen)) {
    const grant = asGrant(access);
    if (grant === null) continue;
    const { certain, possible } = declared.whoDeclares(grant);
    // The run has read for its own steps, so a member that it does not know yet is a new one.
    const step = certain[0] ?? possible().find(isElsewhere);
    if (step === undefined) continue;
    spared.push(access);
    if (certain.length === 0) run.note(staysInDoubt(context, run, accessText(access), step));
    if (certain.every(isElsewhere) && ownership.ownedAs(grant.urn).length === 0) unclaimed.push(access);
  }
  const list = accessListOf(run.item) ?? '';
  if (spared.length > 0) run.sparedEntries = { list, entries: entriesGiving(run, seen.change.before[list], spared) };
  if (isSharedList(run.item)) run.desired = withAppliedEntries(run, run.desired, unclaimed);
}

/** The warning for `access` that the `run` keeps, because a step outside the plan may declare it. */
export function staysInDoubt(context: Planning, run: StepRun, access: string, step: LinkedStep): Diagnostic {
  const detail = sentence`${access} stays: ${phraseSentence(whyStays({ step, isCertain: false }))}.`;
  return diagnostic('NOT_PRUNED', detail, { hint: wayToKnow(context, run.stack, step) });
}

/** A step that declares the grant of a removed step. */
export interface Heir {
  readonly step: LinkedStep;
  /** False if the step has unknown values, and only its known ones fit the grant. */
  readonly isCertain: boolean;
}

/** For each grant that a run would prune, by URN: the other step that declares it now, if there is one. */
export function heirsOfPruned(context: Planning, claims: readonly Owned[], planned: readonly StepRun[]) {
  return heirsOf(context.ownership, claims, () => {
    const runs = new Map(planned.map((run) => [run.address, run]));
    return grantsOfAllStacks(context, async (item) => runs.get(item.step.address) ?? item.declaration);
  });
}

/** The lists that have the orphans' grants, by URN. To `orphans`, a skipped grant step declares nothing. */
export async function heirsOfOrphans(run: AskingRun, orphans: readonly Owned[]) {
  const heirs = await heirsOf(run.ownership, orphans, () => grantsOfAllStacks(run, async (item) => item.declaration));
  return new Map([...heirs].filter(([, { step }]) => isList(step)));
}

async function heirsOf(
  ownership: Ownership,
  claims: readonly Owned[],
  load: () => Promise<DeclaredAccess>,
): Promise<ReadonlyMap<string, Heir>> {
  const heirs = new Map<string, Heir>();
  const declared = lazily(load);
  for (const claim of claims) {
    const access = soleAccessOf(ownership, claim);
    const grant = access && asGrant(access);
    if (grant == null) continue;
    const heir = heirAmong((await declared()).whoDeclares(grant), ownership, claim);
    if (heir !== undefined) heirs.set(claim.urn, heir);
  }
  return heirs;
}

function heirAmong({ certain, possible }: Declarers, ownership: Ownership, claim: Owned): Heir | undefined {
  const list = certain.find(isList);
  if (list !== undefined) return { step: list, isCertain: true };
  // A stack that shares the grant only gives up its claim, which revokes nothing.
  if (coOwnersOf(ownership, claim).length > 0) return undefined;
  const step = certain[0] ?? possible().find(isList);
  return step && { step, isCertain: certain.length > 0 };
}

export function hasMovedToList({ step, isCertain }: Heir): boolean {
  return isCertain && isList(step);
}

/** Whether the `list` would revoke the claim's grant if its entry were removed after this run. */
export function answersFor({ prepared, ownership }: Planning, list: LinkedStep, claim: Owned): boolean {
  if (!isSharedList(list) || isOfRun(prepared, list)) return true;
  return appliedAccess(ownership, list).some(({ urn }) => urn === soleAccessOf(ownership, claim)?.urn);
}

function isSharedList({ catalogue, spec, declaration }: LinkedStep): boolean {
  return catalogue.traitsOf(spec.resourceType).accessList?.isShared(declaration.desired) === true;
}

function isList(step: LinkedStep): boolean {
  return accessListOf(step) !== undefined;
}

export function whyStays({ step: { step, stack }, isCertain }: Heir): Phrase {
  const name = `the step ${localAddress(step)} of stack ${stackName(stack)}`;
  return phrase(isCertain ? 'declared_by' : 'may_be_declared_by', name);
}

/** Says how the unknown members of a `step` can become known to a plan of `stack`. */
export function wayToKnow({ prepared, ports }: Planning, stack: string, step: LinkedStep): Hint {
  if (isOfRun(prepared, step))
    return 'That step lists members that are unknown until the apply. Apply this plan, then prune again.';
  const other = stackName(step.stack);
  const why = 'That step has a value that only its own plan can read.';
  if (other === stack) return `${why} Plan again without naming a playbook, so that the plan has the whole stack.`;
  if (hasEphemeral(ports, stack, other)) return `${why} Write that value out in the step, and plan again.`;
  const plan = infra('plan', '--stacks', [stack, other].sort().join(), ...(prepared.options.prune ? ['--prune'] : []));
  return advice`${why} Plan both together: \`${plan}\``;
}

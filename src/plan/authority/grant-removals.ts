// Makes a delete step for each live grant that an authoritative step removes. As with `--prune`, the address of such a
// step is the grant's URN.

import { type Diagnostic, diagnostic, shortList } from '../../core/diagnostics.ts';
import { hasPendingWrite } from '../../core/documents/plan.ts';
import { compareText } from '../../core/graph.ts';
import { grantText, type LiveGrant } from '../../core/steps/authoritative-grants.ts';
import type { Hold } from '../../core/steps/hold-reasons.ts';
import { phrase } from '../../core/steps/reason-phrases.ts';
import { BLANK_STEP, type Step } from '../../core/steps/step.ts';
import { objectOf, textAt } from '../../core/values/value.ts';
import type { LateGrant } from '../../ownership/identity/grants-with-unknowns.ts';
import { isNameOf } from '../../ownership/identity/target-selection.ts';
import { staysInDoubt } from '../access/moved-grants.ts';
import type { PlanContext } from '../context.ts';
import { holderOf, isOfRun } from '../declared/access.ts';
import type { PreparedStep } from '../prepare/link-steps.ts';
import type { StepRun } from '../step-run.ts';
import { type Authorities, isOfUnknownAgent, type PlannedReview } from './authoritative-steps.ts';

interface Removal extends Pick<LiveGrant, 'urn' | 'aliases' | 'desired' | 'membership'> {
  /** The authoritative step that removes the grant. */
  readonly by: StepRun;
  readonly held: Hold | null;
  readonly late: readonly LateGrant[];
}

interface RemovalSteps {
  readonly steps: readonly PreparedStep[];
  /** The URNs of the removals that `--exclude` leaves out. */
  readonly excluded: readonly string[];
  /** The notes to add to the delete steps once they are planned, by step address. */
  readonly notes: ReadonlyMap<string, readonly Diagnostic[]>;
  readonly diagnostics: readonly Diagnostic[];
}

/**
 * Makes a delete step for each grant that the reviews in `authorities` found undeclared. It makes none for a grant that
 * the provider keeps, such as most grants of service agents, that `--exclude` names, or that a delete step in `own`,
 * the playbook's planned steps, removes anyway. A step is held if its authoritative step is. A declared grant that is
 * not fully known may turn out to be the same grant: if this run writes it, the removal waits for it, and otherwise the
 * removal is held.
 */
export function removalSteps(context: PlanContext, authorities: Authorities, own: readonly StepRun[]): RemovalSteps {
  const { ownership, prepared } = context;
  const deletes = own.filter(({ kind, held }) => kind === 'delete' && held === null);
  const taken = new Set(deletes.map(({ urn }) => ownership.keyOf(urn ?? '')));
  const isExcluded = (urn: string) =>
    prepared.options.excludes.some((word) =>
      isNameOf(ownership, ownership.entryOf(urn) ?? { urn }, word, prepared.options),
    );
  const logged = loggedGrants(context);
  const found = authorities.reviews.flatMap((review) => removalsOf(context, authorities, review, logged));
  // Several authoritative steps may want to remove the same grant. It gets one delete step, preferably from a step that
  // is not held.
  const wanted = found
    .toSorted((a, b) => Number(a.held !== null) - Number(b.held !== null))
    .filter(({ urn, aliases }) => {
      const isTaken = [urn, ...aliases].some((one) => taken.has(ownership.keyOf(one)));
      for (const one of [urn, ...aliases]) taken.add(ownership.keyOf(one));
      return !isTaken;
    })
    .sort((a, b) => compareText(a.urn, b.urn));
  const removals = wanted.filter(({ urn }) => !isExcluded(urn));
  const joining = joiningByGroup(own);
  const steps: PreparedStep[] = [];
  const notes = new Map<string, readonly Diagnostic[]>();
  const diagnostics: Diagnostic[] = [];
  for (const removal of removals) {
    const item = deleteStep(removal);
    if (item === null) {
      const detail = `${grantText(removal.desired)} stays, because no step can name it.`;
      diagnostics.push(diagnostic('NOT_PRUNED', detail, { urn: removal.urn, hint: 'Remove it by hand.' }));
      continue;
    }
    const unread = removal.late.find((step) => !isOfRun(prepared, step));
    if (unread !== undefined) notes.set(removal.urn, [staysInDoubt(context, removal.by, 'It', unread)]);
    if (removal.membership !== undefined) {
      steps.push(afterJoining(item, removal, joining));
      continue;
    }
    const sparedFor = removal.late.filter(({ isComing }) => isComing).map(({ step }) => step.address);
    const declaration = {
      ...item.declaration,
      successors: sparedFor,
      sameAs: [removal.urn, ...removal.aliases],
      isByAuthority: true,
    };
    steps.push({ ...item, declaration });
    if (sparedFor.length === 0 || removal.held !== null) continue;
    notes.set(removal.urn, [
      diagnostic('GRANT_SPARED', `It stays if ${shortList(sparedFor)} turns out to be this grant.`),
    ]);
  }
  return { steps, excluded: wanted.map(({ urn }) => urn).filter(isExcluded), notes, diagnostics };
}

/** The steps that add a member in this run, by their group. */
function joiningByGroup(own: readonly StepRun[]) {
  const joins = (run: StepRun) => run.ownership.hasTrait(run.item.spec, 'membership') && run.change === 'create';
  return Map.groupBy(own.filter(joins).filter(hasPendingWrite), ({ item, desired }) => holderOf(item, desired));
}

/** Orders a member's removal after the group's new members, because the caller may have its access through that one. */
function afterJoining(item: PreparedStep, removal: Removal, joining: ReturnType<typeof joiningByGroup>): PreparedStep {
  const { urn, aliases, desired, by, held } = removal;
  const group = held === null && by.ownership.hasTrait(by.item.spec, 'groupAsMember') ? [by.address] : [];
  const added = (joining.get(textAt(desired, 'resource')) ?? []).map(({ address }) => address);
  const declaration = { ...item.declaration, sameAs: [urn, ...aliases], isByAuthority: true };
  return { ...item, declaration, dependsOn: [...new Set([...item.dependsOn, ...group, ...added])].sort() };
}

type LoggedGrants = ReadonlyMap<string, readonly Pick<LiveGrant, 'urn' | 'desired' | 'membership'>[]>;

/**
 * The grants that the log knows, by the resource that they are on: owned grants, and grants whose removal an
 * interrupted run has started.
 */
function loggedGrants({ ownership, openIntents }: PlanContext): LoggedGrants {
  const open = [...openIntents.values()].map(({ intent: { provider_fact: fact } }) => ({
    ...fact,
    resourceType: fact.resource_type,
    lastDesired: fact.desired,
  }));
  const grants = [...ownership.model.owned.values(), ...open.filter(({ verb }) => verb === 'delete')]
    .filter((one) => ownership.givesAccess(one))
    .map(({ urn, resourceType, lastDesired }) => {
      const fields = objectOf(lastDesired);
      const membership = ownership.catalogueOf(urn)?.traitsOf(resourceType).membership?.(fields);
      if (membership == null) return { urn, desired: fields };
      const desired = { resource: String(membership.group), role: 'MEMBER', member: String(membership.member) };
      return { urn, desired, membership: { resourceType, fields, group: null } };
    });
  return Map.groupBy(grants, ({ desired }) => textAt(desired, 'resource'));
}

/** The grants to remove from one policy: the undeclared live ones, and logged ones that are gone already. */
function removalsOf(context: PlanContext, authorities: Authorities, review: PlannedReview, logged: LoggedGrants) {
  const { declared } = authorities;
  const { survey, undeclared, covers, lead } = review;
  if (survey.kind !== 'read') return [];
  const by = lead.run;
  const live = undeclared
    .filter((grant) => grant.kept === null && !isOfUnknownAgent(grant, by))
    .map((grant): Removal => {
      const late = declared.whoDeclares(grant).possible();
      return { ...grant, by, late, held: whyHeld(context, authorities, by, late) };
    });
  if (whyHeld(context, authorities, by, []) !== null) return live;
  // A logged grant that is no longer in the live policy still needs a delete step, which records its tombstone.
  const aliasesOf = ({ membership }: Pick<Removal, 'membership'>) =>
    (membership && by.item.catalogue.traitsOf(membership.resourceType).uniqueUrn?.(membership.fields)) ?? [];
  const isLive = ({ desired, membership }: Removal) => survey.has(membership?.fields ?? desired);
  const gone = (logged.get(survey.group ?? textAt(by.desired, 'resource')) ?? [])
    .map((grant): Removal => ({ ...grant, aliases: [aliasesOf(grant)].flat(), by, late: [], held: null }))
    .filter((grant) => covers(grant.desired) && !isLive(grant) && !declared.isAllowed(grant, by.item));
  return [...live, ...gone];
}

function whyHeld(
  { logGap }: PlanContext,
  { declared }: Authorities,
  { item }: StepRun,
  late: readonly LateGrant[],
): Hold | null {
  if (item.held !== null) return item.held;
  if (item.reconcile === 'adopt') return { reason: 'adopt' };
  if (logGap !== null) return { reason: 'retained', why: phrase('log_unreadable') };
  if (declared.unloaded !== null) return { reason: 'retained', why: phrase('playbook_unloaded') };
  const unknown = late.find(({ isComing }) => !isComing);
  return unknown === undefined ? null : { reason: 'retained', why: phrase('may_be_declared_by', unknown.step.address) };
}

/**
 * Builds the step that removes one grant, or null if no action can. The step skips the provider's input checks, because
 * a live policy may have members that no playbook could declare.
 */
function deleteStep({ urn, desired, membership, by, held }: Removal): PreparedStep | null {
  const { catalogue, spec: own, playbook, stack, dependsOn, soft } = by.item;
  const { resourceType, fields } = membership ?? { resourceType: own.resourceType, fields: desired };
  const removal = catalogue.removalOf(resourceType, urn, fields);
  const spec = removal && catalogue.findAction(removal.action, null);
  const declaration = catalogue.declarationOf(resourceType, urn, fields);
  if (removal === null || spec == null || declaration === null) return null;
  const { name, source, provider, auth, endpoint, guard, poll, timeoutMs, settings, dryRun } = by.item.step;
  const access = { name, source, provider, auth, endpoint, guard, poll, timeoutMs, settings, dryRun, stack };
  const { selectedStack } = by.item.step;
  const step: Step = {
    ...BLANK_STEP,
    ...access,
    ...(selectedStack && { selectedStack }),
    action: removal.action,
    input: removal.input,
    address: urn,
    dependsOn: statedDependencies(by.item.step),
  };
  return {
    step,
    playbook,
    catalogue,
    spec,
    declaration: { ...declaration, action: spec },
    stack,
    reconcile: null,
    held,
    dependsOn,
    ...(soft && { soft }),
    after: [],
    verdict: null,
    isPruned: true,
  };
}

/** The dependencies that the playbook states, without those that only give the step a value. */
function statedDependencies({ dependsOn, sources }: Step): readonly string[] {
  return dependsOn.filter((address) => !sources?.steps.includes(address));
}

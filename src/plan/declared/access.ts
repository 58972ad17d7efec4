// Answers "who declares this access?" for prunes, the updates of access lists and authoritative steps.

import type { Diagnostic } from '../../core/diagnostics.ts';
import { append } from '../../core/graph.ts';
import { claimsOn, type Owned } from '../../core/log/fold.ts';
import { asGrant } from '../../core/steps/member-access.ts';
import { localAddress } from '../../core/steps/step.ts';
import { isKnown, isUnknown, textAt, type Value, type ValueObject } from '../../core/values/value.ts';
import type { LogState } from '../../eventlog/event-log.ts';
import {
  type Described,
  type LateEntry,
  type LateGrant,
  lateEntriesOf,
  lateGrantOf,
  mayDeclareGrant,
  mayDeclareMember,
  mayList,
  meansApplied,
  type Named,
} from '../../ownership/identity/grants-with-unknowns.ts';
import type { Ownership, ResourceKey } from '../../ownership/identity/resource-index.ts';
import type { LinkedStep } from '../../ownership/identity/step-resources.ts';
import { accessListOf, accessOf, appliedAccess } from '../access/step-access.ts';
import type { EnginePorts } from '../engine-ports.ts';
import type { PreparedStep } from '../prepare/link-steps.ts';
import type { Prepared } from '../prepare/prepare.ts';
import { listedDeclarers } from './in-other-stacks.ts';
import { stackOf } from './in-own-stack.ts';
import { type LinkedDeclarer, stacksOfPlaybooks } from './in-playbook.ts';

export interface AccessRequest {
  readonly ports: Pick<EnginePorts, 'catalogues' | 'otherPlaybooks' | 'listedStacks'>;
  readonly stackRows: LogState['stackRows'];
  readonly prepared: Prepared;
  readonly ownership: Ownership;
  /**
   * Returns the step's desired values with all the references filled in that the cloud can resolve now. `isComing` is
   * true if this run will write the step's grant.
   */
  resolve(item: PreparedStep): Promise<{ readonly desired: ValueObject; readonly isComing: boolean }>;
}

/** Loading the listed stacks takes time, so ask for them only if something would be revoked. */
export type Reach = 'own stacks' | 'listed stacks';

/** A step that gives access, with its values as far as they are known. */
interface Giver {
  readonly declarer: LinkedDeclarer;
  readonly desired: ValueObject;
  readonly isComing: boolean;
}

export interface Declarers {
  /** The steps that ensure the grant, as their resource or in its list. */
  readonly certain: readonly LinkedStep[];
  /** The steps whose member, role or resource is still unknown, and may turn out to be the grant's. */
  possible(): readonly LateGrant[];
}

export interface DeclaredAccess {
  /**
   * The first error of another playbook in infra.yaml that does not load, or null. That playbook may declare any grant,
   * so all removals are held.
   */
  readonly unloaded: Diagnostic | null;
  /** A warning for each listed stack whose declarations are not all known. */
  readonly warnings: readonly Diagnostic[];
  /** The ensure and delete steps within reach. */
  readonly steps: readonly LinkedStep[];
  /** The resources on which those steps name grants. */
  readonly holders: readonly string[];
  whoDeclares(grant: Described): Declarers;
  /** Whether the step that last applied the claim is skipped, or has no URN yet. It then still declares that grant. */
  isOfStep(claim: Owned): boolean;
  /** Whether a delete step of some playbook names the grant, and so asks for its removal. */
  isToBeRemoved(grant: Named): boolean;
}

/** Indexes the steps within `reach` that give access, so that a caller can ask who declares a grant. */
export async function declaredAccess(request: AccessRequest, reach: Reach): Promise<DeclaredAccess> {
  const { prepared, ownership } = request;
  const { playbook, options, target } = prepared;
  const stack = stackOf(request);
  const { declarations: others, errors } = await stack.others();
  const all = [stack.given(), others];
  const stacks = stacksOfPlaybooks([playbook], options);
  const listed = reach === 'listed stacks' ? await listedDeclarers({ ...request, target, stacks }) : null;
  const declarers = [...all.flatMap((one) => one.declarers), ...(listed?.declarers ?? [])];
  const claims = [...ownership.model.owned.values()].filter((one) => ownership.givesAccess(one)).flatMap(claimsOn);
  const givers = await withValues(request, declarers);
  const { byKey, byLog, unapplied, holders } = indexSteps(ownership, givers, new Set(listed?.declarers), claims);
  const steps = declarers.map(({ item }) => item);
  const resources = new Set(steps.filter(({ spec }) => spec.kind === 'ensure').map(({ step }) => step.address));
  const isResource = (address: string) => resources.has(address);
  // A policy's one write waits for each late member of the run, whoever that may be.
  const late = unapplied.map(({ declarer: { item }, desired, isComing }) =>
    isOfRun(prepared, item)
      ? { ...item, desired, isComing, isOfIdentity: false }
      : lateGrantOf(item, desired, isResource),
  );
  // The run has read its own resources, so an identity that it does not know yet is a new one.
  const entries = givers
    .flatMap(({ declarer, desired }) => lateEntriesOf(declarer.item, desired, isResource))
    .filter((entry) => !(entry.isOfIdentity && isOfRun(prepared, entry)));
  for (const entry of entries.filter((one) => !isOfRun(prepared, one)))
    for (const urn of appliedAs(ownership, entry)) append(byKey, ownership.keyOf(urn), entry);
  const stepsOf = ({ urn, aliases }: Named, kind: 'ensure' | 'delete') =>
    [urn, ...aliases].flatMap((one) => byKey.get(ownership.keyOf(one)) ?? []).filter(({ spec }) => spec.kind === kind);
  const possibleFor = lateMatcher(late, entries);
  return {
    unloaded: errors[0] ?? null,
    warnings: listed?.warnings ?? [],
    steps,
    holders,
    whoDeclares: (grant) => ({ certain: stepsOf(grant, 'ensure'), possible: () => possibleFor(grant) }),
    isOfStep: (claim) =>
      byLog.has(`${claim.playbook}/${claim.step}`) || all.some((one) => one.skippedAuthorsOf(claim).length > 0),
    isToBeRemoved: (grant) => stepsOf(grant, 'delete').length > 0,
  };
}

/** Returns a function that lists the steps and list entries whose unknown values may turn out to declare a grant. */
function lateMatcher(late: readonly LateGrant[], entries: readonly LateEntry[]) {
  const lateMembers = late.filter(isMembership);
  const lateByRole = Map.groupBy(
    late.filter((one) => !isMembership(one)),
    ({ desired: { role } }) => (isUnknown(role) ? null : role),
  );
  return (grant: Described): readonly LateGrant[] => {
    // No shared write can spare a member once its address is known, so the removal is held until the next plan.
    if (grant.membership !== undefined)
      return lateMembers.filter((one) => mayDeclareMember(one, grant)).map((one) => ({ ...one, isComing: false }));
    const ofRole = [grant.desired['role'], null].flatMap((role) => lateByRole.get(role) ?? []);
    return [...ofRole.filter((one) => mayDeclareGrant(one, grant)), ...entries.filter((one) => mayList(one, grant))];
  };
}

export function isOfRun({ declared }: Prepared, { step }: LinkedStep): boolean {
  return declared.get(step.address)?.step === step;
}

/** The URNs of the grants that fit the entry, among those that its list had at its last apply. */
function appliedAs(ownership: Ownership, entry: LateEntry): readonly string[] {
  return appliedAccess(ownership, entry)
    .flatMap((access) => asGrant(access) ?? [])
    .filter((grant) => mayList(entry, grant))
    .map(({ urn }) => urn);
}

/**
 * Indexes the steps by the URNs of the grants that they declare, and sets aside those whose URN is not known. `listed`
 * are the declarers of other stacks than the run's. `claims` are those on grants and memberships.
 */
function indexSteps(
  ownership: Ownership,
  givers: readonly Giver[],
  listed: ReadonlySet<LinkedDeclarer>,
  claims: readonly Owned[],
) {
  const byKey = new Map<ResourceKey, LinkedStep[]>();
  /** The `playbook/address` of each step whose URN is not known. The grants that it last applied count as declared. */
  const byLog = new Set<string>();
  const unapplied: Giver[] = [];
  const holders: string[] = [];
  const recorded = Map.groupBy(claims, ({ playbook, step }) => `${playbook}/${step}`);

  function addWithoutUrn(giver: Giver): void {
    const { declarer, desired, isComing } = giver;
    const { item } = declarer;
    const author = `${declarer.playbook.name}/${localAddress(item.step)}`;
    const isListed = listed.has(declarer);
    const applied = recorded.get(author)?.filter(({ stack }) => !isListed || stack === item.stack) ?? [];
    const isRecorded = !isComing && applied.length > 0;
    // If this run writes a grant on a resource whose name is still unknown, that resource is new.
    const isOnNewResource = isComing && isUnknown(holderOf(item, desired));
    if (isRecorded && !isListed) byLog.add(author);
    if (isListed) for (const { urn } of applied) append(byKey, ownership.keyOf(urn), item);
    const isAsApplied = isRecorded && meansApplied(ownership, item, desired, applied);
    if (!isAsApplied && !isOnNewResource) unapplied.push(giver);
  }

  for (const giver of givers) {
    const { declarer, desired, isComing } = giver;
    const { item } = declarer;
    const isEntry = item.spec.isGrant || isMembership(item);
    const urns = isEntry
      ? urnsOfEntry(declarer, desired, isComing)
      : accessOf(item, desired).flatMap(({ urn }) => urn ?? []);
    for (const urn of urns) append(byKey, ownership.keyOf(urn), item);
    if (isEntry) holders.push(textAt(desired, 'resource'));
    if (isEntry && urns.length === 0 && item.spec.kind === 'ensure') addWithoutUrn(giver);
  }
  return { byKey, byLog, unapplied, holders };
}

/** The steps that give access, each with its values. Only those of the run's own steps are resolved further. */
function withValues(
  { prepared, resolve }: AccessRequest,
  declarers: readonly LinkedDeclarer[],
): Promise<readonly Giver[]> {
  const givers = declarers.filter(
    ({ item }) => item.spec.isGrant || item.catalogue.traitsOf(item.spec.resourceType).accessIn,
  );
  const resolved = givers.map(async (declarer) => {
    const { item } = declarer;
    const { urn, desired } = item.declaration;
    const own = prepared.declared.get(item.step.address);
    const isResolvable = item === own && (urn === null || !isKnown(desired[accessListOf(item) ?? ''] ?? null));
    return { declarer, ...(isResolvable ? await resolve(own) : { desired, isComing: false }) };
  });
  return Promise.all(resolved);
}

function urnsOfEntry(declarer: LinkedDeclarer, desired: ValueObject, isComing: boolean): readonly string[] {
  const { catalogue, spec, declaration } = declarer.item;
  // The cloud may list a member under another address. Then only the step's own URN in the log leads to it.
  const urns = [catalogue.traitsOf(spec.resourceType).uniqueUrn?.(desired), catalogue.urnOf(declaration, desired)];
  const known = urns.filter((urn) => urn != null);
  const logged = isComing ? null : (declarer.uniqueUrn ?? declarer.urn);
  return known.length > 0 || logged === null ? known : [logged];
}

function isMembership({ catalogue, spec }: LinkedStep): boolean {
  return catalogue.traitsOf(spec.resourceType).membership !== undefined;
}

/** The resource whose policy has the step's grant, or the group that has its member. Null for any other step. */
export function holderOf({ catalogue, spec }: LinkedStep, desired: ValueObject): Value {
  return catalogue.traitsOf(spec.resourceType).membership?.(desired)?.group ?? desired['resource'] ?? null;
}

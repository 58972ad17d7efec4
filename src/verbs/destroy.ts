import { editInWords } from '../core/advised-edits.ts';
import { advice, type Hint, infra, mention, SOME_URN, sentence } from '../core/command-hints.ts';
import { blockedBy, type Diagnostic, diagnostic } from '../core/diagnostics.ts';
import { type Owned, stackName } from '../core/log/fold.ts';
import { type Phrase, phrase, phraseSentence } from '../core/steps/reason-phrases.ts';
import { isOfNoetl, playbooksIn, type Step } from '../core/steps/step.ts';
import { displayObject, referencesIn } from '../core/values/value.ts';
import { ownedReader, type ReadOwned } from '../ownership/already-deleted.ts';
import { readSessions } from '../ownership/cloud-readers.ts';
import type { Ownership, ResourceKey } from '../ownership/identity/resource-index.ts';
import { coversLoop, whyOtherName } from '../ownership/identity/shifted-loops.ts';
import { isRecordOf } from '../ownership/identity/step-records.ts';
import type { Candidate, Container, Deletion } from '../ownership/protection/deletion-candidates.ts';
import { staysEnabled } from '../ownership/protection/enabled-apis.ts';
import { readLiveGuards } from '../ownership/protection/live-protection.ts';
import { codeOf, type Reason } from '../ownership/protection/retention-reason.ts';
import { Containment } from '../ownership/uses/containment.ts';
import { useGraph } from '../ownership/uses/use-graph.ts';
import { furtherGuards, notPruned, wayByConsent } from '../plan/advice/not-pruned.ts';
import { wayPast } from '../plan/advice/past-protection.ts';
import type { Planning } from '../plan/context.ts';
import { liveStepsOf, readAsDeclared } from '../plan/decide/read-without-planning.ts';
import { declaredAlong } from '../plan/declared/in-cascading-deletes.ts';
import { API_LEFT_ALONE, type DeletionPlan, verdictOf } from '../plan/deletion/deletion-planner.ts';
import { resolveInterruptedCreates } from '../plan/deletion/interrupted-creates.ts';
import { endOfUse } from '../plan/deletion/remaining-users.ts';
import { entriesThatDontHelp, listedInUnprotect } from '../plan/deletion/unprotect-entries.ts';
import { offerIn, planWithOffers } from '../plan/deletion/unprotect-offers.ts';
import { followsEphemeralStack } from '../plan/ephemeral.ts';
import type { IntendedVerdict, PreparedStep } from '../plan/prepare/link-steps.ts';
import { type Prepared, withoutSteps } from '../plan/prepare/prepare.ts';
import type { Settlement } from '../plan/step-run.ts';
import { findLeftovers, type Leftovers, needsOfTheRest } from './destroy/leftovers.ts';
import { asDeleteSteps, ownedOnes, type Teardown, type Teardowns } from './destroy/steps.ts';

/**
 * `infra destroy`: a delete step for each resource that the playbook ensures and the stack created or adopted. Under
 * `--prune`, also for each that has left the playbook.
 */
export async function intendDestroy(planning: Planning): Promise<Planning> {
  const { prepared: base } = planning;
  const settled = await resolveInterruptedCreates({ ...planning, sessionOf: readSessions() });
  const logged = planning.ownership.withFacts([...settled.values()].flatMap(({ facts }) => facts));
  const ensured = await ensuredResources(planning, logged);
  const repeats = repeatedGrants(ensured);
  if (repeats.size > 0) return await intendDestroy({ ...planning, prepared: withoutSteps(base, repeats) });
  const leftovers = await findLeftovers({ ...planning, ownership: logged, settledBefore: settled }, ensured);
  const { ownership } = leftovers;
  const all: Teardowns = new Map([...ensured, ...leftovers.pruned]);
  const within = { ...planning, ownership };
  const { plan, warnings } = await planTeardowns(within, all, leftovers);
  const blocked = blockedByForeign(all, ownership);
  const taking = new Map<string, Teardown>();
  for (const [address, one] of all) {
    const judged = judge(within, one, { all, plan, blocked: blocked.get(address), settled: settled.get(address) });
    // A resource that the stack never owned needs no step when its container takes it along.
    const isUnrecorded = one.owned === null && one.tombstone === null && !settled.has(address);
    if (judged.verdict?.kind !== 'within' || !isUnrecorded)
      taking.set(address, { ...one, item: { ...one.item, gone: plan.gone }, ...judged });
  }
  const diagnostics = [
    ...base.diagnostics,
    ...formerResources(base, all, ownership),
    ...leftovers.diagnostics,
    ...warnings,
    ...plan.staysPublic(planning.ports.catalogues, within),
  ];
  const prepared = asDeleteSteps({ ...base, diagnostics }, taking, plan.order);
  return { ...planning, ownership, settledBefore: settled, undeclared: leftovers.undeclared, prepared };
}

async function ensuredResources(planning: Planning, ownership: Ownership): Promise<Teardowns> {
  const { prepared: base } = planning;
  const live = liveStepsOf({ ...planning, ownership });
  const items = base.order.flatMap((address) => base.steps.get(address) ?? []);
  const ensures = items.filter(({ spec, held }) => spec.kind === 'ensure' && held === null);
  const urns = new Set(ensures.map(({ declaration }) => declaration.urn));
  const teardowns = ensures.map(async (item): Promise<[string, Teardown]> => {
    const located = await live.locate(item);
    const { owned } = located;
    const tombstone = owned === null ? (ownership.model.tombstones.get(located.urn ?? '') ?? null) : null;
    // A resource that the log does not know is only read, by the name that its step has.
    const named = (owned ?? tombstone) === null ? live.resources.urnOf(item) : located.urn;
    // Only the URN with the applied title leads to the resource's id, which finds it whatever its live title is.
    const urn = owned !== null && live.resources.newTitleOf(item)?.former.urn === owned.urn ? owned.urn : named;
    const shift = owned && (await live.whyShifted(item));
    const why = whyOtherName(item, owned) ?? (shift && !coversLoop(urns, item, ownership) ? shift : null);
    return [item.step.address, { item, urn, owned, tombstone, verdict: why && { kind: 'blocked', why } }];
  });
  return new Map(await Promise.all(teardowns));
}

/** Two steps may have one grant through other steps' results. One of them removes it: a protected one, if any is. */
function repeatedGrants(ensured: Teardowns): ReadonlyMap<Step, Phrase> {
  const grants = [...ensured.values()].filter(({ item, urn }) => item.spec.isGrant === true && urn !== null);
  const repeats = new Map<Step, Phrase>();
  for (const same of Map.groupBy(grants, ({ urn }) => urn).values()) {
    const steps = same.map(({ item }) => item.step);
    const acting = steps.find(({ protect }) => protect === true) ?? steps[0];
    for (const step of steps.filter((one) => one !== acting))
      repeats.set(step, phrase('verbatim', `${acting?.address} has the same resource`));
  }
  return repeats;
}

function isNamedByRead({ declaration }: PreparedStep, declared: Prepared['declared']): boolean {
  if (declaration.urn !== null) return false;
  const others = referencesIn(declaration.desired).flatMap(({ address }) => declared.get(address) ?? []);
  return others.some((other) => other.spec.kind === 'read' || isNamedByRead(other, declared));
}

/** Warns of each owned resource that a step recorded while its read gave another name. No step deletes it. */
function formerResources({ declared, playbook }: Prepared, all: Teardowns, ownership: Ownership): Diagnostic[] {
  const meant = new Set(ownedOnes(all).map(({ owned }) => ownership.keyOf(owned.urn)));
  const left = [...ownership.model.owned.values()].filter(({ urn }) => !meant.has(ownership.keyOf(urn)));
  const paths = playbooksIn(playbook).map(({ path }) => path);
  const readers = [...all.values()].filter(({ item }) => isNamedByRead(item, declared));
  return readers.flatMap(({ item }) =>
    left
      .filter((owned) => isRecordOf(item, owned, owned.resourceType))
      .map(({ urn, stack }) => {
        const detail = sentence`${item.step.address} now means another resource. The stack still owns ${mention(urn)}, and no step deletes it.`;
        const command = infra(
          'orphans',
          ...paths,
          '--stack',
          stack,
          '--target',
          urn,
          '--plan-destroy',
          'clean-up.yaml',
        );
        const hint = advice`To delete it, run \`${command}\` with the same values, and apply that file.`;
        return diagnostic('FORMER_RESOURCE', detail, { ...at(item, hint), urn });
      }),
  );
}

async function planTeardowns(planning: Planning, all: Teardowns, leftovers: Leftovers) {
  const { ownership, sessionOf, openIntents, prepared } = planning;
  const readers = ownedOnes(all).map(({ owned, item }) => ({ owned, open: () => planning.open(item) }));
  const isListed = listedInUnprotect(planning);
  const candidates = ownedOnes(all).map((one) => ({
    ...candidateOf(one, all, ownership),
    isListed: isListed(one.owned),
    isOfNoetl: isOfNoetl([prepared.playbook], one.item),
  }));
  const live = await readLiveGuards(ownership, readers, sessionOf);
  const deletion: Deletion = {
    way: 'destroy',
    ownership,
    graph: useGraph(planning),
    candidates,
    live,
    staying: {
      ...(await needsOfTheRest(planning, leftovers, all)),
      declaredAlong: await declaredAlong(planning, { candidates, live }),
    },
    found: prepared.options.includeFound ? 'delete' : 'keep',
  };
  const read = ownedReader(ownership, readers, sessionOf, openIntents);
  const plan = await planWithOffers(planning, deletion, underBothNames(planning, all, read));
  return { plan, warnings: entriesThatDontHelp(planning, deletion) };
}

function candidateOf(one: Teardown & { readonly owned: Owned }, all: Teardowns, ownership: Ownership): Candidate {
  const { owned, item, whyUndeletable } = one;
  const candidate = { owned, name: item.step.address, isForeign: isForeign(one), isLeft: isLeft(one), whyUndeletable };
  if (item.isPruned) return candidate;
  const step = {
    protect: turnsGuardOn(item, owned, ownership) || item.step.protect,
    hasOwnRelease: item.step.hasOwnRelease,
    isAuthoritative: item.declaration.authority !== undefined,
    needs: ownedNeeds(one, all, ownership),
    containers: containersOf(one, all),
  };
  return { ...candidate, step };
}

/** The stack's resources among those that a step needs, including those that an interrupted destroy has deleted. */
function containersOf({ item }: Teardown, all: Teardowns): readonly Container[] {
  return item.declaration.needs.flatMap((name) => {
    const outer = all.get(name);
    const entry = outer?.owned ?? outer?.tombstone;
    if (outer === undefined || entry?.stack !== stackName(outer.item.stack)) return [];
    // A selected stack deletes its own resources, before the stack that has their container.
    if (outer.item.step.selectedStack !== item.step.selectedStack) return [];
    const resourceId = outer.owned?.resourceId ?? outer.tombstone?.resource_id ?? null;
    const { provider, resourceType } = outer.item.spec;
    return { name, urn: entry.urn, provider, resourceType, resourceId };
  });
}

interface Findings {
  readonly all: Teardowns;
  readonly plan: DeletionPlan;
  /** Set if the resource is another stack's, or contains such a resource. */
  readonly blocked: IntendedVerdict | undefined;
  readonly settled: Settlement | undefined;
}

/**
 * Turns a resource's outcome into its step's verdict and hold. Ordinarily the verdict is null: the planner then reads
 * the resource and deletes it.
 */
function judge(planning: Planning, one: Teardown, findings: Findings): Pick<Teardown, 'held' | 'verdict'> {
  const { all, plan, blocked, settled } = findings;
  const outcome = plan.outcomes.get(one.item.step.address);
  const ofPlaybook = { owned: one.item.spec, isOfNoetl: isOfNoetl([planning.prepared.playbook], one.item) };
  const leftAlone = staysEnabled({ ...planning, way: 'destroy' }, ofPlaybook) ? API_LEFT_ALONE : null;
  if (blocked !== undefined && isForeign(one)) return { verdict: leftAlone ?? blocked };
  if (settled?.verdict === 'unresolved' || settled?.verdict === 'pending') return { verdict: unowned(one) };
  if (outcome?.kind === 'keep') {
    const { why, kind } = outcome.reason;
    const { item, owned } = one;
    const past =
      owned === null
        ? undefined
        : wayPast(planning, outcome.reason, { way: item.isPruned ? 'prune' : 'destroy', owned, item });
    const remark = remarkOn(planning, one, outcome.reason, past?.hint);
    const isProtected = kind === 'protected';
    const remedy = isProtected && outcome.reason.withConsent === undefined ? past?.remedy : undefined;
    const held = { reason: 'retained', why, isProtected, remedy, ...offerIn(outcome.reason, planning, item) } as const;
    return { held, verdict: { kind: 'kept', onlyEndsClaim: outcome.onlyEndsClaim, ...(remark && { why: remark }) } };
  }
  if (one.verdict !== null) return { verdict: one.verdict };
  if (outcome === undefined) {
    const container = plan.cascadingDeleteAmong(containersOf(one, all), one.item.spec) ?? holderOfPart(one, findings);
    return { verdict: container === undefined ? (leftAlone ?? unowned(one)) : { kind: 'within', container } };
  }
  const isRemoved = outcome.kind === 'delete' || outcome.kind === 'within';
  return { verdict: isRemoved && blocked !== undefined ? blocked : verdictOf(outcome) };
}

/** The container that takes along a built-in part which the stack has never written, such as the user `postgres`. */
function holderOfPart(part: Teardown, { all, plan }: Findings): string | undefined {
  const { catalogue, spec } = part.item;
  if (catalogue.traitsOf(spec.resourceType).mayBeBuiltInPart !== true) return undefined;
  const placed = ({ item, urn }: Teardown) => ({
    ...item.spec,
    urn: urn ?? '',
    lastDesired: displayObject(item.declaration.desired),
  });
  return containersOf(part, all).find(({ name }) => {
    const outer = all.get(name);
    const goes = outer?.owned === null || plan.outcomes.get(name)?.kind === 'delete';
    return outer !== undefined && goes && catalogue.deletion.isBuiltInPart(placed(part), placed(outer));
  })?.name;
}

/** The warning on a step whose resource a destroy keeps. Undefined if the report's own words say enough. */
function remarkOn(planning: Planning, one: Teardown, kept: Reason, hint: Hint = ''): Diagnostic | undefined {
  const { item, owned, whyUndeletable, isUnlisted } = one;
  if (item.isPruned && !isUnlisted) return notPruned(planning, item, kept, whyUndeletable);
  if (kept.user !== undefined) {
    const hint = advice`${endOfUse(planning, kept.user)} To keep this resource unmanaged, ${editInWords('remove its step')} and run: ${infra('forget', owned?.urn ?? SOME_URN)}`;
    return diagnostic('IN_USE', sentence`It stays: ${phraseSentence(kept.why)}.`, {
      severity: 'warning',
      hint,
      retryable: null,
    });
  }
  const further = kept.kind === 'protected' ? furtherGuards(kept, planning, item) : '';
  const byConsent = wayByConsent(kept, planning, item);
  // The report's end says how to lift a plain protection.
  if (byConsent !== null)
    return further === '' && kept.withConsent?.kind !== 'stays'
      ? undefined
      : diagnostic('PROTECTED', byConsent, { severity: 'warning' });
  if (further !== '') return diagnostic('PROTECTED', sentence`${hint}${further}`, { severity: 'warning' });
  if (kept.obstacle === undefined) return undefined;
  const code = codeOf(kept);
  if (code === 'PROTECTED') return diagnostic(code, hint, { severity: 'warning' });
  return diagnostic(code, sentence`It stays: ${phraseSentence(kept.why)}.`, {
    severity: 'warning',
    hint,
  });
}

/** Returns a reader that takes a resource for absent only if both the log's name and the playbook's find nothing. */
function underBothNames(planning: Planning, all: Teardowns, read: ReadOwned): ReadOwned {
  const respelled = new Map(
    ownedOnes(all).flatMap((one) => (one.urn === one.owned.urn ? [] : [[one.owned, one.item]])),
  );
  return async (owned) => {
    const [seen, item] = [await read(owned), respelled.get(owned)];
    return seen?.kind !== 'absent' || item === undefined
      ? seen
      : (await readAsDeclared(planning, item.step.address)).seen;
  };
}

/** Whether the step turns on the cloud's own deletion protection. It then counts as one with `protect: true`. */
function turnsGuardOn(item: PreparedStep, owned: Owned, ownership: Ownership): boolean {
  if (followsEphemeralStack(item) && ownership.isDisposable(owned.urn)) return false;
  const { spec, declaration } = item;
  return ownership.guardOf(spec, displayObject(declaration.desired)) !== null;
}

/**
 * The blocked steps, by address. A declared resource of another stack is blocked, and so is everything that it needs.
 */
function blockedByForeign(all: Teardowns, ownership: Ownership): ReadonlyMap<string, IntendedVerdict> {
  const containment = new Containment(ownership);
  const blocked = new Map<string, IntendedVerdict>();
  const needed = new Map<ResourceKey, { readonly address: string; readonly owner: string }>();
  for (const one of ownedOnes(all).filter(isForeign)) {
    const owner = `stack ${JSON.stringify(one.owned.stack)} owns it`;
    blocked.set(one.item.step.address, { kind: 'blocked', why: notOurs(one.item, owner, 'Destroy it in that stack.') });
    const keys = [...ownedNeeds(one, all, ownership), ownership.keyOf(one.owned.urn)];
    for (const key of keys.flatMap((inner) => [inner, ...containment.ancestorsOf(inner)]))
      needed.getOrInsert(key, { address: one.item.step.address, owner });
  }
  for (const one of ownedOnes(all)) {
    const user = needed.get(ownership.keyOf(one.owned.urn));
    if (user === undefined || isForeign(one)) continue;
    const detail = sentence`it contains ${mention(user.address)}, which is not ours: ${user.owner}. Neither is deleted.`;
    const why = blockedBy('foreign_contents', detail, at(one.item, sentence`See ${mention(user.address)} first.`));
    blocked.set(one.item.step.address, { kind: 'blocked', why });
  }
  return blocked;
}

/** The owned resources that a step needs, looking through steps whose resources are not owned. */
function ownedNeeds({ item }: Teardown, all: Teardowns, ownership: Ownership): readonly ResourceKey[] {
  const keys: ResourceKey[] = [];
  const addresses = new Set(item.declaration.needs);
  for (const address of addresses) {
    const needed = all.get(address);
    if (needed?.owned != null) keys.push(ownership.keyOf(needed.owned.urn));
    else for (const next of needed?.item.declaration.needs ?? []) addresses.add(next);
  }
  return keys;
}

function isForeign(one: Teardown): boolean {
  return one.owned !== null && one.owned.stack !== stackName(one.item.stack) && !isLeft(one);
}

/** Whether the stack has given up its claim, and another one still has the resource. */
function isLeft({ item, owned }: Teardown): boolean {
  return owned?.sharing?.former.includes(stackName(item.stack)) === true;
}

function unowned({ item, tombstone }: Teardown): IntendedVerdict {
  // A delete step would waive the protection too.
  const { protectedByDefault, holdsData } = item.catalogue.traitsOf(item.spec.resourceType);
  const hint =
    protectedByDefault || holdsData ? 'Adopt it first.' : 'Adopt it first, or delete it with an explicit delete step.';
  const why = notOurs(item, 'the log does not show that this stack created or adopted it', hint);
  return { kind: 'unowned', why, wasOurs: tombstone !== null };
}

function notOurs(item: PreparedStep, reason: string, hint: string): Diagnostic {
  return diagnostic('NOT_OURS', `not ours: ${reason}, so it is not deleted.`, at(item, hint));
}

function at({ step, declaration }: PreparedStep, hint: Hint) {
  return { address: step.address, urn: declaration.urn, source: step.source, hint };
}

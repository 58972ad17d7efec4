import { advice, type Hint, hintText, infra } from '../core/advice.ts';
import { type Diagnostic, diagnostic } from '../core/diagnostics.ts';
import type { ProviderFact } from '../core/log/facts.ts';
import { type Owned, stackName } from '../core/log/fold.ts';
import { phraseText } from '../core/steps/phrases.ts';
import { localAddress, playbooksIn } from '../core/steps/step.ts';
import {
  displayObject,
  isJsonObject,
  isKnown,
  type Json,
  jsonEquals,
  objectOf,
  type Reference,
  referencesIn,
  undecidedIn,
} from '../core/values/value.ts';
import { underEachUrn } from '../ownership/claims.ts';
import { Containment, usesAmong } from '../ownership/containment.ts';
import { ownedReader, type ReadOwned, retainedUnlessGone } from '../ownership/gone.ts';
import { isRenamable, type Ownership, type ResourceKey } from '../ownership/identity.ts';
import { readLiveGuards } from '../ownership/live-guards.ts';
import { keptNeedsAmong } from '../ownership/needs.ts';
import { readSessions } from '../ownership/readers.ts';
import type { Reason } from '../ownership/retention.ts';
import { StepResources, shiftedPosition } from '../ownership/step-resources.ts';
import type { Planning } from '../plan/context.ts';
import { readAsDeclared } from '../plan/decide/live-steps.ts';
import { resolveInterruptedCreates } from '../plan/deletion/interrupted-creates.ts';
import { notPruned } from '../plan/deletion/removals.ts';
import { followsEphemeralStack } from '../plan/ephemeral.ts';
import type { IntendedVerdict, PreparedStep } from '../plan/prepare/link.ts';
import type { Prepared } from '../plan/prepare/prepare.ts';
import type { Settlement } from '../plan/step-run.ts';
import { findLeftovers, type Leftovers, needsOfTheRest, takePrunedAlong } from './destroy/leftovers.ts';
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
  const leftovers = await findLeftovers({ ...planning, ownership: logged, settledBefore: settled }, ensured);
  const { ownership } = leftovers;
  const all: Teardowns = new Map([...ensured, ...leftovers.pruned]);
  const containment = new Containment(ownership);
  const gone = await holdRetained({ ...planning, ownership }, all, leftovers, containment);
  blockForeign(all, ownership, containment);
  takePrunedAlong(all, ownership, containment);
  const taking = new Map<string, Teardown>();
  for (const [address, one] of all) {
    const verdict = verdictFor(one, all, settled.get(address));
    // A resource that the stack never owned needs no step when its container takes it along.
    const isUnrecorded = one.owned === null && one.tombstone === null && !settled.has(address);
    if (verdict?.kind !== 'within' || !isUnrecorded)
      taking.set(address, { ...one, item: { ...one.item, gone }, verdict });
  }
  const diagnostics = [...base.diagnostics, ...formerResources(base, all, ownership), ...leftovers.diagnostics];
  const prepared = asDeleteSteps({ ...base, diagnostics }, taking, ownership, containment);
  return { ...planning, ownership, settledBefore: settled, undeclared: leftovers.undeclared, prepared };
}

async function ensuredResources(planning: Planning, ownership: Ownership): Promise<Teardowns> {
  const { prepared: base } = planning;
  const resources = new StepResources(ownership, base.declared);
  const all = new Map<string, Teardown>();
  for (const address of base.order) {
    const item = base.steps.get(address);
    if (item?.spec.kind !== 'ensure' || item.held !== null) continue;
    const byIds = resources.ownedOf(item);
    const recorded = byIds === null ? await urnByResults(item, planning, ownership) : null;
    const urn = recorded ?? resources.urnOf(item);
    const owned = recorded === null ? byIds : ownership.entryOf(recorded);
    const tombstone = owned === null ? (ownership.model.tombstones.get(urn ?? '') ?? null) : null;
    const why = shiftedPosition(item, owned);
    all.set(address, { item, urn, owned, tombstone, held: null, verdict: why && { kind: 'blocked', why } });
  }
  return all;
}

/** The logged URN of a step whose name holds a result that the log lacks, such as a sink's writer or a read's answer. */
async function urnByResults(item: PreparedStep, planning: Planning, ownership: Ownership): Promise<string | null> {
  const { declaration } = item;
  const { declared } = planning.prepared;
  if (declaration.urn !== null || isRenamable(declaration)) return null;
  if (isNamedByRead(item, declared)) {
    // The read may mean another resource than at the last apply. So the step's own fact counts only if the read fails.
    const live = await liveUrn(item, planning);
    if (live === null) return recordedUrn(item, ownership);
    return ownership.entryOf(live) !== null || ownership.model.tombstones.has(live) ? live : null;
  }
  const isInLog = ({ address, path, tailOf = path }: Reference) =>
    tailOf === 'resource.name' && declared.get(address)?.spec.generic === undefined;
  if (referencesIn(declaration.desired).every(isInLog) && undecidedIn(declaration.desired).length === 0) return null;
  // The fact has a former address if the step was renamed or moved into a module. The live result then tells the URN.
  const urn = recordedUrn(item, ownership);
  if (urn !== null) return urn;
  const moved = await liveUrn(item, planning);
  return moved !== null && planning.ownership.entryOf(moved) !== null ? moved : null;
}

function isNamedByRead({ declaration }: PreparedStep, declared: Prepared['declared']): boolean {
  if (declaration.urn !== null) return false;
  const others = referencesIn(declaration.desired).flatMap(({ address }) => declared.get(address) ?? []);
  return others.some((other) => other.spec.kind === 'read' || isNamedByRead(other, declared));
}

async function liveUrn({ step, catalogue, declaration }: PreparedStep, planning: Planning): Promise<string | null> {
  if (planning.prepared.options.offline) return null;
  return catalogue.urnOf(declaration, (await readAsDeclared(planning, step.address)).desired);
}

function isRecordOf(item: PreparedStep, { stack, playbook, step }: Owned | ProviderFact, type: string): boolean {
  const isOfStep = step === localAddress(item.step) && (playbook ?? '') === item.playbook;
  return isOfStep && stack === stackName(item.stack) && type === item.spec.resourceType;
}

/** The resource that the step recorded under its address. */
function recordedUrn(item: PreparedStep, { model }: Ownership): string | null {
  const { desired, fields } = item.declaration;
  const identity = Object.keys(desired).filter((key) => fields[key] === 'identity' && isKnown(desired[key] ?? null));
  const isOfStep = (one: Owned | ProviderFact, type: string, values: Json | undefined) =>
    isRecordOf(item, one, type) &&
    identity.every((key) => !isJsonObject(values) || jsonEquals(values[key], displayObject(desired)[key]));
  const entry =
    [...model.owned.values()].findLast((one) => isOfStep(one, one.resourceType, one.lastDesired)) ??
    [...model.tombstones.values()].findLast((one) => isOfStep(one, one.resource_type, one.desired));
  return entry?.urn ?? null;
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
        const detail = `${item.step.address} now means another resource. The stack still owns ${urn}, and no step deletes it.`;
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

/** Returns the resources that would be held, but are gone. */
async function holdRetained(planning: Planning, all: Teardowns, leftovers: Leftovers, containment: Containment) {
  const { ownership, sessionOf } = planning;
  const { includeFound } = planning.prepared.options;
  const readers = ownedOnes(all).map(({ owned, item }) => ({ owned, open: () => planning.open(item) }));
  const live = await readLiveGuards(ownership, readers, sessionOf);
  const candidates = ownedOnes(all).map((one) => ({
    owned: one.owned,
    name: one.item.step.address,
    isForeign: isForeign(one),
    isLeft: isLeft(one),
    isProtected: declaresProtection(one.item, one.owned, ownership),
    whyUndeletable: one.whyUndeletable,
    needs: ownedNeeds(one, all, ownership),
  }));
  const resources = candidates.map(({ owned }) => owned);
  const uses = usesAmong(ownership, resources);
  const rest = await needsOfTheRest(planning, leftovers, all, containment);
  const rules = {
    uses,
    needs: keptNeedsAmong(ownership, resources),
    ...rest,
    includeFound,
    shieldsByDefault: () => true,
  };
  const read = underBothNames(planning, all, ownedReader(ownership, readers, sessionOf, planning.openIntents));
  const deletion = { ownership, containment, candidates, live, ...rules };
  const { retained, riders, gone } = await retainedUnlessGone(deletion, read);
  const addresses = new Map(candidates.map(({ owned, name }) => [ownership.keyOf(owned.urn), name]));
  for (const one of ownedOnes(all)) {
    const key = ownership.keyOf(one.owned.urn);
    const [kept, holder] = [retained.get(key), riders.get(key)];
    if (kept?.kind === 'shared')
      one.verdict ??= {
        kind: 'shared',
        claims: isLeft(one) ? [] : underEachUrn(ownership, one.owned),
        text: phraseText(kept.why),
      };
    else if (kept !== undefined)
      one.held = { reason: 'retained', why: kept.why, isProtected: kept.kind === 'protected' };
    one.remark = kept && one.held !== null ? remarkOn(planning, one, kept) : undefined;
    if (gone.has(key)) one.verdict ??= { kind: 'gone' };
    const container = holder && addresses.get(holder);
    if (container !== undefined) one.verdict ??= { kind: 'within', container };
  }
  return gone;
}

function remarkOn(planning: Planning, { item, whyUndeletable }: Teardown, kept: Reason): Diagnostic | undefined {
  if (item.isPruned) return notPruned(planning, item, kept, whyUndeletable);
  return kept.hint === undefined ? undefined : diagnostic('PROTECTED', hintText(kept.hint), { severity: 'warning' });
}

/** A resource that the playbook spells in another way than the log is absent only if both spellings find nothing. */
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

function declaresProtection(item: PreparedStep, owned: Owned, ownership: Ownership): boolean {
  if (followsEphemeralStack(item) && ownership.isDisposable(owned.urn)) return false;
  const { step, spec, declaration } = item;
  return step.protect === true || ownership.guardOf(spec, displayObject(declaration.desired)) !== null;
}

/** A declared resource of another stack is blocked, and so is everything that it needs. */
function blockForeign(all: Teardowns, ownership: Ownership, containment: Containment): void {
  const needed = new Map<ResourceKey, { readonly address: string; readonly owner: string }>();
  for (const one of ownedOnes(all).filter(isForeign)) {
    const owner = `stack ${JSON.stringify(one.owned.stack)} owns it`;
    one.verdict = { kind: 'blocked', why: notOurs(one.item, owner, 'Destroy it in that stack.') };
    const keys = [...ownedNeeds(one, all, ownership), ownership.keyOf(one.owned.urn)];
    for (const key of keys.flatMap((inner) => [inner, ...containment.ancestorsOf(inner)]))
      if (!needed.has(key)) needed.set(key, { address: one.item.step.address, owner });
  }
  for (const one of ownedOnes(all)) {
    const user = needed.get(ownership.keyOf(one.owned.urn));
    if (user === undefined) continue;
    const detail = `it contains ${user.address}, which is not ours: ${user.owner}. Neither is deleted.`;
    one.verdict ??= { kind: 'blocked', why: diagnostic('BLOCKED', detail, at(one.item, `See ${user.address} first.`)) };
  }
}

/** Null: the planner reads the resource and deletes it. */
function verdictFor(one: Teardown, all: Teardowns, settled: Settlement | undefined): IntendedVerdict | null {
  if (isForeign(one)) return one.verdict;
  if (settled?.verdict === 'unresolved' || settled?.verdict === 'pending') return unowned(one);
  if (one.remark !== undefined) return { kind: 'kept', why: one.remark };
  if (one.held !== null) return { kind: 'kept' };
  if (one.verdict !== null) return one.verdict;
  const container = one.item.declaration.needs.find((address) => takesAlong(all.get(address), one));
  if (container !== undefined) return { kind: 'within', container };
  return one.owned === null ? unowned(one) : null;
}

/** Also true of a container that an interrupted destroy has deleted already. */
function takesAlong(outer: Teardown | undefined, inner: Teardown): boolean {
  if (outer === undefined || outer.held !== null || outer.verdict?.kind === 'shared') return false;
  const { item, owned, tombstone } = outer;
  const isOurs = (owned ?? tombstone)?.stack === stackName(item.stack);
  // A lien or a Shared VPC host is in its project's way, so it needs a delete of its own.
  if (!inner.item.catalogue.traitsOf(inner.item.spec.resourceType).endsWithContainer) return false;
  const { takesContents, isContainer } = item.catalogue.traitsOf(item.spec.resourceType);
  return isOurs && (takesContents || (isContainer && isAuthorityOver(inner, outer)));
}

/** An authoritative step has removed the creator's role, so without its grants nobody might be able to delete a folder. */
function isAuthorityOver(grant: Teardown, { owned, tombstone }: Teardown): boolean {
  const { resource } = objectOf(grant.owned?.lastDesired);
  const id = owned?.resourceId ?? tombstone?.resource_id;
  return grant.item.declaration.authority !== undefined && id !== undefined && resource === id;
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

/** The stack has given up its claim, and another one still has the resource. */
function isLeft({ item, owned }: Teardown): boolean {
  return owned?.sharing?.former.includes(stackName(item.stack)) === true;
}

function unowned({ item, tombstone }: Teardown): IntendedVerdict {
  const hint = 'Adopt it first, or delete it with an explicit delete step.';
  const why = notOurs(item, 'the log does not show that this stack created or adopted it', hint);
  return { kind: 'unowned', why, wasOurs: tombstone !== null };
}

function notOurs(item: PreparedStep, reason: string, hint: string): Diagnostic {
  return diagnostic('NOT_OURS', `not ours: ${reason}, so it is not deleted.`, at(item, hint));
}

function at({ step, declaration }: PreparedStep, hint: Hint) {
  return { address: step.address, urn: declaration.urn, source: step.source, hint };
}

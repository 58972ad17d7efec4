import { managedFields, withDroppedKeys } from '../core/diff.ts';
import type { Origin, ProviderFact } from '../core/facts.ts';
import { altersFold, type Owned, originOf, stackName } from '../core/fold.ts';
import type { RecordKind } from '../core/plan.ts';
import { localAddress } from '../core/step.ts';
import { display, isJsonObject, type Json, type JsonObject } from '../core/value.ts';
import { type Ownership, placeOf } from './identity.ts';
import type { LinkedStep } from './step-resources.ts';

export interface FactInput {
  readonly verb: ProviderFact['verb'];
  readonly outcome: ProviderFact['outcome'];
  readonly urn: string;
  readonly desired: Json;
  readonly resourceId: string | null;
  readonly origin: Origin | null;
  readonly executionId: number;
  readonly digest: string | null;
}

/** A fact about the step's resource; keys without a value are left out. */
export function factOf(item: LinkedStep & { readonly playbook: string }, input: FactInput): ProviderFact {
  const { step, spec } = item;
  return {
    urn: input.urn,
    provider: spec.provider,
    service: spec.service,
    resource_type: spec.resourceType,
    verb: input.verb,
    stack: stackName(item.stack),
    desired: input.desired,
    execution_id: input.executionId,
    outcome: input.outcome,
    ...(input.resourceId === null ? {} : { resource_id: input.resourceId }),
    ...(input.origin === null ? {} : { origin: input.origin }),
    ...(step.protect === null || spec.kind === 'delete' ? {} : { protect: step.protect }),
    step: localAddress(step),
    ...(input.digest === null ? {} : { digest: input.digest }),
    ...(step.auth?.credential == null ? {} : { credential: step.auth.credential }),
    ...(item.playbook === '' ? {} : { playbook: item.playbook }),
  };
}

/** The step behind a fact. `recover` has no catalogue for it, and then goes by ids and URNs alone. */
type Author = Pick<LinkedStep, 'stack' | 'spec' | 'declaration'> & Partial<Pick<LinkedStep, 'catalogue'>>;
type Subject = Pick<ProviderFact, 'desired' | 'resource_id'> & { readonly urn: string | null };

/** Every entry of the log for the step's resource, under any URN and in any stack. */
export function ownersOf(
  ownership: Ownership,
  item: Author,
  { urn, desired, resource_id: id }: Subject,
): readonly Owned[] {
  if (urn === null) return [];
  const { catalogue, declaration, spec } = item;
  const place = catalogue !== undefined && isJsonObject(desired) ? placeOf(catalogue, declaration, desired) : null;
  return ownership.entriesFor({ resourceType: spec.resourceType, urn, id, place });
}

/** The step's own stack owns the resource under these other URNs. */
export function renamedFrom(ownership: Ownership, item: Author, subject: Subject): readonly Owned[] {
  return ownersOf(ownership, item, subject).filter(
    ({ urn, stack }) => urn !== subject.urn && stack === stackName(item.stack),
  );
}

export function ownedElsewhere(ownership: Ownership, item: Author, subject: Subject): readonly Owned[] {
  return ownersOf(ownership, item, subject).filter(({ stack }) => stack !== stackName(item.stack));
}

/** The step's `known_desired`, else the last desired in the log. */
export function recordedDesired(item: LinkedStep, urn: string | null, ownership: Ownership): Json {
  if (item.step.knownDesired === null) return urn === null ? null : (ownership.entryOf(urn)?.lastDesired ?? null);
  return item.catalogue.fromForeign(item.spec.resourceType, urn ?? '', display(item.step.knownDesired)).desired;
}

/** The step, set to remove the labels that its stack applied last and that it no longer declares. */
export function withDroppedLabels<T extends Author>(ownership: Ownership, item: T): T {
  const { declaration, catalogue } = item;
  const owned = declaration.urn === null ? null : ownership.entryOf(declaration.urn, item.stack);
  // A provider's ownership marks are not the playbook's to remove.
  if (owned?.stack !== stackName(item.stack) || catalogue?.marks !== undefined) return item;
  // An adoption that names no playbook is from a version that recorded other people's labels too.
  if (owned.playbook === null && owned.origin === 'adopted') return item;
  const fields = withDroppedKeys(declaration.fields, owned.lastDesired, declaration.desired);
  return fields === declaration.fields ? item : { ...item, declaration: { ...declaration, fields } };
}

/** An adoption takes on the declared keys of a merged map, and leaves other people's alone. */
export function withoutForeignLabels({ declaration, catalogue }: LinkedStep, adopted: JsonObject): JsonObject {
  const { desired, fields } = declaration;
  const maps = Object.entries(desired).filter(
    ([field]) => fields[field] === 'merged' && field in adopted && catalogue.marks === undefined,
  );
  return { ...adopted, ...managedFields(Object.fromEntries(maps), adopted, fields) };
}

/** What the log learns from a resource that is already as desired. */
export function recordOf(ownership: Ownership, item: LinkedStep, fact: ProviderFact): RecordKind | null {
  if (renamedFrom(ownership, item, fact).length > 0) return 'rename';
  if (!altersFold(ownership.model, fact)) return null;
  const { protect: _protect, ...rest } = fact;
  return altersFold(ownership.model, rest) ? 'own' : 'protect';
}

/**
 * The fact, with the facts that give up the resource's former URNs. The new URN is written first, so a log that is cut
 * between them still owns the resource.
 */
export function withRename(ownership: Ownership, item: Author, fact: ProviderFact): readonly ProviderFact[] {
  const former = renamedFrom(ownership, item, fact);
  if (fact.verb === 'delete')
    return [...former.map(({ urn, lastDesired }) => ({ ...fact, urn, desired: lastDesired })), fact];
  const [first] = former;
  if (first === undefined) return [fact];
  // If the new URN is owned already, its protection and origin outrank those of the former one.
  const own = ownership.model.owned.get(fact.urn);
  const protect = fact.protect ?? (own === undefined ? undefined : ownership.model.protection.get(fact.urn));
  const origin = (own?.stack === fact.stack ? originOf(own) : null) ?? originOf(first);
  const renamed: ProviderFact = {
    ...fact,
    ...(protect === undefined ? {} : { protect }),
    ...(fact.verb === 'adopt' ? {} : { outcome: 'changed', ...(origin === null ? {} : { origin }) }),
    renamed_from: first.urn,
  };
  return [renamed, ...former.map((owned) => renamedAway(owned, fact))];
}

function renamedAway({ urn, lastDesired }: Owned, fact: ProviderFact): ProviderFact {
  const { protect: _protect, origin: _origin, ...rest } = fact;
  return { ...rest, urn, verb: 'delete', outcome: 'absent', desired: lastDesired, renamed_to: fact.urn };
}

/** The fact about the step's own URN, among those that give up a former URN or another stack's claim. */
export function ownFact(facts: readonly ProviderFact[]): ProviderFact | null {
  return facts.findLast((fact) => fact.renamed_to === undefined && fact.forgotten !== true) ?? facts.at(-1) ?? null;
}

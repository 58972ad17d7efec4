// The URN of some resources has fields that can change: a group's display name, a membership's roles. Such a resource
// keeps the URN that it was first applied under, so that an edit is an update and not a new resource.

import type { ProviderFact } from '../../core/log/facts.ts';
import { claimsOn, type Owned } from '../../core/log/fold.ts';
import { lastId } from '../../core/text/last-part.ts';
import { lazily, objectOf } from '../../core/values/value.ts';
import type { OpenIntent } from '../../eventlog/event-log.ts';
import type { Ownership } from './resource-index.ts';
import { isRecordOf } from './step-records.ts';
import { type LinkedStep, StepResources } from './step-resources.ts';

/** Whether neither a `name` nor a `logical_id` gives the end of the step's URN. */
export function leavesUrnOpen({ declaration, step }: LinkedStep): boolean {
  return !('name' in declaration.desired) && step.logicalId === null;
}

export function withLogicalId<T extends LinkedStep>(item: T, id: string | null): T {
  const declaration = { ...item.declaration, urn: null, logicalId: id ?? undefined };
  return { ...item, declaration: { ...declaration, urn: item.catalogue.urnOf(declaration, declaration.desired) } };
}

/** Whether only the log tells the step's URN, because its resource may have been applied with other fields. */
export function keepsFirstUrn(item: LinkedStep): boolean {
  const { catalogue, spec } = item;
  return spec.kind !== 'read' && catalogue.traitsOf(spec.resourceType).uniqueUrn !== undefined && leavesUrnOpen(item);
}

/** Returns all the `steps`, each with the URN under which the log has its resource. */
export function withFirstUrns<T extends LinkedStep>(
  steps: ReadonlyMap<string, T>,
  ownership: Ownership,
  open: readonly OpenIntent[],
): ReadonlyMap<string, T> {
  const items = [...steps.values()].filter(keepsFirstUrn);
  if (items.length === 0) return steps;
  const log = { ownership, open };
  // A membership is identified by its group's id, which the log has under the group's first URN.
  const outer = withUrnsFor(items.filter(identifiesItself), steps, log);
  const inner = items.filter((item) => !identifiesItself(item));
  return withUrnsFor(inner, outer, log);
}

function identifiesItself({ catalogue, spec, declaration }: LinkedStep): boolean {
  return catalogue.traitsOf(spec.resourceType).uniqueUrn?.(declaration.desired) != null;
}

interface Logged {
  readonly ownership: Ownership;
  readonly open: readonly OpenIntent[];
}

interface Identified<T extends LinkedStep = LinkedStep> {
  readonly item: T;
  /** The URN that the step's fields give. */
  readonly urn: string | null;
  readonly unique: string;
}

/** Returns all the `steps`. Each of `items` whose resource needs another URN than its fields give gets that URN. */
function withUrnsFor<T extends LinkedStep>(items: readonly T[], steps: ReadonlyMap<string, T>, log: Logged) {
  const resources = new StepResources(log.ownership, steps);
  const all = items.flatMap((item): Identified<T> | [] => {
    const unique = resources.uniqueUrnOf(item);
    return unique === null ? [] : { item, unique, urn: resources.urnOf(item) };
  });
  const chooser = new UrnChooser(log, all);
  const changed = all.flatMap((one) => {
    const [{ item }, urn] = [one, chooser.urnFor(one)];
    if (urn === null || urn === one.urn) return [];
    // A group that is created again gets another id, so a membership's URN must still follow its group.
    const named = identifiesItself(item)
      ? { ...item, declaration: { ...item.declaration, urn } }
      : withLogicalId(item, lastId(urn));
    return [[item.step.address, named] as const];
  });
  return changed.length === 0 ? steps : new Map([...steps, ...changed]);
}

class UrnChooser {
  readonly #ownership: Ownership;
  /** The facts of the creates that have no outcome yet. */
  readonly #creating: readonly ProviderFact[];
  readonly #byUnique: ReadonlyMap<string, readonly Identified[]>;
  readonly #byUrn: ReadonlyMap<string | null, readonly Identified[]>;

  constructor({ ownership, open }: Logged, steps: readonly Identified[]) {
    this.#ownership = ownership;
    this.#creating = open.flatMap(({ intent }) => (intent.operation === 'create' ? intent.provider_fact : []));
    this.#byUnique = Map.groupBy(steps, ({ unique }) => unique);
    this.#byUrn = Map.groupBy(steps, ({ urn }) => urn);
  }

  readonly #owned = lazily(() => Map.groupBy([...this.#ownership.model.owned.values()], (one) => this.#uniqueOf(one)));
  readonly #deleted = lazily(() =>
    Map.groupBy([...this.#ownership.model.tombstones.values()], (one) => this.#uniqueOf(one)),
  );

  #uniqueOf(one: Owned | ProviderFact): string | null {
    const [type, fields] =
      'resourceType' in one ? [one.resourceType, one.lastDesired] : [one.resource_type, one.desired];
    return this.#ownership.catalogues.get(one.provider)?.traitsOf(type).uniqueUrn?.(objectOf(fields)) ?? null;
  }

  /**
   * Ordinarily the URN that the step's fields give. If the log has the resource under an earlier URN, that one. If the
   * usual URN belongs to another resource, the step's unique one.
   */
  urnFor(step: Identified): string | null {
    const { item, urn, unique } = step;
    const entry = urn === null ? null : this.#ownership.entryOf(urn);
    const ofEntry = entry && this.#uniqueOf(entry);
    if (ofEntry === unique) return urn;
    const first = this.#owned().get(unique)?.at(-1) ?? this.#creating.find((one) => this.#uniqueOf(one) === unique);
    if (first !== undefined) return first.urn;
    if (entry === null) return this.#deletedUrn(step) ?? (this.#isAmbiguous(step) ? unique : urn);
    // The step's own resource stays its own, so that the plan reports the immutable field that was edited. That report
    // advises a replacement, which another stack's claim would block.
    const isSoleOwner = isRecordOf(item, entry, entry.resourceType) && claimsOn(entry).length === 1;
    const isOwn = ofEntry === null || (isSoleOwner && !this.#byUnique.has(ofEntry));
    return isOwn ? urn : unique;
  }

  /** The earlier URN of the step's resource, if that was edited and then deleted. A resumed destroy must find it. */
  #deletedUrn({ item: { catalogue, declaration }, unique }: Identified): string | undefined {
    const wasEdited = ({ urn, desired }: ProviderFact) =>
      catalogue.urnOf({ ...declaration, urn: null }, objectOf(desired)) !== urn;
    const isFree = ({ urn }: ProviderFact) => (this.#byUrn.get(urn) ?? []).every((other) => other.unique === unique);
    return this.#deleted()
      .get(unique)
      ?.findLast((fact) => wasEdited(fact) && isFree(fact))?.urn;
  }

  /**
   * Whether the step's usual URN does not identify its resource: two groups share a display name, or two steps give one
   * group different names. Those two must get one URN, to be refused as duplicates.
   */
  #isAmbiguous({ urn, unique }: Identified): boolean {
    const sharesUrn = urn !== null && this.#byUrn.get(urn)?.some((other) => other.unique !== unique) === true;
    const isComing = this.#creating.some((fact) => fact.urn === urn);
    return sharesUrn || isComing || this.#byUnique.get(unique)?.some((other) => other.urn !== urn) === true;
  }
}

// The one answer to "does this step declare that resource?", from the log alone. Nothing here sends a request.
//
// For example, in a cloud with ownership labels, the step `disk` of a.yaml has applied the disk "data". You remove that
// step, and give b.yaml a step `store` with `input: { name: data }`. There a URN ends in the step's name, so the two
// URNs differ. But a folder has only one disk named "data", so `store` matches the disk on the basis `name`.
// `COUNTS_IN` says what follows from that:
//
//   plan a.yaml --prune, and b.yaml is in the same stack   The disk is still declared, and gets no delete step.
//   plan a.yaml --prune, and b.yaml is in another stack    The disk stays, and is offered to that stack.
//   plan a.yaml b.yaml --prune                             The match does not count, because the run reads `store`
//                                                          itself. The read blocks the step, which holds the delete.

import { append } from '../../core/graph.ts';
import type { Owned } from '../../core/log/fold.ts';
import { localAddress } from '../../core/steps/step.ts';
import {
  displayObject,
  isKnown,
  isUnknown,
  type Json,
  jsonEquals,
  lazily,
  objectOf,
  omit,
  once,
  type Reference,
  referencesIn,
  resolveValue,
  textAt,
  type Value,
  type ValueObject,
} from '../../core/values/value.ts';
import {
  type Described,
  grantOfClaim,
  lateGrantOf,
  mayDeclareGrant,
  meansApplied,
  namesOtherMember,
} from './grants-with-unknowns.ts';
import { isRenamable, type Ownership, type ResourceKey, soleAccessOf } from './resource-index.ts';
import { claimsOfStep, isRecordOf } from './step-records.ts';
import { type LinkedStep, StepResources, uniqueNameOf } from './step-resources.ts';

/**
 * Where a step is, as seen from a run. A step of the run's stack is `unplanned` if it is in another playbook, or if a
 * condition, `--target` or `--exclude` leaves it out.
 */
export type StepPlace = 'planned' | 'unplanned' | 'other stack';

/** Why a step matches a resource. */
export type Basis =
  /** The step's URN, its parent and title, or its read leads to the resource. */
  | 'urn'
  | 'resource_id'
  /** In a cloud with ownership labels, the step has another URN, but the resource's name. */
  | 'name'
  /** The same for a resource that its parent and key identify, such as a database's user. */
  | 'key'
  /** The URNs differ in that one has a project's id, and the other a number that the log can't place. */
  | 'alias'
  /** The step has values that only its plan can tell, and the rest fits. */
  | 'possible'
  /** No known value rules the resource out, but something speaks against it, such as a parent that the log lacks. */
  | 'unlikely'
  /** The step has another resource, or names this one only in `was:`, which may stay long after its rename. */
  | 'superseded';

/** The places in which a step with such a match declares the resource. */
const COUNTS_IN: Readonly<Record<Basis, readonly StepPlace[]>> = {
  urn: ['planned', 'unplanned', 'other stack'],
  key: ['planned', 'unplanned', 'other stack'],
  possible: ['planned', 'unplanned', 'other stack'],
  // A planned step is blocked by the labels of the former step. The plan shows that, beside a held delete.
  resource_id: ['unplanned', 'other stack'],
  name: ['unplanned', 'other stack'],
  // A prune asks the cloud for the project numbers in its own stack's URNs.
  alias: ['other stack'],
  // The stack's next whole plan settles these doubts. Another stack may have such steps for good, as dev and prod do.
  unlikely: ['planned', 'unplanned'],
  superseded: ['planned', 'unplanned'],
};

export interface Match {
  readonly item: LinkedStep;
  readonly basis: Basis;
}

export function isCertain({ basis }: Match): boolean {
  return ['urn', 'resource_id', 'name', 'key'].includes(basis);
}

/** The URN and cloud id of the resource that a step turned out to mean when the cloud was read. */
export interface Resolved {
  readonly urn: string | null;
  readonly id: string | null;
}

/** A URN that a step leads to without any guess. */
interface Named {
  readonly urn: string;
  readonly basis: Basis;
}

export class StepMatcher {
  readonly resources: StepResources;
  readonly #ownership: Ownership;
  readonly #steps: ReadonlyMap<string, LinkedStep>;
  readonly #placeOf: (item: LinkedStep) => StepPlace | null;
  readonly #resolved: ReadonlyMap<string, Resolved>;

  /** A step without a place only resolves the references of others. `resolved` has the results of reads, by address. */
  constructor(
    ownership: Ownership,
    steps: ReadonlyMap<string, LinkedStep>,
    placeOf: (item: LinkedStep) => StepPlace | null,
    resolved: ReadonlyMap<string, Resolved> = new Map(),
  ) {
    this.resources = new StepResources(ownership, steps);
    this.#ownership = ownership;
    this.#steps = steps;
    this.#placeOf = placeOf;
    this.#resolved = resolved;
  }

  /** The steps that declare the claim's resource, or may do so. */
  declaring(claim: Owned): readonly Match[] {
    return [...this.naming(claim.urn), ...this.fitting(claim)];
  }

  /** The steps that name this URN: the part of `declaring` that compares no values. */
  naming(urn: string): readonly Match[] {
    return this.#byKey().get(this.#ownership.keyOf(urn)) ?? [];
  }

  /** The steps whose values fit the claim's, and that neither the log nor a read ties to a resource. */
  fitting(claim: Owned): readonly Match[] {
    return (this.#untied().get(claim.resourceType) ?? []).flatMap((item) => {
      const basis = this.#compare(item, claim);
      return basis !== null && this.#counts(item, basis) ? { item, basis } : [];
    });
  }

  /** Every URN by which `naming` finds a step. */
  urns(): readonly string[] {
    return this.#placed().flatMap((item) => this.#countedNames(item).map(({ urn }) => urn));
  }

  /**
   * Whether the match counts where the step is: see `COUNTS_IN`. A delete step counts only in its own stack, and like a
   * planned step, because it deletes only what has its labels.
   */
  #counts(item: LinkedStep, basis: Basis): boolean {
    const place = this.#placeOf(item);
    if (item.spec.kind === 'delete') return place !== 'other stack' && COUNTS_IN[basis].includes('planned');
    return place !== null && COUNTS_IN[basis].includes(place);
  }

  readonly #placed = lazily(() =>
    [...this.#steps.values()].filter((item) => item.spec.kind !== 'read' && this.#placeOf(item) !== null),
  );

  readonly #byKey = lazily(() => {
    const byKey = new Map<ResourceKey, Match[]>();
    for (const item of this.#placed())
      for (const { urn, basis } of this.#countedNames(item)) {
        const key = this.#ownership.keyOf(urn);
        if (byKey.get(key)?.at(-1)?.item !== item) append(byKey, key, { item, basis });
      }
    return byKey;
  });

  readonly #untied = lazily(() =>
    Map.groupBy(
      this.#placed().filter((item) => !this.#isTied(item)),
      ({ spec }) => spec.resourceType,
    ),
  );

  #isTied(item: LinkedStep): boolean {
    return this.#resolved.has(item.step.address) || this.#meantBy(item) !== null;
  }

  #countedNames(item: LinkedStep): readonly Named[] {
    return this.#namesOf(item).filter(({ basis }) => this.#counts(item, basis));
  }

  /** The URNs that the step leads to, each with its basis, the strongest first. */
  readonly #namesOf = once((item: LinkedStep): readonly Named[] => {
    const { resources } = this;
    const live = this.#resolved.get(item.step.address);
    // A read has shown whether a step with a new title still means its old resource.
    const owned = live === undefined ? resources.ownedOf(item) : resources.namedBy(item);
    const as = (basis: Basis, ...all: readonly ({ readonly urn: string | null } | null | undefined)[]) =>
      all.flatMap((one) => (one?.urn == null ? [] : { urn: one.urn, basis }));
    return [
      ...as('urn', { urn: resources.urnOf(item) }, owned, live, ...this.#ownership.withId(item.spec, live?.id)),
      ...as('resource_id', ...this.#withGivenId(item)),
      ...as('name', live === undefined && owned === null ? this.#meantBy(item) : null),
      ...as('superseded', resources.formerOf(item)),
    ];
  });

  /** The owned resource that the step's own plan would find: by URN, by `resource_id`, or by a unique name. */
  readonly #meantBy = once((item: LinkedStep): Owned | null => {
    const owned = this.resources.ownedOf(item) ?? this.#withGivenId(item)[0];
    if (owned !== undefined) return owned;
    const name = uniqueNameOf(item);
    return name === null ? null : (this.#byUniqueName().get(name) ?? null);
  });

  #withGivenId({ spec, declaration }: LinkedStep): readonly Owned[] {
    return this.#ownership.withId(spec, textAt(declaration.options, 'resource_id'));
  }

  readonly #byUniqueName = lazily(() => {
    const nameOf = (one: Owned) => this.#ownership.catalogueOf(one.urn)?.deletion.uniqueName(one) ?? null;
    return new Map([...this.#ownership.model.owned.values()].map((one) => [nameOf(one), one]));
  });

  /** How an untied step matches a claim of its type. Null if it can't mean that resource. */
  #compare(item: LinkedStep, claim: Owned): Basis | null {
    const { catalogue, declaration, step } = item;
    const urn = this.#finalUrnOf(item);
    if (step.provider !== claim.provider) return null;
    if (urn !== null && catalogue.labels?.areApart(urn, claim.urn)) return null;
    if (urn !== null && this.#mayBeAliases(urn, claim.urn)) return 'alias';
    const byIdentity = this.#byLabelledIdentity(item, claim);
    if (byIdentity !== null) return byIdentity;
    if (urn !== null && !isRenamable(declaration)) return null;

    const isAuthor = hasApplied(item, claim);
    const grant = isAuthor || catalogue.labels !== null ? null : grantOfClaim(this.#ownership, claim);
    if (grant !== null) return this.#asGrant(item, grant, claim);
    if (this.#hasOtherParent(item, claim)) return null;
    // A step that waits for a read step has only its raw input, which may differ in form from its fact.
    const isRaw = item.awaitedReads !== undefined && claim.step === localAddress(step);
    const fits = urn === null && catalogue.labels === null && this.#mayBecome(item, claim);
    if (!fits && !isRaw && hasOtherIdentity(item, claim)) return null;
    if (!isAuthor && this.#hasOwnResource(item)) return 'superseded';
    return fits ? 'possible' : 'unlikely';
  }

  /** Matches by name or key, in a cloud with ownership labels, where each step has a URN of its own. Else null. */
  #byLabelledIdentity(item: LinkedStep, claim: Owned): Basis | null {
    const { labels, deletion } = item.catalogue;
    if (labels === null) return null;
    const [assumed, recorded] = [this.#assuming(item, claim), objectOf(claim.lastDesired)];
    const identityOf = (values: ValueObject) => labels.identityOf(claim.resourceType, displayObject(values));
    const [identity, name] = [identityOf(recorded), uniqueNameOf(item, assumed)];
    if (identityOf(assumed) !== identity || (name !== null && name !== deletion.uniqueName(claim))) return null;
    const values = this.#withIds(item);
    if (identity === textAt(recorded, 'name')) return isKnown(values['name'] ?? null) ? 'name' : 'possible';
    return isKnown(values) ? 'key' : 'possible';
  }

  /** How a grant step with unknown values matches a logged grant. Null if it can't mean that one. */
  #asGrant(item: LinkedStep, grant: Described, claim: Owned): Basis | null {
    const ownership = this.#ownership;
    const { desired } = item.declaration;
    const late = lateGrantOf(item, desired, (address) => this.#steps.get(address)?.spec.kind === 'ensure');
    const ofAddress = claimsOfStep(ownership, item.step);
    const applied = ofAddress.filter((one) => one.stack === (item.stack ?? claim.stack) && hasApplied(item, one));
    if (!mayDeclareGrant(late, grant) || meansApplied(ownership, item, desired, applied)) return null;
    // A new resource, such as a log sink, may act as an agent of the cloud that has grants already.
    const isOfAgent = soleAccessOf(ownership, claim)?.sort === 'agent';
    return this.#refersToNewResource(isOfAgent ? omit(desired, ['member']) : desired) ? 'unlikely' : 'possible';
  }

  /** Whether the step takes its parent, such as a membership's group, from a step that does not declare the claim's. */
  #hasOtherParent({ declaration }: LinkedStep, claim: Owned): boolean {
    const { parent } = declaration.desired;
    if (!isUnknown(parent) || declaration.fields['parent'] !== 'identity' || parent.refs.length !== 1) return false;
    const [{ address = '', path } = {}] = parent.refs;
    const source = this.#steps.get(address);
    if (source === undefined || source.spec.kind === 'read' || path !== 'resource.name') return false;
    const [recorded] = this.#ownership.withId(source.spec, textAt(objectOf(claim.lastDesired), 'parent'));
    if (recorded === undefined) return false;
    const key = this.#ownership.keyOf(recorded.urn);
    if (this.#namesOf(source).some(({ urn }) => this.#ownership.keyOf(urn) === key)) return false;
    return this.#isTied(source) || this.#compare(source, recorded) === null;
  }

  /** Whether each value that identifies the step's resource is the claim's, or may turn out so. */
  #mayBecome(item: LinkedStep, claim: Owned): boolean {
    const recorded = objectOf(claim.lastDesired);
    const fits = ([field, value]: [string, Value]) =>
      !identifies(item, field) || !(field in recorded) || (isKnown(value) && jsonEquals(value, recorded[field]));
    return (
      !namesOtherMember(item, item.declaration.desired, claim) &&
      Object.entries(this.#assuming(item, claim)).every(fits)
    );
  }

  /** The step's values, with the claim's value in place of each unknown one that may turn out so. */
  #assuming(item: LinkedStep, claim: Owned): ValueObject {
    const applied = objectOf(claim.lastDesired);
    const recorded = { ...item.catalogue.labels?.otherSpellings?.(claim.resourceType, applied), ...applied };
    const isOpen = (value: Value, known: Json | undefined) =>
      isKnown(value) ? isPath(item, value) : fitsKnownEnds(value, known) && !this.#refersToNewResource(value);
    const entries = Object.entries(this.#withIds(item));
    return Object.fromEntries(
      entries.map(([field, value]) => [field, isOpen(value, recorded[field]) ? (recorded[field] ?? value) : value]),
    );
  }

  readonly #withIds = once((item: LinkedStep): ValueObject => {
    const idOf = ({ address, path }: Reference) => {
      const other = path === 'resource.id' ? this.#steps.get(address) : undefined;
      return other?.catalogue.labels ? (this.#meantBy(other)?.resourceId ?? undefined) : undefined;
    };
    return resolveValue(item.declaration.desired, idOf, () => undefined) as ValueObject;
  });

  /** The step's URN, unless a read could still change it. */
  readonly #finalUrnOf = once((item: LinkedStep) => (item.declaration.lookups ? null : this.resources.urnOf(item)));

  readonly #hasOwnResource = once((item: LinkedStep) =>
    this.#ownership.model.owned.has(this.resources.recordedUrn(item) ?? ''),
  );

  #refersToNewResource(value: Value): boolean {
    return referencesIn(value).some(({ address }) => {
      const item = this.#steps.get(address);
      return item?.spec.kind === 'ensure' && this.#isNew(item);
    });
  }

  /** Whether the log has no resource that the step is likely to mean. */
  readonly #isNew = once((item: LinkedStep): boolean => {
    const isLikely = (one: Owned) => {
      const basis = one.resourceType === item.spec.resourceType ? this.#compare(item, one) : null;
      return basis !== null && basis !== 'unlikely' && basis !== 'superseded';
    };
    return this.#meantBy(item) === null && ![...this.#ownership.model.owned.values()].some(isLikely);
  });

  readonly #nameOf = once((urn: string) =>
    this.#ownership.catalogueOf(urn)?.aliases?.namedWithin(this.#ownership.canonicalUrn(urn)),
  );

  #mayBeAliases(urn: string, other: string): boolean {
    const [a, b] = [this.#nameOf(urn), this.#nameOf(other)];
    return a != null && b != null && a.isNumber !== b.isNumber && a.before === b.before && a.after === b.after;
  }
}

/** Whether the step has applied the claim last. A step without a stack may have been applied in any. */
function hasApplied(item: LinkedStep, claim: Owned): boolean {
  return isRecordOf({ ...item, stack: item.stack ?? claim.stack }, claim, claim.resourceType);
}

/** Whether the field is part of the resource's identity. For a kind that can be renamed, every field counts. */
function identifies({ declaration }: LinkedStep, field: string): boolean {
  return isRenamable(declaration) || declaration.fields[field] === 'identity';
}

/** Whether the value is a path of display names, for which the log has an id. */
function isPath({ declaration: { lookups = [] } }: LinkedStep, value: Value): boolean {
  return lookups.some((path) => path === value);
}

/**
 * Whether an identifying value of the step differs from the claim's. Another step's result never counts, since it may
 * be respelled once it is known. A value that only lacks a lookup, such as `<a folder's path>/sinks/audit`, is compared
 * by its known ends. A folder's parent is skipped, as it may be a path on either side.
 */
function hasOtherIdentity(item: LinkedStep, claim: Owned): boolean {
  const { desired, fields, lookups = [] } = item.declaration;
  const recorded = objectOf(claim.lastDesired);
  const differs = (value: Value, known: Json | undefined) =>
    isKnown(value)
      ? !isPath(item, value) && !jsonEquals(value, known)
      : referencesIn(value).every(({ address }) => lookups.includes(address)) && !fitsKnownEnds(value, known);
  return Object.entries(desired).some(
    ([field, value]) => identifies(item, field) && fields[field] !== 'movable' && differs(value, recorded[field]),
  );
}

/**
 * Whether the literal start and end of an unknown value fit `known`: `projects/<unknown>/topics/jobs` fits
 * `projects/acme/topics/jobs`, and no topic of another name.
 */
function fitsKnownEnds(value: Value, known: Json | undefined): boolean {
  if (!isUnknown(value) || value.parts === null || typeof known !== 'string') return true;
  const { parts } = value;
  const [first] = parts;
  const end = parts.slice(parts.findLastIndex((part) => typeof part !== 'string') + 1).join('');
  return (typeof first !== 'string' || known.startsWith(first)) && known.endsWith(end);
}

// Matches the steps of one stack with the resources that another stack owns, from the log alone. A URN is not enough:
// some providers put the stack into it, and a step may have values that only its own plan can tell.

import { groupBy } from '../core/graph.ts';
import { claimsOn, type Owned } from '../core/log/fold.ts';
import {
  displayObject,
  isKnown,
  isUnknown,
  type Json,
  jsonEquals,
  objectOf,
  omit,
  once,
  type Reference,
  referencesIn,
  resolveValue,
  textAt,
  type Value,
  type ValueObject,
} from '../core/values/value.ts';
import {
  type Described,
  grantOfClaim,
  lateGrantOf,
  mayDeclareGrant,
  meansApplied,
  namesOtherMember,
} from './grants-with-unknowns.ts';
import { isRenamable, type Ownership, type ResourceKey } from './resource-index.ts';
import { soleAccessOf } from './revocable-access.ts';
import { isRecordOf, type LinkedStep, StepResources } from './step-resources.ts';

export interface Match {
  readonly item: LinkedStep;
  /** False if the step has unknown values, and only its known ones fit the resource. */
  readonly isCertain: boolean;
}

export class ForeignSteps {
  readonly #ownership: Ownership;
  readonly #steps: ReadonlyMap<string, LinkedStep>;
  readonly #resources: StepResources;
  readonly #byKey: ReadonlyMap<ResourceKey | null, readonly LinkedStep[]>;
  /** By resource type: the steps that the log ties to no resource. */
  readonly #unmatched: ReadonlyMap<string, readonly LinkedStep[]>;
  #byUniqueName: ReadonlyMap<string | null, Owned> | undefined;

  /** `counts` selects among the ensure steps. The other `steps` only resolve references. */
  constructor(ownership: Ownership, steps: ReadonlyMap<string, LinkedStep>, counts: (item: LinkedStep) => boolean) {
    this.#ownership = ownership;
    this.#steps = steps;
    this.#resources = new StepResources(ownership, steps);
    const ensures = [...steps.values()].filter((item) => item.spec.kind === 'ensure' && counts(item));
    this.#byKey = groupBy(ensures, (item) => {
      const owned = this.#meantBy(item);
      return owned && ownership.keyOf(owned.urn);
    });
    this.#unmatched = groupBy(this.#byKey.get(null) ?? [], ({ spec }) => spec.resourceType);
  }

  /** The steps of other stacks than the claim's that declare its resource, or may do so. */
  matching(claim: Owned): readonly Match[] {
    return this.declaring(claim).filter(({ item }) => item.stack !== claim.stack);
  }

  /** The same, for the steps of any stack. */
  declaring(claim: Owned): readonly Match[] {
    const named = this.#byKey.get(this.#ownership.keyOf(claim.urn)) ?? [];
    const alike = (this.#unmatched.get(claim.resourceType) ?? []).filter((item) => this.#mayMean(item, claim));
    const hasKnownIdentity = (item: LinkedStep) => item.catalogue.labels !== null && isKnown(this.#withIds(item));
    return [
      ...named.map((item) => ({ item, isCertain: true })),
      ...alike.map((item) => ({ item, isCertain: hasKnownIdentity(item) })),
    ];
  }

  /** The owned resource that the step's own plan would find: by URN, by `resource_id`, or by a unique name. */
  readonly #meantBy = once((item: LinkedStep): Owned | null => {
    const ownership = this.#ownership;
    const owned = this.#resources.ownedOf(item) ?? ownership.withId(textAt(item.declaration.options, 'resource_id'))[0];
    if (owned !== undefined) return owned;
    const name = uniqueNameOf(item, item.declaration.desired);
    if (name === null) return null;
    this.#byUniqueName ??= new Map(
      [...ownership.model.owned.values()].map((one) => [
        ownership.catalogueOf(one.urn)?.deletion.uniqueName(one) ?? null,
        one,
      ]),
    );
    return this.#byUniqueName.get(name) ?? null;
  });

  readonly #withIds = once((item: LinkedStep): ValueObject => {
    const idOf = ({ address, path }: Reference) => {
      const other = path === 'resource.id' ? this.#steps.get(address) : undefined;
      return other?.catalogue.labels ? (this.#meantBy(other)?.resourceId ?? undefined) : undefined;
    };
    return resolveValue(item.declaration.desired, idOf, () => undefined) as ValueObject;
  });

  /** The step's URN, unless a read could still change it. */
  readonly #finalUrnOf = once((item: LinkedStep) => (item.declaration.lookups ? null : this.#resources.urnOf(item)));

  readonly #hasOwnResource = once((item: LinkedStep) =>
    this.#ownership.model.owned.has(this.#resources.recordedUrn(item) ?? ''),
  );

  #mayMean(item: LinkedStep, claim: Owned): boolean {
    const { catalogue, declaration, spec, step } = item;
    if (step.provider !== claim.provider) return false;
    const recorded = objectOf(claim.lastDesired);
    const { labels } = catalogue;
    if (labels !== null) {
      const assumed = this.#assuming(item, claim);
      const identityOf = (values: ValueObject) => labels.identityOf(spec.resourceType, displayObject(values));
      const name = uniqueNameOf(item, assumed);
      const mayHaveName = name === null || name === catalogue.deletion.uniqueName(claim);
      return mayHaveName && identityOf(assumed) === identityOf(recorded);
    }
    const urn = this.#finalUrnOf(item);
    if (urn !== null) return this.#mayBeAliases(urn, claim.urn);
    const grant = grantOfClaim(this.#ownership, claim);
    if (grant !== null) return this.#mayGive(item, grant, claim);
    if (namesOtherMember(item, declaration.desired, claim)) return false;
    const identifies = (field: string) => isRenamable(declaration) || declaration.fields[field] === 'identity';
    const differs = ([field, value]: [string, Value]) =>
      identifies(field) && field in recorded && !(isKnown(value) && jsonEquals(value, recorded[field]));
    return !Object.entries(this.#assuming(item, claim)).some(differs) && !this.#hasOwnResource(item);
  }

  #mayGive(item: LinkedStep, grant: Described, claim: Owned): boolean {
    const ownership = this.#ownership;
    const { desired } = item.declaration;
    const late = lateGrantOf(item, desired, (address) => this.#steps.get(address)?.spec.kind === 'ensure');
    if (!mayDeclareGrant(late, grant) || meansApplied(ownership, item, desired, this.#appliedBy(item))) return false;
    // A new resource, such as a log sink, may act as an agent of the cloud that has grants already.
    const isOfAgent = soleAccessOf(ownership, claim)?.sort === 'agent';
    return !referencesIn(isOfAgent ? omit(desired, ['member']) : desired).some((ref) => this.#isOfNewResource(ref));
  }

  readonly #appliedBy = once((item: LinkedStep) =>
    [...this.#ownership.model.owned.values()]
      .flatMap(claimsOn)
      .filter((one) => isRecordOf(item, one, one.resourceType)),
  );

  /** The step's values, with the claim's value in place of each unknown one that may turn out so. */
  #assuming(item: LinkedStep, claim: Owned): ValueObject {
    const recorded = objectOf(claim.lastDesired);
    const { lookups = [] } = item.declaration;
    const mayBecome = (value: Value, known: Json | undefined) =>
      isKnown(value)
        ? lookups.some((path) => path === value)
        : fitsKnownEnds(value, known) && !referencesIn(value).some((ref) => this.#isOfNewResource(ref));
    const entries = Object.entries(this.#withIds(item));
    return Object.fromEntries(
      entries.map(([field, value]) => [field, mayBecome(value, recorded[field]) ? (recorded[field] ?? value) : value]),
    );
  }

  /** No owned resource has a result of a step whose resource is yet to be created. */
  #isOfNewResource({ address }: Reference): boolean {
    const item = this.#steps.get(address);
    return item?.spec.kind === 'ensure' && this.#isNew(item);
  }

  readonly #isNew = once((item: LinkedStep): boolean => {
    if (this.#meantBy(item) !== null) return false;
    const owned = [...this.#ownership.model.owned.values()];
    return !owned.some((one) => one.resourceType === item.spec.resourceType && this.#mayMean(item, one));
  });

  readonly #nameOf = once((urn: string) =>
    this.#ownership.catalogueOf(urn)?.aliases?.namedWithin(this.#ownership.canonicalUrn(urn)),
  );

  /** Whether the URNs differ only in that one has a project's id, and the other a number that the log can't place. */
  #mayBeAliases(urn: string, other: string): boolean {
    const [a, b] = [this.#nameOf(urn), this.#nameOf(other)];
    return a != null && b != null && a.isNumber !== b.isNumber && a.before === b.before && a.after === b.after;
  }
}

function uniqueNameOf({ catalogue, spec, declaration: { urn } }: LinkedStep, values: ValueObject): string | null {
  if (urn === null) return null;
  return catalogue.deletion.uniqueName({ resourceType: spec.resourceType, urn, lastDesired: displayObject(values) });
}

/** `projects/<unknown>/topics/jobs` fits `projects/acme/topics/jobs`, and no topic of another name. */
function fitsKnownEnds(value: Value, known: Json | undefined): boolean {
  if (!isUnknown(value) || value.parts === null || typeof known !== 'string') return true;
  const [first, last] = [value.parts[0], value.parts.at(-1)];
  return (typeof first !== 'string' || known.startsWith(first)) && (typeof last !== 'string' || known.endsWith(last));
}

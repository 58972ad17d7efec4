// The resources that a run knows, as formulas see them. Each thing counts once, so a formula asks for its neighbours.

import type { Day } from '../expiry.ts';
import { append } from '../graph.ts';
import { hideLike } from '../secrets/secret-keys.ts';
import type { Identified } from '../steps/action-spec.ts';
import { unknownTest } from '../values/placeholders.ts';
import {
  displayObject,
  type Json,
  type JsonObject,
  knownAfterApply,
  objectOf,
  once,
  referencesIn,
  type ValueObject,
} from '../values/value.ts';
import type { BilledResource, Links, PriceCatalogue, PricedChange } from './catalogue.ts';
import { Fields, orIfUntold } from './formula.ts';

const IP_ADDRESS = /^\d+(\.\d+){3}$/;

export type Side = 'before' | 'after';

/** A resource that a report prices, or that may bear on another's price. */
export interface PriceSubject {
  readonly provider: string;
  readonly kind: string;
  readonly urn: string | null;
  readonly id: string | null;
  /** Null if the report does not price it. */
  readonly change: PricedChange | null;
  /** Its fields, or null on a side on which it does not exist. Only few resources are asked. */
  sides(catalogue: PriceCatalogue): Readonly<Record<Side, Json>>;
  /** Its last applied values. */
  readonly applied?: JsonObject | undefined;
  /** The URNs of the resources whose results are among those values. */
  readonly resultsOf?: readonly string[] | undefined;
  readonly step?: { readonly address: string; readonly desired: ValueObject };
  /** For an update: the paths of the fields that differ. */
  readonly changedPaths?: readonly string[];
  /** Holds for all its parts. */
  readonly assumption?: string;
  /** It has neither a step nor a finding, as the boot disk of an unmanaged machine. */
  readonly isPart?: boolean;
}

/** A resource that the run has not read. */
export function asLastApplied(
  owned: Identified & Pick<PriceSubject, 'provider' | 'resultsOf'>,
  change: PricedChange | null = null,
): PriceSubject {
  const { provider, resourceType: kind, urn, resourceId: id, resultsOf } = owned;
  const applied = objectOf(owned.lastDesired);
  return { provider, kind, urn, id, change, applied, resultsOf, sides: () => ({ before: applied, after: applied }) };
}

/** One cloud's subjects. Its indexes are built on demand, for one kind at a time. */
export class Neighbourhood {
  readonly #catalogue: PriceCatalogue;
  readonly #today: Day;
  readonly #byKind: ReadonlyMap<string, readonly PriceSubject[]>;

  constructor(catalogue: PriceCatalogue, subjects: readonly PriceSubject[], today: Day) {
    this.#today = today;
    this.#catalogue = catalogue;
    this.#byKind = Map.groupBy(subjects, ({ kind }) => kind);
  }

  /** Undefined if it does not exist on that side. */
  resourceOf(subject: PriceSubject, side: Side): BilledResource | undefined {
    const fields = this.#sidesOf(subject)[side];
    if (fields === null) return undefined;
    const { change, applied, step, changedPaths = [] } = subject;
    const desired = step?.desired ?? {};
    const isNew = side === 'after' && (change === 'create' || change === 'replace' || change === 'none');
    const declared = (isNew && step ? undefined : applied) ?? displayObject(desired);
    const isUnknown = unknownTest(desired);
    const [name = ''] = this.#namesOf(subject);
    return {
      name,
      today: this.#today,
      fields: new Fields(hideLike(fields, [declared]), isUnknown),
      declared: new Fields(declared, isUnknown),
      change,
      changes: (path) => changedPaths.some((changed) => changed.includes(path)),
      linked: (kind, link) => {
        const [other] = this.#find(kind, link, subject);
        return other && this.resourceOf(other, side);
      },
      isPricedApart: (kind, link) => {
        const [other] = this.#find(kind, link, subject);
        if (other === undefined || other.isPart) return false;
        // A deleted cluster takes along a pool that only the log has.
        if (change === 'delete' && link.startsWith(`${name}/`)) return other.change !== null;
        // A replaced cluster loses a pool that the plan only creates again.
        return side === 'after' || change !== 'replace' || other.change !== 'create';
      },
      users: (kind, links) => this.#usersOf(subject, side, kind, links),
    };
  }

  readonly #sidesOf = once((subject: PriceSubject) => subject.sides(this.#catalogue));

  readonly #namesOf = once((subject: PriceSubject) => {
    const { before, after } = this.#sidesOf(subject);
    // Without a URN, only the step has the known segments of the name.
    const declared = subject.urn === null ? displayObject(subject.step?.desired ?? {}) : {};
    return this.#catalogue.namesOf(subject, { ...objectOf(before), ...objectOf(after), ...declared });
  });

  /** Of two subjects with one name, the first holds. */
  readonly #indexOf = once((kind: string) => {
    const all = (this.#byKind.get(kind) ?? []).toReversed();
    return {
      byName: new Map(all.flatMap((one) => this.#namesOf(one).map((name) => [name, one] as const))),
      byAddress: new Map(all.map((one) => [one.step?.address, one])),
      byUrn: new Map(all.map((one) => [one.urn, one])),
    };
  });

  /** The subjects that a link may name. */
  #find(kind: string, link: string, from: PriceSubject): readonly PriceSubject[] {
    if (link === '') return [];
    const { byName, byAddress } = this.#indexOf(kind);
    const awaited = referencesIn(from.step?.desired ?? null).find((ref) => link.endsWith(knownAfterApply(ref)));
    const named = awaited
      ? byAddress.get(awaited.address)
      : byName.get(this.#catalogue.linkedName(link, this.#namesOf(from)[0] ?? ''));
    if (named !== undefined) return [named];
    return IP_ADDRESS.test(link) ? this.#sourcesOfAddress(kind, link, from) : [];
  }

  /** The log lacks the IP address that the cloud gave to a resource, but it tells whose results a user was written with. */
  #sourcesOfAddress(kind: string, ip: string, { applied = {}, resultsOf = [] }: PriceSubject): readonly PriceSubject[] {
    if (!JSON.stringify(applied).includes(`"${ip}"`)) return [];
    return resultsOf
      .flatMap((urn) => this.#indexOf(kind).byUrn.get(urn) ?? [])
      .filter((source) => !this.#namesOf(source).some((name) => IP_ADDRESS.test(name)));
  }

  readonly #userIndexes = once((_: Links) => new Map<string, ReadonlyMap<PriceSubject, readonly BilledResource[]>>());

  #usersOf(used: PriceSubject, side: Side, kind: string, links: Links): readonly BilledResource[] {
    const indexes = this.#userIndexes(links);
    const key = `${side} ${kind} ${used.kind}`;
    const index = indexes.getOrInsertComputed(key, () => this.#indexUsers(used.kind, side, kind, links));
    return index.get(used) ?? [];
  }

  #indexUsers(usedKind: string, side: Side, kind: string, links: Links) {
    const users = new Map<PriceSubject, BilledResource[]>();
    for (const subject of this.#byKind.get(kind) ?? []) {
      const user = this.resourceOf(subject, side);
      if (user === undefined) continue;
      for (const link of orIfUntold(() => links(user.fields), []))
        for (const used of this.#find(usedKind, link, subject)) append(users, used, user);
    }
    return users;
  }
}

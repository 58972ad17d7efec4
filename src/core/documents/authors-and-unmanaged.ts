import type { DescribedDanger } from '../changes/dangers.ts';
import type { Hint } from '../command-hints.ts';
import { distinctBy } from '../distinct.ts';
import { compareText } from '../graph.ts';
import type { Priced, PricedEntry } from '../prices/price.ts';
import { jsonEquals } from '../values/value.ts';
import type { LeftOut } from './inventory.ts';
import type { KNOWN, Printed } from './schemas/parts.ts';
import type { AUTHORED, author, unmanaged } from './schemas/reports.ts';

/** Who changed a resource, when and how, from one entry of the cloud's audit log. Nothing else of the entry is kept. */
export type Author = Printed<typeof author>;

/** A finding shows only its newest changes, and the last change of each further author. */
export const MOST_AUTHORS = 5;

/** Joins lists that may overlap, newest first. */
export function newestAuthors(...lists: readonly (readonly Author[])[]): readonly Author[] {
  const all: Author[] = [];
  for (const list of lists) all.push(...list.filter((one) => !all.some((other) => jsonEquals(one, other))));
  const sorted = all.toSorted((a, b) => compareText(b.time, a.time));
  const distinct = distinctAuthors(sorted);
  return sorted.filter((one, at) => at < MOST_AUTHORS || distinct.includes(one));
}

/** The first entry of each author. */
export function distinctAuthors(authors: readonly Author[]): readonly Author[] {
  return distinctBy(authors, ({ who }) => who, 'first');
}

/** A finding to which `--who` adds the authors of the change. */
export type Authored = Printed<typeof AUTHORED>;

/** A finding that an earlier report may have had. */
export type Known = Printed<typeof KNOWN>;

/** Only a new grant on a known resource has authors. */
export interface OrphanDanger extends Pick<DescribedDanger, 'kind' | 'text'>, Authored {
  /** Set for a grant of a policy that this run has read. `isOrdinary`: `drift` would not call it dangerous. */
  readonly grant?: PlainGrant & { readonly isOrdinary: boolean };
  /** For a grant that may be old, as in `user:ann has roles/owner`. `text` says "gains", and earlier reports have that. */
  readonly standing?: string;
  /** Its kind is `public-access`, but it lets in only the key's holder. */
  readonly isSshKey?: true;
  /** The last report lacked this danger. Set only in a report that is narrowed to its news. */
  readonly isNew?: true;
}

/** The keys that JSON and the nightly issue's memory have. */
export function storedDanger({ kind, text }: OrphanDanger): OrphanDanger {
  return { kind, text };
}

export type ResourceUser = NonNullable<Printed<typeof unmanaged>['used_by']>[number] & {
  /** An unmanaged user's name, which its URN may lack. Not part of the JSON. */
  readonly name?: string | undefined;
  /** The words for a user that is no resource, such as a grant or a state. Not part of the JSON. */
  readonly text?: string | undefined;
  /** Set if the user is a grant. Not part of the JSON. */
  readonly member?: string | undefined;
};

export interface PlainGrant {
  readonly resource: string;
  readonly role: string;
  readonly member: string;
  /** It is on the project or folder around the finding. */
  readonly isInherited?: boolean;
}

/** The grants and keys of an unmanaged resource. They keep nothing from being deleted, but somebody may rely on them. */
export interface OrphanAccess {
  /** The grants whose member it is. */
  readonly roles: readonly PlainGrant[];
  /** The grants on it. */
  readonly grants: readonly PlainGrant[];
  readonly keys: number;
}

type Summarised = 'created_at' | 'summary' | 'labels';

/** A live resource that no stack owns. `urn` and `kind` are null if `infra` has no kind for such a resource. */
export interface UnmanagedEntry
  extends Omit<Printed<typeof unmanaged>, Summarised | 'dangers' | 'danger_details' | 'used_by' | 'price'>,
    Partial<Pick<Printed<typeof unmanaged>, Summarised>>,
    Priced {
  readonly used_by?: readonly ResourceUser[] | null;
  /** The dangers that its create would have, with those of its grants. Gravest first. */
  readonly dangers?: readonly OrphanDanger[] | undefined;
  /** For a known resource with a new danger: the dangers that the last report had too. Not part of the JSON. */
  readonly knownDangers?: readonly OrphanDanger[];
  /** A read has failed, so it may have further dangers. */
  readonly hasUnreadDangers?: boolean;
  /** It may have further users. Not part of the JSON. */
  readonly hasUncheckedUsers?: boolean;
  /** Not part of the JSON. */
  readonly access?: OrphanAccess | undefined;
  /** Other resources can use one of its kind. Not part of the JSON. */
  readonly canBeUsed?: boolean | undefined;
  /** Only other resources can use it, so finding no user means something. Not part of the JSON. */
  readonly cloudKnowsUsers?: boolean | undefined;
  /** Its cloud allows a delete only once a stack has imported it. Not part of the JSON. */
  readonly needsImport?: boolean;
  /** It is a data store, an account or a subscription. */
  readonly mayBeUsedUnseen?: boolean;
  /** No clean-up deletes it, even after an import. Not part of the JSON. */
  readonly isUndeletable?: boolean;
  /** No import writes a step for it. Not part of the JSON. */
  readonly isUnimportable?: boolean;
  /** Its project or folder. Not part of the JSON. */
  readonly home?: string;
  /** The cloud's own id of it, which `name` may not be. Not part of the JSON. */
  readonly cloudId?: string;
  /** Missing if the resource was not read. Not part of the JSON. */
  readonly variant?: Readonly<Partial<Record<(typeof VARIANT_FIELDS)[number], string>>> | undefined;
}

/** Returns a function that gives the users which a finding keeps for later nights. Other findings are read each night. */
export function lastingUsers(all: readonly Pick<UnmanagedEntry, 'urn'>[]) {
  const findings = new Set(all.flatMap(({ urn }) => urn ?? []));
  return (users: UnmanagedEntry['used_by']): readonly ResourceUser[] | undefined => {
    const lasting = users?.filter(({ urn }) => urn !== null && !findings.has(urn));
    return lasting?.length ? lasting : undefined;
  };
}

/** The live fields that decide a resource's type or id in Terraform, where its kind and name don't. */
export const VARIANT_FIELDS = ['type', 'instanceType', 'environment', 'runtime', 'name', 'host', 'id'] as const;

/** The type and the id by which Terraform imports a resource. */
export interface ImportTarget {
  readonly type: string;
  readonly id: string;
}

export interface FailedList {
  /** A kind, `assets` for the cloud's index of all kinds, or `everything` for a whole search. */
  readonly kind: string;
  /** The `home` of the resources that it would have had. Null if they may be anywhere. */
  readonly place: string | null;
  /** Null if people need not hear of it. */
  readonly why: string | null;
  /** A diagnostic of the search says why. */
  readonly hasDiagnostic?: boolean;
  /** The searched project has not enabled the API. The users of its other resources still count as checked. */
  readonly isOfUnusedApi?: boolean;
  /** The project may have databases or buckets of that API all the same, so the search is incomplete. */
  readonly mayHideStores?: boolean;
  /** The only kinds that its resources can use. Default: they may use anything. */
  readonly usedKinds?: readonly string[] | undefined;
  /** Set for the cloud's index of all kinds: how to make it searchable. No clean-up takes a finding without it. */
  readonly remedy?: Hint | undefined;
}

/** The result of `orphans --unmanaged`. */
export interface UnmanagedReport {
  readonly resources: readonly UnmanagedEntry[];
  /** The number of live resources that a stack owns. */
  readonly managed: number;
  readonly leftOut: readonly LeftOut[];
  /** The unattached volumes of living clusters, which are among `leftOut`. Not part of the JSON. */
  readonly idleVolumes?: readonly PricedEntry[];
  /** The kinds and places that were not searched, and may have more unmanaged resources. */
  readonly notSearched: readonly string[];
  /** Not part of the JSON. */
  readonly failedLists?: readonly FailedList[];
  /** The commands that write steps for the resources. Not part of the JSON. */
  readonly importCommands?: readonly string[];
}

/**
 * The limits of a search: the kinds that it did not cover. A search for unmanaged resources also reports the resources
 * that it found and does not list.
 */
export type SearchCoverage = Pick<UnmanagedReport, 'notSearched'> | Omit<UnmanagedReport, 'resources'>;

import type { LeftOut } from './inventory.ts';

/** Who changed a resource, when and how, from one entry of the cloud's audit log. Nothing else of the entry is kept. */
export interface Author {
  /** The person, service account or federated identity that made the change. */
  readonly who: string;
  /** The service account that `who` impersonated for the change, if any. */
  readonly via: string | null;
  /** The time of the change, in RFC 3339. */
  readonly time: string;
  readonly method: string;
  /** The tool that made the change, according to the request itself. The cloud does not verify it. */
  readonly tool: 'console' | 'gcloud' | 'Terraform' | 'Google' | 'infra' | null;
}

/** A finding to which `--who` adds the authors of the change. */
export interface Authored {
  /** The changes, newest first. Null if the cloud's audit log can't be read. Missing without `--who`. */
  readonly changed_by?: readonly Author[] | null | undefined;
}

/** A live resource that no stack owns. `urn` and `kind` are null if `infra` has no kind for such a resource. */
export interface UnmanagedEntry extends Authored {
  readonly urn: string | null;
  readonly name: string;
  readonly kind: string | null;
}

/** The result of `orphans --unmanaged`. */
export interface UnmanagedReport {
  readonly resources: readonly UnmanagedEntry[];
  /** The number of live resources that a stack owns. */
  readonly managed: number;
  readonly leftOut: readonly LeftOut[];
  /** The kinds and places that were not searched, and may have more unmanaged resources. */
  readonly notSearched: readonly string[];
}

/**
 * The limits of a search: the kinds that it did not cover. A search for unmanaged resources also reports the resources
 * that it found and does not list.
 */
export type SearchCoverage = Pick<UnmanagedReport, 'notSearched'> | Omit<UnmanagedReport, 'resources'>;

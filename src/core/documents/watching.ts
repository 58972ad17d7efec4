import type { LeftOut } from './inventory.ts';

/** One change of a resource, with its printed keys. Nothing else of an audit entry is kept. */
export interface Author {
  /** A person, an account or a federated identity. */
  readonly who: string;
  /** The account that they impersonated. */
  readonly via: string | null;
  /** RFC 3339. */
  readonly time: string;
  readonly method: string;
  /** By the caller's own claim. */
  readonly tool: 'console' | 'gcloud' | 'Terraform' | 'Google' | 'infra' | null;
}

/** A finding under `--who`. */
export interface Authored {
  /** Newest first. Null: the cloud's log can't be read. Left out: nobody asked. */
  readonly changed_by?: readonly Author[] | null | undefined;
}

/** A live resource that no stack owns. `urn` and `kind` are null where infra has no kind for it. */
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
  /** Kinds and places that may have more. */
  readonly notSearched: readonly string[];
}

/** The limits of a search. Only a search for unmanaged resources counts those that it does not list. */
export type SearchCoverage = Pick<UnmanagedReport, 'notSearched'> | Omit<UnmanagedReport, 'resources'>;

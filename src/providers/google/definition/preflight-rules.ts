import type { Value, ValueObject } from '../../../core/values/value.ts';
import type { Reads } from '../read-kit/cached-reads.ts';

export const EVERY_WRITE = ['create', 'update', 'delete'] as const;

interface AlsoNeeded {
  readonly permission: string;
  readonly on: readonly ('create' | 'update' | 'delete')[];
  /**
   * The field that names the resource on which the permission is needed. Default: the place of the written resource.
   */
  readonly field?: string;
  /** An update needs the permission only if one of its requests has a field that matches. */
  readonly ifSent?: RegExp;
  /** The permission is needed only if the write turns this switch on or off. */
  readonly ifSwitched?: string;
}

/** A planned write, as a service's own rule sees it. */
export interface AskedWrite {
  readonly verb: 'create' | 'update' | 'delete';
  readonly desired: ValueObject;
  readonly fields: ValueObject;
  readonly live: ValueObject;
  /** The permission for a method on a resource, by the resource's relative name. */
  readonly permissionOn: (service: string, name: string, method: string) => string | undefined;
}

export interface OwnNeed {
  readonly permission: string | undefined;
  /** The full name of the resource on which the permission is needed, and the step's value that names it. */
  readonly on: string;
  readonly declared: Value | undefined;
}

/** `services/<service>/preflight.ts` exports these as `preflight`. They load only with the preflight. */
export interface PreflightRules {
  /** The first word of the service's permissions, if it differs from the API's name. */
  readonly permissionPrefix?: string;
  /** Collections that have another name in their permissions. Keys and values both include the prefix. */
  readonly collections?: Readonly<Record<string, string>>;
  /** Methods that take the permission of another collection or verb. */
  readonly methods?: readonly (readonly [usual: RegExp, needed: string])[];
  /** A global and a regional resource need different permissions, so a kind's own list does not count. */
  readonly derivesPermissions?: boolean;
  /** By kind: the permissions that Google checks beside that of the method. */
  readonly alsoNeeded?: Readonly<Record<string, readonly AlsoNeeded[]>>;
  /**
   * By kind: the fields that a method of another resource changes. `path` matches that request, and `field` has no list
   * positions.
   */
  readonly otherMethods?: Readonly<Record<string, readonly { field: string; path: RegExp; permission: string }[]>>;
  /** By kind: what a plan reads beside the resource, its policy, its contents and its users. */
  readonly furtherReads?: Readonly<Record<string, readonly string[]>>;
  /** By kind: all of its permissions, where they don't follow from the method. */
  readonly ownNeeds?: Readonly<Record<string, (write: AskedWrite) => readonly OwnNeed[]>>;
  /** Whether the caller has the permission on a resource whose `testIamPermissions` gave no answer. */
  readonly fallbackTest?: (name: string, permission: string, reads: Reads) => Promise<boolean | undefined>;
  /** By kind: the role that Google may grant to the creator of a new resource. */
  readonly creatorMayGet?: Readonly<Record<string, string>>;
  /** Whoever names the account that a resource runs as must be allowed to act as it. */
  readonly runsAsAccount?: boolean;
  /** The paths of the requests that need permission to act as the account even if they don't name it. */
  readonly runsNewCode?: RegExp;
  /** The permission to read the payload of one of its secrets, and the predefined roles that have it, smallest first. */
  readonly payloadAccess?: { readonly permission: string; readonly roles: readonly string[] };
  /** The permissions that `doctor` asks for on a project, on a folder or organisation, and on the quota project. */
  readonly doctorAsks?: Readonly<Partial<Record<'project' | 'parent' | 'quotaProject', readonly string[]>>>;

  /**
   * Where the API has to be enabled. Default: in the resource's project, and in the quota project if its calls carry one.
   * The caller's project is the quota project, or else that of the calling service account. `both projects`: in the
   * resource's and in the caller's. `both for polls`: the same, but reads pass without the caller's.
   * `own project`: Google ignores the quota project.
   */
  readonly enabledIn?: 'quota project' | "caller's project" | 'both projects' | 'both for polls' | 'own project';
  /** The API is known to refuse a personal login that sends no quota project, so a plan can tell before its first call. */
  readonly asksForQuotaProject?: boolean;
  /** The service's requests name a project by its number, which `apply` has to read first. */
  readonly needsProjectNumber?: boolean;
  /** The API works in a project where nobody enabled it. */
  readonly isAlwaysOn?: boolean;
  /** The services that Google enables together with this one. */
  readonly alsoEnables?: readonly string[];
  /** Google enables the service only in a project with an open billing account. */
  readonly needsBilling?: boolean;
  /** Google creates the service's resources only in such a project. Default: `needsBilling`. */
  readonly billsResources?: boolean;
}

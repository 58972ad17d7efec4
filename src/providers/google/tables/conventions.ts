/// <reference types="vite/types/importMeta.d.ts" />

import type { JsonObject } from '../../../core/values/value.ts';
import type { ApiRequest } from '../transport/client.ts';

interface Authorized {
  readonly role: string;
  readonly member: string;
  readonly condition: null;
}

/** Presents the grants of a resource that has no IAM policy as if they were a policy. */
export interface GrantsInField {
  readonly field: string;
  /** Whether the resource keeps its grants in a field. Each function here takes the resource's full name. */
  readonly has: (resource: string) => boolean;
  readonly read: (resource: string) => ApiRequest;
  /** The canonical form of a member that the field has another name for. */
  readonly member: (resource: string, written: string) => string;
  readonly policyIn: (answer: JsonObject, resource: string) => JsonObject;
  readonly write: (resource: string, policy: JsonObject) => ApiRequest;
  /** Google refuses a write that leaves nobody with this role. */
  readonly ownerRole: string;
  /** The entries of the field that give access to another resource, which has no member's name and gets no role. */
  readonly authorizedIn: (policy: JsonObject) => readonly Authorized[];
  /** Those of them that these steps on the resource declare, one each. */
  readonly authorizedBy: (steps: readonly JsonObject[]) => readonly Authorized[];
}

/** How infra reads the payload of a secret's version, for a step of any kind. */
interface Payloads {
  /** The versions' kind within the service. */
  readonly kind: string;
  /** Takes the version's encoded name. */
  readonly path: (version: string) => string;
  readonly base64In: (answer: JsonObject) => string;
  readonly readerRole: string;
}

/**
 * Where an API departs from Google's conventions. `services/<service>/api-conventions.ts` exports these as `conventions`.
 * The folders below `services` use them, so that file must not import anything that leads back here.
 */
export interface Conventions {
  /** The API serves a location only on that location's host. `*` is the location. */
  readonly regionalHost?: string;
  /** The API's discovery document is on Google's common host, and not on its own. */
  readonly hasCentralDiscovery?: true;
  /** Matches the API's self links up to the version. A resource's full name is the API's host followed by the rest. */
  readonly selfLink?: RegExp;
  /** Normalises the API's other forms of a full name to the one that URNs have. Leaves any other string alone. */
  readonly fullName?: (written: string) => string;
  /** The API returns each resource's `name` as it was declared, with the project's id and not its number. */
  readonly keepsNames?: true;
  /** In requests, the prefix `full` of a full name is replaced by `path`. */
  readonly shortPaths?: { readonly full: string; readonly path: string };
  /** The paths that write a policy, where they don't end in `setIamPolicy`. */
  readonly policyWrites?: RegExp;
  /** A permission to set policies that reaches so little that it makes nobody an administrator. */
  readonly narrowPolicySetter?: string;
  readonly grantsInField?: GrantsInField;
  /** The full names of the resources whose policies take no conditions, and so have version 1. */
  readonly plainPolicies?: RegExp;
  /** The grants that each new resource has for the basic roles of its project. */
  readonly defaultGrants?: {
    /** Matches `<role> <member>`. */
    readonly pattern: RegExp;
    /** For a name without a project: the read that returns `projectNumber`. */
    readonly projectRead?: (name: string) => ApiRequest;
  };
  /** Only the service that keeps secrets has these. */
  readonly payloads?: Payloads;
  /** The read of a custom role, by its name. Only the service that keeps roles has it. */
  readonly roleRead?: (name: string) => ApiRequest;
  /** The kind and the field that list a custom role's permissions. */
  readonly permissionField?: { readonly kind: string; readonly path: string };
  /** The kind whose resources are identities. The last part of such a name is the address. */
  readonly accountKind?: string;
  /** The labels and annotations that the service puts on resources, also on those of other APIs. */
  readonly generatedLabels?: RegExp;
  /** Live fields that name the resources which depend on this one. They are not its dependencies. */
  readonly userFields?: readonly string[];
  /** Live fields that have a resource's address, besides `address`, `host` and `uri`. */
  readonly addressFields?: readonly string[];
  readonly nameForms?: NameForms;
  /** The kinds whose `address` is a reserved IP address. */
  readonly reservedAddresses?: readonly string[];
  /** For a relative name that matches, the other texts that mean the same resource, such as its public URL. */
  readonly otherNames?: readonly (readonly [name: RegExp, ...templates: string[]])[];
  /** Matches the addresses of the service's resources, if they are not IP addresses. */
  readonly address?: RegExp;
  /** The API's own sign, besides `reconciling` and `state`, that a change is still rolling out. */
  readonly isRollingOut?: (live: JsonObject) => boolean;
}

/** The two paths under which an API serves one resource. */
export interface NameForms {
  /** The segments between the project or organisation and the collection. `*` is the same id in both forms. */
  readonly main: string;
  readonly other: string;
  /** The outermost collections. Their contents have both forms too. */
  readonly collections: readonly string[];
  /** The other path is an older one, and has only some of the methods that update a resource. */
  readonly lacksUpdates?: true;
}

const FILES = import.meta.glob('../services/*/api-conventions.ts', { eager: true }) as Record<
  string,
  { readonly conventions: Conventions }
>;

export const CONVENTIONS: readonly (Conventions & { readonly service: string })[] = Object.entries(FILES).map(
  ([path, { conventions }]) => ({ ...conventions, service: path.split('/').at(-2) ?? '' }),
);

// A glob like the one above, because an import of the table's types would lead back to this file.
const TABLES = Object.values(import.meta.glob('../services/small-services.ts', { eager: true })) as {
  readonly SMALL_SERVICES: Readonly<Record<string, Pick<Conventions, 'regionalHost' | 'nameForms'>>>;
}[];

const BY_SERVICE = [
  ...CONVENTIONS.map((conventions) => [conventions.service, conventions] as const),
  ...TABLES.flatMap(({ SMALL_SERVICES }) => Object.entries(SMALL_SERVICES)),
];

const REGIONAL_HOSTS = new Map(BY_SERVICE.map(([service, { regionalHost }]) => [service, regionalHost]));

/**
 * Two forms that this table lacks count as two resources: BigQuery's transfer configurations, Dataflow's jobs and
 * Security Command Center's mute rules with or without a location, and Firebase Hosting and Vertex AI with or without a
 * project.
 */
export const NAME_FORMS: ReadonlyMap<string, NameForms> = new Map(
  BY_SERVICE.flatMap(([service, { nameForms }]) => (nameForms === undefined ? [] : [[service, nameForms]])),
);

export function hostOf(service: string, usualHost: string, name: string): string {
  const regional = REGIONAL_HOSTS.get(service);
  if (regional === undefined) return usualHost;
  const location = /\/locations\/([a-z][a-z\d-]*?)(?:-[a-z])?(?:\/|$)/.exec(name)?.[1] ?? 'global';
  return location === 'global' ? usualHost : `${regional.replace('*', location)}.googleapis.com`;
}

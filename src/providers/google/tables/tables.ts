import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isJsonObject, type Json, type JsonObject, lazily, once } from '../../../core/values/value.ts';
import type { ApiCall } from '../transport/client.ts';

// Reads api-tables/. docs/maintainers/api-tables.md describes the format.

type ByName<T> = Readonly<Record<string, T>>;

/** A *slot* is a place in a request: `?name` in the query, a dotted path in the body. */
export interface Method {
  readonly verb?: ApiCall['method'];
  readonly path?: string;
  /** The slots that carry the resource's name, each with a template. */
  readonly carries?: ByName<string>;
  readonly options?: ByName<string>;
  /** Options that are sent unless the step gives them. */
  readonly always?: ByName<string>;
  /** The method returns a long-running operation. */
  readonly operation?: true;
  /** The slot of `validateOnly`, with which Google checks the request and changes nothing. */
  readonly validates?: string;
  /** The field of the request that holds the resource. */
  readonly wrapper?: string;
}

export interface CollectionTable {
  /** Left out for collections that can't be written. */
  readonly type?: string;
  /** Set if the last id may contain slashes: how a URL carries them. */
  readonly slashes?: 'kept' | 'encoded';
  readonly get?: Method;
  readonly list?: Method & { readonly member?: string };
  /** `request` is the type of the body where that is not the resource. No `carries`: Google gives the name. */
  readonly create?: Method & { readonly request?: string; readonly mayOmitName?: true };
  /**
   * `mask` is a slot. Without one, the body `replaces` the resource or is merged into it.
   * `repeats` is a field of the resource that the request needs beside the wrapper.
   * `takes` has the paths that the method's description lists as changeable, separated by spaces.
   */
  readonly update?: Method & {
    readonly mask?: string;
    readonly repeats?: string;
    readonly replaces?: true;
    readonly takes?: string;
  };
  /** An update whose body, of the type `request`, neither is nor wraps the resource. */
  readonly customUpdate?: Method & { readonly request: string };
  readonly delete?: Method;
  /** By suffix (`:disable`, `/setLabels`). A setter writes the field `sets` into the slot `as`; '' is the whole body. */
  readonly own?: ByName<Method & { readonly sets?: string; readonly as?: string; readonly mask?: string }>;
  /** Top-level lists that the update does not write. */
  readonly lists?: ByName<ListMethods>;
  /** Lists that no get returns. One with a `list` is a field, which `lists` writes. */
  readonly members?: ByName<{ readonly list?: MemberList }>;
  /** The custom methods outside `own` that may change lasting state, separated by spaces. */
  readonly others?: string;
}

interface MemberList {
  readonly method: Method;
  /** The field of a listed item that has the member. */
  readonly item: string;
  /** The field's type, as in `types`. */
  readonly notation: string;
}

/** Names methods in `own`. Without a `key`, `add` and `remove` take `{ <list>: [elements] }`. */
export interface ListMethods {
  readonly add: string;
  readonly patch?: string;
  readonly remove: string;
  /** The body is one element, and `patch` and `remove` take this member of it in the query. */
  readonly key?: string;
  /** Each element is sent as `{ <member>: element }`. */
  readonly member?: string;
}

export interface ApiTable {
  readonly host: string;
  /** The path before a resource's name: `compute/v1/`. */
  readonly prefix: string;
  /** By read path, with `*` for each id. */
  readonly collections: ByName<CollectionTable>;
  /** Verb, suffix and version parameter of `getIamPolicy`, by path. */
  readonly policies: ByName<string>;
  readonly types: ByName<ByName<string>>;
}

/** The month of the discovery documents behind the tables. */
export const TABLES_DATE = '2026-11';

const LINKS_FILE = 'documentation-links.json';
const documentationLinks = lazily(
  () => new Map(Object.entries<string>(JSON.parse(readFileSync(join(folder(), LINKS_FILE), 'utf8')))),
);

/** The build copies the folder beside the bundle. */
function folder(): string {
  return join(dirname(fileURLToPath(import.meta.url)), 'api-tables');
}

const documentsOf = once((service) => {
  const file = join(folder(), `${service}.json`);
  const exists = /^\w+$/.test(service) && existsSync(file);
  return new Map(exists ? Object.entries<JsonObject>(JSON.parse(readFileSync(file, 'utf8'))) : []);
});

export function serviceNames(): string[] {
  return readdirSync(folder()).flatMap((file) => /^(\w+)\.json$/.exec(file)?.[1] ?? []);
}

/** The URL of Google's own documentation, if the service's discovery document has one. */
export function documentationOf(service: string): string[] {
  const link = documentationLinks().get(service);
  return link === undefined ? [] : [link];
}

/** Stable versions before betas, newest first. Empty for an unknown service. */
export function versionsOf(service: string): string[] {
  return [...documentsOf(service).keys()];
}

export function isStable(version: string): boolean {
  return !/beta|\db\d/.test(version);
}

export function tableOf(service: string, version: string): ApiTable {
  return expanded(documentsOf(service), version) as unknown as ApiTable;
}

function expanded(documents: Map<string, JsonObject>, version: string): JsonObject {
  const { extends: base, ...document } = documents.get(version) ?? {};
  if (typeof base !== 'string') return document;
  const whole = mergePatch(expanded(documents, base), document);
  documents.set(version, whole);
  return whole;
}

/** RFC 7386: objects merge, `null` removes, everything else replaces. */
export function mergePatch(target: Json | undefined, patch: JsonObject): JsonObject {
  const merged: Record<string, Json> = isJsonObject(target) ? { ...target } : {};
  for (const [key, value] of Object.entries(patch)) {
    if (value === null) delete merged[key];
    else merged[key] = isJsonObject(value) ? mergePatch(merged[key], value) : value;
  }
  return merged;
}

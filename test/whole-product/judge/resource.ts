/** A string of a resource, with the name of the field that holds it. */
export interface Value {
  readonly field: string;
  readonly text: string;
}

/** A working resource of either emulator. A grant, an API, a billing link and a NAT are resources of their own. */
export interface Resource {
  /** Its place in the emulator's state: `//service/name` or `projects/NUMBER` on Google, and its id on Yandex. */
  readonly key: string;
  /** Such as `run.services`, `serverless container`, `grant`, `api` or `billing`. */
  readonly kind: string;
  /** A plan names the resource by any of these words. The first is its short name. */
  readonly words: readonly string[];
  /** The strings that name it in any field: its full name, unique id, email, URL or reserved address. */
  readonly names: readonly string[];
  readonly values: readonly Value[];
  /** The keys of all resources that it lies inside. */
  readonly containers: readonly string[];
  /** Of a grant to a service account: the account's email or id. */
  readonly account?: string;
  /** Of a Cloud Run service: the values of each revision that was seen, by its short name. */
  readonly revisions?: ReadonlyMap<string, readonly Value[]>;
}

/** The working resources at one moment, by key. */
export type Snapshot = ReadonlyMap<string, Resource>;

const PROSE = /^(description|displayName|title|labels|\w+Labels)$/;
const MEMBERS = /^(access|acl|defaultObjectAcl|members|preferredMemberKey)$/;
/** The cloud lists a resource's users in these. */
const BACK_REFERENCES = /^(users|usedBy|subnetworks|replicaNames)$/;

/** The strings through which a resource can use another. */
export function valuesOf(json: unknown, field = ''): Value[] {
  if (typeof json === 'string') return [{ field, text: json }];
  if (typeof json !== 'object' || json === null) return [];
  if (Array.isArray(json)) return json.flatMap((element) => valuesOf(element, field));
  return Object.entries(json)
    .filter(([key]) => !PROSE.test(key) && !MEMBERS.test(key) && !BACK_REFERENCES.test(key))
    .flatMap(([key, value]) => valuesOf(value, key));
}

export function stringsOf(...values: readonly unknown[]): string[] {
  return values.filter((value): value is string => typeof value === 'string' && value !== '');
}

export function shortName(name: unknown): string {
  return String(name).replace(/.*\//, '');
}

/** Whether the text has the whole name: `10.0.0.1` is not in `10.0.0.12`, nor `web` in `web-old`. */
export function mentions(text: string, name: string): boolean {
  for (let at = text.indexOf(name); at !== -1; at = text.indexOf(name, at + 1))
    if (!/[\w-]/.test(text.charAt(at - 1) + text.charAt(at + name.length))) return true;
  return false;
}

/** A part of a resource that no value can name. */
export function partOf(holder: Pick<Resource, 'key' | 'containers'>, kind: string, word: string): Resource {
  const containers = [holder.key, ...holder.containers];
  return { key: `${holder.key} ${word}`, kind, words: [word], names: [], values: [], containers };
}

export function grantOf(holder: Pick<Resource, 'key' | 'containers'>, role: string, member: string): Resource {
  const [, account] = /^serviceAccount:(.+)/.exec(member) ?? [];
  return { ...partOf(holder, 'grant', role), key: `${holder.key} ${role} ${member}`, ...(account && { account }) };
}

import { REDACTED } from '../../../core/redaction.ts';
import { canonicalJson, isJsonObject, type Json, type JsonObject, listOf, objectOf } from '../../../core/value.ts';
import type { Field } from './field.ts';
import { relativeName } from './names.ts';

type Live = Json | undefined;

const GUARD = /(^|\.)(etag|fingerprint|labelFingerprint)$/;
const LABEL = /(^|\.)labels\./;
const FREE_TEXT = /(^|\.)(description|displayName|title|filter|expression|value|(labels|annotations)\..*)$/;
/** Google's mask for a secret that no table marks. */
const MASKED = /^\*{4,}[^*]{0,4}$/;
const RESOURCE_NAME = /^(projects|organizations|folders|billingAccounts|locations|accessPolicies)\/\S+$/;

/** Whether Google may leave this value out of an answer. */
export function isEmpty(value: Live, field: Field): boolean {
  if (Array.isArray(value)) return value.length === 0;
  if (isJsonObject(value))
    return Object.entries(value).every(
      ([key, item]) => field.type !== 'map' && (field.at(key).isOutputOnly || isEmpty(item, field.at(key))),
    );
  if (['int64', 'duration'].includes(field.type) && Number.parseFloat(String(value)) === 0) return true;
  return !value || value === field.zero || isUnspecified(value, field);
}

export function isUnspecified(value: Live, field: Field): boolean {
  return field.type === 'enum' && typeof value === 'string' && value.endsWith('_UNSPECIFIED');
}

/** Compares declared values with one live resource. docs/any-resource.md lists the rules. */
export class Comparison {
  readonly #resource: JsonObject;
  readonly #createOnly: readonly string[];
  readonly #numberOf: (projectId: string) => string | undefined;

  constructor(
    resource: JsonObject,
    createOnly: readonly string[],
    numberOf: (projectId: string) => string | undefined,
  ) {
    this.#resource = resource;
    this.#createOnly = createOnly;
    this.#numberOf = numberOf;
  }

  same(declared: Json, live: Live, field: Field): boolean {
    if (field.isWriteOnly || declared === REDACTED || isUnspecified(declared, field)) return true;
    if (this.#createOnly.includes(field.path) || (GUARD.test(field.path) && !FREE_TEXT.test(field.path))) return true;
    if (field.rules.same?.[field.path]?.(declared, live, this.#resource) === true) return true;
    const isEmptyKept = field.isIn('keepFalse') || LABEL.test(field.path);
    if (isEmptyKept && (declared === null || live == null)) return declared === (live ?? null);
    if (declared === null) return isEmpty(live, field);
    if (Array.isArray(declared)) return this.#sameList(declared, listOf(live), field);
    if (isJsonObject(declared))
      return membersOf(declared, live, field).every(([key, value]) =>
        this.same(value, objectOf(live)[key], field.at(key)),
      );
    if (live == null) return isEmpty(declared, field);
    return typeof live !== 'object' && this.#sameScalar(String(declared), String(live), field);
  }

  /** The managed part of a live value, in the declared spelling wherever the two are the same. */
  actual(declared: Json, live: Live, field: Field): Json {
    if (this.same(declared, live, field)) return declared;
    if (Array.isArray(declared) && Array.isArray(live))
      return live.map((item, index) => {
        const wanted = declared[index];
        return wanted !== undefined && this.same(wanted, item, field.item) ? wanted : field.item.writablePart(item);
      });
    if (!isJsonObject(declared) || (live == null && field.isIn('keepFalse'))) return field.writablePart(live ?? null);
    const members = membersOf(declared, live, field).flatMap(([key, value]) => {
      const actual = this.actual(value, objectOf(live)[key], field.at(key));
      return actual === null && declared[key] !== null ? [] : [[key, actual] as const];
    });
    return live == null && members.length === 0 ? null : Object.fromEntries(members);
  }

  /** The paths at and below a field that differ and that no update can change. */
  fixedPaths(declared: Json, live: Live, field: Field): string[] {
    if (this.same(declared, live, field)) return [];
    const canReach = field.rules.growing?.[field.path];
    if (canReach !== undefined) return canReach(declared, live) ? [] : [field.path];
    if (field.isFixed) return [field.path];
    if (!isJsonObject(declared)) return [];
    return Object.entries(declared).flatMap(([key, value]) =>
      this.fixedPaths(value, objectOf(live)[key], field.at(key)),
    );
  }

  #sameList(declared: readonly Json[], live: readonly Json[], field: Field): boolean {
    const [ours, theirs] = field.isIn('sets') ? [distinct(declared), distinct(live)] : [declared, live];
    if (ours.length !== theirs.length) return false;
    const { item } = field;
    const fits = (our: number, their: number) => this.same(ours[our] ?? null, theirs[their], item);
    if (ours.every((_, index) => fits(index, index))) return true;
    if (field.isOrdered) return false;
    // Spares the quadratic search for a role's thousands of permissions.
    const sorted = (list: readonly Json[]) => list.map(canonicalJson).sort().join();
    return sorted(ours) === sorted(theirs) || canPairAll(ours.length, fits);
  }

  #sameScalar(declared: string, live: string, field: Field): boolean {
    if (declared === live || MASKED.test(live)) return true;
    switch (field.type) {
      case 'integer':
      case 'number':
      case 'duration':
        return Number.parseFloat(declared) === Number.parseFloat(live);
      case 'time':
        return Date.parse(declared) === Date.parse(live);
      case 'bytes':
        return Buffer.from(declared, 'base64').equals(Buffer.from(live, 'base64'));
      default:
        return (
          (declared.includes('/') || live.includes('/')) &&
          !FREE_TEXT.test(field.path) &&
          this.#sameReference(declared, live)
        );
    }
  }

  #sameReference(declared: string, live: string): boolean {
    // Compute answers a KMS key as the version that it used.
    const answered = declared.includes('/cryptoKeyVersions/') ? live : live.replace(/\/cryptoKeyVersions\/\d+$/, '');
    const [short = [], long = []] = [declared, answered]
      .map((text) =>
        relativeName(text)
          .replace(/^[\w-]+\.googleapis\.com\/(?=projects\/)/, '')
          .split('/'),
      )
      .sort((a, b) => a.length - b.length);
    if (!RESOURCE_NAME.test(long.join('/'))) return false;
    const offset = long.length - short.length;
    return short.every((segment, index) => {
      const other = long[offset + index] ?? '';
      return segment === other || (long[offset + index - 1] === 'projects' && this.#sameProject(segment, other));
    });
  }

  #sameProject(a: string, b: string): boolean {
    const [id, number] = /^\d+$/.test(a) ? [b, a] : [a, b];
    return /^\d+$/.test(number) && /^[a-z]/.test(id) && this.#numberOf(id) === number;
  }
}

/** The declared members. In an `exact` object, each other live member counts as declared `null`; so does an excluded one. */
export function membersOf(declared: JsonObject, live: Live, field: Field): [string, Json][] {
  const excluded = Object.entries(declared).flatMap(([key, value]) => {
    const rivals = field.rules.excludes?.[`${field.path}.${key}`];
    return rivals === undefined || isEmpty(value, field.at(key)) ? [] : rivals;
  });
  const others = Object.keys(objectOf(live)).filter((key) =>
    field.isIn('exact') ? !field.at(key).isOutputOnly : excluded.includes(key),
  );
  return Object.entries({ ...Object.fromEntries(others.map((key) => [key, null])), ...declared });
}

function distinct(list: readonly Json[]): readonly Json[] {
  return [...new Map(list.map((item) => [canonicalJson(item), item])).values()];
}

/** Bipartite matching: an element that declares little fits several live ones, so the first fit may be the wrong one. */
function canPairAll(length: number, fits: (our: number, their: number) => boolean): boolean {
  const indexes = Array.from({ length }, (_, index) => index);
  const partners = new Map<number, number>();
  const pair = (our: number, tried: Set<number>): boolean =>
    indexes.some((their) => {
      if (tried.has(their) || !fits(our, their)) return false;
      const rival = partners.get(their);
      if (rival !== undefined && !pair(rival, tried.add(their))) return false;
      partners.set(their, our);
      return true;
    });
  return indexes.every((our) => pair(our, new Set()));
}

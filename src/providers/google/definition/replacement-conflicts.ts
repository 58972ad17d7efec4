import type { Clash, Succession } from '../../../core/steps/replacement-conflicts.ts';
import { itemsAt } from '../../../core/value-paths.ts';
import { overlaps, parseCidr } from '../../../core/values/cidr.ts';
import { isJsonObject, type JsonObject, textAt } from '../../../core/values/value.ts';
import { relativeName } from '../tables/names.ts';

/** By resource type. `services/<service>/replacement-conflicts.ts` exports these as `successors`. */
export type Successors = Readonly<Record<string, Succession>>;

/** A dotted path without list positions, or a function that finds the values. */
type Values = string | ((fields: JsonObject) => readonly string[]);

/** The part of a resource's name that says where it is. */
const PLACES = {
  /** The resource's project, folder or organisation. */
  owner: /^[^/]+\/[^/]+/,
  location: /^(?:(?!locations\/)[^/]+\/[^/]+\/)?(?:global|(?:locations|regions|zones)\/[^/]+)/,
  parent: /^.*(?=\/[^/]+\/[^/]+$)/,
};

/** Two resources clash if all of the given conditions hold. */
interface ClashRule extends Omit<Clash, 'between'> {
  /** The scope that both resources must share. Default: they clash wherever they are. */
  readonly within?: keyof typeof PLACES;
  /** The resources share a value in each of these fields. An unset field has no value. */
  readonly same?: readonly Values[];
  /** Like `same`, for links to other resources. Either may be short: `main`, `global/networks/main`. */
  readonly sameLink?: readonly Values[];
  /** The resources have overlapping CIDR ranges in this field. */
  readonly overlapping?: Values;
  readonly also?: (a: JsonObject, b: JsonObject) => boolean;
}

/** An unknown value is a placeholder, which equals no value of an existing resource. */
export function clash({ within, same = [], sameLink = [], overlapping, also, ...words }: ClashRule): Clash {
  return {
    ...words,
    between: (a, b) =>
      (within === undefined || share((fields) => placeOf(fields, PLACES[within]), a, b)) &&
      same.every((values) => share(values, a, b)) &&
      sameLink.every((values) => shareLink(values, a, b)) &&
      (overlapping === undefined || share(overlapping, a, b, rangesOverlap)) &&
      also?.(a, b) !== false,
  };
}

/** The succession rules of a kind that has only this clash. */
export function clashing(rule: ClashRule): Succession {
  return { clashes: [clash(rule)] };
}

export function valuesIn(fields: JsonObject, values: Values): readonly string[] {
  if (typeof values !== 'string') return values(fields);
  return itemsAt(fields, values.split('.')).flatMap(({ value }) =>
    value === '' || isJsonObject(value) ? [] : String(value),
  );
}

/** The field's values, or Google's default for it. */
export function orElse(path: string, fallback: string): Values {
  return (fields) => {
    const values = valuesIn(fields, path);
    return values.length === 0 ? [fallback] : values;
  };
}

export function anyOf(...paths: readonly string[]): Values {
  return (fields) => paths.flatMap((path) => valuesIn(fields, path));
}

/** Domain names, without case or final dot. */
export function domainsAt(...paths: readonly string[]): Values {
  return (fields) => valuesIn(fields, anyOf(...paths)).map((domain) => domain.toLowerCase().replace(/\.$/, ''));
}

/** The field's value, if it is one of these. */
export function among(path: string, ...wanted: readonly string[]): Values {
  return (fields) => valuesIn(fields, path).filter((value) => wanted.includes(value));
}

/**
 * Whether the live field at `path` differs from `serving`, the value of a resource that is ready. A missing field does
 * not count.
 */
export function isNot(path: string, serving: string): (live: JsonObject) => boolean {
  return (live) => valuesIn(live, path).some((state) => state !== serving);
}

export function share(values: Values, a: JsonObject, b: JsonObject, match = (x: string, y: string) => x === y) {
  const others = valuesIn(b, values);
  return valuesIn(a, values).some((one) => others.some((other) => match(one, other)));
}

export function shareLink(values: Values, a: JsonObject, b: JsonObject): boolean {
  return share(values, a, b, (one, other) => {
    const [x, y] = [`/${relativeName(one)}`, `/${relativeName(other)}`];
    return x.endsWith(y) || y.endsWith(x);
  });
}

function rangesOverlap(one: string, other: string): boolean {
  const [x, y] = [parseCidr(one), parseCidr(other)];
  return x !== null && y !== null && overlaps(x, y);
}

/** A resource that Google names has no name yet, so its place comes from its parent. */
function placeOf(fields: JsonObject, place: RegExp): readonly string[] {
  const name = textAt(fields, 'name') || `${textAt(fields, 'parent')}/-/-`;
  return place.exec(name)?.filter((found) => found !== '') ?? [];
}

import { createHash } from 'node:crypto';
import { type Json, nonEmpty } from '../../json.ts';
import { invalidArgument } from './errors.ts';
import type { Call } from './route.ts';

export const PAGING = ['pageSize', 'pageToken'] as const;

export const PAGE_SIZES = {
  cloudresourcemanager: { usual: 50, most: 500 },
  cloudbilling: { usual: 100, most: 100 },
  serviceusage: { usual: 50, most: 200 },
} as const;

interface Listing<T> {
  readonly items: readonly T[];
  /** The sort key, unique for each item. */
  readonly keyOf: (item: T) => string;
  /** A page token is valid only with these values: the method and its other parameters. */
  readonly scope: readonly (string | undefined)[];
}

/** A token holds the last key, not an offset. So a write between two pages neither repeats nor hides an item. */
export function page<T>({ items, keyOf, scope }: Listing<T>, pageSize: number, pageToken: string | undefined) {
  const scopeDigest = () => createHash('sha256').update(JSON.stringify(scope)).digest('base64url').slice(0, 12);
  let rest = items;
  if (pageToken) {
    const token = Buffer.from(pageToken, 'base64url').toString();
    if (!token.startsWith(scopeDigest())) throw invalidArgument('The page token is invalid for this request.');
    const lastKey = token.slice(12);
    rest = items.filter((item) => keyOf(item) > lastKey);
  }
  const selected = sortedBy(rest, keyOf).slice(0, pageSize);
  const last = selected.at(-1);
  if (last === undefined || selected.length === rest.length) return { items: selected };
  return { items: selected, nextPageToken: Buffer.from(scopeDigest() + keyOf(last)).toString('base64url') };
}

/** One page as `{<member>: [...], nextPageToken}`. */
export function pageAnswer<T>(call: Call, member: string, listing: Listing<T>, toJson: (item: T) => Json): Json {
  const { pageSize = 0, pageToken } = call.query;
  if (pageSize < 0) throw invalidArgument('The page size must not be negative.');
  const { usual, most } = PAGE_SIZES[call.api.service];
  const size = Math.min(pageSize || usual, most, call.world.forcedPageSize ?? most);
  const { items, nextPageToken } = page({ ...listing, scope: [member, ...listing.scope] }, size, pageToken);
  const shown = items.map(toJson);
  // Billing writes empty members out, unlike the other two services.
  if (call.api.service === 'cloudbilling') return { [member]: shown, nextPageToken: nextPageToken ?? '' };
  return { [member]: nonEmpty(shown), nextPageToken };
}

export const byName = (item: { readonly name: string }) => item.name;

/** The keys must be unique. */
export function sortedBy<T>(items: readonly T[], keyOf: (item: T) => string): readonly T[] {
  return items.toSorted((left, right) => (keyOf(left) < keyOf(right) ? -1 : 1));
}

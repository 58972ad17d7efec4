// The resources of an earlier report of `orphans` that no longer exist. One that was adopted or ignored is not gone.
import type { UnmanagedEntry } from '../documents/authors-and-unmanaged.ts';
import type { OrphansReport } from '../documents/reports.ts';
import type { KnownFindings } from './finding-lifecycle.ts';
import { showsHidden } from './findings.ts';
import { nightOfOrphans, readsOfUnmanaged, WHOLE_CHECK } from './nightly-report.ts';

/** The project or folder in a Google name or in a Yandex URN. A bucket's name has none. */
const PLACE = /(?<=^|\/)(?:projects|folders|organizations)\/[^/]+|(?<=^yandex:[^:]+:[^:]+:)[^/:]+/;

function placeOf({ urn, name }: { readonly urn: string | null; readonly name: string }): string | undefined {
  return (PLACE.exec(name) ?? PLACE.exec(urn ?? ''))?.[0];
}

/** Their URNs, or else their names. A resource counts only if this run has read the list that would have it. */
export function goneOrphans(report: OrphansReport, known: KnownFindings): readonly string[] {
  const { stack, stacks = [stack], unmanaged, sighted = [] } = report;
  const { findings, failures } = nightOfOrphans(report);
  const failed = new Set(failures.map(({ read }) => read));
  // A missing log hides only the stacks' orphans, and does not count.
  if (failures.some(({ read, counts }) => read === WHOLE_CHECK && counts)) return [];
  const seen = new Set([...sighted, ...(unmanaged?.leftOut.flatMap(({ what }) => what) ?? [])]);
  const found = new Set(findings.map(({ hash }) => hash));
  // A resource without a place may be in any that the earlier run has searched.
  const earlierPlaces = [
    ...new Set(known.flatMap(({ listedAs }) => (listedAs && 'name' in listedAs && placeOf(listedAs)) || [])),
  ];
  const failedPlaces = unmanaged?.failedLists?.flatMap(({ place }) => place ?? []) ?? [];
  const isSearched = (place: string | undefined) =>
    place === undefined ? sighted.length > 0 && earlierPlaces.every((other) => seen.has(other)) : seen.has(place);
  const hasFailedList = (kind: UnmanagedEntry['kind'], place: string | undefined) =>
    (place === undefined ? [undefined, ...failedPlaces] : [place])
      .flatMap((home) => readsOfUnmanaged({ kind, ...(home && { home }) }))
      .some((read) => failed.has(read));

  return known.flatMap(({ hash, listedAs: one }) => {
    if (one === undefined || found.has(hash) || showsHidden({ ...one }) || seen.has(one.urn ?? '')) return [];
    if ('stack' in one) return stacks.includes(one.stack) && !failed.has(WHOLE_CHECK) ? one.urn : [];
    // The name of a resource without a kind starts with its API's host.
    if (unmanaged === undefined || seen.has(one.name.replace(/^\/\/[^/]+\//, ''))) return [];
    const place = placeOf(one);
    return isSearched(place) && !hasFailedList(one.kind, place) ? (one.urn ?? one.name) : [];
  });
}

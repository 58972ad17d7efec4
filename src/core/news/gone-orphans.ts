// The resources of an earlier report of `orphans` that no longer exist. One that was adopted or ignored is not gone.
import type { OrphansReport } from '../documents/reports.ts';
import type { KnownFindings } from './finding-lifecycle.ts';
import { showsHidden } from './findings.ts';
import { nightOfOrphans, readsOfUnmanaged, WHOLE_CHECK } from './nightly-report.ts';

/** The project or folder in a Google name or in a Yandex URN. A bucket's name has none. */
const PLACE = /(?<=^|\/)(?:projects|folders|organizations)\/[^/]+|(?<=^yandex:[^:]+:[^:]+:)[^/:]+/;

/** Their URNs, or else their names. A resource counts only if this run has read the list that would have it. */
export function goneOrphans(report: OrphansReport, known: KnownFindings): readonly string[] {
  const { stack, stacks = [stack], unmanaged, sighted = [] } = report;
  const { findings, failures } = nightOfOrphans(report);
  const failed = new Set(failures.map(({ read }) => read));
  // A missing log hides only the stacks' orphans, and does not count.
  if (failures.some(({ read, counts }) => read === WHOLE_CHECK && counts)) return [];
  const seen = new Set([...sighted, ...(unmanaged?.leftOut.flatMap(({ what }) => what) ?? [])]);
  const found = new Set(findings.map(({ hash }) => hash));
  const placeOf = ({ urn, name }: { urn: string | null; name: string }) =>
    (PLACE.exec(name) ?? PLACE.exec(urn ?? ''))?.[0];
  // A resource without a place may be in any that the earlier run has searched.
  const earlierPlaces = [
    ...new Set(known.flatMap(({ listedAs }) => (listedAs && 'name' in listedAs && placeOf(listedAs)) || [])),
  ];
  const failedPlaces = unmanaged?.failedLists?.flatMap(({ place }) => place ?? []) ?? [];

  return known.flatMap(({ hash, listedAs: one }) => {
    if (one === undefined || found.has(hash) || showsHidden({ ...one }) || seen.has(one.urn ?? '')) return [];
    if ('stack' in one) return stacks.includes(one.stack) && !failed.has(WHOLE_CHECK) ? one.urn : [];
    // The name of a resource without a kind starts with its API's host.
    if (unmanaged === undefined || seen.has(one.name.replace(/^\/\/[^/]+\//, ''))) return [];
    const place = placeOf(one);
    const isSearched =
      place === undefined ? sighted.length > 0 && earlierPlaces.every((other) => seen.has(other)) : seen.has(place);
    const homes = place === undefined ? [undefined, ...failedPlaces] : [place];
    const reads = homes.flatMap((home) => readsOfUnmanaged({ kind: one.kind, ...(home && { home }) }));
    return isSearched && !reads.some((read) => failed.has(read)) ? (one.urn ?? one.name) : [];
  });
}

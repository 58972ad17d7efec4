// Compares a report with earlier findings, for `--known` and for the nightly jobs of `infra ci`.
import { isRelated } from '../changes/baseline.ts';
import type { DescribedDanger } from '../changes/dangers.ts';
import { differencesOf } from '../changes/differences.ts';
import { type Gap, namedGap } from '../documents/gaps.ts';
import {
  countVerdicts,
  type DriftEntry,
  type DriftReport,
  type OrphansReport,
  type UncoveredGrant,
} from '../documents/reports.ts';
import { withoutPositions } from '../paths.ts';
import {
  type Finding,
  findingsOfEntry,
  findingsOfGrant,
  findingsOfOrphan,
  findingsOfUnmanaged,
  findingsOfViolation,
  type KnownFindings,
} from './findings.ts';

/** `shown` is the same report without its secrets, if it still has any. */
export function markKnownDrift(
  report: DriftReport,
  known: KnownFindings,
  isStrict: boolean,
  shown = report,
): DriftReport {
  const marker = new Marker(known);
  return {
    ...report,
    resources: marker.mark(report.resources, shown.resources, (one) => findingsOfEntry(one, isStrict), urnOf),
    grants: report.grants && marker.mark(report.grants, shown.grants, findingsOfGrant, grantName),
    violations: report.violations && marker.mark(report.violations, shown.violations, findingsOfViolation, urnOf),
    gaps: [...marker.gaps, ...(report.gaps ?? [])],
  };
}

export function markKnownOrphans(report: OrphansReport, known: KnownFindings, shown = report): OrphansReport {
  const marker = new Marker(known);
  const { unmanaged } = report;
  return {
    ...report,
    orphans: marker.mark(report.orphans, shown.orphans, findingsOfOrphan, urnOf),
    grants: marker.mark(report.grants, shown.grants, findingsOfGrant, grantName),
    unmanaged: unmanaged && {
      ...unmanaged,
      resources: marker.mark(unmanaged.resources, shown.unmanaged?.resources, findingsOfUnmanaged, ({ name }) => name),
    },
    gaps: [...marker.gaps, ...(report.gaps ?? [])],
  };
}

const urnOf = ({ urn }: { readonly urn: string }) => urn;

export function grantName({ resource, role, member }: UncoveredGrant): string {
  return `${role} to ${member} on ${resource}`;
}

class Marker {
  readonly #known: KnownFindings;
  readonly #hidden: string[] = [];

  constructor(known: KnownFindings) {
    this.#known = known;
  }

  /** Names the marked findings whose values are hidden. */
  get gaps(): readonly Gap[] {
    return namedGap('known_hidden', this.#hidden);
  }

  /** An item without a known finding keeps its identity. */
  mark<Item extends object>(
    items: readonly Item[],
    shown: readonly Item[] | undefined,
    findingsOf: (item: Item) => readonly Finding[],
    nameOf: (item: Item) => string,
  ): readonly Item[] {
    return items.map((item, at) => {
      const printed = shown?.[at] ?? item;
      const findings = findingsOf(printed);
      const old = findings.filter(({ hash }) => this.#known.has(hash));
      if (old.length === 0) return item;
      for (const { path } of old.filter(({ isHidden }) => isHidden))
        this.#hidden.push(path === undefined ? nameOf(printed) : `${path} of ${nameOf(printed)}`);
      // A removed element and an added one can have the same position.
      const newPaths = new Set(findings.filter(({ hash }) => !this.#known.has(hash)).map(({ path }) => path));
      const knownPaths = old.flatMap(({ path }) => path ?? []).filter((path) => !newPaths.has(path));
      if (old.length < findings.length) return { ...item, knownPaths };
      const authors = new Map(old.flatMap(({ hash }) => this.#known.get(hash) ?? []).map((one) => [one.time, one]));
      const changed_by = [...authors.values()].sort((a, b) => Date.parse(b.time) - Date.parse(a.time));
      return {
        ...item,
        known: true,
        ...(knownPaths.length > 0 && { knownPaths }),
        ...(authors.size > 0 && { changed_by }),
      };
    });
  }
}

interface Marked {
  readonly known?: true | undefined;
  readonly knownPaths?: readonly string[];
}

const isNew = ({ known }: Marked) => known === undefined;

export function countKnown(...lists: readonly (readonly Marked[] | undefined)[]): number {
  const items = lists.flatMap((list) => list ?? []);
  return items.reduce((sum, item) => sum + (item.knownPaths?.length ?? Number(!isNew(item))), 0);
}

export function driftWithoutKnown(report: DriftReport): DriftReport {
  const resources = report.resources.filter(isNew).map((entry) => withoutFields(entry, entry.knownPaths ?? []));
  return {
    ...withEntries(report, resources),
    grants: report.grants?.filter(isNew),
    violations: report.violations?.filter(isNew),
  };
}

/** Has only the new findings: no harmless or ignored change, no failed read and no warning. */
export function onlyNewDrift(report: DriftReport, isStrict: boolean): DriftReport {
  const rest = driftWithoutKnown(report);
  const resources = rest.resources.flatMap((entry) => {
    const counted = findingsOfEntry(entry, isStrict).map(({ path }) => path);
    const others = [...differencesOf(entry), ...entry.unmanaged_fields]
      .map(({ path }) => path)
      .filter((path) => !counted.includes(path));
    return counted.length === 0 ? [] : { ...withoutFields(entry, others), ignored_fields: {} };
  });
  const violations = rest.violations?.filter((one) => findingsOfViolation(one).length > 0);
  return { ...withEntries(rest, resources), violations, undeclared: [], leftOut: [], diagnostics: [] };
}

export function orphansWithoutKnown(report: OrphansReport): OrphansReport {
  const { orphans, grants, unmanaged } = report;
  return {
    ...report,
    orphans: orphans.filter(isNew),
    grants: grants.filter(isNew),
    unmanaged: unmanaged && { ...unmanaged, resources: unmanaged.resources.filter(isNew) },
  };
}

function withEntries(report: DriftReport, resources: readonly DriftEntry[]): DriftReport {
  return { ...report, resources, summary: { ...report.summary, ...countVerdicts(resources) } };
}

function withoutFields(entry: DriftEntry, paths: readonly string[]): DriftEntry {
  if (paths.length === 0) return entry;
  const stays = (path = '') => !paths.includes(path);
  const leaves = Object.entries(entry.diff).flatMap(([field, sides]) =>
    differencesOf({ diff: { [field]: sides }, leaves: entry.leaves })
      .filter(({ path }) => stays(path))
      .map((difference) => ({ changeable: 'unknown' as const, ...difference, field })),
  );
  const diff = Object.entries(entry.diff).filter(([field]) => leaves.some((leaf) => leaf.field === field));
  const unmanaged_fields = entry.unmanaged_fields.filter(({ path }) => stays(path));
  const changes = [...leaves, ...unmanaged_fields];
  const mayBeOfRest = ({ path, furtherPaths = [] }: DescribedDanger) => {
    // A gained role has no path, and comes from a list.
    if (path === null) return changes.some((one) => one.path.includes('[') || typeof one.actual === 'object');
    const isAt = (other: string) =>
      [path, ...furtherPaths].some((own) => isRelated(withoutPositions(other), withoutPositions(own)));
    return !paths.some(isAt) || changes.some((one) => isAt(one.path));
  };
  const { dangers = [], irreversible = [], remedies } = entry;
  return {
    ...entry,
    fields: diff.map(([field]) => field),
    diff: Object.fromEntries(diff),
    leaves,
    unmanaged_fields,
    dangers: dangers.filter(mayBeOfRest),
    irreversible: irreversible.map((one) => ({ ...one, paths: one.paths.filter(stays) })),
    remedies: remedies && { ...remedies, ignores: remedies.ignores.filter(({ field }) => stays(field)) },
  };
}

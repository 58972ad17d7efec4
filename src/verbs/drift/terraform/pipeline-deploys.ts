import { differencesOf } from '../../../core/changes/differences.ts';
import type { DriftEntry } from '../../../core/documents/reports.ts';
import type { StoredFields } from '../../../core/documents/terraform-records.ts';
import { isAtOrBelow } from '../../../core/value-paths.ts';
import type { Json } from '../../../core/values/value.ts';

const HARMLESS = { verdict: 'harmless' } as const;

/**
 * A state does not hold `ignore_changes`. So the changes of a pipeline's deploy are shown as those of undeclared fields
 * are, and count only with `--strict`. Any other entry keeps its verdict.
 */
export function asDeploy(entry: DriftEntry, stored: StoredFields, live: Json, isStrict: boolean): DriftEntry {
  if (entry.drift !== 'modified' || entry.ignored !== null) return entry;
  const declared = differencesOf(entry).map(({ path, desired, actual }) => ({
    path,
    before: desired,
    actual,
    wasSet: desired !== null,
  }));
  const changes = [...declared, ...entry.unmanaged_fields].map((one) => ({
    ...one,
    danger: null,
    why: null,
    ...HARMLESS,
  }));
  const isIgnored = (path: string) => Object.keys(entry.ignored_fields).some((field) => isAtOrBelow(path, field));
  const paths = changes.map(({ path }) => path).filter((path) => !isIgnored(path));
  const deployedBy = stored.deployerOf(paths, live);
  if (deployedBy === null) {
    const deployedPaths = isStrict ? [] : paths.filter((path) => stored.deployerOf([path], live) !== null);
    return deployedPaths.length === 0 ? entry : { ...entry, deployedPaths };
  }
  if (isStrict)
    return {
      ...entry,
      deployedBy,
      unmanaged_fields: entry.unmanaged_fields.map((one) => (one.danger === null ? { ...one, ...HARMLESS } : one)),
    };
  return {
    ...entry,
    deployedBy,
    drift: 'in_sync',
    fields: [],
    diff: {},
    leaves: undefined,
    unmanaged_fields: changes,
    dangers: [],
  };
}

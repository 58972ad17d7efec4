import { isAtOrBelow, isRelated } from '../../../core/changes/baseline.ts';
import type { UnmanagedField } from '../../../core/changes/change.ts';
import { differencesOf } from '../../../core/changes/differences.ts';
import type { DriftEntry, TerraformRemedies } from '../../../core/documents/reports.ts';
import type { ParentList } from '../../../core/documents/terraform-records.ts';
import { valueAt } from '../../../core/paths.ts';
import { listOf, objectOf } from '../../../core/values/value.ts';
import type { Claim } from './claims.ts';

/** Undefined unless somebody has changed or deleted the resource. `name` is its address or its URN. */
export function remediesOf(
  entry: DriftEntry,
  { lists, written }: Claim,
  name: string,
  isStrict: boolean,
): TerraformRemedies | undefined {
  const { drift, ignored, ignored_fields, unmanaged_fields, why } = entry;
  if (ignored !== null || (drift !== 'missing' && drift !== 'modified')) return undefined;
  const declared = differencesOf(entry);
  const counted = unmanaged_fields.filter(({ verdict }) => isStrict || verdict === 'drift');
  const paths = new Set([...[...declared, ...counted].map(({ path }) => path), ...(why === null ? [] : ['state'])]);
  const fields = [...paths].filter((path) => !Object.keys(ignored_fields).some((field) => isAtOrBelow(path, field)));
  const removed = counted.filter(({ actual }) => actual === null);
  const differs = (list: string) =>
    drift === 'missing' || [...declared, ...removed].some(({ path }) => isRelated(path, list));
  const isElement = ({ path, actual }: UnmanagedField) =>
    actual !== null && path.endsWith(']') && written.some((list) => isAtOrBelow(path, list.path));
  const shrunk = lists.filter(
    (list) => !list.isInline && !written.some(({ path }) => path === list.path) && hasShrunk(entry, list),
  );
  return {
    shrunkLists: shrunk.map(({ path }) => path).filter((path) => fields.some((field) => isRelated(field, path))),
    parts: written
      .flatMap(({ path, parts }) => (differs(path) ? parts : []))
      .filter((part) => part.ignored === null)
      .map(({ state, address }) => ({ state, address })),
    hasStranger: counted.some(isElement),
    ignores: drift === 'missing' ? [{ urn: name }] : fields.map((field) => ({ urn: name, field })),
  };
}

function hasShrunk({ desired, actual }: DriftEntry, { path }: ParentList): boolean {
  return listOf(valueAt(objectOf(actual), path)).length < listOf(valueAt(objectOf(desired), path)).length;
}

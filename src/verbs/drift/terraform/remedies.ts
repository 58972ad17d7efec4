import { isAtOrBelow } from '../../../core/changes/baseline.ts';
import { differencesOf } from '../../../core/changes/differences.ts';
import type { DriftEntry, TerraformRemedies } from '../../../core/documents/reports.ts';

/** Undefined unless somebody has changed or deleted the resource. `name` is its address or its URN. */
export function remediesOf(entry: DriftEntry, name: string): TerraformRemedies | undefined {
  const { drift, ignored, ignored_fields, unmanaged_fields, why } = entry;
  if (ignored !== null || (drift !== 'missing' && drift !== 'modified')) return undefined;
  const changes = [...differencesOf(entry), ...unmanaged_fields];
  const paths = new Set([...changes.map(({ path }) => path), ...(why === null ? [] : ['state'])]);
  const fields = [...paths].filter((path) => !Object.keys(ignored_fields).some((field) => isAtOrBelow(path, field)));
  return { ignores: drift === 'missing' ? [{ urn: name }] : fields.map((field) => ({ urn: name, field })) };
}

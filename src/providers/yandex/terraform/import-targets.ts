// The type and the id by which Terraform imports a live resource.
import type { ImportTarget, UnmanagedEntry } from '../../../core/documents/authors-and-unmanaged.ts';
import { API_KEYS, findOtherKind } from '../yc/undeclarable-kinds.ts';
import { typeOfKind } from './state.ts';

/** Terraform's provider has no importer for them. */
const WITHOUT_IMPORT = ['access_key', 'authorized_key', API_KEYS.kind, 'serverless_api_gateway', 'iot_core_registry'];

/** The sign between a parent's id and a child's key. */
const SEPARATORS: Readonly<Record<string, string>> = {
  dns_record_set: '/',
  postgresql_database: ':',
  postgresql_user: ':',
};

export function importTargetOf({ kind, cloudId, variant }: UnmanagedEntry): ImportTarget | null {
  if (kind === null || cloudId === undefined || WITHOUT_IMPORT.includes(kind)) return null;
  const type = variant?.type ?? findOtherKind(kind)?.types[0] ?? typeOfKind(kind);
  if (type === undefined) return null;
  if (variant?.id !== undefined) return { type, id: variant.id };
  const [, parentId, ...key] = cloudId.split('/');
  if (parentId === undefined) return { type, id: cloudId };
  const separator = SEPARATORS[kind];
  return separator === undefined ? null : { type, id: `${parentId}${separator}${key.join('/')}` };
}

// The type and the id by which Terraform imports a live resource.
import type { ImportTarget, UnmanagedEntry } from '../../../core/documents/authors-and-unmanaged.ts';
import { findOtherKind } from '../yc/undeclarable-kinds.ts';
import { typeOfKind } from './state.ts';

export function importTargetOf({ kind, cloudId, variant }: UnmanagedEntry): ImportTarget | null {
  if (kind === null || cloudId === undefined) return null;
  const other = findOtherKind(kind);
  const [usualType, rules] = typeOfKind(kind) ?? [];
  if ((other ?? rules)?.lacksImport) return null;
  const type = variant?.type ?? other?.types[0] ?? usualType;
  if (type === undefined) return null;
  if (variant?.id !== undefined) return { type, id: variant.id };
  const [, parentId, ...key] = cloudId.split('/');
  if (parentId === undefined) return { type, id: cloudId };
  const separator = rules?.idSeparator;
  return separator === undefined ? null : { type, id: `${parentId}${separator}${key.join('/')}` };
}

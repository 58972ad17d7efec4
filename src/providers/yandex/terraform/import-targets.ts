// The type and the id by which Terraform imports a live resource.
import type { ImportTarget, UnmanagedEntry } from '../../../core/documents/authors-and-unmanaged.ts';
import { findOtherKind } from '../yc/undeclarable-kinds.ts';
import { terraformOf } from './types.ts';

export function importTargetOf({ kind, cloudId, variant }: UnmanagedEntry): ImportTarget | null {
  if (kind === null || cloudId === undefined) return null;
  const [other, own] = [findOtherKind(kind), terraformOf(kind)];
  if ((other ?? own).lacksImport || own.isLeftOut) return null;
  const type = variant?.type ?? other?.types[0] ?? own.type;
  if (type === undefined) return null;
  if (variant?.id !== undefined) return { type, id: variant.id };
  const [, parentId, ...key] = cloudId.split('/');
  if (parentId === undefined) return { type, id: cloudId };
  return own.idSeparator === undefined ? null : { type, id: `${parentId}${own.idSeparator}${key.join('/')}` };
}

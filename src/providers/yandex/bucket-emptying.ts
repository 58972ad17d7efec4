// Yandex Cloud deletes only an empty bucket. A disposable one loses its objects first.
import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import type { Declaration } from '../../core/steps/resource.ts';
import { storageBucket } from './kinds/storage-bucket.ts';
import type { Live, Words } from './model.ts';

function isEmptied({ action, isDisposable }: Declaration): boolean {
  return isDisposable === true && action.resourceType === storageBucket.kind;
}

/** The commands to send before the delete. */
export function emptyingWords(declaration: Declaration, id: string): readonly Words[] {
  return isEmptied(declaration) ? [['storage', 's3', 'rm', `s3://${id}`, '--recursive', '--only-show-errors']] : [];
}

export function emptyingWarnings(declaration: Declaration, live: Live): readonly Diagnostic[] {
  if (!isEmptied(declaration)) return [];
  const detail = 'Its stack is ephemeral, so the bucket is emptied first: every object is deleted.';
  const hint =
    live.fields['versioning'] === 'disabled'
      ? null
      : "yc can't list versions of objects, and one that is left stops the delete. Remove those with an S3 client.";
  return [diagnostic('CONTENTS_GO', detail, { severity: 'warning', hint })];
}

import { expect, test } from 'vitest';
import { auditNames } from '../../../../../src/providers/google/services/storage/audit-names.ts';
import { asset, namesInEntry } from '../support/assets.ts';

test.each([
  ['projects/_/buckets/assets', 'b/assets'],
  ['projects/_/buckets/assets/objects/objects/a', 'b/assets/o/objects/a'],
])('an entry under %s changes %s', (name, changed) => {
  expect(namesInEntry(auditNames, 'update', name)).toEqual([changed]);
});

test("a bucket's asset gets the API's name", () => {
  expect(auditNames.nameOfAsset?.(asset('assets', { type: 'storage.googleapis.com/Bucket' }), () => [])).toBe(
    'b/assets',
  );
});

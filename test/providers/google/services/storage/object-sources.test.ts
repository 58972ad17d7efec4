import { expect, test } from 'vitest';
import type { Json } from '../../../../../src/core/values/value.ts';
import { copiesObjects } from '../../../../../src/providers/google/services/storage/object-sources.ts';

const store = copiesObjects('source')?.store;
const OBJECT = 'gs://code/app/v1.zip';

test.each<[Json, string | null]>([
  [OBJECT, OBJECT],
  ['https://storage.googleapis.com/code/app/v1.zip', OBJECT],
  ['https://storage.cloud.google.com/code/app/v1.zip', OBJECT],
  [{ bucket: 'code', object: 'app/v1.zip', generation: '0' }, OBJECT],
  [{ bucket: 'code', object: 'app/v1.zip', generation: '17' }, null],
  [`${OBJECT}#17`, null],
  [{ bucket: 'code', object: '' }, null],
  ['https://acme.example/code/app/v1.zip', null],
])('the source %j follows the object %s', (source, object) => {
  expect(store?.objectIn(source)).toBe(object);
});

test("a link gives the name of the object's step, and the request that reads it", () => {
  expect(store?.stepName(OBJECT)).toBe('b/code/o/app/v1.zip');
  expect(store?.read(OBJECT)).toMatchObject({ method: 'GET', path: 'storage/v1/b/code/o/app%2Fv1.zip' });
});

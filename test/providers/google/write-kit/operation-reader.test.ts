import { expect, test } from 'vitest';
import type { JsonObject } from '../../../../src/core/values/value.ts';
import { NAMELESS } from '../../../../src/providers/google/transport/operations.ts';
import { operationReader } from '../../../../src/providers/google/write-kit/operation-reader.ts';

const REGION = 'projects/p/regions/r';
const reader = operationReader({
  collection: { api: { prefix: 'v1/' }, base: '' },
  name: `${REGION}/things/a`,
  collectionName: `${REGION}/things`,
});
const read = (body: JsonObject) => reader('compute.googleapis.com', body);

test.each<[JsonObject, string]>([
  [{ name: 'projects/p/operations/7' }, 'v1/projects/p/operations/7'],
  [
    { status: 'RUNNING', selfLink: 'https://other.example/v2/projects/p/operations/7?x=1' },
    'v2/projects/p/operations/7',
  ],
  [{ status: 'PENDING', name: '7' }, `v1/${REGION}/operations/7`],
  [{ status: 'pending', id: '7' }, `v1/${REGION}/things/a/operations/7`],
  [{ status: 'ABORTING', name: '7', error: { message: 'No.' } }, `v1/${REGION}/operations/7`],
])("%j is polled at %s on the resource's own host", (body, name) => {
  expect(read(body)).toEqual({ kind: 'running', name });
});

test.each<[JsonObject, JsonObject | null]>([
  [{ done: true, response: { name: 'a' } }, { name: 'a' }],
  [{ done: true, error: {} }, null],
  [
    { status: 'DONE', targetLink: 'link', targetId: '17' },
    { selfLink: 'link', id: '17' },
  ],
  [{ status: 'DONE', targetLink: 'link', targetId: 'main' }, { selfLink: 'link' }],
  [{ name: `${REGION}/things/a` }, { name: `${REGION}/things/a` }],
  [{}, null],
])('%j has succeeded with %j', (response, body) => {
  expect(read(response)).toEqual({ kind: 'ok', body });
});

test.each<[JsonObject, number, string]>([
  [{ done: true, error: { code: 7, message: 'No.' } }, 403, 'No.'],
  [
    { status: 'DONE', httpErrorStatusCode: 409, error: { errors: [{ code: 'TAKEN', message: 'No.' }] } },
    409,
    'TAKEN: No.',
  ],
])('%j has failed with status %i', (body, status, message) => {
  expect(read(body)).toMatchObject({ kind: 'refused', failure: { status, message } });
});

test('an unfinished operation without a name is no success', () => {
  expect(read({ done: false })).toBe(NAMELESS);
});

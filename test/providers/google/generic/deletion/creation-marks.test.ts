import { expect, test } from 'vitest';
import type { JsonObject } from '../../../../../src/core/values/value.ts';
import { answeredMark, isMadeBy } from '../../../../../src/providers/google/generic/deletion/creation-marks.ts';
import { creationTimeIn } from '../../../../../src/providers/google/read-kit/creation-time.ts';

const [NOON, LATER] = ['2026-01-31T12:00:00Z', '2026-01-31T15:00:00Z'];

test.each<[JsonObject, string | undefined, string | undefined]>([
  [{ uid: 'a', createTime: NOON }, 'uid=a', NOON],
  [{ id: '17', creationTimestamp: '2026-01-31T04:00:00.000-08:00' }, 'id=17', NOON],
  [{ id: 'acme:sales', creationTime: String(Date.parse(NOON)) }, `creationTime=${Date.parse(NOON)}`, NOON],
  [{ uniqueId: '104' }, 'uniqueId=104', undefined],
  [{ apiVersion: 'v1', metadata: { uid: 'a', creationTimestamp: NOON } }, 'metadata.uid=a', NOON],
  [{ metadata: { uid: 'of the user' }, revisionCreateTime: NOON, updateTime: NOON }, undefined, undefined],
])('the mark and the creation time of %j', (live, mark, time) => {
  expect([answeredMark(live), creationTimeIn(live)]).toEqual([mark, time && Date.parse(time)]);
});

test.each<[JsonObject, JsonObject, boolean | undefined]>([
  [{ response: { uid: 'a' } }, { uid: 'a', createTime: LATER }, true],
  [{ response: { uid: 'a' } }, { uid: 'b' }, false],
  [{ response: { createTime: '2026-01-31T12:00:00.000000Z' } }, { createTime: NOON }, true],
  [{ response: { createTime: '2026-01-31T12:00:00.734Z' } }, { createTime: NOON }, true],
  [{ response: { createTime: '2026-01-31T12:00:00.734Z' } }, { createTime: '2026-01-31T12:00:00.9Z' }, false],
  [{ targetId: '17' }, { id: '18' }, false],
  [{ targetId: 'db', endTime: NOON }, { createTime: LATER }, false],
  [{ metadata: { endTime: LATER } }, { createTime: NOON }, true],
  [{ done: true }, { createTime: NOON }, undefined],
])('whether the operation %j made %j', (operation, live, expected) => {
  expect(isMadeBy(operation, live)).toBe(expected);
});

import { expect, test } from 'vitest';
import type { OtherFields } from '../../../../src/core/changes/reverts.ts';
import { REDACTED } from '../../../../src/core/values/redaction-marks.ts';
import type { Json, JsonObject } from '../../../../src/core/values/value.ts';
import { accepted, booleanField, mapField, numberField, textField } from '../../../../src/providers/kit/inputs.ts';
import { DESCRIPTION } from '../../../../src/providers/yandex/define-kind.ts';
import type { Field } from '../../../../src/providers/yandex/kind-types.ts';
import { undoOf } from '../../../../src/providers/yandex/watching/undo-drift.ts';

const change = 'in place';
const FIELDS: readonly Field[] = [
  DESCRIPTION,
  { input: textField('zone'), change },
  { input: booleanField('nat'), change },
  { input: booleanField('discard'), change, isOnUnlessSet: true },
  { input: numberField('size', { min: 1, max: 9 }), change, usual: 4 },
  { input: mapField('env', accepted), change },
  { input: mapField('config', accepted), change, comparesDeclaredKeys: true },
  { input: booleanField('allow_restart'), change: null },
];

const undone = (path: string, value: Json, live: JsonObject) =>
  undoOf(FIELDS, live)([{ path, keys: path.split('.'), value }], {} as OtherFields);

test.each<[string, Json, JsonObject, string, Json]>([
  ['zone', 'a', { zone: 'b' }, 'zone', 'a'],
  ['description', null, { description: 'new' }, 'description', ''],
  ['nat', null, { nat: true }, 'nat', false],
  ['size', null, { size: 8 }, 'size', 4],
  ['env.A', 'old', { env: { A: 'new', B: 'kept' } }, 'env', { A: 'old', B: 'kept' }],
  ['env.A', null, { env: { A: 'new' } }, 'env', {}],
  ['config.a', 1, { config: { a: 2, b: 3 } }, 'config.a', 1],
])('%s goes back to %j', (path, former, live, key, value) => {
  expect(undone(path, former, live)).toMatchObject([{ paths: [path] }]);
  expect(undone(path, former, live)).toHaveProperty('0.sets', { keys: key.split('.'), value });
});

test.each<[string, Json, JsonObject, string]>([
  ['other', 1, { other: 2 }, 'no input'],
  ['allow_restart', true, {}, 'no input'],
  ['zone', null, { zone: 'b' }, "can't unset"],
  ['discard', null, { discard: true }, "can't unset"],
  ['config.a', null, { config: { a: 2 } }, "can't unset"],
  ['size', 20, { size: 8 }, 'does not take the former value'],
  ['env.A', 'old', { env: { A: 'new', B: REDACTED } }, 'may be secrets'],
])("%s can't go back to %j", (path, former, live, why) => {
  expect(undone(path, former, live)).toEqual([{ paths: [path], why: expect.stringContaining(why) }]);
});

test('an added label is removed', () => {
  expect(undone('labels.team', null, {})).toEqual([{ paths: ['labels.team'], removes: ['labels.team'] }]);
});

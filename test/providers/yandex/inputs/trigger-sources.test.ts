import { expect, test } from 'vitest';
import type { JsonObject } from '../../../../src/core/values/value.ts';
import { readInput } from '../../../../src/providers/kit/inputs.ts';
import {
  checkSource,
  disputedBatch,
  liveSource,
  SOURCE_FIELDS,
  triggerFlag,
} from '../../../../src/providers/yandex/inputs/trigger-sources.ts';
import type { LinkedStep } from '../../../../src/providers/yandex/kind-types.ts';
import { box } from '../../../support/in-memory/playbooks.ts';

const TIMER = { type: 'timer', cron_expression: '* * * * ? *' };
const QUEUE = { type: 'message_queue', queue_id: 'q', queue_service_account_id: 'a' };
const BUCKET = { type: 'object_storage', bucket_id: 'files', events: ['create-object'] };

test.each<[JsonObject, string[]]>([
  [{ ...TIMER, payload: 'x', retry_settings: {} }, []],
  [{ type: 'timer' }, ['MISSING_KEY']],
  [{ type: 'logging', levels: [] }, ['MISSING_KEY']],
  [{ ...TIMER, batch_size: 1 }, ['INPUT_CONFLICT']],
  [{ ...QUEUE, retry_settings: {} }, ['INPUT_CONFLICT']],
  [{ ...QUEUE, batch_cutoff_seconds: 0 }, []],
  [{ ...BUCKET, batch_cutoff_seconds: 0 }, ['INVALID_VALUE']],
])('the source %j has the problems %j', (values, codes) => {
  const given = new Map(Object.keys(values).map((key) => [key, key]));
  expect(checkSource(values, given).map(({ code }) => code)).toEqual(codes);
});

test.each<[string, JsonObject]>([
  ['a secret as a payload', { payload: 'postgres://app:made-up-word@db/shop' }],
  ['a long payload', { payload: 'x'.repeat(4097) }],
  ['a FIFO queue', { queue_id: 'yrn:yc:ymq:ru-central1:b1g:jobs.fifo' }],
  ['an unknown event', { events: ['read-object'] }],
  ['a large batch', { batch_size: 1001 }],
  ['a long cutoff', { batch_cutoff_seconds: 61 }],
])('%s is refused', (_, input) => {
  expect(
    readInput(
      SOURCE_FIELDS.map((field) => field.input),
      input,
    ).problems,
  ).toMatchObject([{ code: 'INVALID_VALUE' }]);
});

test.each<[JsonObject, string[]]>([
  [{ ...QUEUE, batch_cutoff_seconds: 20, batch_size: 11 }, []],
  [{ ...QUEUE, batch_cutoff_seconds: 21 }, ['warning']],
  [{ ...BUCKET, batch_size: 11 }, ['warning']],
])("a batch on which Yandex's documents differ gets a warning: %j", (values, told) => {
  const linked = { step: box('one')(0, 'p.yaml'), values } as LinkedStep;
  expect(disputedBatch(linked).map(({ severity }) => severity)).toEqual(told);
});

test('an update has its own name for each flag', () => {
  const { flag, updateFlag } = triggerFlag('queue');
  const step = {} as never;
  const words = [flag, updateFlag].map((of) => typeof of === 'function' && of('q', {}, step));
  expect(words).toEqual([
    ['--queue', 'q'],
    ['--new-queue', 'q'],
  ]);
});

test("a live source is read in a step's words", () => {
  const event_type = ['UPDATE', 'CREATE'].map((event) => `OBJECT_STORAGE_EVENT_TYPE_${event}_OBJECT`);
  const object_storage = {
    bucket_id: 'files',
    event_type,
    prefix: 'in/',
    suffix: '',
    batch_settings: { size: 5, cutoff: 2 },
  };
  expect(liveSource({ object_storage })).toEqual({
    ...{ ...BUCKET, events: ['create-object', 'update-object'], prefix: 'in/', suffix: '' },
    ...{ batch_size: 5, batch_cutoff_seconds: 2 },
  });
  expect(liveSource({ message_queue: { queue_id: 'q', service_account_id: 'a' } })).toEqual(QUEUE);
  expect(liveSource({})).toEqual({});
});

import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { ProviderFact } from '../../../src/core/log/facts.ts';
import { foldFacts } from '../../../src/core/log/fold.ts';
import { combineModels } from '../../../src/eventlog/fold/combine-logs.ts';
import { startMarkedFold } from '../../../src/eventlog/fold/fold-log.ts';
import { context, factOf, factRow } from '../../eventlog/support/facts.ts';
import { openLog, temporaryFolder } from '../../eventlog/support/log.ts';

type Fields = Partial<ProviderFact>;

const key = (name: string) => `projects/acme/locations/eu/keyRings/main/cryptoKeys/${name}`;
const under = (name: string, fields: Fields = {}): Fields => ({
  desired: { encryption: { defaultKmsKeyName: key(name) } },
  ...fields,
});
const DELETED: Fields = { verb: 'delete', outcome: 'deleted' };
const FORGOTTEN: Fields = { verb: 'delete', outcome: 'absent', forgotten: true };
const SHARED: Fields = { stack: 'other', shared: true };

test.each<[string, Fields[], string[] | undefined]>([
  ['two changes', [under('a'), under('b'), under('c'), under('c')], [key('a'), key('b')]],
  ['a return', [under('a'), under('b'), under('a')], [key('b')]],
  ['a removal', [under('a'), {}, {}], [key('a')]],
  ['changes on Yandex Cloud', ['', 'abj1', 'abj2'].map((kms_key_id) => ({ desired: { kms_key_id } })), ['abj1']],
  ['a handover', [under('a'), under('b'), under('b', FORGOTTEN), under('b', { stack: 'other' })], [key('a')]],
  ["a co-owner's change", [under('a'), under('b', SHARED), { ...FORGOTTEN, ...SHARED }], [key('a')]],
  ['a mention', [{ desired: { description: key('a') } }, {}], undefined],
  ['a replacement', [under('a'), under('a', DELETED), under('b')], undefined],
  ['a new UID', [under('a', { creation_mark: 'uid=1' }), under('b', { creation_mark: 'uid=2' })], undefined],
])('the former keys after %s come from the rows and from a checkpoint', async (_, history, expected) => {
  const folder = await temporaryFolder();
  const cache = { folder: join(folder, 'cache'), version: '1', minBytes: 1 };
  const log = openLog(join(folder, 'log.jsonl'), { cache });
  await log.append(
    context(),
    history.map((fields) => factRow('store', { origin: 'created', ...fields })),
  );
  for (const _read of ['the rows', 'the checkpoint']) {
    const { model } = await log.read('cloud');
    expect([...model.owned.values()].map(({ formerKeys }) => formerKeys)).toEqual([expected]);
  }
  expect(await readdir(cache.folder)).toHaveLength(1);
});

test('a renamed resource keeps its former keys', () => {
  const old = factOf('old', under('a'));
  const renamed = factOf('new', under('b', { renamed_from: old.urn }));
  expect(foldFacts([old, renamed]).owned.get(renamed.urn)?.formerKeys).toEqual([key('a')]);
});

test('the keys of an older log count', () => {
  const logs = [
    ['a', 'b'],
    ['c', 'd'],
  ].map((names) => {
    const fold = startMarkedFold();
    for (const name of names) fold.add(factOf('store', under(name)), null);
    return fold;
  });
  expect(combineModels(logs).model.owned.get(factOf('store').urn)?.formerKeys).toEqual(['a', 'b', 'c'].map(key));
});

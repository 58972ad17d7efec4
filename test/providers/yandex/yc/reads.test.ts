import { describe, expect, test } from 'vitest';
import { OTHER_FOLDER } from '../support/cloud.ts';
import { answering, NET } from '../support/reader.ts';
import { FOLDER } from '../support/steps.ts';

describe('a reader', () => {
  test('asks for no more rows than the API gives', async () => {
    const { asked, reader } = answering({});
    await reader.listResources('network');
    expect(asked[0]?.slice(0, 5)).toEqual(['vpc', 'network', 'list', '--limit', '1000']);
  });

  test('recognises every form of an empty list, but rejects empty output', async () => {
    for (const empty of ['[]', 'null', '[]\n\n'])
      expect(await answering({ 'vpc network list': empty }).reader.listResources('network')).toEqual({
        kind: 'complete',
        found: [],
      });
    for (const strange of ['', '\uFEFF[]'])
      expect(await answering({ 'vpc network list': strange }).reader.listResources('network')).toMatchObject({
        kind: 'failed',
        why: { code: 'INVALID_RESPONSE' },
      });
  });
});

const MALFORMED: readonly [what: string, rows: readonly object[] | string, code: string][] = [
  ['text that is no JSON', 'ID | NAME', 'INVALID_RESPONSE'],
  ['an object instead of a list', '{}', 'INVALID_RESPONSE'],
  ['two documents', '[]\n[]', 'INVALID_RESPONSE'],
  ['a row without an id', [{ folder_id: FOLDER }], 'INVALID_RESPONSE'],
  ['an id that would be a flag', [{ ...NET, id: '--help' }], 'INVALID_RESPONSE'],
  ['an id that is a number', [{ ...NET, id: 7 }], 'INVALID_RESPONSE'],
  ['an id twice', [NET, { ...NET, name: 'other' }], 'INVALID_RESPONSE'],
  ['a row without a folder', [{ id: NET.id }], 'INVALID_RESPONSE'],
  ['a row of another folder', [NET, { ...NET, id: 'enp00000000000000002', folder_id: OTHER_FOLDER }], 'SCOPE_MISMATCH'],
  ['a name that is a number', [{ ...NET, name: 7 }], 'INVALID_RESPONSE'],
  ['labels that are a list', [{ ...NET, labels: ['a'] }], 'INVALID_RESPONSE'],
  ['a label that is a number', [{ ...NET, labels: { a: 1 } }], 'INVALID_RESPONSE'],
  ['a null row', [null as unknown as object], 'INVALID_RESPONSE'],
];

test.each(MALFORMED)('%s fails closed', async (_what, rows, code) => {
  const answer = { 'vpc network list': typeof rows === 'string' ? rows : JSON.stringify(rows) };
  const failed = { kind: 'failed', why: { code, operation: 'yc vpc network list' } };
  expect(await answering(answer).reader.listResources('network')).toMatchObject(failed);
  expect(await answering(answer).reader.discoverInventory()).toMatchObject(failed);
});

test.each(['Web servers group', '1-й, "old"', '--help', 'a\u001b[31m'])(
  'the name %j is taken as it is',
  async (name) => {
    const { reader } = answering({ 'vpc network list': JSON.stringify([{ ...NET, name }]) });
    expect(await reader.listResources('network')).toMatchObject({ kind: 'complete', found: [{ name }] });
  },
);

test.each(['address', 'instance'])('a malformed endpoint of an %s fails closed', async (kind) => {
  const row = {
    address: { ...NET, external_ipv4_address: { address: 'not-an-address', zone_id: 'ru-central1-a' } },
    instance: {
      ...NET,
      zone_id: 'ru-central1-a',
      resources: { memory: '1', cores: '2' },
      network_interfaces: [{ subnet_id: NET.id, primary_v4_address: { one_to_one_nat: { address: '1.2.3' } } }],
    },
  }[kind];
  const answers = { [`${kind === 'address' ? 'vpc' : 'compute'} ${kind} list`]: JSON.stringify([row]) };
  expect(await answering(answers).reader.listResources(kind)).toMatchObject({ why: { code: 'INVALID_RESPONSE' } });
});

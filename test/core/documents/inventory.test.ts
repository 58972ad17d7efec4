import { expect, test } from 'vitest';
import { byId, linkedInput, partialListLines } from '../../../src/core/documents/inventory.ts';

test('a kind that was not searched stands for the kinds inside it', () => {
  expect(partialListLines(['sql.instances', 'sql.instances.users', 'sql.instancesets'])).toEqual([
    'This covers only some kinds. Not searched: sql.instances, sql.instancesets.',
  ]);
  expect(partialListLines([])).toEqual([]);
});

test('ids are sorted alike in every locale', () => {
  expect([{ id: 'b' }, { id: 'a' }, { id: 'Z' }].sort(byId).map(({ id }) => id)).toEqual(['Z', 'a', 'b']);
});

test("a draft's link replaces the literal at its path, unless it has no value", () => {
  const [network, account] = [{}, {}];
  const draft = { input: { nic: { network: 'vpc-1' }, account: 'sa-1' }, within: { 'nic.network': network, account } };
  const linked = linkedInput(draft as never, (link) => (link === network ? '{{ vpc.id }}' : undefined));
  expect(linked).toEqual({ nic: { network: '{{ vpc.id }}' }, account: 'sa-1' });
});

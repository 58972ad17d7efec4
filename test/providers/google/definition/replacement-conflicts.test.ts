import { expect, test } from 'vitest';
import {
  domainsAt,
  orElse,
  share,
  shareLink,
  valuesIn,
} from '../../../../src/providers/google/definition/replacement-conflicts.ts';

test('a path goes through lists, and an empty or missing field has no value', () => {
  const rules = [{ ports: [80, 443] }, { ports: [''] }, { ports: null }, {}];
  expect(valuesIn({ rules }, 'rules.ports')).toEqual(['80', '443']);
});

test("two unset fields share no value, unless Google's default stands for them", () => {
  expect(share('protocol', {}, {})).toBe(false);
  expect(share(orElse('protocol', 'TCP'), {}, { protocol: 'TCP' })).toBe(true);
  expect(share(orElse('protocol', 'TCP'), {}, { protocol: 'UDP' })).toBe(false);
});

test('domains are compared without case or final dot', () => {
  expect(share(domainsAt('domain'), { domain: 'Shop.Example.' }, { domain: 'shop.example' })).toBe(true);
});

test.each([
  ['main', true],
  ['global/networks/main', true],
  ['projects/a/global/networks/main', true],
  ['projects/b/global/networks/main', false],
  ['ain', false],
])('%s is the same link as the whole one: %s', (network, isSame) => {
  const whole = { network: 'https://www.googleapis.com/compute/v1/projects/a/global/networks/main' };
  expect([shareLink('network', whole, { network }), shareLink('network', { network }, whole)]).toEqual([
    isSame,
    isSame,
  ]);
});

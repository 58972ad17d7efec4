import { expect, it } from 'vitest';
import { contains, formatAddress, overlaps, parseCidr } from '../../../src/core/values/cidr.ts';

const range = (text: string) => parseCidr(text) ?? expect.unreachable(text);

it.each([
  ['10.0.3.7/16', '10.0.0.0', '10.0.255.255'],
  ['0.0.0.0/0', '0.0.0.0', '255.255.255.255'],
  ['FD00:0:0:1::/112', 'fd00:0:0:1::', 'fd00:0:0:1::ffff'],
  ['::/127', '::', '::1'],
  ['::1.2.3.4/128', '::102:304', '::102:304'],
])('%s runs from %s to %s', (text, from, to) => {
  const { first, last, bits } = range(text);
  expect([formatAddress(first, bits), formatAddress(last, bits)]).toEqual([from, to]);
});

it.each([
  '',
  '10.0.0.0',
  '10.0.0.0/33',
  '010.0.0.0/8',
  '10.1/16',
  '256.0.0.0/8',
  '::/129',
  '::ffff:01.2.3.4/96',
  '1::2::3/64',
])('%j is no range', (text) => expect(parseCidr(text)).toBeNull());

it('compares only ranges of one family', () => {
  expect(overlaps(range('10.0.0.0/8'), range('10.255.255.255/32'))).toBe(true);
  expect(overlaps(range('10.0.0.0/8'), range('11.0.0.0/8'))).toBe(false);
  expect(overlaps(range('::/0'), range('10.0.0.0/8'))).toBe(false);
  expect(contains(range('10.0.0.0/8'), range('10.1.0.0/16'))).toBe(true);
  expect(contains(range('10.1.0.0/16'), range('10.0.0.0/8'))).toBe(false);
  expect(contains(range('::/0'), range('10.0.0.0/8'))).toBe(false);
});

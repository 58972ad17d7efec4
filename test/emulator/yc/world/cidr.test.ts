import { expect, test } from 'vitest';
import { type Cidr, ipv4, isPrivate, overlap, parseCidr } from '../../../../src/emulator/yc/world/cidr.ts';

const range = (text: string) => parseCidr(text) as Cidr;

test('a range with host bits is not strict, and covers its whole network', () => {
  const { first, last, strict } = range('192.168.1.7/24');
  expect([ipv4(first), ipv4(last), strict]).toEqual(['192.168.1.0', '192.168.1.255', false]);
  expect(range('192.168.1.0/24').strict).toBe(true);
});

test.each(['10.0.0.0', '10.0.0/8', '10.0.0.0/33', '256.0.0.0/8'])('%s is no range', (text) => {
  expect(parseCidr(text)).toBeUndefined();
});

test('nested ranges overlap, and adjacent ones do not', () => {
  expect(overlap(range('10.0.0.0/16'), range('10.0.255.0/24'))).toBe(true);
  expect(overlap(range('10.0.0.0/16'), range('10.1.0.0/24'))).toBe(false);
});

test('a range is private only as a whole', () => {
  expect(['172.16.0.0/12', '172.0.0.0/11', '100.64.0.0/16'].map(range).map(isPrivate)).toEqual([true, false, false]);
});

import { expect, test } from 'vitest';
import { copiesAmong, type Version } from '../../../src/library/terraform/backups-and-copies.ts';

const version = (resources: Iterable<string>, serial: number): Version => ({
  name: String(serial),
  lineage: 'one',
  serial,
  hash: String(serial),
  resources: new Set(resources),
});

test.each([
  [['abc', 'ab'], ['0']],
  [['abc', ''], ['0']],
  [['ab', 'a'], []],
  [['a', 'b'], []],
  [['', 'a'], []],
  [['abc', 'a', 'b', 'c'], []],
  [['ab', 'abc', 'xyz'], ['0']],
])('of %j, oldest first, the copies are %j', (states, copies) => {
  expect([...copiesAmong(states.map(version)).keys()].map(({ name }) => name)).toEqual(copies);
});

test('ten thousand states that began as one, and still share a resource, are not compared in pairs', () => {
  const states = Array.from({ length: 10_000 }, (_, at) => version(['shared', `a${at}`, `b${at}`], at));
  const before = process.cpuUsage();
  expect(copiesAmong(states).size).toBe(0);
  expect(process.cpuUsage(before).user).toBeLessThan(1_000_000);
});

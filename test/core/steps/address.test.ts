import { expect, test } from 'vitest';
import {
  innerAddresses,
  isMeantBy,
  isWithin,
  outermostUse,
  printAddress,
  withinStack,
  withoutKeys,
} from '../../../src/core/steps/address.ts';

const ADDRESS = [
  { name: 'queue', keys: ['dev', 'eu'] },
  { name: 'topic', keys: [] },
];
const URN = 'google:pubsub:topics:projects/acme/topics/jobs';

test('an address prints each segment with its keys, outermost first', () => {
  expect(printAddress(ADDRESS)).toBe('queue[dev][eu]/topic');
});

test.each([
  ['queue', true],
  ['queue[dev]', true],
  ['queue/topic', true],
  ['queue[dev][eu]/topic', true],
  ['topic', false],
  ['que', false],
  ['queue[eu]', false],
  ['queue/topic/more', false],
])('the word %s selects queue[dev][eu]/topic: %s', (word, isSelected) => {
  expect(isMeantBy(ADDRESS, word)).toBe(isSelected);
});

test("a step's instances and its module's steps are within it, and a longer name is not", () => {
  const addresses = ['db', 'db[eu]', 'db/user', 'db2', 'app/db', null];
  expect(addresses.filter((address) => isWithin(address, 'db'))).toEqual(['db', 'db[eu]', 'db/user']);
});

test('a slash inside a key starts no segment', () => {
  const address = 'app[a/b]/grants[roles/viewer]/one';
  expect(withoutKeys(address)).toBe('app/grants/one');
  expect(innerAddresses(address)).toEqual(['grants[roles/viewer]/one', 'one']);
  expect(outermostUse(address)).toBe('app[a/b]');
});

test.each(['topic', 'grants[roles/viewer]', URN])('%s is in no module', (address) => {
  expect(outermostUse(address)).toBeNull();
});

test('in a run of several stacks a word needs its stack, and a URN is not taken for a step of a stack named google', () => {
  expect(withinStack('dev:topic', 'dev')).toBe('topic');
  expect(withinStack('topic', 'dev')).toBeNull();
  expect(withinStack(URN, 'google')).toBeNull();
  expect(withinStack('topic', undefined)).toBe('topic');
});

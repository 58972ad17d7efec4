import { expect, test } from 'vitest';
import {
  isSelected,
  type StepUrn,
  soleResource,
  stepsNamed,
} from '../../../src/ownership/identity/target-selection.ts';

const STEPS: readonly StepUrn[] = [
  { address: 'queue[dev]/topic', urn: 'dev', stack: 'shop', playbook: 'app' },
  { address: 'queue[prod]/topic', urn: 'prod', stack: 'shop', playbook: 'app' },
  { address: 'queue[prod]/files', urn: 'inner', stack: 'shop', playbook: 'app' },
  { address: 'files', urn: 'files', stack: 'base', playbook: 'store' },
];

test.each([
  ['queue', ['dev', 'prod', 'inner']],
  ['queue[dev]', ['dev']],
  ['queue/topic', ['dev', 'prod']],
  ['shop:app/queue[dev]', ['dev']],
  ['base:queue', []],
  ['topic', ['dev', 'prod']],
  ['files', ['files']],
  ['que', []],
])('the operand %s names %j', (word, urns) => {
  expect(stepsNamed(STEPS, word).map(({ urn }) => urn)).toEqual(urns);
});

test('an operand for one resource gives its last entry, and is refused if it names several', () => {
  const entries = ['old', 'new'].map((stack) => ({ urn: 'one', stack }));
  expect(soleResource(entries, 'x')).toBe(entries[1]);
  expect(() => soleResource(STEPS, 'x')).toThrow('"x" names 4 resources: dev, files, inner, prod.');
});

test.each([
  [[], [], true],
  [['b', 'a'], [], true],
  [['b'], [], false],
  [['a'], ['a'], false],
])('--target %j and --exclude %j select a: %s', (targets, excludes, isChosen) => {
  expect(isSelected({ targets, excludes }, (word) => word === 'a')).toBe(isChosen);
});

import { expect, test } from 'vitest';
import { inputEdits } from '../../../src/playbook/edit/input-edits.ts';

test('an element with a name is found by the other member that plans know it by', () => {
  const office = { name: 'office', value: '192.0.2.0/24' };
  const difference = { path: 'networks[192.0.2.0/24]', desired: office, actual: null };
  expect(inputEdits({ networks: [office] }, difference)).toEqual([{ kind: 'remove', keys: ['networks', 0] }]);
});

test('a number among elements with names is a position', () => {
  const flags = [
    { name: 'a', value: '1' },
    { name: 'b', value: '0' },
  ];
  const difference = { path: 'flags[0].value', desired: '1', actual: '2' };
  expect(inputEdits({ flags }, difference)).toEqual([{ kind: 'replace', keys: ['flags', 0, 'value'], value: '2' }]);
});

test('an element with brackets in its name is added and edited', () => {
  const [host, input] = [{ name: 'HOSTS[1]', value: 'b' }, { env: [{ name: 'HOSTS[0].name', value: 'a' }] }];
  expect(inputEdits(input, { path: 'env[HOSTS[1]]', desired: null, actual: host })).toEqual([
    { kind: 'insert', keys: ['env', 1], value: host },
  ]);
  expect(inputEdits(input, { path: 'env[HOSTS[0].name].value', desired: 'a', actual: 'c' })).toEqual([
    { kind: 'replace', keys: ['env', 0, 'value'], value: 'c' },
  ]);
});

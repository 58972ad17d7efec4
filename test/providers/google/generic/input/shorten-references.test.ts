import { expect, test } from 'vitest';
import type { ValueObject } from '../../../../../src/core/values/value.ts';
import {
  shortSpellings,
  withProject,
  withShortReferences,
} from '../../../../../src/providers/google/generic/input/shorten-references.ts';
import { apiOf } from '../support/kinds.ts';

const P = 'projects/acme-shop';
const [MAIN, SHARED] = [`${P}/global/networks/main`, 'projects/acme-host/global/networks/main'];
const spelled = (path: string, value: string, more: ValueObject = {}) =>
  withShortReferences(
    apiOf('compute.firewalls'),
    { input: { name: 'ssh', ...more }, commonKeys: { project: 'acme-shop' } },
    path,
    value,
  );

test('a name or link is shortened to its id, or to its collection and id', () => {
  expect(shortSpellings(`https://www.googleapis.com/compute/v1/${MAIN}`)).toEqual(['main', 'networks/main']);
  expect(['main', '10.0.0.0/8', 'projects/a b/c'].flatMap(shortSpellings)).toEqual([]);
});

test("a reference without a project is in its holder's project", () => {
  expect(['global/networks/main', SHARED].map((text) => withProject(text, `${P}/global/firewalls/ssh`))).toEqual([
    MAIN,
    SHARED,
  ]);
});

test('a reference is written short if completing it gives the same name', () => {
  expect(spelled('network', MAIN, { network: 'old' })).toEqual({ written: 'main', declared: MAIN });
});

test.each<[string, string, string, ValueObject]>([
  ['it is in another project', 'network', SHARED, {}],
  ['its field takes no reference', 'description', MAIN, {}],
  ['the step writes that field in full by choice', 'network', MAIN, { network: `${P}/global/networks/old` }],
])('a name stays whole if %s', (_, path, value, input) => {
  expect(spelled(path, value, input)).toEqual({ written: value, declared: value });
});

test('a field that had to be written in full shows no choice', () => {
  expect(spelled('network', MAIN, { network: SHARED }).written).toBe('main');
});

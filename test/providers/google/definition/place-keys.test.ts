import { expect, test } from 'vitest';
import { unknownOf } from '../../../../src/core/values/value.ts';
import { InputCompletion, shortIdOf, stepNamedBy } from '../../../../src/providers/google/definition/place-keys.ts';

const NAME = { address: 'net', path: 'resource.name' };

test('a key stands in for an input, and its use is recorded', () => {
  const completion = new InputCompletion({ project: 'shop', region: 'us-east1' });
  expect([completion.take('project', 'project_id'), completion.take('zone', 'zone')]).toEqual(['shop', undefined]);
  expect([...completion.used]).toEqual([['project', 'project_id']]);
});

test("a key that is another step's result needs an input to wait in", () => {
  const project = unknownOf([NAME]);
  const completion = new InputCompletion({ project });
  expect([completion.take('project', null), completion.take('project', 'project')]).toEqual([undefined, project]);
});

test('a step that deletes or is authoritative takes no place from the keys, and its error says so', () => {
  const completion = new InputCompletion({ project: 'shop' }, true);
  expect(completion.take('project', 'project_id')).toBeUndefined();
  completion.refuseMissing('The topic', [['project_id', 'project']]);
  expect(completion.problems).toMatchObject([
    {
      detail: expect.stringContaining('takes no place from the keys'),
      hint: expect.stringMatching(/^write project_id: \S+ in the input$/),
    },
  ]);
});

test('one error names all missing inputs, and where to write each', () => {
  const completion = new InputCompletion();
  completion.refuseMissing('The key', [
    ['location', 'region'],
    ['keyRing', null],
  ]);
  expect(completion.problems).toMatchObject([
    {
      code: 'MISSING_KEY',
      detail: 'The key needs "location" and "keyRing".',
      hint: expect.stringMatching(/^write keyRing: <name> in the input, and region: \S+ in defaults or on the step$/),
    },
  ]);
});

test('only a string without a slash is a short id', () => {
  expect(['web', 'networks/web', '', 7].map(shortIdOf)).toEqual(['web', null, null, null]);
});

test("only a step's name, with nothing around it, names that step", () => {
  const values = [[NAME], [NAME, '-2'], [{ ...NAME, path: 'resource.id' }]].map(unknownOf);
  expect(values.map(stepNamedBy)).toEqual(['net', undefined, undefined]);
});

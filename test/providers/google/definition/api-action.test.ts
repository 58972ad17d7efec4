import { expect, test } from 'vitest';
import { unknownOf, type ValueObject } from '../../../../src/core/values/value.ts';
import { linkName, withLiveName } from '../../../../src/providers/google/definition/api-action.ts';
import type { LinkedStep } from '../../../../src/providers/google/definition/define-resource.ts';
import { declared, linked, stepOf } from '../support/steps.ts';

const SECRET = 'projects/acme-shop/secrets/key';
const result = (path: string, ...more: string[]) => unknownOf([{ address: 'key', path }, ...more]);
const version = (input: ValueObject, modifiers: ValueObject = {}) =>
  stepOf(
    'it',
    'secretmanager.secrets.versions.ensure',
    { secret: SECRET, generate: { length: 32 }, ...input },
    { modifiers },
  );

test('a modifier beside the input counts as the input of that name', () => {
  expect(declared(version({}, { revision: '2' })).desired).toEqual(declared(version({ revision: '2' })).desired);
});

test.each<[ValueObject, ValueObject, string]>([
  [{ revision: '2' }, { revision: '3' }, 'INPUT_CONFLICT'],
  [{}, { version: 'beta' }, 'UNKNOWN_KEY'],
])('the input %j with the modifiers %j is refused', (input, modifiers, code) => {
  expect(linked([version(input, modifiers)]).diagnostics).toMatchObject([{ code }]);
});

test("only a whole reference to the step's name takes its live name", () => {
  const others = { longer: result('resource.name', '/versions/1'), other: result('resource.etag') };
  const desired = { a: result('resource.name'), b: result('resource_id'), ...others };
  expect(withLiveName(desired, 'key', SECRET)).toEqual({ a: SECRET, b: SECRET, ...others });
  expect(withLiveName(desired, 'another', SECRET)).toEqual(desired);
});

test('a reference takes the declared name of a step of the expected type alone', () => {
  const desired = { secret: result('resource.name') };
  const link = (type: string) =>
    linkName('secret', 'secret')(
      desired,
      () => ({ resource: { type }, desired: { name: SECRET } }) as unknown as LinkedStep,
    );
  expect([link('secret'), link('topic')]).toEqual([{ secret: SECRET }, desired]);
});

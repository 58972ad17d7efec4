import { expect, test } from 'vitest';
import type { ValueObject } from '../../../../src/core/values/value.ts';
import { GRANT_LISTS, hasNoMember } from '../../../../src/providers/google/definition/grant-inputs.ts';

const [ANN, BOB] = ['user:ann@acme.example', 'user:bob@acme.example'];
const [VIEWER, BROWSER] = ['roles/viewer', 'roles/browser'];

function partsOf(input: ValueObject) {
  const split = GRANT_LISTS.split(input);
  if (split === null || 'problem' in split) throw new Error(`not split: ${JSON.stringify(split)}`);
  return split.parts;
}

test('one role and one member stay one step', () => {
  expect(GRANT_LISTS.split({ role: VIEWER, member: ANN })).toBeNull();
});

test.each<[ValueObject, string[]]>([
  [
    { roles: [VIEWER, BROWSER], members: [ANN, BOB] },
    [`${VIEWER} ${ANN}`, `${VIEWER} ${BOB}`, `${BROWSER} ${ANN}`, `${BROWSER} ${BOB}`],
  ],
  [{ members: { [VIEWER]: [ANN], [BROWSER]: BOB } }, [`${VIEWER} ${ANN}`, `${BROWSER} ${BOB}`]],
  [{ roles: { [ANN]: [VIEWER, BROWSER] } }, [`${VIEWER} ${ANN}`, `${BROWSER} ${ANN}`]],
  [{ role: VIEWER, members: [ANN, 'user:Ann@acme.example'] }, [`${VIEWER} ${ANN}`]],
  [{ role: VIEWER, members: [] }, []],
])('%j gives one step for each distinct pair', (input, pairs) => {
  expect(partsOf(input).map(({ input: { role, member } }) => `${role} ${member}`)).toEqual(pairs);
});

test("only a side that is a list is part of the step's address", () => {
  expect(partsOf({ role: VIEWER, members: [ANN] })).toMatchObject([{ keys: [ANN] }]);
});

test.each<[ValueObject, string | undefined]>([
  [{ authoritative: 'roles', role: VIEWER, members: [] }, VIEWER],
  [{ authoritative: 'roles', members: { [VIEWER]: [] } }, VIEWER],
  [{ authoritative: 'policy', members: {} }, undefined],
])('%j gives a step that removes everybody', (input, role) => {
  expect(partsOf(input).map((part) => [hasNoMember(part.input), part.input['role']])).toEqual([[true, role]]);
});

test.each<[ValueObject, string]>([
  [{ role: VIEWER, roles: [BROWSER], member: ANN }, 'two names of one input'],
  [{ role: VIEWER, members: { [VIEWER]: [ANN] } }, 'gives both roles and members'],
  [{ roles: { [VIEWER]: [ANN] } }, 'must be members'],
  [{ members: { [ANN]: [VIEWER] } }, 'must be roles'],
  [{ roles: { '{{ who }}': [VIEWER] } }, 'not rendered'],
  [{ roles: Array(501).fill(VIEWER), members: Array(500).fill(ANN) }, 'more than 250000 grants'],
])('refuses lists that are ambiguous or too long (%#)', (input, words) => {
  expect(GRANT_LISTS.split(input)).toMatchObject({ problem: { detail: expect.stringContaining(words) } });
});

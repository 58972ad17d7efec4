import { expect, test } from 'vitest';
import { standInsFor } from '../../../../src/providers/google/iam/member-aliases.ts';

const role = 'roles/viewer';
const [ALIAS, ANN, BO] = ['user:a@acme.example', 'user:ann@acme.example', 'user:bo@acme.example'];
const TEAM = 'group:team@acme.example';
const policy = (members: string[]) => ({ bindings: [{ role, members }] });

test.each([
  ['the member as it was sent', [BO], [BO, ALIAS], [BO, ALIAS], null],
  ['an address that nobody sent', [BO], [BO, ALIAS], [BO, ANN], { members: [ANN], areNew: true }],
  ['an address that the write removed', [ANN, BO], [BO, ALIAS], [ANN, BO], { members: [ANN], areNew: false }],
  ['only the former members', [ANN, TEAM], [ANN, TEAM, ALIAS], [ANN, TEAM], { members: [ANN], areNew: false }],
  ['no member of that type', [TEAM], [TEAM, ALIAS], [TEAM], null],
])("an alias's stand-ins, if Google returns %s", (_, before, sent, answer, standIns) => {
  const write = { before: policy(before), sent: policy(sent), answer: policy(answer) };
  expect(standInsFor({ role, member: ALIAS, condition: null }, write)).toEqual(standIns);
});

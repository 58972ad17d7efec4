import { expect, test } from 'vitest';
import { exemptSection, violationsSection } from '../../../../src/views/model/watching/violations.ts';
import { violation } from '../../support/reports.ts';

const FOUND = [
  violation(),
  violation({ severity: 'warning', code: 'POLICY_UNDECIDED', why: 'no such field' }),
  violation({ exempted: 'It moves in May.' }),
];

test('an error deviates and a warning is doubtful, and an undecided policy says why', () => {
  expect(violationsSection(FOUND).entries).toMatchObject([
    { status: 'deviates', text: 'eu-only (error POLICY_VIOLATED) Data stays in the EU.', remarks: [] },
    { status: 'doubtful', rule: 'POLICY_UNDECIDED', remarks: ["It can't be decided: no such field"] },
  ]);
});

test('an exempt resource stands apart, with the reason', () => {
  expect(exemptSection(FOUND).entries).toMatchObject([
    { status: 'skipped', text: 'eu-only', remarks: ['exempt: It moves in May.'] },
  ]);
});

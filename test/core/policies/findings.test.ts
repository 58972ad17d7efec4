import { expect, test } from 'vitest';
import { diagnostic } from '../../../src/core/diagnostics.ts';
import { findingDiagnostic, forbids, type PolicyFinding, policyErrorsOf } from '../../../src/core/policies/findings.ts';

const VIOLATED: PolicyFinding = {
  policy: 'private',
  description: 'No public buckets',
  verdict: 'violated',
  severity: 'error',
  why: null,
  remedy: null,
  exempted: null,
  place: 'policy.yaml:3',
};

test('only an error without an exemption forbids', () => {
  const findings = [VIOLATED, { ...VIOLATED, severity: 'warning' }, { ...VIOLATED, exempted: 'a website' }] as const;
  expect(findings.map(forbids)).toEqual([true, false, false]);
});

test.each<[Partial<PolicyFinding>, string, boolean]>([
  [{}, 'POLICY_VIOLATED', true],
  [{ severity: 'warning' }, 'POLICY_VIOLATED', false],
  [{ verdict: 'undecided' }, 'POLICY_UNDECIDED', true],
  [{ verdict: 'undecided', severity: 'warning' }, 'POLICY_UNDECIDED', false],
  [{ verdict: 'deferred' }, 'POLICY_DEFERRED', false],
  [{ exempted: 'a website' }, 'POLICY_EXEMPTED', false],
])('a finding with %j is %s, and stops an apply: %s', (fields, code, stops) => {
  const found = findingDiagnostic({ ...VIOLATED, ...fields });
  expect(found.code).toBe(code);
  expect(policyErrorsOf([{ diagnostics: [diagnostic('GUARD', ''), found] }])).toEqual(stops ? [found] : []);
});

test.each([
  ['No public buckets', 'private: No public buckets.'],
  ['No public buckets!', 'private: No public buckets!'],
  ['', 'private.'],
])('the description %j becomes one sentence, and the hint has the place', (description, detail) => {
  const hint = 'The policy is at policy.yaml:3.';
  expect(findingDiagnostic({ ...VIOLATED, description })).toMatchObject({ detail, hint, policy: 'private' });
});

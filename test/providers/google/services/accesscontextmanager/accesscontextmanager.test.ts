import { expect, test } from 'vitest';
import { kindsOf } from '../../support/dangers.ts';

const [GERMANY, ANN] = [{ regions: ['DE'] }, { members: ['user:ann@acme.example'] }];
const all = (...conditions: object[]) => ({ conditions });
const any = (...conditions: object[]) => ({ combiningFunction: 'OR', conditions });

test.each([
  ['any condition is enough', all(GERMANY, ANN), any(GERMANY, ANN), true],
  ['all conditions must hold', any(GERMANY, ANN), all(GERMANY, ANN), false],
  ['an alternative is added', any(GERMANY), any(GERMANY, ANN), true],
  ['an alternative is removed', any(GERMANY, ANN), any(ANN), false],
  ['a requirement is removed', all(GERMANY, ANN), all(ANN), true],
  ['a condition is negated', all(GERMANY), all({ ...GERMANY, negate: true }), true],
  [
    'a negated condition selects more',
    all({ ...GERMANY, negate: true }),
    all({ regions: ['DE', 'FR'], negate: true }),
    false,
  ],
  [
    'another level is required instead',
    all({ requiredAccessLevels: ['a'] }),
    all({ requiredAccessLevels: ['b'] }),
    true,
  ],
])('whether an access level admits more once %s', (_, before, after, admitsMore) => {
  const dangers = kindsOf('accesscontextmanager.accessPolicies.accessLevels', { basic: before }, { basic: after });
  expect(dangers).toEqual(admitsMore ? ['role-gained'] : []);
});

test.each([
  [{ resources: ['projects/1', 'projects/2'] }, { resources: ['projects/1'] }],
  [{ restrictedServices: ['a', 'b'] }, { restrictedServices: ['a'] }],
  [{ accessLevels: [] }, { accessLevels: ['office'] }],
  [{ vpcAccessibleServices: { enableRestriction: true } }, { vpcAccessibleServices: { enableRestriction: false } }],
])('a perimeter protects less from %j to %j, unless that is its dry run', (before, after) => {
  const dangersIn = (config: string) =>
    kindsOf('accesscontextmanager.accessPolicies.servicePerimeters', { [config]: before }, { [config]: after });
  expect([dangersIn('status'), dangersIn('spec')]).toEqual([['protection-off'], []]);
});

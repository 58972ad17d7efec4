import { expect, test } from 'vitest';
import type { Owned } from '../../../src/core/log/fold.ts';
import { unknownOf } from '../../../src/core/values/value.ts';
import {
  type LateEntry,
  lateGrantOf,
  mayBecome,
  mayList,
  namesOtherMember,
} from '../../../src/ownership/identity/grants-with-unknowns.ts';
import type { LinkedStep } from '../../../src/ownership/identity/step-resources.ts';
import { googleCatalogue } from '../../../src/providers/google/catalogue.ts';

const EMAIL = { address: 'account', path: 'resource.email' };

test.each([
  [['serviceAccount:', EMAIL], 'serviceAccount:app@acme.example', true],
  [['serviceAccount:', EMAIL], 'user:ann@acme.example', false],
  [[EMAIL, '@ACME.example'], 'user:ann@acme.example', true],
  [[EMAIL, '@other.example'], 'user:ann@acme.example', false],
])('%j may become %s: %s', (parts, text, may) => {
  expect(mayBecome(unknownOf(parts), text)).toBe(may);
});

test("a member is a resource's identity only if it has no type of its own, and comes from no read step", () => {
  const isIdentity = (parts: Parameters<typeof unknownOf>[0], isResource: boolean) =>
    lateGrantOf({} as LinkedStep, { member: unknownOf(parts) }, () => isResource).isOfIdentity;
  expect([isIdentity([EMAIL], true), isIdentity([EMAIL], false), isIdentity(['user:', EMAIL], true)]).toEqual([
    true,
    false,
    false,
  ]);
});

test.each([
  [{}, false, true],
  [{}, true, false],
  [{ member: 'serviceAccount:app@acme.example' }, true, true],
  [{ member: 'user:ann@other.example' }, false, false],
  [{ role: 'writer' }, false, false],
  [{ resource: 'costs' }, false, false],
])("a list's unknown entry may be the grant %j (an identity: %s): %s", (fields, isOfIdentity, may) => {
  const access = { resource: 'sales', role: 'reader', member: unknownOf([EMAIL, '@acme.example']) };
  const desired = { resource: 'sales', role: 'reader', member: 'user:ann@acme.example', ...fields };
  expect(mayList({ access, isOfIdentity } as LateEntry, { desired })).toBe(may);
});

test.each([
  ['ann@acme.example', false],
  ['Ann@ACME.example', false],
  ['bob@acme.example', true],
])("a step for %s names another member than ann's claim: %s", (id, isOther) => {
  const step = {
    catalogue: googleCatalogue,
    spec: { resourceType: 'cloudidentity.groups.memberships' },
  } as unknown as LinkedStep;
  const claim = { lastDesired: { preferredMemberKey: { id: 'ann@acme.example' } } } as unknown as Owned;
  expect(namesOtherMember(step, { preferredMemberKey: { id } }, claim)).toBe(isOther);
});

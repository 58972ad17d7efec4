import { expect, test } from 'vitest';
import { subjectOf } from '../../../../src/providers/google/watching/audit-subjects.ts';

const HOME = 'projects/acme-shop';
const FIREWALL = `${HOME}/global/firewalls/ssh`;
const FACT = {
  about: 'resource',
  resourceType: 'compute.firewalls',
  urn: `google:compute:firewalls:${FIREWALL}`,
  lastDesired: { name: FIREWALL },
  resourceId: null,
} as const;

test('a resource is looked up by its own name, in its project', () => {
  expect(subjectOf(FACT)).toEqual({ service: 'compute', names: [FIREWALL], loggedUnder: [], home: HOME });
});

test('a field that it inherits is logged under the project that has it', () => {
  expect(subjectOf({ ...FACT, inheritsFrom: [HOME] })?.loggedUnder).toEqual([HOME]);
});

test.each([
  [HOME, 'cloudresourcemanager', HOME],
  [`//pubsub.googleapis.com/${HOME}/topics/orders`, 'pubsub', `${HOME}/topics/orders`],
])('a grant on %s has no name, and is logged under its resource', (resource, service, name) => {
  const inPolicy = { role: 'roles/viewer', member: 'user:ann@acme.example' };
  expect(subjectOf({ about: 'grant', resource, ...inPolicy })).toEqual({
    service,
    names: [],
    loggedUnder: [name],
    home: HOME,
    inPolicy,
  });
});

test('a kind that this version does not know has no subject', () => {
  expect(subjectOf({ ...FACT, resourceType: 'future.things', urn: 'google:future:things:a' })).toBeNull();
});

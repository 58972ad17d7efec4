import { expect, test } from 'vitest';
import { holderOfMember, loginAccess } from '../../../../src/providers/google/iam/member-access.ts';

const APP = 'app@acme-shop.iam.gserviceaccount.com';
const AGENT = 'service-42@gcp-sa-pubsub.iam.gserviceaccount.com';

test.each([
  ['user:Ann@acme.example', 'ann@acme.example', 'person'],
  ['group:ops@acme.example', 'ops@acme.example', 'group'],
  [`serviceAccount:${APP}`, APP, 'account'],
  [`serviceAccount:${AGENT}`, AGENT, 'agent'],
  ['allUsers', 'allUsers', 'public'],
])('%s is %s, of the sort %s', (written, member, sort) => {
  expect(holderOfMember(written)).toEqual({ member, sort });
});

test.each([
  ['ann@acme.example', 'ann@acme.example', 'person'],
  ['app@acme-shop.iam', APP, 'account'],
])('the database user %s is a login of %s on its instance', (user, member, sort) => {
  const resource = 'projects/p/instances/main';
  expect(loginAccess(`${resource}/users/${user}`)).toEqual({ member, sort, role: 'a login', resource, urn: null });
});

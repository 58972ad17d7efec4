import { expect, it } from 'vitest';
import { ACCOUNT, ORG, openCloudInside, stepAt, TOKEN } from '../../../../support/cloud/google.ts';
import { google, type Step } from '../../../../support/cloud/playbooks.ts';

const ACCESS = 'secretmanager.versions.access';
const ACCESSOR = 'roles/secretmanager.secretAccessor';
const EDITOR = 'user:ed@acme.example';
const SECRET = 'projects/acme-shop/secrets/password';
const INSTANCE = 'projects/acme-shop/instances/db';

const secret = google('secret', 'secretmanager.secrets.ensure', { name: SECRET, replication: { automatic: {} } });
const version = google('version', 'secretmanager.secrets.versions.ensure', {
  secret: SECRET,
  generate: { length: 32 },
});
const instance = google('db', 'sqladmin.instances.ensure', {
  name: INSTANCE,
  databaseVersion: 'POSTGRES_16',
  settings: { tier: 'db-f1-micro' },
});
const user = google('user', 'sqladmin.instances.users.ensure', {
  name: `${INSTANCE}/users/app`,
  password: '{{ steps.version.value }}',
});
const grant = google('grant', 'iam.bindings.ensure', {
  resource: `//secretmanager.googleapis.com/${SECRET}`,
  role: ACCESSOR,
  member: EDITOR,
});
const REFUSED = { answer: 'no', missing: [ACCESS], role: ACCESSOR };

it.each<[string, readonly Step[], readonly Step[], object]>([
  ['a version that the plan adds', [], [], REFUSED],
  ['a version that exists', [secret, version], [], REFUSED],
  ['a secret whose policy lets the caller read it', [secret, version, grant], [grant], { answer: 'yes' }],
  ['a secret that the plan grants access to', [secret, version], [grant], { answer: 'unknown' }],
])('asks whether the caller may read the payload of %s', async (_, existing, more, expected) => {
  const services = ['secretmanager.googleapis.com', 'sqladmin.googleapis.com'];
  const cloud = await openCloudInside({
    seed: { projects: [{ projectId: 'acme-shop', parent: ORG, billingAccountName: ACCOUNT, services }] },
    tokens: { [TOKEN]: { name: EDITOR, permissions: '*', lacks: [ACCESS] } },
  });
  cloud.write({ steps: [instance, ...existing] });
  await cloud.applied();
  cloud.write({ steps: [instance, secret, version, user, ...more] });
  const { plan } = await cloud.plan('--preflight');
  expect(stepAt(plan, 'user').preflight).toMatchObject(expected);
});

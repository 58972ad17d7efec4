import { expect, test } from 'vitest';
import { Cloud, expectExit, stepAt } from '../../../support/cloud/google.ts';
import { google } from '../../../support/cloud/playbooks.ts';
import { applySteps, openProject, openProjectWith, PROJECT } from '../../../support/cloud/resources.ts';
import { infraInside } from '../../../support/program/cli-host.ts';
import { blockedBy } from '../support/edits.ts';

const [INSTANCE, CLUSTER] = [`${PROJECT}/instances/db`, `${PROJECT}/locations/europe-west1/clusters/db`];
const password = '{{ steps.version.value }}';
const AROUND = [
  google('secret', 'secretmanager.secrets.ensure', { name: `${PROJECT}/secrets/db`, replication: { automatic: {} } }),
  google('version', 'secretmanager.secrets.versions.ensure', { secret: `${PROJECT}/secrets/db`, generate: {} }),
  google('instance', 'sqladmin.instances.ensure', { name: INSTANCE, databaseVersion: 'MYSQL_8_0' }),
  google('cluster', 'alloydb.clusters.ensure', { name: CLUSTER }),
];
const ofSql = (input: object) => ['sqladmin.instances.users', { name: `${INSTANCE}/users/app`, ...input }] as const;
const ofAlloy = (input: object) => ['alloydb.clusters.users', { name: `${CLUSTER}/users/app`, ...input }] as const;
const initial = (initialUser: object) => ['alloydb.clusters', { name: `${CLUSTER}2`, initialUser }] as const;
const WARNING = /signs in by password, and has none/;

test.each([
  [...ofSql({ password }), false],
  [...ofSql({ name: `${INSTANCE}/users/ann@acme.example`, type: 'CLOUD_IAM_USER' }), false],
  [...ofSql({ name: `${INSTANCE}/users/ops@acme.example`, type: 'CLOUD_IAM_GROUP' }), false],
  [...ofAlloy({}), true],
  [...ofAlloy({ userType: 'ALLOYDB_BUILT_IN' }), true],
  [...ofAlloy({ password }), false],
  [...ofAlloy({ userType: 'ALLOYDB_IAM_USER' }), false],
  [...initial({ user: 'app' }), true],
  [...initial({ user: 'app', password }), false],
])('the create of %s with %j warns of a missing password: %s', async (kind, input, isWarned) => {
  const cloud = await openProject();
  cloud.declare([...AROUND, google('it', `${kind}.ensure`, input)]);
  const planned = await cloud.plan();
  expectExit(planned, 0);
  const { change, diagnostics } = stepAt(planned.plan, 'it');
  const warnings = diagnostics.filter(({ severity, detail }) => severity === 'warning' && WARNING.test(String(detail)));
  expect([change, warnings.length]).toEqual(['create', Number(isWarned)]);
});

test.each([{}, { type: 'BUILT_IN' }, { password: null }])('a new Cloud SQL user with %j is refused', async (fields) => {
  const cloud = await openProject();
  const [kind, input] = ofSql(fields);
  cloud.declare([...AROUND.slice(2, 3), google('it', `${kind}.ensure`, input)]);
  expect(stepAt((await cloud.plan()).plan, 'it')).toMatchObject(blockedBy('password: "{{ env.DB_PASSWORD }}"'));
  await cloud.converge();
  expect(cloud.writes.filter((write) => write.includes('/users'))).toEqual([]);
});

test('the password that the refusal asks for creates the user', async () => {
  const { emulator } = await openProject();
  const cloud = new Cloud(emulator, (argv, options) =>
    infraInside(argv, { ...options, env: { ...options?.env, DB_PASSWORD: 'correct-horse-9' } }),
  );
  cloud.writeText('.config/infra/config.yaml', 'expose_env: [DB_PASSWORD]');
  const [kind, input] = ofSql({ password: '{{ env.DB_PASSWORD }}' });
  const { writes } = await applySteps(cloud, [...AROUND.slice(2, 3), google('it', `${kind}.ensure`, input)]);
  expect(writes.at(-1)?.body).toEqual({ name: 'app', password: 'correct-horse-9' });
});

test('a user that exists needs no password in its step', async () => {
  const cloud = await openProjectWith(AROUND.slice(2, 3));
  await cloud.outOfBand('POST', `/v1/${INSTANCE}/users`, { name: 'app' }, 'sqladmin');
  const [kind, input] = ofSql({ databaseRoles: ['reader'] });
  const { plan } = await applySteps(cloud, [...AROUND.slice(2, 3), google('it', `${kind}.ensure`, input)]);
  expect(stepAt(plan, 'it').change).toBe('update');
  expect(JSON.stringify(plan)).not.toMatch(WARNING);
});

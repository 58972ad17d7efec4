import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { plan, project, resource, state, translate } from '../../../../support/scenes/terraform.ts';
import { importLive, openUnderOtherLog, stateOf } from '../../support/live-import.ts';

const P = `projects/${project}`;

test('two MySQL users of one name come over with their hosts', async () => {
  const user = (step: string, host: string) =>
    resource(`sql_user.${step}`, { id: `app/${host}/db`, project, instance: 'db', name: 'app', host });
  const { inputs } = await translate(state(user('inside', '10.%'), user('local', 'localhost')));
  expect(inputs).toMatchObject({
    inside: { name: `${P}/instances/db/users/app@10.%`, host: '10.%' },
    local: { name: `${P}/instances/db/users/app@localhost`, host: 'localhost' },
  });
});

test("MySQL's IAM user comes over with its whole address", async () => {
  const user = {
    id: 'ann//db',
    project,
    instance: 'db',
    name: 'ann',
    type: 'CLOUD_IAM_USER',
    iam_email: 'ann@acme.example',
  };
  const { inputs, held } = await translate(state(resource('sql_user.ann', user)));
  expect(inputs['ann']).toEqual({ name: `${P}/instances/db/users/ann@acme.example`, type: 'CLOUD_IAM_USER' });
  expect(held).toEqual([]);
});

const database = (name: string, values: object) =>
  resource(`sql_database_instance.${name}`, { id: name, project, name, ...values });

test('a primary is whole only if the state has each of its replicas', async () => {
  const primary = database('main', { replica_names: ['copy', `${project}:far`] });
  const [copy, far] = ['copy', 'far'].map((name) => database(name, { master_instance_name: 'main' }));
  expect(await translate(state(primary, copy ?? {}, far ?? {}))).toMatchObject({ partial: [], held: [] });
  const { partial, text } = await translate(state(primary, copy ?? {}));
  expect([partial, text]).toEqual([[primary.address], expect.stringContaining('# Left out: replica_names')]);
});

test('a plan shows whether the configuration sets a value that Google maintains', async () => {
  const primary = database('main', { replica_names: ['copy'] });
  expect(await translate(plan(primary))).toMatchObject({ partial: [], held: [] });
  expect((await translate(plan({ ...primary, constants: ['replica_names'] }))).partial).toEqual([primary.address]);
});

test("a primary's DR replica becomes a step of its own", async () => {
  const values = { project, name: 'main', replication_cluster: [{ failover_dr_replica_name: `${project}:spare` }] };
  const { inputs, held } = await translate(state(resource('sql_database_instance.x', values)));
  expect(held).toEqual([]);
  expect(Object.values(inputs).slice(1)).toEqual([
    { name: `${P}/instances/main` },
    { name: `${P}/instances/main/drReplicas/failover`, failoverDrReplicaName: `${project}:spare` },
  ]);
});

test("a database's secret certificate hides no setting that is named like one of its members", async () => {
  const network = { value: '192.0.2.0/24', expirationTime: '2040-01-01T00:00:00Z' };
  const settings = { tier: 'db-f1-micro', ipConfiguration: { authorizedNetworks: [network] } };
  const cloud = await openUnderOtherLog({ 'sqladmin.instances': { name: `${P}/instances/db`, settings } });
  const instance = resource(
    'sql_database_instance.db',
    { id: 'db', name: 'db', project: P.split('/')[1], server_ca_cert: [{ expiration_time: '2036-01-01T00:00:00Z' }] },
    { sensitive_values: { server_ca_cert: true } },
  );
  const { playbook } = await importLive(cloud, stateOf(instance));
  expect(parse(playbook).workflow).toMatchObject([{ input: { settings } }]);
});

test("MySQL's IAM user is found under its short name", async () => {
  const [type, address] = ['CLOUD_IAM_USER', 'ann@acme.example'];
  const cloud = await openUnderOtherLog({
    'sqladmin.instances': {
      name: `${P}/instances/db`,
      databaseVersion: 'MYSQL_8_0',
      settings: { tier: 'db-f1-micro' },
    },
    'sqladmin.instances.users': { name: `${P}/instances/db/users/${address}`, type },
  });
  const user = { id: 'ann//db', project, instance: 'db', name: 'ann', type, iam_email: address };
  const { resources, plan } = await importLive(cloud, stateOf(resource('sql_user.ann', user)));
  expect([resources, plan.differing]).toEqual([{ whole: 1, held: 0, left_out: 0 }, []]);
});

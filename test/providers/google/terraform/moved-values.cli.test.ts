import { describe, expect, test } from 'vitest';
import { listOf, objectOf } from '../../../../src/core/values/value.ts';
import { type Cloud, expectExit, ORG, openCloudInside } from '../../../support/cloud/google.ts';
import { google } from '../../../support/cloud/playbooks.ts';
import { liveSteps, project, resource, state, translate } from '../../../support/scenes/terraform.ts';

// A value that others may move is still the user's to edit.

const P = `projects/${project}`;
const DATASET = `${P}/datasets/sales`;
const entry = (role: string, name: string) => ({ role, user_by_email: `${name}@acme.example` });
const DEFAULTS = [
  { role: 'OWNER', special_group: 'projectOwners' },
  { role: 'WRITER', special_group: 'projectWriters' },
  { role: 'READER', special_group: 'projectReaders' },
];
const dataset = (...access: object[]) => resource('bigquery_dataset.sales', { project, dataset_id: 'sales', access });
const grantOn = (dataset_id: string) =>
  resource('bigquery_dataset_iam_member.one', {
    project,
    dataset_id,
    role: 'roles/bigquery.user',
    member: 'user:bo@acme.example',
  });

async function keysOf(...resources: object[]) {
  const {
    step: _step,
    desc: _desc,
    action: _action,
    input: _input,
    ...keys
  } = Object((await translate(state(...resources))).playbook.workflow[1]);
  return keys;
}

describe("a dataset's access", () => {
  const SHARED = { shared_lists: ['access'] };
  test.each([
    ['Terraform alone kept it', [dataset(entry('OWNER', 'jo'))], {}],
    ['another dataset has a grant', [dataset(entry('OWNER', 'jo')), grantOn('other')], {}],
    ['another resource writes it', [dataset(entry('OWNER', 'jo')), grantOn('sales')], SHARED],
    ["it has BigQuery's defaults", [dataset(...DEFAULTS)], SHARED],
  ])('if %s', async (_, resources, keys) => {
    expect(await keysOf(...resources)).toEqual(keys);
  });
});

describe('shared_lists', () => {
  const entries = (...names: string[]) =>
    names.map((name) => ({ role: name === 'jo' ? 'OWNER' : 'READER', userByEmail: `${name}@acme.example` }));
  const declareDataset = (cloud: Cloud, names: string[], shared_lists = ['access']) =>
    cloud.write({
      defaults: { stack: 'data' },
      steps: [
        google('sales', 'bigquery.datasets.ensure', { name: DATASET, access: entries(...names) }, { shared_lists }),
      ],
    });
  const call = (cloud: Cloud, method: string, body?: object) =>
    cloud.outOfBand(method, `/bigquery/v2/${DATASET}`, body, 'bigquery');
  const open = () => openCloudInside({ seed: { projects: [{ projectId: project, parent: ORG }] } });

  test("applies the step's own edits, and keeps other people's elements", async () => {
    const cloud = await open();
    declareDataset(cloud, ['jo', 'kim']);
    await cloud.applied();
    await call(cloud, 'PATCH', { access: entries('jo', 'kim', 'stranger') });
    expect((await cloud.plan()).plan.steps).toMatchObject([{ change: 'none' }]);

    declareDataset(cloud, ['jo', 'lee']);
    await cloud.applied();
    expect(Object(await call(cloud, 'GET')).access).toEqual(entries('jo', 'lee', 'stranger'));
    expect((await cloud.plan()).plan.steps).toMatchObject([{ change: 'none' }]);
  });

  test("keeps other people's rules of a list that has methods of its own", async () => {
    const cloud = await open();
    const name = `${P}/global/securityPolicies/edge`;
    const match = { versionedExpr: 'SRC_IPS_V1', config: { srcIpRanges: ['10.0.0.0/8'] } };
    const rule = (priority: number) => ({ priority, action: 'deny(403)', match });
    const apply = async (...priorities: number[]) => {
      const input = { name, rules: priorities.map(rule) };
      const step = google('edge', 'compute.securityPolicies.ensure', input, { shared_lists: ['rules'] });
      cloud.write({ defaults: { stack: 'edge' }, steps: [step] });
      await cloud.applied();
    };
    await apply(10, 20);
    await cloud.outOfBand('POST', `/compute/v1/${name}/addRule`, rule(15), 'compute');
    await apply(10, 30);
    const { rules } = Object(await cloud.outOfBand('GET', `/compute/v1/${name}`, undefined, 'compute'));
    const priorities = listOf(rules).map((one) => Number(objectOf(one)['priority']));
    expect(priorities.sort((a, b) => a - b)).toEqual([10, 15, 30]);
  });

  test.each([
    ['acess', 'did you mean'],
    ['location', 'such lists of this kind: access'],
  ])('refuses %s', async (path, hint) => {
    const cloud = await open();
    declareDataset(cloud, ['jo'], [path]);
    const ended = await cloud.run(['plan', 'playbook.yaml', '--offline']);
    expectExit(ended, 3);
    expect(ended.stderr.toLowerCase()).toContain(hint);
  });
});

describe('no create_only', () => {
  const CLUSTER = `${P}/locations/europe-west1/clusters/main`;
  const place = { project, location: 'europe-west1', name: 'main' };
  const cluster = resource('container_cluster.main', { ...place, id: CLUSTER, min_master_version: '1.34' });

  test.each([
    [cluster],
    [
      resource('container_node_pool.main', {
        ...place,
        id: `${CLUSTER}/nodePools/main`,
        cluster: 'main',
        version: '1.34',
      }),
    ],
  ])('for the version of $type', async (one) => {
    expect(await keysOf(one)).toEqual({});
  });

  test("for an upgraded cluster's version, which --live writes as it runs", async () => {
    const shown = { name: 'main', initialClusterVersion: '1.33.1-gke.1', currentMasterVersion: '1.34.2-gke.7' };
    const [step] = await liveSteps([cluster], shown);
    expect(step?.tool['input']).toMatchObject({ initialClusterVersion: '1.34.2-gke.7' });
    expect(listOf(objectOf(step?.tool)['create_only'])).not.toContain('initialClusterVersion');
  });

  test('for a disk that has grown', async () => {
    const settings = [{ tier: 'db-f1-micro', disk_size: 10, disk_autoresize: true }];
    const [step] = await liveSteps(
      [resource('sql_database_instance.main', { project, name: 'main', id: 'main', settings })],
      {
        name: 'main',
        settings: { tier: 'db-f1-micro', dataDiskSizeGb: '25', storageAutoResize: true },
      },
    );
    expect(step?.tool['input']).toMatchObject({ settings: { dataDiskSizeGb: '25' } });
    expect(step?.tool).not.toHaveProperty('create_only');
  });
});

test("a machine keeps Terraform's leave to stop it", async () => {
  const values = { project, zone: 'europe-west1-b', name: 'web', allow_stopping_for_update: true };
  expect(await keysOf(resource('compute_instance.web', values))).toEqual({ allow_restart: true });
});

import { describe, expect, test } from 'vitest';
import { listOf, objectOf } from '../../../../../src/core/values/value.ts';
import { type Cloud, expectExit, ORG, openCloudInside } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { project } from '../../../../support/scenes/terraform.ts';

const P = `projects/${project}`;
const DATASET = `${P}/datasets/sales`;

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

// A warning of a name stops nothing, unless a policy of the user's says so.
import { expect, test } from 'vitest';
import { expectExit, stepAt } from '../support/cloud/google.ts';
import { google } from '../support/cloud/playbooks.ts';
import { openProject } from '../support/cloud/resources.ts';
import { policy, setPolicies } from '../support/scenes/policies.ts';

const KEYS = { project: 'acme-logs', region: 'europe-west1' };
const VPC = google('vpc', 'compute.networks.ensure', { name: 'main' });
const router = (network: string) => google('it', 'compute.routers.ensure', { name: 'edge', network });
const GLOBAL_GROUP = { name: 'neg', networkEndpointType: 'SERVERLESS', cloudRun: { urlMask: '<service>' } };

test.each([
  ['REFERENCE_NOT_FOUND', router('mian')],
  ['REFERENCE_INCOMPLETE', router('acme-logs/main')],
  ['PLACE_MISMATCH', google('it', 'compute.networkEndpointGroups.ensure', GLOBAL_GROUP)],
  ['NOT_FOUND', google('it', 'secretmanager.secrets.versions.ensure', { secret: 'key', generate: { length: 32 } })],
])('a policy blocks on %s, also in a plan that was stored before it', async (code, step) => {
  const cloud = await openProject();
  cloud.declare([VPC, step], KEYS);
  const { digest } = (await cloud.plan()).plan;
  setPolicies(cloud, [policy('names', '*', `'${code}' in step.warnings`)]);
  const planned = await cloud.plan();
  expectExit(planned, 5);
  expect(planned.plan.digest).toBe(digest);
  expect(
    stepAt(planned.plan, 'it')
      .diagnostics.map((one) => one.code)
      .sort(),
  ).toEqual([code, 'POLICY_VIOLATED'].sort());
  expect(await cloud.report(`apply playbook.yaml --confirm ${digest}`)).toMatchObject({ code: 5 });
  expect(cloud.writes).toEqual([]);

  cloud.declare([VPC, router('{{ steps.vpc.resource.selfLink }}')], KEYS);
  await cloud.applied();
});

test('an apply reads no reference for a policy that does not ask for warnings', async () => {
  const cloud = await openProject();
  cloud.declare([router('gone')], KEYS);
  setPolicies(cloud, [policy('calm', '*', 'size(step.dangers) > 0')]);
  const { digest } = (await cloud.plan()).plan;
  expect(await cloud.report(`apply playbook.yaml --confirm ${digest}`)).toMatchObject({ code: 0 });
  expect(cloud.emulator.requests.filter(({ path }) => path.includes('networks/gone'))).toEqual([]);
});

test.each([
  ["size(step['warn' + 'ings']) > 0", 5],
  ['[step].exists(one, size(one.warnings) > 0)', 5],
  ["'OPEN_TO_EVERYBODY' in step.warnings", 3],
])('%s does not pass by accident', async (condition, code) => {
  const cloud = await openProject();
  cloud.declare([router('gone')], KEYS);
  setPolicies(cloud, [policy('names', '*', condition)]);
  expect(await cloud.report('plan playbook.yaml')).toMatchObject({ code });
});

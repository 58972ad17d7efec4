import { expect, test } from 'vitest';
import { expectExit } from '../../../support/cloud/google.ts';
import { copying } from '../../../support/cloud/shared-set-up.ts';
import { NETWORK, planned } from '../../../support/yandex-services/documented.ts';
import { SETTINGS } from '../../../support/yandex-services/settings.ts';
import {
  changes,
  declareServices,
  EVERYTHING,
  edited,
  only,
  openServices,
  openYcWithKnobs,
  type Steps,
  settled,
} from '../../../support/yandex-services/steps.ts';
import { FAST } from '../support/services.ts';

test('a Kubernetes version that the cloud has left behind is refused in the plan', async () => {
  const steps = { ...only(SETTINGS, 'net', 'sub'), ...only(EVERYTHING, 'account', 'editor', 'k8s') };
  const cloud = await openServices(steps, { operationPolls: 0 });
  await cloud.yc('managed-kubernetes', 'cluster', 'update', '--name', 'k8s', '--version', '1.32');
  expect((await cloud.plan()).stdout).toContain("version can't go back from 1.32");
  expect(await changes(cloud)).toEqual({ k8s: 'blocked' });
});

const CLUSTER: Steps = { ...NETWORK, ...only(EVERYTHING, 'account', 'editor', 'k8s') };

test('the plan warns of nodes that are far from their master, whether that is declared or live', async () => {
  const cloud = await openYcWithKnobs(FAST);
  const warns = async (version: string, master: object = {}, input: object = {}) => {
    declareServices(
      cloud,
      edited({ ...CLUSTER, ...only(EVERYTHING, 'nodes') }, { k8s: master, nodes: { version, ...input } }),
    );
    return (await cloud.plan()).stdout.includes(`Nodes of ${version} don't fit a master of 1.31`);
  };
  const byResult = { cluster_dependency: undefined, cluster_id: '{{ steps.k8s.resource.id }}' };
  expect([await warns('1.28'), await warns('1.29'), await warns('1.32')]).toEqual([true, false, true]);
  expect(await warns('1.27', {}, byResult)).toBe(true);
  declareServices(cloud, CLUSTER);
  await cloud.applied();
  expect(await warns('1.27', { version: undefined })).toBe(true);
});

const KUBERNETES: Steps = { ...NETWORK, ...only(EVERYTHING, 'account', 'editor', 'k8s', 'nodes') };

test('nodes change their security group or their public address in place, and keep the other', async () => {
  const rules = [{ direction: 'ingress', protocol: 'any', cidr: '10.0.0.0/8' }];
  const steps: Steps = {
    ...KUBERNETES,
    group: ['vpc.security_group', { name: 'nodes', network_dependency: 'net', rules }],
  };
  const cloud = await openServices(KUBERNETES, FAST);
  // Without pruning, the public address outlasts its line, so that edit is open.
  const staysPublic = async () => expectExit(await cloud.converge('--no-prune'), 2);
  const sentFor = async (nodes: object, applied: typeof settled = settled) => {
    declareServices(cloud, edited(steps, { nodes }));
    cloud.resetRequests();
    await applied(cloud);
    return cloud.fake.commands().flatMap(({ argv }) => argv.filter((word) => word.includes('ipv4-address')));
  };
  const nic = (address: string) => [expect.stringMatching(`^subnets=.+=${address},security-group-ids=.\\w{20}.$`)];
  expect(await sentFor({ security_group_dependency: 'group', nat: undefined }, staysPublic)).toEqual(nic('nat'));
  // So does the security group, whose removal would open access.
  const staysInGroup = async () => expectExit(await cloud.converge(), 2);
  expect(await sentFor({ nat: false }, staysInGroup)).toEqual(nic('auto'));
});
const withKubernetes = copying(() => openServices(KUBERNETES));

test.each<[string, object, RegExp]>([
  ['k8s', { version: '1.33' }, /^blocked.*apply "1.32" first/s],
  ['nodes', { memory_gib: 8 }, /^update\s+INTERRUPTS: The change of memory_gib recreates or restarts every node/],
  ['nodes', { fixed_size: 150, description: 'More' }, /^update$/],
])('the plan of %s with %j says what the cloud would do', async (step, input, says) => {
  const cloud = await withKubernetes();
  declareServices(cloud, edited(KUBERNETES, { [step]: input }));
  expect(await planned(cloud, step)).toMatch(says);
});

test('a node group gets another type of scaling only by a replacement', async () => {
  const cloud = await withKubernetes();
  const scaled = (max: number) => ({ nodes: { fixed_size: undefined, auto_scale: { min: 0, max, initial: 1 } } });
  declareServices(cloud, edited(KUBERNETES, scaled(3)));
  expect(await planned(cloud, 'nodes')).toMatch(/^blocked.*type of scaling is immutable/s);
  await cloud.applied('--replace', 'nodes');
  declareServices(cloud, edited(KUBERNETES, scaled(5)));
  await settled(cloud);
  declareServices(cloud, KUBERNETES);
  expect(await planned(cloud, 'nodes')).toMatch(/^blocked/);
});

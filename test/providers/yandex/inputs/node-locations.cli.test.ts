import { describe, expect, test } from 'vitest';
import { expectExit } from '../../../support/cloud/google.ts';
import { flat } from '../../../support/cloud/responses.ts';
import { copying } from '../../../support/cloud/shared-set-up.ts';
import { FOLDER, type YcCloud } from '../../../support/cloud/yandex.ts';
import { NETWORK, planned } from '../../../support/yandex-services/documented.ts';
import {
  census,
  changes,
  declareServices,
  destroy,
  EVERYTHING,
  edited,
  only,
  openServices,
  openYcWithKnobs,
  type Steps,
  settled,
  theOne,
} from '../../../support/yandex-services/steps.ts';
import { stateText } from '../../../support/yandex-services/terraform.ts';
import { FAST } from '../support/services.ts';

const zoneOf = (name: string) => `ru-central1-${name}`;
const at = (...names: readonly string[]) => names.map((name) => ({ zone_id: zoneOf(name), subnet_dependency: name }));
const subnet = (name: string, range: number): Steps[string] => [
  'vpc.subnet',
  { name: `in-${name}`, zone_id: zoneOf(name), ipv4_cidr: `10.${range}.0.0/24`, network_dependency: 'net' },
];
const GROUP = { name: 'nodes', cluster_dependency: 'k8s', cores: 2, memory_gib: 4, fixed_size: 2 };
const STEPS: Steps = {
  ...NETWORK,
  ...only(EVERYTHING, 'account', 'editor', 'k8s'),
  ...{ a: subnet('a', 11), b: subnet('b', 12), d: subnet('d', 13) },
  nodes: ['kubernetes.node_group', { ...GROUP, locations: at('b', 'a') }],
};
const WORDS = 'managed-kubernetes node-group';

const zonesOfNodes = ({ fake }: YcCloud) =>
  Object.values(fake.state().resources.instance)
    .map(({ zoneId }) => zoneId.at(-1))
    .sort();
const subnetId = ({ fake }: YcCloud, zone: string) =>
  Object.values(fake.state().resources.subnet).find(({ name }) => name === `in-${zone}`)?.id;

function moveByHand(cloud: YcCloud): Promise<unknown> {
  const flags = `--location zone=${zoneOf('a')} --location zone=${zoneOf('d')} --network-interface subnets=[${subnetId(cloud, 'd')},${subnetId(cloud, 'a')}]`;
  return cloud.yc(...`${WORDS} update --name nodes ${flags}`.split(' '));
}

describe.each([false, true])('if a location names its subnet: %s', (pairsLocations) => {
  const applied = copying(() => openServices(STEPS, { ...FAST, services: { pairsLocations } }));

  test('an edit keeps the zones, and only a replacement changes them', async () => {
    const cloud = await applied();
    declareServices(cloud, edited(STEPS, { nodes: { locations: at('a', 'b'), nat: true, fixed_size: 4 } }));
    await settled(cloud);
    expect(zonesOfNodes(cloud)).toEqual(['a', 'a', 'b', 'b']);
    declareServices(cloud, edited(STEPS, { nodes: { locations: at('a', 'd') } }));
    expect(await planned(cloud, 'nodes')).toMatch(/^blocked.*locations/s);
    await settled(cloud, '--replace', 'nodes');
    expect(zonesOfNodes(cloud)).toEqual(['a', 'd']);
    expectExit(await destroy(cloud), 0);
    expect(census(cloud)).toEqual({});
  });

  test('another zone is drift, and its subnet is in use', async () => {
    const cloud = await applied();
    await moveByHand(cloud);
    const ended = await cloud.run(['drift', 'playbook.yaml']);
    expectExit(ended, 2);
    expect(ended.stdout).toMatch(/locations.*ru-central1-d/s);
    const { d: _pruned, ...others } = STEPS;
    declareServices(cloud, others);
    await cloud.converge('--prune');
    expect(cloud.commands).not.toContain('vpc subnet delete');
  });

  test('an import gives each zone its subnet', async () => {
    const cloud = await applied();
    await moveByHand(cloud);
    const { stdout } = await cloud.run(
      `import --no-short --provider yandex --folder ${FOLDER} --credential sandbox --kind all`.split(' '),
    );
    expect(flat(stdout)).toMatch(/zone_id: ru-central1-d,? subnet_dependency: d/);
    cloud.writeText('playbook.yaml', stdout);
    const { plan } = await cloud.plan();
    expect(plan.steps.find(({ address }) => address === 'nodes')).toMatchObject({ change: 'none', diff: {} });
  });

  test("Terraform's group is imported, and compared with its state", async () => {
    const cloud = await applied();
    const { id, row } = theOne(cloud, WORDS);
    const location = ['a', 'b'].map((name) => ({ zone: zoneOf(name), subnet_id: subnetId(cloud, name) }));
    const template = {
      platform_id: 'standard-v3',
      resources: [{ cores: 2, memory: 4 }],
      boot_disk: [{ type: 'network-hdd', size: 96 }],
      network_interface: [{ subnet_ids: location.map((one) => one.subnet_id) }],
    };
    const group = {
      ...{ id, name: 'nodes', folder_id: FOLDER, cluster_id: row['cluster_id'], instance_template: [template] },
      ...{ allocation_policy: [{ location }], scale_policy: [{ fixed_scale: [{ size: 2 }] }] },
    };
    cloud.writeText('a.tfstate', stateText({ 'yandex_kubernetes_node_group.nodes': group }));
    const run = (line: string) => cloud.run(`${line} --from-terraform a.tfstate`.split(' '));
    for (const line of [
      'import --no-short',
      `import --no-short --live --provider yandex --folder ${FOLDER} --credential sandbox`,
    ]) {
      const { stdout, stderr } = await run(line);
      expect(flat(stdout), stderr).toMatch(
        new RegExp(`locations:.*ru-central1-b,? subnet_id: ${subnetId(cloud, 'b')}`),
      );
    }
    expectExit(await run('drift --credential sandbox'), 0);
    await moveByHand(cloud);
    expectExit(await run('drift --credential sandbox'), 2);
  });
});

const IN_ONE_ZONE = edited(STEPS, { nodes: { locations: undefined, ...at('a')[0] } });

test('one location is the same as zone_id with its subnet', async () => {
  const cloud = await openServices(IN_ONE_ZONE, FAST);
  declareServices(cloud, edited(STEPS, { nodes: { locations: at('a') } }));
  expect(await changes(cloud)).toEqual({});
  await settled(cloud);
});

test('the default zone is not added to locations', async () => {
  const cloud = await openYcWithKnobs(FAST);
  declareServices(cloud, STEPS);
  cloud.writeText('playbook.yaml', cloud.readText('playbook.yaml').replace('"stack"', '"zone": "ru-central1-d", $&'));
  expect(await changes(cloud)).toMatchObject({ nodes: 'create' });
});

test('fixed_size counts the nodes of all zones in the price', async () => {
  const cloud = await openYcWithKnobs(FAST);
  const priceOf = async (steps: Steps) => {
    declareServices(cloud, steps);
    const plan = JSON.parse((await cloud.run(['plan', 'playbook.yaml', '--format', 'json'])).stdout);
    return plan.steps.find(({ address }: { address: string }) => address === 'nodes').price;
  };
  const price = await priceOf(STEPS);
  expect(JSON.stringify(price)).toMatch(/[1-9]/);
  expect(price).toEqual(await priceOf(IN_ONE_ZONE));
});

test.each([
  [{ fixed_size: undefined, auto_scale: { min: 1, max: 2, initial: 1 } }, 'lies in one zone'],
  [{ zone_id: zoneOf('a') }, '"zone_id" and "locations" are both given'],
  [{ subnet_dependency: 'a' }, '"subnet_dependency" and "locations" are both given'],
  [{ locations: [...at('a'), { zone_id: zoneOf('a'), subnet_dependency: 'sub' }] }, 'stands twice'],
  [{ locations: [{ zone_id: zoneOf('a'), subnet_dependency: 'b' }] }, 'b is in ru-central1-b'],
  [{ locations: [{ zone_id: zoneOf('a') }] }, 'needs exactly one of'],
  [{ locations: [] }, 'locations'],
])('%j gets one error', async (nodes, detail) => {
  const cloud = await openYcWithKnobs(FAST);
  declareServices(cloud, edited(STEPS, { nodes }));
  const { stderr } = await cloud.run(['plan', 'playbook.yaml']);
  expect(flat(stderr)).toContain(detail);
  expect(stderr.match(/error\[/g)).toHaveLength(1);
});

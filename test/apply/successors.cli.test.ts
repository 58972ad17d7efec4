import { describe, expect, it } from 'vitest';
import { type Cloud, expectExit, ORG, openCloudInside, type Planned, SEED, stepAt } from '../support/cloud/google.ts';
import { google, type Step } from '../support/cloud/playbooks.ts';
import { applySteps, PROJECT } from '../support/cloud/resources.ts';

const HOUR = 3_600_000;

async function given(steps: readonly Step[], elapsed = () => 0): Promise<Cloud> {
  const cloud = await openCloudInside({
    operationPolls: 0,
    seed: { ...SEED, projects: [{ projectId: 'acme-logs', parent: ORG }] },
    knobs: { strictWorkloads: true },
    clock: { now: () => Date.now() + elapsed(), sleep: async () => {} },
  });
  await applySteps(cloud, steps);
  return cloud;
}

function declareAfresh(cloud: Cloud, steps: readonly Step[]): Cloud {
  cloud.write({ steps, defaults: { stack: 'prod', poll: { interval_ms: 1 } } });
  cloud.resetRequests();
  return cloud;
}

const edited = async (before: readonly Step[], after: readonly Step[]) => declareAfresh(await given(before), after);
const methodsOf = (cloud: Cloud) => cloud.writes.map((write) => write.split(' ')[0]);
const found = (plan: Planned['plan'], code: string) =>
  plan.steps.flatMap(({ diagnostics }) => diagnostics.filter((one) => one.code === code));

const network = google('network', 'compute.networks.ensure', { name: `${PROJECT}/global/networks/main` });

it('does not replace a subnet by one with the range of another step', async () => {
  const subnet = (name: string, ipCidrRange: string) =>
    google(name, 'compute.subnetworks.ensure', {
      name: `${PROJECT}/regions/europe-west1/subnetworks/${name}`,
      network: '{{ steps.network.resource.selfLink }}',
      ipCidrRange,
    });
  const withApp = (range: string) => [network, subnet('app', range), subnet('db', '10.2.0.0/24')];
  const cloud = await edited(withApp('10.1.0.0/24'), withApp('10.2.0.0/25'));
  expect(stepAt((await cloud.plan('--replace', 'app')).plan, 'app')).toMatchObject({
    change: 'blocked',
    diagnostics: [{ code: 'CONFLICT', detail: expect.stringContaining("can't overlap") }],
  });
  declareAfresh(cloud, withApp('10.3.0.0/24'));
  await cloud.applied('--replace', 'app');
});

describe('a tag binding', () => {
  const key = (name: string) => google(name, 'cloudresourcemanager.tagKeys.ensure', { parent: ORG, shortName: name });
  const value = (name: string, of = 'stage') =>
    google(name, 'cloudresourcemanager.tagValues.ensure', {
      parent: `{{ steps.${of}.resource.name }}`,
      shortName: name,
    });
  const binding = (input: Record<string, string>) =>
    google('tag', 'cloudresourcemanager.tagBindings.ensure', {
      parent: `//cloudresourcemanager.googleapis.com/${PROJECT}`,
      ...input,
    });
  const to = (step: string) => binding({ tagValue: `{{ steps.${step}.resource.name }}` });
  const TAGS = [key('stage'), key('team'), value('trial'), value('live'), value('web', 'team')];

  it('makes way for another value of its key only under --prune', async () => {
    const cloud = await edited([...TAGS, to('trial')], [...TAGS, to('live')]);
    const refused = await cloud.converge();
    expect(stepAt(refused.report, 'tag').diagnostics).toMatchObject([
      { code: 'CONFLICT', detail: expect.stringContaining('one value of a tag key') },
      { code: 'REQUEST_REFUSED' },
    ]);
    expect(methodsOf(cloud)).toEqual(['POST']);
    cloud.resetRequests();
    expect(found((await cloud.plan('--prune')).plan, 'DELETES_FIRST')).toMatchObject([{ address: 'tag' }]);
    await cloud.applied('--prune');
    expect(methodsOf(cloud)).toEqual(['DELETE', 'POST']);
  });

  it('makes way once the new value is created', async () => {
    const cloud = await edited([...TAGS, to('trial')], [...TAGS, value('new'), to('new')]);
    await cloud.applied('--prune');
    expect(methodsOf(cloud)).toEqual(['POST', 'DELETE', 'POST']);
  });

  it('stays until a value of another key is bound', async () => {
    const cloud = await edited([...TAGS, to('trial')], [...TAGS, to('web')]);
    await cloud.applied('--prune');
    expect(methodsOf(cloud)).toEqual(['POST', 'DELETE']);
  });

  it.each(['tagValue', 'tagValueNamespacedName'])('reads the key of a value that only %s names', async (field) => {
    const cloud = await given(TAGS);
    const tag = (name: string) =>
      Object.values(cloud.state.resources).find(({ shortName }) => shortName === name) ?? {};
    await applySteps(cloud, [binding({ tagValue: String(tag('trial')['name']) })], { stack: 'app' });
    const next = binding({ [field]: String(tag('live')[field === 'tagValue' ? 'name' : 'namespacedName']) });
    cloud.write({ steps: [next], defaults: { stack: 'app' } });
    expect(found((await cloud.plan('--prune')).plan, 'DELETES_FIRST')).toHaveLength(1);
  });
});

describe('a part of another resource', () => {
  const router = (name: string) =>
    google('router', 'compute.routers.ensure', { project: 'acme-logs', region: 'us-west2', name, network: 'main' });
  const nat = (name: string) =>
    google('nat', 'compute.routers.nats.ensure', {
      project: 'acme-logs',
      region: 'us-west2',
      router: '{{ steps.router.resource.name }}',
      name,
      natIpAllocateOption: 'AUTO_ONLY',
      sourceSubnetworkIpRangesToNat: 'ALL_SUBNETWORKS_ALL_IP_RANGES',
    });
  const policy = (name: string) => google(name, 'compute.firewallPolicies.ensure', { project: 'acme-logs', name });
  const association = (name: string) =>
    google('association', 'compute.firewallPolicies.associations.ensure', {
      policy: `${PROJECT}/global/firewallPolicies/${name}`,
      name: 'main',
      attachmentTarget: `${PROJECT}/global/networks/main`,
    });
  const peer = google('peer', 'compute.networks.ensure', { name: `${PROJECT}/global/networks/peer` });
  const peering = (name: string) =>
    google('peering', 'compute.networks.peerings.ensure', {
      from: `${PROJECT}/global/networks/main`,
      name,
      network: `${PROJECT}/global/networks/peer`,
    });

  it.each([
    ['a NAT gateway', (name: string) => [router('egress'), nat(name)]],
    ['the NAT gateway of another router', (name: string) => [router(name), nat('all')]],
    ['an association', (name: string) => [policy('old'), policy('new'), association(name)]],
    ['a peering', (name: string) => [peer, peering(name)]],
  ])('%s is refused beside the old one, which a prune deletes first', async (_, steps) => {
    const cloud = await edited([network, ...steps('old')], [network, ...steps('new')]);
    expect(found((await cloud.plan('--prune')).plan, 'DELETES_FIRST')).toHaveLength(1);
    expect((await cloud.converge()).report.diagnostics).toMatchObject([{ code: 'PREDECESSOR_STAYS' }]);
    await cloud.applied('--prune');
    expect((await cloud.plan()).plan.undeclared).toEqual([]);
  });
});

describe('data', () => {
  const cache = (name: string, step = name) =>
    google(
      step,
      'redis.instances.ensure',
      { name: `${PROJECT}/locations/us-west2/instances/${name}`, memorySizeGb: 1, reservedIpRange: '10.9.0.0/29' },
      { protect: false },
    );

  it('is never deleted first, and stays when its successor is refused', async () => {
    const cloud = await edited([cache('old')], [cache('new')]);
    expect(found((await cloud.plan()).plan, 'CONFLICT')[0]?.hint).toContain('save the data');
    const { plan } = await cloud.plan('--prune');
    expect(found(plan, 'DELETES_FIRST')).toEqual([]);
    expect(found(plan, 'CONFLICT')[0]?.detail).toContain('not deleted first, because it holds data');
    await cloud.converge('--prune');
    expect(methodsOf(cloud)).toEqual(['POST']);
  });

  it('is named by the hint after a refused create', async () => {
    const cloud = await edited([cache('old', 'cache')], [cache('new', 'cache')]);
    expect((await cloud.converge('--prune')).report.diagnostics[0]?.hint).toContain('That deletes the data in');
  });

  it('is not deleted first as the user of a subnet, and the hint deletes both', async () => {
    const steps = (name: string) => [
      network,
      google('subnet', 'compute.subnetworks.ensure', {
        name: `${PROJECT}/regions/us-west2/subnetworks/${name}`,
        network: 'main',
        ipCidrRange: '10.0.0.0/24',
      }),
      google(
        'machine',
        'compute.instances.ensure',
        {
          name: `${PROJECT}/zones/us-west2-a/instances/${name}`,
          machineType: 'zones/us-west2-a/machineTypes/e2-small',
          disks: [{ boot: true, autoDelete: true, initializeParams: { diskSizeGb: 10 } }],
          networkInterfaces: [{ subnetwork: '{{ steps.subnet.resource.selfLink }}' }],
        },
        { protect: false },
      ),
    ];
    const cloud = await edited(steps('old'), steps('new'));
    const [warning] = found((await cloud.plan('--prune')).plan, 'CONFLICT');
    expect(warning?.detail).toContain('instances/old holds data');
    await cloud.converge('--prune');
    expect(methodsOf(cloud)).toEqual(['POST']);
    const alone = await cloud.run((/infra (plan .*)/.exec(warning?.hint ?? '')?.[1] ?? '').split(' '));
    expectExit(await cloud.run((/infra (apply .*)/.exec(alone.stdout)?.[1] ?? '').split(' ')), 0);
    await cloud.applied('--prune');
  });
});

describe('a managed certificate', () => {
  const certificate = (name: string, step = 'certificate', domain = `${name}.acme.example`) =>
    google(step, 'compute.sslCertificates.ensure', {
      name: `${PROJECT}/global/sslCertificates/${name}`,
      type: 'MANAGED',
      managed: { domains: [domain] },
    });
  const proxy = (...steps: string[]) =>
    google('proxy', 'compute.targetHttpsProxies.ensure', {
      name: `${PROJECT}/global/targetHttpsProxies/site`,
      sslCertificates: steps.map((step) => `{{ steps.${step}.resource.selfLink }}`),
    });
  const BEFORE = [certificate('old'), proxy('certificate')];
  const OLD = `google:compute:sslCertificates:${PROJECT}/global/sslCertificates/old`;
  const warnings = async (cloud: Cloud, ...flags: string[]) =>
    found((await cloud.plan(...flags)).plan, 'SUCCESSOR_NOT_READY');
  const hint = expect.stringContaining('list both certificates');

  it.each(['certificate', 'renamed'])(
    'warns before it is deleted or leaves its proxy for that of step %s',
    async (step) => {
      const cloud = await edited(BEFORE, [certificate('new', step), proxy(step)]);
      expect(await warnings(cloud, '--prune')).toMatchObject([{ address: OLD, hint }]);
      expect(await warnings(cloud)).toMatchObject([{ address: 'proxy', hint }]);
    },
  );

  it('goes without a warning once the listed successor is active', async () => {
    let elapsed = 0;
    const cloud = await given(BEFORE, () => elapsed);
    const next = certificate('new', 'next');
    declareAfresh(cloud, [certificate('old'), next, proxy('certificate', 'next')]);
    expect(await warnings(cloud, '--prune')).toEqual([]);
    await cloud.applied('--prune');
    declareAfresh(cloud, [next, proxy('next')]);
    expect(await warnings(cloud, '--prune')).toHaveLength(1);
    elapsed = HOUR;
    expect(await warnings(cloud, '--prune')).toEqual([]);
  });

  it('is no predecessor of an unrelated certificate', async () => {
    expect(await warnings(await edited([certificate('old')], [certificate('new', 'other')]), '--prune')).toEqual([]);
  });

  it('is no predecessor of the certificate of another domain in its loop', async () => {
    const sites = (...names: string[]) => [
      { ...certificate('{{ iter.site }}'), loop: { in: names, iterator: 'site' } },
    ];
    expect(await warnings(await edited(sites('staging', 'www'), sites('www')), '--prune')).toEqual([]);
  });

  it.each([[[]], [['--replace', 'certificate']]])('with a new domain under %j advises listing both', async (flags) => {
    const cloud = await edited(BEFORE, [certificate('old', 'certificate', 'api.acme.example'), proxy('certificate')]);
    const { change, diagnostics } = stepAt((await cloud.plan(...flags)).plan, 'certificate');
    expect(change).toBe('blocked');
    expect(diagnostics).toContainEqual(expect.objectContaining({ hint }));
    expect(diagnostics.filter((one) => one.hint?.includes('--prune'))).toEqual([]);
  });
});

describe('a resource whose successor the strict emulator refuses', () => {
  const REGION = `${PROJECT}/regions/europe-west1`;
  const subnet = google('subnet', 'compute.subnetworks.ensure', {
    name: `${REGION}/subnetworks/apps`,
    network: `${PROJECT}/global/networks/main`,
    ipCidrRange: '10.0.0.0/24',
  });
  const router = google('router', 'compute.routers.ensure', {
    name: `${REGION}/routers/main`,
    network: `${PROJECT}/global/networks/main`,
  });
  const nat = (id: string) =>
    google('it', 'compute.routers.nats.ensure', {
      name: `${REGION}/routers/main/nats/${id}`,
      natIpAllocateOption: 'AUTO_ONLY',
      sourceSubnetworkIpRangesToNat: 'LIST_OF_SUBNETWORKS',
      subnetworks: [{ name: `${REGION}/subnetworks/apps`, sourceIpRangesToNat: ['ALL_IP_RANGES'] }],
    });
  const host = (id: string) => google(id, 'compute.sharedVpcHosts.ensure', { project: `acme-${id}` });
  const guest = (id: string) =>
    google('it', 'compute.sharedVpcServiceProjects.ensure', { host_project: `acme-${id}`, project: 'acme-logs' });

  it.each([
    ["a subnet's NAT gateway", [network, subnet, router], nat],
    ["a service project's host", [host('old'), host('new')], guest],
  ])('goes first under --prune: %s', async (_, others, step) => {
    const projects = ['logs', 'old', 'new'].map((id) => ({ projectId: `acme-${id}`, parent: ORG }));
    const cloud = await openCloudInside({ seed: { ...SEED, projects }, knobs: { strictWorkloads: true } });
    await applySteps(cloud, [...others, step('old')]);
    const { report } = await declareAfresh(cloud, [...others, step('new')]).converge();
    expect(stepAt(report, 'it').diagnostics).toMatchObject([{ code: 'CONFLICT' }, { code: 'REQUEST_REFUSED' }]);
    await cloud.applied('--prune');
  });
});

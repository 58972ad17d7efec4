import { describe, expect, it } from 'vitest';
import { ORG, openCloudInside, SEED, stepAt } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, PROJECT } from '../../../../support/cloud/resources.ts';
import { declareAfresh, edited, found, network } from '../../../../support/scenes/successors.ts';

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
    expect((await cloud.converge('--no-prune')).report.diagnostics).toMatchObject([{ code: 'PREDECESSOR_STAYS' }]);
    await cloud.applied('--prune');
    expect((await cloud.plan()).plan.undeclared).toEqual([]);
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
    const { report } = await declareAfresh(cloud, [...others, step('new')]).converge('--no-prune');
    expect(stepAt(report, 'it').diagnostics).toMatchObject([{ code: 'CONFLICT' }, { code: 'REQUEST_REFUSED' }]);
    await cloud.applied('--prune');
  });
});

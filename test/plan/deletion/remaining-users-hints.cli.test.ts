import { expect, it } from 'vitest';
import { type Cloud, expectExit } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { openProjectWith, PROJECT } from '../../support/cloud/resources.ts';

const NETWORK = `${PROJECT}/global/networks/web`;
const network = google('network', 'compute.networks.ensure', { name: NETWORK, autoCreateSubnetworks: false });
const subnetName = (number: number) => `${PROJECT}/regions/europe-west1/subnetworks/web-${number}`;
const subnet = (number: number) =>
  google('subnet', 'compute.subnetworks.ensure', {
    name: subnetName(number),
    network: NETWORK,
    ipCidrRange: `10.${number}.0.0/24`,
  });

function machine(subnetwork: string, keys = {}, machineType = 'e2-small') {
  const disks = [{ initializeParams: { sourceImage: 'projects/debian-cloud/global/images/family/debian-12' } }];
  const name = `${PROJECT}/zones/europe-west1-b/instances/web`;
  const input = { name, machineType, disks, networkInterfaces: [{ subnetwork }] };
  return google('machine', 'compute.instances.ensure', input, keys);
}

const open = () => openProjectWith([network, subnet(1), machine(subnetName(1))]);
const planText = async (cloud: Cloud) =>
  (await cloud.run(['plan', 'playbook.yaml', '--prune'])).stdout.replace(/\s+/g, ' ');

it.each(['{{ steps.subnet.resource.selfLink }}', subnetName(2)])(
  'the printed edit moves a machine to its renamed subnet in one apply: %s',
  async (link) => {
    const cloud = await open();
    cloud.declare([network, subnet(2), machine(link)]);
    const text = await planText(cloud);
    expect(text).toContain('Follow the hint of machine');
    expect(text).not.toMatch(/apply that/i);
    const [, key = ''] = /hint: Write (\w+): true beside/.exec(text) ?? [];
    cloud.declare([network, subnet(2), machine(link, { [key]: true })]);
    await cloud.applied('--prune');
    expect(cloud.writes.at(-1)).toMatch(/^DELETE .*web-1$/);
    expectExit(await cloud.plan('--prune', '--detailed-exitcode'), 0);
  },
);

it('does not send the reader to a blocked edit that keeps the subnet', async () => {
  const cloud = await open();
  cloud.declare([network, machine(subnetName(1), {}, 'e2-medium')]);
  expect(await planText(cloud)).toMatch(/allow_restart.*elsewhere or remove it/);
});

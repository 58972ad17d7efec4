import { expect, it } from 'vitest';
import { TOKEN } from '../../../support/cloud/google.ts';
import { google } from '../../../support/cloud/playbooks.ts';
import { applyAsAdmin, openAs, preflight, UNPAID } from './support/preflight.ts';

const network = google('network', 'compute.networks.ensure', { project: 'acme-web', name: 'main' });
const RULE = { project: 'acme-web', name: 'ssh' };
const rule = (range: string) =>
  google('it', 'compute.firewalls.ensure', {
    ...RULE,
    network: 'main',
    sourceRanges: [range],
    allowed: [{ IPProtocol: 'tcp' }],
  });
const zone = google('zone', 'dns.managedZones.ensure', { project: 'acme-web', name: 'main', dnsName: 'acme.example.' });
const RECORD = { project: 'acme-web', zone: 'main', name: 'www.acme.example.', type: 'A' };
const record = (ttl: number) =>
  google('it', 'dns.managedZones.rrsets.ensure', { ...RECORD, ttl, rrdatas: ['192.0.2.1'] });

it.each([
  ['compute.networks.updatePolicy', 'update', [network, rule('10.0.0.0/16')], rule('10.1.0.0/16')],
  [
    'compute.networks.updatePolicy',
    'delete',
    [network, rule('10.0.0.0/16')],
    google('it', 'compute.firewalls.delete', RULE),
  ],
  ['dns.changes.create', 'update', [zone, record(60)], record(300)],
  ['dns.changes.create', 'delete', [zone, record(60)], google('it', 'dns.managedZones.rrsets.delete', RECORD)],
])('%s is also needed for the %s', async (permission, change, before, step) => {
  const cloud = await openAs({ lacks: [permission] }, UNPAID);
  await applyAsAdmin(cloud, before);
  const { plan } = await preflight(cloud, [step], '--no-prune');
  expect(plan.steps).toMatchObject([{ change, preflight: { answer: 'no', missing: [permission] } }]);
  const [call] = plan.steps[0]?.would_call ?? [];
  const { method, url, body } = call as { method: string; url: string; body?: object };
  const headers = { authorization: `Bearer ${TOKEN}` };
  const refused = await fetch(url, { method, headers, body: body ? JSON.stringify(body) : null });
  expect([refused.status, await refused.text()]).toEqual([403, expect.stringContaining(permission)]);
});

it("a boot disk's growth needs the disk's permission, and not the machine's", async () => {
  const machine = (diskSizeGb: number) =>
    google('it', 'compute.instances.ensure', {
      name: 'projects/acme-web/zones/europe-west1-b/instances/web',
      machineType: 'e2-small',
      disks: [
        { initializeParams: { sourceImage: 'projects/debian-cloud/global/images/family/debian-12', diskSizeGb } },
      ],
      networkInterfaces: [{ network: 'main' }],
    });
  const cloud = await openAs({ lacks: ['compute.disks.resize', 'compute.instances.update'] });
  await applyAsAdmin(cloud, [network, machine(20)]);
  const { first } = await preflight(cloud, [machine(50)]);
  expect(first).toMatchObject({ answer: 'no', missing: ['compute.disks.resize'] });
});

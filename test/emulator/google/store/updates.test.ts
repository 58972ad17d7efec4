// The requests are those that Terraform's provider sends for an edit, and the results those that it expects of Google.
import { describe, expect, test } from 'vitest';
import { PEOPLED, startEmulator } from '../support.ts';

const P = 'projects/acme-web';
const ROOTS = {
  compute: `compute/v1/${P}`,
  container: `v1/${P}/locations/europe-west1-b`,
  run: `v2/${P}/locations/europe-west1`,
  sqladmin: `v1/${P}`,
};

/** `api('sqladmin', 'POST instances', body)` gives the response's JSON. */
async function open() {
  const { emulator } = await startEmulator({ seed: PEOPLED, operationPolls: 0, knobs: { strictWorkloads: true } });
  return async (service: keyof typeof ROOTS, line: string, body?: object) => {
    const [method = '', path] = line.split(' ');
    const headers = { authorization: 'Bearer a-token', 'x-forwarded-host': `${service}.googleapis.com` };
    const sent = { method, headers, body: body ? JSON.stringify(body) : null };
    return JSON.parse(await (await fetch(`${emulator.url}/${ROOTS[service]}/${path}`, sent)).text());
  };
}

test("a PUT of an instance's settings replaces them, and keeps the version, the collation and the address", async () => {
  const api = await open();
  const settings = { tier: 'db-custom-1-3840', collation: 'C', userLabels: { team: 'web' } };
  await api('sqladmin', 'POST instances', { name: 'db', databaseVersion: 'POSTGRES_15', settings });
  const { ipAddresses } = await api('sqladmin', 'GET instances/db');
  await api('sqladmin', 'PUT instances/db', { settings: { tier: 'db-custom-2-7680' } });
  const instance = await api('sqladmin', 'GET instances/db');
  expect(instance).toMatchObject({
    databaseVersion: 'POSTGRES_15',
    ipAddresses,
    settings: { tier: 'db-custom-2-7680', collation: 'C' },
  });
  expect(instance.settings).not.toHaveProperty('userLabels');
});

test.each(['services', 'workerPools'])('a PATCH of Cloud Run %s without a mask removes what it lacks', async (kind) => {
  const api = await open();
  const containers = [{ image: 'api:1' }];
  const template = { containers, vpcAccess: { connector: 'c' } };
  await api('run', `POST ${kind}?${kind.slice(0, -1)}Id=api`, { template, description: 'old' });
  await api('run', `PATCH ${kind}/api?updateMask=description`, { description: 'new' });
  const { uid, ...masked } = await api('run', `GET ${kind}/api`);
  expect(masked).toMatchObject({ template, description: 'new' });
  await api('run', `PATCH ${kind}/api`, { template: { containers } });
  const whole = await api('run', `GET ${kind}/api`);
  expect([whole.uid, whole.description, whole.template.vpcAccess]).toEqual([uid, undefined, undefined]);
});

test("a pool's new size is in the list of its zone's groups", async () => {
  const api = await open();
  await api('container', 'POST clusters', { cluster: { name: 'c', nodePools: [{ name: 'p', initialNodeCount: 1 }] } });
  const sizeAfter = async (body: object) => {
    await api('container', 'POST clusters/c/nodePools/p:setSize', body);
    return (await api('compute', 'GET zones/europe-west1-b/instanceGroupManagers')).items[0].targetSize;
  };
  expect([await sizeAfter({ nodeCount: 3 }), await sizeAfter({})]).toEqual([3, 0]);
});

test("a cluster update sets Autopilot's policy", async () => {
  const api = await open();
  const clusterPolicyConfig = { noSystemMutation: true };
  await api('container', 'POST clusters', { cluster: { name: 'c', autopilot: { enabled: true } } });
  await api('container', 'PUT clusters/c', { update: { desiredAutopilotClusterPolicyConfig: clusterPolicyConfig } });
  expect((await api('container', 'GET clusters/c')).autopilot).toEqual({ enabled: true, clusterPolicyConfig });
});

describe('Compute', () => {
  test('a PATCH changes the rules of a regional security policy', async () => {
    const api = await open();
    const policies = 'regions/europe-west1/securityPolicies';
    await api('compute', `POST ${policies}`, { name: 'edge' });
    await api('compute', `PATCH ${policies}/edge?updateMask=rules`, { rules: [{ priority: 1, action: 'allow' }] });
    expect((await api('compute', `GET ${policies}/edge`)).rules[0]).toEqual({ priority: 1, action: 'allow' });
  });

  test('setPrivateIpGoogleAccess with an empty body turns the access off', async () => {
    const api = await open();
    const subnets = 'regions/europe-west1/subnetworks';
    await api('compute', `POST ${subnets}`, { name: 'apps', privateIpGoogleAccess: true });
    await api('compute', `POST ${subnets}/apps/setPrivateIpGoogleAccess`, {});
    expect(await api('compute', `GET ${subnets}/apps`)).toMatchObject({ privateIpGoogleAccess: false });
  });

  test('any other setter with an empty body clears its field', async () => {
    const api = await open();
    await api('compute', 'POST global/targetSslProxies', { name: 'edge', sslPolicy: 'global/sslPolicies/modern' });
    await api('compute', 'POST global/targetSslProxies/edge/setSslPolicy', {});
    const { name, sslPolicy } = await api('compute', 'GET global/targetSslProxies/edge');
    expect([name, sslPolicy]).toEqual(['edge', undefined]);
  });

  test('a disk has the image that its family had at the create', async () => {
    const api = await open();
    const disks = 'zones/europe-west1-b/disks';
    await api('compute', 'POST global/images', { name: 'one', family: 'web' });
    await api('compute', `POST ${disks}`, { name: 'own', sourceImage: 'global/images/family/web' });
    await api('compute', 'POST global/images', { name: 'two', family: 'web' });
    await api('compute', `POST ${disks}/own/resize`, { sizeGb: '20' });
    const sourceImage = 'projects/debian-cloud/global/images/family/debian-12';
    await api('compute', `POST ${disks}`, { name: 'public', sourceImage });
    expect((await api('compute', `GET ${disks}`)).items).toMatchObject([
      { sizeGb: '20', sourceImage: expect.stringMatching(/acme-web\/global\/images\/one$/) },
      { sourceImage: expect.stringMatching(/debian-cloud\/global\/images\/debian-12-v\d+$/) },
    ]);
  });
});

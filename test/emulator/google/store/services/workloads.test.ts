import { describe, expect, test } from 'vitest';
import type { GoogleEmulatorOptions } from '../../../../../src/emulator/google/server.ts';
import { PEOPLED, startEmulator } from '../../support.ts';

const P = 'projects/acme-web';
const LINK = `https://www.googleapis.com/compute/v1/${P}`;
const STRICT = { knobs: { strictWorkloads: true } };

/** One function for each service: `sql('POST instances', body)` gives the answer's JSON. */
async function open(options: GoogleEmulatorOptions = {}) {
  const { emulator } = await startEmulator({ seed: PEOPLED, operationPolls: 0, ...options });
  const api = (service: string, base: string) => async (line: string, body?: object) => {
    const [method = '', path] = line.split(' ');
    const headers = { authorization: 'Bearer a-token', 'x-forwarded-host': `${service}.googleapis.com` };
    const response = await fetch(`${emulator.url}/${base}/${path}`, {
      method,
      headers,
      body: body ? JSON.stringify(body) : null,
    });
    return JSON.parse(await response.text());
  };
  return {
    sql: api('sqladmin', `v1/${P}`),
    run: api('run', `v2/${P}/locations/europe-west1`),
    gke: api('container', `v1/${P}/locations/europe-west1-b`),
    redis: api('redis', `v1/${P}/locations/europe-west1`),
    compute: api('compute', `compute/v1/${P}`),
    dns: api('dns', `dns/v1/${P}`),
    bigquery: api('bigquery', `bigquery/v2/${P}`),
    monitoring: api('monitoring', `v3/${P}`),
    access: api('accesscontextmanager', 'v1'),
  };
}

const refused = (words: string) => ({ error: expect.objectContaining({ message: expect.stringContaining(words) }) });

describe('Cloud SQL', () => {
  test('an instance runs one operation at a time, and an abandoned one ends', async () => {
    const { sql } = await open({ operationPolls: 1 });
    await sql('POST instances/a/databases', { name: 'one' });
    expect(await sql('POST instances/b/databases', { name: 'one' })).toMatchObject({ status: 'RUNNING' });
    const addUser = () => sql('POST instances/a/users', { name: 'app' });
    expect((await addUser()).error).toMatchObject({ code: 409, errors: [{ reason: 'operationInProgress' }] });
    expect(await addUser()).toMatchObject({ status: 'RUNNING' });
  });

  test('an instance gets an address, and keeps its region, its disk and its guard', async () => {
    const { sql } = await open();
    const settings = { dataDiskSizeGb: 20, storageAutoResize: false, deletionProtectionEnabled: true };
    await sql('POST instances', { name: 'a', region: 'europe-west1', settings });
    expect(await sql('PATCH instances/a', { region: 'us-east1' })).toEqual(refused('region'));
    expect(await sql('PATCH instances/a', { settings: { dataDiskSizeGb: 10 } })).toEqual(refused('decrease'));
    expect(await sql('DELETE instances/a')).toEqual(refused('protected'));
    expect(await sql('GET instances/a')).toMatchObject({
      connectionName: 'acme-web:europe-west1:a',
      ipAddresses: [{ type: 'PRIMARY', ipAddress: '203.0.113.10' }],
      settings: { ...settings, dataDiskSizeGb: '20' },
    });
  });

  test('a user is updated and deleted through the query, and no password is answered', async () => {
    const { sql } = await open();
    await sql('POST instances/a/users', { name: 'app', password: 'one' });
    expect(await sql('PUT instances/a/users?name=app', { password: 'two' })).toMatchObject({ status: 'DONE' });
    expect(await sql('GET instances/a/users/app')).toEqual({ name: 'app', instance: 'a', project: 'acme-web' });
    await sql('DELETE instances/a/users?name=app');
    expect(await sql('GET instances/a/users')).toEqual({});
  });

  test('a private address needs the connection only with strictWorkloads', async () => {
    const instance = { name: 'a', settings: { ipConfiguration: { privateNetwork: `${P}/global/networks/n` } } };
    expect(await (await open()).sql('POST instances', instance)).toMatchObject({ status: 'DONE' });
    expect(await (await open(STRICT)).sql('POST instances', instance)).toEqual(refused('private services'));
  });
});

test('Cloud Run fills a template in, and refuses a changed one under a used revision name', async () => {
  const { run } = await open(STRICT);
  const template = { revision: 'web-1', volumes: [{ name: 'cloudsql' }], containers: [{ image: 'a' }] };
  await run('POST services?serviceId=web', { template });
  expect((await run('GET services/web')).template.containers).toMatchObject([
    { ports: [{ containerPort: 8080 }], volumeMounts: [{ mountPath: '/cloudsql' }] },
  ]);
  expect(await run('PATCH services/web', { template: { ...template, timeout: '5s' } })).toEqual(
    refused('already exists'),
  );
});

describe('GKE', () => {
  test('a cluster answers short networks and full versions, and takes one field in an update', async () => {
    const { gke } = await open();
    await gke('POST clusters', {
      cluster: { name: 'c', network: `${P}/global/networks/n`, initialClusterVersion: '1.34' },
    });
    const update = { desiredReleaseChannel: { channel: 'STABLE' } };
    expect(await gke('PUT clusters/c', { update: { ...update, desiredMasterVersion: '1.35' } })).toEqual(
      refused('one field'),
    );
    expect(await gke('PUT clusters/c', { update: { desiredNetwork: 'm' } })).toEqual(refused('desiredNetwork'));
    await gke('PUT clusters/c', { update });
    expect(await gke('GET clusters/c')).toMatchObject({
      network: 'n',
      currentMasterVersion: '1.34.2-gke.1240000',
      releaseChannel: { channel: 'STABLE' },
    });
  });

  test.each([
    [undefined, { channel: 'REGULAR' }],
    [{ channel: 'UNSPECIFIED' }, {}],
  ])('a cluster that is created with the release channel %j has %j', async (releaseChannel, answer) => {
    const { gke } = await open();
    await gke('POST clusters', { cluster: { name: 'c', ...(releaseChannel && { releaseChannel }) } });
    expect((await gke('GET clusters/c')).releaseChannel).toEqual(answer);
  });

  test('a pool takes a flat update, and its instance group follows its size and its life', async () => {
    const { gke, compute } = await open();
    const pool = 'clusters/c/nodePools/p';
    const groups = () => compute('GET zones/europe-west1-b/instanceGroupManagers');
    await gke('POST clusters', { cluster: { name: 'c', nodePools: [{ name: 'p', initialNodeCount: 1 }] } });
    expect(await gke(`PUT ${pool}`, { labels: { a: '1' } })).toEqual(refused('labels'));
    await gke(`PUT ${pool}`, { machineType: 'e2-small', labels: { labels: { a: '1' } } });
    await gke(`POST ${pool}:setSize`, { nodeCount: 3 });
    const { nodePools } = await gke('GET clusters/c');
    expect(nodePools).toMatchObject([{ config: { machineType: 'e2-small', labels: { a: '1' } } }]);
    expect((await groups()).items).toMatchObject([{ targetSize: 3, selfLink: nodePools[0].instanceGroupUrls[0] }]);
    await gke('DELETE clusters/c');
    expect(await groups()).toEqual({});
  });
});

describe('Compute', () => {
  test('a machine changes its type while it is stopped, and takes its boot disk along', async () => {
    const { compute } = await open(STRICT);
    const vm = 'zones/z/instances/vm';
    await compute('POST zones/z/instances', {
      name: 'vm',
      disks: [{ autoDelete: true, initializeParams: { diskSizeGb: '20' } }],
    });
    const retype = () => compute(`POST ${vm}/setMachineType`, { machineType: 'zones/z/machineTypes/big' });
    expect(await retype()).toEqual(refused('stopped'));
    await compute(`POST ${vm}/stop`);
    await retype();
    await compute(`POST ${vm}/start`);
    await compute(`POST ${vm}/setTags`, { items: ['web'] });
    const machine = await compute(`GET ${vm}`);
    expect(machine).toMatchObject({
      status: 'RUNNING',
      machineType: `${LINK}/zones/z/machineTypes/big`,
      tags: { items: ['web'] },
    });
    expect(machine.disks[0]).not.toHaveProperty('initializeParams');
    expect(await compute('GET zones/z/disks/vm')).toMatchObject({ sizeGb: '20' });
    await compute(`DELETE ${vm}`);
    expect(await compute('GET zones/z/disks')).toEqual({});
  });

  test('a managed group gets its ports through its instance group, and stays while a backend uses that', async () => {
    const { compute } = await open(STRICT);
    const addBackend = () =>
      compute('POST global/backendServices', { name: 'b', backends: [{ group: 'zones/z/instanceGroups/g' }] });
    expect(await addBackend()).toEqual(refused('not found'));
    await compute('POST zones/z/instanceGroupManagers', { name: 'g' });
    await addBackend();
    const namedPorts = [{ name: 'http', port: 80 }];
    await compute('POST zones/z/instanceGroups/g/setNamedPorts', { namedPorts });
    expect(await compute('GET zones/z/instanceGroupManagers/g')).toMatchObject({ namedPorts });
    expect(await compute('DELETE zones/z/instanceGroupManagers/g')).toEqual(refused('being used'));
  });

  test('a forwarding rule answers its address as a number and its port as a range', async () => {
    const { compute } = await open();
    for (const name of ['a', 'b']) await compute('POST global/addresses', { name });
    await compute('POST global/forwardingRules', { name: 'r', IPAddress: 'global/addresses/b', portRange: '443' });
    expect(await compute('PATCH global/forwardingRules/r', { portRange: '80' })).toEqual(refused('portRange'));
    expect(await compute('GET global/forwardingRules/r')).toMatchObject({
      IPAddress: '203.0.113.11',
      portRange: '443-443',
    });
  });

  test('the setters of a global proxy have no `global` in their path', async () => {
    const { compute } = await open();
    await compute('POST global/targetHttpsProxies', { name: 'p' });
    await compute('POST targetHttpsProxies/p/setUrlMap', { urlMap: 'global/urlMaps/m' });
    expect(await compute('GET global/targetHttpsProxies/p')).toMatchObject({ urlMap: `${LINK}/global/urlMaps/m` });
  });

  test('Cloud Armor has a default rule, and changes rules by their own methods', async () => {
    const { compute } = await open(STRICT);
    const policy = 'global/securityPolicies/edge';
    await compute('POST global/securityPolicies', { name: 'edge' });
    expect(await compute(`PATCH ${policy}`, { rules: [] })).toEqual(refused('addRule'));
    await compute(`POST ${policy}/addRule`, { priority: 1, action: 'allow', description: 'old' });
    await compute(`POST ${policy}/patchRule?priority=1&updateMask=description`, { action: 'deny(403)' });
    expect((await compute(`GET ${policy}`)).rules).toEqual([
      { priority: 1, action: 'deny(403)' },
      expect.objectContaining({ priority: 2147483647 }),
    ]);
  });
});

test('a DNS name has a CNAME or other records, and a change swaps them', async () => {
  const { dns } = await open(STRICT);
  const [a, cname] = ['A', 'CNAME'].map((type) => ({ name: 'www.a.example.', type }));
  await dns('POST managedZones', { name: 'z', dnsName: 'a.example.' });
  await dns('POST managedZones/z/rrsets', a);
  expect(await dns('POST managedZones/z/rrsets', cname)).toEqual(refused('not both'));
  await dns('POST managedZones/z/changes', { deletions: [a], additions: [cname] });
  expect((await dns('GET managedZones/z/rrsets')).rrsets).toMatchObject([{ type: 'NS' }, { type: 'SOA' }, cname]);
  expect(await dns('DELETE managedZones/z')).toEqual(refused('not empty'));
});

test('BigQuery respells roles and types, and keeps the type of a column', async () => {
  const { bigquery } = await open();
  const dataset = {
    datasetReference: { datasetId: 'd' },
    location: 'eu',
    access: [{ role: 'roles/bigquery.dataViewer' }],
  };
  expect(await bigquery('POST datasets', dataset)).toMatchObject({ location: 'EU', access: [{ role: 'READER' }] });
  const table = (type: string) => ({ tableReference: { tableId: 't' }, schema: { fields: [{ name: 'id', type }] } });
  expect(await bigquery('POST datasets/d/tables', table('INT64'))).toMatchObject(table('INTEGER'));
  expect(await bigquery('PATCH datasets/d/tables/t', table('STRING'))).toEqual(refused('changed type'));
});

test('Cloud SQL and Redis get different private addresses', async () => {
  const { sql, redis } = await open();
  const settings = { ipConfiguration: { ipv4Enabled: false, privateNetwork: `${P}/global/networks/main` } };
  await sql('POST instances', { name: 'a', settings });
  await redis('POST instances?instanceId=r', { tier: 'BASIC' });
  expect(await sql('GET instances/a')).toMatchObject({ ipAddresses: [{ ipAddress: '10.64.0.3' }] });
  expect(await redis('GET instances/r')).toMatchObject({ host: '10.64.0.4' });
});

test('an internal address, a forwarding rule and a machine get addresses of their subnet', async () => {
  const { compute } = await open();
  const [region, zone] = ['regions/europe-west1', 'zones/europe-west1-b'];
  const subnetwork = `${region}/subnetworks/apps`;
  await compute(`POST ${region}/subnetworks`, { name: 'apps', ipCidrRange: '172.16.4.64/26' });
  await compute(`POST ${region}/addresses`, { name: 'a', addressType: 'INTERNAL', subnetwork });
  await compute(`POST ${region}/forwardingRules`, { name: 'r', loadBalancingScheme: 'INTERNAL', subnetwork });
  await compute(`POST ${zone}/instances`, { name: 'm', networkInterfaces: [{ subnetwork: `${LINK}/${subnetwork}` }] });
  expect(await compute(`GET ${region}/addresses/a`)).toMatchObject({ address: '172.16.4.66' });
  expect(await compute(`GET ${region}/forwardingRules/r`)).toMatchObject({ IPAddress: '172.16.4.67' });
  expect(await compute(`GET ${zone}/instances/m`)).toMatchObject({ networkInterfaces: [{ networkIP: '172.16.4.68' }] });
});

test('Redis keeps its tier, and upgrades by a method', async () => {
  const { redis } = await open(STRICT);
  await redis('POST instances?instanceId=r', { tier: 'BASIC' });
  expect(await redis('PATCH instances/r?updateMask=tier', { tier: 'STANDARD_HA' })).toEqual(refused('tier'));
  await redis('POST instances/r:upgrade', { redisVersion: 'REDIS_7_2' });
  expect(await redis('GET instances/r')).toMatchObject({ redisVersion: 'REDIS_7_2', host: '10.64.0.3' });
});

test('Monitoring names conditions, hides tokens and keeps a channel that is in use', async () => {
  const { monitoring } = await open(STRICT);
  const channel = await monitoring('POST notificationChannels', { labels: { auth_token: 'made-up-1234' } });
  expect(channel.labels).toEqual({ auth_token: '********1234' });
  const policy = await monitoring('POST alertPolicies', {
    enabled: false,
    conditions: [{}],
    notificationChannels: [channel.name],
  });
  expect(policy).toMatchObject({ enabled: false, conditions: [{ name: expect.stringContaining(policy.name) }] });
  expect(await monitoring(`DELETE ${channel.name.slice(P.length + 1)}`)).toEqual(refused('referenced'));
});

describe('a service perimeter', () => {
  const name = 'accessPolicies/1001/servicePerimeters/data';
  const rules = (list: string, ...titles: string[]) => ({ status: { [list]: titles.map((title) => ({ title })) } });
  const listing = (resource: string) => ({ resources: [resource] });

  // Each rule is from Google's reference of `accessPolicies.servicePerimeters`.
  test.each([
    ['its number', { status: listing(P) }, { status: listing('projects/555') }],
    [
      'its number',
      { status: listing('projects/5a') },
      { status: listing(`//compute.googleapis.com/${P}/global/networks/n`) },
    ],
    ['unique', rules('ingressPolicies', 'ci', 'ci'), rules('ingressPolicies', 'ci', 'cd')],
    ['unique', rules('egressPolicies', 'ci', 'ci'), rules('egressPolicies', 'ci', 'cd')],
    ['dry_run_spec', { spec: listing('projects/555') }, { spec: listing('projects/555'), useExplicitDryRunSpec: true }],
  ])('is refused with "%s" for %j', async (words, bad, good) => {
    const { access } = await open(STRICT);
    const create = (fields: object) => access('POST accessPolicies/1001/servicePerimeters', { name, ...fields });
    const update = (fields: object) => access(`PATCH ${name}?updateMask=${Object.keys(fields)}`, fields);
    expect(await create(bad)).toEqual(refused(words));
    await create({ title: 'Data' });
    expect(await update(bad)).toEqual(refused(words));
    await update(good);
    expect(await access(`GET ${name}`)).toMatchObject({ title: 'Data', ...good });
  });
});

// One made-up life for each style of Google's APIs. The provider and the emulator must both follow it.
import { describe, expect, test } from 'vitest';
import type { JsonObject } from '../../../src/core/values/value.ts';
import type { Exchange, Sample } from './support/recorded.ts';
import { emulatorDifference } from './support/replay-emulator.ts';
import { replayProvider } from './support/replay-provider.ts';
import { transcriptDifferences } from './support/replay-transcript.ts';

interface Example {
  readonly rule: string;
  readonly service: string;
  /** The URL path of the collection. The resource's id is `shop`. */
  readonly path: string;
  /** The method, the rest of the URL, and the body. */
  readonly create: readonly [string, string, JsonObject];
  readonly live: JsonObject;
  /** The method, the rest of the URL, the changed fields, and the body if it is not just those. */
  readonly update?: readonly [string, string, JsonObject, JsonObject?];
  /** The URL path of the operation that each write answers, and its answers before and after its end. */
  readonly operation?: readonly [string, JsonObject, JsonObject];
}

const P = 'projects/acme-web';
const REGION = `${P}/locations/europe-west1`;
const labels = { team: 'web' };
const name = `${REGION}/operations/7`;
const LONG_RUNNING = [`v1/${name}`, { name }, { name, done: true }] as const;

function withStatus(service: string, path: string): NonNullable<Example['operation']> {
  const operation = { name: '7', operationType: 'insert', selfLink: `https://${service}.googleapis.com/${path}` };
  return [path, { ...operation, status: 'RUNNING' }, { ...operation, status: 'DONE' }];
}

const EXAMPLES: readonly Example[] = [
  {
    rule: 'the id is a parameter, and the name is answered with the project number',
    service: 'secretmanager',
    path: `v1/${P}/secrets`,
    create: ['POST', '?secretId=shop', { replication: { automatic: {} } }],
    live: { name: 'projects/123456789012/secrets/shop', replication: { automatic: {} }, etag: '"1"' },
    update: ['PATCH', '/shop?updateMask=labels', { labels }],
  },
  {
    rule: 'the create is a PUT, the update is wrapped with its mask, and a duration is respelled',
    service: 'pubsub',
    path: `v1/${P}/topics`,
    create: ['PUT', '/shop', { messageRetentionDuration: '900.0s' }],
    live: { name: `${P}/topics/shop`, messageRetentionDuration: '900s' },
    update: ['PATCH', '/shop', { labels }, { topic: { labels }, updateMask: 'labels' }],
  },
  {
    rule: 'the create is wrapped with its id, and a set is answered in another order',
    service: 'iam',
    path: `v1/${P}/roles`,
    create: ['POST', '', { roleId: 'shop', role: { includedPermissions: ['run.jobs.list', 'run.jobs.get'] } }],
    live: { name: `${P}/roles/shop`, includedPermissions: ['run.jobs.get', 'run.jobs.list'] },
  },
  {
    rule: 'the body carries the full name, and nested defaults are added',
    service: 'cloudtasks',
    path: `v2/${REGION}/queues`,
    create: ['POST', '', { name: `${REGION}/queues/shop`, retryConfig: { maxAttempts: 3 } }],
    live: { name: `${REGION}/queues/shop`, retryConfig: { maxAttempts: 3, maxDoublings: 16 }, state: 'RUNNING' },
  },
  {
    rule: 'writes are long-running operations, and false is not answered',
    service: 'redis',
    path: `v1/${REGION}/instances`,
    create: ['POST', '?instanceId=shop', { tier: 'BASIC', memorySizeGb: 1, authEnabled: false }],
    live: { name: `${REGION}/instances/shop`, tier: 'BASIC', memorySizeGb: 1, state: 'READY' },
    update: ['PATCH', '/shop?updateMask=memorySizeGb', { memorySizeGb: 2 }],
    operation: LONG_RUNNING,
  },
  {
    rule: 'operations have a status, links are answered in full, and a field has its own method',
    service: 'compute',
    path: `compute/v1/${P}/global/targetTcpProxies`,
    create: ['POST', '', { name: 'shop', service: `${P}/global/backendServices/web`, proxyHeader: 'NONE' }],
    live: {
      name: 'shop',
      service: `https://www.googleapis.com/compute/v1/${P}/global/backendServices/web`,
      proxyHeader: 'NONE',
    },
    update: ['POST', '/shop/setProxyHeader', { proxyHeader: 'PROXY_V1' }],
    operation: withStatus('compute', `compute/v1/${P}/global/operations/7`),
  },
  {
    rule: "operations are the project's, and a PATCH has no mask",
    service: 'sqladmin',
    path: `v1/${P}/instances`,
    create: ['POST', '', { name: 'shop', databaseVersion: 'POSTGRES_15', settings: { tier: 'db-g1-small' } }],
    live: { name: 'shop', databaseVersion: 'POSTGRES_15', settings: { tier: 'db-g1-small' }, state: 'RUNNABLE' },
    update: ['PATCH', '/shop', { settings: { tier: 'db-custom-1-3840' } }],
    operation: withStatus('sqladmin', `v1/${P}/operations/7`),
  },
  {
    rule: 'the id is inside a reference, and there is no name',
    service: 'bigquery',
    path: `bigquery/v2/${P}/datasets`,
    create: ['POST', '', { datasetReference: { datasetId: 'shop' }, defaultTableExpirationMs: '7200000' }],
    live: { datasetReference: { projectId: 'acme-web', datasetId: 'shop' }, defaultTableExpirationMs: '7200000' },
    update: ['PATCH', '/shop', { description: 'Orders' }],
  },
  {
    rule: 'the name is short, and the update is a PUT of the whole resource',
    service: 'logging',
    path: `v2/${P}/metrics`,
    create: ['POST', '', { name: 'shop', filter: 'severity>=ERROR' }],
    live: { name: 'shop', filter: 'severity>=ERROR' },
    update: ['PUT', '/shop', { filter: 'severity>=WARNING' }],
  },
  {
    rule: 'Google gives the name, and the resource is found in a list',
    service: 'monitoring',
    path: `v3/${P}/notificationChannels`,
    create: ['POST', '', { type: 'email', displayName: 'On call' }],
    live: { name: `${P}/notificationChannels/shop`, type: 'email', displayName: 'On call', enabled: true },
    update: ['PATCH', '/shop?updateMask=description', { description: 'Nights' }],
  },
];

function sampleOf({ service, path, create, live, update, operation }: Example): Sample {
  const host = `https://${service}.googleapis.com/`;
  const read = (answer: JsonObject): Exchange => ({
    role: 'get',
    method: 'GET',
    url: `${host}${path}/shop`,
    status: 200,
    answer,
  });
  const write = (role: Exchange['role'], [method, rest, body]: Example['create'], answer: JsonObject): Exchange[] => {
    const request = { role, method, url: host + path + rest, ...(role !== 'delete' && { body }), status: 200 };
    if (operation === undefined) return [{ ...request, answer }];
    const [place, running, done] = operation;
    return [
      { ...request, answer: running },
      { ...read(done), role: 'poll', url: host + place },
    ];
  };
  const trace = [...write('create', create, live), read(live)];
  if (update !== undefined) {
    const [method, rest, changed, body = changed] = update;
    const updated = { ...live, ...changed };
    trace.push(...write('update', [method, rest, body], updated), read(updated));
  }
  trace.push(...write('delete', ['DELETE', '/shop', {}], {}));
  return { from: 'an example', tier: 'unknown', collection: path, trace };
}

describe.each(EXAMPLES)('$service: $rule', (example) => {
  test('the provider follows it', async () => {
    await expect(replayProvider(example.service, sampleOf(example))).resolves.toBeUndefined();
  });

  test('the emulator follows it', async () => {
    expect(await emulatorDifference(sampleOf(example))).toBeNull();
  });

  test('the replay notices a create with another method', async () => {
    const [, rest, body] = example.create;
    await expect(
      replayProvider(example.service, sampleOf({ ...example, create: ['PATCH', rest, body] })),
    ).rejects.toThrow(/^create:/);
  });
});

test('the replay of a transcript notices another status, and missing and added fields', async () => {
  const exchange = (project: string) =>
    `GET https://cloudbilling.googleapis.com/v1/projects/${project}/billingInfo\n\n200 OK\n\n${JSON.stringify({ name: '', projectId: '', billingEnabled: true, colour: '' })}`;
  expect(await transcriptDifferences(['acme-web', 'nobodys'].map(exchange).join('\n\n---\n\n'))).toEqual([
    'cloudbilling GET lacks colour',
    'cloudbilling GET adds billingAccountName',
    'cloudbilling GET answers 403',
  ]);
});

import { expect, test } from 'vitest';
import { PROJECT, startRealistic } from './support.ts';

const REGION = `${PROJECT}/locations/europe-west1`;
const service = (name: string) => ({ template: { containers: [{ image: 'nginx', env: [{ name, value: '1' }] }] } });
const database = (settings: object) => ({ name: 'db', databaseVersion: 'POSTGRES_16', settings });
const alert = (more: object) => ({ displayName: 'Down', combiner: 'OR', ...more });
const LOG = { displayName: 'Any', conditionMatchedLog: { filter: 'severity=ERROR' } };

const probed = (startupProbe: object) => ({ template: { containers: [{ image: 'nginx', startupProbe }] } });
const withoutBackups = (name: string, recovery: object) => ({
  ...database({ tier: 'db-perf-optimized-N-2', backupConfiguration: { enabled: false, ...recovery } }),
  name,
});

const MISTAKES: readonly (readonly [string, object, string])[] = [
  [`POST run v2/${REGION}/services?serviceId=web`, service('PORT'), 'reserved env names'],
  [`POST run v2/${REGION}-b/services?serviceId=web`, service('MODE'), 'not a valid region'],
  [`POST sqladmin v1/${PROJECT}/instances`, database({ tier: 'db-f1-micro' }), 'Invalid Tier (db-f1-micro)'],
  [`POST run v2/${REGION}/services?serviceId=idle`, probed({ periodSeconds: 5 }), 'exactly one of'],
  [`POST run v2/${REGION}/services?serviceId=slow`, probed({ grpc: {}, timeoutSeconds: 240 }), 'timeout_seconds'],
  [`POST sqladmin v1/${PROJECT}/instances`, withoutBackups('a', { pointInTimeRecoveryEnabled: true }), 'Point-in-time'],
  [`POST sqladmin v1/${PROJECT}/instances`, withoutBackups('b', { binaryLogEnabled: true }), 'Binary log'],
  [`POST monitoring v3/${PROJECT}/alertPolicies`, alert({ conditions: [LOG, LOG] }), 'a single condition'],
  [`POST compute compute/v1/${PROJECT}/zones/europe-west1-b/instanceGroupManagers`, { name: 'web' }, 'targetSize'],
  ['POST storage storage/v1/b?project=acme-web', { name: 'acme-cold', storageClass: 'NEARLINEE' }, 'storage class'],
  [
    `POST compute compute/v1/${PROJECT}/global/addresses`,
    { name: 'front', labels: { team: 'Checkout' } },
    "Invalid label 'team'",
  ],
];

test.each([true, false])('only the realistic mode refuses common mistakes (realistic: %s)', async (realistic) => {
  const { call } = await startRealistic({ knobs: { realistic } });
  for (const [line, body, message] of MISTAKES)
    expect(await call(line, body), line).toMatchObject(
      realistic ? { http: 400, error: { message: expect.stringContaining(message) } } : { http: 200 },
    );
});

test('a small tier is taken with its edition', async () => {
  const { call } = await startRealistic();
  const body = database({ tier: 'db-f1-micro', edition: 'ENTERPRISE' });
  expect(await call(`POST sqladmin v1/${PROJECT}/instances`, body)).toMatchObject({ http: 200 });
});

// Without any key, an edit and its revert leave what a create gives, on an emulator that refuses what Google does.
import { describe, expect, test } from 'vitest';
import { valueAt } from '../../../../../src/core/value-paths.ts';
import { type JsonObject, objectOf } from '../../../../../src/core/values/value.ts';
import { ACCOUNT, ORG, stepAt } from '../../../../support/cloud/google.ts';
import { google, type Step } from '../../../../support/cloud/playbooks.ts';
import { openRealisticCloud } from '../../../../support/cloud/realistic.ts';
import { PROJECT } from '../../../../support/cloud/resources.ts';
import { codesIn, KINDS } from './support/clearing.ts';

interface Kind {
  readonly action: string;
  readonly input: object;
  readonly needs?: readonly Step[];
}

const APIS = ['run', 'sqladmin', 'container', 'compute', 'bigquery', 'logging', 'monitoring', 'redis'];
const PROJECTS = [
  {
    projectId: 'acme-logs',
    parent: ORG,
    billingAccountName: ACCOUNT,
    services: APIS.map((api) => `${api}.googleapis.com`),
  },
];

/** Plans and applies the step `it` with each of the `edits` in turn. Each but the last must exit 0. */
async function play({ action, input, needs = [] }: Kind, ...edits: readonly object[]) {
  const cloud = await openRealisticCloud({ seed: { projects: PROJECTS } });
  const apply = async (fields: object) => {
    cloud.declare([...needs, google('it', `${action}.ensure`, { ...input, ...fields })], { poll: {} });
    const { plan } = await cloud.plan();
    const step = stepAt(plan, 'it');
    cloud.resetRequests();
    if (step.change === 'blocked') return { code: 5, step, printed: JSON.stringify(step.diagnostics), sent: '' };
    const { code, report } = await cloud.apply(plan.digest);
    const writes = cloud.emulator.requests.filter(({ method }) => method !== 'GET');
    const sent = writes.map(({ body }) => JSON.stringify(body)).join('\n');
    return { code, step, printed: JSON.stringify(stepAt(report, 'it').diagnostics), sent };
  };
  for (const edit of edits.slice(0, -1)) {
    const { code, printed } = await apply(edit);
    expect(code, printed).toBe(0);
  }
  const last = await apply(edits.at(-1) ?? {});
  const next = stepAt((await cloud.plan()).plan, 'it');
  const [, live] =
    Object.entries(cloud.state.resources).find(([key]) =>
      key.endsWith(String(objectOf(input as JsonObject)['name'])),
    ) ?? [];
  return { ...last, next, at: (path: string) => valueAt(live as JsonObject, path) };
}

const container = (members: object) => ({ template: { containers: [{ image: 'web', ...members }] } });
const scaled = (scaling: object) => ({ template: { containers: [{ image: 'web' }], scaling } });
const settings = (members: object) => ({ settings: { tier: 'db-f1-micro', ...members } });
const backups = (backupConfiguration: object) => settings({ backupConfiguration });
const column = (members: object) => ({ schema: { fields: [{ name: 'id', type: 'NUMERIC', ...members }] } });

const PROBE = { httpGet: { path: '/ready' }, periodSeconds: 5, failureThreshold: 20 };
const MEMORY = container({ resources: { limits: { memory: '1Gi' } } });
const BACKUPS = 'settings.backupConfiguration';
const DATASET = { action: 'bigquery.datasets', input: { name: `${PROJECT}/datasets/app`, location: 'EU' } };
const TABLE = {
  action: 'bigquery.datasets.tables',
  input: { name: `${DATASET.input.name}/tables/rows` },
  needs: [google('data', `${DATASET.action}.ensure`, DATASET.input)],
};
const LOGS = { action: 'logging.buckets', input: { name: `${PROJECT}/locations/global/buckets/app` } };
const MYSQL = { ...KINDS.sql, input: { ...KINDS.sql.input, databaseVersion: 'MYSQL_8_0' } };

test.each<[string, Kind, string, ...object[]]>([
  ['a removed startup probe goes whole', KINDS.service, 'template.containers', container({ startupProbe: PROBE }), {}],
  [
    'a null clears it whole',
    KINDS.service,
    'template.containers',
    container({ startupProbe: PROBE }),
    container({ startupProbe: null }),
  ],
  [
    "an added probe has nothing of Google's",
    KINDS.service,
    'template.containers',
    {},
    container({ startupProbe: PROBE }),
  ],
  [
    "nor has a probe that starts as Google's",
    KINDS.service,
    'template.containers',
    {},
    container({ startupProbe: { tcpSocket: { port: 8080 } } }),
    container({ startupProbe: { tcpSocket: { port: 8080 }, periodSeconds: 5 } }),
  ],
  ["added resources don't inherit cpuIdle", KINDS.service, 'template.containers', {}, MEMORY],
  ['the cpuIdle of a removal goes with its revert', KINDS.service, 'template.containers', MEMORY, {}, MEMORY],
  [
    "so do a pool's upgrades",
    KINDS.pool,
    'management',
    ...[{ management: { autoRepair: true } }, {}, { management: { autoRepair: true } }],
  ],
  [
    'a removed object that had only a default brings the others back',
    KINDS.pool,
    'management',
    { management: { autoRepair: true } },
    {},
  ],
  ['a short retention is no safeguard', LOGS, 'retentionDays', { retentionDays: 3 }, {}],
  ['nor is a short time travel', DATASET, 'maxTimeTravelHours', { maxTimeTravelHours: 48 }, {}],
  [
    'nor are few backups',
    KINDS.sql,
    `${BACKUPS}.backupRetentionSettings.retainedBackups`,
    backups({ enabled: true, backupRetentionSettings: { retainedBackups: 3 } }),
    backups({ enabled: true }),
  ],
  [
    'point-in-time recovery goes with the backups',
    KINDS.sql,
    `${BACKUPS}.pointInTimeRecoveryEnabled`,
    backups({ enabled: true, pointInTimeRecoveryEnabled: true }),
    backups({ enabled: false }),
  ],
  [
    'so does a binary log',
    MYSQL,
    `${BACKUPS}.binaryLogEnabled`,
    backups({ enabled: true, binaryLogEnabled: true }),
    backups({ enabled: false }),
  ],
])('%s', async (_, kind, path, ...edits) => {
  const [edited, fresh] = [await play(kind, ...edits), await play(kind, edits.at(-1) ?? {})];
  expect(edited.code, edited.printed).toBe(0);
  // A cloud may return a cleared switch as `false`.
  const withoutFalse = (value: unknown) => JSON.stringify(value, (_key, one) => (one === false ? undefined : one));
  expect(fresh.at('name') ?? fresh.at('id')).toBeDefined();
  expect(withoutFalse(edited.at(path))).toEqual(withoutFalse(fresh.at(path)));
  expect([edited.next.change, codesIn(edited.next)]).toEqual(['none', []]);
});

test.each<[string, Kind, object, object]>([
  ['a REQUIRED column', TABLE, column({ mode: 'REQUIRED' }), column({})],
  ['a long retention', LOGS, { retentionDays: 400 }, {}],
  [
    'recovery beside backups',
    KINDS.sql,
    backups({ enabled: true, pointInTimeRecoveryEnabled: true }),
    backups({ enabled: true }),
  ],
  ['GoogleSQL', TABLE, { view: { query: 'SELECT 1', useLegacySql: false } }, { view: { query: 'SELECT 1' } }],
])('%s stays, as an open edit', async (_, kind, before, after) => {
  const { code, sent, next } = await play(kind, before, after);
  expect([code, sent, codesIn(next)]).toEqual([2, '', ['EDIT_OPEN']]);
});

test('a declared object keeps a protection that Google has given', async () => {
  const path = 'config.shieldedInstanceConfig';
  const secure = { config: { shieldedInstanceConfig: { enableSecureBoot: true } } };
  const { step } = await play(KINDS.pool, {}, secure);
  expect(step).toMatchObject({ leaves: [{ path: `${path}.enableSecureBoot` }] });
});

test.each([
  [{ queryStringLength: 4000 }, true],
  [{}, false],
])('a removed object has the effects of its fields %j', async (members, restarts) => {
  const insights = settings({ insightsConfig: { queryInsightsEnabled: true, ...members } });
  const { step } = await play(KINDS.sql, insights, {});
  expect([step.change, codesIn(step).includes('INTERRUPTS')]).toEqual(['update', restarts]);
});

test('a field that no update can clear is no note if it has its default', async () => {
  const { code, sent, next } = await play(TABLE, column({ mode: 'NULLABLE' }), column({}));
  expect([code, sent, codesIn(next)]).toEqual([0, '', []]);
});

describe('a default that is none is not sent', () => {
  const threshold = (members: object) => ({
    conditions: [
      {
        displayName: 'High',
        conditionThreshold: { filter: 'metric.type="a"', comparison: 'COMPARISON_GT', duration: '0s', ...members },
      },
    ],
  });
  const alert = { action: 'monitoring.alertPolicies', input: { parent: PROJECT, displayName: 'Load', combiner: 'OR' } };
  const router = { name: `${PROJECT}/regions/us-east1/routers/egress`, network: 'it' };
  const nat = {
    action: 'compute.routers.nats',
    input: {
      name: `${router.name}/nats/all`,
      natIpAllocateOption: 'AUTO_ONLY',
      sourceSubnetworkIpRangesToNat: 'ALL_SUBNETWORKS_ALL_IP_RANGES',
    },
    needs: [
      google('network', 'compute.networks.ensure', { ...KINDS.network.input, autoCreateSubnetworks: false }),
      google('router', 'compute.routers.ensure', router),
    ],
  };

  test.each<[string, Kind, object, object]>([
    [
      '"maxInstanceCount":100',
      KINDS.service,
      scaled({ minInstanceCount: 1, maxInstanceCount: 2 }),
      scaled({ minInstanceCount: 1 }),
    ],
    [
      'NO_OP',
      alert,
      threshold({ duration: '60s', evaluationMissingData: 'EVALUATION_MISSING_DATA_ACTIVE' }),
      threshold({}),
    ],
    ['ROUND_HALF_AWAY_FROM_ZERO', TABLE, column({ roundingMode: 'ROUND_HALF_EVEN' }), column({})],
    ['"tcpTimeWaitTimeoutSec":120', nat, { tcpTimeWaitTimeoutSec: 15 }, {}],
  ])('%s', async (value, kind, before, after) => {
    const { code, printed, sent, step, next } = await play(kind, before, after);
    expect(code, printed).toBe(0);
    expect(sent).not.toContain(value);
    expect([step.change, next.change, codesIn(next)]).toEqual(['update', 'none', []]);
  });

  test("a server's CA mode can't go back, so it stays a note", async () => {
    const mode = (members: object) => settings({ ipConfiguration: { ipv4Enabled: true, ...members } });
    const { code, sent, next } = await play(KINDS.sql, mode({ serverCaMode: 'GOOGLE_MANAGED_CAS_CA' }), mode({}));
    expect([code, sent, codesIn(next)]).toEqual([0, '', ['FIELD_DROPPED']]);
  });
});

describe('a view in the legacy dialect', () => {
  const WITH = 'WITH t AS (SELECT 1 AS n) SELECT n FROM t';

  test.each([
    [[{ query: WITH }]],
    [[{ query: 'SELECT n FROM `acme-logs.app.totals`', useLegacySql: true }]],
    [[{ query: 'SELECT 1' }, { query: WITH }]],
  ])('is blocked with GoogleSQL, and the hint mends it: %j', async (views) => {
    const edits = views.map((view) => ({ view }));
    const { step } = await play(TABLE, ...edits);
    const hint = expect.stringContaining('useLegacySql: false');
    expect(step).toMatchObject({ change: 'blocked', diagnostics: [{ severity: 'error', hint }] });
    const mended = { view: { ...views.at(-1), useLegacySql: false } };
    expect((await play(TABLE, ...edits.slice(0, -1), mended)).code).toBe(0);
  });

  test.each([
    [{ query: "SELECT 'a `b`' -- `c`" }, ['DOUBTFUL_VALUE']],
    [{ query: 'SELECT 1', useLegacySql: true }, []],
    [{ query: `#standardSQL\n${WITH}` }, []],
  ])('is created, with a warning if the step has not chosen it: %j', async (view, codes) => {
    const { code, step } = await play(TABLE, { view });
    expect([code, codesIn(step)]).toEqual([0, codes]);
  });
});

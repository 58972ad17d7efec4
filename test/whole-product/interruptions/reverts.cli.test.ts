// No read shows whether a killed update has set a write-only value, so a revert of that update must send the old value.
import { describe, expect, test } from 'vitest';
import type { ApplyDocument, PlanDocument } from '../../support/cloud/contract.ts';
import { stepAt } from '../../support/cloud/google.ts';
import { yamlText } from '../../support/cloud/playbooks.ts';
import { FOLDER } from '../../support/cloud/yandex.ts';
import { closeAfterwards } from '../../support/opened.ts';
import { VARIABLES } from '../../support/scenes/recipes.ts';
import { GOOGLE_ACCESS, LONG_MS, type Moment, Workplace } from './support/workplace.ts';

const [[VARIABLE, SECRET] = ['', '']] = Object.entries(VARIABLES);
const PASSWORD = `{{ env.${VARIABLE} }}`;
const GOOGLE = { ...GOOGLE_ACCESS, project: 'acme-shop', region: 'europe-west1' };
const YANDEX = {
  auth: { type: 'yc_profile' },
  settings: { folder_id: FOLDER },
  identity: { project: 'a', owner: 'b' },
};

const step = (name: string, kind: string, input: object, keys = {}) => ({
  step: name,
  action: `${kind}.ensure`,
  input,
  ...keys,
});

const INSTANCE = step('db', 'google.sqladmin.instances', {
  name: 'main',
  databaseVersion: 'POSTGRES_16',
  settings: { tier: 'db-f1-micro', edition: 'ENTERPRISE' },
});
const CLUSTER = [
  step('net', 'yandex.vpc.network', { name: 'main' }),
  step('sub', 'yandex.vpc.subnet', {
    name: 'sub',
    zone_id: 'ru-central1-a',
    network_dependency: 'net',
    ipv4_cidr: '10.1.0.0/24',
  }),
  step('pg', 'yandex.postgresql.cluster', {
    name: 'main',
    network_dependency: 'net',
    hosts: [{ zone_id: 'ru-central1-a', subnet_dependency: 'sub' }],
    version: 16,
    resource_preset_id: 's3-c2-m8',
    disk_size_gib: 20,
  }),
];

interface Scene {
  readonly defaults: object;
  steps(version: number): object[];
  /** A part of the request that has the value of the first version. */
  readonly sent: string;
}

const ON_GOOGLE: Record<string, Scene> = {
  "the revision of a Cloud SQL user's password": {
    defaults: GOOGLE,
    steps: (revision) => [
      INSTANCE,
      step(
        'user',
        'google.sqladmin.instances.users',
        { instance: 'main', name: 'app', password: PASSWORD },
        { revision },
      ),
    ],
    sent: SECRET,
  },
  "the first revision of a Cloud SQL user's password": {
    defaults: GOOGLE,
    steps: (revision) => [
      INSTANCE,
      step(
        'user',
        'google.sqladmin.instances.users',
        { instance: 'main', name: 'app', password: PASSWORD },
        revision === 1 ? {} : { revision },
      ),
    ],
    sent: SECRET,
  },
  "the secret version of a Cloud SQL user's password": {
    defaults: GOOGLE,
    steps: (version) => [
      INSTANCE,
      ...[1, 2].flatMap((one) => [
        step(`secret${one}`, 'google.secretmanager.secrets', { name: `db${one}`, replication: { automatic: {} } }),
        step(`version${one}`, 'google.secretmanager.secrets.versions', {
          secret: `db${one}`,
          data: `${PASSWORD}-${one}`,
        }),
      ]),
      step('user', 'google.sqladmin.instances.users', {
        instance: 'main',
        name: 'app',
        password: `{{ steps.version${version}.value }}`,
      }),
    ],
    sent: `${SECRET}-1`,
  },
  'a masked header': {
    defaults: GOOGLE,
    steps: (version) => [
      step('it', 'google.monitoring.uptimeCheckConfigs', {
        displayName: 'Shop',
        timeout: '10s',
        monitoredResource: { type: 'uptime_url', labels: { host: '203.0.113.7', project_id: 'acme-shop' } },
        httpCheck: { path: '/up', maskHeaders: true, headers: { 'X-Tenant': `tenant-${version}` } },
      }),
    ],
    sent: 'tenant-1',
  },
  "a transfer's account": {
    defaults: GOOGLE,
    steps: (version) => [
      step(
        'it',
        'google.bigquerydatatransfer.transferConfigs',
        { displayName: 'Nightly', location: 'europe-west1', dataSourceId: 'scheduled_query' },
        { options: { serviceAccountName: `loader-${version}@acme-shop.iam.gserviceaccount.com` } },
      ),
    ],
    sent: 'loader-1',
  },
};

const ON_YANDEX: Scene = {
  defaults: YANDEX,
  steps: (revision) => [
    ...CLUSTER,
    step('user', 'yandex.postgresql.user', { cluster_dependency: 'pg', name: 'app', password: PASSWORD, revision }),
  ],
  sent: SECRET,
};

const plan = (place: Workplace) => place.run<PlanDocument>('plan', 'playbook.yaml');

function writeVersion(place: Workplace, { defaults, steps }: Scene, version: number): void {
  const head = { apiVersion: 'infra/v1', metadata: { name: 'shop' } };
  const all = { stack: 'shop', reconcile: 'enforce', ...defaults };
  place.write('playbook.yaml', yamlText({ ...head, defaults: all, workflow: steps(version) }));
}

/** Returns the writes. */
async function apply(place: Workplace, digest?: string | null): Promise<string[]> {
  const earlier = place.moment().writes.length;
  const confirmed = digest ?? (await plan(place)).digest ?? '';
  const { code, printed } = await place.run<ApplyDocument>('apply', 'playbook.yaml', '--confirm', confirmed);
  expect(code, printed).toBe(0);
  expect(printed).not.toMatch(/EDIT_NOT_SENT|EDIT_OPEN/);
  return place
    .moment()
    .writes.slice(earlier)
    .map(({ text, payload }) => `${text} ${payload}`);
}

/** The first of the second version's `writes` has arrived, and its response never did. */
async function killed(scene: Scene, writes = 1) {
  const place = closeAfterwards(new Workplace({ hasProject: true, isInstant: true }));
  writeVersion(place, scene, 1);
  await apply(place);
  writeVersion(place, scene, 2);
  const { digest } = await plan(place);
  const moments: Moment[] = [];
  place.onServed = ({ kind }) => void (kind === 'write' && moments.push(place.moment()));
  await apply(place, digest);
  place.stopWatching();
  expect(moments).toHaveLength(writes);
  for (const moment of moments.slice(0, 1)) place.returnTo(moment);
  place.wait(LONG_MS);
  return { place, digest };
}

async function expectRevertIsSentOnce(place: Workplace, scene: Scene): Promise<void> {
  writeVersion(place, scene, 1);
  expect(await apply(place)).toEqual([expect.stringContaining(scene.sent)]);
  expect(await place.run('plan', 'playbook.yaml', '--detailed-exitcode')).toMatchObject({ code: 0 });
  const drift = await place.run('drift', 'playbook.yaml');
  expect(drift.code, drift.printed).toBe(0);
}

const SCENES = Object.entries({ ...ON_GOOGLE, "the revision of a Yandex user's password": ON_YANDEX });

describe.each(SCENES)('after a killed update of %s', (_, scene) => {
  test.each(['at once', 'after recover'])('a revert %s sends the old value', async (when) => {
    const { place } = await killed(scene);
    if (when === 'after recover') expect(await place.run('recover', 'playbook.yaml')).toMatchObject({ code: 0 });
    await expectRevertIsSentOnce(place, scene);
  });
});

test.each(SCENES)('after a finished update of %s, a revert sends the old value', async (_, scene) => {
  const place = closeAfterwards(new Workplace({ hasProject: true, isInstant: true }));
  for (const version of [1, 2]) {
    writeVersion(place, scene, version);
    await apply(place);
  }
  await expectRevertIsSentOnce(place, scene);
});

describe.each(Object.entries(ON_GOOGLE))('the reviewed plan of %s', (_, scene) => {
  test.each(['at once', 'after recover'])('still applies %s', async (when) => {
    const { place, digest } = await killed(scene);
    if (when === 'after recover') await place.run('recover', 'playbook.yaml');
    await apply(place, digest);
    expect(await place.run('plan', 'playbook.yaml', '--detailed-exitcode')).toMatchObject({ code: 0 });
  });
});

test("a revert sends a Yandex user's password after its update left no trace, and was abandoned", async () => {
  const { place } = await killed(ON_YANDEX);
  const moment = place.moment();
  place.returnTo({ ...moment, yandex: { ...moment.yandex, operations: {} } });
  writeVersion(place, ON_YANDEX, 1);
  const { urn, change } = stepAt(await plan(place), 'user');
  expect(change).toBe('blocked');
  expect(await place.run('recover', 'playbook.yaml', '--abandon', urn ?? '')).toMatchObject({ code: 0 });
  await expectRevertIsSentOnce(place, ON_YANDEX);
});

describe('a clear by --prune that a kill kept from being sent', () => {
  const VERSIONS = [{ enabled: false }, {}, { description: 'Pages' }];
  const channel = { displayName: 'On call', type: 'email', labels: { email_address: 'ops@example.com' } };
  const scene = {
    defaults: GOOGLE,
    steps: (at: number) => [step('it', 'google.monitoring.notificationChannels', { ...channel, ...VERSIONS[at] })],
    sent: '',
  };

  async function killedBeforeClear(scene: Scene): Promise<Workplace> {
    const place = closeAfterwards(new Workplace({ hasProject: true, isInstant: true }));
    writeVersion(place, scene, 0);
    await apply(place);
    writeVersion(place, scene, 1);
    const { digest } = await place.run<PlanDocument>('plan', 'playbook.yaml', '--prune');
    const moments: Moment[] = [];
    place.beforeWrite = () => void moments.push(place.moment());
    await place.run('apply', 'playbook.yaml', '--prune', '--confirm', digest ?? '');
    place.stopWatching();
    expect(moments).toHaveLength(1);
    for (const moment of moments) place.returnTo(moment);
    place.wait(LONG_MS);
    return place;
  }

  describe.each([
    ['as it was', 1],
    ['edited', 2],
  ])('if the step is applied %s', (_, version) => {
    test('leaves the field dropped under prune: false', async () => {
      const keeping = { ...scene, defaults: { ...GOOGLE, prune: false } };
      const place = await killedBeforeClear(keeping);
      writeVersion(place, keeping, version);
      await apply(place);
      expect(stepAt(await plan(place), 'it').dropped).toMatchObject([{ path: 'enabled' }]);
    });

    test('is sent by default', async () => {
      const place = await killedBeforeClear(scene);
      writeVersion(place, scene, version);
      expect(await apply(place)).toEqual([expect.stringContaining('"enabled":true')]);
      expect(stepAt(await plan(place), 'it')).toMatchObject({ change: 'none', dropped: [] });
    });
  });
});

test("a revert sends a Yandex user's password after its update's operation has failed", async () => {
  const { place } = await killed(ON_YANDEX);
  const moment = place.moment();
  const error = { code: 13, message: 'Internal error' };
  const operations = Object.entries(moment.yandex.operations).map(([id, one]) => [id, { ...one, error }]);
  place.returnTo({ ...moment, yandex: { ...moment.yandex, operations: Object.fromEntries(operations) } });
  await expectRevertIsSentOnce(place, ON_YANDEX);
});

test('after a killed create and an edit by hand, a label that has left the step is no drift', async () => {
  const labels = [{ team: 'shop', tier: 'gold' }, { tier: 'gold' }];
  const steps = (at: number) => [
    step('it', 'google.pubsub.topics', { name: 'jobs', labels: labels[at] }, { protect: true }),
  ];
  const scene = { defaults: GOOGLE, steps, sent: '' };
  const place = closeAfterwards(new Workplace({ hasProject: true, isInstant: true }));
  writeVersion(place, scene, 0);
  const moments: Moment[] = [];
  place.onServed = ({ kind }) => void (kind === 'write' && moments.push(place.moment()));
  await apply(place);
  place.stopWatching();
  for (const moment of moments)
    place.returnTo({ ...moment, google: JSON.parse(JSON.stringify(moment.google).replaceAll('"gold"', '"silver"')) });
  place.wait(LONG_MS);
  writeVersion(place, scene, 1);
  expect((await plan(place)).printed.replace(/\s+/g, ' ')).toContain('The live resource differs from that request');
  const { digest } = await place.run<PlanDocument>('destroy', 'playbook.yaml');
  await place.run('destroy', 'playbook.yaml', '--confirm', digest ?? '');
  await apply(place);
  const drift = await place.run('drift', 'playbook.yaml', '--strict');
  expect(drift.code, drift.printed).toBe(0);
});

function editLabelByHand(place: Workplace): void {
  const { google, yandex, ...rest } = place.moment();
  place.returnTo({ ...rest, ...JSON.parse(JSON.stringify({ google, yandex }).replaceAll('"gold"', '"silver"')) });
}

describe.each([
  ['messageRetentionDuration', ['1000s', '2000s'], 'google.pubsub.topics', GOOGLE, 1],
  ['messageRetentionDuration', [undefined, '2000s'], 'google.pubsub.topics', GOOGLE, 1],
  ['description', ['old', 'newer'], 'yandex.vpc.network', YANDEX, 2],
  ['description', [undefined, 'newer'], 'yandex.vpc.network', YANDEX, 2],
])('after a killed update of %s %j and an edit by hand, the value', (field, values, kind, defaults, writes) => {
  const input = (at: number) => ({ name: 'main', labels: { tier: 'gold' }, [field]: values[at - 1] });
  const scene = { defaults, steps: (at: number) => [step('it', kind, input(at))], sent: '' };

  async function killedAndEdited(when: string): Promise<Workplace> {
    const { place } = await killed(scene, writes);
    editLabelByHand(place);
    if (when === 'after recover') expect(await place.run('recover', 'playbook.yaml')).toMatchObject({ code: 0 });
    return place;
  }

  test.each(['at once', 'after recover'])('is cleared when it is removed %s', async (when) => {
    const place = await killedAndEdited(when);
    writeVersion(place, scene, 0);
    const [shown, empty] = defaults === GOOGLE ? [`"${values[1]}"`, '(removed)'] : [values[1], '""'];
    expect((await plan(place)).printed).toContain(`${field}: ${shown} → ${empty}`);
  });

  test('is no drift after recover, and the edit by hand is', async () => {
    const place = await killedAndEdited('after recover');
    const { printed } = await place.run('drift', 'playbook.yaml', '--strict');
    expect(printed).toContain('silver');
    expect(printed).not.toContain(values[1]);
    await apply(place);
    expect(await place.run('drift', 'playbook.yaml', '--strict')).toMatchObject({ code: 0 });
  });
});

test.each([
  ['google.pubsub.topics', GOOGLE],
  ['yandex.vpc.network', YANDEX],
])('after a half-done update of %s, a revert removes the label that it has added', async (kind, defaults) => {
  const labels = (at: number) => ({ tier: 'gold', ...(at > 1 && { team: 'shop' }) });
  const scene = { defaults, steps: (at: number) => [step('it', kind, { name: 'main', labels: labels(at) })], sent: '' };
  const { place } = await killed(scene);
  editLabelByHand(place);
  writeVersion(place, scene, 1);
  expect((await plan(place)).printed).toContain('labels.team: shop → (removed)');
  await apply(place);
  expect(await place.run('drift', 'playbook.yaml', '--strict')).toMatchObject({ code: 0 });
});

test('after recover, a value of a killed update that has replaced a default is no drift', async () => {
  const input = { name: 'worker', topic: 'projects/acme-shop/topics/jobs', labels: { tier: 'gold' } };
  const steps = (at: number) => [
    step('jobs', 'google.pubsub.topics', { name: 'jobs' }),
    step('it', 'google.pubsub.subscriptions', { ...input, ...(at > 1 && { ackDeadlineSeconds: 45 }) }),
  ];
  const { place } = await killed({ defaults: GOOGLE, steps, sent: '' });
  editLabelByHand(place);
  await place.run('recover', 'playbook.yaml');
  const { printed } = await place.run('drift', 'playbook.yaml', '--strict');
  expect(printed).toContain('silver');
  expect(printed).not.toContain('ackDeadlineSeconds');
});

test.each(['at once', 'after recover'])('an apply %s renews the digest that a killed update left', async (when) => {
  const steps = (at: number) => [step('it', 'yandex.vpc.network', { name: 'main', description: `v${at}` })];
  const { place } = await killed({ defaults: YANDEX, steps, sent: '' }, 2);
  if (when === 'after recover') await place.run('recover', 'playbook.yaml');
  expect(await apply(place)).toEqual([expect.stringContaining('infra-spec')]);
  expect(await place.run('plan', 'playbook.yaml', '--detailed-exitcode')).toMatchObject({ code: 0 });
});

describe.each([
  ['messageRetentionDuration', '2000s', 'google.pubsub.topics', GOOGLE],
  ['description', 'newer', 'yandex.vpc.gateway', YANDEX],
])("after a found resource's half-done first update, the %s that it set", (field, value, kind, defaults) => {
  const edits = [{}, { labels: { tier: 'gold' }, [field]: value }, { labels: { tier: 'gold' } }];
  const scene = { defaults, steps: (at: number) => [step('it', kind, { name: 'main', ...edits[at] })], sent: '' };

  test.each(['at once', 'after recover'])('is cleared when it is removed %s', async (when) => {
    const place = closeAfterwards(new Workplace({ hasProject: true, isInstant: true }));
    const empty = place.moment();
    writeVersion(place, scene, 0);
    await apply(place);
    const { google, yandex } = place.moment();
    place.returnTo({ ...empty, google, yandex });
    writeVersion(place, scene, 1);
    const moments: Moment[] = [];
    place.onServed = ({ kind }) => void (kind === 'write' && moments.push(place.moment()));
    await apply(place);
    place.stopWatching();
    for (const moment of moments.slice(-1)) place.returnTo(moment);
    place.wait(LONG_MS);
    editLabelByHand(place);
    if (when === 'after recover') expect(await place.run('recover', 'playbook.yaml')).toMatchObject({ code: 0 });
    writeVersion(place, scene, 2);
    expect((await plan(place)).printed).toMatch(new RegExp(`${field}: "?${value}"? →`));
    writeVersion(place, scene, 1);
    await apply(place);
    expect(await place.run('drift', 'playbook.yaml', '--strict')).toMatchObject({ code: 0 });
  });
});

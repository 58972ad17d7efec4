// Each edit is taken from the plan's own text, and must lead to a clean plan with one apply.
import { describe, expect, it } from 'vitest';
import type { AnyCloud } from '../../support/cloud/any-cloud.ts';
import { yamlText } from '../../support/cloud/playbooks.ts';
import { openStacks } from '../../support/cloud/stacks.ts';
import { FOLDER, openYcCloudInside } from '../../support/cloud/yandex.ts';
import { expectExit } from '../../support/program/cli-process.ts';
import { DISK, MACHINE, SUBNET } from '../../support/scenes/yandex.ts';

type Keys = Record<string, unknown>;
type Steps = Record<string, Keys & { readonly input: Keys }>;

const google = (kind: string, input: Keys, keys: Keys = {}) => ({ action: `google.${kind}.ensure`, input, ...keys });
const yandex = (kind: string, input: Keys, keys: Keys = {}) => ({ action: `yandex.${kind}.ensure`, input, ...keys });

/** A team with one playbook for dev and prod. */
class Team {
  steps: Steps;
  /** The lines that were pasted at the playbook's end. */
  pasted = '';
  readonly cloud: AnyCloud;
  readonly #defaults: Keys;

  constructor(cloud: AnyCloud, defaults: Keys, steps: Steps) {
    this.cloud = cloud;
    this.#defaults = { ...defaults, reconcile: 'enforce', prune: true };
    this.steps = structuredClone(steps);
  }

  edit(name: string, input: Keys, keys: Keys = {}): void {
    this.steps[name] = { ...this.steps[name], ...keys, input: { ...this.steps[name]?.input, ...input } };
  }

  remove(...names: readonly string[]): void {
    this.steps = Object.fromEntries(Object.entries(this.steps).filter(([name]) => !names.includes(name)));
  }

  /** Renames a step, and edits its input. */
  rename(name: string, next: string, input: Keys): void {
    this.steps[next] = this.steps[name] ?? { input };
    this.remove(name);
    this.edit(next, input);
  }

  #save(): void {
    const workflow = Object.entries(this.steps).map(([step, keys]) => ({ step, ...keys }));
    const head = { apiVersion: 'infra/v1', metadata: { name: 'app' }, defaults: this.#defaults, workflow };
    this.cloud.writeText('app.yaml', yamlText(head) + this.pasted);
  }

  async read(line = 'plan --stack dev'): Promise<string> {
    this.#save();
    const { stdout, stderr } = await this.cloud.run(line.split(' '));
    return stdout + stderr;
  }

  /** Makes the edits that the plan prints, for `step` unless they name another. */
  async follow(step = '', line?: string): Promise<string> {
    const text = await this.read(line);
    const flat = text.replace(/\s+/g, ' ');
    expect(flat).not.toMatch(/undo this edit|apply that|first apply|plan of its own|delete step/i);
    this.pasted += blockIn(text);
    if (/give it another name and logical_id/.test(flat)) this.edit(step, { name: 'next' }, { logical_id: 'next' });
    const keys = /[Aa]dd ((?:\w+: [\w-]+(?: and )?)+) to (?:the step|this step|(\w+))/.exec(flat);
    for (const [, key = '', value = ''] of keys?.[1]?.matchAll(/(\w+): ([\w-]+)/g) ?? [])
      this.edit(keys?.[2] ?? step, {}, { [key]: /^(true|false)$/.test(value) ? value === 'true' : value });
    return flat;
  }

  /** One apply, and then a clean plan. Returns the URNs of the resources that it has deleted or replaced. */
  async apply(stack = 'dev'): Promise<readonly string[]> {
    this.#save();
    const { steps } = await this.cloud.confirm(`apply --stack ${stack}`);
    expectExit(await this.cloud.run(['plan', '--stack', stack, '--detailed-exitcode']), 0);
    return steps.flatMap(({ change, urn }: Keys) => (change === 'delete' || change === 'replace' ? urn : [])).sort();
  }
}

const blockIn = (text: string) =>
  /^To delete .*, add this to .*:\n((?:unprotect:\n)?(?: {2}[#-] .*\n)+)/m.exec(text)?.[1] ?? '';

async function onGoogle(steps: Steps): Promise<Team> {
  const { cloud } = await openStacks();
  const places = { project: '{{ workload.project }}', region: 'europe-west1', zone: 'europe-west1-b' };
  const team = new Team(cloud, { ...cloud.defaults, ...places }, { anchor: topic('anchor'), ...steps });
  await team.apply();
  return team;
}

async function onYandex(steps: Steps): Promise<Team> {
  const cloud = await openYcCloudInside();
  cloud.writeText('infra.yaml', 'playbooks: [app.yaml]\nstacks: { dev: {}, prod: {} }\n');
  const identity = { project: 'acme', owner: 'platform' };
  const defaults = { auth: { type: 'yc_profile' }, settings: { folder_id: FOLDER }, identity };
  const team = new Team(cloud, defaults, { net: yandex('vpc.network', { name: 'net-{{ infra.stack }}' }), ...steps });
  await team.apply();
  return team;
}

const topic = (name: string) => google('pubsub.topics', { name });
const disks = (family: string) => [
  {
    boot: true,
    autoDelete: true,
    initializeParams: { sourceImage: `projects/debian-cloud/global/images/family/${family}` },
  },
];
const WEB = {
  network: google('compute.networks', { name: 'web', autoCreateSubnetworks: true }),
  machine: google('compute.instances', {
    name: 'web',
    machineType: 'e2-small',
    disks: disks('debian-12'),
    networkInterfaces: [{ network: 'web' }],
  }),
};
const bucket = google('storage.buckets', { name: 'acme-{{ infra.stack }}', location: 'EU' });
const secret = google('secretmanager.secrets', { name: 'key', replication: { automatic: {} } });
const SQL = {
  instance: google('sqladmin.instances', {
    name: 'main',
    databaseVersion: 'POSTGRES_16',
    settings: { edition: 'ENTERPRISE', tier: 'db-custom-1-3840' },
  }),
  database: google('sqladmin.instances.databases', { instance: 'main', name: 'orders' }),
};
const machineIn = (stack: string) =>
  `google:compute:instances:projects/acme-${stack}/zones/europe-west1-b/instances/web`;

describe('the unprotect block', () => {
  it("deletes only its own stack's resources of a shared playbook", async () => {
    const team = await onGoogle({ ...WEB, bucket });
    await team.apply('prod');
    team.remove('machine', 'bucket');
    expect(await team.follow()).toContain('# Deletes the Compute Engine instance, and the data on its disks');
    expect(team.pasted).not.toContain('prod');
    expect(await team.apply()).toEqual([machineIn('dev'), 'google:storage:buckets:b/acme-dev']);

    expect((await team.cloud.json('plan --stack prod')).summary).toMatchObject({ delete: 0, held: 2 });
    expect(await team.follow('', 'plan --stack prod')).toContain('add this to the list unprotect in app.yaml');
    expect(await team.apply('prod')).toEqual([machineIn('prod'), 'google:storage:buckets:b/acme-prod']);
  });

  it('does the same on Yandex Cloud', async () => {
    const team = await onYandex({ bucket: yandex('storage.bucket', { name: 'acme-{{ infra.stack }}' }) });
    await team.apply('prod');
    team.remove('bucket');
    for (const stack of ['dev', 'prod']) {
      expect((await team.cloud.json('plan --stack prod')).summary).toMatchObject({ delete: 0 });
      await team.follow('', `plan --stack ${stack}`);
      expect(await team.apply(stack)).toEqual([expect.stringContaining(`/${stack}/bucket`)]);
    }
  });

  it('lists a container together with its protected contents', async () => {
    const team = await onGoogle(SQL);
    team.remove('instance', 'database');
    await team.follow();
    expect(team.pasted.match(/- google:/g)).toHaveLength(2);
    expect(await team.apply()).toContain('google:sqladmin:instances:projects/acme-dev/instances/main');
  });

  it("frees a table that blocks its dataset's delete step", async () => {
    const team = await onGoogle({
      sales: google('bigquery.datasets', { name: 'sales', location: 'EU' }),
      table: google('bigquery.datasets.tables', { name: 'projects/acme-dev/datasets/sales/tables/orders' }),
    });
    team.remove('sales', 'table');
    team.edit('gone', { project: 'acme-dev', name: 'sales' }, { action: 'google.bigquery.datasets.delete' });
    team.pasted = blockIn(await team.read());
    expect(team.pasted).toContain('tables/orders');
    expect(await team.apply()).toHaveLength(2);
  });

  it('is not printed for a secret that may be renamed with its step', async () => {
    const team = await onGoogle({ secret });
    team.rename('secret', 'token', { name: 'token' });
    expect(await team.follow()).toMatch(/hint: Check the name first.* The new step token starts empty\..*former name/);
    expect(team.pasted).toBe('');
  });

  it('lets a destroy finish', async () => {
    const team = await onGoogle({ ...WEB, secret });
    await team.follow('', 'destroy --stack dev');
    await team.read();
    expect((await team.cloud.confirm('destroy --stack dev')).summary).toMatchObject({ deleted: 4, held: 0 });
  });

  it('stands in the Markdown of a comment', async () => {
    const team = await onGoogle({ bucket });
    team.remove('bucket');
    const block = blockIn(await team.read());
    expect(block).toContain('b/acme-dev');
    expect(await team.read('plan --stack dev --format markdown')).toContain(`<pre>${block.trimEnd()}</pre>`);
  });

  it('leaves out a resource that would stay anyway, and says why', async () => {
    const user = google('pubsub.topics', { name: 'user' });
    const sink = google('pubsub.subscriptions', {
      name: 'sink',
      topic: 'user',
      cloudStorageConfig: { bucket: 'acme-dev' },
    });
    const team = await onGoogle({
      bucket,
      secret,
      user,
      sink,
      kept: google('storage.buckets', { name: 'acme-kept', location: 'EU' }, { protect: true }),
    });
    team.remove('bucket', 'secret', 'kept');
    const text = await team.read();
    expect(blockIn(text).match(/- google:.*/g)).toEqual([expect.stringContaining('secrets/key')]);
    expect(text.replace(/\s+/g, ' ')).toMatch(/list its URN under unprotect\. [^.]*needed by/);
  });
});

describe('a step that now means another resource', () => {
  const OTHERS_READ = 'An edit of that step reaches stacks prod, pr-* too. ';

  it.each([{ name: 'shop' }, { zone: 'europe-west1-c' }])(
    'offers the old name first, then unprotect: %o',
    async (edit) => {
      const team = await onGoogle(WEB);
      team.edit('machine', 'name' in edit ? edit : {}, 'zone' in edit ? edit : {});
      const between = /its former name .*? again\. (.*?)To delete it, list its URN/.exec(await team.follow())?.[1];
      // The previews read dev's file too, so no variable can spare them.
      expect(between).toBe(OTHERS_READ);
      expect(await team.apply()).toEqual([machineIn('dev')]);
    },
  );

  it.each([
    ['secret', { secret }],
    ['database', SQL],
  ])('never offers unprotect for a %s', async (step, steps) => {
    const team = await onGoogle(steps);
    team.edit(step, { name: 'typo' });
    const text = await team.follow();
    expect(text).toContain('give the step its former name');
    expect(text).not.toContain('unprotect');
  });
});

describe.each([
  ['Google', onGoogle, secret, bucket],
  ['Yandex', onYandex, yandex('lockbox.secret', {}), yandex('storage.bucket', { name: 'acme-{{ infra.stack }}' })],
])('a name that may be mistyped, on %s', (_, open, kind, files) => {
  const named = (name: string, step = kind) => ({
    ...step,
    input: { ...step.input, name: `${name}-{{ infra.stack }}` },
  });
  const loop = (names: readonly string[], step = kind) => ({
    ...named('{{ iter.name }}', step),
    loop: { in: names, iterator: 'name' },
  });
  const ADVICE = /hint: Check the name first.*? Its URN is (\S+) and an entry .*? would delete its data\./;

  it.each<[string, Steps, Steps]>([
    ['a loop has another name', { keys: loop(['users', 'orders']) }, { keys: loop(['users', 'ordres']) }],
    ['a loop lacks it', { keys: loop(['users', 'orders']) }, { keys: loop(['users']) }],
    ['a loop is empty', { keys: loop(['orders']) }, { keys: loop([]) }],
    ['other steps are new', { orders: named('orders') }, { one: named('ordres'), two: named('users') }],
  ])('gets no block while %s, but its URN works', async (_, before, after) => {
    const team = await open({ ...before, files });
    team.remove(...Object.keys(before), 'files');
    Object.assign(team.steps, after);
    const [, urn] = ADVICE.exec(await team.follow()) ?? [];
    expect(urn).toContain('orders');
    expect(team.pasted.match(/ - .*/g)).toEqual([expect.stringContaining(':storage:')]);
    team.pasted += `  - ${urn}\n`;
    expect(await team.apply()).toEqual([urn, expect.stringContaining(':storage:')]);
  });

  it('gets its block once the whole loop is gone, as a bucket does at once', async () => {
    const team = await open({ keys: loop(['users', 'orders']), files: loop(['acme-a', 'acme-b'], files) });
    team.remove('keys');
    team.steps['files'] = loop(['acme-a', 'acme-c'], files);
    expect(await team.follow()).not.toContain('Check the name');
    expect(await team.apply()).toHaveLength(3);
  });

  it('does not stop a destroy', async () => {
    const team = await open({ keys: loop(['users', 'orders']) });
    team.steps['keys'] = loop(['users']);
    await team.follow('', 'destroy --stack dev --prune');
    expect(team.pasted).toContain('orders');
  });
});

it('prints no block for the instance of a database whose name may be mistyped', async () => {
  const other = { ...SQL.instance, input: { ...SQL.instance.input, name: 'other' } };
  const team = await onGoogle({ ...SQL, other });
  team.remove('instance');
  team.rename('database', 'store', { instance: 'other' });
  expect(await team.follow()).toContain('The database or secret that keeps it needs an entry too.');
  expect(team.pasted).toBe('');
});

describe('an immutable field', () => {
  it('is changed by replace: true, which comes before the flag', async () => {
    const team = await onGoogle({ worker: google('pubsub.subscriptions', { name: 'worker', topic: 'anchor' }) });
    team.edit('worker', { filter: 'attributes:urgent' });
    expect(await team.follow('worker')).toMatch(/To replace it.*, add replace: true.*, or plan with --replace worker/);
    expect(await team.apply()).toEqual([expect.stringContaining('subscriptions/worker')]);
  });

  it('follows a topic that is renamed with its step', async () => {
    const worker = google('pubsub.subscriptions', { name: 'worker', topic: '{{ steps.events.resource.name }}' });
    const team = await onGoogle({ events: topic('events'), worker });
    team.rename('events', 'orders', { name: 'orders' });
    team.edit('worker', { topic: '{{ steps.orders.resource.name }}' });
    await team.follow('worker');
    expect(await team.apply()).toEqual([expect.stringContaining('/worker'), expect.stringContaining('topics/events')]);
  });

  it.each([{}, { replace: true }])('of a machine also takes protect: false, from %o', async (keys) => {
    const team = await onGoogle(WEB);
    team.edit('machine', { disks: disks('debian-13') }, keys);
    expect(await team.follow('machine')).toContain('; you lose the data on its disks');
    expect(await team.apply()).toEqual([machineIn('dev')]);
  });

  it('of any other data store takes another name, and never protect: false', async () => {
    const team = await onGoogle({ bucket });
    team.edit('bucket', { location: 'US' });
    const text = await team.follow('bucket');
    expect(text).toContain('give it another name');
    expect(text).not.toMatch(/protect: false|replace: true/);
  });
});

describe('on Yandex Cloud', () => {
  const VM = {
    sub: yandex('vpc.subnet', { ...SUBNET, name: 'sub' }),
    boot: yandex('compute.disk', { ...DISK, name: 'boot', image_id: undefined, image_family: 'ubuntu-2204-lts' }),
    vm: yandex('compute.instance', { ...MACHINE, name: 'vm' }),
  };

  it('replace: true changes the range of a subnet', async () => {
    const team = await onYandex({ sub: VM.sub });
    team.edit('sub', { ipv4_cidr: '10.8.0.0/24' });
    await team.follow('sub');
    expect(await team.apply()).toEqual([expect.stringContaining('/dev/sub')]);
  });

  it('a new image takes a new disk, and replace: true on its machine', async () => {
    const team = await onYandex(VM);
    team.edit('boot', { image_family: 'ubuntu-2404-lts' });
    await team.follow('boot');
    // The next plan offers the entry for the old disk.
    await team.follow('boot');
    expect(await team.apply()).toEqual([expect.stringContaining('/dev/boot'), expect.stringContaining('/dev/vm')]);
  });

  it('logical_id renames a machine together with its step', async () => {
    const team = await onYandex(VM);
    team.rename('vm', 'shop', { name: 'shop' });
    await team.follow('shop');
    expect(await team.apply()).toEqual([]);
  });

  it('logical_id keeps a secret that is renamed with its step, and unprotect is not offered', async () => {
    const team = await onYandex({ key: yandex('lockbox.secret', { name: 'key' }) });
    team.rename('key', 'token', { name: 'token' });
    expect(await team.follow('token')).not.toContain('unprotect');
    expect(await team.apply()).toEqual([]);
  });

  const CLUSTER = {
    sub: VM.sub,
    cluster: yandex('postgresql.cluster', {
      name: 'main',
      network_dependency: 'net',
      hosts: [{ zone_id: 'ru-central1-a', subnet_dependency: 'sub' }],
      version: '16',
      resource_preset_id: 's3-c2-m8',
      disk_type_id: 'network-ssd',
      disk_size_gib: 20,
    }),
    user: yandex('postgresql.user', { cluster_dependency: 'cluster', name: 'app' }),
    database: yandex('postgresql.database', { cluster_dependency: 'cluster', name: 'orders', owner: 'app' }),
  };

  // With the name `main`, the unapplied prod declares dev's cluster too.
  it.each(['main', 'shop'])('logical_id keeps a cluster whose step is renamed, with the name %s', async (name) => {
    const team = await onYandex(CLUSTER);
    team.rename('cluster', 'pg', { name });
    for (const step of ['user', 'database']) team.edit(step, { cluster_dependency: 'pg' });
    expect(await team.follow('pg')).not.toMatch(/"prod"|DANGEROUS_DRIFT|another owner|\\n/);
    expect(await team.apply()).toEqual([]);
  });

  it('prints no block for a database that its blocked cluster would keep', async () => {
    const team = await onYandex(CLUSTER);
    team.edit('cluster', { environment: 'prestable' }, { replace: true, protect: false });
    team.remove('database');
    const text = await team.read();
    expect(blockIn(text)).toBe('');
    expect(text.replace(/\s+/g, ' ')).toContain('not all that keeps it: cluster is blocked');
  });

  it.each([
    ['database', CLUSTER],
    ['bucket', { bucket: yandex('storage.bucket', { name: 'acme-files' }) }],
  ])('offers a mistyped %s its old name first', async (step, steps) => {
    const team = await onYandex(steps);
    team.edit(step, { name: 'typo' });
    const text = (await team.read()).replace(/\s+/g, ' ');
    expect(text).toMatch(/To keep it, go back to name: .* another logical_id/);
    team.edit(step, { name: /go back to name: ([\w-]+)/.exec(text)?.[1] });
    expect(await team.apply()).toEqual([]);
  });

  it('warns before an unprotected disk is lost to such a rename', async () => {
    const team = await onYandex({ boot: VM.boot });
    team.rename('boot', 'data', { name: 'data' });
    expect(await team.read()).toMatch(/MAYBE_RENAMED[\s\S]*beside input:\n +logical_id: boot\n/);
  });
});

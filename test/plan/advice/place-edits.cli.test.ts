// prod and dev read one playbook. Each test pastes the lines that prod's plan prints.
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { openYcCloudInside } from '../../support/cloud/yandex.ts';

type Keys = Record<string, unknown>;

const DEFAULTS = {
  provider: 'yandex',
  reconcile: 'enforce',
  prune: true,
  auth: { type: 'yc_profile' },
  settings: { folder_id: 'b1gexamplefolder0001' },
  identity: { project: 'acme', owner: 'platform' },
};
const ZONE = { zone_id: 'ru-central1-a' };
const SSH = ['ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4'];

const ensure = (step: string, kind: string, input: Keys = {}, keys: Keys = {}): Keys => ({
  step,
  action: `yandex.${kind}.ensure`,
  input: { name: `${step}-{{ infra.stack }}`, ...input },
  ...keys,
});
const disk = (keys: Keys, input: Keys = {}) =>
  ensure('store', 'compute.disk', { ...ZONE, size_gib: 20, blank: true, ...input }, keys);

async function openRepository(workflow: Keys[], workload: Keys = {}, stacks = ['dev', 'prod']) {
  const cloud = await openYcCloudInside();
  const entries = stacks.map((stack) => `${stack}: { workload: [${stack}.yaml] }`);
  cloud.writeText('infra.yaml', `playbooks: [playbook.yaml]\nstacks: { ${entries.join(', ')} }`);
  const unprotect: string[] = [];
  const save = () =>
    cloud.writeText(
      'playbook.yaml',
      JSON.stringify(
        { apiVersion: 'infra/v1', metadata: { name: 'shop' }, workload, defaults: DEFAULTS, unprotect, workflow },
        null,
        1,
      ),
    );
  save();
  for (const stack of stacks) cloud.writeText(`${stack}.yaml`, '{}');
  for (const stack of stacks) await cloud.applied('--stack', stack);
  const printed = async (verb: string) => {
    save();
    return (await cloud.run([verb, '--stack', 'prod'])).stdout;
  };
  const changes = async (verb: string, stack: string) => {
    const { steps } = await cloud.json(`${verb} --stack ${stack}`);
    return steps.flatMap(({ change, held, record }: Keys) =>
      held !== null ? 'held' : change === 'none' ? (record ?? []) : change,
    );
  };
  function paste(text: string): void {
    const blocks = /this\s+(?:under\s+(\w+)\s+)?in\s+(?:the\s+step\s+(\w+)\s+of\s+)?(\w+\.yaml):\n((?: +\w+: .*\n)+)/g;
    for (const [, under, name, file = '', lines = ''] of text.matchAll(blocks)) {
      const place: Keys = workflow.find((one) => one['step'] === name) ?? { workload };
      if (file === 'playbook.yaml') Object.assign(under === undefined ? place : Object(place[under]), parse(lines));
      else cloud.writeText(file, JSON.stringify({ ...parse(cloud.readText(file)), ...parse(lines) }));
    }
    save();
  }
  return { cloud, printed, changes, paste, unprotect };
}

const prose = (text: string) => text.replace(/\s+/g, ' ');

test("the line for protect keeps dev's value, and is not advised twice", async () => {
  const { cloud, printed, changes, paste } = await openRepository([disk({ protect: true })]);
  const text = await printed('destroy');
  expect(text).toContain('you lose its data. To leave stack dev unchanged');
  expect(text).toContain(`\n  protect: "{{ false if infra.stack == 'prod' else true }}"\n`);
  paste(text);
  expect(await printed('destroy')).toContain('apply the step store first, which has the edit already');
  await cloud.applied('--stack', 'prod');
  expect([await changes('destroy', 'prod'), await changes('plan', 'dev')]).toEqual([['delete'], []]);
});

test('a repository with one stack gets no word about others', async () => {
  const text = await (await openRepository([disk({ protect: true })], {}, ['prod'])).printed('destroy');
  expect(text).toContain('write protect: false in the step store');
  expect(text).not.toMatch(/alone|infra\.stack|step too/);
});

test("a variable is set in the stack's own file, unless another step reads it", async () => {
  const protect = '{{ workload.keep }}';
  const steps = [disk({ protect })];
  const { printed } = await openRepository(steps, { keep: true });
  expect(await printed('destroy')).toContain('write this in prod.yaml:\n  keep: false\n');
  steps.push(ensure('net', 'vpc.network', {}, { protect }));
  expect(await printed('destroy')).toContain(`"{{ false if infra.stack == 'prod' else workload.keep }}"`);
});

/** Prod's disk has grown by hand, so its step can't be applied. */
async function withGrownDisk(size: unknown) {
  const repository = await openRepository([disk({}, { size_gib: size })]);
  await repository.cloud.yc(...'compute disk update --name store-prod --size 120'.split(' '));
  return repository;
}

test('a lasting value becomes a variable, whose present value stays for dev', async () => {
  const { printed, changes, paste } = await withGrownDisk(20);
  const text = await printed('plan');
  expect(prose(text)).toContain(
    'To leave stack dev unchanged, write this under workload in playbook.yaml: store_size_gib: 20 ' +
      'And this under input in the step store of playbook.yaml: size_gib: "{{ workload.store_size_gib }}" ' +
      'And this in prod.yaml: store_size_gib: 120 ',
  );
  paste(text);
  expect(await changes('plan', 'prod')).not.toContain('blocked');
  expect(await changes('plan', 'dev')).toEqual([]);
});

test.each([
  ['the stack has no file of its own', 'infra.yaml', 'playbooks: [playbook.yaml]\nstacks: { dev: {}, prod: {} }'],
  ["dev's file has the variable's name", 'dev.yaml', 'store_size_gib: 5'],
])('a lasting value gets the plain edit if %s', async (_, file, content) => {
  const { cloud, printed } = await withGrownDisk(20);
  cloud.writeText(file, content);
  const text = prose(await printed('plan'));
  expect(text).toMatch(/write size_gib: 120\..* An edit of that step reaches stack dev too\./);
  expect(text).not.toContain('{{');
});

test("a template on the stack's name gets the new value, and no second template", async () => {
  const { printed } = await withGrownDisk("{{ 80 if infra.stack == 'prod' else 50 }}");
  expect(await printed('plan')).toContain(` size_gib: "{{ 120 if infra.stack == 'prod' else 50 }}"\n`);
});

test("dev's lifted protection is extended to prod", async () => {
  const { cloud, printed, changes, paste } = await openRepository([disk({ protect: "{{ infra.stack != 'dev' }}" })]);
  const text = await printed('destroy');
  expect(text).toContain(`\n  protect: "{{ false if infra.stack in ['dev', 'prod'] else true }}"\n`);
  paste(text);
  await cloud.applied('--stack', 'prod');
  expect([await changes('destroy', 'prod'), await changes('plan', 'dev')]).toEqual([['delete'], []]);
});

test('a lost step is first to be put back, and comes back for its delete in prod alone', async () => {
  const steps = [ensure('net', 'vpc.network'), disk({ protect: true })];
  const { printed, changes, paste } = await openRepository(steps);
  steps.pop();
  const text = await printed('plan');
  expect(prose(text)).toContain('hint: If you did not mean to remove its step, put it back.');
  steps.push(disk({}));
  paste(text);
  expect([await changes('plan', 'prod'), await changes('plan', 'dev')]).toEqual([['protect'], ['held']]);
});

test('a step that only prod has disabled is not advised to be disabled for dev', async () => {
  const step = disk({ protect: true });
  const { printed } = await openRepository([ensure('net', 'vpc.network'), step]);
  step['enabled'] = "{{ infra.stack == 'dev' }}";
  const text = await printed('plan');
  expect(text).toContain(`protect: "{{ false if infra.stack == 'prod' else true }}"`);
  expect(text).not.toContain('enabled:');
});

test("a used subnet's successor unblocks prod, and leaves dev alone", async () => {
  const { cloud, printed, changes, paste } = await openRepository(steps(), { cidr: '10.0.0.0/24' });
  function steps() {
    return [
      ensure('net', 'vpc.network'),
      ensure('sub', 'vpc.subnet', { ...ZONE, ipv4_cidr: '{{ workload.cidr }}', network_dependency: 'net' }),
      ensure('boot', 'compute.disk', { ...ZONE, size_gib: 20, image_family: 'ubuntu-2404-lts' }),
      ensure('vm', 'compute.instance', {
        ...ZONE,
        cores: 2,
        memory_gib: 2,
        boot_disk_dependency: 'boot',
        subnet_dependency: 'sub',
        ssh_public_keys: SSH,
      }),
    ];
  }
  cloud.writeText('prod.yaml', 'cidr: 10.8.0.0/24');
  const text = await printed('plan');
  expect(prose(text)).toContain('add replace_on: [subnet_id] to vm');
  paste(text);
  await cloud.applied('--stack', 'prod');
  expect([await changes('plan', 'prod'), await changes('plan', 'dev')]).toEqual([[], []]);
});

test("a shipped module's resource is advised its inputs", async () => {
  const given = { name: 'web-{{ infra.stack }}', ssh_public_keys: SSH, disk_gib: '{{ workload.size }}' };
  const { cloud, printed, changes, paste } = await openRepository(
    [{ step: 'vm', use: 'infra/yandex-machine', with: given }],
    { size: 30 },
  );
  cloud.writeText('prod.yaml', 'size: 20');
  expect(prose(await printed('plan'))).toMatch(
    /hint: Keep the live value: write disk_gib: 30 under with in the step vm\..* in prod.yaml: size: 30/,
  );
  cloud.writeText('prod.yaml', '{}');
  const text = await printed('destroy');
  expect(text).toContain(
    'protect_disk: false under with, and protect: false in the step vm (for all the steps of its module)',
  );
  paste(text);
  await cloud.applied('--stack', 'prod');
  expect(await changes('destroy', 'prod')).not.toContain('held');
  expect(await changes('plan', 'dev')).toEqual([]);
});

test("a database that inherits its cluster's protection is advised only to turn that off", async () => {
  const hosts = [{ ...ZONE, subnet_dependency: 'sub' }];
  const steps = [
    ensure('net', 'vpc.network'),
    ensure('sub', 'vpc.subnet', { ...ZONE, ipv4_cidr: '10.0.0.0/24', network_dependency: 'net' }),
    ensure('pg', 'postgresql.cluster', {
      version: 17,
      resource_preset_id: 's3-c2-m8',
      disk_size_gib: 10,
      network_dependency: 'net',
      hosts,
      deletion_protection: true,
    }),
    ensure('secret', 'lockbox.secret'),
    ensure('password', 'lockbox.version', {
      name: undefined,
      lockbox_dependency: 'secret',
      key: 'password',
      generate: { length: 32 },
    }),
    ensure('user', 'postgresql.user', {
      cluster_dependency: 'pg',
      name: 'app',
      password: '{{ steps.password.value }}',
    }),
    ensure('orders', 'postgresql.database', {
      cluster_dependency: 'pg',
      name: 'orders',
      owner: '{{ steps.user.resource.name }}',
    }),
  ];
  const { cloud, printed, changes, paste, unprotect } = await openRepository(steps);
  steps.pop();
  await printed('plan');
  unprotect.push((await cloud.json('plan --stack prod')).undeclared[0].urn);
  const text = await printed('plan');
  expect(prose(text)).toContain('turn deletion_protection off in the step pg');
  expect(text).not.toContain('protect: false');
  expect((await cloud.json('plan --stack prod')).diagnostics).toContainEqual(
    expect.objectContaining({ code: 'UNPROTECT_IGNORED' }),
  );
  paste(text);
  await cloud.converge('--stack', 'prod');
  expect([await changes('plan', 'prod'), await changes('plan', 'dev')]).toEqual([['delete'], ['held']]);
});

test("a database's delete step is advised to turn its cluster's protection off in prod alone", async () => {
  const inCluster = { cluster_dependency: 'cluster' };
  const steps = [
    ensure('net', 'vpc.network'),
    ensure('subnet', 'vpc.subnet', { ...ZONE, ipv4_cidr: '10.1.0.0/24', network_dependency: 'net' }),
    ensure('cluster', 'postgresql.cluster', {
      ...{ network_dependency: 'net', hosts: [{ ...ZONE, subnet_dependency: 'subnet' }], deletion_protection: true },
      ...{ version: '16', resource_preset_id: 's3-c2-m8', disk_type_id: 'network-ssd', disk_size_gib: 20 },
    }),
    ensure('user', 'postgresql.user', { ...inCluster, name: 'app' }),
    ensure('db', 'postgresql.database', { ...inCluster, name: 'orders', owner: 'app' }, { depends_on: ['user'] }),
  ];
  const { cloud, printed, changes, paste } = await openRepository(steps);
  steps[4] = { step: 'db', action: 'yandex.postgresql.database.delete' };
  paste(await printed('plan'));
  expect([await changes('plan', 'prod'), await changes('plan', 'dev')]).toEqual([['delete', 'update'], ['blocked']]);
  await cloud.applied('--stack', 'prod');
  expect(await changes('plan', 'prod')).toEqual([]);
});

test.each([[[]], [['--replace', 'db/database']]])(
  'a renamed database is not advised to unprotect its cluster, which would not unblock it: %j',
  async (flags) => {
    const hosts = [{ ...ZONE, subnet_id: '{{ steps.sub.resource.id }}' }];
    const given = { name: 'main', network_id: '{{ steps.net.resource.id }}', hosts, database: 'orders' };
    const steps = [
      ensure('net', 'vpc.network'),
      ensure('sub', 'vpc.subnet', { ...ZONE, ipv4_cidr: '10.0.0.0/24', network_dependency: 'net' }),
      { step: 'db', use: 'infra/yandex-postgres', with: given },
    ];
    const { cloud, printed } = await openRepository(steps, {}, ['prod']);
    given.database = 'sales';
    await printed('plan');
    const text = prose((await cloud.run(['plan', '--stack', 'prod', ...flags])).stdout);
    expect(text).toContain('To keep it, go back to database: orders');
    expect(text).not.toContain('deletion_protection');
  },
);

test('the advice to close a protected public grant unprotects it in prod alone', async () => {
  const input = { role: 'serverless.containers.invoker', container_dependency: 'app', subject: 'system:allUsers' };
  const { cloud } = await openRepository([
    ensure('app', 'serverless.container', { image: 'cr.yandex/x/app:1' }),
    { step: 'public', action: 'yandex.iam.grant.ensure', input, protect: true },
  ]);
  expect((await cloud.json('destroy --stack prod')).diagnostics).toMatchObject([
    {
      code: 'STAYS_PUBLIC',
      hint: expect.stringMatching(/leave stack dev unchanged.*false if infra.stack == 'prod' else true/),
    },
  ]);
});

test('the undo of a mistaken size needs no variable, which would keep the mistake for dev', async () => {
  const steps = [disk({})];
  const { printed } = await openRepository(steps);
  steps[0] = disk({}, { size_gib: 10 });
  const text = prose(await printed('plan'));
  expect(text).toMatch(/write size_gib: 20\..* An edit of that step reaches stack dev too\./);
  expect(text).not.toContain('workload');
});

test('a mistaken variable that both stacks read is undone where it was edited', async () => {
  const workload = { size: 20 };
  const { printed } = await openRepository([disk({}, { size_gib: '{{ workload.size }}' })], workload);
  workload.size = 10;
  const text = prose(await printed('plan'));
  expect(text).toContain('reaches stack dev too, so undo your edit where you made it.');
  expect(text).not.toContain('prod.yaml');
});

test('dev keeps a value that it has applied, and that prod undoes', async () => {
  const steps = [disk({ protect: false })];
  const { cloud, printed, changes, paste } = await openRepository(steps);
  steps[0] = disk({ protect: false }, { size_gib: 10 });
  await printed('plan');
  await cloud.applied('--stack', 'dev', '--replace', 'store');
  paste(await printed('plan'));
  expect([await changes('plan', 'prod'), await changes('plan', 'dev')]).toEqual([[], []]);
});

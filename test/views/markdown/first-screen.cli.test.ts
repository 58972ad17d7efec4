// Many reviewers read only the top of a pull request's comment.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { openPull } from '../../support/ci/pull.ts';
import { infraInside } from '../../support/program/cli-host.ts';
import { readMarkdown } from '../support/parsed.ts';

const step = (name: string, action: string, input: object, more: object = {}) => ({
  step: name,
  action,
  input,
  ...more,
});
const FOLDER = 'b1gexamplefolder0001';
const GOOGLE = { project: 'acme-shop', region: 'europe-west1' };
const YANDEX = { settings: { folder_id: FOLDER }, identity: { project: 'shop', owner: 'web' } };
const PROJECT = {
  step: 'project',
  use: 'infra/project',
  with: {
    project: 'acme-shop',
    parent: 'organizations/123456789012',
    billing_account: '0A1B2C-3D4E5F-6A7B8C',
    services: ['compute', 'iam', 'run', 'secretmanager', 'servicenetworking', 'sqladmin'],
  },
};
const grant = (name: string, role: string) =>
  step(name, 'google.iam.bindings.ensure', {
    resource: 'projects/acme-shop',
    role,
    member: `user:${name}@acme.example`,
  });
const ycGrant = (name: string, role: string) =>
  step(name, 'yandex.iam.grant.ensure', { folder_id: FOLDER, role, subject: `userAccount:aje${name.padEnd(17, '0')}` });
const NAMES = Array.from({ length: 30 }, (_, at) => `dev${at}x`);
const network = (from: unknown) => ({
  step: 'net',
  use: 'infra/network',
  with: { allow: [{ name: 'ssh', from, ports: [22] }] },
});
const database = (databaseVersion: string, retainedBackups = 30) =>
  step('db', 'google.sqladmin.instances.ensure', {
    name: 'main',
    databaseVersion,
    settings: {
      edition: 'ENTERPRISE',
      tier: 'db-custom-1-3840',
      backupConfiguration: { enabled: true, backupRetentionSettings: { retainedBackups } },
    },
  });
const ycGroup = (cidr: string) => [
  step('net', 'yandex.vpc.network.ensure', { name: 'net' }),
  step('group', 'yandex.vpc.security_group.ensure', {
    name: 'db',
    network_id: '{{ steps.net.resource.id }}',
    rules: [
      { direction: 'ingress', protocol: 'tcp', port: 6432, cidr },
      { direction: 'egress', protocol: 'any', cidr: '0.0.0.0/0' },
    ],
  }),
];

/** Applies `before`, and gives the comment on a pull request that has `after`. */
async function commentOn(defaults: object, before: readonly object[], after: readonly object[]) {
  const { cwd, ci, pull } = await openPull('github');
  const declare = (workflow: readonly object[]) => {
    const all = { stack: 'prod', reconcile: 'enforce', ...defaults };
    const playbook = { apiVersion: 'infra/v1', metadata: { name: 'shop' }, defaults: all, workflow };
    writeFileSync(join(cwd, 'p.yaml'), JSON.stringify(playbook));
  };
  const run = (...words: string[]) => infraInside([...words, 'p.yaml', '--emulator'], { cwd });
  declare(before);
  const { digest } = JSON.parse((await run('plan', '--format', 'json')).stdout);
  expect(await run('apply', '--confirm', digest)).toMatchObject({ code: 0 });
  declare(after);
  await ci('plan');
  const body = pull.comments[0]?.body ?? '';
  const read = (markdown: string) => readMarkdown(markdown).text.replaceAll('\u200b', '').replace(/\s+/g, ' ');
  return { top: read(body.split('\n').slice(0, 25).join('\n')), whole: read(body), run };
}

test.each<[string, object, object, RegExp]>([
  ['an open port', network('10.0.0.0/8'), network('0.0.0.0/0'), /Public access.*admits 0\.0\.0\.0\/0 on tcp:22/],
  [
    'an owner',
    grant('eve', 'roles/viewer'),
    grant('eve', 'roles/owner'),
    /1 grants roles\/owner.*Owner or admin roles \(1\).*eve@acme.example gains roles\/owner/,
  ],
  [
    'a lost role',
    grant('eve', 'roles/viewer'),
    grant('bo', 'roles/viewer'),
    /Roles lost.*eve@acme.example loses roles\/viewer/,
  ],
  [
    'fewer backups',
    database('POSTGRES_16'),
    database('POSTGRES_16', 2),
    /Rules that delete data.*retainedBackups.*30 → 2/,
  ],
])('the top of a comment has %s among 30 grants, with its value', async (_, before, after, told) => {
  const ordinary = NAMES.map((name) => grant(name, 'roles/logging.viewer'));
  const { top } = await commentOn({ ...GOOGLE, prune: true }, [PROJECT, before], [PROJECT, ...ordinary, after]);
  expect(top).toMatch(told);
});

test("the top of a comment has Yandex's admin and its open port, and the terminal has them too", async () => {
  const ordinary = NAMES.map((name) => ycGrant(name, 'storage.editor'));
  const after = [...ycGroup('0.0.0.0/0'), ...ordinary, ycGrant('eve', 'admin')];
  const { top, run } = await commentOn(YANDEX, ycGroup('10.0.0.0/24'), after);
  const told =
    /Owner or admin roles \(1\).*gains admin.*Public access.*admits 0\.0\.0\.0\/0 on tcp:6432 Roles gained \(30\)/;
  expect(top.replaceAll('⚠️ ', '')).toMatch(told);
  expect((await run('plan')).stdout.replace(/\s+/g, ' ')).toMatch(told);
  const { steps } = JSON.parse((await run('plan', '--format', 'json')).stdout);
  expect(steps.find(({ address }: { address: string }) => address === 'eve').dangers).toEqual(['role-gained']);
});

test('a comment counts once, and leaves the code and the hint of a danger to its step', async () => {
  const { whole, run } = await commentOn(
    GOOGLE,
    [PROJECT, database('POSTGRES_16')],
    [PROJECT, database('POSTGRES_17')],
  );
  const [dangers, steps] = whole.split(' Steps ');
  expect(dangers).toMatch(/can't be undone.*databaseVersion: POSTGRES_16 → POSTGRES_17/);
  expect(dangers).not.toMatch(/IRREVERSIBLE|hint/i);
  expect(steps).toMatch(/IRREVERSIBLE.*hint: Try it on a clone/);
  expect(whole.match(/1 to change/g)).toHaveLength(1);
  // Scripts read this line, outside a comment.
  expect((await run('plan', '--format', 'markdown')).stdout).toMatch(/^Plan: 0 to create, 1 to change, 0 to delete/m);
});

test('a danger hides a secret value as the diff does', async () => {
  const rule = (range: string, port: string) =>
    step('ssh', 'google.compute.firewalls.ensure', {
      name: 'ssh',
      network: 'main',
      sourceRanges: [range],
      allowed: [{ IPProtocol: 'tcp', ports: [port] }],
    });
  const flagged = (value: string) =>
    step('db', 'google.sqladmin.instances.ensure', {
      name: 'main',
      databaseVersion: 'POSTGRES_16',
      settings: {
        edition: 'ENTERPRISE',
        tier: 'db-custom-1-3840',
        databaseFlags: [{ name: 'max_connections', value }],
      },
    });
  const base = [PROJECT, { step: 'net', use: 'infra/network' }];
  const { whole, run } = await commentOn(
    GOOGLE,
    [...base, rule('10.0.0.0/8', '22'), flagged('100')],
    [...base, rule('0.0.0.0/0', '{{ "48213" | secret }}'), flagged('{{ "73915" | secret }}')],
  );
  expect(whole).toMatch(/Restarts, stops.*max_connections.*Public access.*0\.0\.0\.0\/0/);
  const others = await Promise.all(['human', 'html'].map((format) => run('plan', '--no-save', '--format', format)));
  for (const text of [whole, ...others.map(({ stdout }) => stdout)]) expect(text).not.toMatch(/48213|73915/);
});

test('a comment advises no flag, and no end of a use that the plan ends', async () => {
  const app = (more: object) => ({
    step: 'app',
    use: 'infra/run-service',
    with: { image: 'us-docker.pkg.dev/cloudrun/container/hello', ...more },
  });
  const base = [PROJECT, { step: 'net', use: 'infra/network' }];
  const before = [
    ...base,
    { step: 'db', use: 'infra/postgres' },
    app({ database: '{{ steps.db.outputs.connection }}' }),
  ];
  const pruned = await commentOn({ ...GOOGLE, prune: true }, before, [...base, app({})]);
  expect(pruned.whole).toMatch(/app\/reads.*It is deleted together with the protected resource that keeps it/);
  expect(pruned.whole).not.toMatch(/End that use first| -v /);

  const left = await commentOn({ ...GOOGLE, prune: false }, [PROJECT, grant('eve', 'roles/viewer')], [PROJECT]);
  expect(left.whole).toContain('Set prune: true under defaults to delete them.');
  expect(left.whole).not.toContain('--prune');
});

const SSH = [{ IPProtocol: 'tcp', ports: ['22'] }];
const NETWORK = step('net', 'google.compute.networks.ensure', { name: 'main', autoCreateSubnetworks: false });
const firewall = (name: string, more: object) =>
  step(name, 'google.compute.firewalls.ensure', { name, network: 'main', sourceRanges: ['0.0.0.0/0'], ...more });
const service = (more: object) =>
  step('api', 'google.run.services.ensure', {
    name: 'api',
    template: { containers: [{ image: 'us-docker.pkg.dev/cloudrun/container/hello' }] },
    ...more,
  });

test('a danger that is told in words has the edit that causes it, and no other', async () => {
  const hidden = [{ IPProtocol: 'tcp', ports: ['{{ "48213" | secret }}'] }];
  const { whole, run } = await commentOn(
    GOOGLE,
    [
      PROJECT,
      NETWORK,
      firewall('all', { allowed: SSH, targetTags: ['bastion'] }),
      firewall('deny', { denied: SSH, priority: 100 }),
      firewall('more', { allowed: SSH, targetTags: ['bastion'] }),
      firewall('ahead', { allowed: SSH, priority: 2000 }),
      firewall('hidden', { allowed: hidden, priority: 2000 }),
      service({ ingress: 'INGRESS_TRAFFIC_INTERNAL_ONLY' }),
    ],
    [
      PROJECT,
      NETWORK,
      firewall('all', { allowed: SSH, targetTags: [], description: 'unrelated' }),
      firewall('deny', { denied: SSH, priority: 100, disabled: true, description: 'unrelated' }),
      firewall('more', { allowed: SSH, targetTags: ['bastion', 'db'] }),
      firewall('ahead', { allowed: SSH, priority: 10 }),
      firewall('hidden', { allowed: hidden, priority: 20 }),
      service({ ingress: 'INGRESS_TRAFFIC_ALL', invokerIamDisabled: true }),
    ],
  );
  const [dangers] = whole.split(' Steps ');
  for (const told of [
    'every machine of the network, for 0.0.0.0/0 on tcp:22 (targetTags: [bastion] → ',
    'the rule no longer denies (disabled: false → true)',
    'targetTags gains db, for 0.0.0.0/0 on tcp:22 ([bastion] → [bastion, db])',
    'at priority 10, for 0.0.0.0/0 on tcp:22 (priority: 2000 → 10)',
    '(priority: 2000 → 20)',
    '(ingress: INGRESS_TRAFFIC_INTERNAL_ONLY → INGRESS_TRAFFIC_ALL)',
  ])
    expect.soft(dangers).toContain(told);
  expect(dangers).not.toContain('unrelated');
  expect(whole).not.toContain('48213');
  const json = (await run('plan', '--format', 'json')).stdout;
  expect(json).toContain('it opens every machine of the network"');
  expect(json).not.toMatch(/causes|on tcp:22/);
});

test('many owners come first, and leave room for the other dangers', async () => {
  const owners = NAMES.slice(0, 16).map((name) => grant(name, 'roles/owner'));
  const { top, run } = await commentOn(
    GOOGLE,
    [PROJECT, network('10.0.0.0/8'), database('POSTGRES_16')],
    [PROJECT, network('0.0.0.0/0'), database('POSTGRES_17', 2), ...owners],
  );
  const order = /Owner or admin roles.*dev0x@.*dev15x@.*Rules that delete data.*be undone.*Public access.*tcp:22/s;
  expect(top).toMatch(order);
  const page = (await run('plan', '--format', 'html')).stdout;
  expect(page.match(/<div class="danger [^>]*id="([^"]+)"/)?.[1]).toBe('broad-role');
});

test("a machine's stop has only the edits that need it", async () => {
  const machine = (machineType: string, value: string) =>
    step(
      'vm',
      'google.compute.instances.ensure',
      {
        name: 'vm',
        zone: 'europe-west1-b',
        machineType,
        metadata: { items: [{ key: 'startup-script', value }] },
        disks: [
          { boot: true, initializeParams: { sourceImage: 'projects/debian-cloud/global/images/family/debian-12' } },
        ],
        networkInterfaces: [{ network: 'default' }],
      },
      { allow_restart: true },
    );
  const { whole } = await commentOn(
    GOOGLE,
    [PROJECT, machine('e2-small', 'echo one')],
    [PROJECT, machine('e2-medium', 'echo two')],
  );
  const [dangers] = whole.split(' Steps ');
  expect(dangers).toMatch(/Restarts, stops.*e2-small → \S*e2-medium/);
  expect(dangers).not.toContain('echo');
});

test('a danger has a long value whole, as its step has', async () => {
  const subscription = (end: string) => [
    step('topic', 'google.pubsub.topics.ensure', { name: 'pay' }),
    step(
      'sub',
      'google.pubsub.subscriptions.ensure',
      { name: 'sub', topic: 'pay', filter: `attributes:${end}${'x'.repeat(150)}` },
      { replace: true },
    ),
  ];
  const { whole } = await commentOn(GOOGLE, subscription('one'), subscription('two'));
  const [dangers, steps] = whole.split(' Steps ');
  expect(dangers).toMatch(/filter: .*onex{150}.*twox{150}/);
  expect(steps).toContain('x'.repeat(150));
});

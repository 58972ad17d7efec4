import { execFileSync, spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { expectExit } from '../../../support/cloud/google.ts';
import { run } from '../../../support/scenes/terraform.ts';
import { stateOf, stored } from '../../../support/scenes/terraform-states.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

function topic(module: string, name: string, project = 'acme-shop', more = {}) {
  const values = { id: `projects/${project}/topics/${name}`, project, name, ...more };
  return { ...stored(`pubsub_topic.${name}`, values), ...(module && { module }) };
}

const password = (module: string) => ({
  module,
  mode: 'managed',
  type: 'random_password',
  name: 'token',
  instances: [
    { attributes: { result: 'canary-password' }, sensitive_attributes: [[{ type: 'get_attr', value: 'result' }]] },
  ],
});

const ESTATE = [
  topic('module.queue["orders"]', 'orders', 'acme-shop', { labels: { token: 'canary-password' } }),
  topic(`module.queue["ann's"].module.inner`, 'anns'),
  topic('module.queue_old', 'old'),
  topic('', 'dead'),
  password('module.secrets'),
];

async function imported(resources: readonly object[], ...targets: string[]) {
  const flags = [...targets.flatMap((target) => ['--target', target]), '--stack', 'prod'];
  const ended = await run(stateOf(resources), ...flags);
  expectExit(ended, 0);
  expect(ended.stdout + ended.stderr).not.toContain('canary');
  return { text: ended.stdout, notes: ended.stderr.replace(/\s+/g, ' '), playbook: parse(ended.stdout) };
}

const namesIn = ({ workflow }: { workflow: object[] }) =>
  [...new Set(JSON.stringify(workflow).match(/(?<=topics\/)\w+/g))].sort();

describe('--target', () => {
  test('takes a module call with all its instances, and hides the secrets of the whole state', async () => {
    const { text, playbook } = await imported(ESTATE, 'module.queue');
    expect(namesIn(playbook)).toEqual(['anns', 'orders']);
    expect(text.match(/(?<=from = ).*/g)).toEqual(['module.queue']);
  });

  test('can be repeated, and names a target that Terraform keeps', async () => {
    const { text, notes } = await imported(ESTATE, 'google_pubsub_topic.dead', 'module.queue_old', 'module.secrets');
    expect(text.match(/(?<=from = ).*/g)?.sort()).toEqual(['google_pubsub_topic.dead', 'module.queue_old']);
    expect(notes).toContain('Terraform keeps module.secrets');
  });

  test.each([
    ['module.queue["orders"]', 'give --target module.queue'],
    ['module.queue[orders]', 'give --target module.queue'],
    ['module.queue["orders"].google_pubsub_topic.orders', 'give --target module.queue'],
    ['google_pubsub_topic.dead[0]', 'give --target google_pubsub_topic.dead'],
    ['queue', 'give --target module.queue'],
    ['module.qeue', 'module.queue'],
    ['data.google_project.this', 'is a data source'],
    ['', 'terraform state list'],
  ])('refuses %j', async (target, words) => {
    const ended = await run(stateOf(ESTATE), '--target', target, '--stack', 'prod');
    expectExit(ended, 3);
    expect(ended.stderr).toContain(words);
  });

  test('needs --stack', async () => {
    const ended = await run(stateOf(ESTATE), '--target', 'module.queue');
    expectExit(ended, 3);
    expect(ended.stderr).toContain('add --stack');
  });
});

describe('removal', () => {
  test('no two parts share a name, be they the same module of two states', async () => {
    const nameOf = async (project: string, ...targets: string[]) =>
      (await imported([topic('module.db', 'a', project), topic('', 'db', project)], ...targets)).playbook.metadata.name;
    const names = [
      await nameOf('acme-shop', 'module.db'),
      await nameOf('acme-logs', 'module.db'),
      await nameOf('acme-shop', 'google_pubsub_topic.db'),
      await nameOf('acme-shop', 'module.db', 'google_pubsub_topic.db'),
    ];
    expect(new Set(names).size).toBe(4);
    expect(names[0]).toMatch(/^terraform-db-[0-9a-f]{6}$/);
    expect(await nameOf('acme-shop', 'google_pubsub_topic.db', 'module.db')).toBe(names[3]);
  });

  test('nor do two whole states of one file name', async () => {
    const [shop, logs] = [await imported([topic('', 'db')]), await imported([topic('', 'db', 'acme-logs')])];
    expect(shop.playbook.metadata.name).not.toBe(logs.playbook.metadata.name);
  });

  test('an import has no key for it, and says what a removal does', async () => {
    for (const { playbook, text, notes } of [await imported(ESTATE, 'module.queue'), await imported(ESTATE)]) {
      expect([playbook.defaults.dropped_fields, playbook.defaults.prune]).toEqual([undefined, undefined]);
      for (const said of [text, notes]) expect(said).toContain('a step or field that you remove leaves the cloud too');
    }
  });
});

describe("the last comment's commands", () => {
  /** It logs its words. As Terraform does, a move leaves a backup beside the state. */
  const TERRAFORM = `#!/bin/sh
printf '%s\\n' "$2 $5" >> calls
[ "$FAILS" != login ] || exit 1
[ "$2" != pull ] || cat remote
[ "$2" != mv ] || { cp "\${3#-state=}" "\${3#-state=}.backup" && [ "$5" != "$FAILS" ]; }
`;

  async function handedOver() {
    const { text, playbook } = await imported(ESTATE, 'module.queue', 'google_pubsub_topic.dead');
    const [cwd, TMPDIR] = [temporaryFolder(), temporaryFolder()];
    writeFileSync(join(cwd, 'terraform'), TERRAFORM, { mode: 0o755 });
    writeFileSync(join(cwd, 'queue.yaml'), text);
    writeFileSync(join(cwd, 'remote'), 'before');
    const [leave = '', back = ''] = text
      .slice(text.indexOf('# After `infra adopt'))
      .split('# To go back')
      .map((half) =>
        half
          .match(/(?<=^# {3,})(\(|terraform ).*/gm)
          ?.join('\n')
          .replace('<this file>', 'queue.yaml'),
      );
    const env = { PATH: `${cwd}:${process.env['PATH']}`, TMPDIR };
    const refused = spawnSync('sh', ['-c', leave], { cwd, env: { ...env, FAILS: 'login' } });
    expect([refused.status, readdirSync(cwd).filter((file) => /^(before|removed)/.test(file))]).toEqual([1, []]);
    execFileSync('sh', ['-c', leave], { cwd, env });
    writeFileSync(join(cwd, 'remote'), 'after');
    writeFileSync(join(cwd, 'calls'), '');
    return {
      name: playbook.metadata.name,
      read: (file: string) => readFileSync(join(cwd, file), 'utf8'),
      sh: (script: string, FAILS = '') => spawnSync('sh', ['-c', script], { cwd, env: { ...env, FAILS } }).status,
      leftOver: () => readdirSync(TMPDIR),
      leave,
      back,
    };
  }

  test('save the state and the blocks under the name of the part, and overwrite neither', async () => {
    const { name, read, sh, leave } = await handedOver();
    expect(read(`removed-${name}.tf`)).toMatch(/^(removed \{\n.*\n.*destroy = false.*\n\}\n){2}$/);
    for (const line of leave.split('\n')) expect(sh(line)).not.toBe(0);
    expect(read(`before-${name}.tfstate`)).toBe('before');
  });

  test('move each module instance and block back, and leave no copy of a state', async () => {
    const { read, sh, back, leftOver } = await handedOver();
    expect(sh(back)).toBe(0);
    expect(read('calls').split('\n')).toEqual([
      'pull ',
      'mv module.queue["orders"]',
      `mv module.queue["ann's"]`,
      'mv google_pubsub_topic.dead',
      'push ',
      '',
    ]);
    expect(leftOver()).toEqual([]);
  });

  test('stop at the first failure', async () => {
    const { read, sh, back, leftOver } = await handedOver();
    expect(sh(back, 'module.queue["orders"]')).not.toBe(0);
    expect(read('calls')).toBe('pull \nmv module.queue["orders"]\n');
    expect(leftOver()).toEqual([]);
  });
});

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runCli } from '../../../src/cli/program.ts';
import { fakeHost, infraInside, runInfra } from '../../support/program/cli-host.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const SERVICE = readFileSync(
  new URL('../../../fixtures/playbooks/small-service/playbook.yaml', import.meta.url),
  'utf8',
);
const IMAGE = 'us-docker.pkg.dev/cloudrun/container/hello';

function shop(playbook = SERVICE) {
  const cwd = temporaryFolder();
  const write = (text: string) => writeFileSync(join(cwd, 'shop.yaml'), text);
  const run = (argv: readonly string[], env = {}) => infraInside([...argv, '--emulator'], { cwd, env });
  const plan = async (...flags: string[]) => (await run(['plan', 'shop.yaml', ...flags])).stdout;
  const apply = async (env = {}) => run(['apply', '--confirm', /^Digest: (.*)/m.exec(await plan())?.[1] ?? ''], env);
  write(playbook);
  return { cwd, write, run, plan, apply };
}

const widerThan = (width: number, text: string) => text.split('\n').filter(({ length }) => length > width);

test("the README's service plans in short lines, with its image, its database's size and its grant", async () => {
  const { plan, run } = shop();
  const text = await plan();
  expect(widerThan(100, text)).toEqual([]);
  expect(text.split('\n').filter(Boolean).length).toBeLessThanOrEqual(110);
  expect(text).toContain('add grant of roles/secretmanager.secretAccessor to');
  for (const format of [text, await plan('--format', 'markdown')]) {
    expect(format).toMatch(new RegExp(`^ +image: ${IMAGE}$`, 'm'));
    expect(format).toMatch(/^\+ db\/instance: create Cloud SQL instance .*\n(.+\n)+? {6}tier: db-custom-1-3840$/m);
    expect(format).toMatch(/^ {6}dataDiskSizeGb: 20$/m);
    expect(format).toContain('Roles gained (1)');
    expect(format).not.toMatch(/NOT_VISIBLE|WRITE_ONLY|Sent together|shop\.yaml:\d/);
  }
  const markdown = await plan('--format', 'markdown');
  const preformatted = markdown.match(/(?<=<pre.*?>)[^<]*/g)?.join('\n') ?? markdown;
  expect(widerThan(100, preformatted.replace(/&#?\w+;/g, '_'))).toEqual([]);
  expect(await plan('-v')).toMatch(/shop\.yaml:6:10.*NOT_VISIBLE.*WRITE_ONLY.*Sent together/s);

  const narrow = (await run(['plan', 'shop.yaml'], { COLUMNS: '80' })).stdout;
  const words = (one: string) => one.split(/\s+/).filter((word) => word !== '\\');
  expect(widerThan(80, narrow)).toEqual([]);
  expect(words(narrow)).toEqual(words(text));
});

const callers = (uri: string) => `  - step: nightly
    action: google.pubsub.topics.ensure
    input: { name: projects/acme-shop/topics/nightly }
  - step: push
    action: google.pubsub.subscriptions.ensure
    input:
      name: projects/acme-shop/subscriptions/push
      topic: projects/acme-shop/topics/nightly
      pushConfig: { pushEndpoint: "${uri}" }
`;

test('an apply leaves a row for each step, and a new image plans as one change', async () => {
  const base = SERVICE.replace('iam, run', 'iam, pubsub, run');
  const playbook = base + callers('{{ steps.app.outputs.url }}/events');
  const { plan, apply, write, run } = shop(playbook);
  const rows = /^Apply of .*\n((?:.+\n)+)/m.exec((await apply({ COLUMNS: '80' })).stdout)?.[1]?.trimEnd() ?? '';
  expect(rows.split('\n').filter((row) => /^ {2}\+ \S+ +(created|enabled|added|set)\b/.test(row))).toHaveLength(17);
  expect(rows).toMatch(/ enabled +7 APIs/);
  expect(widerThan(80, rows)).toEqual([]);

  write(playbook.replace(IMAGE, `${IMAGE}:v2`));
  const edit = await plan();
  expect(widerThan(100, edit)).toEqual([]);
  expect(edit).toContain(`    template.containers[app].image:\n        ${IMAGE}\n      → ${IMAGE}:v2\n`);
  expect(edit).not.toContain('live: id');
  expect(edit).toContain('Plan: 0 to create, 1 to change, 0 to delete; 22 unchanged.');
  expect(JSON.parse(await plan('--format', 'json')).summary.update).toBe(1);

  write(playbook.replace(IMAGE, `${IMAGE}:v2`).replace('/events', '/other'));
  expect(await plan()).toContain('2 to change');

  const history = async (name: string) => JSON.parse((await run(['why', name, '--format', 'json'])).stdout).history;
  expect(await history('push')).toEqual(
    await history('google:pubsub:subscriptions:projects/acme-shop/subscriptions/push'),
  );
  expect(await history('app/service')).not.toEqual([]);
  expect(await history('service')).toEqual(await history('app/service'));
  expect(await history('reads')).toEqual(await history('app/reads[main-db-password]'));
  expect((await run(['why', 'service'], { COLUMNS: '80' })).stdout).toMatch(/^ {4}stack shop, step app\/service/m);
  expect((await run(['destroy', 'shop.yaml'])).stdout).toContain(
    'write deletion_protection: false under with, and protect: false in the step db',
  );
  expect((await run(['why', 'db'])).stdout).toMatch(/step db\/instance.*step db\/user/s);
});

test('a deleted service account is no lost data, and its warning is printed once', async () => {
  const account = `apiVersion: infra/v1
metadata: { name: shop }
defaults: { stack: shop, reconcile: enforce, auth: { type: gcp_adc } }
workflow:
  - { step: project, use: infra/project, with: { project: acme-shop, parent: organizations/123456789012, billing_account: 0A1B2C-3D4E5F-6A7B8C, services: [iam] } }
  - { step: robot, action: google.iam.serviceAccounts.ensure, input: { project: acme-shop, account_id: shop-robot } }
`;
  const { cwd, apply, plan, write } = shop(account);
  await apply();
  write(account.replace(/.*robot.*\n/, ''));
  const host = { ...fakeHost({ cwd, home: cwd }), areStreamsMerged: true };
  await runCli(['plan', 'shop.yaml', '--emulator', '--prune'], host);
  const printed = host.written.stdout + host.written.stderr;
  expect(printed).toContain('Deletions (1):');
  expect(printed).not.toContain('Data lost');
  expect(printed.match(/Deleting\s+it\s+also\s+deletes/g)).toHaveLength(1);
  expect(printed).not.toMatch(/"\.$/m);
  for (const format of ['json', 'sarif']) {
    const document = await plan('--prune', '--format', format);
    expect(document).toContain('"deletion"');
    expect(document).not.toContain('data-loss');
  }
});

test("a project's destroy warns once that its workloads stop, in every format", async () => {
  const project = SERVICE.replace(/ {2}- \{ step: network.*/s, '').replace(
    'use: infra/project',
    '$&\n    protect: false',
  );
  const { apply, run } = shop(project);
  await apply();
  const destroy = async (...flags: string[]) => (await run(['destroy', 'shop.yaml', ...flags])).stdout;
  const expectOnce = (text: string) => {
    expect(text.match(/stops\s+(all|running)|can\s+stop/g)).toHaveLength(1);
    expect(text.match(/STOPS.{1,6}WORKLOADS/g)).toHaveLength(1);
  };
  for (const format of ['human', 'github', 'junit']) expectOnce(await destroy('--format', format));
  // There the step has the code, with its summary.
  for (const format of ['markdown', 'html'])
    expectOnce((await destroy('--format', format)).replace('This stops running services and machines', ''));
  // Scripts find a warning in SARIF by its code.
  expect(await destroy('--format', 'sarif')).toContain('"ruleId": "STOPS_WORKLOADS"');
  expectOnce(await destroy('-v', '--confirm', /^Digest: (.*)/m.exec(await destroy())?.[1] ?? ''));
});

test('an apply that asks does not repeat the warning of the plan above it, nor the row of its step', async () => {
  const { cwd } = shop(`apiVersion: infra/v1
metadata: { name: shop }
defaults: { stack: shop, reconcile: enforce, auth: { type: gcp_adc } }
workflow:
  - { step: orders, action: google.pubsub.topics.ensure, input: { name: projects/acme-shop/topics/orders } }
`);
  const policy = { name: 'no-topics', resourceTypes: ['*'], condition: 'true', actionType: 'DENY' };
  writeFileSync(join(cwd, 'policy.yaml'), JSON.stringify({ ...policy, severity: 'warning' }));
  const argv = ['apply', 'shop.yaml', '--emulator', '--policy', 'policy.yaml', '--out', 'human=report.txt'];
  const terminal = { cwd, home: cwd, env: { NO_COLOR: '1' }, tty: true, answers: ['yes'] };
  const { code, stdout, stderr } = await runInfra(argv, terminal);
  expect(code, stderr).toBe(0);
  expect((stdout + stderr).match(/POLICY_VIOLATED/g)).toHaveLength(1);
  expect((stdout + stderr).match(/orders +created/g)).toHaveLength(1);
  expect(readFileSync(join(cwd, 'report.txt'), 'utf8')).toContain('POLICY_VIOLATED');
});

test("an apply's report leaves out the normal notes of a held step", async () => {
  const { stdout } = await shop(SERVICE.replace('step: db,', 'step: db, dry_run: true,')).apply();
  expect(stdout).toContain('held (dry_run)');
  expect(stdout).not.toContain('WRITE_ONLY');
});

test('a reference to an unknown step lists the steps', async () => {
  const { stderr } = await shop(SERVICE.replace('steps.db.', 'steps.database.')).run(['plan', 'shop.yaml']);
  expect(stderr).toContain('hint: the steps are project, network, db, app');
});

test('DOT has a cluster for each project', async () => {
  const { cwd } = shop(SERVICE + callers('https://example.com').replaceAll('acme-shop', 'acme-events'));
  const { stdout } = await infraInside(['graph', 'shop.yaml'], { cwd });
  const clusters = [...stdout.matchAll(/subgraph cluster_\d+ \{\n.*label="(.*?)\\l"((?:.*\n)+?) {2}\}/g)];
  const sizes = clusters.map(([, name, nodes = '']) => [name, nodes.match(/^ {4}n_/gm)?.length]);
  expect(Object.fromEntries(sizes)).toEqual({ 'project acme-shop': 20, 'project acme-events': 2 });
});

test("an apply that asks does not repeat the warning that one of its plan's dangers quotes", async () => {
  const project = SERVICE.replace(/ {2}- \{ step: network.*/s, '');
  const { cwd, apply, write } = shop(project.replace('use: infra/project', '$&\n    protect: false'));
  await apply();
  const deletion =
    '{ step: gone, action: google.cloudresourcemanager.projects.delete, input: { project_id: acme-shop } }';
  write(project.replace(/^workflow:.*/ms, `workflow: [${deletion}]\n`));
  const asked = { cwd, home: cwd, tty: true, answers: ['yes'] };
  const { code, stdout, stderr } = await runInfra(['apply', 'shop.yaml', '--emulator'], asked);
  expect(code, stdout + stderr).toBe(0);
  expect((stdout + stderr).match(/STOPS_WORKLOADS/g)).toHaveLength(1);
});

test.each(['xterm', 'dumb'])('an apply that asks lists a danger without a warning once (TERM=%s)', async (TERM) => {
  const project = SERVICE.replace(/ {2}- \{ step: network.*/s, '');
  const input = '{ project_id: acme-shop, role: roles/editor, member: "user:ann@acme.example" }';
  const { cwd } = shop(
    `${project}  - { step: editor, action: google.cloudresourcemanager.projects.iam.ensure_binding, input: ${input} }\n`,
  );
  const asked = { cwd, home: cwd, tty: true, answers: ['yes'], env: { TERM } };
  const { code, stdout, stderr } = await runInfra(['apply', 'shop.yaml', '--emulator'], asked);
  expect(code, stdout + stderr).toBe(0);
  expect((stdout + stderr).match(/ann@acme\.example gains/g)).toHaveLength(1);
});

const short = (defaults: string, ...steps: string[]) => `apiVersion: infra/v1
metadata: { name: shop }
defaults: { stack: shop, project: acme-shop, reconcile: enforce, auth: { type: gcp_adc }, ${defaults} }
workflow: [${steps.join(', ')}]
`;
const topic = (name: string, input = '', keys = '') =>
  `{ step: ${name}, action: google.pubsub.topics.ensure, input: { name: ${name}, ${input} }, ${keys} }`;

test('a record that only the log gets is counted, unless it changes the protection', async () => {
  const { plan, apply, write } = shop(short('', topic('orders')));
  await apply();
  write(short('', topic('orders', 'labels: {}')));
  expect(await plan()).toContain('1 to record (no cloud change)');
  expect(await plan()).not.toContain('= orders');
  expect(await plan('-v')).toContain('record the edit in the log');
  write(short('', topic('orders', 'labels: {}', 'protect: true')));
  expect(await plan()).toContain('record the edit and its changed protection');
});

test.each(['human', 'markdown', 'github'])('a doubtful label of the defaults has one warning in %s', async (format) => {
  const { plan } = shop(short('labels: { Team: shop }', topic('orders'), topic('mails')));
  expect((await plan('--format', format)).match(/DOUBTFUL_VALUE/g)).toHaveLength(1);
});

test('the warning of a label points at the nearest key that sets it', async () => {
  const step = (name: string, keys: string) => `{ step: ${name}, action: google.pubsub.topics.ensure, ${keys} }`;
  const playbook = short(
    'labels: { team: Shop }',
    step('a', 'labels: { tier: web }, input: { name: aaa, labels: { app: a } }'),
    step('b', 'labels: { team: Keyed }, input: { name: bbb }'),
    step('c', 'input: { name: ccc, labels: { team: Own } }'),
  );
  const { stdout } = await shop(playbook).run(['plan', 'shop.yaml', '--format', 'github']);
  const lines = [...stdout.matchAll(/line=(\d+).*DOUBTFUL/g)].map(([, line]) => playbook.split('\n')[Number(line) - 1]);
  expect(lines).toEqual(['Shop', 'Keyed', 'Own'].map((value) => expect.stringContaining(`team: ${value}`)));
});

test('with a zone as the region, no hint advises a name in that region', async () => {
  const subnet = '{ step: sub, action: google.compute.subnetworks.ensure, input: { name: a, network: b } }';
  const machine =
    '{ step: vm, action: google.compute.instances.ensure, input: { name: web, networkInterfaces: [{ subnetwork: a }] } }';
  const { run } = shop(short('region: europe-west1-b, zone: europe-west1-b', subnet, machine));
  expect((await run(['plan', 'shop.yaml'])).stderr).toContain('is not a region: write region: europe-west1\n');
});

import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { sha256Hex } from '../../../src/core/values/value.ts';
import { infraInside } from '../../support/program/cli-host.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const PLAYBOOK = `apiVersion: infra/v1
metadata: { name: shop }
data: { teams: teams.yaml }
filesets: { site: { folder: public, include: ["**", ignored.built] } }
defaults: { stack: shop, project: acme-shop, reconcile: enforce, auth: { type: gcp_adc } }
workflow:
  - { step: queue, use: ./modules/queue.yaml }
  - step: bucket
    action: google.storage.buckets.ensure
    protect: false
    input: { name: acme-site, location: EU, labels: { team: "{{ data.teams.web }}" } }
  - step: page
    loop: "{{ filesets.site }}"
    action: google.storage.buckets.objects.ensure
    input: { bucket: acme-site, name: "{{ item.key }}", file: "{{ item.value }}" }
  - step: robots
    action: google.storage.buckets.objects.ensure
    input: { bucket: acme-site, name: robots.txt, file: robots.txt }
`;
const MODULE = `apiVersion: infra/v1
metadata: { name: queue }
workflow: [{ step: topic, action: google.pubsub.topics.ensure, input: { name: orders } }]
`;
const FILES: Record<string, string> = {
  'infra.yaml': 'stacks: { shop: { playbooks: [shop.yaml], workload: [dev.yaml] } }\n',
  'shop.yaml': PLAYBOOK,
  'dev.yaml': 'size: small\n',
  'teams.yaml': 'web: ann\n',
  'modules/queue.yaml': MODULE,
  'public/index.html': 'Hello\n',
  'public/about.html': 'About\n',
  'robots.txt': 'Allow: /\n',
  'README.md': 'The shop\n',
  '.gitignore': '*.built\n',
};

afterEach(() => vi.unstubAllEnvs());

function openRepository(files = FILES) {
  const cwd = temporaryFolder();
  const identity = ['-c', 'user.name=tester', '-c', 'user.email=tester@acme.example'];
  const git = (...args: string[]) => execFileSync('git', [...identity, ...args], { cwd, encoding: 'utf8' }).trim();
  const write = (path: string, text: string) => {
    mkdirSync(dirname(join(cwd, path)), { recursive: true });
    writeFileSync(join(cwd, path), text);
  };
  const edit = (path: string) => write(path, `${files[path] ?? ''}# edited\n`);
  const commit = () => {
    git('add', '--all');
    git('commit', '--quiet', '--allow-empty', '--message', 'A change');
    return git('rev-parse', 'HEAD');
  };
  const infra = (line: string, env = {}) => infraInside([...line.split(' '), '--emulator'], { cwd, env });
  const json = async (line: string) => {
    const report = JSON.parse((await infra(`${line} --format json`)).stdout);
    expect(report.error, JSON.stringify(report.diagnostics)).toBeUndefined();
    return report;
  };
  const confirm = async (verb = 'apply', env = {}) => {
    const { digest } = await json(`${verb === 'apply' ? 'plan' : verb} --stack shop`);
    const ended = await infra(`${verb} --stack shop --confirm ${digest}`, env);
    expect(ended, ended.stdout).toMatchObject({ code: 0 });
    return ended;
  };
  const lastRun = async () => (await json('history --limit 1')).runs[0];
  const notes = async () => (await infra('log show')).stdout.match(/log\.note/g)?.length ?? 0;
  for (const [path, text] of Object.entries(files)) write(path, text);
  git('init', '--quiet');
  return { cwd, git, write, edit, commit, infra, json, confirm, lastRun, notes };
}

test('history and why name the commit of each run, which the log has once', async () => {
  const repository = openRepository();
  const first = repository.commit();
  await repository.confirm();
  expect(await repository.notes()).toBe(1);
  await repository.confirm();
  expect(await repository.notes()).toBe(1);
  repository.write('teams.yaml', 'web: bob\n');
  const second = repository.commit();
  repository.write('teams.yaml', 'web: eve\n');
  await repository.confirm();

  const [older, newer] = [`commit ${first.slice(0, 7)}`, `commit ${second.slice(0, 7)} with uncommitted edits`];
  expect((await repository.infra('history')).stdout).toMatch(new RegExp(`${newer}[^]*${older}  stack`));
  expect((await repository.infra('why bucket')).stdout).toMatch(new RegExp(`${older}\n[^]*${newer}`));
  expect((await repository.json('why bucket')).commits).toMatchObject([
    { commit: first, has_edits: false },
    { commit: second, has_edits: true },
  ]);
  await repository.confirm('destroy');
  expect(await repository.lastRun()).toMatchObject({ commit: second, has_edits: true });
});

test('an adoption names its commit', async () => {
  const repository = openRepository();
  await repository.confirm();
  const { digest } = await repository.json('forget bucket --stack shop');
  await repository.infra(`forget bucket --stack shop --confirm ${digest}`);
  const commit = repository.commit();
  await repository.confirm('adopt');
  expect(await repository.lastRun()).toMatchObject({ commit, changes: [{ change: 'adopt' }] });
});

test.each([
  ['infra.yaml', true],
  ['shop.yaml', true],
  ['dev.yaml', true],
  ['teams.yaml', true],
  ['modules/queue.yaml', true],
  ['public/index.html', true],
  ['public/a new page.html', true],
  ['robots.txt', true],
  ['public/ignored.built', false],
  ['README.md', false],
  ['notes.txt', false],
])('an edit of %s counts: %s', async (path, has_edits) => {
  const repository = openRepository();
  const commit = repository.commit();
  repository.edit(path);
  await repository.confirm();
  expect(await repository.lastRun()).toMatchObject({ commit, has_edits });
});

test.each([
  ['public/about.html', true],
  ['README.md', false],
])('the removal of %s counts: %s', async (path, has_edits) => {
  const repository = openRepository();
  repository.commit();
  rmSync(join(repository.cwd, path));
  await repository.confirm();
  expect(await repository.lastRun()).toMatchObject({ has_edits });
});

test("an edit of a Yandex machine's user data counts", async () => {
  const userData = '#cloud-config\npackages: [nginx]\n';
  const repository = openRepository({
    'user-data.yaml': '#cloud-config\n',
    'infra.yaml': 'stacks: { shop: { playbooks: [shop.yaml] } }\n',
    'shop.yaml': `apiVersion: infra/v1
metadata: { name: shop }
defaults:
  stack: shop
  reconcile: enforce
  provider: yandex
  auth: { type: yc_profile }
  settings: { folder_id: b1gexamplefolder0001 }
  identity: { project: acme, owner: platform }
  zone: ru-central1-a
workflow:
  - { step: net, action: yandex.vpc.network.ensure, input: { name: net } }
  - { step: sub, action: yandex.vpc.subnet.ensure, input: { name: sub, network_dependency: net, ipv4_cidr: 10.0.0.0/24 } }
  - { step: boot, action: yandex.compute.disk.ensure, input: { name: boot, size_gib: 20, image_family: ubuntu-2404-lts } }
  - step: app
    action: yandex.compute.instance.ensure
    input: { name: app, cores: 2, memory_gib: 4, boot_disk_dependency: boot, subnet_dependency: sub, user_data_file: user-data.yaml, user_data_sha256: ${sha256Hex(userData)} }
`,
  });
  repository.commit();
  repository.write('user-data.yaml', userData);
  await repository.confirm();
  expect(await repository.lastRun()).toMatchObject({ has_edits: true });
});

const JOBS = [
  { GITHUB_ACTIONS: 'true', GITHUB_SHA: 'a'.repeat(40) },
  { GITLAB_CI: 'true', CI_COMMIT_SHA: 'a'.repeat(40) },
];

test.each(JOBS)("a job's run has the commit that it has checked out, and its edits: %j", async (env) => {
  const repository = openRepository();
  const commit = repository.commit();
  repository.edit('shop.yaml');
  await repository.confirm('apply', env);
  expect(await repository.lastRun()).toMatchObject({ commit, has_edits: true });
});

test.each(JOBS)("a job without a repository has the forge's commit: %j", async (env) => {
  const repository = openRepository();
  rmSync(join(repository.cwd, '.git'), { recursive: true });
  await repository.confirm('apply', env);
  expect(await repository.lastRun()).toMatchObject({ commit: 'a'.repeat(40), has_edits: false });
});

test.each([
  ['nothing', null, false, false],
  ['a module', 'modules/queue.yaml', false, true],
  ['a module, committed only there', 'modules/queue.yaml', true, true],
  ['a file that is not read', 'modules/README.md', false, false],
])('in a submodule, an edit of %s counts as it does elsewhere', async (_what, path, isCommitted, has_edits) => {
  const { 'modules/queue.yaml': _module, ...own } = FILES;
  const modules = openRepository({ 'queue.yaml': MODULE, 'README.md': 'Modules\n' });
  modules.commit();
  const repository = openRepository(own);
  repository.git('-c', 'protocol.file.allow=always', 'submodule', '--quiet', 'add', modules.cwd, 'modules');
  const commit = repository.commit();
  if (path !== null) repository.write(path, `${MODULE}# edited\n`);
  if (isCommitted) repository.git('-C', 'modules', 'commit', '--quiet', '--all', '--message', 'An edit');
  const mark = join(temporaryFolder(), 'ran');
  repository.git('-C', 'modules', 'config', 'core.fsmonitor', `touch ${mark}; cat`);
  await repository.confirm();
  expect(await repository.lastRun()).toMatchObject({ commit, has_edits });
  expect(existsSync(mark)).toBe(false);
});

test('a stored plan has the commit of the files that its apply reads', async () => {
  const repository = openRepository();
  const { digest } = await repository.json('plan --stack shop');
  repository.edit('modules/queue.yaml');
  const commit = repository.commit();
  expect(await repository.infra(`apply --confirm ${digest}`)).toMatchObject({ code: 0 });
  expect((await repository.lastRun()).commit).toBe(commit);
});

test('a commit changes no digest, and a repository without one records nothing', async () => {
  const repository = openRepository();
  const { digest } = await repository.json('plan --stack shop');
  repository.commit();
  expect(await repository.json('plan --stack shop')).toMatchObject({ digest });
  repository.git('checkout', '--quiet', '--orphan', 'empty');
  expect((await repository.confirm()).stderr).not.toMatch(/git|commit/);
  expect(await repository.notes()).toBe(0);
});

test("the repository's filters and hooks do not run", async () => {
  const repository = openRepository({ ...FILES, '.gitattributes': '*.yaml filter=my.own\n*.html filter=long\n' });
  const commit = repository.commit();
  const mark = join(temporaryFolder(), 'ran');
  for (const key of ['filter.my.own.clean', 'filter.long.process', 'core.fsmonitor'])
    repository.git('config', key, `touch ${mark}; cat`);
  repository.git('config', 'filter.long.required', 'true');
  for (const path of ['shop.yaml', 'public/index.html']) utimesSync(join(repository.cwd, path), 1, 1);
  await repository.confirm();
  expect(await repository.lastRun()).toMatchObject({ commit, has_edits: false });
  expect(existsSync(mark)).toBe(false);
});

test('a git that hangs is given up in silence, and no plan asks it for the commit', async () => {
  const repository = openRepository();
  repository.commit();
  const bin = temporaryFolder();
  const script = `#!/bin/sh\ncase "$*" in *ls-files*|*exclude*) ;; *) echo "$*" >> ${bin}/asked; exec sleep 60 ;; esac\n`;
  writeFileSync(join(bin, 'git'), script, { mode: 0o755 });
  vi.stubEnv('PATH', `${bin}:${process.env['PATH']}`);
  await repository.json('plan --stack shop');
  expect(existsSync(join(bin, 'asked'))).toBe(false);
  expect((await repository.confirm()).stderr).not.toMatch(/git|commit/);
  expect(readFileSync(join(bin, 'asked'), 'utf8')).toContain('config');
  expect(await repository.lastRun()).not.toHaveProperty('commit');
});

// A stored plan names its files. `apply --confirm DIGEST` reads them again, and the digest decides.
import { createHash } from 'node:crypto';
import { cpSync, existsSync, mkdirSync, readFileSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { yamlText } from '../../support/cloud/playbooks.ts';
import { type FakeHostOptions, runInfra } from '../../support/program/cli-host.ts';
import { machine, startCloud, topicWrites } from '../../support/scenes/team.ts';
import { BUCKET, topic } from '../../support/scenes/team-project.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** Each file has a comment, and a value that no step uses. */
const FILES: Readonly<Record<string, string>> = {
  'org/p.yaml': `apiVersion: infra/v1
metadata: { name: teams }
# - { name: DB_PASSWORD, value: unseen-1 }
workload: { prefix: a, other: unseen-2 }
data: { teams: teams/*.yaml }
files: { note: note.txt }
defaults: { stack: teams, reconcile: enforce, auth: { type: gcp_adc } }
workflow:
  - step: teams
    loop: { in: "{{ data.teams }}", iterator: team }
    use: ./modules/folder.yaml
    with:
      name: "{{ workload.prefix | default('unseen-3') }}-{{ iter.team.value.size }}-{{ files.note | split(' ') | first }}"
`,
  'org/modules/folder.yaml': `apiVersion: infra/v1
metadata: { name: folder } # unseen-4
inputs: { name: { type: string } }
data: { org: org.yaml }
workflow:
  - step: folder
    action: google.cloudresourcemanager.folders.ensure
    input: { parent: "{{ data.org.name }}", display_name: "{{ workload.name }}-{{ data.org.ending }}-one" }
`,
  'org/modules/org.yaml': 'name: organizations/123456789012\nending: one\nother: unseen-5\n',
  'org/teams/web.yaml': 'size: one\nother: unseen-6\n',
  'org/teams/ops.yaml': 'size: three\n',
  'org/note.txt': 'one unseen-7\n',
  'stage.yaml': 'prefix: one\nother: unseen-8\n',
};
const EDITABLE = Object.keys(FILES).filter((path) => path !== 'org/teams/ops.yaml');
const edited = (path: string) =>
  FILES[path]?.replace(/\bone\b/, 'two').replace('workload.prefix |', 'workload.other |') ?? '';

const ONE_STACK = ['org/p.yaml', '--workload', 'stage.yaml'];
const STACKS = 'stacks: { teams: { playbooks: [org/p.yaml], workload: [stage.yaml] } }\n';

function project(config = 'stack: teams\n') {
  const cwd = join(temporaryFolder(), 'project');
  const write = (path: string, text: string) => {
    mkdirSync(dirname(join(cwd, path)), { recursive: true });
    writeFileSync(join(cwd, path), text);
  };
  for (const [path, text] of Object.entries({ ...FILES, 'infra.yaml': config, '.git/HEAD': '' })) write(path, text);
  const run = async (argv: readonly string[], options: FakeHostOptions = {}) => {
    const ended = await runInfra([...argv, '--emulator', '--format', 'json'], { cwd, ...options });
    return { ...ended, json: JSON.parse(ended.stdout) };
  };
  const plan = async (words: readonly string[], folder = '.') => {
    const { stdout, stderr } = await runInfra(['plan', ...words, '--emulator'], { cwd: join(cwd, folder) });
    const [command = '', digest = ''] = /infra apply .*--confirm (\w+)/.exec(stdout) ?? expect.unreachable(stderr);
    const path = join(cwd, `.infra/emulator/plans/${digest}.json`);
    const apply = (options: FakeHostOptions = {}) => run(['apply', '--confirm', digest], options);
    return { command, digest, path, apply, text: readFileSync(path, 'utf8') };
  };
  const log = join(cwd, '.infra/emulator/eventlog.jsonl');
  const hasWritten = () => existsSync(log) && readFileSync(log, 'utf8').includes('provider_fact');
  return { cwd, write, run, plan, hasWritten };
}

const codeOf = ({ json }: { readonly json: { diagnostics: { code: string }[] } }) => json.diagnostics[0]?.code;
const sha256 = (text: string) => createHash('sha256').update(text).digest('hex');

test.each([
  ['one stack', undefined, ONE_STACK],
  ['several stacks', STACKS, ['--all']],
])('a stored plan of %s has neither the text of a file nor its hash', async (_stacks, config, words) => {
  const { text } = await project(config).plan(words);
  expect(JSON.parse(text).plan.steps).toHaveLength(2);
  expect(text).not.toMatch(/unseen|apiVersion|\{\{/);
  for (const file of Object.values(FILES)) expect(text).not.toContain(sha256(file));
});

test('a stored plan lacks the diagnostics, which may quote a file', async () => {
  const { write, run, plan } = project();
  write('stage.yaml', 'prefix: one\nquoted_key: 1\n');
  expect((await run(['plan', ...ONE_STACK])).stdout).toContain('quoted_key');
  expect((await plan(ONE_STACK)).text).not.toContain('quoted_key');
});

test.each([
  ['the project', '.', () => ONE_STACK],
  ['a subfolder', 'org/teams', () => ['../p.yaml', '--workload', '../../stage.yaml']],
  ['absolute paths', 'org', (cwd: string) => [join(cwd, 'org/p.yaml'), '--workload', join(cwd, 'stage.yaml')]],
])("a plan from %s has paths from the project's folder, and serves in any folder", async (_from, folder, words) => {
  const { cwd, run, plan } = project();
  const { text, command, digest, apply } = await plan([...words(cwd), '--set', 'prefix=v2'], folder);
  expect(JSON.parse(text).source).toEqual({
    files: [{ path: 'org/p.yaml' }],
    sets: ['prefix=v2'],
    workloads: [{ path: 'stage.yaml' }],
  });
  expect(text).not.toContain(cwd);
  expect(command).toBe(`infra apply --emulator --confirm ${digest}`);
  const elsewhere = { cwd: join(cwd, 'org/modules') };
  expect((await apply(elsewhere)).json).toMatchObject({ summary: { changed: 2 }, diagnostics: [] });
  for (const options of [{}, elsewhere]) {
    expect(await run(['drift', '--stack', 'teams'], options)).toMatchObject({ code: 0 });
    const orphans = await run(['orphans'], options);
    expect([orphans.code, orphans.json.orphans]).toEqual([0, []]);
    expect(orphans.stderr).toMatch(/p\.yaml, which stack teams last applied, with --set prefix, --workload \S*stage/);
  }
});

describe.each([
  ['one stack', undefined, ONE_STACK],
  ['several stacks', STACKS, ['--all']],
])('after a plan of %s', (_stacks, config, words) => {
  test.each(EDITABLE)('an edit of %s makes the digest stale', async (path) => {
    const { write, plan, hasWritten } = project(config);
    const { apply } = await plan(words);
    write(path, edited(path));
    const refused = await apply();
    expect([refused.code, codeOf(refused), hasWritten()]).toEqual([5, 'DIGEST_STALE', false]);
    write(path, FILES[path] ?? '');
    expect([(await apply()).json.summary.changed, hasWritten()]).toEqual([2, true]);
  });

  test('a new file of a pattern makes the digest stale', async () => {
    const { write, plan } = project(config);
    const { apply } = await plan(words);
    write('org/teams/new.yaml', 'size: four\n');
    expect(codeOf(await apply())).toBe('DIGEST_STALE');
  });

  test('comments, line endings and a move of the project give no warning and no question', async () => {
    const { cwd, write, plan } = project(config);
    const { apply } = await plan(words);
    for (const [path, text] of Object.entries(FILES)) write(path, `${text}# edited\n`.replaceAll('\n', '\r\n'));
    renameSync(cwd, `${cwd}-moved`);
    const { json, host } = await apply({ cwd: `${cwd}-moved`, tty: true });
    expect([json.summary.changed, json.diagnostics, host.questions]).toEqual([2, [], []]);
  });
});

test.each(['org/p.yaml', 'stage.yaml', 'org/modules/folder.yaml', 'org/note.txt'])(
  'a deleted %s is named',
  async (path) => {
    const { cwd, plan, hasWritten } = project();
    const { apply } = await plan(ONE_STACK);
    rmSync(join(cwd, path));
    const { code, json } = await apply();
    expect([code, hasWritten()]).toEqual([3, false]);
    expect(json.diagnostics).toMatchObject([
      { code: 'FILE_UNREADABLE', detail: expect.stringContaining(`${basename(path)} does not exist`) },
    ]);
  },
);

test('an edit of the text around a secret makes the digest stale', async () => {
  const { write, run, plan, hasWritten } = project();
  const job = (mode: string) => `apiVersion: infra/v1
metadata: { name: job }
defaults: { project: acme-shop, reconcile: enforce, auth: { type: gcp_adc } }
workflow:
  - step: web
    action: google.run.services.ensure
    input:
      name: web
      location: europe-west1
      template: { containers: [{ image: shop, args: ["run ${mode} {{ workload.word | secret }}"] }] }
`;
  write('job.yaml', job('--safe'));
  write('word.yaml', 'word: hunter2X\n');
  const { apply, digest } = await plan(['job.yaml', '--workload', 'word.yaml']);
  write('job.yaml', job('--wipe'));
  expect([codeOf(await apply()), hasWritten()]).toEqual(['DIGEST_STALE', false]);
  write('job.yaml', job('--safe'));
  expect((await run(['apply', '--confirm', digest])).code).toBe(0);
});

describe('a digest alone opens no file outside the project', () => {
  /** Its error would tell that the file was read. */
  const BROKEN = 'prefix: [\n';

  test.each([
    ['a path', '../stage.yaml', () => {}],
    ['a link', 'link.yaml', (cwd: string) => symlinkSync('../stage.yaml', join(cwd, 'link.yaml'))],
    ['a linked folder', 'up/stage.yaml', (cwd: string) => symlinkSync('..', join(cwd, 'up'))],
  ])('through %s, and the printed command names it', async (_how, path, link) => {
    const { cwd, write, run, plan } = project();
    write('../stage.yaml', 'prefix: one\n');
    link(cwd);
    const { command, digest, apply } = await plan(['org/p.yaml', '--workload', path]);
    expect(command).toBe(`infra apply org/p.yaml --workload ${path} --emulator --confirm ${digest}`);
    write('../stage.yaml', BROKEN);
    expect((await apply()).json.diagnostics).toMatchObject([{ code: 'CONFIRM_REQUIRED', hint: command }]);
    write('../stage.yaml', 'prefix: one\n');
    expect((await run(command.split(' ').slice(1))).json.summary.changed).toBe(2);
  });

  test('once a playbook has become a link', async () => {
    const { cwd, write, plan } = project();
    const { apply } = await plan(ONE_STACK);
    write('../p.yaml', BROKEN);
    rmSync(join(cwd, 'org/p.yaml'));
    symlinkSync('../../p.yaml', join(cwd, 'org/p.yaml'));
    expect(codeOf(await apply())).toBe('CONFIRM_REQUIRED');
  });

  test('that an altered plan names by its absolute path', async () => {
    const { cwd, write, plan } = project();
    const { apply, path, text } = await plan(ONE_STACK);
    write('../stage.yaml', BROKEN);
    writeFileSync(path, text.replace('"stage.yaml"', JSON.stringify(join(cwd, '../stage.yaml'))));
    expect(codeOf(await apply())).toBe('CONFIRM_REQUIRED');
  });
});

test('the command that asks for a value names the playbooks of infra.yaml if there is no stack to name', async () => {
  const { run, plan } = project('playbooks: [org/p.yaml]\n');
  const { command } = await plan(['--set', 'other=hunter2X']);
  expect(command).toContain('--set other=...');
  expect((await run(command.replace('...', 'hunter2X').split(' ').slice(1))).json.summary.changed).toBe(2);
});

test.each([
  ['moved', renameSync, []],
  ['copied', (from: string, to: string) => cpSync(from, to, { recursive: true }), []],
  ['moved, with several stacks', renameSync, ['--all']],
])('a stored replacement applies in a project that was %s', async (_how, move, flags) => {
  const cwd = join(temporaryFolder(), 'project');
  mkdirSync(cwd);
  writeFileSync(join(cwd, 'infra.yaml'), 'stack: shop\nstacks: { shop: { playbooks: [p.yaml] } }\n');
  const plan = async (location: string, ...more: readonly string[]): Promise<string> => {
    const input = { project: 'acme-shop', name: 'acme-files', location };
    const workflow = [{ step: 'files', action: 'google.storage.buckets.ensure', protect: false, input }];
    const defaults = { reconcile: 'enforce', auth: { type: 'gcp_adc' } };
    writeFileSync(
      join(cwd, 'p.yaml'),
      yamlText({ apiVersion: 'infra/v1', metadata: { name: 'p' }, defaults, workflow }),
    );
    return JSON.parse((await runInfra(['plan', '--emulator', '--format', 'json', ...more], { cwd })).stdout).digest;
  };
  const apply = (digest: string, folder: string) =>
    runInfra(['apply', '--emulator', '--format', 'json', '--confirm', digest], { cwd: folder });
  await apply(await plan('EU'), cwd);
  const digest = await plan('US', ...flags, '--replace', flags.length > 0 ? 'shop:files' : 'files');
  move(cwd, `${cwd}-2`);
  expect(JSON.parse((await apply(digest, `${cwd}-2`)).stdout)).toMatchObject({
    steps: [{ change: 'replace', outcome: 'changed' }],
    diagnostics: [],
  });
});

describe('a shared plan', () => {
  async function team() {
    const cloud = await startCloud();
    const variables = { INFRA_EVENTLOG: `gs://${BUCKET}/team`, STORAGE_EMULATOR_HOST: cloud.url };
    return { cloud, fresh: (...names: string[]) => machine(cloud, variables, names.map(topic)) };
  }

  test("is applied from the other machine's files", async () => {
    const { cloud, fresh } = await team();
    const digest = await fresh('one', 'two').plan('--share');
    expect([codeOf(await fresh('one').run('apply', '--confirm', digest)), topicWrites(cloud)]).toEqual([
      'DIGEST_STALE',
      [],
    ]);
    expect((await fresh('one', 'two').run('apply', '--confirm', digest)).code).toBe(0);
    expect(topicWrites(cloud).toSorted()).toEqual(['one', 'two']);
  });

  test('has neither the text of a file, nor its hash, nor the folder of its checkout', async () => {
    const { cloud, fresh } = await team();
    const { cwd, run } = fresh('one');
    const path = join(cwd, 'p.yaml');
    writeFileSync(path, `${readFileSync(path, 'utf8')}\n# unseen\n`);
    const { digest } = (await run('plan', path, '--share')).json;
    await run('apply', '--confirm', digest);
    const objects = `${cloud.url}/storage/v1/b/${BUCKET}/o`;
    const get = (url: string) => fetch(url, { headers: { authorization: 'Bearer test-token' } });
    const { items } = (await (await get(`${objects}?prefix=team/plans/`)).json()) as { items: { name: string }[] };
    expect(items).toHaveLength(2);
    for (const { name } of items) {
      const text = await (await get(`${objects}/${encodeURIComponent(name)}?alt=media`)).text();
      expect(JSON.parse(text).source.files).toEqual([{ path: 'p.yaml' }]);
      for (const part of ['unseen', cwd, sha256(readFileSync(path, 'utf8'))]) expect(text).not.toContain(part);
    }
  });

  test('is resumed from the files as they are, and the digest decides', async () => {
    const { cloud, fresh } = await team();
    const first = fresh('one', 'two');
    const digest = await first.plan();
    const body = { error: { code: 400, status: 'INVALID_ARGUMENT', message: 'no' } };
    cloud.addFault({ method: 'PUT', path: 'topics/two', times: 100, action: { kind: 'respond', status: 400, body } });
    expect((await first.run('apply', '--confirm', digest)).json.summary).toMatchObject({ changed: 1, failed: 1 });
    cloud.clearFaults();
    cloud.resetRequests();
    expect(codeOf(await fresh('one', 'other').run('apply', '--confirm', digest))).toBe('DIGEST_STALE');
    expect((await fresh('one', 'two').run('apply', '--confirm', digest)).code).toBe(0);
    expect(topicWrites(cloud)).toEqual(['two']);
  });

  test('leads to no file outside the checkout', async () => {
    const { cloud, fresh } = await team();
    const outside = join(temporaryFolder(), 'values.yaml');
    writeFileSync(outside, '{}\n');
    const digest = await fresh('one').plan('--share', '--workload', outside);
    const other = fresh('one');
    const refused = await other.run('apply', '--confirm', digest);
    expect([codeOf(refused), topicWrites(cloud)]).toEqual(['CONFIRM_REQUIRED', []]);
    expect((await other.run(...refused.json.diagnostics[0].hint.split(' ').slice(1))).code).toBe(0);
  });
});

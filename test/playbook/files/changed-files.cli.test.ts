import { cpSync, existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { yamlText } from '../../support/cloud/playbooks.ts';
import { type FakeHostOptions, runInfra } from '../../support/program/cli-host.ts';
import { machine, startCloud } from '../../support/scenes/team.ts';
import { BUCKET, topic } from '../../support/scenes/team-project.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const FILES: Readonly<Record<string, string>> = {
  'org/p.yaml': `apiVersion: infra/v1
metadata: { name: teams }
workload: { prefix: a }
data: { teams: teams/*.yaml }
files: { note: note.txt }
defaults: { stack: teams, reconcile: enforce, auth: { type: gcp_adc } }
workflow:
  - step: teams
    loop: { in: "{{ data.teams }}", iterator: team }
    use: ./modules/folder.yaml
    with: { name: "{{ workload.prefix }}-{{ iter.team.key }}" }
`,
  'org/modules/folder.yaml': `apiVersion: infra/v1
metadata: { name: folder }
inputs: { name: { type: string } }
data: { org: org.yaml }
workflow:
  - step: folder
    action: google.cloudresourcemanager.folders.ensure
    input: { parent: "{{ data.org.name }}", display_name: "{{ workload.name }}" }
`,
  'org/modules/org.yaml': 'name: organizations/123456789012\n',
  'org/teams/web.yaml': 'size: 1\n',
  'org/teams/ops.yaml': 'size: 2\n',
  'org/note.txt': 'a note\n',
  'stage.yaml': 'prefix: team\n',
};

/** A project with a stored plan. */
async function planned() {
  const cwd = join(temporaryFolder(), 'project');
  const write = (path: string, text: string) => {
    mkdirSync(dirname(join(cwd, path)), { recursive: true });
    writeFileSync(join(cwd, path), text);
  };
  for (const [path, text] of Object.entries({ ...FILES, 'infra.yaml': 'stack: teams\n' })) write(path, text);
  const argv = ['plan', 'org/p.yaml', '--workload', 'stage.yaml', '--emulator', '--format', 'json'];
  const { digest } = JSON.parse((await runInfra(argv, { cwd })).stdout);
  const apply = (flags: readonly string[] = [], options: FakeHostOptions = {}) =>
    runInfra(['apply', '--emulator', '--confirm', digest, ...flags], { cwd, ...options });
  const log = join(cwd, '.infra/emulator/eventlog.jsonl');
  return {
    cwd,
    write,
    edit: (path: string) => write(path, `${FILES[path]}# edited\n`),
    apply,
    hasWritten: () => existsSync(log) && readFileSync(log, 'utf8') !== '',
    /** Applies as a script does, and gives the sentences that name files. */
    async warnings(options: FakeHostOptions = {}): Promise<readonly string[]> {
      const { code, stdout } = await apply(['--format', 'json'], options);
      const { summary, diagnostics } = JSON.parse(stdout);
      expect([code, summary.changed]).toEqual([0, 2]);
      return diagnostics.flatMap(({ code, detail }: { code: string; detail: string }) =>
        code === 'PLAYBOOK_CHANGED' ? detail.replace(/ This digest .*/, '') : [],
      );
    },
  };
}

test.each(Object.keys(FILES))('an edit of %s is named, and a script applies the stored plan', async (path) => {
  const project = await planned();
  project.edit(path);
  expect(await project.warnings()).toEqual([`${path} has changed.`]);
});

test.each(Object.keys(FILES))('a deleted %s is named', async (path) => {
  const project = await planned();
  rmSync(join(project.cwd, path));
  expect(await project.warnings()).toEqual([`${path} does not exist.`]);
});

test("a playbook that can't be read is named", async () => {
  const project = await planned();
  rmSync(join(project.cwd, 'org/p.yaml'));
  mkdirSync(join(project.cwd, 'org/p.yaml'));
  expect(await project.warnings()).toEqual(['org/p.yaml is a folder.']);
});

test('new files of a pattern are named, up to ten', async () => {
  const project = await planned();
  for (let index = 10; index < 22; index += 1) project.write(`org/teams/${index}.yaml`, 'size: 3\n');
  expect(await project.warnings()).toEqual([
    expect.stringMatching(/^org\/teams\/10.yaml is new\. .*19.yaml is new\. 2 more files differ\.$/),
  ]);
});

test('other line endings, and a run from another folder, give no warning and no question', async () => {
  const project = await planned();
  for (const [path, text] of Object.entries(FILES)) project.write(path, text.replaceAll('\n', '\r\n'));
  project.write('.git/HEAD', '');
  expect(await project.warnings({ cwd: join(project.cwd, 'org/teams'), tty: true })).toEqual([]);
});

test('a project that was moved is compared at its new place', async () => {
  const project = await planned();
  project.edit('org/teams/web.yaml');
  renameSync(project.cwd, `${project.cwd}-moved`);
  expect(await project.warnings({ cwd: `${project.cwd}-moved` })).toEqual(['org/teams/web.yaml has changed.']);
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

test.each([
  [['yes'], 0],
  [['y'], 8],
  [[], 8],
])('a terminal is asked first: %j exits with %i', async (answers, code) => {
  const project = await planned();
  project.edit('org/p.yaml');
  const ended = await project.apply(['--quiet'], { tty: true, answers });
  expect([ended.code, ended.host.questions.length, project.hasWritten()]).toEqual([code, 1, code === 0]);
  expect(ended.stderr).toContain('org/p.yaml has changed.');
});

test.each([[[]], [['--quiet']], [['--format', 'json']], [['--log-format', 'json']]])(
  'with %j, stderr begins with the warning and has it once',
  async (flags) => {
    const project = await planned();
    project.edit('org/p.yaml');
    const { stderr, host } = await project.apply(flags);
    expect(stderr.split('\n')[0]).toContain('PLAYBOOK_CHANGED');
    expect([stderr.match(/PLAYBOOK_CHANGED/g)?.length, host.questions]).toEqual([1, []]);
  },
);

test('the stream has the warning before the first step, and Markdown has it too', async () => {
  const project = await planned();
  project.edit('org/p.yaml');
  const { stdout } = await project.apply(['--format', 'ndjson', '--out', 'report.md']);
  expect(stdout.slice(0, stdout.indexOf('step_start'))).toContain('PLAYBOOK_CHANGED');
  expect(readFileSync(join(project.cwd, 'report.md'), 'utf8')).toContain('has changed');
});

test('a playbook on the command line is planned as it is now', async () => {
  const project = await planned();
  rmSync(join(project.cwd, 'org/teams/ops.yaml'));
  const { code, stderr } = await project.apply(['org/p.yaml', '--workload', 'stage.yaml']);
  expect([code, project.hasWritten()]).toEqual([5, false]);
  expect(stderr).not.toContain('PLAYBOOK_CHANGED');
});

test("a shared plan is compared with the other machine's checkout", async () => {
  const cloud = await startCloud();
  const fresh = (...names: string[]) =>
    machine(cloud, { INFRA_EVENTLOG: `gs://${BUCKET}/team`, STORAGE_EMULATOR_HOST: cloud.url }, names.map(topic));
  const digest = await fresh('one', 'two').plan('--share');
  expect(await fresh('one').run('apply', '--confirm', digest)).toMatchObject({
    code: 0,
    text: expect.stringContaining('p.yaml has changed.'),
  });
  expect((await fresh('one', 'two').run('apply', '--confirm', digest)).text).not.toContain('PLAYBOOK_CHANGED');
});

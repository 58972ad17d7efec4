import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { parse } from 'yaml';
import { google, yamlText } from '../../support/cloud/playbooks.ts';
import { openProject, PROJECT } from '../../support/cloud/resources.ts';
import { runInfra } from '../../support/program/cli-host.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

type Files = Readonly<Record<string, string | Buffer>>;

const SITE: Files = { 'site/index.html': '', 'site/lib/app.js': '', 'site/lib/key.json': '' };
const ALL = ['index.html', 'lib/app.js', 'lib/key.json'];
const PUBLIC = ['index.html', 'lib/app.js'];

/** The playbook lies in the folder `infra` of a repository. The paths of the `files` start there. */
function openSite(files: Files, { isRepository = true } = {}) {
  const top = temporaryFolder();
  const cwd = join(top, 'infra');
  for (const [path, content] of Object.entries({ ...SITE, ...files })) {
    mkdirSync(dirname(join(cwd, path)), { recursive: true });
    writeFileSync(join(cwd, path), content);
  }
  if (isRepository) execFileSync('git', ['init', '--quiet'], { cwd: top });
  const run = async (fileset: object = {}, line = 'plan p.yaml --offline') => {
    const input = { bucket: 'acme-site', name: '{{ item.key }}', file: '{{ item.value }}' };
    const playbook = {
      apiVersion: 'infra/v1',
      metadata: { name: 'site' },
      filesets: { site: { folder: 'site', ...fileset } },
      workflow: [{ step: 'page', loop: '{{ filesets.site }}', action: 'google.storage.buckets.objects.ensure', input }],
    };
    writeFileSync(join(cwd, 'p.yaml'), yamlText(playbook));
    const { code, stdout } = await runInfra([...line.split(' '), '--format', 'json'], { cwd });
    const { steps: stepsOrCount, diagnostics = [] } = JSON.parse(stdout);
    const steps = Array.isArray(stepsOrCount) ? stepsOrCount : [];
    const taken = steps.map(({ address }: { address: string }) => address.slice('page['.length, -1));
    const all = [...diagnostics, ...steps.flatMap((step: { diagnostics?: object[] }) => step.diagnostics ?? [])];
    return { code, taken, warning: all.find(({ code }) => code === 'IGNORED_FILES') };
  };
  return { cwd, run };
}

test.each<[string, Files, string]>([
  ['in the folder', { 'site/.gitignore': 'key.json' }, 'ignore_file: .gitignore'],
  ['beside the playbook', { '.gitignore': '/site/lib/*.json' }, 'ignore_file: ../.gitignore'],
  ['that the playbook may not name', { '../.gitignore': 'key.json' }, 'exclude: ["lib/key.json"]'],
  ['in a subfolder', { 'site/lib/.gitignore': '/key.json' }, 'exclude: ["lib/key.json"]'],
  [
    'that is not UTF-8',
    { 'site/.gitignore': Buffer.from('# caf\xe9\nkey.json', 'latin1') },
    'exclude: ["lib/key.json"]',
  ],
  [
    'that an inner one narrows',
    { '.gitignore': 'lib/*\n*.js*', 'site/.gitignore': '!*.js' },
    'exclude: ["lib/key.json"]',
  ],
  ['of gcloud', { 'site/.gcloudignore': 'key.json' }, 'ignore_file: .gcloudignore'],
  ['inside an ignored folder', { '.gitignore': 'site', 'site/.gitignore': 'key.json' }, 'ignore_file: .gitignore'],
  ['of the repository alone', { '../.git/info/exclude': '/infra/site/lib/key.json' }, 'exclude: ["lib/key.json"]'],
])('an offline plan warns of an ignore file %s, and both lines of the hint work', async (_, files, advised) => {
  const { run } = openSite(files);
  const { code, warning } = await run();
  expect([code, warning?.detail]).toEqual([0, expect.stringMatching(/ignores lib.key.json.*is refused/)]);
  const [, leaving = '', taking = ''] = /write (.*) in the fileset; .* write (.*)/.exec(warning.hint) ?? [];
  expect(leaving).toBe(advised);
  expect(await run(parse(leaving))).toEqual({ code: 0, taken: PUBLIC });
  expect(await run(parse(taking))).toEqual({ code: 0, taken: ALL });
});

test('the hint names no ignore file that would let another ignored file through', async () => {
  const { run } = openSite({ 'site/.gitignore': 'key.json', '../.gitignore': 'secrets/', 'site/secrets/a.pem': '' });
  expect((await run({ exclude: ['*.map'] })).warning.hint).toContain('exclude: ["*.map", "lib/key.json", "secrets"]');
});

test.each<Files>([
  { '.gitignore': 'site' },
  { '../.gitignore': 'infra/site/*' },
  { 'site/.gitignore': '*' },
  { '.gitignore': '*.json', 'site/lib/.gitignore': '!key.json' },
  { '.gitignore': '/lib\nKEY.JSON' },
])('a wholly ignored folder is taken, and so is one without an ignored file: %j', async (files) => {
  expect(await openSite(files).run()).toEqual({ code: 0, taken: ALL });
});

test.each([
  ['key.json', ['**'], true],
  ['key.json', ['**/*.js', '**/*.json'], true],
  ['key.json', ['lib'], true],
  ['key.json', ['**', 'key.json'], true],
  ['key.json', ['**', '**/key.json'], false],
  ['lib/', ['index.html', 'lib/**'], false],
  ['lib/*', ['**', 'lib'], false],
  ['lib/', ['**'], true],
])('if git ignores %s, include: %j warns: %s', async (rule, include, warns) => {
  expect((await openSite({ 'site/.gitignore': rule }).run({ include })).warning !== undefined).toBe(warns);
});

test('git does not ignore a file that it tracks', async () => {
  const { cwd, run } = openSite({ '.gitignore': 'key.json' });
  execFileSync('git', ['add', '--force', 'site/lib/key.json'], { cwd });
  expect(await run()).toEqual({ code: 0, taken: ALL });
});

test("without a repository, no ignore file above the playbook's folder counts", async () => {
  const warningWith = async (path: string) =>
    (await openSite({ [path]: 'key.json' }, { isRepository: false }).run()).warning?.code;
  expect([await warningWith('.gitignore'), await warningWith('../.gitignore')]).toEqual(['IGNORED_FILES', undefined]);
});

test('validate warns too, and a command that uploads nothing does not', async () => {
  const { run } = openSite({ '.gitignore': 'key.json' });
  expect(await run({}, 'validate p.yaml')).toMatchObject({
    code: 0,
    warning: { detail: expect.stringContaining('lib/key.json') },
  });
  expect(await run({}, 'graph p.yaml')).toEqual({ code: 0, taken: expect.anything() });
});

test("the user's own excludes count, and a .gitignore overrules them", async () => {
  const { cwd, run } = openSite({ 'config/git/ignore': '*.js*', other: 'index.html', 'site/.gitignore': '!app.js' });
  vi.stubEnv('XDG_CONFIG_HOME', join(cwd, 'config'));
  onTestFinished(() => void vi.unstubAllEnvs());
  const hintWith = async (file: string) => {
    execFileSync('git', ['config', 'core.excludesFile', file], { cwd });
    return (await run()).warning?.hint;
  };
  expect((await run()).warning?.hint).toContain('exclude: ["lib/key.json"]');
  expect(await hintWith(join(cwd, 'other'))).toContain('exclude: ["index.html"]');
  await hintWith(cwd);
  expect(await run()).toEqual({ code: 0, taken: ALL });
});

test('a key that is alone in its folder is named, and naming the folder does not take it', async () => {
  const { run } = openSite({ 'site/sub/.gitignore': '*.pem', 'site/sub/key.pem': '' });
  expect((await run()).warning).toMatchObject({
    detail: expect.stringContaining('sub/key.pem'),
    hint: expect.stringContaining('include: ["**", "sub/key.pem"]'),
  });
  expect((await run({ include: ['**', 'sub'] })).warning).toBeDefined();
});

const OBJECTS = 'storage.buckets.objects.ensure';

test.each([
  [
    'an object',
    google(
      'f',
      OBJECTS,
      { bucket: 'acme-site', name: '{{ iter.item.key }}', file: '{{ iter.item.value }}' },
      {},
      { loop: { in: '{{ filesets.site }}', iterator: 'item' } },
    ),
  ],
  ['an archive', google('f', OBJECTS, { bucket: 'acme-site', name: 'a.zip', archive: '{{ filesets.site }}' })],
])('an ignored file in %s is refused only if the run would send it', async (_, upload) => {
  const cloud = await openProject();
  const declare = (fileset: object, defaults = {}) => {
    cloud.declare(
      [
        google('bk', 'storage.buckets.ensure', { project: PROJECT.split('/')[1], name: 'acme-site', location: 'EU' }),
        upload,
      ],
      defaults,
    );
    const filesets = { site: { folder: 'site', ...fileset } };
    cloud.writeText('playbook.yaml', yamlText({ ...parse(cloud.readText('playbook.yaml')), filesets }));
  };
  const planned = async (...flags: string[]) => {
    const { code, plan } = await cloud.plan(...flags);
    const found = [...plan.diagnostics, ...plan.steps.flatMap(({ diagnostics }) => diagnostics)];
    return [
      code,
      ...found
        .filter(({ code }) => code.includes('IGNORED'))
        .map(({ code, detail, hint }) => `${code} ${detail} ${hint}`),
    ];
  };
  const refused = [3, expect.stringMatching(/^UPLOADS_IGNORED_FILE .*key.json would be uploaded.*ignore_file/)];
  cloud.writeText('site/index.html', 'a');
  cloud.writeText('site/key.json', 'a');
  cloud.writeText('site/.gitignore', 'key.json');
  declare({});
  expect(await planned()).toEqual(refused);
  expect(await planned('--target', 'bk')).toEqual([0]);
  expect((await cloud.run(['exec', 'playbook.yaml'])).stderr).toContain('git ignores key.json');
  declare({}, { dry_run: false });
  expect((await cloud.run(['exec', 'playbook.yaml'])).stdout).toContain('key.json would be uploaded');
  expect(cloud.writes.join()).not.toMatch(/key\.json|a\.zip/);

  declare({ include: ['**', 'key.json'] });
  await cloud.applied();
  declare({});
  expect(await planned()).toEqual([
    0,
    expect.stringMatching(/^IGNORED_FILES .*key.json is already in the cloud.*rotate/),
  ]);
  await cloud.applied();
  cloud.writeText('site/key.json', 'b');
  expect(await planned()).toEqual(refused);
});

test('an upload that a blocked bucket stops still names its ignored file', async () => {
  const cloud = await openProject();
  cloud.declare([
    google('bk', 'storage.buckets.ensure', { project: PROJECT.split('/')[1], name: 'acme-site' }),
    google('f', OBJECTS, { bucket: 'acme-site', name: 'a.zip', archive: '{{ filesets.site }}' }),
  ]);
  cloud.writeText('playbook.yaml', `${cloud.readText('playbook.yaml')}filesets: { site: { folder: site } }\n`);
  for (const name of ['index.html', 'key.json', '.gitignore']) cloud.writeText(`site/${name}`, 'key.json');
  expect((await cloud.run(['plan', 'playbook.yaml'])).stdout).toContain('git ignores key.json');
});

import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { yamlText } from '../../support/cloud/playbooks.ts';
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
    const { steps = [], diagnostics = [] } = JSON.parse(stdout);
    const taken = steps.map(({ address }: { address: string }) => address.slice('page['.length, -1));
    return { code, taken, refusal: diagnostics.find(({ code }: { code: string }) => code === 'UPLOADS_IGNORED_FILE') };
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
])('an ignore file %s refuses the fileset, and both lines of the hint work', async (_, files, advised) => {
  const { run } = openSite(files);
  const { code, refusal } = await run();
  expect([code, refusal?.detail]).toEqual([3, expect.stringContaining('lib/key.json would be uploaded')]);
  const [, leaving = '', taking = ''] = /write (.*) in the fileset; .* write (.*)/.exec(refusal.hint) ?? [];
  expect(leaving).toBe(advised);
  expect(await run(parse(leaving))).toEqual({ code: 0, taken: PUBLIC });
  expect(await run(parse(taking))).toEqual({ code: 0, taken: ALL });
});

test('the hint names no ignore file that would let another ignored file through', async () => {
  const { run } = openSite({ 'site/.gitignore': 'key.json', '../.gitignore': 'secrets/', 'site/secrets/a.pem': '' });
  expect((await run({ exclude: ['*.map'] })).refusal.hint).toContain('exclude: ["*.map", "lib/key.json", "secrets"]');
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
  ['key.json', ['**'], 3],
  ['key.json', ['**/*.js', '**/*.json'], 3],
  ['key.json', ['lib'], 3],
  ['key.json', ['**', 'key.json'], 3],
  ['key.json', ['**', '**/key.json'], 0],
  ['lib/', ['index.html', 'lib/**'], 0],
  ['lib/*', ['**', 'lib'], 0],
  ['lib/', ['**'], 3],
])('if git ignores %s, include: %j exits %i', async (rule, include, code) => {
  expect((await openSite({ 'site/.gitignore': rule }).run({ include })).code).toBe(code);
});

test('git does not ignore a file that it tracks', async () => {
  const { cwd, run } = openSite({ '.gitignore': 'key.json' });
  execFileSync('git', ['add', '--force', 'site/lib/key.json'], { cwd });
  expect(await run()).toEqual({ code: 0, taken: ALL });
});

test("without a repository, no ignore file above the playbook's folder counts", async () => {
  const exitWith = async (path: string) => (await openSite({ [path]: 'key.json' }, { isRepository: false }).run()).code;
  expect([await exitWith('.gitignore'), await exitWith('../.gitignore')]).toEqual([3, 0]);
});

test('validate refuses too, and a command that uploads nothing does not', async () => {
  const { run } = openSite({ '.gitignore': 'key.json' });
  expect([(await run({}, 'validate p.yaml')).code, (await run({}, 'graph p.yaml')).code]).toEqual([3, 0]);
});

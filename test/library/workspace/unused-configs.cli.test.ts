// A run never passes over an infra.yaml in silence, and writes nothing that its skipped rules may forbid.
import { mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { openInstance } from '../../../src/library/instance.ts';
import { type Cloud, expectExit } from '../../support/cloud/google.ts';
import { fakeHost, infraInside } from '../../support/program/cli-host.ts';
import { bucket, openEmptyShop } from '../../support/scenes/policies.ts';

const RULES = 'policies: [infra/baseline]\n';
const GUARD = '{ stacks: { prod: { guard: { require_org: "123456789012" } } } }\n';
const SETTINGS = '# No policies yet.\nparallelism: 4\n';
const PLAYBOOK = 'apps/p.yaml';

async function withFiles(files: Readonly<Record<string, string>>): Promise<Cloud> {
  const cloud = await openEmptyShop();
  cloud.write({ defaults: { stack: 'prod' }, steps: [bucket('logs')] }, PLAYBOOK);
  for (const [path, text] of Object.entries(files)) cloud.writeText(path, text);
  return cloud;
}

/** The file that each warning is about. */
async function unusedIn(cloud: Cloud, folder: string, argv: readonly string[]): Promise<readonly string[]> {
  const cwd = join(cloud.folder, folder);
  mkdirSync(cwd, { recursive: true });
  const { stdout } = await infraInside([...argv, '--format', 'json'], { cwd, env: cloud.env() });
  const document: { error?: true; diagnostics: { code: string; detail: string }[] } = JSON.parse(stdout);
  expect(document.error, stdout).toBeUndefined();
  return document.diagnostics
    .filter(({ code }) => code === 'CONFIG_UNUSED' || code === 'POLICY_UNUSED')
    .map(({ detail }) => detail.slice(0, detail.indexOf(' ')).replace(cloud.folder, ''));
}

it.each<[string, Record<string, string>, string, string, string[]]>([
  ['a playbook in a subfolder, without .git', { 'infra.yaml': SETTINGS }, '', PLAYBOOK, ['infra.yaml']],
  ['a playbook outside the folder', { '.git': '', 'ops/infra.yaml': RULES }, 'ops', '../apps/p.yaml', ['infra.yaml']],
  ['a playbook in a submodule', { '.git': '', 'apps/.git': '', 'infra.yaml': RULES }, '', PLAYBOOK, ['infra.yaml']],
  ['a run in a subfolder, without .git', { 'infra.yaml': RULES }, 'apps', 'p.yaml', ['../infra.yaml']],
  ['a nearer file', { '.git': '', 'infra.yaml': GUARD, 'apps/infra.yaml': '' }, 'apps', 'p.yaml', ['../infra.yaml']],
  ['an infra.yml further up', { '.git': '', 'infra.yml': GUARD }, 'apps', 'p.yaml', ['/infra.yml']],
  [
    'an infra.yml beside infra.yaml',
    { 'apps/infra.yaml': '', 'apps/infra.yml': RULES },
    '',
    PLAYBOOK,
    ['/apps/infra.yml'],
  ],
])('names the file that is passed over for %s', async (_, files, folder, playbook, expected) => {
  expect(await unusedIn(await withFiles(files), folder, ['validate', playbook])).toEqual(expected);
});

it.each<[string, Record<string, string>, number]>([
  ['rules above a playbook, without .git', { 'infra.yaml': RULES }, 3],
  ['a guard above a submodule', { '.git': '', 'apps/.git': '', 'infra.yaml': GUARD }, 3],
  ['rules in an infra.yml', { 'apps/infra.yaml': '', 'apps/infra.yml': RULES }, 3],
  ['a file without rules', { 'infra.yaml': SETTINGS }, 0],
  ['rules above a nearer file', { '.git': '', 'infra.yaml': RULES, 'apps/infra.yaml': '' }, 0],
])('a plan that would skip %s is refused or not', async (_, files, code) => {
  expectExit(await (await withFiles(files)).run(['plan', PLAYBOOK, '--offline']), code);
});

it.each(['plan', 'apply', 'destroy', 'exec'])('%s sends nothing while it would skip policies', async (verb) => {
  const cloud = await withFiles({ 'infra.yaml': RULES });
  cloud.resetRequests();
  const { code, stderr } = await cloud.run([
    verb,
    PLAYBOOK,
    ...(verb === 'apply' ? ['--confirm', '0'.repeat(64)] : []),
  ]);
  expect([code, cloud.requests]).toEqual([3, []]);
  expect(stderr).toMatch(/error\[CONFIG_UNUSED].*--config\s+infra\.yaml/s);
});

it.each<[string, Record<string, string>, string, string[]]>([
  ['the file is found', { '.git': '', 'infra.yaml': RULES }, '', [PLAYBOOK]],
  ['an outer file has no rules', { '.git': '', 'infra.yaml': SETTINGS, 'apps/infra.yaml': '' }, 'apps', ['p.yaml']],
  ['the file is above the repository', { 'apps/.git': '', 'infra.yaml': RULES }, 'apps', ['p.yaml']],
  ['infra.yml is a playbook', { 'infra.yml': 'guard: { require_org: "1" }\nworkflow: []\n' }, '', [PLAYBOOK]],
  ['--config chooses', { 'infra.yaml': RULES, 'apps/infra.yaml': '' }, '', [PLAYBOOK, '--config', 'apps/infra.yaml']],
  ['--rules-from names the file', { 'infra.yaml': RULES }, '', [PLAYBOOK, '--rules-from', 'infra.yaml']],
])('is quiet if %s', async (_, files, folder, words) => {
  expect(await unusedIn(await withFiles(files), folder, ['plan', ...words, '--offline'])).toEqual([]);
});

it('names the file beside the target of a linked playbook, unless that file is linked too', async () => {
  const cloud = await withFiles({ 'apps/infra.yaml': RULES });
  symlinkSync(PLAYBOOK, join(cloud.folder, 'link.yaml'));
  expect(await unusedIn(cloud, '', ['validate', 'link.yaml'])).toEqual(['apps/infra.yaml']);
  symlinkSync('apps/infra.yaml', join(cloud.folder, 'infra.yaml'));
  expect(await unusedIn(cloud, '', ['plan', 'link.yaml', '--offline'])).toEqual([]);
});

it('names an infra.yaml that is a broken link', async () => {
  const cloud = await withFiles({});
  symlinkSync('../shared/infra.yaml', join(cloud.folder, 'apps/infra.yaml'));
  expect(await unusedIn(cloud, 'apps', ['validate', 'p.yaml'])).toEqual(['infra.yaml']);
  expectExit(await cloud.run(['plan', PLAYBOOK, '--offline']), 3);
});

it("names the file beside a stack's playbook, which the stack's own file replaces", async () => {
  const cloud = await withFiles({
    'infra.yaml': `stacks: { prod: { playbooks: [${PLAYBOOK}] } }`,
    'apps/infra.yaml': RULES,
  });
  expect(await unusedIn(cloud, '', ['plan', '--stack', 'prod', '--offline'])).toEqual(['apps/infra.yaml']);
});

it('names the file for a stored plan, and for drift without a playbook', async () => {
  const cloud = await withFiles({});
  const options = { cwd: join(cloud.folder, 'apps'), env: cloud.env() };
  const { digest } = JSON.parse((await infraInside(['plan', 'p.yaml', '--format', 'json'], options)).stdout);
  cloud.writeText('infra.yaml', RULES);
  expect(await unusedIn(cloud, 'apps', ['drift'])).toEqual(['../infra.yaml']);
  const refused = await infraInside(['apply', '--confirm', digest], options);
  expect(refused).toMatchObject({ code: 3, stderr: expect.stringContaining('../infra.yaml is not used') });
});

it.each(['plan', 'exec', 'adopt', 'destroy', 'drift', 'orphans', 'recover', 'output', 'graph', 'console'])(
  '%s says so once, also under --quiet',
  async (verb) => {
    const cloud = await withFiles({ 'infra.yaml': SETTINGS });
    const { stderr } = await cloud.run([verb, PLAYBOOK, verb === 'console' ? '1' : '--quiet']);
    expect(stderr.match(/\[CONFIG_UNUSED]/g), stderr).toHaveLength(1);
  },
);

it('orphans is quiet about the infra.yaml that lists its playbooks', async () => {
  const cloud = await withFiles({ 'infra.yaml': `${RULES}playbooks: [${PLAYBOOK}]\n` });
  expect(await unusedIn(cloud, '', ['orphans'])).toEqual([]);
});

it('keeps the exit code, and the warning, of an apply that is refused', async () => {
  const cloud = await withFiles({ 'infra.yaml': SETTINGS });
  expectExit(await cloud.planOf(PLAYBOOK), 0);
  const { failure } = await cloud.fail(['apply', PLAYBOOK, '--confirm', '0'.repeat(64)]);
  expect(failure.diagnostics.map(({ code }) => code)).toEqual(['DIGEST_STALE', 'CONFIG_UNUSED']);
});

it('tells a program before the first step starts, and in the report', async () => {
  const cloud = await withFiles({ 'infra.yaml': SETTINGS });
  const cwd = cloud.folder;
  cloud.writeText(
    PLAYBOOK,
    `apiVersion: infra/v1
metadata: { name: shop }
defaults: { stack: prod, reconcile: enforce, auth: { type: gcp_adc } }
workflow: [{ step: news, action: google.pubsub.topics.ensure, input: { name: projects/acme-shop/topics/news } }]
`,
  );
  const infra = await openInstance(fakeHost({ home: cwd, uid: process.getuid?.() ?? 0 }), { cwd, emulator: true });
  const playbooks = [PLAYBOOK];
  const { digest } = await infra.plan({ playbooks });
  const events: string[] = [];
  const report = await infra.apply({
    playbooks,
    confirm: digest ?? '',
    onEvent: (one) => events.push(JSON.stringify(one)),
  });
  const before = events.slice(
    0,
    events.findIndex((event) => event.includes('"step_start"')),
  );
  expect(before.join()).toContain('CONFIG_UNUSED');
  expect(report.diagnostics).toMatchObject([{ code: 'CONFIG_UNUSED', severity: 'warning' }]);
});

it("prints an apply that names the playbook, since one without it would use the current folder's infra.yaml", async () => {
  const cloud = await withFiles({ 'infra.yaml': 'eventlog: team.jsonl\n' });
  expect((await cloud.run(['plan', PLAYBOOK])).stdout).toContain(`infra apply ${PLAYBOOK}`);
});

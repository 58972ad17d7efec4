import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { FORGES, type ForgeKind } from '../../../support/ci/forge.ts';
import { openPull } from '../../../support/ci/pull.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const playbook = (name: string, step = '{ step: end }') =>
  `apiVersion: infra/v1\nmetadata: { name: ${name} }\nworkflow: [${step}]\n`;
const FILES = {
  'infra.yaml':
    'exclusive: true\nstacks:\n  prod: { playbooks: [p.yaml] }\n  dev: { playbooks: ["dev/*.yaml"] }\n  "pr-*": { playbooks: ["try*.yaml"], ephemeral: true }\n',
  'dev/app.yaml': playbook('app'),
  'by-hand.yaml': playbook('by-hand'),
  'bootstrap.yaml': `# infra-{{ workload.repository_id }}\n${playbook('bootstrap')}`,
  'pipeline-access.yaml': 'environments: {}\n',
};

async function openRepository(kind: ForgeKind, files: Record<string, string> = FILES) {
  const { cwd, ci, pull } = await openPull(kind);
  const write = (path: string, text: string, folder = cwd) => {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  };
  for (const [path, text] of Object.entries(files)) write(path, text);
  const base = temporaryFolder();
  cpSync(cwd, base, { recursive: true });
  const plan = async (flags = `--rules-from ${base}/infra.yaml`, env = {}) => {
    const ended = await ci(`plan -- --stack prod --emulator ${flags}`, undefined, env);
    expect(ended.code, ended.output).toBe(0);
    const body = pull.comments[0]?.body ?? '';
    return { body, output: ended.output, digest: /digest `(\w+)`/.exec(body)?.[1] };
  };
  const append = (path: string, folder = cwd) => write(path, `${readFileSync(join(folder, path))}# edited\n`, folder);
  return { cwd, base, write, append, plan };
}

test.each(FORGES)('%s: the comment names an edit of the bootstrap, and keeps its digest', async (kind) => {
  const { base, append, plan } = await openRepository(kind);
  const before = await plan();
  expect(before.body).not.toMatch(/administrator|No stack lists/);

  append('pipeline-access.yaml');
  expect((await plan()).body).toContain('edits <code>pipeline-access.yaml</code>, which no job plans or applies');
  append('bootstrap.yaml');
  const { body, output, digest } = await plan();
  expect(body).toContain('edits <code>bootstrap.yaml</code> and <code>pipeline-access.yaml</code>');
  expect(body).toContain('An administrator must apply it: <code>infra apply bootstrap.yaml</code>');
  expect(output).toContain('This change edits bootstrap.yaml and pipeline-access.yaml');
  expect(digest).toBe(before.digest);
  expect((await plan(`--changed-from ${base}`)).body).toMatch(/bootstrap\.yaml.*Nothing to do/s);
});

test('a bootstrap of another name is named, and the stack that has the usual name is not', async () => {
  const { 'bootstrap.yaml': bootstrap, ...others } = FILES;
  const files = { ...others, 'infra-bootstrap.yaml': bootstrap, 'bootstrap.yaml': playbook('own') };
  const { append, plan } = await openRepository('github', files);
  append('bootstrap.yaml');
  expect((await plan()).body).not.toContain('administrator');
  append('infra-bootstrap.yaml');
  expect((await plan()).body).toContain('<code>infra apply infra-bootstrap.yaml</code>');
});

test.each(FORGES)('%s: the comment names a new playbook that no stack lists or uses', async (kind) => {
  const { write, append, plan } = await openRepository(kind);
  const before = await plan();
  write('dev/queue.yaml', playbook('queue', '{ step: topic, use: ../modules/topic.yaml }'));
  write('modules/topic.yaml', playbook('topic'));
  write('try-out.yaml', playbook('try-out'));
  write('etl/load.yaml', 'apiVersion: noetl.io/v2\nkind: Playbook\nworkflow: [{ step: load, tool: { kind: http } }]\n');
  write('k8s/pod.yaml', 'apiVersion: v1\nkind: Pod\n');
  write('vendor/library/.git', 'gitdir: elsewhere\n');
  write('vendor/library/example.yaml', playbook('example'));
  write('node_modules/library/example.yaml', playbook('example'));
  append('by-hand.yaml');
  expect((await plan()).body).not.toContain('No stack lists');

  write('teams/topic.yaml', playbook('billing'));
  const { body, digest } = await plan();
  expect(body).toContain(
    'No stack lists the new playbook <code>teams/topic.yaml</code>, so no job plans or applies it.',
  );
  expect(digest).toBe(before.digest);
});

test("another repository's rules are no base", async () => {
  const { write, plan } = await openRepository('github');
  const rules = temporaryFolder();
  write('infra.yaml', 'stacks: { prod: {} }\n', rules);
  expect((await plan(`--rules-from ${rules}/infra.yaml`)).body).not.toMatch(/administrator|No stack lists/);
});

test.each(FORGES)('%s: a branch is not blamed for what the protected branch has changed since', async (kind) => {
  const { cwd, base, append, plan } = await openRepository(kind);
  const identity = ['-c', 'user.name=tester', '-c', 'user.email=tester@acme.example'];
  const git = (...args: string[]) => execFileSync('git', [...identity, ...args], { cwd, encoding: 'utf8' }).trim();
  git('init', '--quiet');
  git('add', '--all');
  git('commit', '--quiet', '--message', 'The base');
  const ofGitlab = { CI_MERGE_REQUEST_DIFF_BASE_SHA: git('rev-parse', 'HEAD') };
  append('bootstrap.yaml', base);
  rmSync(join(base, 'by-hand.yaml'));
  append('pipeline-access.yaml');
  git('commit', '--quiet', '--all', '--message', 'The branch');
  const ofGithub = { GITHUB_EVENT_NAME: 'pull_request', GITHUB_SHA: git('rev-parse', 'HEAD') };
  const { body } = await plan(undefined, kind === 'github' ? ofGithub : ofGitlab);
  expect(body).toContain('edits <code>pipeline-access.yaml</code>, which');
  expect(body).not.toContain('No stack lists');
});

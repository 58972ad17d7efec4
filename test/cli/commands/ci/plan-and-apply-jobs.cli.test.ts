import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { type CiEvent, FORGES } from '../../../support/ci/forge.ts';
import { ended, openPull } from '../../../support/ci/pull.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

describe.each(FORGES)('%s', (kind) => {
  test('a direct push is applied only with --confirm', async () => {
    const { forge, ci } = await openPull(kind);
    const push: CiEvent = { name: 'push', commit: forge.commit() };
    const digest = /[0-9a-f]{64}/.exec((await ci('plan', push)).output)?.[0];
    expect(await ci('apply', push)).toMatchObject(ended(5, 'not the merge of a pull request'));
    expect(await ci(`apply --confirm ${digest}`, push)).toMatchObject({ code: 0 });
  });

  test('a plan without sign-in fails the job', async () => {
    const { pull, ci } = await openPull(kind);
    expect(await ci('plan -- p.yaml')).toMatchObject({ code: 4 });
    expect(pull.comments[0]?.body).toContain('no plan that can be applied');
  });

  test('a plan with a blocked step fails the job, as its apply would', async () => {
    const { pull, ci, change } = await openPull(kind);
    change('input: { name:', 'depends_on: [lost]\n    input: { name:');
    change(
      'workflow:',
      `workflow:\n  - { step: lost, action: google.pubsub.topics.ensure, reconcile: adopt, input: { name: projects/acme-shop/topics/lost } }`,
    );
    expect(await ci('plan')).toMatchObject(ended(5, 'BLOCKED'));
    expect(pull.comments[0]?.body).toContain('blocked');
  });

  test('the comment has its digest once, and no command', async () => {
    const { pull, ci } = await openPull(kind);
    await ci('plan -- p.yaml --emulator --prune');
    expect(pull.comments[0]?.body.match(/[0-9a-f]{64}|infra apply/g)).toEqual([expect.stringMatching(/^[0-9a-f]+$/)]);
  });
});

test('a comment without its command still names the renamed steps', async () => {
  const { forge, pull, ci, change } = await openPull('github');
  await ci('plan');
  await ci('apply', forge.merge(pull));
  change('step: topic', 'step: sales');
  const second = forge.open();
  await ci('plan', { name: 'pull_request', pull: second });
  expect(second.comments[0]?.body).toMatch(
    /No cloud change.*records 1 renamed step \(sales\)\.\n\n<!--.*-->\n\nPlanned by infra/s,
  );
});

test('a wrong flag replaces the comment, so that no older digest stays', async () => {
  const { pull, ci } = await openPull('github');
  await ci('plan');
  expect(await ci('plan -- p.yaml --emulator --prnue')).toMatchObject(ended(3, 'did you mean --prune?'));
  expect(pull.comments.map(({ body }) => body)).toEqual([expect.stringContaining('no plan that can be applied')]);
});

test.each([
  ['plan -- p.yaml --emulator --stack prod', true],
  ['plan --name default -- p.yaml --emulator --stack prod', false],
  ['plan -- p.yaml --emulator', false],
])('ci %s keeps the name default, and warns of a shared comment: %s', async (line, warns) => {
  const { pull, ci } = await openPull('github');
  expect((await ci(line)).output.includes('shares its comment')).toBe(warns);
  expect(pull.comments[0]?.body).toMatch(/^<!-- infra plan: default -->/);
});

test("GitHub gets a summary and the digest, obeys none of the verb's lines, and keeps no file", async () => {
  const { cwd, ci } = await openPull('github');
  const env = {
    GITHUB_STEP_SUMMARY: join(cwd, 'summary'),
    GITHUB_OUTPUT: join(cwd, 'out'),
    RUNNER_TEMP: temporaryFolder(),
  };
  expect((await ci('plan', undefined, env)).stdout).toMatch(/^::stop-commands::(\S+)\n.*2 to create.*\n::\1::\n/s);
  expect(readFileSync(env.GITHUB_STEP_SUMMARY, 'utf8')).toContain('2 to create');
  expect(readFileSync(env.GITHUB_OUTPUT, 'utf8')).toMatch(/^digest=[0-9a-f]{64}\n$/);
  expect(readdirSync(env.RUNNER_TEMP)).toEqual([]);
});

test.each([
  ['plan', { GITHUB_ACTIONS: '' }, 'runs in a job'],
  ['plan', { GITHUB_API_URL: 'nowhere' }, 'not a URL'],
  ['plan --name a-->b', {}, '--name'],
  ['apply -- p.yaml --confirm=1', {}, 'before --'],
  [`plan --confirm ${'a'.repeat(64)}`, {}, 'is for infra ci apply'],
  ['plan', { INFRA_IDENTITY_PROVIDER: 'projects//locations', INFRA_SERVICE_ACCOUNT: 'a@b' }, 'INFRA_PROJECT_NUMBER'],
])('ci %s with %j is a usage error', async (line, env, said) => {
  expect(await (await openPull('github')).ci(line, undefined, env)).toMatchObject(ended(3, said));
});

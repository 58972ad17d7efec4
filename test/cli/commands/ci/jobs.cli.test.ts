import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { type CiEvent, FORGES } from '../../../support/ci/forge.ts';
import { ended, openPull } from '../../../support/ci/pull.ts';
import { planAndApply } from '../../../support/ci/repository.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const NIGHT: CiEvent = { name: 'schedule' };

describe.each(FORGES)('%s', (kind) => {
  test('each name has one comment, which is found beyond the first page and updated in place', async () => {
    const { forge, pull, ci, change } = await openPull(kind);
    for (let count = 0; count < 120; count++) forge.post(pull.comments, 'Looks good', 'bo');
    await ci('plan --name prod-eu');
    await ci('plan --name prod');
    change();
    pull.head = forge.commit();
    await ci('plan --name prod');
    expect(pull.comments.slice(120).map(({ body }) => /topics\/(\w+)/.exec(body)?.[1])).toEqual(['first', 'second']);
    expect(await ci('apply --name prod', forge.merge(pull))).toMatchObject({ code: 0 });
  });

  test('a late job leaves the comment of a newer commit or a merged pull request alone', async () => {
    const { forge, pull, ci, change } = await openPull(kind);
    await ci('plan');
    const before = structuredClone(pull.comments);
    change();
    await ci('plan', { name: 'pull_request', pull: { ...pull, head: forge.commit() } });
    forge.merge(pull);
    expect(await ci('plan')).toMatchObject(ended(0, 'stays as it is'));
    expect(pull.comments).toEqual(before);
  });

  type Spoil = (opened: Awaited<ReturnType<typeof openPull>>) => unknown;
  test.each<[string, Spoil, string]>([
    ['the merge differs from the review', ({ change }) => change(), 'DIGEST_STALE'],
    [
      'the last commit was not planned',
      ({ pull, forge }) => Object.assign(pull, { head: forge.commit() }),
      'last commit',
    ],
    ['the last plan failed', ({ ci }) => ci('plan -- missing.yaml'), 'no live plan'],
    [
      'a person wrote the comment',
      ({ forge, pull }) => forge.post(pull.comments, pull.comments.pop()?.body, 'bo'),
      'no live plan',
    ],
  ])('apply refuses when %s', async (_case, spoil, said) => {
    const opened = await openPull(kind);
    await opened.ci('plan');
    await spoil(opened);
    expect(await opened.ci('apply', opened.forge.merge(opened.pull))).toMatchObject(ended(5, said));
  });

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

  test("the comment's command needs nothing from the job's machine", async () => {
    const { pull, ci } = await openPull(kind);
    await ci('plan -- p.yaml --emulator --prune');
    expect(pull.comments[0]?.body).toContain('infra apply p.yaml --prune --emulator --confirm');
  });

  test('drift keeps one issue, which a failed check does not close', async () => {
    const { forge, pull, ci, change } = await openPull(kind);
    forge.post(forge.issues, '<!-- infra drift: default -->', 'bo');
    await ci('plan');
    await ci('apply', forge.merge(pull));
    change();
    await ci('drift', NIGHT);
    change('second', 'third');
    expect(await ci('drift', NIGHT)).toMatchObject({ code: 0 });
    expect(await ci('drift -- missing.yaml', NIGHT)).toMatchObject({ code: 3 });
    expect(await ci('drift -- p.yaml --emulator --stack typo', NIGHT)).toMatchObject(ended(3, 'no resource'));
    expect(forge.issues).toMatchObject([{ author: 'bo' }, { isOpen: true, body: expect.stringContaining('third') }]);
    change('third', 'first');
    await ci('drift', NIGHT);
    expect(forge.issues).toMatchObject([{ isOpen: true }, { isOpen: false }]);
  });

  test("what nobody owns has an issue beside drift's, which a failed search does not close", async () => {
    const { forge, cwd, pull, ci, change } = await openPull(kind);
    const search = (playbook = 'p.yaml') => ci(`orphans -- ${playbook} --emulator --unmanaged`, NIGHT);
    await ci('plan');
    await ci('apply', forge.merge(pull));
    expect(await search()).toMatchObject(ended(0, 'No orphans issue is open'));
    const topic = 'google:pubsub:topics:projects/acme-shop/topics/second';
    change();
    await ci('drift', NIGHT);
    await planAndApply('p.yaml --emulator --eventlog colleague.jsonl', { cwd });
    change('second', 'first');
    expect(await search()).toMatchObject(ended(0, 'in a new issue'));
    expect(await search('missing.yaml')).toMatchObject({ code: 3 });
    expect(forge.issues).toMatchObject([{ isOpen: true }, { isOpen: true, body: expect.stringContaining('second') }]);
    writeFileSync(join(cwd, 'infra.yaml'), `ignore: [{ urn: "${topic}", reason: a colleague's }]\n`);
    await search();
    expect(forge.issues).toMatchObject([{ isOpen: true }, { isOpen: false }]);
  });

  test('a failed read is repeated, and a failed create is not', async () => {
    const { forge, ci } = await openPull(kind);
    forge.faults.push({ method: 'GET', status: 502 }, { method: 'POST', status: 502 });
    expect(await ci('plan')).toMatchObject(ended(6, 'FORGE_FAILED'));
    expect(forge.requests.filter((line) => line.startsWith('POST'))).toHaveLength(1);
  });

  test('a missing or refused token is named and not shown', async () => {
    const { ci } = await openPull(kind);
    const name = `${kind.toUpperCase()}_TOKEN`;
    expect(await ci('plan', undefined, { [name]: '' })).toMatchObject(ended(3, name));
    const refused = await ci('plan', undefined, { [name]: 'an-expired-token' });
    expect(refused).toMatchObject(ended(4, 'FORGE_REFUSED'));
    expect(refused.output).not.toContain('an-expired-token');
  });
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

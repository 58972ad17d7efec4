import { appendFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { CONFIG, openCompany, playbook, RULES } from '../../../support/ci/company.ts';
import { type CiEvent, FORGES, type ForgeKind } from '../../../support/ci/forge.ts';
import { edit } from '../../../support/ci/repository.ts';
import { openYandexPull } from '../../../support/ci/yandex-job.ts';

const LINKS = {
  GITHUB_SERVER_URL: 'https://git.acme.example',
  GITHUB_RUN_ID: '7',
  GITHUB_RUN_ATTEMPT: '2',
  CI_JOB_URL: 'https://git.acme.example/acme/shop/-/jobs/7',
};

/** `job` runs the plan job of an open pull request, or the apply job of a merge. */
async function openJobs(files = {}, kind: ForgeKind = 'github', selects = true) {
  const company = await openCompany(files, kind);
  const job = (environment: string, event: CiEvent & { latest?: true }) => {
    const [verb, base] = event.name === 'push' ? ['apply', '.infra-rules'] : ['plan', '.infra-base'];
    const selection = selects ? ` --changed-from ${base}${event.latest ? ' --latest .infra-latest' : ''}` : '';
    return company.ci(`${verb} --name ${environment} -- --env ${environment} ${RULES}${selection}`, event, LINKS);
  };
  const merged = async (pull = company.pull) => {
    for (const environment of ['dev', 'prod']) await job(environment, { name: 'pull_request', pull });
    return company.forge.merge(pull);
  };
  const outcomes = (pull = company.pull) =>
    pull.comments.map(({ body }) => body).filter((body) => !body.startsWith('<!-- infra plan'));
  const refuse = (path: string, status = 403, message = 'Denied.') =>
    company.cloud.addFault({
      method: 'PATCH',
      path,
      action: { kind: 'respond', status, body: { error: { code: status, message } } },
    });
  /** Gives each job of that stack something to write. */
  const editByHand = (stack: string) =>
    fetch(`${company.cloud.url}/v1/projects/acme-shop/topics/${stack}`, {
      method: 'PATCH',
      headers: { authorization: 'Bearer fake' },
      body: JSON.stringify({ topic: { labels: { release: 'by-hand' } }, updateMask: 'labels' }),
    });
  return { ...company, job, merged, outcomes, refuse, editByHand };
}

const filesIn = (comment = '') => [...comment.matchAll(/^- <code>(.*)<\/code>$/gm)].map(([, file = '']) => file);

test.each(FORGES)('%s: a failure adds one comment, and its later success one more', async (kind) => {
  const { pull, release, job, merged, outcomes, refuse, cloud } = await openJobs({}, kind);
  release('cart.yaml');
  const merge = await merged();
  const plans = pull.comments.map(({ body }) => body);
  refuse('dev-cart', 403, 'Ask @admins about hunter2.');
  expect((await job('dev', merge)).code).not.toBe(0);
  const link = kind === 'github' ? 'actions/runs/7/attempts/2' : '-/jobs/7';
  expect(outcomes()).toEqual([
    [
      '<!-- infra apply failed: dev -->',
      `**The apply of <code>dev</code> has not succeeded: \`PERMISSION_DENIED\`.** See [the job's log](https://git.acme.example/acme/shop/${link}).`,
      'Stack: <code>dev-cart</code>',
      'This merge is not applied to <code>prod</code> before this job succeeds.',
      'Fix the cause, and run the job again. If the fix changes the plan, open a new pull request that touches this file. A new comment line is enough.',
      '- <code>cart.yaml</code>',
    ].join('\n\n'),
  ]);

  cloud.clearFaults();
  for (const environment of ['dev', 'dev', 'prod']) expect(await job(environment, merge)).toMatchObject({ code: 0 });
  expect(outcomes().slice(1)).toEqual([expect.stringContaining('The apply of <code>dev</code> has now succeeded.')]);
  expect(pull.comments.slice(0, 2).map(({ body }) => body)).toEqual(plans);
});

const APP = `  - { step: app, action: google.run.services.ensure, input: { name: projects/acme-shop/locations/europe-west1/services/app, template: { containers: [{ image: shop/app }] } } }\n`;
const DATABASE = `  - { step: db, action: google.sqladmin.instances.ensure, input: { name: db, region: europe-west1, databaseVersion: POSTGRES_16, settings: { edition: ENTERPRISE, tier: db-custom-1-3840 } } }\n`;
const LATE_MISTAKE = `  - { step: late, action: google.pubsub.topics.ensure, input: { name: late, labels: { size: "n{{ steps.app.resource.uri | int }}" } } }\n`;
const answer = (status: number) =>
  ({ kind: 'respond', status, body: { error: { code: status, message: 'No.' } } }) as const;
const LEFT_FAILED = { kind: 'lroErrorAfter', error: { code: 9, message: 'It did not start.' } } as const;

test.each([
  ['a denied write', APP, answer(403), true],
  ['a rejected request', APP, answer(400), true],
  ['a failed deploy', APP, LEFT_FAILED, true],
  ['a create that leaves a broken database', DATABASE, LEFT_FAILED, false],
  ['a template that fails on a result', APP + LATE_MISTAKE, null, false],
])('after %s, the report and the comment foretell the result of another run', async (_, steps, action, works) => {
  const { forge, pull, cloud, cwd, release, plan, apply, outcomes } = await openJobs();
  release('pay.yaml');
  appendFileSync(join(cwd, 'pay.yaml'), steps);
  expect(await plan()).toMatchObject({ code: 0 });
  const merge = forge.merge(pull);
  if (action !== null) cloud.addFault({ method: 'POST', path: '/services\\?|/instances', action });
  const { code, output } = await apply(merge);
  expect(code, output).not.toBe(0);
  const foretold = {
    sameDigest: /To go on with the remaining steps.*--confirm|apply the same digest/.test(output),
    newPlan: output.includes('then plan again'),
    sameJob: outcomes().join().includes('run the job again'),
  };
  expect(foretold, output).toEqual({ sameDigest: works, newPlan: !works, sameJob: works });
  cloud.clearFaults();
  const again = await apply(merge);
  expect(again.code === 0, again.output).toBe(works);
});

test('the log of a refused repeat names the way on for the jobs that wait for it', async () => {
  const { release, job, merged, editByHand } = await openJobs();
  release('cart.yaml');
  const merge = await merged();
  const repeated = async (environment: string) => {
    expect((await job(environment, merge)).code).toBe(0);
    await editByHand(`${environment}-cart`);
    return (await job(environment, merge)).output;
  };
  expect(await repeated('dev')).toContain('not applied to prod yet, open a new pull request that touches cart.yaml.');
  expect(await repeated('prod')).not.toContain('not applied to');
});

test('a successful job that is run again, after a later merge or on another machine, posts no failure', async () => {
  const { cwd, release, job, merged, outcomes, checkOut, editByHand } = await openJobs();
  release('cart.yaml');
  const merge = await merged();
  expect((await job('dev', merge)).code).toBe(0);
  await editByHand('dev-cart');
  checkOut('.infra-latest');
  edit(cwd, '.infra-latest/cart.yaml', 'v2', 'v3');
  const repeated = { code: 5, output: expect.stringContaining('An earlier run of this job has applied') };
  expect(await job('dev', { ...merge, latest: true })).toMatchObject(repeated);
  rmSync(join(cwd, '.infra/plans'), { recursive: true });
  expect(await job('dev', merge)).toMatchObject(repeated);
  expect(outcomes()).toEqual([]);
  await job('prod', { ...merge, latest: true });
  expect(outcomes()).toEqual([expect.stringContaining('<code>prod</code> has not succeeded')]);
});

test('a repeated job whose plan wrote nothing posts no failure', async () => {
  const { cwd, job, merged, outcomes, checkOut, editByHand } = await openJobs();
  appendFileSync(join(cwd, 'cart.yaml'), '# Only a comment.\n');
  const merge = await merged();
  expect((await job('dev', merge)).code).toBe(0);
  await editByHand('dev-cart');
  checkOut('.infra-latest');
  edit(cwd, '.infra-latest/cart.yaml', 'v1', 'v3');
  expect((await job('dev', { ...merge, latest: true })).code).toBe(5);
  expect(outcomes()).toEqual([]);
});

test("a shared log gets a job's success in the request that releases its lease", async () => {
  const { ci, yandex } = await openYandexPull();
  for (const job of ['plan', 'apply']) expect(await ci(job)).toMatchObject({ code: 0 });
  const noted = [...yandex.objects.values()].map(String).filter((text) => text.includes('an apply job has succeeded'));
  expect(noted).toEqual([expect.stringContaining('"action":"release"')]);
});

test('a job that was killed after a step does not pass for a success', async () => {
  const { cwd, release, job, merged, outcomes, checkOut, editByHand } = await openJobs();
  release('cart.yaml');
  release('pay.yaml');
  const merge = await merged();
  expect((await job('prod', merge)).code).toBe(0);
  const log = join(cwd, '.infra/eventlog.jsonl');
  const rows = readFileSync(log, 'utf8').split(/(?<=\n)/);
  const lastFact = rows.findLastIndex((row) => row.includes('"type":"provider.fact"'));
  writeFileSync(log, rows.slice(0, lastFact + 1).join(''));
  await editByHand('prod-cart');
  checkOut('.infra-latest');
  edit(cwd, '.infra-latest/cart.yaml', 'v2', 'v3');
  await job('prod', { ...merge, latest: true });
  expect(outcomes()).toEqual([expect.stringContaining('`DIGEST_STALE`')]);
});

test('after a refusal in dev, the files of the comment bring the change to dev and to prod', async () => {
  const shared = 'owner: all\n';
  const config = `${CONFIG}  prod-ads: { playbooks: [ads.yaml] }\n`.replaceAll(
    '.yaml] }',
    '.yaml], workload: [all.yaml] }',
  );
  const files = { 'infra.yaml': config, 'ads.yaml': playbook('ads'), 'all.yaml': shared };
  const { forge, cloud, cwd, release, job, merged, outcomes, checkOut, writes } = await openJobs(files);
  release('cart.yaml');
  release('pay.yaml');
  const merge = await merged();
  await fetch(`${cloud.url}/v1/projects/acme-shop/topics/dev-cart`, {
    method: 'PATCH',
    headers: { authorization: 'Bearer fake' },
    body: JSON.stringify({ topic: { labels: { release: 'v0' } }, updateMask: 'labels' }),
  });
  expect((await job('dev', merge)).code).toBe(5);
  const [comment] = outcomes();
  expect(comment).toContain('`DIGEST_STALE`');
  expect(comment).not.toContain('run the job again');
  expect(filesIn(comment)).toEqual(['cart.yaml', 'pay.yaml']);

  checkOut('.infra-base');
  checkOut('.infra-rules');
  for (const file of filesIn(comment)) appendFileSync(join(cwd, file), '# Again.\n');
  cloud.resetRequests();
  const pull = forge.open();
  const second = await merged(pull);
  for (const environment of ['dev', 'prod']) expect(await job(environment, second)).toMatchObject({ code: 0 });
  const written = writes().map(({ path }) => path.replace(/.*topics\/([\w-]+).*/, '$1'));
  expect(written.sort()).toEqual(['dev-cart', 'prod-cart', 'prod-pay']);
  expect(outcomes(pull)).toEqual([]);
});

test('a late job names the stacks that no later merge covers, of the skipped jobs too', async () => {
  const { cwd, release, job, merged, outcomes, checkOut } = await openJobs();
  release('cart.yaml');
  release('pay.yaml');
  const merge = await merged();
  checkOut('.infra-latest');
  edit(cwd, '.infra-latest/cart.yaml', 'v2', 'v1');
  expect((await job('dev', { ...merge, latest: true })).code).toBe(5);
  const [comment] = outcomes();
  expect(comment).toMatch(
    /DIGEST_STALE.*changed <code>cart\.yaml<\/code>.*own job applies <code>dev-cart.*No later merge covers <code>prod-pay<\/code>:/s,
  );
  expect(filesIn(comment)).toEqual(['pay.yaml']);
});

test("after a module's change, the comment offers the module instead of each playbook that uses it", async () => {
  const uses = '  - { step: queue, use: ./modules/queue.yaml }\n';
  const queue = playbook('queue')
    .replace(/^defaults.*\n/m, '')
    .replace('{{ infra.stack }}', 'queue-{{ infra.stack }}');
  const files = { 'cart.yaml': playbook('cart', uses), 'pay.yaml': playbook('pay', uses), 'modules/queue.yaml': queue };
  const { forge, pull, release, job, outcomes } = await openJobs(files);
  release('modules/queue.yaml');
  await job('dev', forge.merge(pull));
  expect(filesIn(outcomes()[0])).toEqual(['modules/queue.yaml']);
});

test('a pipeline without a selection names all stacks of the job, and one playbook', async () => {
  const { release, job, merged, outcomes, refuse } = await openJobs({}, 'github', false);
  release('pay.yaml');
  const merge = await merged();
  refuse('prod-pay');
  await job('prod', merge);
  const [comment] = outcomes();
  expect(comment).toContain('Stacks: <code>prod-cart</code>, <code>prod-pay</code>');
  expect(comment).not.toContain('This merge is not applied to');
  expect(filesIn(comment)).toEqual(['cart.yaml']);
});

test('a job that fails before its selection, or has no reviewed plan, tells that too', async () => {
  const { forge, pull, ci, job, outcomes } = await openJobs();
  const merge = forge.merge(pull);
  expect((await ci('apply --name prod -- --env prod --changed-from missing', merge)).code).toBe(3);
  expect((await job('prod', merge)).code).not.toBe(0);
  expect(outcomes()).toEqual([
    expect.stringMatching(/`USAGE`.*touches the same files as this one/s),
    expect.stringContaining('`CONFIRM_REQUIRED`'),
  ]);
});

test('a direct push has no pull request to tell, so its log names the files to touch', async () => {
  const { release, job } = await openJobs();
  release('cart.yaml');
  release('pay.yaml');
  const { code, output } = await job('dev', { name: 'push', commit: 'f'.repeat(40) });
  expect([code, output]).toEqual([5, expect.stringContaining('A new pull request must touch cart.yaml, pay.yaml.')]);
});

test('a stack without a YAML file is named by its JSON playbook', async () => {
  const files = {
    'infra.yaml': CONFIG.replace('pay.yaml', 'pay.json'),
    'pay.json': JSON.stringify(parse(playbook('pay'))),
  };
  const { cwd, release, job, merged, outcomes, refuse } = await openJobs(files);
  release('cart.yaml');
  edit(cwd, 'pay.json', '"v1"', '"v2"');
  const merge = await merged();
  refuse('dev-cart');
  await job('dev', merge);
  expect(filesIn(outcomes()[0])).toEqual(['cart.yaml', 'pay.json']);
  expect(outcomes()[0]).toContain('A new blank line is enough.');
});

test('an unreviewed merge that changes no stack asks for no new pull request', async () => {
  const { forge, pull, job, outcomes } = await openJobs();
  expect((await job('dev', forge.merge(pull))).code).toBe(5);
  expect(outcomes()).toEqual([expect.stringMatching(/CONFIRM_REQUIRED.*changes no stack/s)]);
  expect(outcomes()[0]).not.toMatch(/new pull request|not applied to/);
});

test('a refusal that may end by itself advises that first', async () => {
  const { forge, pull, release, job, merged, outcomes } = await openJobs({}, 'gitlab');
  release('cart.yaml');
  const merge = await merged();
  forge.hasGraphql = false;
  forge.react(pull);
  expect((await job('dev', merge)).code).toBe(5);
  const advice = 'To go on: if nobody edited it, add a reaction to it and run the job again. Otherwise open a new pull';
  expect(outcomes()).toEqual([expect.stringContaining(advice)]);
});

test('a job whose base hides the change asks for the files of its pull request', async () => {
  const { release, job, merged, outcomes, checkOut } = await openJobs();
  release('cart.yaml');
  const merge = await merged();
  checkOut('.infra-rules');
  await job('dev', merge);
  expect(outcomes()).toEqual([expect.stringMatching(/DIGEST_STALE.*touches the same files as this one/s)]);
});

test.each(FORGES)('%s: a token that may only read changes no exit code', async (kind) => {
  const { forge, release, job, merged, outcomes, refuse, cloud } = await openJobs({}, kind);
  release('pay.yaml');
  const merge = await merged();
  refuse('prod-pay');
  forge.faults.push({ method: 'POST', status: 403 });
  expect(await job('prod', merge)).toMatchObject({ code: 4, output: expect.stringContaining('was not told') });
  expect(outcomes()).toEqual([]);

  refuse('prod-pay');
  await job('prod', merge);
  cloud.clearFaults();
  forge.faults.push({ method: 'POST', status: 403 });
  expect(await job('prod', merge)).toMatchObject({ code: 0 });
  expect(outcomes()).toHaveLength(1);
});

test('no path or link can put markup or a mention into the comment', async () => {
  const path = '@admins_<b>`#1.yaml';
  const files = {
    'infra.yaml': CONFIG.replace('[pay.yaml]', `["${path}"]`),
    [path]: playbook('pay'),
  };
  const { release, ci, merged, outcomes, refuse } = await openJobs(files);
  release(path);
  const merge = await merged();
  refuse('prod-pay');
  const link = { ...LINKS, GITHUB_RUN_ID: '7) @admins [x](y' };
  await ci(`apply --name prod -- --env prod ${RULES} --changed-from .infra-rules`, merge, link);
  const [comment] = outcomes();
  expect(filesIn(comment)).toHaveLength(1);
  expect(comment).not.toMatch(/@|<b>|\]\(|#1\b|`#/);
});

const MOVED = '  - { step: moved, action: google.pubsub.topics.ensure, input: { name: refunds } }\n';
const WITH_CORE = CONFIG.replace('dev-cart: { playbooks: [cart.yaml]', 'dev-core: { playbooks: [core.yaml]');

test('a step that waits for the offer of an unselected stack has the files of both stacks in the comment', async () => {
  const { write, checkOut, job, merged, outcomes } = await openJobs({
    'infra.yaml': WITH_CORE,
    'core.yaml': playbook('core'),
    'cart.yaml': playbook('cart', MOVED),
  });
  write('cart.yaml', playbook('cart'));
  for (const folder of ['.infra-base', '.infra-rules']) checkOut(folder);
  write('pay.yaml', playbook('pay', MOVED));
  expect((await job('prod', await merged())).code).toBe(2);
  expect(filesIn(outcomes()[0])).toEqual(['pay.yaml', 'cart.yaml']);
});

test('a step that moves to an earlier environment does not stop the job that must offer it', async () => {
  const { write, job, merged, writes } = await openJobs({
    'infra.yaml': WITH_CORE,
    'core.yaml': playbook('core'),
    'pay.yaml': playbook('pay', MOVED),
  });
  write('pay.yaml', playbook('pay'));
  write('core.yaml', playbook('core', MOVED));
  const merge = await merged();
  expect(await job('dev', merge)).toMatchObject({ code: 0, output: expect.stringContaining('Not moved yet') });
  expect(await job('prod', merge)).toMatchObject({ code: 0 });
  expect(writes()).toEqual([]);
});

test("a later merge does not cover the reader of a stack that this merge's earlier job has applied", async () => {
  const { cwd, release, job, merged, outcomes, checkOut, editByHand } = await openJobs({
    'infra.yaml': WITH_CORE.replace('[pay.yaml]', '[pay.yaml], needs: [dev-core]'),
    'core.yaml': playbook('core'),
  });
  release('core.yaml');
  await editByHand('prod-pay');
  const merge = await merged();
  checkOut('.infra-latest');
  edit(cwd, '.infra-latest/pay.yaml', 'v1', 'v3');
  expect((await job('prod', { ...merge, latest: true })).code).toBe(5);
  expect(filesIn(outcomes()[0])).toEqual(['pay.yaml']);
});

test('a run of the same digest from before the merge hides no failure', async () => {
  const { forge, cwd, release, job, merged, outcomes, checkOut, editByHand } = await openJobs();
  release('cart.yaml');
  expect((await job('dev', await merged())).code).toBe(0);
  const pull = forge.open();
  pull.comments.push(
    ...(forge.pulls[0]?.comments ?? []).map((one) => ({
      ...one,
      body: one.body.replace(/`c+\d+`/, `\`${pull.head}\``),
    })),
  );
  forge.now = () => new Date(Date.now() + 1000).toISOString();
  await editByHand('dev-cart');
  checkOut('.infra-latest');
  edit(cwd, '.infra-latest/cart.yaml', 'v2', 'v3');
  await job('dev', { ...forge.merge(pull), latest: true });
  expect(outcomes(pull)).toEqual([expect.stringContaining('`DIGEST_STALE`')]);
});

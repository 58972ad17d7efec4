// Two teams share the pipeline of `init --changed-only`. Its jobs run as written, with their own checkouts of a real repository.
import { execFileSync } from 'node:child_process';
import { appendFileSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { EXIT } from '../../../../src/library/exit-codes.ts';
import { type CiEvent, FakeForge, FORGES, type ForgeKind, type Pull } from '../../../support/ci/forge.ts';
import { History, MERGE_METHODS } from '../../../support/ci/history.ts';
import { edit, planAndApply, succeed } from '../../../support/ci/repository.ts';
import { runInOrder } from '../../../support/ci/runner.ts';
import { ORG, openCloudInside } from '../../../support/cloud/google.ts';
import { rewinding } from '../../../support/cloud/shared-set-up.ts';
import { infraInside } from '../../../support/program/cli-host.ts';

vi.setConfig({ testTimeout: 240_000 });

const NIGHT = { name: 'schedule' } as const;
/** The wildcards would find the playbooks of the other checkouts too, if they entered those. */
const CONFIG = `exclusive: true
environments:
  dev: { stacks: ["dev-*"] }
  prod: { stacks: ["prod-*"], after: [dev] }
stacks:
  dev-cart: { playbooks: ["**/cart.yaml"] }
  dev-pay: { playbooks: ["**/pay.yaml"] }
  prod-cart: { playbooks: ["**/cart.yaml"] }
  prod-pay: { playbooks: ["**/pay.yaml"] }
`;
const CART = ['dev-cart', 'prod-cart'];
const PAY = ['dev-pay', 'prod-pay'];

const release = (team: string, to: string) => (folder: string) =>
  edit(folder, `${team}.yaml`, /(?<=release\W+)v\d/, to);
const editReadme = (folder: string) => appendFileSync(join(folder, 'README.md'), 'More words.\n');

const appliedCompany = rewinding(async () => {
  const projects = [{ projectId: 'acme-shop', parent: ORG, services: ['pubsub.googleapis.com'] }];
  const cloud = await openCloudInside({ seed: { projects } });
  cloud.writeText('repository/infra.yaml', CONFIG);
  for (const team of ['cart', 'pay']) {
    const input = { name: 'projects/acme-shop/topics/{{ infra.stack }}', labels: { release: 'v1' } };
    const steps = [{ step: 'topic', action: 'google.pubsub.topics.ensure', input }];
    cloud.write({ steps }, `repository/${team}.yaml`);
  }
  const cwd = join(cloud.folder, 'repository');
  mkdirSync(join(cwd, 'vendor'));
  cloud.writeText('package/bin/infra.js', '');
  execFileSync('tar', ['-czf', 'repository/vendor/infra.tgz', 'package'], { cwd: cloud.folder });
  const env = cloud.env({ INFRA_EVENTLOG: cloud.logFile });
  await planAndApply('--all', { cwd, env });
  for (const kind of ['github', 'gitlab'])
    await succeed(`init --ci ${kind} --changed-only --project acme-ci --parent ${ORG} --repository-id 4711`, { cwd });
  rmSync(join(cwd, '.infra'), { recursive: true, force: true });
  return { cloud, cwd, env };
});

async function openCompany(kind: ForgeKind, hasTestMerge: boolean) {
  const { cloud, cwd, env } = await appliedCompany();
  const forge = await new FakeForge(kind).start();
  const history = new History(cwd, forge, (argv, checkout, job) =>
    infraInside(argv, { cwd: checkout, env: { ...job.env, ...env } }),
  );

  /** The exit codes of the jobs that start, dev's first, and the stacks whose topics they read or write. */
  const pipeline = async (event: CiEvent) => {
    cloud.resetRequests();
    const [jobs, outputs] = [history.jobs(event), [] as string[]];
    const codes = await runInOrder(jobs, async (job) => {
      const { code, stdout, stderr } = await history.play(event, job);
      outputs.push(stdout, stderr);
      return code;
    });
    const stacks = [...new Set(cloud.requests.join().match(/(?<=topics\/)[\w-]+/g))].sort();
    return { codes: jobs.flatMap((job) => codes.get(job) ?? []), stacks, output: outputs.join('') };
  };
  const pass = async (event: CiEvent) => {
    const { codes, stacks, output } = await pipeline(event);
    expect(codes, output).toEqual([0, 0]);
    return stacks;
  };
  const review = (pull: Pull) => pass(history.pushed(pull, hasTestMerge));
  const reviewedMerge = async (pull: Pull) => {
    await review(pull);
    return history.merge(pull);
  };
  /** Of dev-cart, prod-cart, dev-pay and prod-pay. */
  const releases = async () => {
    const read = (stack: string) =>
      cloud.outOfBand('GET', `/v1/projects/acme-shop/topics/${stack}`, undefined, 'pubsub');
    const topics = await Promise.all([...CART, ...PAY].map(read));
    return JSON.stringify(topics)
      .match(/(?<="release":")\w+/g)
      ?.join(' ');
  };
  return { cloud, forge, history, pipeline, pass, review, reviewedMerge, releases };
}

function digestsOn({ comments }: Pull): readonly string[] {
  return comments.flatMap(({ body }) => /applies the digest `(\w+)`\.\s*$/.exec(body)?.[1] ?? []);
}

describe.each([
  ['GitHub', 'github', true],
  ['GitLab', 'gitlab', false],
  ['GitLab with merged results', 'gitlab', true],
] as const)('%s', (_, kind, hasTestMerge) => {
  test.each(MERGE_METHODS)(
    "%s: another team's merge changes neither the stacks nor the digests, in a re-run, a new run or the apply",
    async (method) => {
      const { cloud, history, pass, review, releases } = await openCompany(kind, hasTestMerge);
      // The last commit alone selects nothing.
      const cart = history.open(release('cart', 'v2'), editReadme);
      const firstRun = history.pushed(cart, hasTestMerge);
      expect(await pass(firstRun)).toEqual(CART);
      const reviewed = digestsOn(cart);
      expect(new Set(reviewed).size).toBe(2);

      const pay = history.open(release('pay', 'v3'));
      expect(await review(pay)).toEqual(PAY);
      expect(await pass(history.merge(pay, method))).toEqual(PAY);

      expect([await pass(firstRun), digestsOn(cart)]).toEqual([CART, reviewed]);
      if (kind === 'gitlab' && method === 'rebase') history.rebase(cart);
      expect([await review(cart), digestsOn(cart)]).toEqual([CART, reviewed]);

      expect(await pass(history.merge(cart, method))).toEqual(CART);
      for (const digest of reviewed) expect(JSON.stringify(cloud.rows)).toContain(digest);
      expect(await releases()).toBe('v2 v2 v3 v3');
    },
  );
});

describe.each(FORGES)('%s', (kind) => {
  test("two teams' merges are applied in the opposite order, and the night tells of the one that waits", async () => {
    const { forge, history, pass, review, releases } = await openCompany(kind, kind === 'github');
    const [cart, pay] = [history.open(release('cart', 'v2')), history.open(release('pay', 'v3'))];
    for (const pull of [cart, pay]) await review(pull);
    const [older, newer] = [history.merge(cart), history.merge(pay)];
    expect(await pass(newer)).toEqual(PAY);
    expect(await releases()).toBe('v1 v1 v3 v3');
    await pass(NIGHT);
    expect(forge.issues.map(({ isOpen }) => isOpen)).toEqual([true, true]);

    expect(await pass(older)).toEqual(CART);
    expect(await releases()).toBe('v2 v2 v3 v3');
    await pass(NIGHT);
    expect(forge.issues.map(({ isOpen }) => isOpen)).toEqual([false, false]);
  });

  test('the second entry of a queue has its reviewed plan, although the first is not merged yet', async () => {
    const { history, pass, review, releases } = await openCompany(kind, true);
    const [cart, pay] = [history.open(release('cart', 'v2')), history.open(release('pay', 'v3'))];
    for (const pull of [cart, pay]) await review(pull);
    const reviewed = digestsOn(pay);
    const first = history.queued(cart);
    const second = history.queued(pay, first.commit);
    expect([await pass(first), await pass(second), digestsOn(pay)]).toEqual([CART, PAY, reviewed]);
    expect(await pass(history.advance(cart, first.commit))).toEqual(CART);
    expect(await pass(history.advance(pay, second.commit))).toEqual(PAY);
    expect(await releases()).toBe('v2 v2 v3 v3');
  });

  test("one push of two merges is refused, even if the last one's plan is empty", async () => {
    const { cloud, history, pipeline, review } = await openCompany(kind, true);
    const [cart, words] = [history.open(release('cart', 'v2')), history.open(editReadme)];
    for (const pull of [cart, words]) await review(pull);
    const both = history.queued(words, history.queued(cart).commit);
    expect(await pipeline(history.advance(words, both.commit))).toMatchObject({ codes: [EXIT.refused] });
    expect(cloud.writes).toEqual([]);
  });

  test('the late job of a reverted merge writes nothing, and tells its pull request', async () => {
    const { cloud, history, pipeline, pass, reviewedMerge, releases } = await openCompany(kind, true);
    const pay = history.open(release('pay', 'v2'));
    const late = await reviewedMerge(pay);
    await pass(await reviewedMerge(history.open(release('pay', 'v1'))));
    const [rows, plans] = [cloud.rows, pay.comments.map(({ body }) => body)];
    expect(await pipeline(late)).toMatchObject({ codes: [EXIT.refused], output: expect.stringContaining('pay.yaml') });
    expect([cloud.writes, cloud.rows]).toEqual([[], rows]);
    expect(await releases()).toBe('v1 v1 v1 v1');
    expect(pay.comments.map(({ body }) => body)).toEqual([...plans, expect.stringContaining('DIGEST_STALE')]);
  });

  test('a committed folder does not stand in for a checkout, and its pull request reads no cloud', async () => {
    const { cloud, history, pass } = await openCompany(kind, true);
    const pull = history.open((folder) => {
      for (const name of ['.infra-base', '.infra-latest', '.infra-rules']) {
        mkdirSync(join(folder, name));
        writeFileSync(join(folder, name, 'infra.yaml'), 'stacks: {}\n');
      }
    });
    await pass(history.pushed(pull));
    expect(cloud.requests).toEqual([]);
    await pass(history.merge(pull));
    expect(cloud.requests).toEqual([]);
  });

  test('a first push has no commit before it, so its job fails before infra starts', async () => {
    const { cloud, forge, history, pipeline } = await openCompany(kind, true);
    const { codes } = await pipeline({ name: 'push', commit: history.tip, base: '0'.repeat(40) });
    expect([codes, cloud.requests, forge.requests]).toEqual([[128], [], []]);
  });
});

test("GitLab's plan job of an old branch fails, and that of a current one passes", async () => {
  const { history, pipeline, review } = await openCompany('gitlab', false);
  const old = history.open(release('cart', 'v2'));
  history.merge(history.open((folder) => appendFileSync(join(folder, 'cart.yaml'), '\n\n\n\n')));
  expect(await pipeline(history.pushed(old, false))).toMatchObject({ codes: [EXIT.refused, EXIT.refused], stacks: [] });
  expect(digestsOn(old)).toEqual([]);
  expect(await review(history.open(release('cart', 'v2')))).toEqual(CART);
});

test("GitLab's plan job fails without a base", async () => {
  const { forge, history, pipeline } = await openCompany('gitlab', false);
  const pull = history.open(release('cart', 'v2'));
  expect(await pipeline({ name: 'pull_request', pull, commit: pull.head })).toMatchObject({
    codes: [1, 1],
    output: expect.stringContaining('no base'),
  });
  expect(forge.requests).toEqual([]);
});

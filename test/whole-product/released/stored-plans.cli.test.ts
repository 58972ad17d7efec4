// No digest of an earlier release is confirmed. The refusal's advice must lead to the same cloud.
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { sha256Hex } from '../../../src/core/values/value.ts';
import { parseStoredPlan } from '../../../src/plan/store/plan-schema.ts';
import { FIXTURES } from './fixtures.ts';
import { changesOf, GOOGLE_STATE, type Left, openLeft, plansOf, storedPlanText, YC_STATE } from './left-folder.ts';

const PLANS = Object.keys(FIXTURES).flatMap(plansOf);
const inState = (state: string) => PLANS.filter((plan) => plan.state === state);
const reviewed = (fixture: string, digest: string) => JSON.parse(storedPlanText(fixture, digest)).plan;

/** Returns the refusal's words. A plan's digest is enough to name it, and the other commands are repeated. */
async function expectRefused({ confirm }: Left, line: string, digest: string): Promise<string> {
  const { code, document, writes } = await confirm(line.startsWith('plan') ? 'plan' : line, digest);
  expect([code, writes]).toEqual([5, []]);
  const [{ detail, hint }] = document.diagnostics;
  expect(document.diagnostics[0]).toMatchObject({
    code: 'DIGEST_STALE',
    detail: expect.stringMatching(/^An earlier release of infra made/),
  });
  expect(hint).toMatch(/plan again/i);
  return `${detail} ${hint}`;
}

async function expectSettled({ run }: Left, line: string, held: readonly string[] = []): Promise<void> {
  const { code, document } = await run(`${line} --detailed-exitcode`);
  expect([code, changesOf(document)]).toEqual([held.length > 0 ? 2 : 0, held]);
  expect((await run('log verify')).code).toBe(0);
}

/** By fixture and line: the leftovers that the release passed over, and the disks that it would have deleted. */
const NEWLY_HELD: Readonly<Record<string, readonly string[]>> = {
  '0.6.0/joined plan --all': ['google:pubsub:topics:projects/acme-web/topics/events'],
  '0.11.0/zoned destroy --stack yc': ['disk'],
  '0.14.0/newer destroy --stack yc': ['boot'],
  '0.18.0/kept plan --stack app --set team=media': [
    'google:pubsub:topics:projects/acme-app/topics/retired',
    'google:storage:buckets:b/acme-app-retired',
  ],
  '0.18.0/kept plan --stack yc --set gib=30': [
    'yandex:compute:disk:b1gexamplefolder0001/acme/yc/retired-disk',
    'yandex:iam:service_account:b1gexamplefolder0001/acme/yc/retired-account',
  ],
};

test.each(inState('pending'))('$fixture: a new `$line` does what was reviewed', async ({ fixture, digest, line }) => {
  const left = await openLeft(fixture);
  await expectRefused(left, line, digest);
  const { document: plan } = await left.run(line);
  const addresses = NEWLY_HELD[`${fixture} ${line}`] ?? [];
  const held = addresses.map((address) => `${address}: held`);
  const others = changesOf(reviewed(fixture, digest)).filter(
    (change) => !addresses.includes(change.replace(/: delete$/, '')),
  );
  expect(changesOf(plan)).toEqual([...others, ...held].sort());
  const { code } = await left.confirm(line, plan.digest);
  if (line.startsWith('destroy')) {
    // It exits with 2 if it leaves a protected resource.
    expect(code).toBeOneOf([0, 2]);
    expect(changesOf((await left.run(line)).document)).not.toContainEqual(expect.stringMatching(/: delete$/));
  } else {
    expect(code).toBe(held.length > 0 ? 2 : 0);
    await expectSettled(left, line, held);
  }
});

/** The clouds give each of these resources an id of its own, so a create that is sent twice could make two. */
const TITLE = /^(team-\d+|first|second|third)$/;

function titlesIn({ cwd, read }: Left): readonly string[] {
  const stateOf = (file: string) => (existsSync(join(cwd, file)) ? JSON.parse(read(file)) : {});
  const { folders, resources } = stateOf(GOOGLE_STATE);
  const accounts = stateOf(YC_STATE).services?.['iam service-account'];
  const titles = JSON.stringify([folders, resources, accounts]).match(/(?<="(displayName|name)":")[^"]+/g) ?? [];
  return titles.filter((title) => TITLE.test(title));
}

test.each(inState('killed'))(
  '$fixture: a new plan ends the killed apply of `$line`',
  async ({ fixture, digest, line }) => {
    const left = await openLeft(fixture);
    const creates = changesOf(reviewed(fixture, digest)).filter((change) => change.endsWith(': create')).length;
    const made = titlesIn(left).length;
    const advice = await expectRefused(left, line, digest);
    const [again = ''] = line.split(' --replace');
    if (again !== line) expect(advice).toMatch(/has done 3 of its 4 steps.*Leave out --replace for topic/s);

    const { code, writes } = await left.carryOut(again);
    expect([code, writes.length]).toEqual([0, creates - made]);
    const titles = titlesIn(left);
    expect([titles.length, new Set(titles).size]).toEqual([creates, creates]);
    await expectSettled(left, again);
    expect(await left.run('recover')).toMatchObject({ code: 0, writes: [] });
    const { stack } = reviewed(fixture, digest);
    const { owned } = (await left.run(`log owned --stack ${stack}`)).document;
    expect(owned).toHaveLength(reviewed(fixture, digest).steps.length);
  },
);

test.each(PLANS)('$fixture: the stored `$line` opens with its values', ({ fixture, digest, line }) => {
  const { source } =
    parseStoredPlan(storedPlanText(fixture, digest), digest, { project: '/x', cwd: '/x' }) ?? expect.unreachable();
  expect(source.sets).toEqual(line.match(/(?<=--set )\S+/g) ?? []);
  if (line.includes('--workload')) expect(source.workloads).toHaveLength(1);
});

async function expectPlaybookLearnt({ run }: Left, stack: string, playbook: string) {
  const { code, document, stderr } = await run(`orphans --stack ${stack}`);
  expect(stderr).toContain(`using ${playbook}, which stack ${stack} last applied`);
  expect([code, document.orphans]).toEqual([0, []]);
}

test.each([
  ...['0.3.0', '0.4.0', '0.5.0', '0.6.0', '0.7.0', '0.10.0'].map((release) => [`${release}/team`, 'shop', 'shop.yaml']),
  ['0.18.0/killed-google', 'google', 'google.yaml'],
  ['0.18.0/killed-yc', 'yc', 'yc.yaml'],
])('%s: orphans learns the playbook of the stack %s from the plan of its facts', async (fixture, stack, playbook) => {
  await expectPlaybookLearnt(await openLeft(fixture), stack, playbook);
});

// These releases' applied plans are not stored, so a pending one stands in as the plan of an apply without a fact.
// The facts of 0.1.0 name no playbook, so nothing is learnt there.
test.each([
  ['0.2.0', 'refunds'],
  ['0.8.0/edited', 'script=two'],
  ['0.9.0/short', 'hour=4'],
  ['0.11.0/zoned', 'max_nodes=5'],
  ['0.12.0/priced', 'disk_gib=30'],
  ['0.13.0/embedded', 'size=3'],
  ['0.14.0/newer', 'ratio=3'],
  ['0.15.0/passwords', 'rotation=2'],
  ['0.16.0/results', 'image=shop:2'],
  ['0.17.0/committed', 'team=media'],
])('%s: orphans learns the playbook from the plan with %s', async (fixture, word) => {
  const { digest } = plansOf(fixture).find(({ line }) => line.includes(word)) ?? expect.unreachable();
  const { target, stack, playbook } = reviewed(fixture, digest);
  const left = await openLeft(fixture);
  const note = `applied-${sha256Hex(JSON.stringify([target, stack, playbook.name])).slice(0, 16)}`;
  writeFileSync(join(left.cwd, '.infra/emulator', note), `${digest} ${Date.UTC(2100, 0)}\n`);
  rmSync(join(left.cwd, 'infra.yaml'), { force: true });
  await expectPlaybookLearnt(left, stack, playbook.path);
});

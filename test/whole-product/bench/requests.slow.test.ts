// A busy machine blurs times, but not these counts. After a deliberate change, `-u` rewrites requests.txt.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { ACCOUNT_ID, type Cloud, expectExit, ORG_ID, TOKEN } from '../../support/cloud/google.ts';
import { openRealisticCloud, type RealisticCloud } from '../../support/cloud/realistic.ts';
import { infraInside } from '../../support/program/cli-host.ts';
import type { Ended } from '../../support/program/cli-process.ts';
import { CHAIN_SEED, writeChain } from '../../support/scenes/stack-chain.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { GOOGLE_JOBS, type GoogleJob, YANDEX_FOLDER, yandexPlaybook } from './support/jobs.mjs';

/** A folder with a job's playbooks, and their cloud. */
interface Site {
  readonly folder: string;
  readonly selection: string;
  readonly planFlags: readonly string[];
  readonly guard: Readonly<Record<string, string>>;
  run(...argv: readonly string[]): Promise<Ended>;
  /** The requests so far. */
  sent(): number;
}

/** Changes take effect at once, and the fake clock keeps a slow machine from ageing any read. */
const INSTANT = { knobs: { realistic: false }, operationPolls: 0 };

const JOBS = [
  ...GOOGLE_JOBS.map((job) => ({ name: job.name, open: () => openGoogleJob(job) })),
  { name: 'the landing zone', open: openLandingZone },
  { name: '43 new Yandex resources', open: openYandexJob },
];

test('each job sends the requests that requests.txt lists', { timeout: 900_000 }, async () => {
  const rows = [row('job', ['guard', 'plan', 'apply', 'next plan', 'drift'])];
  for (const { name, open } of JOBS)
    for (const isGuarded of [false, true]) {
      const site = await open();
      setGuard(site.folder, isGuarded ? site.guard : undefined);
      rows.push(row(name, [isGuarded ? 'yes' : 'no', ...(await countRequests(site))]));
    }
  await expect(rows.join('')).toMatchFileSnapshot('requests.txt');
});

/** On the fake clock, each request waits until nothing else is under way. */
const DISTANT = { ...INSTANT, latencyMs: 100 };

// 0.8.0 sent as many requests, in 14 and 16 round trips for a clean plan.
test.each([
  { fixture: 'small-service', requests: 17, driftTrips: 2 },
  // Its drift starts with 33 reads, and 32 go at once. Another read may need the one that waits.
  { fixture: 'web-service', requests: 34, driftTrips: 3 },
])('$fixture is planned in four round trips, and updated in eight', { timeout: 120_000 }, async (job) => {
  const cloud = await openRealisticCloud(DISTANT);
  cloud.useFixture(job.fixture);
  const playbook = cloud.readText('playbook.yaml').replace(/ *create_only: .*image.*\n/, '');
  cloud.writeText('playbook.yaml', playbook);
  await planAndApply(googleSite(cloud, 'playbook.yaml'));

  expect((await within(cloud, 4, 'plan', 'playbook.yaml', '--detailed-exitcode')).sent).toBe(job.requests);
  await within(cloud, job.driftTrips, 'drift', 'playbook.yaml');
  await within(cloud, 4, 'adopt', 'playbook.yaml');
  cloud.writeText('playbook.yaml', playbook.replace('container/hello', 'container/hello:2'));
  const plan = await within(cloud, 4, 'plan', 'playbook.yaml', '--format', 'json');
  await within(cloud, 8, 'apply', '--confirm', JSON.parse(plan.stdout).digest);
  expect(cloud.writes.at(-1)).toMatch(/^PATCH .*\/services\//);
});

test('a chain of twenty stacks is planned in six round trips, also under a guard', { timeout: 120_000 }, async () => {
  const cloud = await openRealisticCloud({ ...DISTANT, seed: CHAIN_SEED });
  writeChain(cloud, 20, 'labels');
  await planAndApply(googleSite(cloud, '--all'));
  for (const guard of [undefined, { require_org: ORG_ID }]) {
    setGuard(cloud.folder, guard);
    expect((await within(cloud, 6, 'plan', '--all', '--detailed-exitcode')).sent).toBe(2);
  }
});

test('stacks that take their names from results are read at once', { timeout: 120_000 }, async () => {
  const cloud = await openRealisticCloud({ ...DISTANT, seed: CHAIN_SEED });
  writeChain(cloud, 3, 'names');
  for (const stack of ['s0', 's1', 's2']) await planAndApply(googleSite(cloud, `--stack=${stack}`));
  expect((await within(cloud, 1, 'plan', '--all', '--detailed-exitcode')).sent).toBe(6);
});

async function within(cloud: RealisticCloud, mostRoundTrips: number, ...argv: readonly string[]) {
  cloud.clock.roundTrips = 0;
  const ended = await counted(googleSite(cloud, ''), ...argv);
  expect(cloud.clock.roundTrips, argv.join(' ')).toBeGreaterThan(0);
  expect(cloud.clock.roundTrips, argv.join(' ')).toBeLessThanOrEqual(mostRoundTrips);
  return ended;
}

function row(name: string, cells: readonly (string | number)[]): string {
  return `${name.padEnd(32)}${cells.map((cell) => String(cell).padStart(11)).join('')}\n`;
}

async function countRequests(site: Site): Promise<readonly number[]> {
  const converging = await planAndApply(site);
  const nextPlan = await counted(site, 'plan', site.selection, ...site.planFlags, '--no-save', '--detailed-exitcode');
  const drift = await counted(site, 'drift', site.selection);
  return [...converging, nextPlan, drift].map(({ sent }) => sent);
}

async function planAndApply(site: Site) {
  const plan = await counted(site, 'plan', site.selection, ...site.planFlags, '--format', 'json');
  return [plan, await counted(site, 'apply', '--confirm', JSON.parse(plan.stdout).digest)];
}

async function counted(site: Site, ...argv: readonly string[]) {
  const before = site.sent();
  const ended = await site.run(...argv, '-q');
  expectExit(ended, 0);
  return { stdout: ended.stdout, sent: site.sent() - before };
}

function setGuard(folder: string, guard: Site['guard'] | undefined): void {
  const file = join(folder, 'infra.yaml');
  const config = existsSync(file) ? parse(readFileSync(file, 'utf8')) : {};
  writeFileSync(file, JSON.stringify({ ...config, guard }));
}

function googleSite(cloud: Cloud, selection: string, planFlags: readonly string[] = []): Site {
  return {
    folder: cloud.folder,
    selection,
    planFlags,
    guard: { require_org: ORG_ID },
    run: (...argv) => cloud.run(argv, { INFRA_BENCH_TOKEN: TOKEN }),
    sent: () => cloud.requests.length,
  };
}

async function openGoogleJob({ seed, before, write, flags, latencyMs = 0 }: GoogleJob): Promise<Site> {
  const cloud = await openRealisticCloud({ ...INSTANT, seed, latencyMs });
  if (before !== undefined) await planAndApply(googleSite(cloud, before(cloud.folder, cloud.emulator.url)));
  return googleSite(cloud, write(cloud.folder, cloud.emulator.url), flags);
}

async function openLandingZone(): Promise<Site> {
  const cloud = await openRealisticCloud(INSTANT);
  cloud.useFixture('landing-zone');
  return { ...googleSite(cloud, '--all'), guard: { require_org: ORG_ID, require_billing_account: ACCOUNT_ID } };
}

/** Each command of `yc` counts as a request. */
async function openYandexJob(): Promise<Site> {
  const [cwd, tools] = [temporaryFolder(), temporaryFolder()];
  writeFileSync(join(cwd, 'playbook.yaml'), yandexPlaybook(5));
  const state = join(tools, 'state.json');
  const installed = await infraInside(['emulator', 'yc', '--folder', join(tools, 'bin'), '--state', state]);
  // An apply repeats a read that is a few seconds old, so the clock stands still.
  const startedAt = Date.now();
  const commands = `${state}.commands.jsonl`;
  return {
    folder: cwd,
    selection: 'playbook.yaml',
    planFlags: [],
    guard: { require_folder: YANDEX_FOLDER },
    run: (...argv) => infraInside(argv, { cwd, now: () => startedAt, env: { INFRA_YC: installed.stdout.trim() } }),
    sent: () => (existsSync(commands) ? readFileSync(commands, 'utf8').split('"event":"start"').length - 1 : 0),
  };
}

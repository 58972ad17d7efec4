// The writes in flight, as a server before the emulator counts them. All of it runs on a fake clock.
import { describe, expect, it } from 'vitest';
import { startGoogleEmulator } from '../../../../src/emulator/google/server.ts';
import {
  type FrontCall,
  type FrontOptions,
  fixedWindow,
  startFront,
  tokenBucket,
} from '../../../support/cloud/api-front.mjs';
import { Cloud, expectExit, ORG, SEED } from '../../../support/cloud/google.ts';
import { folder, google, type Step } from '../../../support/cloud/playbooks.ts';
import { FakeClock } from '../../../support/fake-clock.ts';
import { closeAfterwards } from '../../../support/opened.ts';
import { infraInside } from '../../../support/program/cli-host.ts';

const times = <T>(length: number, make: (index: number) => T) => Array.from({ length }, (_, index) => make(index));
const PROJECTS = times(10, (index) => `acme-team-${index}`);

const KINDS = {
  'pubsub.topics': (project: string, id: string) => ({ name: `projects/${project}/topics/${id}` }),
  'storage.buckets': (project: string, id: string) => ({ name: id, project, location: 'EU' }),
  'secretmanager.secrets': (project: string, id: string) => ({
    name: `projects/${project}/secrets/${id}`,
    replication: { automatic: {} },
  }),
};

function resources(kind: keyof typeof KINDS, projects: number, each: number): readonly Step[] {
  return PROJECTS.slice(0, projects).flatMap((project) =>
    times(each, (index) => {
      const id = `${project}-${index}`;
      const step = `${kind}_${id}`.replace(/\W/g, '_');
      return google(step, `${kind}.ensure`, KINDS[kind](project, id), { protect: false });
    }),
  );
}

async function openBehindFront(
  steps: readonly Step[],
  options: (now: () => number) => Partial<FrontOptions> = () => ({}),
) {
  const clock = new FakeClock();
  const projects = PROJECTS.map((projectId) => ({ projectId, parent: ORG }));
  const emulator = await startGoogleEmulator({ operationPolls: 0, seed: { ...SEED, projects } });
  const sleep = (ms: number) => clock.forEmulator.sleep(ms, new AbortController().signal);
  const front = await startFront(emulator.url, { latencyMs: 50, sleep, ...options(clock.now) });
  const cloud = new Cloud({ ...emulator, url: front.url }, (argv, run) =>
    infraInside(argv, { ...run, now: clock.now, timing: clock.timing }),
  );
  for (const opened of [cloud, front, { close: async () => clock.close() }]) closeAfterwards(opened);
  cloud.write({ steps, defaults: { stack: 'prod' } });
  const apply = async (...flags: readonly string[]) => {
    const { plan } = await cloud.plan();
    front.calls.length = 0;
    const applied = await cloud.apply(plan.digest, ...flags);
    expectExit(applied, 0);
    expect(applied.report.summary.changed).toBe(steps.length);
    return front.calls.splice(0);
  };
  return { cloud, front, apply, clock };
}

function mostInFlight(calls: readonly FrontCall[]) {
  const most = (key: keyof FrontCall['writesInFlight']) => Math.max(...calls.map((call) => call.writesInFlight[key]));
  return { all: most('all'), ofApi: most('ofApi'), inProject: most('inProject') };
}

describe('by default', () => {
  it('each API of a project gets ten writes at once, under apply and under destroy', async () => {
    const { cloud, front, apply } = await openBehindFront([
      ...resources('pubsub.topics', 1, 15),
      ...resources('storage.buckets', 2, 15),
    ]);
    expect(mostInFlight(await apply())).toEqual({ all: 30, ofApi: 20, inProject: 10 });

    const destroy = ['destroy', 'playbook.yaml', '--format', 'json'];
    const { digest } = JSON.parse((await cloud.run(destroy)).stdout);
    expectExit(await cloud.run([...destroy, '--confirm', digest]), 0);
    expect(mostInFlight(front.calls)).toMatchObject({ ofApi: 20 });
    expect(mostInFlight(front.calls.filter(({ api }) => api === 'pubsub')).inProject).toBe(10);
  });

  it('all projects together get 50 writes at once, also for one API', async () => {
    const { apply } = await openBehindFront(resources('pubsub.topics', 10, 7));
    expect(mostInFlight(await apply())).toMatchObject({ all: 50, ofApi: 50 });
  });

  it('resources outside projects count as one project', async () => {
    const { apply } = await openBehindFront(
      times(15, (n) => folder(`f${n}`, { parent: ORG, display_name: `Unit ${n}` })),
    );
    expect(mostInFlight(await apply()).all).toBe(10);
  });
});

describe('a set parallelism', () => {
  it('bounds the total, and lifts the bound of a project', async () => {
    const { apply } = await openBehindFront(resources('pubsub.topics', 1, 25));
    expect(mostInFlight(await apply('--parallelism', '20')).inProject).toBe(20);
  });

  it('may come from infra.yaml', async () => {
    const { cloud, apply } = await openBehindFront(resources('pubsub.topics', 5, 2));
    cloud.writeText('infra.yaml', 'parallelism: 4\n');
    expect(mostInFlight(await apply()).all).toBe(4);
  });
});

describe('a rate limit', () => {
  it.each([429, 403] as const)("that is answered with %i halves the API's share in all projects", async (status) => {
    let seen = 0;
    const { apply } = await openBehindFront(resources('pubsub.topics', 4, 25), () => ({
      status,
      allows: () => seen++ > 0,
    }));
    const writes = (await apply()).filter(({ isWrite }) => isWrite);
    expect(mostInFlight(writes.slice(0, 40)).all).toBe(40);
    expect(mostInFlight(writes.slice(40)).all).toBe(20);
  });

  it('leaves the other APIs at work while it pauses its own', async () => {
    let seen = 0;
    const steps = [...resources('pubsub.topics', 6, 10), ...resources('secretmanager.secrets', 6, 10)];
    const allows = (api: string) => api !== 'pubsub' || seen++ >= 25;
    const { apply } = await openBehindFront(steps, () => ({ allows, headers: { 'retry-after': '30' } }));
    const accepted = (await apply()).filter(({ isWrite, isRefused }) => isWrite && !isRefused);
    expect(accepted.slice(0, 60).map(({ api }) => api)).toEqual(times(60, () => 'secretmanager'));
  });

  const PAUSES = [
    ['a minute', { 'retry-after': '60' }],
    ['no length', {}],
  ] as const;

  it.each(PAUSES)('of five writes a minute is outlasted, with pauses of %s', async (_, headers) => {
    const perMinute = (now: () => number) => fixedWindow(5, () => now() / 60);
    const { apply } = await openBehindFront(resources('pubsub.topics', 4, 10), (now) => ({
      headers,
      allows: perMinute(now),
    }));
    expect((await apply()).filter(({ isWrite, isRefused }) => isWrite && !isRefused)).toHaveLength(40);
  });

  it.each(PAUSES)(
    'that refuses every write fails the run within five minutes, with pauses of %s',
    async (_, headers) => {
      const { cloud, clock } = await openBehindFront(resources('pubsub.topics', 2, 30), () => ({
        headers,
        allows: () => false,
      }));
      const { plan } = await cloud.plan();
      const start = clock.now();
      const applied = await cloud.apply(plan.digest);
      expect(applied.report.summary.failed).toBe(60);
      expect(clock.now() - start).toBeGreaterThan(3 * 60_000);
      expect(clock.now() - start).toBeLessThan(5 * 60_000);
    },
  );

  const THREE_APIS = (['pubsub.topics', 'storage.buckets', 'secretmanager.secrets'] as const).flatMap((kind) =>
    resources(kind, 10, 10),
  );
  const ONE_API = resources('pubsub.topics', 10, 30);

  it.each([
    ['a token bucket', tokenBucket, 50, {}, ONE_API],
    ['a token bucket with Retry-After, at no latency', tokenBucket, 0, { 'retry-after': '1' }, ONE_API],
    ['a fixed window, at no latency', fixedWindow, 0, {}, ONE_API],
    ['a fixed window with Retry-After, for three APIs together', fixedWindow, 50, { 'retry-after': '1' }, THREE_APIS],
  ])(
    'of 20 writes a second refuses at most 50 calls of an apply of 300: %s',
    async (_, limit, latencyMs, headers, steps) => {
      const { apply } = await openBehindFront(steps, (now) => ({ latencyMs, headers, allows: limit(20, now) }));
      const calls = await apply();
      const refused = calls.filter(({ isRefused }) => isRefused).length;
      expect(refused).toBeGreaterThan(0);
      expect(refused).toBeLessThanOrEqual(50);
    },
  );
});

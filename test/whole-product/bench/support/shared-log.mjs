import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { loadSource } from '../../../../scripts/build/load-source.ts';
import { withEmulator } from './emulated.mjs';
import { inTurn, round, run } from './measure.mjs';

const STORE_MS = 50;
const CLOUD_MS = 100;
const STEPS = 100;
const AT_ONCE = 10;
const WRITERS = 8;

/** A log in the emulator's Cloud Storage. The store and the cloud are two emulators, each with its own latency. */
export async function sharedLog(bench) {
  const source = await loadSource(`
    export { openSharedLog } from '${bench.checkout}/src/library/wiring/shared-log.ts';
    export { storeLocation } from '${bench.checkout}/src/eventlog/stores/location.ts';
    export { openJsonlLog } from './src/eventlog/file/jsonl-file.ts';
    export * from './test/eventlog/support/facts.ts';
    export * from './test/support/scenes/team-project.ts';`);
  return withEmulator(bench, source.SEED, STORE_MS, (store) =>
    withEmulator(bench, source.SEED, CLOUD_MS, async (cloud) => {
      await source.createBucket(store.origin);
      const setup = { ...bench, source, store, cloud, logAt: (prefix) => `gs://${source.BUCKET}/${prefix}` };
      return [
        ...(await oneWriter(setup)),
        ...(await inTurn(() => eightWriters(setup))),
        ...(await freshMachine(setup)),
      ];
    }),
  );
}

const seconds = (name, ms, limit) => ({ name, value: round(ms / 1000), unit: 's', atMost: { value: limit } });
const requests = (name, value, limit) => ({ name, value, unit: 'requests', atMost: { value: limit } });

/** Runs a command without a cache or `.infra`, and counts its requests to the store. */
async function onFreshMachine({ folder, cli, store, cloud }, words) {
  const cwd = mkdtempSync(join(folder, 'machine-'));
  const env = { ...cloud.env, INFRA_TEAM_TOKEN: 'bench', STORAGE_EMULATOR_HOST: store.origin, XDG_CACHE_HOME: cwd };
  await store.requests();
  const { ms, stdout } = await run([cli, ...words, '--format', 'json', '-q'], { cwd, env });
  return { ms, json: JSON.parse(stdout), ...(await store.requests()) };
}

async function planAndApply(setup, stack, steps, log) {
  const { source, folder, cloud } = setup;
  const file = join(folder, `${stack}.yaml`);
  const topics = Array.from({ length: steps }, (_, index) => source.topic(`${stack}_${index}`));
  writeFileSync(file, source.playbookOf(cloud.origin, stack, topics));
  const plan = await onFreshMachine(setup, ['plan', file, '--eventlog', log]);
  const apply = await onFreshMachine(setup, ['apply', file, '--eventlog', log, '--confirm', plan.json.digest]);
  if (apply.json.summary.changed !== steps) throw new Error(`not all ${steps} steps were applied`);
  return { plan, apply };
}

async function oneWriter(setup) {
  const { apply: local } = await planAndApply(setup, 'local', STEPS, 'log.jsonl');
  const { apply: shared } = await planAndApply(setup, 'shared', STEPS, setup.logAt('one'));
  const listing = await fetch(`${setup.store.origin}/storage/v1/b/${setup.source.BUCKET}/o?prefix=one/log/`);
  const segments = (await listing.json()).items.length;
  return [
    requests('1 writer, 100 steps', shared.total, 130),
    requests(`that apply, beyond one for each of its ${segments} segments`, shared.total - segments, 25),
    seconds('that apply, more than with a file', shared.ms - local.ms, 3),
  ];
}

/** The writers run in this process, where each append can be timed. A pause stands in for the cloud's write. */
async function eightWriters({ source, store, folder, logAt }) {
  const host = { env: { STORAGE_EMULATOR_HOST: store.origin }, user: 'bench', hostname: 'bench', now: Date.now };
  const waits = [];
  const timed = (promise, start = performance.now()) => promise.finally(() => waits.push(performance.now() - start));
  const write = async (_, writer) => {
    const log = await source.openSharedLog({ host, flags: {} }, source.storeLocation(logAt('eight')), {
      cacheFolder: folder,
    });
    const append = (...rows) => timed(log.append(source.context(), rows));
    const lease = await timed(log.lock([`stack-${writer}`], 0));
    const names = Array.from({ length: STEPS }, (_, step) => `project-${writer}-${step}`).values();
    const work = async () => {
      for (const name of names) {
        const [intent] = await append(source.intentRow(name));
        await log.fence();
        await pause(CLOUD_MS);
        await append(source.outcomeRow(intent.global_sequence, 'done'), source.factRow(name));
      }
    };
    await Promise.all(Array.from({ length: AT_ONCE }, work));
    await lease.release();
    await log.close();
  };
  await store.requests();
  const start = performance.now();
  await Promise.all(Array.from({ length: WRITERS }, write));
  return [
    seconds('8 writers, 100 steps each', performance.now() - start, 35),
    requests('for each of their appends', round((await store.requests()).total / (WRITERS * STEPS * 2)), 3),
    seconds('their longest wait', Math.max(...waits), 10),
  ];
}

async function freshMachine(setup) {
  const { source, folder, cloud, logAt } = setup;
  const file = join(folder, 'large.jsonl');
  const facts = Array.from({ length: 20_000 }, (_, index) => source.factRow(`project-${index}`));
  const context = source.context({ target: cloud.origin });
  await source.openJsonlLog({ path: file, infraFolder: null, actor: source.ACTOR }).append(context, facts);
  await onFreshMachine(setup, ['log', 'copy', file, logAt('large')]);
  const { plan, apply } = await planAndApply(setup, 'fresh', 1, logAt('large'));
  return [
    seconds('a fresh machine plans one step beside 20,000 resources', plan.ms, 2),
    requests('that plan', plan.total, 15),
    requests('its apply', apply.total, 40),
  ];
}

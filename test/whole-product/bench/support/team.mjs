// A team's daily jobs: the README's service has had 500 applies, its log is in a bucket, and each job has a fresh machine.
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { loadSource } from '../../../../scripts/build/load-source.ts';
import { startFront } from '../../../support/cloud/api-front.mjs';
import { withEmulator } from './emulated.mjs';
import { median, round, run } from './measure.mjs';
import { copyPlaybooks, SEED } from './real-stacks.mjs';
import { NO_SLOWER } from './report.mjs';

const LATENCY_MS = 50;
const APPLIES = 500;
/** The real applies at the log's end. The first writes a checkpoint, so the tail is as long as on an average day. */
const LAST_APPLIES = 13;
const ROUNDS = 3;
const READS = [
  'plan playbook.yaml',
  'drift playbook.yaml',
  'drift --stack shop',
  'orphans',
  'show',
  'history --limit 5',
];

export async function team({ folder, cli, baseline }) {
  const { startLogBucket } = await loadSource("export * from './test/support/scenes/old-log.ts';");
  const network = { latencyMs: 0, requests: 0 };
  const delay = async () => {
    network.requests += 1;
    if (network.latencyMs > 0) await setTimeout(network.latencyMs);
  };
  return withEmulator({ folder }, SEED, 0, async (cloud) => {
    const front = await startFront(cloud.origin, { latencyMs: LATENCY_MS, sleep: delay });
    const bucket = await startLogBucket(delay);
    try {
      copyPlaybooks(join(baseline, 'fixtures/playbooks/small-service'), folder, front.url);
      const env = { ...cloud.env, ...bucket.env, INFRA_ALLOW_ENDPOINT: front.url };
      return await measureJobs(jobsOf({ folder, cli, env, network }), bucket, network);
    } finally {
      await Promise.all([front.close(), bucket.close()]);
    }
  });
}

async function measureJobs({ infra, deploy }, bucket, network) {
  await deploy();
  await deploy();
  bucket.repeatLastRun(APPLIES - LAST_APPLIES - 2);
  for (let count = 0; count < LAST_APPLIES; count += 1) await deploy();
  network.latencyMs = LATENCY_MS;
  const figures = [];
  for (const line of READS) figures.push(await figureOf(line, () => infra(line)));
  return [...figures, await figureOf('apply of a new image', deploy)];
}

function jobsOf({ folder, cli, env, network }) {
  const playbook = readFileSync(join(folder, 'playbook.yaml'), 'utf8').replace(/ *create_only: .*image.*\n/, '');
  let release = 0;
  const infra = async (line) => {
    const cwd = mkdtempSync(join(folder, 'machine-'));
    writeFileSync(join(cwd, 'playbook.yaml'), playbook.replace('container/hello', `container/hello:${release}`));
    const before = network.requests;
    const ended = await run([cli, ...line.split(' '), '--format', 'json', '-q'], {
      cwd,
      env: { ...env, XDG_CACHE_HOME: cwd },
    });
    return { ...ended, requests: network.requests - before };
  };
  const deploy = async () => {
    release += 1;
    const { digest } = JSON.parse((await infra('plan playbook.yaml')).stdout);
    return infra(`apply playbook.yaml --confirm ${digest}`);
  };
  return { infra, deploy };
}

async function figureOf(title, job) {
  const runs = [];
  for (let count = 0; count < ROUNDS; count += 1) runs.push(await job());
  return {
    name: `${title}, after ${APPLIES} applies, at ${LATENCY_MS} ms a request`,
    value: round(median(runs.map(({ ms }) => ms)), 0),
    unit: 'ms',
    atMost: NO_SLOWER,
    note: `${median(runs.map(({ requests }) => requests))} requests`,
  };
}

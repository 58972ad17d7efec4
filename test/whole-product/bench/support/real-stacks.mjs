// Stacks whose resources depend on each other, at the latency of a real cloud. Their time is their round trips.
import { cpSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { parseDocument } from 'yaml';
import { startFront } from '../../../support/cloud/api-front.mjs';
import { withEmulator } from './emulated.mjs';
import { BARE_CLIENT, compare, run } from './measure.mjs';
import { ORG } from './playbooks.mjs';
import { NO_SLOWER } from './report.mjs';

export const REAL_LATENCY_MS = 250;
export const SEED = {
  organizations: [{ id: ORG, displayName: 'acme.example' }],
  billingAccounts: [{ id: '0A1B2C-3D4E5F-6A7B8C', parent: `organizations/${ORG}` }],
};
const ROUNDS = 3;

const STACKS = [
  { title: "the README's service", fixture: 'small-service', selection: 'playbook.yaml' },
  { title: 'the landing zone', fixture: 'landing-zone', selection: '--all' },
];

export async function realStacks(bench) {
  const figures = [];
  for (const stack of STACKS) figures.push(await withStack(bench, stack, cleanPlan));
  return figures;
}

async function cleanPlan({ title, plan, options, origin, sent }) {
  await run(plan, options);
  const calls = sent.splice(0);
  writeFileSync(join(options.cwd, 'calls.json'), JSON.stringify(calls));
  return {
    name: `clean plan of ${title}, at ${REAL_LATENCY_MS} ms a request`,
    ...(await compare(plan, [BARE_CLIENT, origin, 'calls.json', '50'], ROUNDS, options)),
    unit: 'ms',
    against: 'a bare client',
    atMost: NO_SLOWER,
    note: `${calls.length} requests`,
  };
}

/** Applies the stack without latency, in a cloud of its own. Only the requests of `body` wait. */
function withStack({ folder, cli, baseline }, { title, fixture, selection }, body) {
  const cwd = mkdtempSync(join(folder, 'run-'));
  return withEmulator({ folder: cwd }, SEED, 0, async ({ origin, env }) => {
    let isApplied = false;
    const sleep = (ms) => setTimeout(isApplied ? ms : 0);
    const sent = [];
    const onRequest = ({ method, url: path, headers }, text) => {
      const host = headers['x-forwarded-host'];
      if (isApplied) sent.push({ method, path, host, ...(text.length > 0 && { body: JSON.parse(text) }) });
    };
    const { url, close } = await startFront(origin, { latencyMs: REAL_LATENCY_MS, sleep, onRequest });
    try {
      copyPlaybooks(join(baseline, 'fixtures/playbooks', fixture), cwd, url);
      const options = { cwd, env: { ...env, INFRA_ALLOW_ENDPOINT: url } };
      const { digest } = JSON.parse((await run([cli, 'plan', selection, '--format', 'json', '-q'], options)).stdout);
      await run([cli, 'apply', '--confirm', digest, '-q'], options);
      isApplied = true;
      const plan = [cli, 'plan', selection, '--detailed-exitcode', '-q'];
      return await body({ title, plan, options, origin: url, sent });
    } finally {
      await close();
    }
  });
}

export function copyPlaybooks(from, to, endpoint) {
  cpSync(from, to, { recursive: true });
  for (const name of readdirSync(from).filter((one) => one.endsWith('.yaml'))) {
    const playbook = parseDocument(readFileSync(join(from, name), 'utf8'));
    if (!playbook.has('workflow')) continue;
    const keys = { endpoint, auth: { type: 'bearer', token_env: 'INFRA_BENCH_TOKEN' }, poll: { interval_ms: 1 } };
    for (const [key, value] of Object.entries(keys)) playbook.setIn(['defaults', key], value);
    writeFileSync(join(to, name), playbook.toString({ lineWidth: 0 }));
  }
}

import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { withEmulator } from './emulated.mjs';
import { median, round, run } from './measure.mjs';
import { resourcesIn, seedOfProjects } from './playbooks.mjs';

const LATENCY_MS = 50;
const PROJECTS = Array.from({ length: 10 }, (_, index) => `bench-project-${index}`);
const EACH = 10;
const labels = { team: 'web' };
const KINDS = {
  'pubsub.topics': { name: 'projects/$project/topics/$id', labels },
  'storage.buckets': { name: '$id', project: '$project', location: 'EU', labels },
  'secretmanager.secrets': { name: 'projects/$project/secrets/$id', replication: { automatic: {} }, labels },
};
const RESOURCES = PROJECTS.length * EACH * Object.keys(KINDS).length;
const READ_ROUNDS = 11;
const CREATE_ROUNDS = 3;

/** A plan and a drift check of 300 topics, buckets and secrets that are as declared. */
export function readThreeHundred(bench) {
  return withTenProjects(bench, async (infra) => {
    await create(infra);
    const figureOf = async (verb, unchanged) => {
      const runs = [];
      while (runs.length < READ_ROUNDS) runs.push(await infra([verb], unchanged));
      return {
        name: `live ${verb} of 300 topics, buckets and secrets in ten projects`,
        value: medianOf(runs, 'ms'),
        unit: 'ms',
        atMost: { ofOther: 0.75 },
        note: `${medianOf(runs, 'sent')} requests`,
      };
    };
    return [await figureOf('plan', 'none'), await figureOf('drift', 'in_sync')];
  });
}

/** The plan and the apply that create them, each time in an empty cloud. */
export async function createThreeHundred(bench) {
  const runs = [];
  while (runs.length < CREATE_ROUNDS) runs.push(await withTenProjects(bench, create));
  const name = 'plan and apply that create 300 topics, buckets and secrets';
  return [
    { name, value: medianOf(runs, 'ms'), unit: 'ms', atMost: { ofOther: 0.5 } },
    { name, value: Math.max(...runs.map(({ sent }) => sent)), unit: 'requests', atMost: { value: 750 } },
  ];
}

async function create(infra) {
  const plan = await infra(['plan'], 'create');
  const apply = await infra(['apply', '--confirm', plan.digest], 'changed');
  return { ms: plan.ms + apply.ms, sent: plan.sent + apply.sent };
}

/** `body` gets a function that runs a command, and fails unless its summary has all resources under `expected`. */
function withTenProjects({ folder, cli }, body) {
  const cwd = mkdtempSync(join(folder, 'run-'));
  return withEmulator({ folder: cwd, cli }, seedOfProjects(PROJECTS), LATENCY_MS, ({ origin, requests, env }) => {
    writeFileSync(join(cwd, 'resources.yaml'), resourcesIn(origin, PROJECTS, EACH, KINDS));
    return body(async (command, expected) => {
      const { ms, stdout } = await run([cli, ...command, 'resources.yaml', '--format', 'json', '-q'], { cwd, env });
      const { summary, digest } = JSON.parse(stdout);
      if (summary[expected] !== RESOURCES) throw new Error(`${command[0]} found ${JSON.stringify(summary)}`);
      return { ms, digest, sent: (await requests()).total };
    });
  });
}

function medianOf(runs, key) {
  return round(median(runs.map((one) => one[key])), 0);
}

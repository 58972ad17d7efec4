// 300 resources: ten topics, ten buckets and ten secrets in each of ten projects.
import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fixedWindow, startFront, tokenBucket } from '../../../support/cloud/api-front.mjs';
import { withEmulator } from './emulated.mjs';
import { BARE_CLIENT, median, round, run } from './measure.mjs';
import { placesIn, resourcesAt, resourcesIn, seedOfProjects } from './playbooks.mjs';
import { NO_SLOWER } from './report.mjs';
import { writeStates } from './states.mjs';

export const LATENCY_MS = 50;
export const PROJECTS = Array.from({ length: 10 }, (_, index) => `bench-project-${index}`);
export const EACH = 10;
const labels = { team: 'web' };
const KINDS = {
  'pubsub.topics': { name: 'projects/$project/topics/$id', labels },
  'storage.buckets': { name: '$id', project: '$project', location: 'EU', labels },
  'secretmanager.secrets': { name: 'projects/$project/secrets/$id', replication: { automatic: {} }, labels },
};
export const RESOURCES = PROJECTS.length * EACH * Object.keys(KINDS).length;
const STACK_COUNT = 20;
/** The places of each of 20 stacks: half a project. */
export const STACKS = new Map(
  Array.from({ length: STACK_COUNT }, (_, index) => {
    const places = placesIn(PROJECTS, EACH);
    const size = places.length / STACK_COUNT;
    return [`team-${index}`, places.slice(index * size, (index + 1) * size)];
  }),
);
const READ_ROUNDS = 11;
const CREATE_ROUNDS = 5;
const BARE_ROUNDS = 3;
const WRITES_PER_SECOND = 20;

/** A plan and a drift check of the resources, which are as declared. */
export function readThreeHundred(bench) {
  return withTenProjects(bench, async ({ infra, bare }) => {
    await create({ infra });
    const figureOf = async (verb, unchanged) => {
      const runs = await repeat(READ_ROUNDS, () => infra([verb], unchanged));
      const name = `live ${verb} of 300 topics, buckets and secrets in ten projects`;
      const note = `${medianOf(runs, 'sent')} requests`;
      return { name, value: medianOf(runs, 'ms'), unit: 'ms', note, atMost: NO_SLOWER };
    };
    const figures = [await figureOf('plan', 'none'), await figureOf('drift', 'in_sync')];
    if (bench.isOther) return figures;
    return [...figures, await bareFigure('a bare client that lists them', () => bare(PROJECTS.flatMap(lists)))];
  });
}

/** `plan --all` of the resources in 20 stacks, alternating with the plan of one playbook. Each has a cloud of its own. */
export async function twentyStacks(bench) {
  if (bench.isOther) return [];
  const measure = async (one, all) => {
    await create(one);
    await create(all);
    const plan = ({ infra }) => infra(['plan'], 'none');
    const pairs = await repeat(READ_ROUNDS, async () => [await plan(one), await plan(all)]);
    const [ofOne, ofAll] = [pairs.map(([first]) => first), pairs.map(([, second]) => second)];
    const [value, base] = [medianOf(ofAll, 'ms'), medianOf(ofOne, 'ms')];
    return {
      name: 'live plan --all of the 300 resources in 20 stacks',
      value,
      unit: 'ms',
      ratio: round(value / base),
      against: 'one playbook',
      note: `${medianOf(ofAll, 'sent')} requests; one playbook takes ${base} ms and ${medianOf(ofOne, 'sent')} requests`,
      atMost: { ratio: 1.15 },
    };
  };
  return [await withTenProjects(bench, (one) => withTenProjects(bench, (all) => measure(one, all), inStacks))];
}

/** `drift` of the resources in 20 of Terraform's states, alternating with the `drift` of their playbook. */
export async function twentyStates(bench) {
  if (bench.isOther) return [];
  const measure = async ({ infra, cwd, origin }) => {
    await create({ infra });
    const { words, env } = writeStates(cwd, origin, [...STACKS.values()]);
    const pairs = await repeat(READ_ROUNDS, async () => [
      await infra(['drift'], 'in_sync'),
      await infra(['drift'], 'in_sync', { selection: words, env }),
    ]);
    const [ofLog, ofStates] = [pairs.map(([first]) => first), pairs.map(([, second]) => second)];
    const [value, base] = [medianOf(ofStates, 'ms'), medianOf(ofLog, 'ms')];
    return {
      name: 'drift --from-terraform of the 300 resources in 20 states',
      value,
      unit: 'ms',
      ratio: round(value / base),
      against: "the playbook's drift",
      note: `${medianOf(ofStates, 'sent')} requests; the playbook's takes ${base} ms and ${medianOf(ofLog, 'sent')} requests`,
      atMost: { ratio: 1.5 },
    };
  };
  return [await withTenProjects(bench, measure)];
}

/** The plan and the apply that create the resources, each time in an empty cloud. */
export async function createThreeHundred(bench) {
  const runs = await repeat(CREATE_ROUNDS, () => withTenProjects(bench, create));
  const name = 'plan and apply that create 300 topics, buckets and secrets';
  const note = `${medianOf(runs, 'sent')} requests`;
  const own = { name, value: medianOf(runs, 'ms'), unit: 'ms', note, atMost: NO_SLOWER };
  if (bench.isOther) return [own];
  const sendCreates = () => withTenProjects(bench, ({ bare }) => bare(PROJECTS.flatMap(creates)));
  return [own, await bareFigure('a bare client that creates them', sendCreates)];
}

/** The apply of the resources, where Pub/Sub, or each of the three APIs, allows 20 writes a second. */
export async function rateLimited(bench) {
  if (bench.isOther) return [];
  const now = () => performance.now();
  const limitsOf = (apis, limit) => new Map(apis.map((api) => [api, limit(WRITES_PER_SECOND, now)]));
  const allApis = Object.keys(KINDS).map((kind) => kind.split('.')[0]);
  const cases = {
    'one API allows 20 writes a second (fixed window)': limitsOf(['pubsub'], fixedWindow),
    'each API allows 20 writes a second (token bucket)': limitsOf(allApis, tokenBucket),
  };
  const figures = [];
  for (const [name, limits] of Object.entries(cases)) {
    const { ms, calls } = await applyBehindFront(bench, (api) => limits.get(api)?.() ?? true);
    const refused = calls.filter(({ isRefused }) => isRefused).length;
    const writes = calls.filter(({ api, isWrite }) => isWrite && limits.has(api)).length;
    figures.push({
      name: `refused calls of the apply of 300 resources, where ${name}`,
      value: round((100 * refused) / calls.length, 1),
      unit: '%',
      note: `${refused} of ${calls.length} calls, of which ${writes} were writes under a limit; ${round(ms / 1000, 1)} s`,
      atMost: { value: 10 },
    });
  }
  return figures;
}

function applyBehindFront({ folder, cli }, allows) {
  const cwd = mkdtempSync(join(folder, 'run-'));
  return withEmulator({ folder: cwd }, seedOfProjects(PROJECTS), 0, async (emulator) => {
    const { url, calls, close } = await startFront(emulator.origin, { latencyMs: LATENCY_MS, allows });
    try {
      const infra = infraIn(cwd, cli, {
        ...emulator,
        origin: url,
        env: { ...emulator.env, INFRA_ALLOW_ENDPOINT: url },
      });
      const { digest } = await infra(['plan'], 'create');
      calls.length = 0;
      return { ...(await infra(['apply', '--confirm', digest], 'changed')), calls };
    } finally {
      await close();
    }
  });
}

async function create({ infra }) {
  const plan = await infra(['plan'], 'create');
  const apply = await infra(['apply', '--confirm', plan.digest], 'changed');
  return { ms: plan.ms + apply.ms, sent: plan.sent + apply.sent };
}

function withTenProjects({ folder, cli }, body, write = inOnePlaybook) {
  const cwd = mkdtempSync(join(folder, 'run-'));
  return withEmulator({ folder: cwd }, seedOfProjects(PROJECTS), LATENCY_MS, (emulator) => {
    const bare = async (calls) => {
      writeFileSync(join(cwd, 'calls.json'), JSON.stringify(calls));
      return { ...(await run([BARE_CLIENT, emulator.origin, 'calls.json', '50'], { cwd })), sent: calls.length };
    };
    return body({ infra: infraIn(cwd, cli, emulator, write), bare, cwd, origin: emulator.origin });
  });
}

/** Writes the playbook, and returns the word that selects it. */
export function inOnePlaybook(cwd, origin) {
  writeFileSync(join(cwd, 'resources.yaml'), resourcesIn(origin, PROJECTS, EACH, KINDS));
  return 'resources.yaml';
}

export function inStacks(cwd, origin) {
  for (const [stack, places] of STACKS)
    writeFileSync(join(cwd, `${stack}.yaml`), resourcesAt(origin, places, KINDS, { name: stack, stack }));
  const stacks = [...STACKS.keys()].map((stack) => [stack, { playbooks: [`${stack}.yaml`] }]);
  writeFileSync(join(cwd, 'infra.yaml'), JSON.stringify({ stacks: Object.fromEntries(stacks) }));
  return '--all';
}

/** Returns a function that runs a command, and fails unless its summary has all resources under `expected`. */
function infraIn(cwd, cli, { origin, requests, env }, write = inOnePlaybook) {
  const usual = [write(cwd, origin)];
  return async (command, expected, { selection = usual, env: more } = {}) => {
    const args = [cli, ...command, ...selection, '--format', 'json', '-q'];
    const { ms, stdout } = await run(args, { cwd, env: { ...env, ...more } });
    const { summary, digest } = JSON.parse(stdout);
    if (summary[expected] !== RESOURCES) throw new Error(`${command[0]} found ${JSON.stringify(summary)}`);
    return { ms, digest, sent: (await requests()).total };
  };
}

function lists(project) {
  return [
    { host: 'pubsub.googleapis.com', path: `/v1/projects/${project}/topics` },
    { host: 'storage.googleapis.com', path: `/storage/v1/b?project=${project}` },
    { host: 'secretmanager.googleapis.com', path: `/v1/projects/${project}/secrets` },
  ];
}

function creates(project) {
  const [topics, buckets, secrets] = lists(project);
  return Array.from({ length: EACH }, (_, index) => `${project}-thing-${index}`).flatMap((id) => [
    { ...topics, method: 'PUT', path: `${topics.path}/${id}`, body: { labels } },
    { ...buckets, body: { name: id, location: 'EU', labels } },
    { ...secrets, path: `${secrets.path}?secretId=${id}`, body: { replication: { automatic: {} }, labels } },
  ]);
}

async function bareFigure(name, measure) {
  const runs = await repeat(BARE_ROUNDS, measure);
  return { name, value: medianOf(runs, 'ms'), unit: 'ms', note: `${runs[0].sent} requests, 50 at once` };
}

async function repeat(rounds, measure) {
  const runs = [];
  while (runs.length < rounds) runs.push(await measure());
  return runs;
}

function medianOf(runs, key) {
  return round(median(runs.map((one) => one[key])), 0);
}

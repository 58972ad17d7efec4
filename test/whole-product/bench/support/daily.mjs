// The daily commands, through the command line and the library, on kinds that no other suite has.
import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { withEmulator } from './emulated.mjs';
import { median, round, run } from './measure.mjs';
import { ORG, resourcesIn, seedOfProjects } from './playbooks.mjs';
import { NO_SLOWER } from './report.mjs';

const LIBRARY_CALL = fileURLToPath(new URL('library-call.mjs', import.meta.url));
const ROUNDS = 5;
const PLAYBOOK = 'resources.yaml';
const LOCATION = 'projects/$project/locations/us-east1';
const KINDS = {
  'cloudtasks.queues': { name: `${LOCATION}/queues/$id`, retryConfig: { maxAttempts: 5 } },
  'cloudscheduler.jobs': {
    name: `${LOCATION}/jobs/$id`,
    schedule: '0 3 * * *',
    httpTarget: { uri: 'https://shop.example/$id' },
  },
  'compute.healthChecks': {
    name: 'projects/$project/global/healthChecks/$id',
    type: 'TCP',
    tcpHealthCheck: { port: 80 },
  },
  'logging.metrics': { name: 'projects/$project/metrics/$id', filter: 'severity>=ERROR' },
  'pubsub.schemas': { name: 'projects/$project/schemas/$id', type: 'AVRO', definition: '{"type": "string"}' },
};
/** The least that a command on these resources can do: start Node, and parse their log. */
const FLOOR = ['-e', "for (const row of fs.readFileSync('log.jsonl', 'utf8').trimEnd().split('\\n')) JSON.parse(row)"];

export const dailyTen = (bench) => daily(bench, 1, 2);
export const dailyThousand = (bench) => daily(bench, 10, 20);

function daily(bench, projectCount, each) {
  const projects = Array.from({ length: projectCount }, (_, index) => `bench-project-${index}`);
  const size = projectCount * each * Object.keys(KINDS).length;
  const inEmptyCloud = (body) => withProject(bench, projects, each, body);
  const figureOf = (name, runs, floor) => {
    const value = round(median(runs.map(({ ms }) => ms)), 0);
    const note = `${runs.at(-1).sent} requests`;
    return {
      name: `${name}, ${size} resources`,
      value,
      unit: 'ms',
      ratio: round(value / floor, 1),
      against: 'parsing the log',
      note,
      atMost: NO_SLOWER,
    };
  };
  return inEmptyCloud(async (project) => {
    await create(project, 'infra');
    const floor = median((await repeat(() => run(FLOOR, { cwd: project.cwd }))).map(({ ms }) => ms));
    const { urn } = JSON.parse((await project.infra(['show', '--format', 'json'])).stdout).resources.at(-1);
    const figures = [];
    for (const way of ['infra', 'library']) {
      const creates = await repeat(() => inEmptyCloud((empty) => create(empty, way)), 3);
      figures.push(figureOf(`${way} apply that creates them`, creates, floor));
      for (const [name, ways] of Object.entries(commandsOf(urn, bench)).filter(([, ways]) => way in ways))
        figures.push(figureOf(`${way} ${name}`, await repeat(() => project[way](ways[way])), floor));
    }
    return figures;
  });
}

/** The words of each command, and the library's method and options. */
function commandsOf(urn, { isOther }) {
  const playbooks = [PLAYBOOK];
  const onPlaybook = (name) => ({ infra: [name, PLAYBOOK], library: [name, { playbooks }] });
  return {
    validate: onPlaybook('validate'),
    plan: onPlaybook('plan'),
    drift: onPlaybook('drift'),
    orphans: onPlaybook('orphans'),
    output: onPlaybook('output'),
    'show of one': { infra: ['show', urn, PLAYBOOK], library: ['show', { subject: urn, playbooks }] },
    history: { infra: ['history'], library: ['history', {}] },
    why: { infra: ['why', urn], library: ['why', { subject: urn }] },
    graph: { infra: ['graph', PLAYBOOK] },
    // The library of 0.18.0 can't list the resources. Figures are compared by position, so this is its last call.
    show: { infra: ['show'], ...(!isOther && { library: ['show', {}] }) },
    inventory: {
      infra: ['inventory', '--from', `organizations/${ORG}`, ...Object.keys(KINDS).flatMap((kind) => ['--kind', kind])],
    },
  };
}

async function create(project, way) {
  const { digest } = JSON.parse((await project.infra(['plan', PLAYBOOK, '--format', 'json'])).stdout);
  const apply = {
    infra: ['apply', PLAYBOOK, '--confirm', digest],
    library: ['apply', { playbooks: [PLAYBOOK], confirm: digest }],
  };
  return await project[way](apply[way]);
}

/** Each way runs a process of its own, so the library's time includes its import. */
function withProject({ folder, cli, checkout }, projects, each, body) {
  const cwd = mkdtempSync(join(folder, 'run-'));
  return withEmulator({ folder: cwd }, seedOfProjects(projects), 0, ({ origin, requests, env }) => {
    const playbook = JSON.parse(resourcesIn(origin, projects, each, KINDS));
    const outputs = { queue: '{{ steps.cloudtasks_queues["bench-project-0-thing-0"].resource.name }}' };
    writeFileSync(join(cwd, PLAYBOOK), JSON.stringify({ ...playbook, outputs }));
    writeFileSync(join(cwd, 'infra.yaml'), JSON.stringify({ playbooks: [PLAYBOOK] }));
    const options = { cwd, env: { ...env, INFRA_EVENTLOG: 'log.jsonl', XDG_CACHE_HOME: join(cwd, 'cache') } };
    const counted = async (args) => ({ ...(await run(args, options)), sent: (await requests()).total });
    return body({
      cwd,
      infra: (words) => counted([cli, ...words]),
      library: (call) => counted([LIBRARY_CALL, join(checkout, 'dist/library.cjs'), JSON.stringify(call)]),
    });
  });
}

async function repeat(measure, rounds = ROUNDS) {
  const runs = [];
  while (runs.length < rounds) runs.push(await measure());
  return runs;
}

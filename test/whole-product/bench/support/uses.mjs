// What a removal costs in a large log: its plan asks which resources of all stacks use the removed one.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { withEmulator } from './emulated.mjs';
import { median, peakOfAll, round, run } from './measure.mjs';
import { seedOfProjects } from './playbooks.mjs';

const ROUNDS = 7;
const MOST_MS = 1000;
const STACKS_IN_AN_APPLY = 10;
/** With the network and the subnet, 14 applications of seven resources give a team 100 resources. */
const APPS = Array.from({ length: 14 }, (_, index) => `service-${index}`);
const RESOURCES_EACH = 100;
const SMALL = { small: { playbooks: ['small.yaml'] } };

/** Each team has a project and a stack. One more stack has two topics, and its plan prunes one of them or none. */
export function uses({ folder, cli }, teamCount = 100) {
  const teams = Array.from({ length: teamCount }, (_, index) => `bench-team-${index}`);
  const allStacks = { ...SMALL, ...Object.fromEntries(teams.map((team) => [team, { playbooks: [`${team}.yaml`] }])) };
  const write = (file, value) => writeFileSync(join(folder, file), JSON.stringify(value));
  return withEmulator({ folder }, seedOfProjects(teams), 0, async ({ origin, env, requests }) => {
    // The checkpoint of a large log goes into the cache folder.
    const options = { cwd: folder, env: { ...env, XDG_CACHE_HOME: join(folder, 'cache') } };
    const infra = async (...words) => {
      const { ms, memory, stdout } = await run([cli, ...words, '--format', 'json', '-q'], options);
      const { digest, summary } = JSON.parse(stdout);
      return { ms, memory, digest, summary, sent: (await requests()).total };
    };
    write('infra.yaml', { stacks: allStacks });
    write('small.yaml', smallPlaybook(origin, teams[0]));
    for (const [index, team] of teams.entries()) write(`${team}.yaml`, teamPlaybook(origin, team, teams.at(index - 1)));
    await create(infra, ['small'], 2);
    for (let start = 0; start < teamCount; start += STACKS_IN_AN_APPLY)
      await create(infra, teams.slice(start, start + STACKS_IN_AN_APPLY), RESOURCES_EACH);

    const listed = await extraTimeOfPrune(infra);
    write('infra.yaml', { stacks: SMALL });
    const name = `extra time of a plan that prunes one topic, among ${teamCount * RESOURCES_EACH} owned resources`;
    return [
      { name, ...(await extraTimeOfPrune(infra)), atMost: { value: MOST_MS } },
      { name: `the same where infra.yaml also lists their ${teamCount} stacks`, ...listed },
    ];
  });
}

async function create(infra, stacks, resourcesEach) {
  const { digest } = await infra('plan', '--stacks', stacks.join());
  const { summary } = await infra('apply', '--confirm', digest);
  if (summary.changed !== stacks.length * resourcesEach)
    throw new Error(`the apply ended with ${JSON.stringify(summary)}`);
}

async function extraTimeOfPrune(infra) {
  const plan = async (topics, deletes) => {
    const ended = await infra('plan', '--stack', 'small', '--prune', '--no-save', '--set', `topics=${topics}`);
    if (ended.summary.delete !== deletes) throw new Error(`the plan has ${JSON.stringify(ended.summary)}`);
    return ended;
  };
  const [keeping, pruning] = [[], []];
  while (pruning.length < ROUNDS) {
    keeping.push(await plan('[orders,mails]', 0));
    pruning.push(await plan('[orders]', 1));
  }
  const [base, own] = [keeping, pruning].map((runs) => round(median(runs.map(({ ms }) => ms)), 0));
  const note = `${own} ms and ${pruning[0].sent} requests; without the removal, ${base} ms and ${keeping[0].sent}`;
  return { value: own - base, unit: 'ms', memory: peakOfAll(pruning), note };
}

function smallPlaybook(origin, project) {
  const topics = ensure('topics', 'pubsub.topics', { name: `projects/${project}/topics/{{ iter.topic }}` });
  const loop = { in: '{{ workload.topics }}', iterator: 'topic' };
  return { ...playbook(origin, 'small', [{ ...topics, loop }]), workload: { topics: ['orders', 'mails'] } };
}

function teamPlaybook(origin, project, neighbour) {
  return playbook(origin, project, [
    ensure('network', 'compute.networks', {
      name: `projects/${project}/global/networks/main`,
      autoCreateSubnetworks: false,
    }),
    ensure('subnet', 'compute.subnetworks', {
      name: `projects/${project}/regions/us-east1/subnetworks/main`,
      network: '{{ steps.network.resource.selfLink }}',
      ipCidrRange: '10.0.0.0/20',
    }),
    ...appSteps(project, neighbour).map((step) => ({ ...step, loop: { in: APPS, iterator: 'app' } })),
  ]);
}

/** These name each other by full name, email and URL, also inside longer strings, and name a topic of another stack. */
function appSteps(project, neighbour) {
  const app = '{{ iter.app }}';
  const result = (step, field) => `{{ steps.${step}[iter.app].resource.${field} }}`;
  const email = result('account', 'email');
  const container = {
    image: `us-docker.pkg.dev/${project}/images/${app}:v1`,
    args: [`--publish-to=projects/${neighbour}/topics/${app}`],
    env: [
      { name: 'UPLOADS', value: `gs://${project}-${app}/uploads` },
      { name: 'KEY', value: `${result('secret', 'name')}/versions/latest` },
    ],
  };
  return [
    ensure('account', 'iam.serviceAccounts', { project, account_id: app }),
    ensure('topic', 'pubsub.topics', { name: `projects/${project}/topics/${app}`, labels: { app } }),
    ensure('bucket', 'storage.buckets', { name: `${project}-${app}`, project, location: 'US' }),
    ensure('secret', 'secretmanager.secrets', {
      name: `projects/${project}/secrets/${app}`,
      replication: { automatic: {} },
    }),
    ensure('reader', 'iam.bindings', {
      resource: `//secretmanager.googleapis.com/projects/${project}/secrets/${app}`,
      role: 'roles/secretmanager.secretAccessor',
      member: `serviceAccount:${email}`,
    }),
    ensure('service', 'run.services', {
      name: `projects/${project}/locations/us-east1/services/${app}`,
      template: {
        serviceAccount: email,
        vpcAccess: { networkInterfaces: [{ subnetwork: `projects/${project}/regions/us-east1/subnetworks/main` }] },
        containers: [container],
      },
    }),
    ensure('subscription', 'pubsub.subscriptions', {
      name: `projects/${project}/subscriptions/${app}`,
      topic: result('topic', 'name'),
      pushConfig: { pushEndpoint: `${result('service', 'uri')}/events`, oidcToken: { serviceAccountEmail: email } },
    }),
  ];
}

function ensure(step, kind, input) {
  return { step, action: `google.${kind}.ensure`, input };
}

function playbook(endpoint, name, workflow) {
  const auth = { type: 'bearer', token_env: 'INFRA_BENCH_TOKEN' };
  const defaults = { reconcile: 'enforce', endpoint, auth, poll: { interval_ms: 1 } };
  return { apiVersion: 'infra/v1', metadata: { name }, defaults, workflow };
}

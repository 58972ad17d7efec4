import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { withEmulator } from './emulated.mjs';
import { round, run } from './measure.mjs';
import { resourcesIn, seedOfProjects } from './playbooks.mjs';

const PROJECTS = Array.from({ length: 5 }, (_, index) => `bench-project-${index}`);
const TOPICS = { 'pubsub.topics': { name: 'projects/$project/topics/$id', labels: { team: 'web' } } };
const ASSETS = 50_000;
const UNMANAGED = 100;
const PAGE = 500;

/** The cost of `drift --who`, and of `orphans --unmanaged` in a large scope. */
export async function watching({ folder, cli, isOther }) {
  if (isOther) return [];
  const rows = await withEmulator({ folder }, seedOfProjects(PROJECTS), 0, async ({ origin, requests, env }) => {
    writeFileSync(join(folder, 'resources.yaml'), resourcesIn(origin, PROJECTS, 20, TOPICS));
    const infra = async (verb, ...flags) => {
      await requests();
      const args = [cli, verb, 'resources.yaml', ...flags, '--format', 'json', '-q'];
      const { ms, memory, stdout } = await run(args, { cwd: folder, env, expect: [0, 2] });
      return { ms, memory, result: JSON.parse(stdout), sent: (await requests()).total };
    };
    const call = (method, path, body) =>
      fetch(`${origin}/${path}`, { method, headers: { authorization: 'Bearer bench' }, body: JSON.stringify(body) });
    await infra('apply', '--confirm', (await infra('plan')).result.digest);
    return [await authors(infra, call), await search(infra, call)];
  });
  return [...rows, ...(await growth({ folder, cli }))];
}

async function authors(infra, call) {
  for (const project of PROJECTS)
    for (let index = 0; index < 10; index += 1)
      await call('PATCH', `v1/projects/${project}/topics/${project}-thing-${index}`, { labels: { team: 'other' } });
  const plain = await infra('drift');
  const { result, sent } = await infra('drift', '--who');
  const named = result.resources.filter(({ changed_by }) => changed_by?.length === 1).length;
  if (named !== 50) throw new Error(`drift --who named the authors of ${named} resources`);
  return {
    name: 'drift --who for 50 changes in 5 projects, beyond drift',
    value: (sent - plain.sent) / PROJECTS.length,
    unit: 'requests a project',
    atMost: { value: 1 },
  };
}

/** The emulator has the unmanaged topics. The pages of the search are canned, with GKE's nodes as the rest. */
async function search(infra, call) {
  const scope = `projects/${PROJECTS[0]}`;
  const topicOf = (index) => `${scope}/topics/stray-${index}`;
  const assetAt = (index) => {
    const [service, name, type, labels] =
      index % (ASSETS / UNMANAGED) === 0
        ? ['pubsub', topicOf(index), 'Topic', {}]
        : ['compute', `${scope}/zones/us-east1-b/instances/gke-shop-${index}`, 'Instance', { 'goog-gke-node': '' }];
    return {
      name: `//${service}.googleapis.com/${name}`,
      assetType: `${service}.googleapis.com/${type}`,
      displayName: name.replace(/.*\//, ''),
      labels,
      location: 'us-east1-b',
      state: 'RUNNING',
      createTime: '2026-01-01T00:00:00Z',
      additionalAttributes: { machineType: 'e2-standard-4', internalIPs: ['10.0.0.1'], osShortName: 'cos' },
      parentFullResourceName: `//cloudresourcemanager.googleapis.com/${scope}`,
    };
  };
  for (let start = 0; start < ASSETS; start += PAGE) {
    const results = Array.from({ length: PAGE }, (_, index) => assetAt(start + index));
    const body = { results, nextPageToken: start + PAGE < ASSETS ? `from-${start + PAGE}` : undefined };
    const action = { kind: 'respond', status: 200, body };
    await call('POST', '_emulator/faults', { path: 'searchAllResources', nth: start / PAGE + 1, action });
  }
  for (let index = 0; index < ASSETS; index += ASSETS / UNMANAGED) await call('PUT', `v1/${topicOf(index)}`, {});
  const { ms, memory, result, sent } = await infra('orphans', '--unmanaged', '--from', scope);
  if (result.unmanaged.length !== UNMANAGED) throw new Error(`orphans found ${result.unmanaged.length} unmanaged`);
  return {
    name: 'orphans --unmanaged among 50,000 assets, 100 of them unmanaged',
    value: sent,
    unit: 'requests',
    memory,
    // Each of the 100 findings costs one read of its grants, for its dangers.
    atMost: { value: 350, memory: 300 },
    note: `${round(ms / 1000, 1)} s`,
  };
}

/** How `orphans --unmanaged` grows with its findings. Half of them use the other half, and left-out services the rest. */
async function growth({ folder, cli }) {
  const measure = (size) => {
    const scope = `projects/${PROJECTS[0]}`;
    const pairs = Array.from({ length: size / 2 }, (_, index) => {
      const [topic, name] = [`${scope}/topics/old-${index}`, `${scope}/subscriptions/inbox-${index}`];
      return [
        { name: topic, labels: { owner: 'bob' } },
        { name, topic },
      ];
    });
    const services = pairs.map((_, index) => ({
      name: `${scope}/locations/us-east1/services/reader-${index}`,
      labels: { 'goog-managed-by': 'tool' },
      template: { containers: [{ image: 'acme/app', env: [{ name: 'INBOX', value: `inbox-${index}` }] }] },
    }));
    // An account asks for every policy.
    const robot = { name: `${scope}/serviceAccounts/robot@${PROJECTS[0]}.iam.gserviceaccount.com` };
    const resources = Object.fromEntries([
      ...pairs.flat().map((one) => [`//pubsub/${one.name}`, one]),
      ...services.map((one) => [`//run/${one.name}`, one]),
      [`//iam/${robot.name}`, robot],
    ]);
    return withEmulator({ folder }, { ...seedOfProjects(PROJECTS), resources }, 0, async ({ origin, env }) => {
      writeFileSync(join(folder, 'few.yaml'), resourcesIn(origin, PROJECTS, 1, TOPICS));
      const args = [cli, 'orphans', 'few.yaml', '--unmanaged', '--from', scope, '--format', 'json', '-q'];
      const { ms, memory, stdout } = await run(args, { cwd: folder, env, expect: [2] });
      const used = JSON.parse(stdout).unmanaged.filter(({ used_by }) => used_by?.length === 1).length;
      if (used !== size) throw new Error(`orphans named the users of ${used} resources`);
      return { ms, memory };
    });
  };
  const [few, many] = [await measure(500), await measure(5000)];
  return Object.entries({ ms: 'time', memory: 'memory' }).map(([key, word]) => ({
    name: `orphans --unmanaged, the ${word} of 5,000 findings against 500`,
    value: round(many[key] / few[key], 1),
    unit: 'times',
    atMost: { value: 12 },
    note: `${round(many[key], 0)} against ${round(few[key], 0)} ${key === 'ms' ? 'ms' : 'MB'}`,
  }));
}

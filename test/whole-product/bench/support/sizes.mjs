// Each size that a user can grow, as a job that can be written at any size.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { grants, seedOfProjects, writtenOut } from './playbooks.mjs';

const PROJECT = 'bench-project';
const CUSTOMER = 'customers/C01234567';

export const SEED = seedOfProjects([PROJECT]);

/** Each function writes its job for the cloud at `origin`, and returns the word that selects it. */
export const JOBS = {
  steps: (cwd, _, size) => write(cwd, 'steps.yaml', writtenOut(size)),
  stacks: (cwd, origin, size) => writeStacks(cwd, origin, size, () => 0),
  chain: (cwd, origin, size) => writeStacks(cwd, origin, size, (index) => index - 1),
  members,
  grants: (cwd, origin, size) => write(cwd, 'grants.yaml', grants(origin, size)),
  records,
  objects,
};

/** Each stack has a topic, a secret and a subscription. It takes a label and a topic from the stack that it needs. */
function writeStacks(cwd, origin, size, neededBy) {
  const nameOf = (index) => `stage-${index}`;
  const stacks = numbers(size).map((index) => {
    const [name, needed] = [nameOf(index), index === 0 ? null : neededBy(index)];
    const topic = '{{ steps.topic.resource.name }}';
    const workflow = [
      ensure('topic', 'pubsub.topics', {
        name: `projects/${PROJECT}/topics/${name}`,
        labels: { team: needed === null ? 'web' : '{{ needs.before.outputs.team }}' },
      }),
      ensure('secret', 'secretmanager.secrets', {
        name: `projects/${PROJECT}/secrets/${name}`,
        replication: { automatic: {} },
      }),
      ensure('subscription', 'pubsub.subscriptions', {
        name: `projects/${PROJECT}/subscriptions/${name}`,
        topic: needed === null ? topic : '{{ needs.before.outputs.topic }}',
      }),
    ];
    const outputs = { topic, team: '{{ steps.topic.resource.labels.team }}' };
    const playbooks = [write(cwd, `${name}.yaml`, playbook(origin, name, workflow, { outputs }))];
    return [name, { playbooks, ...(needed !== null && { needs: { before: nameOf(needed) } }) }];
  });
  write(cwd, 'infra.yaml', JSON.stringify({ stacks: Object.fromEntries(stacks) }));
  return '--all';
}

/** The members exist beforehand. An apply would list the whole group again before each create. */
async function members(cwd, origin, size) {
  const labels = { 'cloudidentity.googleapis.com/groups.discussion_forum': '' };
  const group = { parent: CUSTOMER, groupKey: { id: 'staff@bench.example' }, displayName: 'Staff', labels };
  const membership = (number) => ({
    preferredMemberKey: { id: `person-${number}@bench.example` },
    roles: [{ name: 'MEMBER' }],
  });
  const headers = { authorization: 'Bearer bench', 'x-forwarded-host': 'cloudidentity.googleapis.com' };
  const call = async (path, body) =>
    (
      await fetch(`${origin}/v1/${path}`, { headers, ...(body && { method: 'POST', body: JSON.stringify(body) }) })
    ).json();
  const create = async (path, body) => {
    let operation = await call(path, body);
    while (operation.name !== undefined && !operation.done) operation = await call(operation.name);
    return operation.response.name;
  };
  const name = await create('groups', group);
  for (const number of numbers(size)) await create(`${name}/memberships`, membership(number));
  const member = { parent: '{{ steps.group.resource.name }}', ...membership('{{ iter.number }}') };
  return writeContents(cwd, origin, size, [
    ensure('group', 'cloudidentity.groups', group),
    ensure('member', 'cloudidentity.groups.memberships', member),
  ]);
}

function records(cwd, origin, size) {
  const zone = { project: PROJECT, name: 'main', dnsName: 'bench.example.', description: 'Public zone' };
  const name = 'host-{{ iter.number }}.bench.example.';
  const record = { project: PROJECT, zone: 'main', name, type: 'A', ttl: 300, rrdatas: ['203.0.113.10'] };
  return writeContents(cwd, origin, size, [
    ensure('zone', 'dns.managedZones', zone),
    ensure('record', 'dns.managedZones.rrsets', record),
  ]);
}

function objects(cwd, origin, size) {
  mkdirSync(join(cwd, 'public'));
  for (const number of numbers(size)) write(cwd, `public/page-${number}.html`, `<p>Page ${number}</p>`);
  const page = { bucket: 'bench-site', name: '{{ iter.page.key }}', file: '{{ iter.page.value }}' };
  const workflow = [
    ensure('bucket', 'storage.buckets', { project: PROJECT, name: 'bench-site', location: 'US' }),
    { ...ensure('page', 'storage.buckets.objects', page), loop: { in: '{{ filesets.site }}', iterator: 'page' } },
  ];
  return write(cwd, 'site.yaml', playbook(origin, 'bench', workflow, { filesets: { site: { folder: 'public' } } }));
}

/** A playbook of one container with `size` resources in it. */
function writeContents(cwd, origin, size, [container, content]) {
  const workflow = [container, { ...content, loop: { in: '{{ workload.numbers }}', iterator: 'number' } }];
  const workload = { numbers: numbers(size).map(String) };
  return write(cwd, 'contents.yaml', playbook(origin, 'bench', workflow, { workload }));
}

function playbook(endpoint, stack, workflow, more) {
  const auth = { type: 'bearer', token_env: 'INFRA_BENCH_TOKEN' };
  const defaults = { stack, reconcile: 'enforce', endpoint, auth, poll: { interval_ms: 1 } };
  return JSON.stringify({ apiVersion: 'infra/v1', metadata: { name: stack }, defaults, ...more, workflow });
}

function ensure(step, kind, input) {
  return { step, action: `google.${kind}.ensure`, input };
}

function numbers(count) {
  return Array.from({ length: count }, (_, index) => index);
}

function write(cwd, file, text) {
  writeFileSync(join(cwd, file), text);
  return file;
}

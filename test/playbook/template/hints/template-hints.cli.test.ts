import { expect, test } from 'vitest';
import { ensure, openDraft, topic, writeDraft } from '../../../support/scenes/drafts.ts';
import { errorsIn } from '../../../support/scenes/language.ts';

const ROOT =
  'workload: { env: prod, my-key: a, broken: "{{ workload.nothing }}", teams: [{ id: web }], loud: "{{ workload.env.upper() }}" }';
const steps = (expression: string, loop = '') => [
  topic('orders', 'name: orders'),
  topic('dead-end', 'name: dead'),
  topic('all', 'name: "{{ item }}"', 'loop: [web, ops]'),
  ensure(
    'reader',
    'iam.serviceAccounts',
    `name: reader-one, description: "of {{ ${expression} }}"`,
    loop && `loop: ${loop}`,
  ),
];

test.each([
  ['var.env', 'workload.env', ''],
  ['teams[0].id', 'workload.teams[0].id', ''],
  ['workload.my-key', "workload['my-key']", ''],
  ['workload.region', 'infra.region', ''],
  ['steps.dead-end', "steps['dead-end']", ''],
  ['google_pubsub_topic.orders.name', 'steps.orders.resource.name', ''],
  ['orders.name', 'steps.orders.resource.name', ''],
  ['steps.all.results', 'steps.all | values', ''],
  ['steps.all.results[1].resource.name', "steps.all['ops'].resource.name", ''],
  ['steps.all.resource.name', 'steps.all[item].resource.name', '[web]'],
  ['each.key', 'item', '[web]'],
  ['each.value.id', 'item.id', '[{ id: web }]'],
  ['item', 'iter.team', '{ in: [web], iterator: team }'],
  ['item.size', 'item.value.size', '{ in: { web: { size: 1 } }, iterator: item }'],
  ['count.index', 'iter.index', '[web]'],
])('%s leads to %s, which plans', async (written, meant, loop) => {
  const cloud = await openDraft(steps(written, loop), ROOT);
  const { failure } = await cloud.fail(['plan', 'playbook.yaml']);
  expect(failure.diagnostics.map(({ hint }) => hint?.split(', since')[0])).toEqual([`write ${meant}`]);
  writeDraft(cloud, steps(meant, loop), ROOT);
  expect((await cloud.plan('--offline')).code).toBe(0);
});

test.each([
  ['steps.all.values()', 'write {{ steps.all | values }}', ''],
  ['workload.loud', 'write {{ workload.env | upper }}', ''],
  ['workload.environment', 'it has env,', ''],
  ["workload.teams | map(attribute='idd')", 'did you mean "id"?', ''],
  ['item.colour', 'it has id', '[{ id: web }]'],
  ['item.size', 'one element has "szie"', '[{ id: a, size: 1 }, { id: b, szie: 2 }]'],
  ['infra.project_number', 'projects.describe', ''],
  ['random_password(8)', 'generate:', ''],
  ["lookup('file', 'key.pub') | trim", 'name the file under `files`', ''],
  ["lookup('ansible.builtin.template', 'init.j2')", '| render(', ''],
  ["lookup('file', 'teams.yaml') | from_yaml", 'under `data`', ''],
  ["query('fileglob', 'site/*')", 'under `filesets`', ''],
  ["lookup('ansible.builtin.env', 'USER')", 'write {{ env[', ''],
  ["lookup('vars', 'env')", '`workload.<name>`', ''],
])('%s gets "%s", and no default', async (written, hint, loop) => {
  const errors = await errorsIn(await openDraft(steps(written, loop), ROOT));
  expect(errors).toContain(hint);
  expect(errors).not.toContain('default');
});

test.each([
  ['item.size', '[{ id: a, size: 1 }, { id: b }]', ''],
  ['workload.size', '', 'workload: { size: "{{ workload.given | default(omit) }}" }'],
])('the optional %s gets default', async (written, loop, root) => {
  expect(await errorsIn(await openDraft(steps(written, loop), root))).toContain('| default(');
});

test("a hint does not quote a password's string", async () => {
  const user = ensure('user', 'sqladmin.instances.users', `instance: a, name: b, password: "{{ trim('CANARY') }}"`);
  const { stderr } = await (await openDraft([user])).run(['plan', 'playbook.yaml']);
  expect(stderr).toContain('| trim');
  expect(stderr).not.toContain('CANARY');
});

import { expect, test } from 'vitest';
import { stepAt } from '../../support/cloud/google.ts';
import { ensure, openDraft, topic, writeDraft } from '../../support/scenes/drafts.ts';
import { errorsIn, evaluate } from '../../support/scenes/language.ts';

const WORKLOAD = 'workload: { names: [orders, mails], days: { orders: 1, mails: 2 }, count: 2 }';
const SECRET = ensure('secret', 'secretmanager.secrets', 'name: db, replication: { automatic: {} }');

test.each([
  ['[orders, mails]', 'name: "item-{{ ITEM }}"', ''],
  ['"{{ workload.days }}"', 'name: "{{ ITEM.key }}", labels: { days: "d{{ ITEM.value }}" }', ''],
  ['{ orders: 1, mails: "{{ workload.count }}" }', 'name: "{{ ITEM.key }}", labels: { days: "d{{ ITEM.value }}" }', ''],
  ['[orders, { $when: false, $value: logs }, mails]', 'name: "{{ ITEM }}-{{ iter.index }}"', ''],
  [
    '"{{ workload.names }}"',
    'name: "{{ ITEM }}", labels: { a: "{{ (steps.secret.resource.etag ~ ITEM) | hash(8) }}" }',
    '',
  ],
  ['[orders, mails]', `name: "{{ dict(item=ITEM).item }}-{{ 'item' }}"`, ', until: ITEM in resource.name'],
  [
    '[{ name: orders, at: "{{ steps.secret.resource.etag }}" }, { name: mails }]',
    `name: "{{ ITEM.name }}-{{ ITEM.at is defined }}"`,
    '',
  ],
])('both forms of a loop over %s have the same addresses and digest', async (list, input, more) => {
  const steps = (loop: string, item: string) => [
    SECRET,
    topic('t', input, `loop: ${loop}${more}`).replaceAll('ITEM', item),
  ];
  const cloud = await openDraft(steps(`{ in: ${list}, iterator: item }`, 'iter.item'), WORKLOAD);
  const long = (await cloud.plan()).plan;
  writeDraft(cloud, steps(list, 'item'), WORKLOAD);
  const { plan } = await cloud.plan();
  expect(plan.steps.map(({ address }) => address).sort()).toEqual(['secret', 't[mails]', 't[orders]']);
  expect(plan.digest).toMatch(/^\w{64}$/);
  expect(plan).toMatchObject({ digest: long.digest, diagnostics: [] });
  await cloud.applied();
});

test('a module and its caller each have their own item', async () => {
  const cloud = await openDraft(['step: m, loop: [web], use: ./m.yaml, with: { team: "{{ item }}" }']);
  const inner = topic('t', 'name: "{{ workload.team }}-{{ item }}"', 'loop: [jobs]');
  cloud.writeText(
    'm.yaml',
    `apiVersion: infra/v1\nmetadata: { name: m }\ninputs: { team: { type: string } }\nworkflow: [{ ${inner} }]`,
  );
  expect(stepAt((await cloud.plan()).plan, 'm[web]/t[jobs]').urn).toContain('topics/web-jobs');
});

test('a step called item keeps its bare name', async () => {
  const reader = topic('t', 'name: "{{ item.data.resource.name | basename }}-{{ iter.item }}"', 'loop: [dead]');
  const cloud = await openDraft([topic('item', 'name: orders'), reader]);
  expect(stepAt((await cloud.plan()).plan, 't[dead]').urn).toContain('topics/orders-dead');
});

test('fmt keeps the order of an element, and a plan names its unread key', async () => {
  const cloud = await openDraft([
    topic('t', 'name: "item-{{ item.id }}-{{ item.size }}"', 'loop: [{ id: a, size: s, mode: m }]'),
  ]);
  await cloud.run(['fmt', 'playbook.yaml']);
  expect(cloud.readText('playbook.yaml')).toContain('{ id: a, size: s, mode: m }');
  expect((await cloud.plan()).plan.diagnostics).toMatchObject([
    { code: 'UNUSED_KEY', detail: expect.stringContaining('"mode"') },
  ]);
});

test("a map's key may resemble a key of the long form, and a plan names a value's unread key", async () => {
  const loop = 'loop: { writer: { size: s }, operator: { size: m, sise: l } }';
  const cloud = await openDraft([topic('t', 'name: "{{ item.key }}-{{ item.value.size }}"', loop)]);
  await cloud.run(['fmt', 'playbook.yaml']);
  expect(cloud.readText('playbook.yaml')).toMatch(/writer:.*operator:/s);
  const { plan } = await cloud.plan();
  expect(stepAt(plan, 't[operator]').urn).toContain('topics/operator-m');
  expect(plan.diagnostics).toMatchObject([{ code: 'UNUSED_KEY', detail: expect.stringContaining('"sise"') }]);
});

test.each([
  ['3', 'write loop: "{{ range(3) }}"'],
  ['workload.names', 'write loop: "{{ workload.names }}"'],
  ['"{{ workload.count }}"', 'loop must be a list or a map, not 2. put the number into range()'],
  ['null', 'not nothing'],
  ['[]', 'write loop: { in: [], iterator: item }'],
  ['{}', 'write loop: { in: [], iterator: item }'],
  ['{ orders: 1, mode: 2 }', 'write loop: { in: <the map>, iterator: item }'],
  ['[orders, { in: [a], iterator: x }]', 'nests loops'],
  ['[orders], when: item', "can't read `item`"],
])('loop: %s is one error', async (loop, expected) => {
  const errors = await errorsIn(await openDraft([topic('t', 'name: "{{ item }}"', `loop: ${loop}`)], WORKLOAD));
  expect(errors.split('\n')).toEqual([expect.stringContaining(expected)]);
});

test.each([
  ['[orders]', 'the short form needs infra/v1'],
  ['{ orders: 1 }', 'the short form needs infra/v1'],
  ['{ in: [orders], iterator: item }', 'TEMPLATE_UNDEFINED'],
])('noetl.io/v2 has no item for loop: %s', async (loop, expected) => {
  const tool = 'kind: provider, action: google.pubsub.topics.ensure, input: { name: "{{ item }}" }';
  const cloud = await openDraft([`step: t, loop: ${loop}, tool: { ${tool} }`], 'kind: Playbook');
  cloud.writeText('playbook.yaml', cloud.readText('playbook.yaml').replace('infra/v1', 'noetl.io/v2'));
  expect(await errorsIn(cloud)).toContain(expected);
});

test('values lists the results of a loop', async () => {
  const names = "steps.t | values | map(attribute='resource.name') | map('basename') | map('capitalize')";
  const cloud = await openDraft(
    [topic('t', 'name: "{{ item }}"', 'loop: [orders, mAILS]')],
    `outputs: { all: "{{ ${names} }}" }`,
  );
  await cloud.applied();
  expect(JSON.parse((await cloud.run(['output', 'playbook.yaml', 'all'])).stdout)).toEqual(['Orders', 'Mails']);
  expect(await evaluate(cloud, "{'a': 1, 'b': 'x' | secret} | values")).toEqual([1, '***redacted***']);
});

test.each([
  '"{{ steps.app.resource.name }}"',
  'projects/acme-shop/serviceAccounts/shop-app@acme-shop.iam.gserviceaccount.com',
])('a grant on %s is the grant on that account', async (name) => {
  const steps = (resource: string) => [
    ensure('app', 'iam.serviceAccounts', 'name: shop-app'),
    ensure(
      'may',
      'iam.bindings',
      `resource: ${resource}, role: roles/iam.serviceAccountUser, member: "user:ann@acme.example"`,
    ),
  ];
  const cloud = await openDraft(steps(name));
  await cloud.applied();
  writeDraft(cloud, steps('"{{ steps.app.resource }}"'));
  expect(stepAt((await cloud.plan()).plan, 'may').change).toBe('none');
});

test('a grant takes the name of an account that a step only reads', async () => {
  const cloud = await openDraft([ensure('app', 'iam.serviceAccounts', 'name: shop-app')]);
  await cloud.applied();
  const grant = 'resource: "{{ steps.found.resource.name }}", role: roles/viewer, member: "user:ann@acme.example"';
  writeDraft(cloud, [
    'step: found, action: google.iam.serviceAccounts.describe, input: { name: shop-app }',
    ensure('may', 'iam.bindings', grant),
  ]);
  await cloud.applied('--no-prune');
  expect(stepAt((await cloud.plan()).plan, 'may')).toMatchObject({
    change: 'none',
    urn: expect.stringContaining('//iam.googleapis.com/projects/acme-shop/'),
  });
});

test('a prune keeps the resources of a short loop under a false when', async () => {
  const steps = (when: boolean) => [SECRET, topic('t', 'name: "{{ item }}"', `loop: [orders], when: ${when}`)];
  const cloud = await openDraft(steps(true));
  await cloud.applied();
  writeDraft(cloud, steps(false));
  await cloud.applied('--prune');
  writeDraft(cloud, steps(true));
  expect(stepAt((await cloud.plan()).plan, 't[orders]').change).toBe('none');
});

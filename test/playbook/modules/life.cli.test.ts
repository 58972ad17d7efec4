import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { expectExit, ORG, stepAt } from '../../support/cloud/google.ts';
import { google, grant, project } from '../../support/cloud/playbooks.ts';
import { PROJECT } from '../../support/cloud/resources.ts';
import { errorsIn, evaluate } from '../../support/scenes/language.ts';
import { LOOPED, openCaller, planned, QUEUE, topic, use, writeCaller, writeModule } from './support/modules.ts';

it('gives short and long steps one digest, and refuses a mix', async () => {
  const { step, ...tool } = topic('orders', 'orders');
  const cloud = await openCaller([{ step, ...tool, protect: true }]);
  const { digest } = (await cloud.plan()).plan;
  writeCaller(cloud, [{ step, tool: { kind: 'provider', ...tool, protect: true } }]);
  expect((await cloud.plan()).plan.digest).toBe(String(digest));
  writeCaller(cloud, [{ step, ...tool, tool: { kind: 'provider' } }]);
  expect(await errorsIn(cloud)).toContain('both `tool` and `action`');
});

it('plans no change for steps that move into a module, and prunes a use that is gone', async () => {
  const flat = ['dev', 'prod'].flatMap((id) => [topic(id, id), topic(`${id}_dead`, `${id}-dead`, { note: 'none' })]);
  const cloud = await openCaller(flat);
  await cloud.applied();
  writeCaller(cloud, [LOOPED]);
  expect(Object.values(await planned(cloud, 'change', '--prune'))).toEqual(Array(4).fill('none'));
  expectExit(await cloud.run(['drift', 'playbook.yaml']), 0);
  writeCaller(cloud, [{ ...LOOPED, when: false }]);
  expect(await planned(cloud, 'change', '--prune')).toEqual({ queue: 'skipped' });
  writeCaller(cloud, [use('prod')]);
  cloud.resetRequests();
  await cloud.applied('--prune');
  expect(cloud.writes.toSorted()).toEqual(['dev', 'dev-dead'].map((id) => `DELETE /v1/${PROJECT}/topics/${id}`));
  const { digest } = await cloud.json('destroy', 'playbook.yaml');
  expectExit(await cloud.run(['destroy', 'playbook.yaml', '--confirm', digest]), 0);
  expect(await planned(cloud, 'change')).toEqual({ 'prod/topic': 'create', 'prod/dead': 'create' });
});

it.each([
  ['queue', ['queue[dev]/dead', 'queue[dev]/topic', 'queue[prod]/dead', 'queue[prod]/topic']],
  ['queue[dev]', ['queue[dev]/dead', 'queue[dev]/topic']],
  ['queue/topic', ['queue[dev]/topic', 'queue[prod]/topic']],
  ['queue[dev]/topic', ['queue[dev]/topic']],
  ['topic', ['topic']],
])('means the same steps by %s everywhere', async (word, addresses) => {
  const cloud = await openCaller([LOOPED, topic('topic', 'own'), use('last', undefined, { depends_on: word })]);
  const having = async (wanted: string, ...flags: string[]) =>
    (await cloud.plan(...flags)).plan.steps
      .filter(({ change }) => change === wanted)
      .map(({ address }) => address)
      .sort();
  expect(await having('create', '--target', word)).toEqual(addresses);
  expect(stepAt((await cloud.converge()).report, 'last/dead').depends_on).toEqual(addresses);
  expect(await having('replace', '--replace', word)).toEqual(addresses);
  writeCaller(cloud, [use('last')]);
  const { undeclared } = JSON.parse((await cloud.plan('--target', word, '--no-prune')).stdout);
  expect(undeclared.map(({ step }: { step: string }) => step).sort()).toEqual(addresses);
});

it("lets two modules use each other's results", async () => {
  const cloud = await openCaller([
    use('one', { id: 'one', note: '{{ steps.two.outputs.topic }}' }),
    use('two', { id: 'two', note: '{{ steps.one.outputs.topic }}' }),
  ]);
  const follower = {
    step: 'dead',
    action: 'google.pubsub.subscriptions.ensure',
    input: { name: `${PROJECT}/subscriptions/{{ workload.id }}`, topic: '{{ workload.note }}' },
  };
  writeModule(cloud, { ...QUEUE, workflow: [QUEUE.workflow[0], follower] });
  expect(await planned(cloud, 'depends_on')).toEqual({
    'one/topic': [],
    'two/topic': [],
    'one/dead': ['two/topic'],
    'two/dead': ['one/topic'],
  });
  expect(stepAt((await cloud.converge()).report, 'one/dead').resource).toMatchObject({
    topic: `${PROJECT}/topics/two`,
  });
});

it('orders only the readers of a result that is known beforehand', async () => {
  const web = project('web', { project_id: 'acme-web', parent: ORG });
  const cloud = await openCaller([web, use('one', { id: 'one', note: '{{ steps.web.resource.projectId }}' })]);
  expect(await planned(cloud, 'depends_on')).toEqual({ web: [], 'one/topic': [], 'one/dead': ['web'] });
});

it('applies a stored plan only while the modules and their files give the same digest', async () => {
  const cloud = await openCaller(
    [use('one')],
    {},
    { workflow: [{ step: 'inner', use: './parts/inner.yaml' }], outputs: {} },
  );
  writeModule(
    cloud,
    { data: { own: 'own.yaml' }, workflow: [topic('topic', '{{ data.own.id }}')] },
    'parts/inner.yaml',
  );
  cloud.writeText('parts/own.yaml', 'id: deep');
  const { plan } = await cloud.plan();
  cloud.writeText('parts/own.yaml', 'id: other');
  expectExit(await cloud.run(['apply', '--confirm', String(plan.digest)]), 5);
  cloud.writeText('parts/own.yaml', 'id: deep');
  expectExit(await cloud.run(['apply', '--confirm', String(plan.digest)]), 0);
  expect(cloud.writes).toEqual([`PUT /v1/${PROJECT}/topics/deep`]);
});

it('shows outputs in plan, apply and console, and reads them live', async () => {
  const dev = "steps.queue['dev'].outputs";
  const outputs = { id: `{{ ${dev}.whole.name | split('/') | last }}`, off: '{{ steps.off.outputs.topic }}', count: 2 };
  const module = { outputs: { whole: '{{ steps.topic.resource }}' } };
  const cloud = await openCaller([LOOPED, use('off', undefined, { when: false })], { outputs }, module);
  const unknown = '(known after apply: queue[dev]/topic.resource)';
  const filtered = expect.stringMatching(/^\(known after apply: queue\[dev]\/topic.resource, expression \w{8}\)$/);
  expect(JSON.parse((await cloud.plan()).stdout).outputs).toEqual({ id: filtered, off: null, count: 2 });
  expect(await evaluate(cloud, dev)).toEqual({ whole: unknown });
  expect(await cloud.run(['output', 'playbook.yaml', 'id'])).toMatchObject({
    stdout: '',
    stderr: expect.stringContaining('NOT_FOUND'),
  });
  expect(JSON.parse((await cloud.converge()).stdout).outputs).toEqual({ id: 'dev', off: null, count: 2 });
  cloud.resetRequests();
  expect(await cloud.run(['output', 'playbook.yaml', 'id'])).toMatchObject({ code: 0, stdout: 'dev\n' });
  expect(cloud.requests).toEqual([`GET /v1/${PROJECT}/topics/dev`]);
  expect((await cloud.run(['output', 'playbook.yaml'])).stdout).toMatch(/id +dev\n *off +null\n *count +2\n/);
});

it('leaves out the outputs of steps that are not targeted', async () => {
  const outputs = { one: '{{ steps.one.outputs.topic }}', two: '{{ steps.two.outputs.topic }}', count: 2 };
  const cloud = await openCaller([use('one'), use('two')], { outputs });
  const planned = await cloud.plan('--target', 'one');
  expect(Object.keys(JSON.parse(planned.stdout).outputs)).toEqual(['one', 'count']);
  const applied = await cloud.run(['apply', '--confirm', planned.plan.digest ?? '', '--format', 'json']);
  expect(JSON.parse(applied.stdout).outputs).toEqual({ one: `${PROJECT}/topics/one`, count: 2 });
});

it("renders inherited defaults with the caller's variables", async () => {
  const caller = { workload: { id: 'outer' }, defaults: { stack: '{{ workload.id }}' } };
  const cloud = await openCaller([use('one'), { ...LOOPED, stack: '{{ iter.tier }}' }], caller);
  expect(await planned(cloud, 'stack')).toMatchObject({ 'one/topic': 'outer', 'queue[dev]/topic': 'dev' });
});

it.each([
  [{ dry_run: true }, { dry_run: false }],
  [{ dry_run: false }, { dry_run: true }],
  [{ reconcile: 'report' }, { reconcile: 'enforce' }],
  [{ reconcile: undefined }, { reconcile: 'enforce' }],
  [{ reconcile: 'enforce' }, { reconcile: 'report' }],
])('writes nothing where the caller has %o and the module %o', async (caller, module) => {
  const cloud = await openCaller([use('one')], { defaults: caller }, { defaults: module });
  await cloud.converge();
  expect(cloud.writes).toEqual([]);
});

it("keeps the caller's protection", async () => {
  const cloud = await openCaller([use('one')], { defaults: { protect: true } }, { defaults: { protect: false } });
  expect((await cloud.converge()).stdout).toContain('MODULE_OVERRULED');
  expect(JSON.stringify(cloud.rows)).toContain('"protect":true');
});

it.each([
  [{}, true],
  [{ protect: false }, false],
])("warns of a module's protect: false where the caller has %o: %s", async (defaults, warns) => {
  const cloud = await openCaller([use('one')], { defaults }, { defaults: { protect: false } });
  expect((await cloud.plan()).stdout.includes('MODULE_OVERRULED')).toBe(warns);
});

it('links Yandex steps within their own use of a module', async () => {
  const cloud = await openCaller([]);
  const defaults = {
    stack: 'prod',
    settings: { folder_id: 'b1gexample0000000000' },
    identity: { project: 'acme', owner: 'ops' },
  };
  writeModule(cloud, { defaults, workflow: [LOOPED] }, 'playbook.yaml');
  const name = '{{ workload.id }}';
  const subnet = { name, zone_id: 'ru-central1-a', ipv4_cidr: '10.0.0.0/24', network_dependency: 'net' };
  writeModule(cloud, {
    workflow: [
      { step: 'net', action: 'yandex.vpc.network.ensure', input: { name } },
      { step: 'sub', action: 'yandex.vpc.subnet.ensure', logical_id: `old-${name}`, input: subnet },
    ],
  });
  const { plan } = await cloud.plan('--offline');
  expect(stepAt(plan, 'queue[dev]/net').urn).toMatch(/queue-dev-net$/);
  expect(stepAt(plan, 'queue[prod]/sub')).toMatchObject({
    depends_on: ['queue[prod]/net'],
    urn: expect.stringMatching(/old-prod$/),
  });

  writeModule(cloud, { workflow: [LOOPED] }, 'outer.yaml');
  const outer = { step: 'outer', use: './outer.yaml', logical_id: 'former' };
  writeModule(cloud, { defaults, workflow: [outer] }, 'playbook.yaml');
  const nested = (await cloud.plan('--offline')).plan;
  expect(stepAt(nested, 'outer/queue[dev]/net').urn).toMatch(/\/former-queue-dev-net$/);
  expect(stepAt(nested, 'outer/queue[dev]/sub').urn).toMatch(/\/old-dev$/);
  writeModule(cloud, { defaults, workflow: [{ ...LOOPED, logical_id: 'same' }] }, 'playbook.yaml');
  expect((await cloud.run(['plan', 'playbook.yaml', '--offline'])).stderr).toMatch(/same-net.*beside `use`/s);
});

it('destroys a grant that was named by a result, after its step has moved', async () => {
  const workflow = [
    google('sink', 'logging.sinks.ensure', {
      name: `${PROJECT}/sinks/audit`,
      destination: 'storage.googleapis.com/audit',
    }),
    grant('writer', {
      project_id: 'acme-logs',
      role: 'roles/browser',
      member: '{{ steps.sink.resource.writerIdentity }}',
    }),
  ];
  const cloud = await openCaller(workflow, {}, { workflow, outputs: {} });
  await cloud.applied();
  writeCaller(cloud, [use('one')]);
  expect(await planned(cloud, 'change', '--prune')).toEqual({ 'one/sink': 'none', 'one/writer': 'none' });
  const { digest } = await cloud.json('destroy', 'playbook.yaml');
  expectExit(await cloud.run(['destroy', 'playbook.yaml', '--confirm', digest]), 0);
  expect(cloud.membersOf(PROJECT, 'roles/browser')).toEqual([]);
});

it('runs the first module of docs/guides/modules.md in three commands', async () => {
  const cloud = await openCaller([]);
  const page = readFileSync(new URL('../../../docs/guides/modules.md', import.meta.url), 'utf8');
  for (const [, file = '', text = ''] of page.matchAll(/```yaml\n# (\S+)\n(.*?)```/gs)) cloud.writeText(file, text);
  const { plan } = await cloud.planOf('shop.yaml', '--emulator');
  expectExit(await cloud.run(['apply', 'shop.yaml', '--emulator', '--confirm', String(plan.digest)]), 0);
  const { stdout } = await cloud.run(['output', 'shop.yaml', 'orders', '--emulator']);
  expect(stdout).toBe('projects/acme-shop/topics/orders-prod\n');
  expectExit(await cloud.run(['fmt', '--check', 'shop.yaml', 'modules/queue.yaml']), 0);
});

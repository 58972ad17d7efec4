import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { codesOf, expectExit } from '../../support/cloud/google.ts';
import { errorsIn, evaluate } from '../../support/scenes/language.ts';
import { LOOPED, openCaller, planned, QUEUE, TEXT, topic, use, writeCaller, writeModule } from './support/modules.ts';

const RULES = {
  type: 'array',
  items: { type: 'object', properties: { port: { type: 'integer' }, how: { ...TEXT, default: 'tcp' } } },
};

it.each([
  [TEXT, undefined, 'needs the input "size"'],
  [TEXT, [1], 'must be a string, not a list'],
  [{ ...TEXT, enum: ['small', 'big'] }, 'smal', 'one of small, big'],
  [{ type: 'integer' }, 1.5, 'an integer'],
  [{ type: 'number', minimum: 1 }, 0, 'at least 1'],
  [{ type: 'number', maximum: 1 }, 2, 'at most 1'],
  [{ type: 'boolean' }, 'yes', 'a boolean'],
  [RULES, [{}], '"size[0].port" of ./queue.yaml is required'],
  [RULES, [{ port: 1, hwo: 'udp' }], 'did you mean "how"'],
  [RULES, [{ prot: 1 }], 'did you mean "port"'],
  [undefined, 1, 'has no input "size"'],
])("refuses for %j the value %j, once and at the caller's line", async (spec, size, message) => {
  const cloud = await openCaller([use('one', { id: 'one', size })], {}, { inputs: { ...QUEUE.inputs, size: spec } });
  const errors = await errorsIn(cloud);
  expect(errors).toMatch(/^playbook\.yaml:\d+:\d+ .*$/);
  expect(errors).toContain(message);
});

it('gives one error for a misspelt required input, and two if the names are not alike', async () => {
  const inputs = { ...QUEUE.inputs, size: TEXT };
  const misspelt = await errorsIn(await openCaller([use('one', { id: 'one', sise: 'big' })], {}, { inputs }));
  expect(misspelt).toMatch(/^playbook\.yaml:\d+:\d+ .*has no input "sise".*did you mean "size".*$/);
  const other = await errorsIn(await openCaller([use('one', { id: 'one', colour: 'red' })], {}, { inputs }));
  expect(other.split('\n')).toHaveLength(2);
});

it('checks the inputs of a playbook that is run directly', async () => {
  const inputs = {
    id: TEXT,
    copy: { ...TEXT, default: '{{ workload.id }}!' },
    rules: { ...RULES, default: [{ port: 1 }] },
  };
  const cloud = await openCaller([topic('one', 'one')], { inputs });
  expect(await errorsIn(cloud)).toContain('needs the input "id"');
  expect(await errorsIn(cloud, '--set', 'id=a', '--set', 'cpoy=b')).toContain('did you mean "copy"');
  expect(await evaluate(cloud, 'workload', '--set', 'id=7')).toMatchObject({
    id: '7',
    copy: '7!',
    rules: [{ port: 1, how: 'tcp' }],
  });
});

it('refuses a key that a playbook without inputs never mentions', async () => {
  const cloud = await openCaller([topic('one', "{{ workload.id | default('one') }}")]);
  expect(codesOf((await cloud.plan('--set', 'id=two')).plan.diagnostics)).not.toContain('UNUSED_VARIABLE');
  expect(await errorsIn(cloud, '--set', 'name=two')).toContain('never mentions workload.name');
});

it('takes `with` from one template, and a default for an omitted input', async () => {
  const cloud = await openCaller([use('one', "{{ {'id': 'one'} }}"), use('two', { id: 'two', note: '{{ omit }}' })]);
  const dead = { labels: { note: 'none' } };
  expect(await planned(cloud, 'input')).toMatchObject({ 'one/dead': dead, 'two/dead': dead });
});

it.each([
  [{ defaults: { stack: 'other' } }, "can't set `stack`"],
  [{ defaults: { prune: true } }, "can't set `prune`"],
  [{ defaults: { auth: 'admin' } }, "can't set `auth`"],
  [{ workflow: [{ ...topic('topic', 'one'), endpoint: 'http://127.0.0.1' }] }, "can't set `endpoint`"],
  [{ defaults: { guard: { require_org: '999' } } }, 'GUARD_CONTRADICTION'],
  [{ outputs: { x: '{{ env.HOME }}' } }, "can't read `env`"],
  [{ outputs: { x: '{{ steps.outer.resource.name }}' } }, 'no step "outer"'],
  [{ outputs: { x: '{{ workload.private }}' } }, 'no "private"'],
  [{ outputs: { x: '{{ inputs.id }}' } }, 'write workload.id'],
  [{ outputs: { x: '{{ iter.tier }}' } }, 'through `with`'],
  [{ outputs: { x: "{{ 'docker ps --format {{.Names}}' | render({}) }}" } }, "write {{ '{{' }}"],
  [{ workflow: [{ ...topic('topic', ''), input: { name: 'nonsense' } }] }, 'nonsense'],
  [{ workflow: [use('again')] }, 'circle: queue.yaml -> queue.yaml'],
  [{ inputs: { id: { type: 'text' } } }, 'inputs.id.type'],
  [{ inputs: { id: { ...TEXT, maximum: 2 } } }, '`maximum` does not apply to a string'],
  [
    { inputs: { id: { type: 'array', items: { type: 'object', items: TEXT } } } },
    '`items` does not apply to an object',
  ],
  [{ files: { script: '../start.sh' } }, "outside the module's folder"],
])('refuses a module with %j, at its line and the line that used it', async (module, message) => {
  const caller = { workload: { private: 1 }, defaults: { guard: { require_org: '123456789012' } } };
  const cloud = await openCaller([use('one'), topic('outer', 'outer')], caller, module);
  const errors = await errorsIn(cloud);
  expect(errors).toContain(message);
  expect(errors).toMatch(/^queue\.yaml:\d+.* used at playbook\.yaml:6:10/);
});

it('refuses an input that needs itself, and an address that a step spells out', async () => {
  const cloud = await openCaller(
    [use('one', { id: '{{ steps.one.outputs.id }}' })],
    {},
    { outputs: { id: '{{ workload.id }}' } },
  );
  expect(await errorsIn(cloud)).toContain('in a circle');
  writeCaller(cloud, [use('one'), topic('one/topic', 'other')]);
  expect(await errorsIn(cloud)).toContain('Two steps have the address "one/topic"');
});

it('nests 16 deep and no deeper', async () => {
  const using = (level: number) => [{ step: 'm', use: `./m${level}.yaml` }];
  const cloud = await openCaller(using(16));
  writeModule(cloud, { workflow: [topic('topic', 'deep')] }, 'm1.yaml');
  for (let level = 2; level <= 17; level += 1) writeModule(cloud, { workflow: using(level - 1) }, `m${level}.yaml`);
  expect(await planned(cloud, 'change')).toEqual({ [`${'m/'.repeat(16)}topic`]: 'create' });
  writeCaller(cloud, using(17));
  expect(await errorsIn(cloud)).toContain('more than 16 deep');
});

it.each([
  ['../queue.yaml', [], 3],
  ['../queue.yaml', ['--allow-path', '.'], 0],
  ['./link.yaml', [], 3],
  ['@acme/modules/queue.yaml', [], 0],
  ['@acme/modules/queue.yaml', ['--untrusted'], 3],
  ['@acme/modules/queue.yaml', ['--untrusted', '--allow-path', 'node_modules'], 0],
  ['@acme/modules/../../../queue.yaml', [], 3],
  ['near/queue.yaml', ['--untrusted'], 0],
  ['infra/nothing', [], 3],
])('answers use: %s with %j by exit %i', async (path, flags, code) => {
  const cloud = await openCaller([]);
  writeModule(cloud, { workflow: [use('one', undefined, { use: path })] }, 'app/main.yaml');
  for (const home of ['node_modules/@acme/modules', 'app/node_modules/near'])
    writeModule(cloud, QUEUE, `${home}/queue.yaml`);
  symlinkSync('../queue.yaml', join(cloud.folder, 'app/link.yaml'));
  expectExit(await cloud.run(['plan', 'app/main.yaml', '--offline', ...flags]), code);
});

it.each([
  [{ when: "{{ iter.tier == 'dev' }}" }, /decided once for the whole step.* filter the loop's list/],
  [{ depends_on: ['one[{{ iter.tier }}]'] }, /depends_on takes no template/],
  [{ logical_id: ['old'] }, /logical_id must be a string/],
])('says what to write instead of %j on a loop of uses', async (keys, message) => {
  expect(await errorsIn(await openCaller([use('one'), { ...LOOPED, ...keys }]))).toMatch(message);
});

it("asks for quotes around a package's scope", async () => {
  const cloud = await openCaller([use('one')]);
  cloud.writeText('playbook.yaml', cloud.readText('playbook.yaml').replace('./', '@acme/modules/'));
  expect(await errorsIn(cloud)).toContain('put the value in quotes');
});

it("refuses a budget without its billing account, once and at the caller's line", async () => {
  const given = { project: 'acme-dev', budget: 300 };
  const cloud = await openCaller([{ step: 'project', use: 'infra/project', with: given }]);
  expect(await errorsIn(cloud)).toMatch(
    /^playbook\.yaml:\d+:\d+ MISSING_KEY.*needs the input "billing_account", because "budget" is set.*$/,
  );
});

it.each([
  [{ ...TEXT, default: null, requires: ['ide'] }, 'did you mean "id"'],
  [{ type: 'array', default: [], items: { ...TEXT, requires: ['id'] } }, 'only to a whole input'],
])('refuses the declaration %j', async (size, message) => {
  expect(await errorsIn(await openCaller([use('one')], {}, { inputs: { ...QUEUE.inputs, size } }))).toContain(message);
});

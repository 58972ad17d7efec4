import { expect, it } from 'vitest';
import type { ApplyDocument } from '../../support/cloud/contract.ts';
import { type Cloud, expectExit, stepAt } from '../../support/cloud/google.ts';
import { google, type Step } from '../../support/cloud/playbooks.ts';
import { PROJECT } from '../../support/cloud/resources.ts';
import { openWatched, service } from '../../support/scenes/secrets.ts';
import { openCaller, planned, TEXT, topic, use, writeCaller, writeModule } from './support/modules.ts';

const LABELS = { off: 'false', on: 'true', yes: 'yes', port: '8080', agent: '007', long: '12345678901234567890' };
const FLAGS = topic('flags', 'flags', LABELS);
const READ = { step: 'flags', action: 'google.pubsub.topics.describe', input: { name: `${PROJECT}/topics/flags` } };
const label = (name: string) => `steps.flags.resource.labels.${name}`;
const AS_JSON = "{{ workload.given | tojson | replace('\"', 'q') | replace('[', '') | replace(']', '') }}";

/** The module's topic has the label `seen`. The caller creates the topic `flags` in the same apply. */
function open(spec: object, given: unknown, seen = AS_JSON): Promise<Cloud> {
  const module = { inputs: { given: spec }, workflow: [topic('topic', 'orders', { seen })], outputs: {} };
  return openCaller([FLAGS, use('part', { given })], {}, module);
}

/** The same with the topic `flags` there already, and only read. */
async function openWithRead(spec: object, given: unknown, seen = AS_JSON): Promise<Cloud> {
  const cloud = await open(spec, given, seen);
  await cloud.applied('--target', 'flags');
  writeCaller(cloud, [READ, use('part', { given })], { defaults: { prune: false } });
  return cloud;
}

async function outcome(cloud: Cloud) {
  const ended = await cloud.converge();
  const { desired, diagnostics } = stepAt(ended.report, 'part/topic');
  return {
    code: ended.code,
    seen: (desired as { labels?: { seen?: unknown } } | null)?.labels?.seen,
    said: diagnostics.map(({ severity, code, detail }) => `${severity} ${code}: ${detail}`),
  };
}

it.each([
  [{ type: 'boolean' }, `{{ ${label('off')} }}`, 'false'],
  [{ type: 'boolean' }, `{{ ${label('on')} | lower }}`, 'true'],
  [{ type: 'integer' }, `{{ ${label('port')} }}`, '8080'],
  [TEXT, `{{ ${label('port')} | int }}`, 'q8080q'],
  [{ ...TEXT, default: 'usual' }, `{{ ${label('lacking')} | default(none) }}`, 'qusualq'],
  [{ ...TEXT, default: 'usual' }, `{{ ${label('lacking')} | default(omit) }}`, 'qusualq'],
  [{ ...TEXT, default: '{{ infra.stack }}' }, `{{ ${label('lacking')} | default(none) }}`, 'qprodq'],
  [{ ...TEXT, default: null }, `{{ ${label('lacking')} | default(none) }}`, 'null'],
  [{ type: 'array', items: { type: 'boolean' } }, [`{{ ${label('off')} }}`], 'false'],
  [{ type: 'array', items: { type: 'integer' } }, `{{ ${label('port')} | split(',') }}`, '8080'],
])('the input %j takes %j as %s, and the next plan is clean', async (spec, given, seen) => {
  const cloud = await open(spec, given);
  expect(await outcome(cloud)).toEqual({ code: 0, seen, said: [] });
  expect(Object.values(await planned(cloud, 'change'))).toEqual(['none', 'none']);
});

it('the string "false" from a read counts as false', async () => {
  const seen = "{{ 'everyone' if workload.given else 'staff' }}";
  const cloud = await openWithRead({ type: 'boolean' }, `{{ ${label('off')} }}`, seen);
  expect(await outcome(cloud)).toEqual({ code: 0, seen: 'staff', said: [] });
});

const NO_BOOLEAN = `error INVALID_VALUE: The input "given" of ./queue.yaml must be a boolean. Its value comes from flags.resource.labels.yes.`;

it.each([
  ['a read', openWithRead],
  ['a create', open],
])('any other string from %s stops each step that uses the boolean', async (_, opening) => {
  const cloud = await opening({ type: 'boolean' }, `{{ ${label('yes')} }}`);
  const { code, said } = await outcome(cloud);
  expect([code === 0, said]).toEqual([false, [NO_BOOLEAN]]);
  expect(cloud.emulator.requests.filter(({ method, path }) => method === 'PUT' && path.includes('orders'))).toEqual([]);
});

it.each([
  [{ type: 'integer' }, `{{ ${label('agent')} }}`, 'q007q', 'must be an integer'],
  [{ type: 'integer' }, `{{ ${label('long')} }}`, `q${LABELS.long}q`, 'must be an integer'],
  [{ type: 'integer', maximum: 1000 }, `{{ ${label('port')} }}`, '8080', 'must be at most 1000'],
  [{ ...TEXT, enum: ['a', 'b'] }, `x-{{ ${label('yes')} }}`, 'qx-yesq', 'must be one of a, b'],
  [TEXT, `{{ ${label('lacking')} | default(none) }}`, 'null', 'must be a string'],
])('the input %j passes %j on as %s, with a warning', async (spec, given, seen, problem) => {
  const said = [expect.stringContaining(`warning INVALID_VALUE: The input "given" of ./queue.yaml ${problem}. Its`)];
  expect(await outcome(await open(spec, given))).toEqual({ code: 0, seen, said });
  expect(await outcome(await openWithRead(spec, given))).toEqual({ code: 0, seen, said });
});

it("an object gets its properties' defaults, and keeps the keys that are not declared", async () => {
  const properties = { off: { type: 'boolean' }, tier: { ...TEXT, default: 'small' } };
  const seen = "{{ workload.given.tier }}-{{ 'a' if workload.given.off else 'b' }}-{{ workload.given.port }}";
  expect(await outcome(await open({ type: 'object', properties }, '{{ steps.flags.resource.labels }}', seen))).toEqual({
    code: 0,
    seen: 'small-b-8080',
    said: [expect.stringMatching(/^warning .* does not declare /)],
  });
});

it('a loop over a waiting map gets its conversions and defaults', async () => {
  const properties = { first: { type: 'boolean' }, second: { type: 'boolean', default: true } };
  const seen = "{{ 'open' if item.value else 'closed' }}";
  const workflow = [{ ...topic('topic', '{{ item.key }}', { seen }), loop: '{{ workload.given }}' }];
  const given = `{{ {'first': ${label('off')} | lower} }}`;
  const module = { inputs: { given: { type: 'object', properties } }, workflow, outputs: {} };
  const report = await (await openCaller([FLAGS, use('part', { given })], {}, module)).applied();
  expect(['first', 'second'].map((key) => stepAt(report, `part/topic[${key}]`).desired)).toMatchObject([
    { labels: { seen: 'closed' } },
    { labels: { seen: 'open' } },
  ]);
});

it('each of two nested modules converts for itself, and the caller keeps the result as it is', async () => {
  const cloud = await open(TEXT, null);
  const given = `{{ ${label('port')} }}`;
  writeCaller(cloud, [FLAGS, { ...use('part', { given }), use: './outer.yaml' }, topic('own', 'own', { seen: given })]);
  const workflow = [use('inner', { given: '{{ workload.given }}' }), topic('topic', 'outer', { seen: AS_JSON })];
  writeModule(cloud, { inputs: { given: { type: 'integer' } }, workflow }, 'outer.yaml');
  const report = await cloud.applied();
  expect(['part/inner/topic', 'part/topic', 'own'].map((address) => stepAt(report, address).desired)).toMatchObject(
    ['q8080q', '8080', '8080'].map((seen) => ({ labels: { seen } })),
  );
});

it('a result that names the resource is checked too', async () => {
  const cloud = await openWithRead({ type: 'boolean' }, `{{ ${label('yes')} }}`);
  const workflow = [topic('topic', "{{ 'open' if workload.given else 'closed' }}")];
  writeModule(cloud, { inputs: { given: { type: 'boolean' } }, workflow });
  const { code, stdout } = await cloud.run(['plan', 'playbook.yaml']);
  expect([code === 0, stdout.includes('topics/open')]).toEqual([false, false]);
  writeCaller(cloud, [READ, use('part', { given: `{{ ${label('off')} }}` })]);
  expect(await planned(cloud, 'urn')).toMatchObject({ 'part/topic': expect.stringMatching(/closed$/) });
});

it('a checked input keeps the digest that it has without a declaration', async () => {
  const workflow = [topic('topic', 'orders', { a: '{{ workload.plain }}', b: 'x-{{ workload.computed | upper }}' })];
  const given = { plain: `{{ ${label('yes')} }}`, computed: `{{ ${label('yes')} | lower }}` };
  const module = { inputs: { plain: TEXT, computed: TEXT }, workflow, outputs: {} };
  const cloud = await openCaller([FLAGS, use('part', given)], {}, module);
  const checked = await cloud.plan();
  expectExit(checked, 0);
  writeModule(cloud, { workload: { plain: '', computed: '' }, workflow });
  expect((await cloud.plan()).plan.digest).toBe(checked.plan.digest);
});

/** Applies a module whose step `user` gives a service the variable `SEEN`. `inner` is a module that it may use. */
async function inSecret(spec: object, given: string, user: Step, inner: object = TEXT) {
  const { cloud, run, plan, liveVariables } = await openWatched();
  const project = google('project', 'cloudresourcemanager.projects.describe', {
    project_id: PROJECT.replace('projects/', ''),
  });
  writeModule(cloud, { inputs: { given: spec }, workflow: [user] });
  writeModule(cloud, { inputs: { word: { ...inner, secret: true } }, workflow: [USES_WORD] }, 'inner.yaml');
  writeCaller(cloud, [FLAGS, project, use('part', { given })]);
  const { digest } = await plan();
  const { code, stdout } = await run('apply', 'playbook.yaml', '--confirm', digest, '--format', 'json');
  const report: ApplyDocument = JSON.parse(stdout);
  const said = report.steps.flatMap(({ diagnostics }) => diagnostics).filter(({ severity }) => severity !== 'note');
  return {
    seen: code === 0 ? (await liveVariables())['SEEN'] : null,
    said: said.map(({ severity, code, detail }) => `${severity} ${code}: ${detail}`),
  };
}

const USES_WORD = service({ SEEN: 'is-{{ workload.word }}' });
const CHOICE = "'everyone' if workload.given else 'staff'";
const passing = (word: string) => ({ ...use('inner', { word }), use: './inner.yaml' });

it.each([
  ['the filter `secret`', service({ SEEN: `is-{{ (${CHOICE}) | secret }}` })],
  ["another module's secret input", passing(`{{ ${CHOICE} }}`)],
])('a boolean is converted and checked on its way through %s', async (_, user) => {
  const played = (name: string) => inSecret({ type: 'boolean' }, `{{ ${label(name)} }}`, user);
  expect(await played('off')).toEqual({ seen: 'is-staff', said: [] });
  expect(await played('yes')).toEqual({ seen: null, said: [NO_BOOLEAN] });
});

it('a secret input is checked once, with its own default', async () => {
  const user = service({ SEEN: 'is-{{ workload.given }}' });
  const boolean = await inSecret({ type: 'boolean', secret: true }, `{{ ${label('yes')} }}`, user);
  expect(boolean).toEqual({ seen: null, said: [NO_BOOLEAN] });
  const spec = { ...TEXT, secret: true, default: 'usual' };
  const lacking = await inSecret(spec, `{{ ${label('lacking')} | default(none) }}`, user);
  expect(lacking).toEqual({ seen: 'is-usual', said: [] });
});

it("an input keeps its conversion in another module's secret input", async () => {
  const word = passing('{{ workload.given }}');
  const found = await inSecret({ type: 'boolean' }, `{{ ${label('off')} }}`, word);
  expect(found.said).toEqual([expect.stringContaining('must be a string')]);
});

it.each(['{{ workload.given | secret }}', "{{ 'word' | secret }}-{{ workload.given }}"])(
  "a project's number passes through an integer input into the secret %s",
  async (text) => {
    const number = '{{ steps.project.resource.projectNumber }}';
    const found = await inSecret({ type: 'integer' }, number, service({ SEEN: `is-${text}` }));
    expect(found).toEqual({ seen: expect.stringMatching(/-\d{6,}$/), said: [] });
  },
);

it("a plan's text shows a new Yandex resource's name also through an input", async () => {
  const cloud = await open(TEXT, null, 'in-{{ workload.given }}');
  const network = {
    step: 'net',
    action: 'yandex.vpc.network.ensure',
    auth: { type: 'yc_profile' },
    settings: { folder_id: 'b1gexamplefolder0001' },
    identity: { project: 'acme', owner: 'platform' },
    input: { name: 'shop' },
  };
  writeCaller(cloud, [network as Step, use('part', { given: '{{ steps.net.resource.name }}' })]);
  const { stdout, stderr } = await cloud.run(['plan', 'playbook.yaml', '--offline']);
  expect(stdout + stderr).toContain('in-shop');
});

it("the apply's report has the warning that its plan could not give", async () => {
  const cloud = await open({ type: 'integer' }, `{{ ${label('agent')} }}`);
  const { digest } = (await cloud.plan()).plan;
  const { stdout } = await cloud.run(['apply', 'playbook.yaml', '--confirm', digest ?? '']);
  expect(stdout).toContain('must be an integer');
});

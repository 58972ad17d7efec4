// An edit for one stack changes no other stack's plan.
import { expect, it } from 'vitest';
import { type Cloud, expectExit, ORG, openCloudInside } from '../../support/cloud/google.ts';

const PROJECT = { projectId: 'acme-shop', parent: ORG };
const TWO = 'playbooks: [shop.yaml]\nstacks: { dev: { workload: [dev.yaml] }, prod: { workload: [prod.yaml] } }';
const APART =
  'stacks: { dev: { playbooks: [shop.yaml], workload: [dev.yaml] }, prod: { playbooks: [live/prod.yaml], workload: [prod.yaml] } }';
const VARIABLE = '"{{ workload.keep }}"';

function topic(keep: string): string {
  const name = 'name: "projects/acme-shop/topics/{{ workload.name }}"';
  return `{ step: topic, action: google.pubsub.topics.ensure, input: { ${name}, messageRetentionDuration: ${keep} } }`;
}

/** `DEFAULTS` stands for the defaults that lead to the test's cloud. */
function book(step: string, top = ''): string {
  return `apiVersion: infra/v1\nmetadata: { name: shop }\ndefaults: { DEFAULTS }\n${top}\nworkflow: [${step}]\n`;
}

const MODULE = `apiVersion: infra/v1\nmetadata: { name: m }\ninputs: { name: { type: string } }\nworkflow: [${topic('86400s')}]\n`;
const use = (path: string) => `{ step: m, use: ${path}, with: { name: "{{ workload.name }}" } }`;

type Files = Readonly<Record<string, string>>;

/** Applies the run, lets its topic drift, and confirms `adopt --write`. */
async function accepted(files: Files, ...run: string[]) {
  const cloud: Cloud = await openCloudInside({ seed: { projects: [PROJECT] } });
  const all = Object.entries({ 'dev.yaml': 'name: dev', 'prod.yaml': 'name: prod', ...files });
  const defaults = JSON.stringify(cloud.defaults).slice(1, -1);
  for (const [path, text] of all) cloud.writeText(path, text.replace('DEFAULTS', defaults));
  const jsonOfRun = async (...argv: string[]) =>
    JSON.parse((await cloud.run([...argv, ...run, '--format=json'])).stdout);
  expectExit(await cloud.run(['apply', ...run, '--confirm', (await jsonOfRun('plan')).digest]), 0);
  const change = { topic: { messageRetentionDuration: '600s' }, updateMask: 'messageRetentionDuration' };
  await cloud.outOfBand('PATCH', '/v1/projects/acme-shop/topics/dev', change);
  const review = (await cloud.run(['adopt', '--write', ...run])).stdout;
  const { write } = await jsonOfRun('adopt', '--write', '--confirm', (await jsonOfRun('adopt', '--write')).digest);
  return {
    review,
    values: write.values,
    edited: all.flatMap(([path]) => (cloud.readText(path).includes('600s') ? path : [])),
  };
}

it.each<[string, Files, readonly string[]]>([
  ['a literal of a shared playbook', { 'infra.yaml': TWO, 'shop.yaml': book(topic('86400s')) }, ['prod']],
  [
    "a shared playbook's default, if the stack has no workload file of its own",
    {
      'infra.yaml': TWO.replace('[prod.yaml]', '[dev.yaml, prod.yaml]'),
      'shop.yaml': book(topic(VARIABLE), 'workload: { keep: 86400s }'),
    },
    ['prod'],
  ],
  [
    'a literal of a shared module',
    {
      'infra.yaml': APART.replace('live/prod', 'live'),
      'shop.yaml': book(use('./m.yaml')),
      'live.yaml': book(use('./m.yaml')),
      'm.yaml': MODULE,
    },
    ['prod'],
  ],
  [
    'a workload file that is data of another stack',
    {
      'infra.yaml': APART.replace('live/prod', 'live'),
      'shop.yaml': book(topic(VARIABLE)),
      'live.yaml': book(topic('"{{ data.dev.keep }}"'), 'data: { dev: dev.yaml }'),
      'dev.yaml': 'name: dev\nkeep: 86400s',
    },
    ['prod'],
  ],
  [
    'a value that decides whether a step of another stack runs',
    {
      'infra.yaml': APART.replace('[prod.yaml]', '[dev.yaml, prod.yaml]'),
      'shop.yaml': book(topic(VARIABLE)),
      'live/prod.yaml': book(topic('900s').replace('action:', `when: "{{ workload.keep == '86400s' }}", action:`)),
      'dev.yaml': 'name: dev\nkeep: 86400s',
    },
    ['prod'],
  ],
  [
    'a playbook of a pattern, which needs a --set',
    {
      'infra.yaml': TWO.replace('stacks: {', 'stacks: { "pr-*": { ephemeral: true },'),
      'shop.yaml': book(topic('86400s')),
    },
    ['prod', 'pr-*'],
  ],
])('leaves alone %s, and names the stack', async (_, files, stacks) => {
  const { review, values, edited } = await accepted(files, '--stack=dev');
  expect(values).toMatchObject([{ left_alone: 'shared', shared_with: stacks }]);
  expect(review).toContain(`${stacks.join(', ')} read`);
  expect(edited).toEqual([]);
});

it("a preview shares its workload file with its pattern's other stacks", async () => {
  const config = 'playbooks: [shop.yaml]\nstacks: { "pr-*": { workload: [dev.yaml] } }';
  const files = { 'infra.yaml': config, 'shop.yaml': book(topic(VARIABLE)), 'dev.yaml': 'name: dev\nkeep: 86400s' };
  expect(await accepted(files, '--stack=pr-1')).toMatchObject({ values: [{ shared_with: ['pr-*'] }], edited: [] });
});

it('knows a shared playbook under another path', async () => {
  const files = { 'infra.yaml': TWO, 'shop.yaml': book(topic('86400s')) };
  expect(await accepted(files, './live/../shop.yaml', '--stack=dev')).toMatchObject({
    values: [{ shared_with: ['prod'] }],
    edited: [],
  });
});

it('knows the stacks that the playbooks of infra.yaml name themselves', async () => {
  const own = (name: string) =>
    book(use('./m.yaml'), `workload: { name: ${name} }`).replace('DEFAULTS', `stack: ${name}, DEFAULTS`);
  const files = {
    'infra.yaml': 'playbooks: [a.yaml, b.yaml]',
    'a.yaml': own('dev'),
    'b.yaml': own('prod').replace('shop', 'live'),
    'm.yaml': MODULE,
  };
  expect(await accepted(files, 'a.yaml')).toMatchObject({ values: [{ shared_with: ['prod'] }], edited: [] });
});

it.each<[string, Files, string]>([
  ["the stack's own workload file", { 'dev.yaml': 'name: dev\nkeep: 86400s' }, 'dev.yaml'],
  ['a default that the other stack overrides', { 'prod.yaml': 'name: prod\nkeep: 900s' }, 'shop.yaml'],
  ["the stack's own workload file for a default that both read", {}, 'dev.yaml'],
  [
    "the stack's own workload file for a shared one, which the other stack reads behind a filter",
    {
      'infra.yaml': APART.replaceAll('workload: [', 'workload: [all.yaml, '),
      'live/prod.yaml': book(topic('"{{ workload.keep | lower }}"')),
      'all.yaml': 'keep: 86400s',
    },
    'dev.yaml',
  ],
  [
    "the stack's own workload file for a default that a stack which can't be loaded may read",
    { 'infra.yaml': TWO.replace('stacks: {', 'stacks: { "pr-*": { ephemeral: true },') },
    'dev.yaml',
  ],
])('edits %s', async (_, files, path) => {
  const shared = { 'infra.yaml': TWO, 'shop.yaml': book(topic(VARIABLE), 'workload: { keep: 86400s }') };
  expect(await accepted({ ...shared, ...files }, '--stack=dev')).toMatchObject({
    values: [{ left_alone: null, shared_with: [] }],
    edited: [path],
  });
});

// Which stacks `--changed-from` selects. No cloud runs here: the selection is offline.
import {
  appendFileSync,
  chmodSync,
  cpSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { filesSelecting } from '../../../../src/core/documents/stack-selection.ts';
import { sha256Hex } from '../../../../src/core/values/value.ts';
import { edit } from '../../../support/ci/repository.ts';
import { infraInside } from '../../../support/program/cli-host.ts';
import { casesOf } from '../../../support/soak.ts';
import { issue } from '../../../support/yandex-services/certificates.ts';
import {
  checkOut,
  type Files,
  google,
  head,
  moduleOf,
  object,
  reasons,
  repository,
  select,
  topic,
  write,
  yandex,
} from './support/checkouts.ts';

describe('a repository with every sort of input', () => {
  const [userData, compose] = [
    '#cloud-config\ntimezone: Europe/Moscow\n',
    'version: "3.7"\nservices:\n  app: { image: "nginx:1" }\n',
  ];
  const zip = 'PK\u0003\u0004 v1';
  const { chain, key } = issue('0a01');
  const machine = (data: string, more = '') => `workflow:
  - { step: net, action: yandex.vpc.network.ensure, input: { name: app } }
  - { step: sub, action: yandex.vpc.subnet.ensure, input: { name: app, ipv4_cidr: 10.3.0.0/24, network_dependency: net } }
  - { step: boot, action: yandex.compute.disk.ensure, input: { name: boot, size_gib: 30, image_family: container-optimized-image } }
  - step: machine
    action: yandex.compute.instance.ensure
    input: { name: app, cores: 2, memory_gib: 4, boot_disk_dependency: boot, subnet_dependency: sub, user_data_file: ${data}, user_data_sha256: ${sha256Hex(userData)}${more} }`;
  const fn = (step: string, source: string) =>
    `  - { step: ${step}, action: yandex.serverless.function.ensure, input: { name: ${step}, runtime: nodejs22, entrypoint: index.handler, ${source} } }`;

  /** The files that only this stack reads. */
  const OWN: Readonly<Record<string, Files>> = {
    org: { 'org.yaml': google('org', `workflow:\n${topic('org-v1')}\noutputs: { page: a.txt, team: team-v1 }`) },
    app: {
      'app/main.yaml': google(
        'main',
        `workflow:\n${object('page', 'name: "{{ needs.org.outputs.team }}", file: "{{ needs.org.outputs.page }}"')}`,
      ),
      'app/a.txt': 'v1',
      'app/second.yaml': google('second', `workflow:\n${topic('app-{{ workload.tier }}-{{ workload.size }}')}`),
      'envs/app.yaml': 'size: v1\n',
    },
    data: {
      'data.yaml': google(
        'data',
        `data: { teams: teams/*.yaml }\nfiles: { motd: motd.txt }\nworkflow:\n${topic('{{ iter.t.key }}-{{ iter.t.value.size }}', 'loop: { in: "{{ data.teams }}", iterator: t }, ')}\n${object('motd', 'name: motd, content: "{{ files.motd }}"')}`,
      ),
      'teams/red.yaml': 'size: v1\n',
      'teams/blue.yaml': 'size: v1\n',
      'motd.txt': 'v1',
    },
    site: {
      'site.yaml': google(
        'site',
        `filesets:\n  site: { folder: public, ignore_file: .siteignore }\n  names: { folder: names }\nworkflow:
${object('page', 'name: "{{ iter.f.key }}", file: "{{ iter.f.value }}"', 'loop: { in: "{{ filesets.site }}", iterator: f }, ')}
${object('name', 'name: "n/{{ iter.f.key }}", content: same', 'loop: { in: "{{ filesets.names }}", iterator: f }, ')}`,
      ),
      'public/index.html': 'v1',
      'public/css/main.css': 'v1',
      'public/.siteignore': 'draft-v1.html\n',
    },
    zip: {
      'zip.yaml': google(
        'zip',
        `filesets: { code: { folder: code } }\nworkflow:\n${object('all', 'name: a.zip, archive: "{{ filesets.code }}"')}\n${object('one', 'name: b.zip, archive: { run: run.sh }')}`,
      ),
      'code/index.js': 'v1',
      'code/lib/util.js': 'v1',
      'run.sh': 'v1',
    },
    modules: {
      'modules.yaml': google('modules', 'workflow:\n  - { step: outer, use: ./modules/outer.yaml }'),
      'modules/outer.yaml': `${moduleOf('outer')}  - { step: inner, use: ./inner/inner.yaml }\n`,
      'modules/inner/inner.yaml': `${head('inner')}data: { of: of.json }\nworkflow:\n${object('logo', 'name: "{{ data.of.name }}", file: logo.svg')}\n`,
      'modules/inner/of.json': '{ "name": "v1" }\n',
      'modules/inner/logo.svg': 'v1',
    },
    npm: {
      'npm.yaml': google(
        'npm',
        'workflow:\n  - { step: a, use: "@acme/queue/main.yaml" }\n  - { step: b, use: "linked/main.yaml" }',
      ),
      'package-lock.json': '{ "version": "v1" }\n',
      'packages/linked/main.yaml': `${head('linked')}data: { all: all/*.yaml }\nworkflow:\n${topic('linked-v1-{{ iter.t.key }}', 'loop: { in: "{{ data.all }}", iterator: t }, ')}\n`,
      'packages/linked/all/one.yaml': 'size: v1\n',
      'packages/linked/all/two.yaml': 'size: v1\n',
    },
    machine: {
      'yc/machine.yaml': yandex(
        'machine',
        machine('userdata.yml', `, docker_compose_file: compose.yml, docker_compose_sha256: ${sha256Hex(compose)}`),
      ),
      'yc/userdata.yml': userData,
      'yc/compose.yml': compose,
    },
    functions: {
      'yc/functions.yaml': yandex(
        'functions',
        `filesets: { code: { folder: hello } }\nworkflow:
${fn('packed', 'archive: "{{ filesets.code }}"')}
${fn('built', `source_path: built.zip, package_sha256: ${sha256Hex(zip)}`)}
  - { step: tls, action: yandex.certificatemanager.certificate.ensure, input: { name: tls, serial: "0a01", chain_file: chain.pem, key_file: key.pem } }`,
      ),
      'yc/hello/index.js': 'v1',
      'yc/built.zip': zip,
      'yc/chain.pem': chain,
      'yc/key.pem': key,
    },
  };
  const OTHERS = {
    'envs/prod.yaml': 'tier: v1\n',
    'README.md': 'v1',
    'app/b.txt': 'v1',
    'modules/unused.yaml': moduleOf('unused'),
    'names/one.txt': 'v1',
    'names/two.txt': 'v1',
    'public/draft-v1.html': 'v1',
  };
  const CONFIG = `exclusive: true
environments:
  prod: { stacks: [app, data], workload: [envs/prod.yaml] }
stacks:
  app: { playbooks: ["app/*.yaml"], workload: [envs/app.yaml], needs: [org] }
  machine: { playbooks: [yc/machine.yaml] }
  functions: { playbooks: [yc/functions.yaml] }
${['org', 'data', 'site', 'zip', 'modules', 'npm'].map((name) => `  ${name}: { playbooks: [${name}.yaml] }`).join('\n')}
`;
  const FILES: Files = Object.assign({}, OTHERS, ...Object.values(OWN));
  /** A new name in these places is read too. */
  const LISTED: Readonly<Record<string, RegExp>> = {
    app: /^app\/.*\.yaml$/,
    data: /^teams\//,
    site: /^(public\/(?!draft-v1.html$)|names\/)/,
    zip: /^code\//,
    npm: /^packages\/linked\/all\//,
    functions: /^yc\/hello\//,
  };
  const sibling = (path: string) => path.replace(/[^/]*?(\.\w+)$/, 'more$1');
  const EDITS: Readonly<Record<string, (path: string) => void>> = {
    edit: (path) => writeFileSync(path, `${readFileSync(path, 'utf8').replaceAll('v1', 'v2')}\n`),
    add: (path) => cpSync(path, sibling(path)),
    remove: (path) => rmSync(path),
    rename: (path) => renameSync(path, sibling(path)),
    chmod: (path) => chmodSync(path, 0o744),
  };

  function readersOf(path: string, how: string): readonly string[] {
    const touched = [...(how === 'add' ? [] : [path]), ...(['add', 'rename'].includes(how) ? [sibling(path)] : [])];
    const isOnlyContent = path.startsWith('names/') && ['edit', 'chmod'].includes(how);
    const direct = Object.entries(OWN).flatMap(([stack, own]) =>
      !isOnlyContent && touched.some((one) => one in own || LISTED[stack]?.test(one)) ? stack : [],
    );
    const shared = touched.includes('envs/prod.yaml') ? ['app', 'data'] : [];
    return [...new Set([...direct, ...shared, ...(direct.includes('org') ? ['app'] : [])])].sort();
  }

  function open(): string {
    const cwd = repository({ ...FILES, 'infra.yaml': CONFIG, 'node_modules/@acme/queue/main.yaml': moduleOf('queue') });
    symlinkSync('../packages/linked', join(cwd, 'node_modules/linked'));
    return cwd;
  }

  /** The steps of a stack's offline plan, or its errors. */
  async function planOf(cwd: string, stack: string): Promise<string> {
    const words = [
      'plan',
      '--stacks',
      stack === 'app' ? 'org,app' : stack,
      '--offline',
      '--no-save',
      '--format',
      'json',
    ];
    const { steps, diagnostics } = JSON.parse((await infraInside(words, { cwd })).stdout);
    return JSON.stringify(steps ?? { errors: diagnostics });
  }

  test('loads, and nothing is selected without an edit', async () => {
    const cwd = open();
    for (const stack of Object.keys(OWN)) expect(await planOf(cwd, stack)).toMatch(/^\[\{/);
    const { stacks } = await select(cwd);
    expect(stacks.filter(({ reason }) => reason !== null)).toEqual([]);
    for (const { name, files } of stacks) expect(files).toEqual(expect.arrayContaining(Object.keys(OWN[name] ?? {})));
    expect(stacks.find(({ name }) => name === 'org')).toMatchObject({ files: ['org.yaml'], neededBy: ['app'] });
    expect(stacks.find(({ name }) => name === 'app')).toMatchObject({
      environment: 'prod',
      sources: ['app/main.yaml', 'app/second.yaml', 'envs/prod.yaml', 'envs/app.yaml'],
    });
  });

  test('an edit of one file selects each stack whose offline plan changes, and only those that read it', async () => {
    const [unedited, before] = [open(), new Map<string, string>()];
    for (const stack of Object.keys(OWN)) before.set(stack, await planOf(unedited, stack));
    const edits = Object.keys(FILES).flatMap((path) => Object.keys(EDITS).map((how) => ({ path, how })));
    const size = casesOf(edits.length);
    const [cases = []] = await fc.sample(fc.shuffledSubarray(edits, { minLength: size, maxLength: size }), {
      numRuns: 1,
    });
    for (const { path, how } of cases) {
      const cwd = open();
      EDITS[how]?.(join(cwd, path));
      const selected = Object.keys(await reasons(cwd)).sort();
      const about = `${how} ${path}`;
      for (const stack of Object.keys(OWN).filter((one) => !selected.includes(one)))
        expect(await planOf(cwd, stack), `${stack} after ${about}`).toBe(before.get(stack));
      expect(selected, about).toEqual(readersOf(path, how));
    }
  }, 600_000);

  test.each([
    ['edit', 'yc/userdata.yml', { machine: 'changed yc/userdata.yml' }],
    ['chmod', 'run.sh', { zip: 'changed run.sh' }],
    ['add', 'names/one.txt', { site: 'added names/more.txt' }],
    ['edit', 'names/one.txt', {}],
    ['edit', 'package-lock.json', { npm: 'changed package-lock.json' }],
    ['remove', 'packages/linked/all/one.yaml', { npm: 'removed packages/linked/all/one.yaml' }],
    ['edit', 'org.yaml', { org: 'changed org.yaml', app: 'needs org' }],
    ['remove', 'motd.txt', { data: 'fails' }],
  ])('%s %s gives %j', async (how, path, expected) => {
    const cwd = open();
    EDITS[how]?.(join(cwd, path));
    expect(await reasons(cwd)).toEqual(expected);
  });

  test("a Yandex machine's files count while another stack's output keeps its name unknown", async () => {
    const cwd = repository({
      'infra.yaml':
        'exclusive: true\nstacks:\n  org: { playbooks: [org.yaml] }\n  app: { playbooks: [app.yaml], needs: [org] }\n',
      'org.yaml': yandex(
        'org',
        'workflow:\n  - { step: net, action: yandex.vpc.network.ensure, input: { name: org } }\noutputs: { id: "{{ steps.net.resource.id }}" }',
      ),
      'app.yaml': yandex('app', machine('userdata.yml').replace('app, cores', '"{{ needs.org.outputs.id }}", cores')),
      'userdata.yml': userData,
    });
    expect(await reasons(cwd)).toEqual({});
    appendFileSync(join(cwd, 'userdata.yml'), '# More.\n');
    expect(await reasons(cwd)).toEqual({ app: 'changed userdata.yml' });
  });
});

const TEAMS = {
  'infra.yaml': `exclusive: true
parallelism: 5
environments:
  dev: { stacks: ["dev-*"] }
  prod: { stacks: ["prod-*"], after: [dev] }
stacks:
  org: { playbooks: [org.yaml] }
  dev-net: { playbooks: [net.yaml], needs: [org] }
  dev-pay: { playbooks: [pay.yaml] }
  prod-cart: { playbooks: [cart.yaml], needs: [dev-net] }
  prod-pay: { playbooks: [pay.yaml] }
  "pr-*": { playbooks: [pay.yaml], ephemeral: true }
`,
  ...Object.fromEntries(
    ['org', 'net', 'cart', 'pay'].map((name) => [
      `${name}.yaml`,
      google(name, `workflow:\n${topic('{{ infra.stack }}')}`),
    ]),
  ),
  'policy.yaml': 'name: none\nresourceTypes: [google.pubsub.topics]\ncondition: "false"\nactionType: DENY\n',
  'values.yaml': 'tier: one\n',
  'ci.yml': 'jobs: {}\n',
  'vendor/infra.tgz': 'one',
};
const ALL = ['dev-net', 'dev-pay', 'org', 'prod-cart', 'prod-pay'];
const PROD_PAY = 'prod-pay: { playbooks: [pay.yaml]';

test.each([
  ['a comment and another layout', 'parallelism: 5', '# Five.\n"parallelism":   5', []],
  ['ignore', /^/, 'ignore: [{ urn: "google:*", reason: known }]\n', []],
  ['exempt', /^/, 'exempt: [{ policy: none, urn: "google:*", reason: known }]\n', []],
  ['allow_paths', /^/, 'allow_paths: [vendor]\n', []],
  ['requires', /^/, 'requires: ">=0.0.0-0"\n', []],
  ['policies', /^/, 'policies: [policy.yaml]\n', []],
  ["a stack's policies", PROD_PAY, `${PROD_PAY}, policies: [policy.yaml]`, []],
  ["an environment's policies", 'after: [dev]', 'after: [dev], policies: [policy.yaml]', []],
  ["an environment's after", ', after: [dev]', '', []],
  ["an environment's stacks", '["prod-*"]', '[prod-cart, prod-pay]', []],
  ['a preview', '"pr-*": { playbooks: [pay.yaml]', '"pr-*": { playbooks: [cart.yaml]', []],
  ['a new stack of an earlier environment', /$/, '  dev-new: { playbooks: [pay.yaml] }\n', ['dev-new']],
  ["a stack's guard", PROD_PAY, `${PROD_PAY}, guard: { require_org: "42" }`, ['prod-pay']],
  ["a stack's needs", PROD_PAY, `${PROD_PAY}, needs: [org]`, ['prod-pay']],
  ["an environment's name", '  prod: {', '  live: {', ['prod-cart', 'prod-pay']],
  ["an environment's guard", 'after: [dev]', 'after: [dev], guard: { require_org: "42" }', ['prod-cart', 'prod-pay']],
  ['a stack that leaves its environment', '["prod-*"]', '[prod-cart]', ['prod-pay']],
  ['the top level', 'parallelism: 5', 'parallelism: 6', ALL],
  ['defaults', /^/, 'defaults: { region: europe-west1 }\n', ALL],
])('in infra.yaml, %s selects only what it reaches', async (_, from, to, expected) => {
  const cwd = repository(TEAMS);
  edit(cwd, 'infra.yaml', from, to);
  expect(Object.keys(await reasons(cwd)).sort()).toEqual(expected);
  // The rules, which keep each stack in its environment, hide no such edit.
  expect(Object.keys(await reasons(cwd, { rulesFrom: '.infra-base/infra.yaml' })).sort()).toEqual(expected);
});

test("a policy's file selects nothing, but must be valid", async () => {
  const cwd = repository({ ...TEAMS, 'infra.yaml': `policies: [policy.yaml]\n${TEAMS['infra.yaml']}` });
  const rules = { rulesFrom: '.infra-base/infra.yaml' };
  edit(cwd, 'policy.yaml', '"false"', '"true"');
  expect(await reasons(cwd, rules)).toEqual({});
  edit(cwd, 'policy.yaml', '"true"', '"true &&"');
  await expect(select(cwd, rules)).rejects.toMatchObject({ diagnostics: [{ code: 'POLICY_INVALID' }] });
});

test.each(['ci.yml', 'vendor/infra.tgz'])('a changed %s selects all stacks', async (path) => {
  const cwd = repository(TEAMS);
  appendFileSync(join(cwd, path), '\n');
  expect(await reasons(cwd)).toEqual(Object.fromEntries(ALL.map((name) => [name, `changed ${path}`])));
});

test('the stacks that need a changed one are added across environments, and those that it needs are not', async () => {
  const cwd = repository(TEAMS);
  appendFileSync(join(cwd, 'net.yaml'), '# More.\n');
  expect(await reasons(cwd)).toEqual({ 'dev-net': 'changed net.yaml', 'prod-cart': 'needs dev-net' });
  checkOut(cwd);
  appendFileSync(join(cwd, 'org.yaml'), '# More.\n');
  const { stacks } = await select(cwd, { all: false, environments: ['prod'] });
  expect(stacks.filter(({ isOfJob }) => isOfJob)).toMatchObject([
    { name: 'prod-cart', reason: { kind: 'needs', stack: 'dev-net' } },
    { name: 'prod-pay', reason: null },
  ]);
});

describe('in doubt, a stack is selected', () => {
  test('if it loads in neither checkout', async () => {
    const cwd = repository({ ...TEAMS, 'pay.yaml': 'workflow: [' });
    expect(await reasons(cwd)).toEqual({ 'dev-pay': 'fails', 'prod-pay': 'fails' });
  });

  test('if only the job has built its folder', async () => {
    const cwd = repository({
      ...TEAMS,
      'cart.yaml': google('cart', `filesets: { site: { folder: dist } }\nworkflow:\n${topic('cart')}`),
    });
    write(cwd, { 'dist/index.html': 'built' });
    expect(await reasons(cwd)).toEqual({ 'prod-cart': 'base_fails' });
  });

  test.each([
    ['is missing', null],
    ['is not valid', 'stacks: ['],
  ])("if the base's infra.yaml %s", async (_, text) => {
    const cwd = repository(TEAMS);
    if (text === null) rmSync(join(cwd, '.infra-base/infra.yaml'));
    else write(cwd, { '.infra-base/infra.yaml': text });
    expect(await reasons(cwd)).toEqual(Object.fromEntries(ALL.map((name) => [name, 'base_fails'])));
  });

  const loop = 'loop: { in: "{{ needs[\'dev-net\'].outputs.names }}", iterator: n }, ';
  test.each([
    [
      'uploads a file',
      object('page', 'name: "{{ iter.n }}", file: values.yaml', loop),
      { 'prod-cart': 'files_unknown' },
    ],
    ['names no file, and then it is not', topic('{{ iter.n }}', loop), {}],
  ])('if a step that an unknown output decides %s', async (_, step, expected) => {
    const outputs = 'outputs: { names: "{{ steps.topic.resource.messageStoragePolicy.allowedPersistenceRegions }}" }';
    const net = google('net', `workflow:\n${topic('net')}\n${outputs}`);
    const cwd = repository({ ...TEAMS, 'net.yaml': net, 'cart.yaml': google('cart', `workflow:\n${step}`) });
    expect(await reasons(cwd)).toEqual(expected);
  });
});

test("a name that a needed stack's step declares leaves no doubt", async () => {
  const net = google('net', `workflow:\n${topic('net')}\noutputs: { name: "{{ steps.topic.resource.name }}" }`);
  const step = object('page', 'name: page, file: values.yaml', "when: \"{{ needs['dev-net'].outputs.name != '' }}\", ");
  const cwd = repository({ ...TEAMS, 'net.yaml': net, 'cart.yaml': google('cart', `workflow:\n${step}`) });
  expect(await reasons(cwd)).toEqual({});
  appendFileSync(join(cwd, 'values.yaml'), '# More.\n');
  expect(await reasons(cwd)).toEqual({ 'prod-cart': 'changed values.yaml' });
});

test.each([
  ['a file', 'net.yaml', /$/, '# More.\n', { kind: 'changed', path: 'net.yaml' }, true],
  ['a setting', 'infra.yaml', ', needs: [org]', '', { kind: 'settings', path: 'infra.yaml' }, true],
  ['the pipeline', 'ci.yml', '{}', '[]', null, true],
  ['a broken infra.yaml', 'infra.yaml', /$/, '[', { kind: 'tip_fails' }, false],
  ["another team's file", 'pay.yaml', /$/, '# More.\n', null, false],
])(
  'at the tip, %s is told, with the stacks that the later merge covers',
  async (_, path, from, to, atTip, isCoveredLater) => {
    const cwd = repository(TEAMS);
    checkOut(cwd, '.infra-latest');
    edit(cwd, join('.infra-latest', path), from, to);
    const { stacks } = await select(cwd, { tip: '.infra-latest' });
    expect(stacks.find(({ name }) => name === 'dev-net')).toMatchObject({ atTip, isCoveredLater });
    expect(stacks.find(({ name }) => name === 'prod-cart')).toMatchObject({ isCoveredLater });
  },
);

test.each([
  ['cart.yaml', 'net.yaml', { atTip: null, isCoveredLater: false }],
  ['ci.yml', 'net.yaml', { atTip: null, isCoveredLater: false }],
  ['org.yaml', 'net.yaml', { atTip: null, isCoveredLater: true }],
  ['cart.yaml', 'cart.yaml', { atTip: { path: 'cart.yaml' }, isCoveredLater: true }],
  ['cart.yaml', 'ci.yml', { atTip: null, isCoveredLater: true }],
  ['vendor/infra.tgz', 'ci.yml', { atTip: { path: 'ci.yml' }, isCoveredLater: true }],
])('a reader that is selected for %s, after a later merge of %s', async (own, later, expected) => {
  const cwd = repository(TEAMS);
  appendFileSync(join(cwd, own), '# More.\n');
  checkOut(cwd, '.infra-latest');
  appendFileSync(join(cwd, '.infra-latest', later), '# Later.\n');
  const { stacks } = await select(cwd, { tip: '.infra-latest' });
  expect(stacks.find(({ name }) => name === 'prod-cart')).toMatchObject({ ...expected, changedLater: { path: later } });
});

test('advice names no file of an unedited reader, and no variables in place of a playbook', async () => {
  const config = TEAMS['infra.yaml'].replace('["dev-*"]', '["dev-*"], workload: [values.yaml]');
  const cwd = repository({ ...TEAMS, 'infra.yaml': config });
  const stacks = ['dev-net', 'dev-pay', 'prod-cart', 'prod-pay'];
  expect(filesSelecting(await select(cwd), stacks)).toEqual(['net.yaml', 'pay.yaml']);
  expect(filesSelecting(await select(cwd), ['prod-cart'])).toEqual(['cart.yaml']);
  appendFileSync(join(cwd, 'values.yaml'), '# More.\n');
  expect(filesSelecting(await select(cwd), stacks)).toEqual(['values.yaml', 'pay.yaml']);
  appendFileSync(join(cwd, 'cart.yaml'), '# More.\n');
  expect(filesSelecting(await select(cwd), stacks)).toEqual(['values.yaml', 'cart.yaml', 'pay.yaml']);
});

test("a removed stack belongs to its environment's job, or else to every job", async () => {
  const cwd = repository({ ...TEAMS, 'infra.yaml': `${TEAMS['infra.yaml']}  sandbox: { playbooks: [pay.yaml] }\n` });
  edit(cwd, 'infra.yaml', /^ {2}(prod-pay|sandbox):.*\n/gm, '');
  const removedFor = async (environment: string) =>
    (await select(cwd, { all: false, environments: [environment] })).removed.toSorted();
  expect(await removedFor('prod')).toEqual(['prod-pay', 'sandbox']);
  expect(await removedFor('dev')).toEqual(['sandbox']);
});

test("a stack's first reader selects it, even a preview, and a second reader does not", async () => {
  const cwd = repository(TEAMS);
  edit(cwd, 'infra.yaml', 'ephemeral: true', 'ephemeral: true, needs: [dev-pay, org]');
  expect(await reasons(cwd)).toEqual({ 'dev-pay': 'first_reader pr-*' });
});

describe('a pull request repairs what two merges have broken', () => {
  const rules = { rulesFrom: '.infra-base/infra.yaml' };

  test.each([
    ['a need of a removed stack', PROD_PAY, `${PROD_PAY}, needs: [gone]`, ['prod-pay']],
    ['a cycle of needs', '[org.yaml]', '[org.yaml], needs: [dev-net]', ['dev-net', 'org', 'prod-cart']],
    ['an after of a removed environment', 'after: [dev]', 'after: [dev, gone]', []],
    ['a cycle of environments', '["dev-*"]', '["dev-*"], after: [prod]', []],
    ['an environment without a stack', 'environments:', 'environments:\n  old: { stacks: [old], after: [gone] }', []],
  ])('%s', async (_, from, to, expected) => {
    const cwd = repository(TEAMS);
    edit(cwd, '.infra-base/infra.yaml', from, to);
    expect(Object.keys(await reasons(cwd, rules)).sort()).toEqual(expected);
    // Its own infra.yaml gets all the checks.
    edit(cwd, 'infra.yaml', from, to);
    await expect(select(cwd, rules)).rejects.toThrow();
  });

  test.each(['stacks: [', 'exempt: 5'])('but rules such as "%s" need an administrator', async (text) => {
    const cwd = repository(TEAMS);
    write(cwd, { '.infra-base/infra.yaml': text });
    await expect(select(cwd, rules)).rejects.toMatchObject({
      diagnostics: expect.arrayContaining([
        expect.objectContaining({ hint: expect.stringContaining('administrator') }),
      ]),
    });
  });
});

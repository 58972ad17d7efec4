// The real compiler judges programs that use the types of the installed package.
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { playbooksOfFixture } from '../../support/cloud/fixtures.ts';
import { builtCli } from '../../support/program/built-cli.ts';
import { ROOT } from '../../support/program/cli-process.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const IMPORT = "import type { Playbook, PlanOptions, TypedPlaybook, TypedStep } from '@stateless-infra/infra';";
const FLAGS = '--strict --exactOptionalPropertyTypes --noEmit --pretty false --module node16 --lib es2022'.split(' ');
const TOPIC = "action: 'google.pubsub.topics.ensure'";
const BUCKET = "action: 'google.storage.buckets.ensure'";
const CRM = "kind: 'provider', service: 'cloudresourcemanager.googleapis.com'";

const step = (keys: string) => `({ step: 'one', ${keys} }) satisfies TypedStep;`;
const playbook = (keys: string) =>
  `({ apiVersion: 'infra/v1', metadata: { name: 'shop' }, workflow: [], ${keys} }) satisfies TypedPlaybook;`;

const FIXTURES = readdirSync(join(ROOT, 'fixtures/playbooks'))
  .filter((name) => name !== 'twelve-mistakes')
  .flatMap((name) => playbooksOfFixture(name).map((file) => `fixtures/playbooks/${name}/${file}`));
const SHIPPED = readdirSync(join(ROOT, 'src/playbook/modules/shipped')).map(
  (name) => `src/playbook/modules/shipped/${name}`,
);
const FILES = [...FIXTURES, ...SHIPPED].filter((path) => path.endsWith('.yaml') && existsSync(join(ROOT, path)));
const typed = (path: string) =>
  `(${JSON.stringify(parse(readFileSync(join(ROOT, path), 'utf8'), { merge: true }))}) satisfies TypedPlaybook;`;

const ACCEPTED: Readonly<Record<string, string>> = {
  ...Object.fromEntries(FILES.map((path) => [path, typed(path)])),
  'templates for a choice, a switch, a number, a map and a list': step(
    `${BUCKET}, reconcile: '{{ x }}', input: { versioning: { enabled: '{{ x }}' }, cors: [{ maxAgeSeconds: '{{ x }}' }, '{{ x }}'], labels: '{{ x }}', lifecycle: { rule: '{{ x }}' } }`,
  ),
  'a template for the input': step(`${TOPIC}, input: '{{ x }}'`),
  'a template for the action': step("action: 'google.{{ x }}.ensure', input: { any: 1 }"),
  'a built list': step(
    `${BUCKET}, input: { cors: [{ $loop: { in: '{{ x }}', iterator: 'i' }, $value: { origin: ['a'] } }] }`,
  ),
  'a short loop': step(`${TOPIC}, loop: ['a', 1, ['b'], { name: 'c' }]`),
  'a template for a loop': step(`${TOPIC}, loop: '{{ x }}'`),
  'a generic action': step("action: 'google.aiplatform.datasets.ensure', version: 'v1beta1', input: { any: 1 }"),
  'a generic action of a curated service': step("action: 'google.compute.licenses.describe', input: { any: 1 }"),
  'a short generic action': step("service: 'aiplatform.googleapis.com', action: 'datasets.ensure', input: { any: 1 }"),
  'the action of the defaults': step('input: { any: 1 }'),
  "another version's field": step(`${TOPIC}, version: 'v1beta2', input: { name: 'a', ...{ betaField: true } }`),
  'the keys in defaults': playbook("defaults: { project: 'a', region: 'b', zone: 'c', labels: { team: 'd' } }"),
  'the keys and the pieces of a name': step(
    "action: 'google.sqladmin.instances.databases.ensure', project: 'a', input: { instance: 'b', name: 'c' }",
  ),
  'the keys of a module': step("use: 'infra/network', project: '{{ infra.project }}', labels: { team: 'a' }"),
  "labels for Yandex's step": step("action: 'yandex.vpc.network.ensure', labels: { team: 'a' }"),
  'an own module': step("use: './queue.yaml', with: { any: 1 }"),
  "another tool of NoETL's": step("tool: { kind: 'python', code: 'pass' }"),
  'an own key': playbook("'x-common': { any: 1 }"),
  'a constant': `const one = { step: 'one', ${TOPIC}, depends_on: ['two'] } as const; one satisfies TypedStep;`,
  'any object as a playbook': '({ playbooks: [{ any: 1 } satisfies Playbook, {} as object] }) satisfies PlanOptions;',
};

const REFUSED: Readonly<Record<string, readonly [line: string, message: RegExp]>> = {
  'a key of the playbook': [playbook('worklod: {}'), /'worklod'.*Did you mean to write 'workload'/],
  'a key of the defaults': [playbook("defaults: { stak: 'a' }"), /'stak'.*Did you mean to write 'stack'/],
  'a key of a step': [step(`${TOPIC}, depend_on: ['a']`), /'depend_on'.*Did you mean to write 'depends_on'/],
  'a key of a tool': [step(`tool: { ${TOPIC}, recncile: 'report' }`), /'recncile' does not exist/],
  'a nested loop without its iterator': [
    step(`${TOPIC}, loop: [{ in: ['a'] }]`),
    /is not assignable|'iterator' is missing/,
  ],
  'a choice': [step(`${TOPIC}, reconcile: 'enforse'`), /Did you mean '"enforce"'/],
  'a kind': [
    step("action: 'google.pubsub.topic.ensure', input: { name: 'a' }"),
    /"google.pubsub.topic.ensure"' is not/,
  ],
  'a verb': [
    step("action: 'google.aiplatform.datasets.ensur'"),
    /"google.aiplatform.datasets.ensur"' is not assignable/,
  ],
  'a service': [step("action: 'google.pubsup.topics.ensure'"), /"google.pubsup.topics.ensure"' is not assignable/],
  'a provider': [step("action: 'gogle.pubsub.topics.ensure'"), /"gogle.pubsub.topics.ensure"' is not assignable/],
  "Terraform's type": [step("action: 'google_pubsub_topic'"), /"google_pubsub_topic"' is not assignable/],
  'an input': [step(`${TOPIC}, input: { name: 'a', lables: {} }`), /'lables'.*Did you mean to write 'labels'/],
  'a deep input': [
    step(`${BUCKET}, input: { lifecycle: { rule: [{ condition: { agee: 3, isLive: true } }] } }`),
    /'agee'.*Did you mean to write 'age'/,
  ],
  'an input of a short action': [
    step(`tool: { ${CRM}, action: 'projects.ensure', input: { parent: 'a', projet_id: 'a' } }`),
    /'projet_id'.*Did you mean to write 'project_id'/,
  ],
  "an input of Yandex's": [
    step("action: 'yandex.vpc.subnet.ensure', input: { name: 'a', ipv4_cdir: 'a' }"),
    /Did you mean to write 'ipv4_cidr'/,
  ],
  "a key of Yandex's step": [
    step("action: 'yandex.vpc.subnet.ensure', zone: 'a'"),
    /not assignable to type '(never|undefined)'/,
  ],
  "an input's choice": [
    step("action: 'google.run.services.ensure', input: { ingress: 'INGRESS_TRAFIC_ALL' }"),
    /Did you mean '"INGRESS_TRAFFIC_ALL"'/,
  ],
  'a shipped module': [step("use: 'infra/postgre'"), /Did you mean '"infra\/postgres"'/],
  "a shipped module's input": [step("use: 'infra/postgres', with: { projct: 'a' }"), /to write 'project'/],
};

const LINES = [IMPORT, ...Object.values(ACCEPTED), ...Object.values(REFUSED).map(([line]) => line)];
let errors: readonly string[] = [];

beforeAll(async () => {
  const cwd = temporaryFolder();
  const installed = join(cwd, 'node_modules/@stateless-infra/infra');
  mkdirSync(installed, { recursive: true });
  cpSync(join(ROOT, 'package.json'), join(installed, 'package.json'));
  symlinkSync(dirname(await builtCli()), join(installed, 'dist'));
  const guide = readFileSync(join(ROOT, 'docs/guides/library.md'), 'utf8');
  const files = {
    'cases.mts': LINES.join('\n'),
    'cases.cts': LINES.join('\n'),
    'guide.mts': /## A typed playbook.*?```ts\n(.*?)```/s.exec(guide)?.[1] ?? 'the guide has no example',
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
  const compiler = join(ROOT, 'node_modules/.bin/tsc');
  const { stdout } = spawnSync(compiler, [...FLAGS, ...Object.keys(files)], { cwd, encoding: 'utf8' });
  errors = stdout.split(/\n(?! )/).filter((error) => error !== '');
});

test("the types themselves and the guide's example compile", () => {
  expect(FILES.length).toBeGreaterThan(15);
  expect(errors.filter((error) => !error.startsWith('cases.'))).toEqual([]);
});

describe.each(['cases.mts', 'cases.cts'])('%s', (file) => {
  const errorsOf = (line: string) => errors.filter((error) => error.startsWith(`${file}(${LINES.indexOf(line) + 1},`));

  test.each(Object.entries(ACCEPTED))('accepts %s', (_, line) => {
    expect(errorsOf(line)).toEqual([]);
  });

  test.each(Object.entries(REFUSED))('refuses a misspelling of %s, with one error', (_, [line, message]) => {
    expect(errorsOf(line)).toEqual([expect.stringMatching(message)]);
  });
});

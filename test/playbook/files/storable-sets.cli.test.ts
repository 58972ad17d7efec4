import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runInfra } from '../../support/program/cli-host.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const service = (container: string, more = '') => `
  - step: web
    action: google.run.services.ensure
    ${more}
    input: { name: web, location: europe-west1, template: { containers: [{ ${container} }] } }`;
const WEB = service('image: shop');
const image = (text: string, more = '') => service(`image: "${text}"`, more);
const secret = (text: string) => service(`image: shop, env: [{ name: DB_PASSWORD, value: "${text}" }]`);
const when = (condition: string) => service('image: shop', `when: "{{ ${condition} }}"`);
const TOPIC = '\n  - { step: topic, action: google.pubsub.topics.ensure, input: { name: orders } }';

/** Plans, and returns the printed command and the stored plan. */
async function planned(workflow: string, sets: readonly string[], more = '') {
  const cwd = temporaryFolder();
  const head = `apiVersion: infra/v1
metadata: { name: shop }
defaults: { stack: live, project: acme-shop, reconcile: enforce, auth: { type: gcp_adc } }`;
  writeFileSync(join(cwd, 'p.yaml'), `${head}\nworkflow:${workflow}\n${more}\n`);
  const run = (...argv: readonly string[]) => runInfra([...argv, '--emulator'], { cwd });
  const flags = sets.flatMap((set) => ['--set', set]);
  const { stdout, stderr } = await run('plan', 'p.yaml', ...flags);
  const [, command = '', digest = ''] = /(infra apply .*) --confirm (\w+)/.exec(stdout) ?? expect.unreachable(stderr);
  const text = readFileSync(join(cwd, `.infra/emulator/plans/${digest}.json`), 'utf8');
  return { run, flags, command, digest, text, sets: JSON.parse(text).source.sets };
}

test.each([
  ['in an image', 'tag=v2', image('shop:{{ workload.tag }}'), ''],
  ['inside a word', 'tag=Rc1', image('shop:v2{{ workload.tag }}x'), ''],
  ['under `workload.`', 'workload.tag=v2', image('shop:{{ workload.tag }}'), ''],
  ['beside a result', 'tag=v2', TOPIC + image('{{ steps.topic.resource.name | lower }}:{{ workload.tag }}'), ''],
  ['through a variable', 'tag=v2', image('{{ workload.image }}'), 'workload: { image: "shop:{{ workload.tag }}" }'],
  ['of a declared input', 'tag=v2', image('shop:{{ workload.tag }}'), 'inputs: { tag: { type: string } }'],
  ['of a list', 'tags[0]=v2', image('shop:{{ workload.tags | first }}'), 'workload: { tags: [v1] }'],
  ['of a map', 'app={ image: shop, tag: v2 }', image('{{ workload.app.image }}:{{ workload.app.tag }}'), ''],
  ['in an output', 'note=Ticket-4711', WEB, 'outputs: { note: "{{ workload.note }}" }'],
  ['as a plain word in a condition', 'tier=prod', when("workload.tier == 'prod'"), ''],
  ['as a switch that skips its step', 'wanted=false', TOPIC + when('workload.wanted'), ''],
  [
    'as a digit that a secret has by chance',
    'count=3',
    secret('a3b7c9') + TOPIC.replace('input', 'when: "{{ workload.count > 1 }}", input'),
    '',
  ],
  ['in a secret, and shown elsewhere', 'db=shop', secret('pw/{{ workload.db }}'), ''],
])('a --set is stored that is read %s', async (_where, set, workflow, more) => {
  const { run, command, digest, sets } = await planned(workflow, [set], more);
  expect([sets, command]).toEqual([[set], 'infra apply --emulator']);
  expect((await run('apply', '--confirm', digest)).code).toBe(0);
});

const SKIPPED = image('{{ workload.word }}', 'when: "{{ false }}"');

test.each([
  ['that only a skipped step names', 'word=hunter', TOPIC + SKIPPED, ''],
  ['that nothing reads', 'word=hunter', WEB, 'workload: { word: none }'],
  ['of an input that nothing reads', 'word=hunter', WEB, 'inputs: { word: { type: string } }'],
  ['with a member that nothing reads', 'app={ tag: v2, word: hunter }', image('shop:{{ workload.app.tag }}'), ''],
  ['that is a secret', 'word=hunter', secret('{{ workload.word }}'), ''],
  ['that a secret contains', 'word=hunter', secret('a{{ workload.word }}b'), ''],
  ['that a secret has in capitals', 'word=hunter', secret('{{ workload.word | upper }}'), ''],
  ['that a secret has in base64', 'word=hunter', secret("{{ ('app:' ~ workload.word) | b64encode }}"), ''],
  ['that an output hides by its name', 'word=hunter', WEB, 'outputs: { db_password: "{{ workload.word }}" }'],
  ['that an output hides', 'word=hunter', WEB, 'outputs: { word: "{{ workload.word | secret }}" }'],
  [
    'of a secret input',
    'word=hunter',
    WEB,
    'inputs: { word: { type: string, secret: true } }\noutputs: { size: "{{ workload.word | length }}" }',
  ],
  [
    'that is named like a secret',
    'db_password=hunter',
    WEB,
    'outputs: { size: "{{ workload.db_password | length }}" }',
  ],
  ['that only a condition reads, and is no plain word', 'word=hunter2X', when("workload.word != ''"), ''],
  ['of which the plan shows a part', 'word=v2 hunter2X', image("shop:{{ workload.word | split(' ') | first }}"), ''],
  ['with a comment', 'tag="v2" # hunter2X', image('shop:{{ workload.tag }}'), ''],
])('the printed command asks for a --set %s', async (_which, set, workflow, more) => {
  const { run, flags, command, digest, text, sets } = await planned(workflow, [set], more);
  const asked = `${set.split('=')[0]}=...`;
  expect([sets, command]).toEqual([[asked], `infra apply p.yaml --set ${asked} --emulator`]);
  expect(text).not.toContain('hunter');
  const refused = await run('apply', '--confirm', digest, '--format', 'json');
  expect(JSON.parse(refused.stdout).diagnostics).toMatchObject([
    { code: 'CONFIRM_REQUIRED', hint: `${command} --confirm ${digest}` },
  ]);
  expect((await run('apply', 'p.yaml', ...flags, '--confirm', digest)).code).toBe(0);
});

test('the printed command repeats the stored values beside the one that it asks for', async () => {
  const workflow = service(
    'image: "shop:{{ workload.tag }}", env: [{ name: DB_PASSWORD, value: "{{ workload.word }}" }]',
  );
  const { command } = await planned(workflow, ['tag=v2', 'word=hunter']);
  expect(command).toBe('infra apply p.yaml --set tag=v2 --set word=... --emulator');
});

test('a --set that a later one replaces is left out', async () => {
  const { sets } = await planned(image('shop:{{ workload.tag }}'), ['tag=hunter', 'tag=v2']);
  expect(sets).toEqual(['tag=v2']);
});

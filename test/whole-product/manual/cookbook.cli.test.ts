import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { eachLeaf, type Keys, withValue } from '../../../src/core/value-paths.ts';
import type { PlanDocument } from '../../support/cloud/contract.ts';
import { complaintsOf, emulatedFolder, nameWarningsOf } from '../../support/cloud/emulated-life.ts';
import { ACCOUNT, expectExit, ORG, openCloudInside } from '../../support/cloud/google.ts';
import { yamlText } from '../../support/cloud/playbooks.ts';
import { infraInside } from '../../support/program/cli-host.ts';
import { ROOT } from '../../support/program/cli-process.ts';
import { expectToWorkInNewAccount } from '../../support/scenes/new-account.ts';
import { expectPricesToAgree } from '../../support/scenes/prices.ts';
import { SLOW } from '../../support/scenes/realistic.ts';
import { RECIPES, VARIABLES } from '../../support/scenes/recipes.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test('the cookbook has plain steps for the kinds that people build most', () => {
  const actions = RECIPES.flatMap(({ text }) => parse(text).workflow.map(({ action }: { action: string }) => action));
  const kinds = ['sqladmin.instances', 'container.clusters', 'compute.instances', 'cloudfunctions.functions'];
  expect(actions).toEqual(
    expect.arrayContaining([...kinds, 'bigquery.datasets'].map((kind) => `google.${kind}.ensure`)),
  );
});

test("Google's recipes state their project and place once", () => {
  const workflows = RECIPES.filter(({ page }) => page === 'google.md').map(({ text }) => text.split('\nworkflow:')[1]);
  const templates = workflows.join('').match(/\b(workload|infra)\.(project|region|zone|location)\b/g) ?? [];
  expect(templates.length).toBeLessThanOrEqual(25);
  expect(workflows.join('')).not.toMatch(/acme-shop|europe-west1/);
});

test('each fileset of a recipe names an ignore file', () => {
  const filesets = RECIPES.flatMap(({ text }) => Object.values<object>(parse(text).filesets ?? {}));
  expect(filesets).not.toEqual([]);
  expect(filesets.filter((fileset) => !('ignore_file' in fileset))).toEqual([]);
});

test.each(RECIPES)('$page: $task: applies, plans clean and is destroyed', SLOW, async ({ text, files }) => {
  const folder = emulatedFolder(VARIABLES);
  folder.write(text);
  folder.write('playbooks: [playbook.yaml]\npolicies: [infra/baseline]\n', 'infra.yaml');
  for (const file of files) folder.write(file.text, file.name);
  const first = await folder.apply();
  expect(complaintsOf(first).filter((one) => !one.startsWith('POLICY_EXEMPTED'))).toEqual([]);
  expectExit(await folder.run('drift'), 0);
  if ('outputs' in parse(text)) {
    const printed = await folder.run('output');
    expectExit(printed, 0);
    expect(printed.stdout).not.toMatch(/null|unknown/);
  }

  folder.write(yamlText(withDefaults(text.replaceAll('protect: true', 'protect: false'), { protect: false })));
  await folder.apply();
  await expectPricesToAgree(folder, first);
  await folder.destroy();
  const { steps }: PlanDocument = JSON.parse((await folder.run('plan', '--format', 'json')).stdout);
  expect(steps).toHaveLength(first.steps.length);
  const standing = steps.filter(({ change }) => change !== 'create' && change !== 'blocked');
  expect(standing.filter(({ urn }) => !urn?.startsWith('google:serviceusage:service:'))).toEqual([]);
});

test.each(RECIPES)('$page: $task: works in a new account, after one apply', SLOW, async ({ text, files }) => {
  const withoutVariables = text.replace(/data: "{{ env\.\w+ }}"/, 'generate: {}');
  await expectToWorkInNewAccount(parse(withoutVariables), Object.fromEntries(files.map((one) => [one.name, one.text])));
});

/** The inputs that have the id of another step's resource. They are found by their values, and not by infra's table. */
function shortReferences({ steps }: PlanDocument) {
  const idOf = ({ desired }: (typeof steps)[number]) => String(Object(desired).name ?? '').replace(/.*\//, '');
  const found = new Map<string, { step: string; keys: Keys; id: string; text: string }>();
  for (const one of steps) {
    const ids = steps.filter((other) => other.step !== one.step).map(idOf);
    eachLeaf(Object(one.input), (leaf, keys) => {
      const id = String(leaf).replace('gs://', '');
      const isReference =
        ids.includes(id) &&
        !id.includes('@') &&
        !/^(name|account_id|entryPoint|mainPageSuffix)$/.test(keys.at(-1) ?? '');
      if (isReference) found.set(`${one.step} ${keys}`, { step: one.step, keys, id, text: String(leaf) });
    });
  }
  return [...found.values()];
}

test("a plan names each misspelt short reference of Google's recipes, with the right name", SLOW, async () => {
  let count = 0;
  for (const { text, files } of RECIPES.filter(({ page }) => page === 'google.md').slice(1)) {
    const cloud = await openCloudInside({
      seed: { projects: [{ projectId: 'acme-shop', parent: ORG, billingAccountName: ACCOUNT }] },
    });
    const playbook = withDefaults(text.replace(/data: "{{ env\.\w+ }}"/, 'generate: {}'), cloud.defaults);
    for (const file of files) cloud.writeText(file.name, file.text);
    cloud.writeText('playbook.yaml', yamlText(playbook));
    await cloud.applied('--target', 'apis');
    const { plan } = await cloud.plan();
    expect.soft(nameWarningsOf(plan)).toEqual([]);
    for (const { step, keys, id, text: right } of shortReferences(plan)) {
      const at = playbook.workflow.findIndex((one: { step: string }) => one.step === step);
      cloud.writeText(
        'playbook.yaml',
        yamlText(withValue(playbook, ['workflow', `${at}`, 'input', ...keys], `${right}x`)),
      );
      const misspelt = await cloud.plan();
      expectExit(misspelt, 0);
      const said = misspelt.plan.steps.find((one) => one.step === step)?.diagnostics ?? [];
      const named = {
        detail: expect.stringContaining(`${id}x`),
        hint: expect.stringContaining(`did you mean "${id}"`),
      };
      expect.soft(said, `${step} ${keys}`).toContainEqual(expect.objectContaining(named));
      count += 1;
    }
  }
  expect(count).toBeGreaterThanOrEqual(32);
});

test("a third party's key is rotated by its variable and its revision", async () => {
  const text = RECIPES.find(({ task }) => task?.startsWith('Rotate'))?.text ?? '';
  const variables = { ...VARIABLES };
  const folder = emulatedFolder(variables);
  folder.write(text);
  await folder.apply();
  variables.STRIPE_KEY = 'the-second-key';
  expectExit(await folder.run('plan', '--detailed-exitcode'), 0);
  folder.write(text.replace('revision: 1', 'revision: 2'));
  const changed = (await folder.apply()).steps.filter(({ change }) => change !== 'none');
  expect(changed.map(({ address }) => address)).toEqual(['key', 'service']);
});

test("one apply moves a group to its next release's template, and deletes the old one", async () => {
  const text = RECIPES.find(({ task }) => task?.startsWith('Roll out'))?.text ?? '';
  const folder = emulatedFolder();
  folder.write(text);
  await folder.apply();
  for (const edited of [text.replace('debian-12', 'debian-13'), text.replace('e2-small', 'e2-medium')]) {
    folder.write(edited.replace('release: 1', 'release: 2'));
    const { stdout } = await folder.run('plan');
    expect(stdout.split('\n').filter(Boolean).length, stdout).toBeLessThanOrEqual(25);
    expect(stdout).toMatch(/: "…\/worker-1" → .*\n- template: delete .*Deletions \(1\).*INTERRUPTS/s);
  }
  const changes = (await folder.apply()).steps.map(({ change }) => change);
  expect(changes.filter((change) => change !== 'none')).toEqual(['create', 'update', 'delete']);
  expectExit(await folder.run('plan', '--detailed-exitcode'), 0);
});

test('the playbook beside the code plans its archive', async () => {
  const guide = readFileSync(join(ROOT, 'docs/guides/releasing.md'), 'utf8').replace(/^.*## Deploy code/s, '');
  const cwd = temporaryFolder();
  for (const folder of ['.git', 'infra', 'functions/hello']) mkdirSync(join(cwd, folder), { recursive: true });
  for (const [, name = '', text = ''] of guide.matchAll(/^```yaml\n# (\S+)\n(.*?)^```/gms))
    writeFileSync(join(cwd, name), text);
  for (const name of ['index.js', 'key.json']) writeFileSync(join(cwd, 'functions/hello', name), '');
  writeFileSync(join(cwd, 'functions/hello/.gitignore'), 'key.json\n');
  const planned = await infraInside(['plan', '--stack', 'app', '--emulator'], { cwd: join(cwd, 'functions/hello') });
  expectExit(planned, 0);
  expect(planned.stdout).toContain('hello.zip');
  expect(planned.stdout).not.toContain('key.json');
});

function withDefaults(text: string, defaults: object) {
  const playbook = parse(text);
  return { ...playbook, defaults: { ...playbook.defaults, ...defaults } };
}

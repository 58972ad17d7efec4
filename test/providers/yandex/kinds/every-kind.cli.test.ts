import { expect, test } from 'vitest';
import { ALL_KINDS, kindName } from '../../../../src/providers/yandex/actions.ts';
import { expectExit } from '../../../support/cloud/google.ts';
import { FOLDER } from '../../../support/cloud/yandex.ts';
import { unexplainedFlags } from '../../../support/yandex-services/added-flags.ts';
import {
  census,
  changes,
  declareServices,
  destroy,
  EDITS,
  EVERYTHING,
  edited,
  only,
  openServices,
  openYcWithKnobs,
  settled,
  writesOf,
} from '../../../support/yandex-services/steps.ts';
import { WATCHED } from '../support/services.ts';

test('the steps of these tests have every kind beyond the basic ones', () => {
  const declared = Object.values(EVERYTHING).map(([kind]) => `yandex.${kind}`);
  expect(ALL_KINDS.filter((kind) => !kind.isListedByDefault && !declared.includes(kindName(kind)))).toEqual([]);
});

test.each([
  ['the usual answers', {}],
  [
    'the other plausible answers',
    {
      operationPolls: 3,
      freshOperationMissing: true,
      services: {
        partLists: 'object',
        missing: 'vague',
        bareTxt: true,
        strictGrants: true,
        trimsPassword: true,
        bareSpec: true,
      },
    },
  ],
] as const)('every kind is created, changed in place and destroyed, with %s', { timeout: 60_000 }, async (_, knobs) => {
  const cloud = await openYcWithKnobs(knobs);
  declareServices(cloud, EVERYTHING);
  expect(unexplainedFlags((await cloud.plan()).plan.steps)).toEqual([]);
  await settled(cloud);

  declareServices(cloud, edited(EVERYTHING, EDITS));
  expect(await changes(cloud)).toEqual(Object.fromEntries(Object.keys(EDITS).map((step) => [step, 'update'])));
  expect(unexplainedFlags((await cloud.plan()).plan.steps)).toEqual([]);
  const { stdout } = await cloud.run(['plan', 'playbook.yaml']);
  expect(stdout).toMatch(/target_groups\[\w+\]\.health_check_path \(of web\): \(not set\) → "?\/healthz/);
  expect(stdout).toContain('static_routes[10.8.0.0/16]');
  await settled(cloud);
  expect(census(cloud)).toMatchObject({ 'iam service-account: keys': 1, 'lockbox secret: versions': 6 });

  const deletes = await cloud.run(['destroy', 'playbook.yaml', '--format', 'json']);
  expect(unexplainedFlags(JSON.parse(deletes.stdout).steps)).toEqual([]);
  expectExit(await destroy(cloud), 0);
  expect(census(cloud)).toEqual({});
  expect(Object.values(cloud.fake.state().folders).find(({ name }) => name === 'staging')?.status).toBe(
    'PENDING_DELETION',
  );
  expectExit(await cloud.run(['destroy', 'playbook.yaml']), 0);
});

test('the step of a folder that waits for its deletion says how to restore it', async () => {
  const cloud = await openServices(only(EVERYTHING, 'folder'), { operationPolls: 0 });
  expectExit(await destroy(cloud), 0);
  const { stdout } = await cloud.run(['plan', 'playbook.yaml']);
  expect(stdout).toContain('Cancel the deletion in the console');
  expect(stdout).not.toContain('undelete');
});

test('a bucket whose name another stack has taken since gets the command that gives it up', async () => {
  const cloud = await openServices({ bucket: ['storage.bucket', { name: 'assets' }] }, { operationPolls: 0 });
  const services = JSON.parse(JSON.stringify(cloud.fake.state().services).replaceAll('"shop"', '"other"'));
  cloud.fake.change((state) => Object.assign(state, { services }));
  const hint = (await cloud.plan()).plan.steps[0]?.diagnostics[0]?.hint;
  expect(hint).toContain(`infra forget yandex:storage:storage_bucket:${FOLDER}/acme/shop/bucket`);
});

test('a plan reads each kind and each parent once, and the whole folder is imported without a change', {
  timeout: 60_000,
}, async () => {
  const cloud = await openServices(EVERYTHING, { operationPolls: 0 });
  await cloud.plan();
  const lines = cloud.fake.commands().map(({ argv }) => argv.join(' '));
  expect(lines.filter((line, index) => lines.indexOf(line) < index)).toEqual([]);

  const imported = await cloud.run([
    'import',
    '--provider',
    'yandex',
    '--folder',
    FOLDER,
    '--credential',
    'sandbox',
    '--kind',
    'all',
  ]);
  expectExit(imported, 0);
  const actions = new Set(imported.stdout.match(/yandex\.\w+\.\w+(?=\.ensure)/g));
  const missing = ALL_KINDS.filter((kind) => !kind.isListedByDefault && !actions.has(kindName(kind))).map(
    ({ kind }) => kind,
  );
  expect(missing.sort()).toEqual(['access_key', 'authorized_key', 'lockbox_version', 'resourcemanager_folder']);
  cloud.writeText('playbook.yaml', imported.stdout);
  expect(await changes(cloud)).toEqual({});
  expect(writesOf(cloud)).toEqual([]);
});

test('--prune deletes contents before their parents, and a grant after the cluster that acts through it', {
  timeout: 60_000,
}, async () => {
  const cloud = await openServices(edited(EVERYTHING, { kms: { deletion_protection: false } }));
  declareServices(cloud, { net: ['vpc.network', { name: 'net', labels: { team: 'shop' } }] });
  await cloud.applied('--prune');
  expect(census(cloud)).toEqual({ network: 1 });
});

test('exec makes the services, and orphans deletes those that left the playbook', async () => {
  const cloud = await openYcWithKnobs();
  const steps = Object.entries(only(WATCHED, 'net', 'account', 'editor', 'zone', 'web'));
  declareServices(
    cloud,
    Object.fromEntries(steps.map(([name, [kind, input]]) => [name, [kind, input, { dry_run: false }]])),
  );
  expectExit(await cloud.run(['exec', 'playbook.yaml']), 0);
  expect(await changes(cloud)).toEqual({});
  declareServices(cloud, only(WATCHED, 'net'));
  await cloud.run(['orphans', 'playbook.yaml', '--plan-destroy', 'clean-up.yaml']);
  const { digest } = await cloud.json('plan clean-up.yaml');
  expectExit(await cloud.run(['apply', 'clean-up.yaml', '--confirm', digest]), 0);
  expect(census(cloud)).toEqual({ network: 1 });
});

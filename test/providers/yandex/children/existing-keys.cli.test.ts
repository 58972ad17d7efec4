// Keys that somebody else has made are found, imported and adopted as they are.
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { expectExit } from '../../../support/cloud/google.ts';
import { copying } from '../../../support/cloud/shared-set-up.ts';
import { FOLDER, type YcCloud } from '../../../support/cloud/yandex.ts';
import { driftOfLog, inConsole, planned } from '../../../support/yandex-services/documented.ts';
import {
  changes,
  declareServices,
  EVERYTHING,
  only,
  openServices,
  type Steps,
  settled,
  theOne,
} from '../../../support/yandex-services/steps.ts';

const BASE: Steps = { ...only(EVERYTHING, 'account', 'signer'), secret: ['lockbox.secret', { name: 'app' }] };
const idsOf = (cloud: YcCloud, part = 'authorized_keys') =>
  (theOne(cloud, 'iam service-account').parts[part] ?? []).map(({ id }) => String(id));

const withStrays = copying(async () => {
  const cloud = await openServices(BASE);
  const output = ['--algorithm', 'rsa-4096', '--output', join(cloud.folder, 'key.json')];
  await cloud.yc('iam', 'key', 'create', '--service-account-name', 'app', ...output);
  await cloud.yc('iam', 'access-key', 'create', '--service-account-name', 'app');
  return cloud;
});

function stray(resource_id: string, input: object = {}): Steps {
  const declared = { service_account_dependency: 'account', key_algorithm: 'RSA_4096', ...input };
  return { ...BASE, stray: ['iam.authorized_key', declared, { resource_id }] };
}

test('keys that no stack owns are unmanaged, and their import changes nothing', async () => {
  const cloud = await withStrays();
  const { unmanaged, managed } = await cloud.json('orphans playbook.yaml --unmanaged');
  expect([unmanaged.map(({ kind }: { kind: string }) => kind).sort(), managed]).toEqual([
    ['access_key', 'authorized_key'],
    3,
  ]);
  const found = await cloud.json(
    `import --no-short --provider yandex --folder ${FOLDER} --credential sandbox --unmanaged`,
  );
  cloud.writeText('found.yaml', found.playbook);
  const { steps } = await cloud.json('plan playbook.yaml found.yaml');
  expect(steps.map(({ change }: { change: string }) => change)).toEqual(Array(5).fill('none'));
});

test("Terraform's keys become steps without their private parts", async () => {
  const cloud = await withStrays();
  const common = { service_account_id: theOne(cloud, 'iam service-account').id, created_at: '2026-01-01T00:00:00Z' };
  const [rsa, hmac] = [idsOf(cloud)[1], idsOf(cloud, 'keys')[0]];
  const resources = Object.entries({
    key: { id: rsa, key_algorithm: 'RSA_4096', private_key: 'canary-private' },
    static_access_key: { id: hmac, access_key: 'YCAJE1', secret_key: 'canary-secret' },
  }).map(([type, own]) => ({
    mode: 'managed',
    type: `yandex_iam_service_account_${type}`,
    name: type,
    instances: [{ attributes: { ...common, ...own } }],
  }));
  const group = { attributes: { id: 'e23example0000000001', name: 'logs', folder_id: FOLDER } };
  const inFolder = { mode: 'managed', type: 'yandex_logging_group', name: 'logs', instances: [group] };
  cloud.writeText('terraform.tfstate', JSON.stringify({ version: 4, resources: [inFolder, ...resources] }));
  for (const flags of ['', ' --live --credential sandbox']) {
    const imported = await cloud.json(`import --no-short --from-terraform terraform.tfstate --stack shop${flags}`);
    expect(JSON.stringify(imported)).not.toContain('canary');
    expect(parse(imported.playbook).workflow.slice(-2)).toMatchObject([
      { action: 'yandex.iam.authorized_key.ensure', resource_id: rsa, input: { key_algorithm: 'RSA_4096' } },
      { action: 'yandex.iam.access_key.ensure', resource_id: hmac },
    ]);
  }
});

test('an adopted key stays until its step names a secret, which gets a new key', async () => {
  const cloud = await withStrays();
  const [own, id = ''] = idsOf(cloud);
  declareServices(cloud, stray(id));
  await settled(cloud);
  expect(idsOf(cloud)).toEqual([own, id]);
  declareServices(cloud, stray(id, { revision: 2 }));
  expect(await planned(cloud, 'stray')).toMatch(/^blocked.*lockbox_dependency/s);
  declareServices(cloud, stray(id, { lockbox_dependency: 'secret', json_entry: 'stray' }));
  expect(await planned(cloud, 'stray')).toMatch(new RegExp(`^update\nKEY_GOES: .*${id}`));
  await settled(cloud);
  expect(idsOf(cloud)).toEqual([own, expect.not.stringContaining(id)]);
});

test('drift misses an adopted key that is gone, and a prune deletes one that is there', async () => {
  const [cloud, other] = [await withStrays(), await withStrays()];
  const [own, id = ''] = idsOf(cloud);
  for (const one of [cloud, other]) {
    declareServices(one, stray(id));
    const { digest } = await one.json('adopt playbook.yaml');
    expectExit(await one.run(['adopt', 'playbook.yaml', '--confirm', digest]), 0);
  }
  inConsole(other, 'iam service-account', ({ parts }) => parts['authorized_keys']?.pop());
  expectExit(await driftOfLog(other), 2);
  expect(await planned(other, 'stray')).toMatch(/^blocked\nNOT_FOUND/);
  declareServices(cloud, BASE);
  await cloud.applied('--prune');
  expect(idsOf(cloud)).toEqual([own]);
});

test("resource_id does not take another step's key", async () => {
  const cloud = await withStrays();
  declareServices(cloud, stray(idsOf(cloud)[0] ?? ''));
  expect(await changes(cloud)).toEqual({ stray: 'blocked' });
});

test('only a plan that makes a key names the keys that no stack owns', async () => {
  const cloud = await withStrays();
  const strangers = idsOf(cloud).at(-1);
  const named = async (revision: number) => {
    const input = { service_account_dependency: 'account', lockbox_dependency: 'secret', json_entry: 'second' };
    declareServices(cloud, { ...BASE, own: ['iam.authorized_key', input, { revision }] });
    const diagnostics = (await cloud.plan()).plan.steps.flatMap((step) => step.diagnostics);
    return diagnostics.flatMap(({ code, detail }) => (code === 'UNOWNED_KEYS' ? detail : []));
  };
  const warning = [`No stack owns the key ${strangers}, which stays valid beside the step's new key.`];
  expect(await named(1)).toEqual(warning);
  await cloud.applied();
  expect(await named(1)).toEqual([]);
  expect(await named(2)).toEqual(warning);
});

import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { expectExit } from '../../../support/cloud/google.ts';
import { FOLDER } from '../../../support/cloud/yandex.ts';
import {
  changes,
  EVERYTHING,
  openServices,
  openYcWithKnobs,
  writesOf,
} from '../../../support/yandex-services/steps.ts';
import { stateText, storedServices, withoutOwner } from '../../../support/yandex-services/terraform.ts';

const zone = 'ru-central1-a';

test("a bucket's nested settings come over in the API's spelling", async () => {
  const attributes = {
    ...{ id: 'files', bucket: 'files', folder_id: FOLDER, policy: '{"Statement":[]}' },
    cors_rule: [{ allowed_methods: ['GET'], allowed_origins: ['*'], expose_headers: [], max_age_seconds: 0 }],
    website: [{ index_document: 'index.html', error_document: '', routing_rules: '' }],
    lifecycle_rule: [
      { id: 'old', enabled: true, prefix: 'logs/', expiration: [{ days: 7, date: '' }], transition: [] },
      { id: 'versions', enabled: false, noncurrent_version_transition: [{ days: 3, storage_class: 'STANDARD_IA' }] },
    ],
  };
  const cloud = await openYcWithKnobs();
  const resources = [{ mode: 'managed', type: 'yandex_storage_bucket', name: 'files', instances: [{ attributes }] }];
  cloud.writeText('terraform.tfstate', JSON.stringify({ version: 4, resources }));
  const { stdout } = await cloud.run([
    'import',
    '--no-short',
    '--from-terraform',
    'terraform.tfstate',
    '--stack',
    'shop',
  ]);
  expect(parse(stdout).workflow[0].input).toEqual({
    name: 'files',
    max_size_gib: 0,
    cors: [{ allowed_methods: ['GET'], allowed_origins: ['*'] }],
    lifecycle_rules: [
      { id: 'versions', enabled: false, noncurrent_transitions: [{ noncurrent_days: 3, storage_class: 'COLD' }] },
      { id: 'old', enabled: true, filter: { prefix: 'logs/' }, expiration: { days: 7 } },
    ],
    website_settings: { index: 'index.html' },
    policy: { Statement: [] },
  });
});

const TRIGGERED = {
  container: [{ id: 'bba1', path: '/in', service_account_id: 'aje1', retry_attempts: '2', retry_interval: '30' }],
  dlq: [{ queue_id: 'yrn:yc:ymq:ru-central1:b1g1:dead', service_account_id: 'aje1' }],
};
const WINDOW = { day: 'friday', start_time: '10:00:00.000000000', duration: '4h30m0s' };

test.each<[string, object, object]>([
  [
    'function_trigger',
    {
      ...TRIGGERED,
      object_storage: [{ bucket_id: 'files', create: true, delete: false, batch_cutoff: '5', batch_size: '' }],
    },
    {
      ...{ type: 'object_storage', bucket_id: 'files', events: ['create-object'], batch_cutoff_seconds: 5 },
      ...{ container_id: 'bba1', container_path: '/in', dead_letter_queue: TRIGGERED.dlq[0] },
      retry_settings: { retry_attempts: 2, interval_seconds: 30 },
    },
  ],
  [
    'function_trigger',
    { ...TRIGGERED, logging: [{ group_id: 'e231', levels: ['error'], resource_types: ['app'], batch_cutoff: '1' }] },
    { type: 'logging', log_group_id: 'e231', levels: ['ERROR'], resource_types: ['app'] },
  ],
  [
    'serverless_container',
    {
      memory: 128,
      execution_timeout: '3s',
      image: [{ url: 'cr.yandex/x/app:1' }],
      log_options: [{ log_group_id: 'e231', min_level: 'WARN' }],
    },
    { log_options: { log_group_id: 'e231', min_level: 'WARN' } },
  ],
  [
    'kubernetes_cluster',
    {
      ...{ network_id: 'enp1', service_account_id: 'aje1', node_service_account_id: 'aje1' },
      master: [
        {
          zonal: [{ zone, subnet_id: 'e9b1' }],
          maintenance_policy: [{ auto_upgrade: true, maintenance_window: [WINDOW] }],
          master_logging: [{ enabled: true, folder_id: FOLDER, log_group_id: '', audit_enabled: true }],
        },
      ],
    },
    {
      maintenance_policy: {
        auto_upgrade: true,
        maintenance_window: [{ day: 'friday', start_time: '10:00', duration: '4h30m' }],
      },
      master_logging: { enabled: true, audit_enabled: true },
    },
  ],
])('the nested blocks of a %s become inputs', async (type, values, input) => {
  const cloud = await openYcWithKnobs();
  const instances = [{ attributes: { id: 'abc1', name: 'one', folder_id: FOLDER, ...values } }];
  const resources = [{ mode: 'managed', type: `yandex_${type}`, name: 'one', instances }];
  cloud.writeText('terraform.tfstate', JSON.stringify({ version: 4, resources }));
  const { stdout } = await cloud.run([
    'import',
    '--no-short',
    '--from-terraform',
    'terraform.tfstate',
    '--stack',
    'shop',
  ]);
  expect(parse(stdout).workflow[0].input).toMatchObject(input);
});

test('the services come over from Terraform without a change, with and without --live', {
  timeout: 60_000,
}, async () => {
  const cloud = await openServices(EVERYTHING);
  cloud.writeText('terraform.tfstate', stateText(storedServices(cloud)));
  withoutOwner(cloud);
  for (const flags of [[], ['--live', '--credential', 'sandbox']]) {
    const ended = await cloud.run([
      'import',
      '--no-short',
      '--from-terraform',
      'terraform.tfstate',
      '--stack',
      'shop',
      '--format',
      'json',
      ...flags,
    ]);
    expectExit(ended, 0);
    expect(ended.stdout).not.toContain('canary');
    const { playbook, resources, left_out } = JSON.parse(ended.stdout);
    expect([left_out, resources]).toMatchObject([
      [{ what: ['yandex_lockbox_secret_version.this'] }],
      { whole: 33, held: 0 },
    ]);
    expect(playbook).toContain('cluster_dependency');
    cloud.writeText('playbook.yaml', playbook);
    expect(Object.values(await changes(cloud)).filter((change) => change !== 'update')).toEqual([]);
    const { steps } = (await cloud.plan()).plan;
    expect(
      steps.flatMap(({ address, diff }) =>
        Object.keys(diff)
          .filter((key) => key !== 'labels')
          .map((key) => `${address} ${key}`),
      ),
    ).toEqual([]);
  }
  const shown = await cloud.run(['adopt', 'playbook.yaml', '--format', 'json']);
  const adopted = await cloud.run([
    'adopt',
    'playbook.yaml',
    '--format',
    'json',
    '--confirm',
    JSON.parse(shown.stdout).digest,
  ]);
  expect(JSON.parse(adopted.stdout).steps.map(({ outcome }: { outcome: string }) => outcome)).toEqual(
    Array(33).fill('adopted'),
  );
  expect(writesOf(cloud)).toEqual([]);
});

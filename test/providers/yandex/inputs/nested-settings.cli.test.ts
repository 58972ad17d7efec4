import { expect, test } from 'vitest';
import { expectExit } from '../../../support/cloud/google.ts';
import { FOLDER } from '../../../support/cloud/yandex.ts';
import { SETTINGS, SETTINGS_EDITS } from '../../../support/yandex-services/settings.ts';
import {
  changes,
  declareServices,
  EVERYTHING,
  edited,
  openServices,
  openYcWithKnobs,
  theOne,
} from '../../../support/yandex-services/steps.ts';

test('nested settings and lists of ids are created, imported, changed and removed', async () => {
  const cloud = await openServices(SETTINGS, { operationPolls: 0 });
  const { playbook } = await cloud.json(
    `import --no-short --provider yandex --folder ${FOLDER} --credential sandbox --kind all`,
  );
  for (const key of ['cors', 'lifecycle_rules', 'policy', 'postgresql_config', 'network_ids', 'expires_at'])
    expect(playbook).toContain(` ${key}:`);
  cloud.writeText('playbook.yaml', playbook);
  expect(await changes(cloud)).toEqual({});

  declareServices(cloud, edited(SETTINGS, SETTINGS_EDITS));
  const applied = await cloud.converge();
  // `yc` can't unset a setting of PostgreSQL.
  expectExit(applied, 2);
  expect(applied.stderr.match(/\S+(?=: The removed value stays)/g)).toEqual([
    'postgresql_config.random_page_cost',
    'postgresql_config.search_path',
  ]);
  expect(await changes(cloud)).toEqual({});
  expect(theOne(cloud, 'storage bucket').row).not.toHaveProperty('cors');
  expect(theOne(cloud, 'dns zone').row['private_visibility']).toEqual({});
  const sent = cloud.fake.commands().find(({ argv }) => argv.includes('update-config'))?.argv;
  expect(sent?.filter((_, index) => sent[index - 1] === '--set')).toEqual(['max_connections=200']);
});

test.each<[string, string, object]>([
  ['are both given', 'pg', { security_group_id: 'enp1', security_group_ids: ['enp2'] }],
  ['takes no unit', 'pg', { postgresql_config: { work_mem: '4MB' } }],
  ["can't remove a policy", 'bucket', { policy: {} }],
  ['A rule needs one of', 'bucket', { lifecycle_rules: [{ id: 'idle' }] }],
  ['has no key', 'nodes', { zone_ids: ['ru-central1-a', 'ru-central1-b'] }],
  ['is not a time', 'account', { expires_at: 'tomorrow' }],
])('a refusal says "%s"', async (text, step, input) => {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, edited(EVERYTHING, { [step]: input }));
  const ended = await cloud.run(['plan', 'playbook.yaml', '--format', 'json']);
  expectExit(ended, 3);
  expect(ended.stdout).toContain(text);
});

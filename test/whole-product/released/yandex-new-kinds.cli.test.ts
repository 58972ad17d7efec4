// Release 0.13.0 had no step for a snapshot schedule or a YDB database. It wrote the two reports of this folder.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { expectExit } from '../../support/cloud/google.ts';
import { FOLDER } from '../../support/cloud/yandex.ts';
import { plant } from '../../support/yandex-services/others.ts';
import { EVERYTHING, only, openServices } from '../../support/yandex-services/steps.ts';
import { stateText } from '../../support/yandex-services/terraform.ts';

const LINES = {
  orphans: 'orphans playbook.yaml --unmanaged',
  drift: 'drift --from-terraform tf.json --credential yc_profile',
};
const TYPES = ['compute_snapshot_schedule', 'ydb_database_serverless', 'ydb_database_dedicated'];

/** Three resources are hand-made, and three of a state are gone. */
async function openFolder() {
  const cloud = await openServices(only(EVERYTHING, 'account'));
  const daily = { status: 'ACTIVE', schedule_policy: { expression: '@daily' }, snapshot_count: '7' };
  plant(cloud, 'compute snapshot-schedule', { id: 'fd8schedule000000001', name: 'daily', ...daily });
  const serverless_database = { storage_size_limit: '53687091200' };
  plant(cloud, 'ydb database', { id: 'etnserverless0000001', name: 'shop', status: 'RUNNING', serverless_database });
  plant(cloud, 'ydb database', {
    id: 'etndedicated00000001',
    name: 'big',
    status: 'RUNNING',
    resource_preset_id: 'medium',
  });
  const gone = TYPES.map((type, at) => [
    `yandex_${type}.gone`,
    { id: `gone000000000000000${at}`, name: 'gone', folder_id: FOLDER },
  ]);
  cloud.writeText('tf.json', stateText(Object.fromEntries(gone)));
  return cloud;
}

test.each(Object.entries(LINES))(
  "the findings of 0.13.0's %s stay known, and ignored by their URNs",
  async (verb, line) => {
    const cloud = await openFolder();
    const report = readFileSync(new URL(`yandex-${verb}-of-0.13.0.json`, import.meta.url), 'utf8');
    cloud.writeText('known.json', report);
    expectExit(await cloud.run(line.split(' ')), 2);
    expectExit(await cloud.run(`${line} --known known.json`.split(' ')), 0);

    const ignore = [...new Set(report.match(/yandex:(compute|ydb):[\w:/]+/g))].map((urn) => ({ urn, reason: 'ours' }));
    expect(ignore).toHaveLength(3);
    cloud.writeText('infra.yaml', JSON.stringify({ ignore }));
    expectExit(await cloud.run(line.split(' ')), 0);
  },
);

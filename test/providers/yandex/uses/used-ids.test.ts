import { expect, test } from 'vitest';
import { kindOf } from '../../../../src/providers/yandex/actions.ts';
import { usedIdsIn } from '../../../../src/providers/yandex/uses/used-ids.ts';

test('an id in a member that no release knows is a use, and nothing else of the response is kept', () => {
  const disk = {
    ...{ id: 'own', folder_id: 'folder', zone_id: 'ru-central1-a', description: 'described', name: 'data' },
    labels: { key_id: 'labelled' },
    source_snapshot_id: 'snapshot',
    instance_ids: ['machine'],
    future: [{ vault_ids: ['vault'], nested: { id: 'nested', password: 'hunter2', client_id: 'Not An Id' } }],
  };
  expect(usedIdsIn(kindOf('disk').uses, disk)).toEqual(['vault', 'nested']);
});

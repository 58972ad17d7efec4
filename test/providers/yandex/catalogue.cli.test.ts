import { expect, test } from 'vitest';
import { FOLDER, OTHER_FOLDER } from '../../support/cloud/yandex.ts';
import {
  declareServices,
  EVERYTHING,
  edited,
  openYcWithKnobs,
  type Steps,
} from '../../support/yandex-services/steps.ts';
import { APP, RECORDS, ROUTED } from './support/services.ts';

test.each<[string, Steps, string]>([
  ['a grant without a target', { it: ['iam.grant', { role: 'admin', subject: 'system:allUsers' }] }, 'MISSING_KEY'],
  ['a dependency and its id', edited(ROUTED, { routes: { network_id: 'enp123' } }), 'INPUT_CONFLICT'],
  ['two steps for one record set', { ...RECORDS, twice: EVERYTHING['web'] ?? ['', {}] }, 'INVALID_VALUE'],
  ["a label of infra's", edited(ROUTED, { net: { labels: { 'infra-stack': 'x' } } }), 'INVALID_VALUE'],
  ['a Windows line end in a variable', edited(APP, { app: { environment: { A: '1\r\n2' } } }), 'INVALID_VALUE'],
  ['a name that would be a flag', { it: ['postgresql.user', { cluster_id: 'c9q1', name: '--help' }] }, 'INVALID_VALUE'],
  [
    'a grant outside the guard',
    {
      it: [
        'iam.grant',
        { role: 'admin', subject: 'group:a', folder_id: OTHER_FOLDER },
        { guard: { require_folder: FOLDER } },
      ],
    },
    'GUARD',
  ],
])('%s is refused', async (_, steps, code) => {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, steps);
  const ended = await cloud.run(['plan', 'playbook.yaml', '--format', 'json']);
  expect([ended.code === 0, ended.stdout]).toEqual([false, expect.stringContaining(`"${code}"`)]);
  expect(cloud.commands).toEqual([]);
});

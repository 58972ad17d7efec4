import { expect, test } from 'vitest';
import { expectRefused, type Refusal } from '../support/gateway.ts';
import { FOLDER, gateway, linked, network, said } from '../support/steps.ts';

const REFUSED: readonly Refusal[] = [
  ['no folder', network({}, { settings: {} }), 'MISSING_KEY', 'folder_id'],
  ['no settings', network({}, { settings: null }), 'MISSING_KEY', 'folder'],
  [
    'a timeout of nothing',
    network({}, { settings: { folder_id: FOLDER, command_timeout: 0 } }),
    'INVALID_VALUE',
    'command_timeout',
  ],
  ['a read of 301 s', network({}, { settings: { folder_id: FOLDER, command_timeout: 301 } }), 'INVALID_VALUE', '300'],
  [
    'a mutation of 3601 s',
    network({}, { settings: { folder_id: FOLDER, mutation_timeout: 3601 } }),
    'INVALID_VALUE',
    '3600',
  ],
  [
    'an inventory of 100001',
    network({}, { settings: { folder_id: FOLDER, inventory_limit: 100_001 } }),
    'INVALID_VALUE',
    '100000',
  ],
  [
    'an invalid setting',
    network({}, { settings: { folder_id: FOLDER, profile: 'prod' } }),
    'UNKNOWN_KEY',
    'no setting "profile"',
  ],
];

test.each(REFUSED)('%s is refused', (_what, step, code, word) => {
  expectRefused(step, code, word);
});

test('a timeout of half a second is accepted', () => {
  const step = network({}, { settings: { folder_id: FOLDER, command_timeout: 0.5 } });
  expect(said(linked(gateway(step)).diagnostics)).toBe('');
});

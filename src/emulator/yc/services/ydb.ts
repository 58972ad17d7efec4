import { FakeFailure } from '../cli/failures.ts';
import { int64 } from '../cli/output.ts';
import type { Command } from '../resources/command.ts';
import { applySettings, type Service, type Setting, serviceCommands } from './define.ts';
import { bytes, NEGATABLE_PROTECTION } from './flag-values.ts';

const USUAL_LIMITS = { storage_size_limit: String(50 * 2 ** 30) };
const THROTTLED = { enable_throttling_rcu_limit: true, throttling_rcu_limit: '10' };

function units(member: string): Setting {
  return { type: 'int', path: `serverless_database.${member}`, value: (text) => int64(Number(text)) };
}

const LIMITS: Readonly<Record<string, Setting>> = {
  'sls-storage-size': bytes('serverless_database.storage_size_limit'),
  'sls-enable-throttling-rcu': { type: 'bool', path: 'serverless_database.enable_throttling_rcu_limit' },
  'sls-throttling-rcu': units('throttling_rcu_limit'),
  'sls-provisioned-rcu': units('provisioned_rcu_limit'),
};

/** The fake creates only serverless databases. A test puts a dedicated one's row into the state. */
const DATABASE: Service = {
  words: 'ydb database',
  noun: 'Database',
  idPrefix: 'etn',
  statuses: ['RUNNING', 'PROVISIONING', 'UPDATING'],
  hasAddLabels: true,
  hasGrants: true,
  lacksOperations: true,
  settings: {
    serverless: { type: 'bool', path: 'serverless_database', value: () => ({}), only: 'create' },
    ...LIMITS,
    ...NEGATABLE_PROTECTION,
  },
  defaults: { location_id: 'ru-central1' },
  afterSettings(call, { row }) {
    const isNew = call.flags.has('serverless');
    const { throttlesByDefault, limitResetsOthers } = call.world.knobs.services ?? {};
    const resets = limitResetsOthers && Object.keys(LIMITS).some((flag) => call.flags.has(flag));
    if (!isNew && !resets) return;
    row['serverless_database'] = { ...USUAL_LIMITS, ...(throttlesByDefault && THROTTLED) };
    applySettings(call, row, Object.entries(LIMITS));
  },
  created({ world, flags }, stored) {
    const { row, id, folderId } = stored;
    if (!flags.bool('serverless')) throw new FakeFailure('a dedicated database is not emulated');
    const path = `/${row['location_id']}/${world.state.folders[folderId]?.cloudId}/${id}`;
    row['endpoint'] = `grpcs://ydb.serverless.yandexcloud.net:2135/?database=${path}`;
    row['document_api_endpoint'] = `https://docapi.serverless.yandexcloud.net${path}`;
    stored.creatingReads = world.knobs.statusLagReads ?? 1;
  },
};

export const ydbCommands: readonly Command[] = serviceCommands(DATABASE);

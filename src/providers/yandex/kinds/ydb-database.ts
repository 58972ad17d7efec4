import * as z from 'zod/mini';
import { ofField } from '../../../core/changes/field-dangers.ts';
import type { JsonObject } from '../../../core/values/value.ts';
import { type DangerRule, protects } from '../../kit/dangers.ts';
import { numberField } from '../../kit/inputs.ts';
import { DESCRIPTION, defineKind, protectionObstacle } from '../define-kind.ts';
import { NEGATABLE_PROTECTION } from '../inputs/fields.ts';
import { clearedTo, UNLESS_LOWER } from '../inputs/if-removed.ts';
import type { Words } from '../kind-types.ts';
import type { Live } from '../live-resource.ts';
import { DEDICATED_YDB } from '../live-resource.ts';
import { base, bool, freeText, GIB, int, statusOf, word } from '../yc/response-schemas.ts';

const STORAGE = '--sls-storage-size';
const THROTTLING = '--sls-throttling-rcu';
const THROTTLES = '--sls-enable-throttling-rcu';
const PROVISIONED = '--sls-provisioned-rcu';
const UNITS = { min: 0, max: 10_000_000 };
const RESULTS = ['endpoint', 'api_endpoint', 'database_path', 'document_api_endpoint'];

const refusesQueries: DangerRule = {
  kind: 'stopped-workload',
  needsBothSides: false,
  find: (path, [before], [after]) =>
    after?.value === 0 && before?.value !== 0 ? [ofField(path, 'is 0, so the database refuses every query')] : [],
};

/** No read shows how much a database stores. */
const mayRefuseWrites: DangerRule = {
  kind: 'stopped-workload',
  needsBothSides: true,
  find: (path, [before], [after]) =>
    after?.value && Number(after.value) < Number(before?.value)
      ? [ofField(path, `shrinks to ${after.value}: a database that stores more refuses every write, even a DELETE`)]
      : [],
};

const limitsRow = z.object({
  storage_size_limit: z._default(int, 0),
  enable_throttling_rcu_limit: bool,
  throttling_rcu_limit: z._default(int, 0),
  provisioned_rcu_limit: z._default(int, 0),
});

const row = z.object({
  ...base,
  status: z.optional(word),
  endpoint: freeText,
  document_api_endpoint: freeText,
  deletion_protection: bool,
  resource_preset_id: z._default(word, ''),
  serverless_database: z.optional(limitsRow),
});

/** `yc` lists dedicated databases too. They take grants, but no step manages one. */
export const ydbDatabase = defineKind({
  kind: 'ydb_database',
  service: 'ydb',
  noun: 'YDB database',
  plural: 'YDB databases',
  data: 'protected',
  roles: { read: 'auditor', prefixes: ['ydb'] },
  dangers: { deletion_protection: protects(), throttling_rcu: refusesQueries, storage_size_gib: mayRefuseWrites },
  fields: [
    DESCRIPTION,
    {
      input: numberField('storage_size_gib', { min: 1, max: 1_000_000 }),
      change: 'in place',
      flag: (gib) => [STORAGE, `${gib}GB`],
      isResent: true,
      ifRemoved: clearedTo(50, UNLESS_LOWER),
    },
    {
      input: numberField('throttling_rcu', UNITS),
      change: 'in place',
      flag: (units) => [THROTTLES, THROTTLING, units],
      // The number stays: if `yc` ignored the switch, 0 would refuse every query.
      updateFlag: (units, _, { actual }) =>
        units === ''
          ? [`${THROTTLES}=false`, THROTTLING, String(actual['throttling_rcu'])]
          : [THROTTLES, THROTTLING, units],
      isResent: true,
      ifRemoved: clearedTo(''),
    },
    {
      input: numberField('provisioned_rcu', UNITS),
      change: 'in place',
      flag: PROVISIONED,
      usual: 0,
      isResent: true,
      ifRemoved: clearedTo(0),
    },
    NEGATABLE_PROTECTION,
  ],
  results: { outputs: RESULTS, stable: Object.fromEntries(RESULTS.map((key) => [key, []])) },
  uses: {
    // Only a dedicated database lies in a network.
    further: ['network', 'subnet', 'security_group'],
  },
  requests: { lacksOperations: true },
  health: { readyStatus: 'RUNNING' },
  create: { flags: () => ['--serverless'] },
  update: { resentFlags: keptLimits },
  watching: { summary: 'up to {storage_size_gib} GB, {resource_preset_id}' },
  row,
  live: (found) => ({
    status: statusOf(found.status, ['PROVISIONING', 'RUNNING', 'UPDATING', 'ERROR', 'DELETING', 'STARTING', 'STOPPED']),
    deletionObstacle: protectionObstacle(found.deletion_protection),
    outputs: resultsOf(found),
    ...settingsOf(found),
  }),
});

function resultsOf({ endpoint, document_api_endpoint }: z.infer<typeof row>): JsonObject {
  const [api_endpoint = '', database_path = ''] = endpoint.split(/\/?\?database=/);
  return { endpoint, api_endpoint, database_path, document_api_endpoint };
}

function settingsOf(found: z.infer<typeof row>): Partial<Live> {
  const { description, deletion_protection, resource_preset_id, serverless_database: limits } = found;
  if (limits === undefined) return { undeclarable: DEDICATED_YDB, fields: { resource_preset_id } };
  const { enable_throttling_rcu_limit: throttles, throttling_rcu_limit: units } = limits;
  return {
    otherSettings: throttles || units === 0 ? {} : { disabled_throttling_rcu: units },
    fields: {
      description,
      storage_size_gib: limits.storage_size_limit / GIB || '',
      throttling_rcu: throttles ? units : '',
      provisioned_rcu: limits.provisioned_rcu_limit,
      deletion_protection,
    },
  };
}

/** No document says whether an update keeps the limits that it has no flag for. */
function keptLimits(values: JsonObject, given: Words): Words {
  const { storage_size_gib: gib, throttling_rcu: units, provisioned_rcu, disabled_throttling_rcu } = values;
  const limits = [
    gib ? [STORAGE, sizeText(Number(gib))] : [],
    units === ''
      ? [`${THROTTLES}=false`, THROTTLING, String(disabled_throttling_rcu ?? 0)]
      : [THROTTLES, THROTTLING, String(units)],
    [PROVISIONED, String(provisioned_rcu)],
  ];
  return limits.filter(([flag = '']) => !given.includes(flag)).flat();
}

/** A size that was set by hand may be no whole number of GiB. */
function sizeText(gib: number): string {
  return Number.isInteger(gib) ? `${gib}GB` : `${Math.ceil(gib * 1024)}MB`;
}

import * as z from 'zod/mini';
import { keepsFor } from '../../kit/dangers.ts';
import { numberField, textField } from '../../kit/inputs.ts';
import { DESCRIPTION, defineKind } from '../define-kind.ts';
import { matches } from '../inputs/formats.ts';
import { clearedTo, staysOpen, UNLESS_SHORTER } from '../inputs/if-removed.ts';
import { logGroupName } from '../inputs/names.ts';
import { RESOURCE_LABEL } from '../live-resource.ts';
import { base, freeText, seconds, statusOf, word } from '../yc/response-schemas.ts';

const HOUR = 3600;

const streamRule = matches(
  /^\/[\w./-]{1,511}$/,
  '%s is not a stream such as /ru-central1/<folder>/<database>/<name>.',
  /[\w./-]/,
);

export const loggingGroup = defineKind({
  kind: 'logging_group',
  service: 'logging',
  noun: 'log group',
  plural: 'log groups',
  data: 'protected',
  roles: { read: 'auditor', prefixes: ['logging'] },
  dangers: { retention_period_hours: keepsFor },
  fields: [
    DESCRIPTION,
    {
      // The cloud's maximum is a quota, which starts at 31 days.
      input: numberField('retention_period_hours', { min: 1, max: 87_600 }),
      change: 'in place',
      flag: (hours) => ['--retention-period', `${hours}h`],
      ifRemoved: clearedTo(72, UNLESS_SHORTER),
    },
    {
      input: textField('data_stream', { rule: streamRule }),
      change: 'in place',
      flag: '--data-stream',
      ifRemoved: staysOpen('unsendable', ''),
    },
  ],
  naming: { rule: logGroupName, hasDefault: true },
  links: { namedIn: { input: 'log_options', key: 'log_group_id' } },
  uses: {
    logWriters: {
      serverless_container: 'log_options',
      serverless_function: 'log_options',
      serverless_api_gateway: 'log_options',
      kubernetes_cluster: 'master_logging',
    },
  },
  requests: { replacesLabels: true },
  row: z.object({ ...base, status: z.optional(word), retention_period: z.optional(seconds), data_stream: freeText }),
  live: ({ name, labels, description, status, retention_period: period, data_stream }) => ({
    status: statusOf(status, ['CREATING', 'ACTIVE', 'DELETING', 'ERROR']),
    isBuiltIn: name === 'default' && !(RESOURCE_LABEL in labels),
    fields: { description, retention_period_hours: period === undefined ? '' : period / HOUR, data_stream },
  }),
});

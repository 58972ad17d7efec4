import * as z from 'zod/mini';
import { textField } from '../../kit/inputs.ts';
import { digestRule, domainRule, matches, wordRule } from '../inputs/formats.ts';
import {
  deploying,
  RUNTIME_DEFAULTS,
  runtimeFields,
  runtimeFlags,
  runtimeRow,
  runtimeValues,
  variables,
} from '../inputs/serverless.ts';
import { DESCRIPTION, defineKind } from '../kind.ts';
import type { Live, Update, Words } from '../model.ts';
import { anyBase, freeText, int, listOf, statusOf, word } from '../yc/answers.ts';
import { network } from './network.ts';
import { serviceAccount } from './service-account.ts';

const VERSIONS = ['serverless', 'function', 'version'];
/** No answer names a version's package, so its description does. */
const PACKAGE = /^infra package=([^/]+)\/(\S+) sha256=([0-9a-f]{64})$/;

const objectRule = matches(
  /^\w[\w./+=-]{0,99}$/,
  'The object name %s must have 1 to 100 letters, digits and "_./+=-".',
  /[\w./+=-]/,
);

const versionRows = z.array(
  z.object({
    ...runtimeRow,
    description: freeText,
    runtime: word,
    entrypoint: freeText,
    tags: listOf(z.string()),
    environment: variables,
    resources: z.object({ memory: int }),
  }),
);

/** A function with its latest version, whose code is an archive in a bucket. */
export const serverlessFunction = defineKind({
  kind: 'serverless_function',
  service: 'serverless',
  noun: 'function',
  plural: 'functions',
  isSlow: true,
  replacesLabels: true,
  outputs: ['url'],
  fields: [
    DESCRIPTION,
    { input: textField('runtime', { required: true, rule: wordRule }), change: 'deploy' },
    { input: textField('entrypoint', { required: true, rule: wordRule }), change: 'deploy' },
    { input: textField('package_bucket_name', { required: true, rule: domainRule }), change: 'deploy' },
    { input: textField('package_object_name', { required: true, rule: objectRule }), change: 'deploy' },
    { input: textField('package_sha256', { required: true, rule: digestRule }), change: 'deploy' },
    ...runtimeFields(serviceAccount, network),
  ],
  defaults: () => RUNTIME_DEFAULTS,
  updateCommands: ({ update, changes, ...change }) => (changes('deploy') ? [...update, createVersion(change)] : update),
  row: z.object({ ...anyBase, status: z.optional(word), http_invoke_url: freeText }),
  live: ({ description, status, http_invoke_url: url }) => ({
    status: statusOf(status, ['CREATING', 'ACTIVE', 'DELETING', 'ERROR']),
    outputs: { url },
    fields: { description },
  }),
  details: { words: (functionId) => [...VERSIONS, 'list', '--function-id', functionId], read: latestVersion },
});

function createVersion({ id: functionId, desired }: Pick<Update, 'id' | 'desired'>): Words {
  const keys = ['runtime', 'entrypoint', 'package_bucket_name', 'package_object_name', 'package_sha256'];
  const { package_bucket_name: bucket, package_object_name: object, package_sha256: digest } = desired;
  return [
    ...[...VERSIONS, 'create', '--function-id', functionId],
    ...keys.flatMap((key) => [`--${key.replaceAll('_', '-')}`, String(desired[key])]),
    ...['--description', `infra package=${bucket}/${object} sha256=${digest}`],
    ...runtimeFlags(desired),
  ];
}

function latestVersion(rows: unknown): Partial<Live> | null {
  const { data } = versionRows.safeParse(rows);
  if (data === undefined) return null;
  const latest = data.find(({ tags, status }) => tags.includes('$latest') && status === 'ACTIVE');
  if (latest === undefined) return deploying(data);
  const [, bucket = '', object = '', digest = ''] = PACKAGE.exec(latest.description) ?? [];
  const fields = {
    ...runtimeValues(latest, latest.resources.memory, latest.environment),
    runtime: latest.runtime,
    entrypoint: latest.entrypoint,
    package_bucket_name: bucket,
    package_object_name: object,
    package_sha256: digest,
  };
  return { ...deploying(data), fields };
}

// The settings that a container's revision and a function's version share.

import * as z from 'zod/mini';
import { isSecretLeaf } from '../../../core/secrets/secret-keys.ts';
import {
  isUnknown,
  listOf as itemsOf,
  type Json,
  type JsonObject,
  mapAt,
  objectOf,
  omit,
  type ValueObject,
} from '../../../core/values/value.ts';
import {
  accepted,
  type InputPath,
  listField,
  mapField,
  numberField,
  objectField,
  problem,
  type Reading,
  rejected,
  scalar,
  textField,
} from '../../kit/inputs.ts';
import { reference } from '../define-kind.ts';
import type { Field, KindDefinition, UseRules, Words } from '../kind-types.ts';
import type { Live } from '../live-resource.ts';
import { usedIdsIn } from '../uses/used-ids.ts';
import { mapArgument, properties, quotableRule, repeated } from '../yc/flag-values.ts';
import { id, int, listOf, seconds, word } from '../yc/response-schemas.ts';
import { objectsAt, setField, sorted } from './fields.ts';
import { entryKeyRule, idRule, variableRule } from './formats.ts';
import { LOG_OPTIONS, liveLogOptions, logFlags, logOptionsRow } from './log-options.ts';

const MIB = 2 ** 20;
const ENVIRONMENT_BYTES = 4096;

/** A deployment sends every setting, because it is not known whether `yc` inherits the others. */
export const RUNTIME_DEFAULTS = {
  memory_mib: 128,
  execution_timeout_seconds: 3,
  concurrency: 1,
  service_account_id: '',
  network_id: '',
  environment: {},
  lockbox_variables: [],
};

const SECRET = objectField(
  'lockbox_variables',
  [
    textField('environment_variable', { required: true, rule: variableRule }),
    textField('id', { required: true, rule: idRule }),
    textField('version_id', { rule: idRule }),
    textField('key', { required: true, rule: entryKeyRule }),
  ],
  (given) => accepted(given['version_id'] === 'latest' ? omit(given, ['version_id']) : given),
);

/** The names of the declared variables that have no version. */
export function unpinnedNames(declared: Json): readonly (Json | undefined)[] {
  return itemsOf(declared)
    .map(objectOf)
    .filter((one) => !('version_id' in one))
    .map((one) => one['environment_variable']);
}

/** Without a version, a deployment takes the secret's current one. So any live version fits such a variable. */
function withDeclaredVersions(live: Json, declared: Json): Json {
  const names = unpinnedNames(declared);
  const secrets = itemsOf(live).map(objectOf);
  return sorted(secrets.map((one) => (names.includes(one['environment_variable']) ? omit(one, ['version_id']) : one)));
}

export function runtimeFields(account: KindDefinition, network: KindDefinition): readonly Field[] {
  return [
    { input: numberField('memory_mib', { min: 128, max: 8192, step: 128 }), change: 'deploy' },
    { input: numberField('execution_timeout_seconds', { min: 1, max: 3600 }), change: 'deploy' },
    { input: numberField('concurrency', { min: 1, max: 16 }), change: 'deploy' },
    reference('service_account', account, 'deploy'),
    reference('network', network, 'deploy'),
    {
      input: mapField('environment', readEnvironment),
      change: 'deploy',
      mayHoldSecrets: true,
      secretHint: STORE_IT,
      takesAnyText: true,
    },
    { input: setField(SECRET, { min: 0, max: 100 }), change: 'deploy', asDeclared: withDeclaredVersions },
    { ...LOG_OPTIONS, change: 'deploy' },
  ];
}

export const LASTING_SECRETS = "A variable without a version_id keeps its secret's version until the next deployment.";

const STORE_IT = 'Store it with yandex.lockbox.version.ensure, and list it under "lockbox_variables".';

const LONGEST_WORD = 4096;

function wordRule(word: string): string | null {
  return word.length > LONGEST_WORD ? `An entry has at most ${LONGEST_WORD} characters.` : quotableRule(word);
}

/** A container's command or arguments. */
export function wordsField(key: string): Field {
  const input = listField(textField(key, { rule: wordRule }), { min: 0, max: 100 }, (words, path) => {
    const at = words.findIndex((word, index) => isSecretLeaf(word, { [key]: words }, [key, String(index)]));
    const detail = `An entry of "${key}" looks like a secret, and would become an argument of yc.`;
    return at < 0 ? accepted(words) : rejected([...path, String(at)], detail, 'SECRET_MISPLACED', STORE_IT);
  });
  return { input, change: 'deploy', mayHoldSecrets: true, secretHint: STORE_IT, takesAnyText: true };
}

/** Variables become arguments of `yc`, so none may be a secret. */
function readEnvironment(given: ValueObject, path: InputPath): Reading {
  const entries = Object.entries(given).map(
    ([name, value]) => [name, isUnknown(value) ? value : scalar(value)] as const,
  );
  const problems = entries.flatMap(([name, value]) => {
    const at = [...path, name];
    if (value === null) return problem(at, `The variable ${name} must be a string, a number or a boolean.`);
    if (typeof value === 'string' && isSecretLeaf(value, { environment: given }, ['environment', name])) {
      return problem(
        at,
        `The variable ${name} looks like a secret, and would become an argument of yc.`,
        'SECRET_MISPLACED',
        STORE_IT,
      );
    }
    const wrong = variableRule(name) ?? (typeof value === 'string' ? quotableRule(value) : null);
    return wrong === null ? [] : problem(at, wrong);
  });
  const texts = entries.flat().filter((text) => typeof text === 'string');
  if (problems.length === 0 && Buffer.byteLength(texts.join('')) > ENVIRONMENT_BYTES)
    return rejected(path, 'The names and values of the variables may have 4 KiB in all.');
  return { value: Object.fromEntries(entries), problems };
}

export function runtimeFlags(desired: JsonObject): Words {
  const optional = (flag: string, value: unknown) => (value === '' ? [] : [flag, String(value)]);
  return [
    ...['--memory', `${desired['memory_mib']}M`],
    ...['--execution-timeout', `${desired['execution_timeout_seconds']}s`],
    ...['--concurrency', String(desired['concurrency'])],
    ...optional('--service-account-id', desired['service_account_id']),
    ...optional('--network-id', desired['network_id']),
    ...optional('--environment', mapArgument(Object.entries(mapAt(desired, 'environment')))),
    ...repeated('--secret', objectsAt(desired, 'lockbox_variables'), (secret) =>
      properties({
        id: secret['id'],
        'version-id': secret['version_id'],
        key: secret['key'],
        'environment-variable': secret['environment_variable'],
      }),
    ),
    ...logFlags(desired),
  ];
}

export const variables = z._default(z.record(z.string(), z.string()), {});

export const runtimeRow = {
  id,
  status: z._default(word, ''),
  execution_timeout: z._default(seconds, 0),
  concurrency: z._default(int, 1),
  service_account_id: z._default(id, ''),
  connectivity: z.optional(z.object({ network_id: z._default(id, '') })),
  log_options: logOptionsRow,
  secrets: listOf(
    z.object({ id, version_id: z._default(id, ''), key: z.string(), environment_variable: z._default(z.string(), '') }),
  ),
};

type RuntimeRow = z.infer<z.ZodMiniObject<typeof runtimeRow>>;

export function runtimeValues(
  row: RuntimeRow,
  memoryBytes: number,
  environment: JsonObject,
  folderId: string,
): JsonObject {
  return {
    memory_mib: memoryBytes / MIB,
    execution_timeout_seconds: row.execution_timeout,
    concurrency: row.concurrency,
    service_account_id: row.service_account_id,
    network_id: row.connectivity?.network_id ?? '',
    environment,
    lockbox_variables: sorted(row.secrets),
    log_options: liveLogOptions(row.log_options, folderId),
  };
}

export const LATEST = '$latest';

export const USED_BY_DEPLOYMENTS = [
  'service_account',
  'network',
  'subnet',
  'lockbox_secret',
  'lockbox_version',
  'storage_bucket',
];

/**
 * The deployments among `rows`, which are parsed from `response`. An older one without a tag gets no calls. A resource
 * is busy while one is still being made.
 */
export function deploymentsOf(
  rules: UseRules,
  response: unknown,
  rows: readonly (RuntimeRow & { readonly tags?: readonly string[] })[],
  latest: RuntimeRow | undefined,
): Partial<Live> {
  const deployments = rows.flatMap((row, at) => {
    const tags = row.tags?.filter((tag) => tag !== LATEST) ?? [];
    const getsCalls = row === latest || tags.length > 0 || row.status === 'CREATING';
    return getsCalls ? { tags, uses: usedIdsIn(rules, Object(response)[at]) } : [];
  });
  return { deployments, ...(rows.some(({ status }) => status === 'CREATING') && { status: 'UPDATING' }) };
}

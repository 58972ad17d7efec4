import * as z from 'zod/mini';
import type { InputProblem } from '../../../core/steps/action-spec.ts';
import { inlineValue } from '../../../core/text/inline-value.ts';
import { type JsonObject, objectOf, textAt, type ValueObject } from '../../../core/values/value.ts';
import { runsAs, widening } from '../../kit/access-widening.ts';
import { accepted, numberField, objectField, problem, textField } from '../../kit/inputs.ts';
import { defineKind, descriptionUpTo, fieldKey, reference } from '../define-kind.ts';
import { idRule, matches } from '../inputs/formats.ts';
import { clearedTo, staysOpen } from '../inputs/if-removed.ts';
import { longName } from '../inputs/names.ts';
import {
  checkSource,
  disputedBatch,
  liveSource,
  queueRule,
  SOURCE_FIELDS,
  sourceRows,
  TYPE,
  triggerFlag,
} from '../inputs/trigger-sources.ts';
import type { Field, KindDefinition, Words } from '../kind-types.ts';
import { base, int, seconds, statusOf, word } from '../yc/response-schemas.ts';
import { loggingGroup } from './logging-group.ts';
import { serverlessContainer } from './serverless-container.ts';
import { serverlessFunction } from './serverless-function.ts';
import { serviceAccount } from './service-account.ts';

const tagRule = matches(
  /^(\$latest|[a-z][-_0-9a-z]{0,62})$/,
  '%s is not the tag of a version, such as stable.',
  /[-_$0-9a-z]/,
);
const urlPathRule = matches(/^\/[!-~]{0,1023}$/, '%s is not a path such as /tasks.', /[!-~]/);

/** Many flags name the sort of resource that the trigger invokes. */
const targetOf = (desired: JsonObject) => ('container_id' in desired ? 'container' : 'function');

function invoked(name: string, kind: KindDefinition): Field {
  return {
    ...reference(name, kind, 'in place'),
    ...triggerFlag(`invoke-${name}-id`),
    refusal: (_, actual) => (actual === '' ? `can't be given to a trigger that invokes no ${name}` : null),
    isReplacedIfRefused: true,
  };
}

/** An object whose members are flags. `update` takes them after `--new-<target>-`. */
function ofTarget(input: Field['input'], flagsOf: (value: JsonObject) => Readonly<Record<string, unknown>>): Field {
  const words = (values: JsonObject, start: string): Words =>
    Object.entries(flagsOf(objectOf(values[input.key]))).flatMap(([name, value]) => [start + name, String(value)]);
  return {
    input,
    change: 'in place',
    flag: (_, desired) => words(desired, '--'),
    updateFlag: (_, changed, { desired }) => words(changed, `--new-${targetOf(desired)}-`),
    ifRemoved: staysOpen('unsendable', ''),
  };
}

const RETRY_SETTINGS = objectField(
  'retry_settings',
  [
    numberField('retry_attempts', { required: true, min: 1, max: 5 }),
    numberField('interval_seconds', { min: 10, max: 60 }),
  ],
  (given) => accepted({ interval_seconds: 10, ...given }),
);

const DEAD_LETTER_QUEUE = objectField('dead_letter_queue', [
  textField('queue_id', { required: true, rule: queueRule }),
  textField('service_account_id', { required: true, rule: idRule }),
]);

const FIELDS: readonly Field[] = [
  descriptionUpTo(500),
  TYPE,
  ...SOURCE_FIELDS,
  { ...reference('log_group', loggingGroup, 'in place'), ...triggerFlag('log-group-id') },
  { ...reference('queue_service_account', serviceAccount, 'in place'), ...triggerFlag('queue-service-account-id') },
  invoked('function', serverlessFunction),
  {
    input: textField('function_tag', { rule: tagRule }),
    change: 'in place',
    usual: '$latest',
    ...triggerFlag('invoke-function-tag'),
    ifRemoved: clearedTo('$latest'),
  },
  invoked('container', serverlessContainer),
  {
    input: textField('container_path', { rule: urlPathRule }),
    change: 'in place',
    ...triggerFlag('invoke-container-path'),
    ifRemoved: clearedTo(''),
  },
  {
    ...reference('service_account', serviceAccount, 'in place', { required: true }),
    flag: (accountId, desired) => [`--invoke-${targetOf(desired)}-service-account-id`, accountId],
    updateFlag: (accountId, _, { desired }) => [`--new-invoke-${targetOf(desired)}-service-account-id`, accountId],
  },
  ofTarget(RETRY_SETTINGS, (retry) => ({
    'retry-attempts': retry['retry_attempts'],
    'retry-interval': `${retry['interval_seconds']}s`,
  })),
  ofTarget(DEAD_LETTER_QUEUE, (queue) => ({
    'dlq-queue-id': queue['queue_id'],
    'dlq-service-account-id': queue['service_account_id'],
  })),
];

const text = z._default(z.string(), '');
const retries = {
  retry_settings: z.optional(z.object({ retry_attempts: z._default(int, 0), interval: z._default(seconds, 0) })),
  dead_letter_queue: z.optional(z.object({ queue_id: text, service_account_id: text })),
};
const ofFunction = { function_id: text, function_tag: text, service_account_id: text };
const ofContainer = { container_id: text, path: text, service_account_id: text };
const functionOnce = z.optional(z.object(ofFunction));
const functionRetried = z.optional(z.object({ ...ofFunction, ...retries }));
const containerRetried = z.optional(z.object({ ...ofContainer, ...retries }));
const retried = { invoke_function: functionRetried, invoke_container: containerRetried };

const ruleRow = z.object({
  timer: z.optional(
    z.object({
      ...sourceRows.timer,
      invoke_function: functionOnce,
      invoke_function_with_retry: functionRetried,
      invoke_container_with_retry: containerRetried,
    }),
  ),
  object_storage: z.optional(z.object({ ...sourceRows.object_storage, ...retried })),
  message_queue: z.optional(
    z.object({
      ...sourceRows.message_queue,
      invoke_function: functionOnce,
      invoke_container: z.optional(z.object(ofContainer)),
    }),
  ),
  logging: z.optional(z.object({ ...sourceRows.logging, ...retried })),
});

/** Other code gets the trigger's events, and runs with the account of its own version or revision. */
function invokes(noun: string, usual = '') {
  return widening((_, [had = usual], [has = usual]) =>
    has === had ? [] : [`it invokes the ${noun} ${inlineValue(has)}`],
  );
}

/** Invokes a function or a container: by a timer, or for the events of a bucket, a queue or a log group. */
export const serverlessTrigger = defineKind({
  kind: 'serverless_trigger',
  service: 'serverless',
  dangers: {
    service_account_id: runsAs,
    function_id: invokes('function'),
    // A baseline has no value for the usual tag.
    function_tag: invokes('tag', '$latest'),
    container_id: invokes('container'),
    container_path: invokes('path', '/'),
  },
  noun: 'trigger',
  plural: 'triggers',
  data: 'none',
  roles: { read: 'auditor', prefixes: ['functions'] },
  fields: FIELDS,
  naming: { rule: longName },
  input: { hasWideLabels: true, oneOf: [['function_id', 'container_id']], check },
  links: {
    check: (triggers) => triggers.flatMap(disputedBatch),
    claims: (values) => (values['queue_id'] ? [`the queue ${values['queue_id']}`] : []),
  },
  uses: { further: ['serverless_api_gateway', 'storage_bucket'] },
  requests: { subcommand: (desired) => textAt(desired, 'type').replace('_', '-') },
  import: {
    obstacle: ({ function_id, container_id }) =>
      function_id || container_id ? null : 'it has a type or a target that no input declares.',
  },
  row: z.object({ ...base, status: z.optional(word), rule: z._default(ruleRow, {}) }),
  live: ({ description, status, rule }) => {
    const fields: JsonObject = { description, type: '', ...liveSource(rule), ...liveAction(rule) };
    return {
      status: statusOf(status, ['ACTIVE', 'PAUSED']),
      fields,
    };
  },
});

function check(values: ValueObject): readonly InputProblem[] {
  const given = new Map(
    FIELDS.flatMap((field) =>
      [field.input.key, fieldKey(field)].filter((key) => key in values).map((key) => [fieldKey(field), key] as const),
    ),
  );
  const misplaced = Object.entries({ function_tag: 'container', container_path: 'function' })
    .filter(([key, target]) => given.has(key) && given.has(`${target}_id`))
    .map(([key, target]) =>
      problem([key], `A trigger of a ${target} takes no "${key}".`, 'INPUT_CONFLICT', 'Remove it.'),
    );
  return [...checkSource(values, given), ...misplaced];
}

type Retries = z.infer<z.ZodMiniObject<typeof retries>>;

function liveAction({ timer, object_storage, message_queue, logging }: z.infer<typeof ruleRow>): JsonObject {
  const other = object_storage ?? message_queue ?? logging;
  const toFunction = timer?.invoke_function_with_retry ?? timer?.invoke_function ?? other?.invoke_function;
  const toContainer = timer?.invoke_container_with_retry ?? other?.invoke_container;
  const action: (Retries & { service_account_id: string }) | undefined = toFunction ?? toContainer;
  const { retry_attempts = 0, interval = 0 } = action?.retry_settings ?? {};
  return {
    function_id: toFunction?.function_id ?? '',
    function_tag: toFunction ? toFunction.function_tag || '$latest' : '',
    container_id: toContainer?.container_id ?? '',
    container_path: toContainer?.path ?? '',
    service_account_id: action?.service_account_id ?? '',
    retry_settings: retry_attempts === 0 ? '' : { retry_attempts, interval_seconds: interval },
    dead_letter_queue: action?.dead_letter_queue ?? '',
  };
}

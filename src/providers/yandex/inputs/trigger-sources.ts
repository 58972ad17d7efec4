// The inputs that say when a trigger fires, and the rule that `yc` shows for each type.

import * as z from 'zod/mini';
import type { Diagnostic } from '../../../core/diagnostics.ts';
import type { InputProblem } from '../../../core/steps/action-spec.ts';
import { type JsonObject, textAt, type ValueObject } from '../../../core/values/value.ts';
import { choiceField, type InputField, numberField, problem, textField } from '../../kit/inputs.ts';
import { stepDiagnostic } from '../../kit/linking.ts';
import type { Field, LinkedStep } from '../kind-types.ts';
import { int, listOf, seconds, word } from '../yc/response-schemas.ts';
import { cronRule } from './cron.ts';
import { setField, sorted } from './fields.ts';
import { domainRule, matches, withoutSecrets } from './formats.ts';
import { clearedTo, staysOpen } from './if-removed.ts';
import { levelField } from './log-options.ts';
import { longName } from './names.ts';

const BATCH = ['batch_size', 'batch_cutoff_seconds'];
const RETRIES = ['retry_settings', 'dead_letter_queue'];

/** The desired keys that each type needs, and those that it may have. */
const TYPES: Readonly<Record<string, { readonly needs: readonly string[]; readonly takes: readonly string[] }>> = {
  timer: { needs: ['cron_expression'], takes: ['payload', ...RETRIES] },
  object_storage: { needs: ['bucket_id', 'events'], takes: ['prefix', 'suffix', ...BATCH, ...RETRIES] },
  // A message that fails goes back to its queue, which has the retries.
  message_queue: { needs: ['queue_id', 'queue_service_account_id'], takes: BATCH },
  logging: {
    needs: ['log_group_id'],
    takes: ['levels', 'resource_types', 'resource_ids', 'stream_names', ...BATCH, ...RETRIES],
  },
};

export const TYPE: Field = {
  input: choiceField('type', Object.keys(TYPES), { required: true, isStatic: true }),
  change: 'replace',
};

/** `update` has `--new-<name>` for each `--<name>` of `create`. */
export function triggerFlag(name: string, spell = (value: string) => value): Pick<Field, 'flag' | 'updateFlag'> {
  return { flag: (value) => [`--${name}`, spell(value)], updateFlag: (value) => [`--new-${name}`, spell(value)] };
}

function setting(input: InputField, flag = input.key.replaceAll('_', '-'), spell?: (value: string) => string): Field {
  return { input, change: 'in place', ...triggerFlag(flag, spell) };
}

/** An empty string removes it. */
function optionalText(key: string, maxLength: number): Field {
  const rule = withoutSecrets(`"${key}"`, READ_IT, (text) =>
    text.length <= maxLength && !text.includes('\0')
      ? null
      : `"${key}" has at most ${maxLength} characters, and no NUL.`,
  );
  return { ...setting({ ...textField(key, { rule }), mayBeEmpty: true }), ifRemoved: clearedTo('') };
}

const filter = (item: InputField) => setField(item, { min: 1, max: 100 });

export const queueRule = matches(
  /^yrn:yc:ymq:[\w-]+:\w+:[\w-]{1,80}$/,
  '%s is not the ARN of a standard queue, such as yrn:yc:ymq:ru-central1:<folder>:<name>.',
  /[\w:-]/,
);

const logSourceRule = matches(
  /^[a-zA-Z][\w.-]{1,62}$/,
  '%s must have 2 to 63 letters, digits, "_", "." and "-", and start with a letter.',
  /[\w.-]/,
);

const READ_IT = 'Let the function or container read the secret from Lockbox.';

const LOG_FILTERS = [
  setting(setField(levelField('levels'), { min: 1, max: 10 }), 'log-levels', (levels) => levels.toLowerCase()),
  setting(filter(textField('resource_types', { rule: logSourceRule }))),
  setting(filter(textField('resource_ids', { rule: logSourceRule }))),
  setting(filter(textField('stream_names', { rule: longName }))),
];

export const SOURCE_FIELDS: readonly Field[] = [
  setting(textField('cron_expression', { rule: cronRule })),
  { ...optionalText('payload', 4096), mayHoldSecrets: true, secretHint: READ_IT },
  setting(textField('bucket_id', { rule: domainRule })),
  setting(filter(choiceField('events', ['create-object', 'update-object', 'delete-object']))),
  optionalText('prefix', 1024),
  optionalText('suffix', 1024),
  setting(textField('queue_id', { rule: queueRule }), 'queue'),
  ...LOG_FILTERS.map((field) => ({ ...field, ifRemoved: staysOpen('unsendable', []) })),
  { ...setting(numberField('batch_size', { min: 1, max: 1000 })), ifRemoved: clearedTo(1) },
  {
    ...setting(numberField('batch_cutoff_seconds', { min: 0, max: 60 }), 'batch-cutoff', (cutoff) => `${cutoff}s`),
    ifRemoved: clearedTo(({ type }) => (type === 'message_queue' ? 10 : 1)),
  },
];

/** `given` has the desired keys of the step, each with the input that sets it. */
export function checkSource(values: ValueObject, given: ReadonlyMap<string, string>): readonly InputProblem[] {
  const type = textAt(values, 'type');
  const { needs = [], takes = [] } = TYPES[type] ?? {};
  const ofAnyType = Object.values(TYPES).flatMap((one) => [...one.needs, ...one.takes]);
  const foreign = [...given].filter(([key]) => ofAnyType.includes(key) && ![...needs, ...takes].includes(key));
  const isTooSoon = values['batch_cutoff_seconds'] === 0 && type !== 'message_queue';
  return [
    ...needs
      .filter((key) => !given.has(key))
      .map((key) => problem([], `A trigger of the type ${type} needs "${key}".`, 'MISSING_KEY')),
    ...foreign.map(([, input]) =>
      problem([input], `A trigger of the type ${type} takes no "${input}".`, 'INPUT_CONFLICT', 'Remove it.'),
    ),
    ...(isTooSoon ? [problem(['batch_cutoff_seconds'], 'Only a queue trigger takes a cutoff of 0.')] : []),
  ];
}

/** Yandex's manual has a lower bound than yc's reference, so a value between the two gets only a warning. */
const DISPUTED = [
  { type: 'message_queue', key: 'batch_cutoff_seconds', most: 20, byReference: 60 },
  { type: 'object_storage', key: 'batch_size', most: 10, byReference: 1000 },
];

export function disputedBatch({ step, values }: LinkedStep): readonly Diagnostic[] {
  const exceeded = DISPUTED.filter(({ type, key, most }) => values['type'] === type && Number(values[key]) > most);
  return exceeded.map(({ type, key, most, byReference }) => {
    const detail = `The cloud may refuse this "${key}": for a trigger of the type ${type}, Yandex's manual allows at most ${most}, although yc's reference allows ${byReference}.`;
    return { ...stepDiagnostic(step, problem([key], detail, 'INVALID_VALUE', `${key}: ${most}`)), severity: 'warning' };
  });
}

const text = z._default(z.string(), '');
const batch = { batch_settings: z.optional(z.object({ size: z._default(int, 0), cutoff: z._default(seconds, 0) })) };

export const sourceRows = {
  timer: { cron_expression: text, payload: text },
  object_storage: { bucket_id: text, event_type: listOf(word), prefix: text, suffix: text, ...batch },
  message_queue: { queue_id: text, service_account_id: text, ...batch },
  logging: {
    log_group_id: text,
    levels: listOf(word),
    resource_type: listOf(z.string()),
    resource_id: listOf(z.string()),
    stream_name: listOf(z.string()),
    ...batch,
  },
};

type Sources = {
  readonly [Type in keyof typeof sourceRows]?: z.infer<z.ZodMiniObject<(typeof sourceRows)[Type]>> | undefined;
};

/** The live values of a trigger's source. Empty for a type that no step can declare. */
export function liveSource({ timer, object_storage: bucket, message_queue: queue, logging }: Sources): JsonObject {
  if (timer) return { type: 'timer', cron_expression: timer.cron_expression, payload: timer.payload };
  const settings = (bucket ?? queue ?? logging)?.batch_settings;
  const batched = settings && { batch_size: settings.size || '', batch_cutoff_seconds: settings.cutoff };
  if (bucket) {
    const { bucket_id, prefix, suffix } = bucket;
    const events = bucket.event_type.map((event) =>
      event.replace('OBJECT_STORAGE_EVENT_TYPE_', '').toLowerCase().replace('_', '-'),
    );
    return { type: 'object_storage', bucket_id, events: sorted(events), prefix, suffix, ...batched };
  }
  if (queue)
    return {
      type: 'message_queue',
      queue_id: queue.queue_id,
      queue_service_account_id: queue.service_account_id,
      ...batched,
    };
  if (!logging) return {};
  return {
    type: 'logging',
    log_group_id: logging.log_group_id,
    levels: sorted(logging.levels),
    resource_types: sorted(logging.resource_type),
    resource_ids: sorted(logging.resource_id),
    stream_names: sorted(logging.stream_name),
    ...batched,
  };
}

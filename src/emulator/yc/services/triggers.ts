import { isObject, type JsonObject, objectAt } from '../../json.ts';
import { ClientFailure, invalid, invalidField, precondition } from '../cli/failures.ts';
import { int64 } from '../cli/output.ts';
import type { Call, Command } from '../resources/command.ts';
import { storedOf } from '../world/services.ts';
import type { Stored } from '../world/state.ts';
import { edit, type Service, type Setting, serviceCommands } from './define.ts';
import { idOf, secondsIn, within } from './flag-values.ts';
import { ACCOUNT } from './iam.ts';
import { LOG_GROUP, levelOf } from './logging.ts';
import { CONTAINER, FUNCTION } from './serverless.ts';

const TRIGGER: Service = {
  words: 'serverless trigger',
  longestDescription: 500,
  noun: 'Trigger',
  idPrefix: 'a1s',
  statuses: ['ACTIVE'],
  hasAddLabels: true,
};

type Settings = Readonly<Record<string, Setting>>;

const text = (path: string): Setting => ({ type: 'string', path });
const list = (path: string, spell = (item: string) => item): Setting => ({
  type: 'list',
  path,
  value: (items) => items.split(',').map(spell),
});
const count = (path: string, min: number, max: number): Setting => ({
  type: 'int',
  path,
  value: (given) => int64(within(path, Number(given), min, max)),
});
const span = (path: string, min: number, max: number): Setting => ({
  type: 'string',
  path,
  value: (given) => `${within(path, secondsIn(given), min, max)}s`,
});
const batch = (shortest: number): Settings => ({
  'batch-size': count('batch_settings.size', 1, 1000),
  'batch-cutoff': span('batch_settings.cutoff', shortest, 60),
});

const CRON_RANGES = [
  [0, 59],
  [0, 23],
  [1, 31],
  [1, 12],
  [1, 7],
  [1970, 2099],
];

function cronOf(expression: string): string {
  const fields = expression.split(' ');
  if (fields.length < 5 || fields.length > 6 || (fields[2] === '?') === (fields[4] === '?'))
    throw invalid('Invalid cron expression');
  for (const [at, field] of fields.entries()) {
    const [min = 0, max = 0] = CRON_RANGES[at] ?? [];
    // A step, the number of a week and an offset from the last day are no values.
    const values = field.replace(/(\/|#|L-)\d+/gi, '').match(/\d+/g) ?? [];
    if (values.some((value) => Number(value) < min || Number(value) > max)) throw invalid('Invalid cron expression');
  }
  return expression;
}

function eventOf(event: string): string {
  if (!/^(create|update|delete)-object$/.test(event)) throw new ClientFailure(`unknown event "${event}"`);
  return `OBJECT_STORAGE_EVENT_TYPE_${event.toUpperCase().replace('-', '_')}`;
}

interface Source {
  readonly required: readonly string[];
  /** Their paths start inside the source's rule. */
  readonly settings: Settings;
  /** The default of `--batch-cutoff`. */
  readonly cutoff?: string;
}

/** By the word after `create`. */
const SOURCES: Readonly<Record<string, Source>> = {
  timer: {
    required: ['cron-expression'],
    settings: { 'cron-expression': { ...text('cron_expression'), value: cronOf }, payload: text('payload') },
  },
  'object-storage': {
    required: ['bucket-id', 'events'],
    settings: {
      'bucket-id': text('bucket_id'),
      events: list('event_type', eventOf),
      prefix: text('prefix'),
      suffix: text('suffix'),
      ...batch(1),
    },
    cutoff: '1s',
  },
  'message-queue': {
    required: ['queue', 'queue-service-account-id'],
    settings: { queue: text('queue_id'), 'queue-service-account-id': idOf(ACCOUNT, 'service_account_id'), ...batch(0) },
    cutoff: '10s',
  },
  logging: {
    required: ['log-group-id'],
    settings: {
      'log-group-id': idOf(LOG_GROUP, 'log_group_id'),
      'log-levels': list('levels', levelOf),
      'resource-types': list('resource_type'),
      'resource-ids': list('resource_id'),
      'stream-names': list('stream_name'),
      ...batch(1),
    },
    cutoff: '1s',
  },
};

const TARGETS = ['function', 'container'] as const;
type Target = (typeof TARGETS)[number];

const RETRIES: Settings = {
  'retry-attempts': count('retry_settings.retry_attempts', 1, 5),
  'retry-interval': span('retry_settings.interval', 10, 60),
  'dlq-queue-id': text('dead_letter_queue.queue_id'),
  'dlq-service-account-id': idOf(ACCOUNT, 'dead_letter_queue.service_account_id'),
};

function invoking(target: Target): Settings {
  return {
    [`invoke-${target}-id`]: idOf(target === 'function' ? FUNCTION : CONTAINER, `${target}_id`),
    [`invoke-${target}-service-account-id`]: idOf(ACCOUNT, 'service_account_id'),
    ...(target === 'function'
      ? { 'invoke-function-tag': text('function_tag') }
      : { 'invoke-container-path': text('path') }),
  };
}

function moved(settings: Settings, flagStart: string, pathStart: string): Settings {
  return Object.fromEntries(
    Object.entries(settings).map(([flag, one]) => [flagStart + flag, { ...one, path: `${pathStart}.${one.path}` }]),
  );
}

/** The commands `create <type>` and `update <type>`. */
function commandsOf([type, { required, settings, cutoff }]: readonly [string, Source]): readonly Command[] {
  const rule = `rule.${type.replace('-', '_')}`;
  const actionOf = (target: Target) => `${rule}.invoke_${target}${type === 'timer' ? '_with_retry' : ''}`;
  const retries = type === 'message-queue' ? {} : RETRIES;
  const creating = (target: Target): Service => ({
    ...TRIGGER,
    createVerb: `create ${type}`,
    required,
    settings: {
      ...moved(settings, '', rule),
      ...Object.assign({}, ...TARGETS.map((one) => moved(invoking(one), '', actionOf(one)))),
      ...moved(retries, '', actionOf(target)),
    },
    defaults: {
      ...(cutoff && { [`${rule}.batch_settings`]: { size: '1', cutoff } }),
      ...(target === 'function' && { [`${actionOf(target)}.function_tag`]: '$latest' }),
    },
    afterSettings: checkTrigger,
  });
  const updating: Service = {
    ...TRIGGER,
    settings: Object.assign(
      moved(settings, 'new-', rule),
      ...TARGETS.map((one) => ({
        ...moved(invoking(one), 'new-', actionOf(one)),
        ...moved(retries, `new-${one}-`, actionOf(one)),
      })),
    ),
    afterSettings: checkTrigger,
  };
  const toFunction = commandIn(creating('function'), `create ${type}`);
  const toContainer = commandIn(creating('container'), `create ${type}`);
  return [
    { ...toFunction, run: (call) => (call.flags.has('invoke-container-id') ? toContainer : toFunction).run(call) },
    { ...commandIn(updating, 'update'), words: `${TRIGGER.words} update ${type}` },
  ];
}

function commandIn(service: Service, verb: string): Command {
  const found = serviceCommands(service).find(({ words }) => words === `${service.words} ${verb}`);
  if (found === undefined) throw new TypeError(`there is no command ${verb}`);
  return found;
}

/** A trigger has one source and one action, and a queue one trigger. */
function checkTrigger({ world }: Call, { id, row }: Stored): void {
  if (String(row['name']).length < 3) throw invalidField('name', 'Field does not match the pattern');
  const [source = {}, ...others] = Object.values(objectAt(row, 'rule') ?? {}).filter(isObject);
  if (others.length > 0) throw new ClientFailure('the trigger has another type');
  if (Object.keys(source).filter((key) => key.startsWith('invoke_')).length !== 1)
    throw new ClientFailure('exactly one of a function and a container must be specified');
  const queueOf = (trigger: JsonObject) => objectAt(objectAt(trigger, 'rule') ?? {}, 'message_queue')?.['queue_id'];
  const isRival = (other: Stored) => other.id !== id && queueOf(other.row) === queueOf(row);
  if (queueOf(row) !== undefined && storedOf(world.state, TRIGGER.words).some(isRival))
    throw precondition('The queue has a trigger already');
}

export const triggerCommands: readonly Command[] = [
  ...serviceCommands(TRIGGER).filter(({ words }) => !/ (create|update)$/.test(words)),
  ...Object.entries(SOURCES).flatMap(commandsOf),
  edit(TRIGGER, 'pause', {}, (_, { row }) => {
    row['status'] = 'PAUSED';
  }),
];

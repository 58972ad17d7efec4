import { type JsonObject, listOf, textAt } from '../../../../core/values/value.ts';
import { objectsIn } from '../../../kit/terraform/json.ts';
import { blockOf, inSeconds, optionalBlock, type TerraformKind } from '../attributes.ts';

/** For each source of a trigger, gives the members that Terraform has under other names or in another form. */
const SOURCES: Readonly<Record<string, (source: JsonObject) => JsonObject>> = {
  timer: () => ({}),
  message_queue: () => ({}),
  object_storage: (source) => ({
    event_type: ['create', 'update', 'delete']
      .filter((event) => source[event] === true)
      .map((event) => `OBJECT_STORAGE_EVENT_TYPE_${event.toUpperCase()}_OBJECT`),
  }),
  logging: (source) => ({
    log_group_id: textAt(source, 'group_id'),
    levels: listOf(source['levels']).map((level) => String(level).toUpperCase()),
    resource_type: listOf(source['resource_types']),
    resource_id: listOf(source['resource_ids']),
    stream_name: listOf(source['stream_names']),
  }),
};

export const terraform: TerraformKind = {
  type: 'yandex_function_trigger',
  row: (trigger) => {
    const rules = Object.entries(SOURCES).flatMap(([type, respell]) =>
      objectsIn(trigger[type]).map((source) => {
        const batch_settings = { size: source['batch_size'] ?? null, cutoff: inSeconds(source['batch_cutoff']) };
        const action = actionRow(trigger, type === 'timer' ? '_with_retry' : '');
        return [type, { ...source, ...respell(source), batch_settings, ...action }];
      }),
    );
    return { rule: Object.fromEntries(rules) };
  },
  undeclarable: ['message_queue.0.visibility_timeout'],
};

function actionRow(trigger: JsonObject, ending: string): JsonObject {
  const target = optionalBlock(trigger['container']) === null ? 'function' : 'container';
  const { id = null, tag = null, retry_attempts = null, retry_interval, ...rest } = blockOf(trigger[target]);
  const action = {
    ...rest,
    [`${target}_id`]: id,
    function_tag: tag,
    retry_settings: { retry_attempts, interval: inSeconds(retry_interval) },
    dead_letter_queue: optionalBlock(trigger['dlq']),
  };
  return { [`invoke_${target}${ending}`]: action };
}

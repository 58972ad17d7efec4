import type { FoundFields, Setting } from '../../../../core/changes/baseline.ts';
import { isAtOrBelow, memberAt, topField, withValue } from '../../../../core/value-paths.ts';
import { type Json, listOf, once } from '../../../../core/values/value.ts';
import type { DangerRules } from '../../../kit/dangers.ts';
import { switchIn } from '../../../kit/metadata-switches.ts';
import type { MergeInput } from './field-node.ts';

const switchesOf = once((dangers: DangerRules | undefined) =>
  Object.entries(dangers ?? {}).flatMap(([list, rules]) =>
    [rules].flat().flatMap(({ switches = [] }) => switches.map((name) => ({ list, name }))),
  ),
);

/** A metadata item is remembered by its name alone, unless a danger depends on whether it is on. */
export function withSwitches(fields: FoundFields, { schema, live }: MergeInput): FoundFields {
  // Nobody can turn a switch in an immutable object, so a baseline that skips the object needs none.
  const isFixedAndSkipped = (list: string) =>
    schema.at(topField(list)).isFixed && [...fields.skipped].some((outer) => isAtOrBelow(list, outer));
  return switchesOf(schema.rules.dangers)
    .filter(({ list }) => !isFixedAndSkipped(list))
    .reduce((known, { list, name }) => withSwitch(known, live, list, name), fields);
}

/** The item is added once more with its state, also if it is not set, so that its removal can be judged. */
function withSwitch(fields: FoundFields, live: Json, list: string, name: string): FoundFields {
  const [path, listKeys] = [`${list}[${name}]`, list.split('.')];
  if (fields.skipped.has(path) || fields.skipped.has(list)) return fields;
  const itemsIn = (resource: Json) => listOf(memberAt(resource, listKeys));
  const [state, items] = [switchIn(itemsIn(live), name), itemsIn(fields.live)];
  const keys = [...listKeys, String(items.length), 'value'];
  const own: Setting[] = state === null ? [] : [{ path, keys, value: state, mark: state }];
  return {
    ...fields,
    live: withValue(fields.live, listKeys, [...items, { key: name, value: state }]),
    settings: [...fields.settings.filter((setting) => setting.path !== path), ...own],
    elements: new Map([...fields.elements, [path, keys]]),
  };
}

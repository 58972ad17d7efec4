// Edits a label that a step gets from the key `labels`. Other steps may inherit it too, so the step gets its own.

import { LABEL_FIELDS } from '../../core/steps/common-keys.ts';
import type { Step } from '../../core/steps/step.ts';
import { hasPath } from '../../core/value-paths.ts';
import { type Json, type JsonObject, jsonEquals, memberOf, objectOf } from '../../core/values/value.ts';
import { InstancePositions } from '../steps/build.ts';
import { STEP_ORDER } from '../syntax/layout.ts';
import { child } from '../yaml/tree.ts';
import { edited, type InputDiff, type InputEdit, isSameValue, KEY_LABELS, valueAtPath } from './input-edits.ts';
import type { Override } from './stack-overrides.ts';

const LABEL_PATH = new RegExp(`^(${LABEL_FIELDS.map(RegExp.escape).join('|')})(?:\\.(.+))?$`);

/** The edits of the key's labels that a difference needs. `values` are the step's `editableValues`. */
export function labelEdits(values: JsonObject, { path, desired, actual }: InputDiff): readonly InputEdit[] {
  const [, field, only] = LABEL_PATH.exec(path) ?? [];
  if (field === undefined || desired === null) return [];
  const names = only === undefined ? Object.keys(objectOf(desired)) : [only];
  return names.flatMap((name): InputEdit[] => {
    const declared = memberOf(values[KEY_LABELS], name);
    const live = only === undefined ? (memberOf(actual, name) ?? null) : actual;
    const keys = [KEY_LABELS, name];
    if (declared === undefined) return [];
    // The key's label would also take the place of one that leaves the input.
    if (live === null) return [{ kind: 'remove', keys }];
    const isInInput = valueAtPath(values, `${field}.${name}`) !== null;
    return isInInput || isSameValue(declared, live) ? [] : [{ kind: 'replace', keys, value: live }];
  });
}

/** The edited `desired` values of a step. Once its keys give no label, it declares no field for them. */
export function withoutEmptiedLabels({ input, commonKeys }: Step, desired: Json): Json {
  if (commonKeys?.labels === undefined) return desired;
  const emptied = LABEL_FIELDS.filter((field) => jsonEquals(valueAtPath(desired, field), {}) && !hasPath(input, field));
  return edited(
    desired,
    emptied.map((field) => ({ kind: 'remove', keys: field.split('.') })),
  );
}

/** The step's own label in place of an inherited one. Null if the step's key has the label, or is a template. */
export function ownLabel({ positions }: Step, edit: InputEdit): Override | null {
  const [first, name = ''] = edit.keys.map(String);
  if (first !== KEY_LABELS || !(positions instanceof InstancePositions)) return null;
  const { tool } = positions.rendered.entry.written;
  if (tool.kind !== 'provider') return null;
  const labels = child(tool.node, 'labels');
  const override = { kind: 'override', edit: withoutRemoval(edit) } as const;
  const before = [...tool.node.entries.keys()].find((key) => STEP_ORDER.indexOf(key) > STEP_ORDER.indexOf('labels'));
  if (labels === null)
    return { ...override, node: tool.node, key: 'labels', before, value: { [name]: null }, depth: 1 };
  if (labels.kind !== 'map' || labels.entries.has(name)) return null;
  return { ...override, node: labels, key: name, value: null, depth: 2 };
}

/** A label without a value drops the inherited one. */
function withoutRemoval(edit: InputEdit): InputEdit {
  return edit.kind === 'remove' ? { kind: 'replace', keys: edit.keys, value: null } : edit;
}

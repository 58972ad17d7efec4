// Checks that a step uses the keys of place that it has, and none that it may not use.

import { PLACE_KEYS, type PlaceKey, type WrittenInput } from '../../core/steps/common-keys.ts';
import { isUnknown, type ValueObject } from '../../core/values/value.ts';
import { hasCommonKeys, type KeyLevel } from '../render/inherited-keys.ts';
import { entryOf } from '../yaml/tree.ts';
import type { ChosenTool, WorkflowEntry } from './instances.ts';

/**
 * Notes which keys the step uses, and reports the refused ones. Returns the input, with each used key that waits for
 * another step's result: the planner fills results only into inputs.
 */
export function usePlaceKeys(
  entry: WorkflowEntry,
  level: KeyLevel,
  chosen: ChosenTool,
  step: WrittenInput,
): ValueObject {
  const needsCheck = (key: PlaceKey) => {
    const place = level.place(key);
    if (place === undefined) return false;
    return (
      place.refusal !== undefined || isUnknown(place.value) || (place.level.isOfStep && !place.level.used.has(key))
    );
  };
  if (step.commonKeys === undefined || !PLACE_KEYS.some(needsCheck)) return step.input;
  const used = chosen.catalogue.shortForm?.placeKeysUsedBy(chosen.action, step) ?? new Map<PlaceKey, null>();
  let { input } = step;
  for (const [key, inputKey] of used) {
    const place = level.place(key);
    place?.level.used.add(key);
    if (place?.refusal !== undefined) entry.context.findings.push(place.refusal);
    if (isUnknown(place?.value) && inputKey !== null) input = { ...input, [inputKey]: place.value };
  }
  return input;
}

const WHY_UNUSED: Readonly<Record<PlaceKey, string>> = {
  project: 'A full name takes no project from a key, and neither does a step that deletes or is authoritative.',
  region: 'Only a short name of a regional resource takes it.',
  zone: 'Only a short name of a zonal resource takes it.',
};

/** Whoever writes such a key expects the resource there. */
export function checkOwnKeys(entry: WorkflowEntry): void {
  const { written, context, address } = entry;
  const { tool } = written;
  if (!('node' in tool) || !hasCommonKeys(tool.node)) return;
  const levels = (entry.iterations() ?? []).map(context.keys);
  for (const key of PLACE_KEYS) {
    const owners = levels.filter((level) => level.own(key) !== undefined);
    if (owners.length === 0 || owners.some((level) => level.used.has(key))) continue;
    const isUse = tool.kind === 'module';
    const detail = isUse
      ? `No step of ${tool.use} uses the key "${key}".`
      : `The step "${written.name}" does not use its key "${key}". ${WHY_UNUSED[key]}`;
    const inInput =
      key === 'project'
        ? 'or write the project in the input'
        : `or, if the kind also has a ${key === 'zone' ? 'zonal' : 'regional'} form, move it into the input`;
    const hint = isUse ? `remove it, or write with: { ${key}: ... }` : `remove it, ${inInput}`;
    context.findings.add('PLACE_UNUSED', detail, entryOf(tool.node, key) ?? written.node, { hint, address });
  }
}

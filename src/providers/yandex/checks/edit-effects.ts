// The effect of an edit on the running resource, by its kind's `effects` and its `running` values.

import type { Change } from '../../../core/changes/change.ts';
import type { Diagnostic } from '../../../core/diagnostics.ts';
import type { Readiness } from '../../../core/steps/readiness.ts';
import { jsonEquals, type ValueObject } from '../../../core/values/value.ts';
import { effectWarnings } from '../../kit/edit-effects.ts';
import { kindOf } from '../actions.ts';
import type { Live } from '../live-resource.ts';

/** A refused update has no effect, and neither has an edit back to the value that still runs. */
export function effectsOfUpdate({ kind, running = {} }: Live, change: Change): readonly Diagnostic[] {
  if (change.refusals.length > 0) return [];
  const edits = change.leaves.filter(({ path, desired }) => !(path in running && jsonEquals(running[path], desired)));
  const sides = { before: { ...change.before, ...running }, after: change.after };
  return effectWarnings(kindOf(kind).effects ?? [], edits, sides);
}

/** The readiness of a resource that stores a declared value, but does not use it yet. */
export function waitingEdit({ kind, fields, running = {} }: Live, desired: ValueObject): Readiness | undefined {
  const isStored = (key: string) => key in desired && jsonEquals(desired[key], fields[key]);
  const key = Object.keys(running).find((one) => isStored(one) && !jsonEquals(fields[one], running[one]));
  if (key === undefined) return undefined;
  const { noun, effects } = kindOf(kind);
  const hint = effects?.find((effect) => effect.fields.includes(key))?.hint;
  const reason = `${key} is ${fields[key]}, but the ${noun} still uses ${running[key]}.`;
  return { kind: 'waiting', reason, ...(hint && { hint }) };
}

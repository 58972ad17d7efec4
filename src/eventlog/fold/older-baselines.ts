// A baseline leaves out empty values, so it can't show whether a field was empty or was never read. For a field that
// a later release began to watch, only the version in its row tells.

import { EMPTY_OBJECT } from '../../core/changes/baseline.ts';
import { unwatchedFields } from '../../core/changes/late-fields.ts';
import { type Baseline, type FieldMemory, type ProviderFact, UNRECORDED } from '../../core/log/facts.ts';
import { isAtOrBelow } from '../../core/value-paths.ts';
import { listOf } from '../../core/values/value.ts';

let urnStarts: readonly string[] | undefined;

/** Whether a release may have taken an unrecorded field of this resource for a change. None did so with an empty object. */
export function mayLackFields(urn: string): boolean {
  urnStarts ??= [...unwatchedFields('google')('0.0.0')]
    .filter(([, fields]) => fields.some((field) => field !== EMPTY_OBJECT))
    .map(([kind]) => `google:${kind.replace('.', ':')}:`);
  return urn.startsWith('yandex:') || urnStarts.some((start) => urn.startsWith(start));
}

/**
 * Notes in the fact's baseline which fields were never recorded: by the `version` that wrote the fact, or by the
 * `earlier` baseline that the fact carries on.
 */
export function withUnrecordedFields(fact: ProviderFact, version = '', earlier: Baseline = {}): ProviderFact {
  const { memory } = fact;
  if (memory?.baseline === undefined) return fact;
  const unwatched = unwatchedFields(fact.provider)(version).get(fact.resource_type) ?? [];
  const carried = takenForChanges(earlier, memory);
  if (unwatched.length + carried.length === 0) return fact;
  const missing = [...new Set([...listOf(memory.baseline[UNRECORDED]), ...unwatched, ...carried])];
  return { ...fact, memory: { ...memory, baseline: { ...memory.baseline, [UNRECORDED]: missing } } };
}

/** Releases up to 0.9.0 took the value of an unrecorded field for somebody's change, and so did not record it either. */
function takenForChanges(earlier: Baseline, { open_changes: changes = [] }: FieldMemory): readonly string[] {
  const undeclared = changes.filter(({ mark }) => mark !== null);
  return listOf(earlier[UNRECORDED])
    .map(String)
    .filter((field) => undeclared.some(({ path }) => isAtOrBelow(path, field)));
}

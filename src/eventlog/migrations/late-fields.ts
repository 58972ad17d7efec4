// A baseline leaves out empty values, so it can't show whether a field was empty or was never read. For a field that
// a later release began to watch, these migrations say so under `UNRECORDED`. `npm run tables:late` writes the table.

import { EMPTY_OBJECT } from '../../core/changes/baseline.ts';
import { append } from '../../core/graph.ts';
import { type Baseline, type FieldMemory, type ProviderFact, UNRECORDED } from '../../core/log/facts.ts';
import type { Owned } from '../../core/log/fold.ts';
import { isAtOrBelow } from '../../core/value-paths.ts';
import { lazily, listOf, omit, once } from '../../core/values/value.ts';
import TABLE from './late-fields.json' with { type: 'json' };
import { RECORDED } from './packed-marks.ts';
import { isBefore } from './releases.ts';

/** By provider, the release that began to watch a field, and that field: the kinds, separated by spaces. */
const LATE: Readonly<Record<string, Readonly<Record<string, Readonly<Record<string, string>>>>>> = TABLE;

/** Up to 0.18.0, a baseline lists under `RECORDED` which of Yandex's new fields of these two releases it has. */
const isListed = (provider: string, release: string) => provider === 'yandex' && ['0.8.0', '0.9.0'].includes(release);

function fieldsByKind(provider: string, isWanted: (release: string) => boolean): ReadonlyMap<string, string[]> {
  const byKind = new Map<string, string[]>();
  const rows = Object.entries(LATE[provider] ?? {}).flatMap(([release, fields]) =>
    isWanted(release) ? Object.entries(fields) : [],
  );
  for (const [field, kinds] of rows) for (const kind of kinds.split(' ')) append(byKind, kind, field);
  return byKind;
}

const listedFields = once((provider: string) => fieldsByKind(provider, (release) => isListed(provider, release)));

/** By provider, version and kind: the fields that only this version tells to be missing from its baselines. */
const unwatchedFields = once((provider: string) =>
  once((version: string) =>
    fieldsByKind(provider, (release) => isBefore(version, release) && !isListed(provider, release)),
  ),
);

/** Replaces a baseline's list of the late fields that it has by those that it lacks. */
export function withUnlistedFields(fact: ProviderFact): ProviderFact {
  const baseline = fact.memory?.baseline;
  if (baseline === undefined) return fact;
  const listed = listedFields(fact.provider).get(fact.resource_type);
  if (listed === undefined && baseline[RECORDED] === undefined) return fact;
  const missing = listed?.filter((field) => !listOf(baseline[RECORDED]).includes(field)) ?? [];
  return withUnrecorded(fact, omit(baseline, [RECORDED]), missing);
}

/** Notes the fields that the fact's `release` did not watch, or that stay unrecorded from the `earlier` baseline. */
export function withUnwatchedFields(fact: ProviderFact, earlier: Owned | undefined, release: string): ProviderFact {
  const { memory } = fact;
  if (memory?.baseline === undefined) return fact;
  const unwatched = unwatchedFields(fact.provider)(release).get(fact.resource_type);
  if (unwatched === undefined && memory.open_changes === undefined) return fact;
  const missing = [...(unwatched ?? []), ...takenForChanges(earlier?.memory?.baseline, memory)];
  return missing.length === 0 ? fact : withUnrecorded(fact, memory.baseline, missing);
}

/** Releases up to 0.9.0 took the value of an unrecorded field for somebody's change, and so did not record it either. */
function takenForChanges(earlier: Baseline | undefined, { open_changes = [] }: FieldMemory): readonly string[] {
  const undeclared = open_changes.filter(({ mark }) => mark !== null);
  return listOf(earlier?.[UNRECORDED])
    .map(String)
    .filter((field) => undeclared.some(({ path }) => isAtOrBelow(path, field)));
}

function withUnrecorded(fact: ProviderFact, marks: Baseline, missing: readonly string[]): ProviderFact {
  const all = [...new Set([...listOf(marks[UNRECORDED]), ...missing])];
  return { ...fact, memory: { ...fact.memory, baseline: all.length === 0 ? marks : { ...marks, [UNRECORDED]: all } } };
}

/** No release took an unrecorded empty object for a change. */
const urnStarts = lazily(() =>
  [...unwatchedFields('google')('0.0.0')]
    .filter(([, fields]) => fields.some((field) => field !== EMPTY_OBJECT))
    .map(([kind]) => `google:${kind.replace('.', ':')}:`),
);

/** Whether `takenForChanges` may find a field of this resource. */
export function mayCarryUnrecorded(urn: string): boolean {
  return urn.startsWith('yandex:') || urnStarts().some((start) => urn.startsWith(start));
}

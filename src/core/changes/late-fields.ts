// The fields that each release began to watch, on both clouds. `npm run tables:late` generates the table.
import { append } from '../graph.ts';
import { once } from '../values/value.ts';
import TABLE from './late-fields.json' with { type: 'json' };

/** By provider, release and field: the kinds, separated by spaces. */
const LATE: Readonly<Record<string, Readonly<Record<string, Readonly<Record<string, string>>>>>> = TABLE;

/** A baseline lists Yandex's new fields of these releases by name, and those releases expect the list. */
const isListed = (provider: string, release: string) => provider === 'yandex' && ['0.8.0', '0.9.0'].includes(release);

function fieldsByKind(
  provider: string,
  isWanted: (release: string) => boolean,
): ReadonlyMap<string, readonly string[]> {
  const byKind = new Map<string, string[]>();
  const rows = Object.entries(LATE[provider] ?? {}).flatMap(([release, fields]) =>
    isWanted(release) ? Object.entries(fields) : [],
  );
  for (const [field, kinds] of rows) for (const kind of kinds.split(' ')) append(byKind, kind, field);
  return byKind;
}

/** False if `version` is no release's. */
function isAfter(release: string, version: string): boolean {
  if (!/^\d+\.\d+\.\d+$/.test(version)) return false;
  const padded = (text: string) => text.replace(/\d+/g, (number) => number.padStart(6, '0'));
  return padded(release) > padded(version);
}

/** By provider, version and kind: the fields that only this version tells to be missing from its baselines. */
export const unwatchedFields = once((provider: string) =>
  once((version: string) =>
    fieldsByKind(provider, (release) => isAfter(release, version) && !isListed(provider, release)),
  ),
);

const listedByKind = once((provider: string) => fieldsByKind(provider, (release) => isListed(provider, release)));

/** See `FoundFields.lateFields`. */
export function listedLateFields(provider: string, kind: string): readonly string[] {
  return listedByKind(provider).get(kind) ?? [];
}

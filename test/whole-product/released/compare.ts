import { expect } from 'vitest';

/** Keys whose values vary between runs or are human-readable text. */
const FREE: ReadonlySet<string> = new Set([
  'execution_id',
  'last_execution_id',
  'since',
  'duration_ms',
  'createTime',
  'timeCreated',
  'creation_mark',
  'creationTimestamp',
  'updateTime',
  'expirationTime',
  'etag',
  'fingerprint',
  'head',
  'infra-operation',
  'detail',
  'hint',
  // These follow the tables of list prices.
  'as_of',
  'monthly',
  'monthly_before',
]);

/** Random ids from the fake `yc`, and the emulator's long counted ids, in any position. */
const MADE_UP = /\b(enp|e2l|e9b|fhm)[0-9a-z]{17}\b|\b10\d{17,19}\b/g;

/** A sentence in a danger's text, which no digest covers. */
const REWORDED = {
  before: 'Deleting it also deletes its link to its subscriptions, which a new topic of that name does not get back.',
  now: 'Its subscriptions stop for good, even if you create the topic again.',
};

/** Digests over such ids. */
const DIGESTS: ReadonlySet<string> = new Set(['digest', 'plan_digest']);

/** Lists the changes that would break a script written for the old document. New keys are allowed. */
export function differences(released: unknown, now: unknown, place = ''): readonly string[] {
  if (Array.isArray(released)) {
    if (!Array.isArray(now)) return [`${place}: no list`];
    if (place.endsWith('diagnostics')) return missingCodes(released, now, place);
    const length = released.length === now.length ? [] : [`${place}: ${released.length} became ${now.length}`];
    const common = released.slice(0, now.length);
    return [...length, ...common.flatMap((item, index) => differences(item, now[index], `${place}[${index}]`))];
  }
  if (isObject(released)) {
    if (!isObject(now)) return [`${place}: no object`];
    // A shipped module may gain lines.
    if (place.endsWith('.source') && String(released['file']).startsWith('infra/'))
      return differences(released['file'], now['file'], place);
    return Object.entries(released).flatMap(([key, value]) => {
      const at = place === '' ? key : `${place}.${key}`;
      if (!(key in now)) return [`${at}: gone`];
      return FREE.has(key) || (DIGESTS.has(key) && hasMadeUp(released)) ? [] : differences(value, now[key], at);
    });
  }
  const [before, after] = [released, now].map((value) =>
    JSON.stringify(value).replaceAll(MADE_UP, '$1').replace(REWORDED.before, REWORDED.now),
  );
  return before === after ? [] : [`${place}: ${before} became ${after}`];
}

/** The differences of a step whose update is now known to interrupt it. */
export function newDangerOf(step: number): string[] {
  return ['dangers', 'danger_details'].map((key) => `steps[${step}].${key}: 0 became 1`);
}

/** The differences of a search that now covers the project's metadata, which was the first of the unsearched kinds. */
export function searchedMetadata(gap: number): unknown[] {
  return [
    'not_searched: 7 became 6',
    ...Array(6).fill(expect.stringMatching(/^not_searched\[\d\]: /)),
    `not_checked[${gap}].count: 7 became 6`,
    expect.stringMatching(/^not_checked\[\d\]\.text: "compute\.projects\.metadata, (.*)" became "\1"$/),
  ];
}

function hasMadeUp(value: unknown): boolean {
  return JSON.stringify(value).search(MADE_UP) !== -1;
}

function missingCodes(released: readonly unknown[], now: readonly unknown[], place: string): readonly string[] {
  const codes = (items: readonly unknown[]) => items.map((item) => (isObject(item) ? item['code'] : item));
  const left = codes(now);
  return codes(released).flatMap((code) => {
    const index = left.indexOf(code);
    if (index === -1) return [`${place}: no ${String(code)}`];
    left.splice(index, 1);
    return [];
  });
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

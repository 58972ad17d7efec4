import { isDeepStrictEqual } from 'node:util';
import { expect } from 'vitest';
import { valueAt } from '../../../src/emulator/google/store/fields.ts';
import { isList, isObject, type Json, type JsonObject } from '../../../src/emulator/json.ts';
import type { PlanDocument } from './contract.ts';

// Holds a plan against the emulator's stored resources, with none of the product's own comparisons.

type Resources = Readonly<Record<string, JsonObject>>;
type Step = Pick<PlanDocument['steps'][number], 'address' | 'urn' | 'change' | 'diff' | 'desired'>;

/** Fields that Google moves with every write. */
const BOOKKEEPING =
  /^(etag|fingerprint|generation|observedGeneration|latest(Created|Ready)Revision|settings\.settingsVersion|template\.revision)$/;

/** Each plain value by its path. A list element goes by its name, or else by its position. */
function leaves(value: Json | undefined, path = ''): readonly (readonly [string, Json])[] {
  if (isList(value))
    return value.flatMap((item, at) => leaves(item, `${path}[${(isObject(item) && item['name']) || at}]`));
  if (isObject(value))
    return Object.entries(value).flatMap(([key, item]) => leaves(item, path === '' ? key : `${path}.${key}`));
  return value === undefined ? [] : [[path, value]];
}

function changedLeaves(before: JsonObject | undefined, after: JsonObject | undefined): JsonObject {
  const [old, now] = [new Map(leaves(before)), new Map(leaves(after))];
  const paths = [...old.keys(), ...now.keys()].filter(
    (path) => old.get(path) !== now.get(path) && !BOOKKEEPING.test(path),
  );
  return Object.fromEntries(paths.map((path) => [path, now.get(path) ?? null]));
}

/** By a resource's last two words: `created`, `deleted`, or the new values of its changed leaves. */
export function changesBetween(before: Resources, after: Resources): JsonObject {
  const changeOf = (key: string) => {
    if (before[key] === undefined) return 'created';
    return after[key] === undefined ? 'deleted' : changedLeaves(before[key], after[key]);
  };
  const keys = Object.keys({ ...before, ...after }).filter((key) => !isDeepStrictEqual(before[key], after[key]));
  return Object.fromEntries(keys.map((key) => [key.split('/').slice(-2).join('/'), changeOf(key)]));
}

function resourceOf({ urn }: Step, resources: Resources): JsonObject | undefined {
  const [, service, , name = ''] = (urn ?? '').split(':');
  const isNamedSo = ({ displayName }: JsonObject) => service === 'monitoring' && name.endsWith(`/${displayName}`);
  return resources[`//${service}/${name}`] ?? Object.values(resources).find(isNamedSo);
}

/** Whether the live value has all that the plan showed, in one of Google's spellings. */
function holds(shown: unknown, live: Json | undefined, resources: Resources): boolean {
  if (isList(shown)) return isList(live) && shown.every((item) => live.some((other) => holds(item, other, resources)));
  if (isObject(shown))
    return isObject(live) && Object.keys(shown).every((key) => holds(shown[key], live[key], resources));
  if (live === undefined) return !shown;
  const text = String(shown);
  const spellings = [
    text,
    `https://www.googleapis.com/compute/v1/${text}`,
    `${text}-${text}`,
    /networks\/(.+)/.exec(text)?.[1],
    resources[`//compute/${text}`]?.['address'],
  ];
  return text.includes('(known after apply') || spellings.includes(String(live));
}

/** Kinds that are not one stored resource under the name in their URN. */
const NOT_STORED = /:(project|billing-link|service|binding|secrets\.versions|services\.connections):/;
/** Inputs that the stored resource does not have. */
const NOT_ANSWERED = /^(@.*|name|parent|password|nodePools)$/;

export function expectAsPlanned(steps: readonly Step[], before: Resources, after: Resources): void {
  for (const step of steps.filter(({ urn }) => !NOT_STORED.test(urn ?? ''))) {
    const { address, change, diff } = step;
    const [old, now] = [resourceOf(step, before), resourceOf(step, after)];
    expect(now === undefined, `${address} is absent`).toBe(change === 'delete');
    if (change === 'delete') continue;
    const isNew = change === 'create' || change === 'replace';
    const shown = isNew
      ? Object.entries(step.desired ?? {})
      : Object.entries(diff).map(([path, { desired }]) => [path, desired] as const);
    const missed = shown.filter(
      ([path, value]) => !NOT_ANSWERED.test(path) && !holds(value, valueAt(now, path), after),
    );
    expect(missed, `${address}: shown, but not in ${JSON.stringify(now)}`).toEqual([]);
    if (isNew) continue;
    const unshown = Object.keys(changedLeaves(old, now)).filter(
      (leaf) => !shown.some(([path]) => leaf.startsWith(path)),
    );
    expect(unshown, `${address}: changed, but not shown`).toEqual([]);
  }
}

// The edits of a playbook: each value is dropped, zeroed or flipped, and each step removed.

import { dottedPath, type Keys, memberAt, withValue } from '../../../../src/core/value-paths.ts';
import { isJsonObject, type Json, type JsonObject, objectOf, omit } from '../../../../src/core/values/value.ts';
import { ACTIONS } from '../../../../src/providers/yandex/actions.ts';
import { isOnYandex, PLAYBOOKS, type Playbook } from './playbooks.ts';

export interface Edit {
  readonly playbook: Playbook;
  /** `bucket versioning.enabled: false` */
  readonly name: string;
  /** For an edit that drops whole inputs: each as `<action> <input>`. */
  readonly dropped: readonly string[];
  /** The playbook's edited steps afterwards. */
  readonly steps: readonly JsonObject[];
}

/** A new value at a place. Undefined drops the value. */
type Change = readonly [keys: Keys, value: Json | undefined];

/** These inputs say which resource a step has. */
const IDENTITY =
  /^(name|displayName|project|parent|location|region|zone|instance|cluster|router|secret|bucket|dataset)$/;

/** Google refuses a create without these inputs, and the emulator does not. */
const REQUIRED = [
  /^google\.cloudscheduler\.jobs\.ensure httpTarget$/,
  /^google\.compute\.instances\.ensure serviceAccounts\.email$/,
  /^google\.compute\.routers\.nats\.ensure (natIpAllocateOption|sourceSubnetworkIpRangesToNat)$/,
  /^google\.monitoring\.uptimeCheckConfigs\.ensure httpCheck$/,
  /^google\.run\.services\.ensure template$/,
  /^google\.sqladmin\.instances\.ensure (databaseVersion|settings|settings\.tier)$/,
];

function changesIn(value: Json, keys: Keys, takesNull: boolean): Change[] {
  const own: Change[] = [[keys, undefined]];
  if (typeof value === 'boolean') own.push([keys, !value]);
  if (typeof value === 'number' && value !== 0) own.push([keys, 0]);
  if (takesNull && keys.length === 1) own.push([keys, null]);
  if (isJsonObject(value))
    return [...own, ...Object.entries(value).flatMap(([key, item]) => changesIn(item, [...keys, key], takesNull))];
  if (!Array.isArray(value) || value.length === 0) return own;
  // The last element stands for all. To drop the only one is to empty the list.
  return [...own, ...changesIn(value.at(-1) ?? null, [...keys, String(value.length - 1)], takesNull)];
}

function changed(input: JsonObject, [keys, value]: Change): JsonObject {
  if (value !== undefined) return withValue(input, keys, value);
  const [outer, key = ''] = [keys.slice(0, -1), keys.at(-1)];
  const holder = memberAt(input, outer);
  const rest = Array.isArray(holder) ? holder.toSpliced(Number(key), 1) : omit(objectOf(holder), [key]);
  return withValue(input, outer, rest);
}

/** Some inputs of Yandex Cloud are given together or not at all. */
function withPartners(action: string, input: string): readonly string[] {
  return ACTIONS.get(action)?.definition?.input.together?.find((pair) => pair.includes(input)) ?? [input];
}

/** `sort` is the same for the same edit of another step of that kind. */
function editsOfStep(playbook: Playbook, step: JsonObject, at: number): (Edit & { readonly sort: string })[] {
  const [key, kind] = 'use' in step ? ['with', step['use']] : ['input', step['action']];
  const input = objectOf(step[key]);
  const takesNull = key === 'input' && !isOnYandex(playbook) && playbook.group === 'common kinds';
  const changes = [
    ...Object.entries(input).flatMap(([top, value]) => (IDENTITY.test(top) ? [] : changesIn(value, [top], takesNull))),
    ...Object.entries(objectOf(step['others'])).map(([path, value]): Change => [path.split('.'), value]),
  ];
  const isRefused = ([keys, value]: Change) =>
    value == null && REQUIRED.some((pattern) => pattern.test(`${kind} ${dottedPath(keys)}`));
  const ofValues = changes
    .filter((change) => !isRefused(change))
    .map((change) => {
      const [keys, value] = change;
      const what = value === undefined ? 'dropped' : JSON.stringify(value);
      const dropped = value === undefined && keys.length === 1 ? withPartners(String(kind), keys[0] ?? '') : [];
      const steps = playbook.edited.with(at, { ...step, [key]: omit(changed(input, change), dropped) });
      return {
        playbook,
        name: `${step['step']} ${keys.join('.')}: ${what}`,
        sort: `${kind} ${dottedPath(keys)} ${what}`,
        dropped: dropped.map((one) => `${kind} ${one}`),
        steps,
      };
    });
  const steps = playbook.edited.toSpliced(at, 1);
  return [...ofValues, { playbook, name: `${step['step']}: removed`, sort: `${kind} removed`, dropped: [], steps }];
}

/** The recipes repeat each other, so among them each sort of edit counts once. */
function allEdits(): readonly Edit[] {
  const edits = PLAYBOOKS.flatMap((playbook) => playbook.edited.flatMap((step, at) => editsOfStep(playbook, step, at)));
  const ofRecipes = edits.filter(({ playbook }) => playbook.group === 'cookbooks');
  const first = new Map(ofRecipes.toReversed().map((edit) => [edit.sort, edit]));
  return edits.filter((edit) => edit.playbook.group !== 'cookbooks' || first.get(edit.sort) === edit);
}

export const EDITS = allEdits();

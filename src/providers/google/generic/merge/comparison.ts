import type { Comparison, FieldDiff, FieldHistory, Leaf } from '../../../../core/changes/comparison.ts';
import type { FieldMemory, Spelling } from '../../../../core/log/facts.ts';
import { hideLike } from '../../../../core/secrets/secret-places.ts';
import { SOURCES } from '../../../../core/secrets/secret-sources.ts';
import type { PresentObservation } from '../../../../core/steps/resource.ts';
import {
  canonicalJson,
  displayObject,
  isJsonObject,
  type Json,
  type JsonObject,
  listOf,
  objectOf,
  omit,
  textAt,
} from '../../../../core/values/value.ts';
import { found } from '../../reads/observing.ts';
import type { Reads } from '../../reads/reads.ts';
import { canClear, changeability, findObstacles } from '../deletion/obstacles.ts';
import { Field } from '../model/field.ts';
import type { Rules } from '../model/refine.ts';
import type { Live } from '../model/requests.ts';
import { MODIFIER, REVISION, type Resource } from '../model/resource.ts';
import { failureOf } from '../read/failed-state.ts';
import { type Lookups, withLookups } from '../read/lookups.ts';
import { remarksOn } from '../read/remarks.ts';
import type { DeclaredSecrets } from '../secrets/declared-secrets.ts';
import { concealer } from '../secrets/live-secrets.ts';
import type { Decided } from '../write/edit.ts';
import { merge } from './merge.ts';
import { type Finding, isChanged, type Merged, type MergeInput, ofKind } from './place.ts';

/** The log's side of a merge, and the lessons of the write under way. */
export interface MergeHistory {
  /** The desired value of the newest fact. */
  readonly recorded?: Json | undefined;
  readonly history?: FieldHistory | undefined;
  readonly droppedLabels?: readonly string[];
  /** The lists that hold other steps' grants. */
  readonly shared?: Rules['lists']['shared'];
  readonly learned?: readonly Spelling[];
  /** The paths of cleared fields to which Google has given its default. */
  readonly defaulted?: readonly string[];
  readonly isWritten?: boolean;
  /** An earlier write whose answer was never read. */
  readonly unanswered?: 'create' | 'update' | undefined;
  readonly secrets?: DeclaredSecrets;
  /** The `@sources` that the live resource got. Left out: the declared ones. */
  readonly sources?: Json | undefined;
}

/** The merges behind comparisons. They hold live secrets, so they are kept out of everything that is printed. */
const merges = new WeakMap<Comparison, Decided & { readonly past: MergeHistory }>();

/** For an observation that `compareLive` made. */
export function mergeBehind({ comparison }: PresentObservation) {
  const decided = comparison && merges.get(comparison);
  if (decided === undefined) throw new TypeError('the observation is not of a generic kind');
  return decided;
}

/** Merges a live resource with its declaration and its past. */
export async function compareLive(
  resource: Resource,
  live: Live,
  past: MergeHistory,
  reads: Reads,
): Promise<PresentObservation> {
  const { input, merged, actual } = await withLookups(resource, reads, (lookupsFor) => {
    const input = inputOf(resource, live.body, past, lookupsFor(live.body));
    const merged = merge(input);
    const sources = past.sources !== undefined && !input.isWritten && { [SOURCES]: past.sources };
    return { input, merged, actual: { ...actualOf(resource, input, merged), ...sources } };
  });
  const decided = { input, merged, past, isRevised: resource.isRevised(actual) };
  const comparison = comparisonOf(resource, merged);
  merges.set(comparison, decided);
  return found(objectOf(input.conceal(live.body, resource.schema)), {
    id: live.name,
    byName: resource.name === '',
    actual,
    etag: textAt(live.body, 'etag') || textAt(live.body, 'fingerprint') || null,
    comparison,
    comparedSecrets: [...(past.secrets?.compared ?? [])],
    warnings: remarksOn(resource, decided, past.secrets?.compared ?? []),
    ...findObstacles(resource, decided),
    ...failureOf(resource, live.body),
  });
}

/** Whether a listed resource has the declared values of the fields that find it. */
export function hasDeclaredKey(resource: Resource, live: JsonObject, lookups: Lookups): boolean {
  const keyOf = (values: JsonObject) => Object.fromEntries(resource.key.map((key) => [key, values[key] ?? null]));
  return !isChanged(merge({ ...inputOf(resource, keyOf(live), {}, lookups), declared: keyOf(resource.fields) }));
}

function inputOf(resource: Resource, live: JsonObject, past: MergeHistory, lookups: Lookups): MergeInput {
  const { collection, rules, fields, createOnly, desired } = resource;
  const schema = past.shared
    ? new Field({
        ...collection,
        rules: { ...rules, lists: { ...rules.lists, shared: { ...rules.lists.shared, ...past.shared } } },
      })
    : resource.schema;
  const { recorded, history = null, droppedLabels = [], learned = [], defaulted = [], isWritten = false } = past;
  const applied = isJsonObject(recorded) ? recorded : undefined;
  const identity = Object.keys(desired).filter((key) => !(key in fields));
  const dropped = history?.memory?.dropped?.flatMap(({ path, secret }) => (secret ? path : [])) ?? [];
  return {
    schema,
    applied,
    declared: fields,
    live,
    createOnly,
    history: history?.isOurs ? history : null,
    droppedLabels,
    isWritten,
    letGo: ['name', 'parent', ...identity, ...listOf(applied?.['@create_only']).map(String), ...defaulted],
    spellings: [...(history?.memory?.spellings ?? []), ...learned],
    canClear: (place) => canClear(resource, place),
    conceal: concealer(live, schema, {
      models: [fields, hideLike(recorded ?? null, [fields])],
      declared: fields,
      applied: applied ?? null,
      dropped,
      texts: past.secrets?.texts ?? [],
    }),
    sameSecret: (keys, value) => past.secrets?.matches(keys, value),
    ...lookups,
  };
}

/** The live side of the plan: the declared fields, and those that only the fact has. */
function actualOf({ desired, fields }: Resource, input: MergeInput, merged: Merged): JsonObject {
  const { applied, isWritten } = input;
  const former = omit(applied ?? {}, Object.keys(desired));
  const formerFields = omit(
    former,
    Object.keys(former).filter((key) => key.startsWith(MODIFIER)),
  );
  const liveSide = (declared: JsonObject, { actual }: Merged) =>
    Object.fromEntries(Object.keys(declared).map((key) => [key, objectOf(actual)[key] ?? null]));
  const hasFormerFields = Object.keys(formerFields).length > 0;
  return {
    ...omit(displayObject(desired), Object.keys(fields)),
    ...former,
    ...(hasFormerFields && liveSide(formerFields, merge({ ...input, declared: formerFields, history: null }))),
    ...liveSide({ ...fields, ...objectOf(merged.actual) }, merged),
    ...(REVISION in desired && applied !== undefined && !isWritten && { [REVISION]: applied[REVISION] ?? null }),
  };
}

function comparisonOf(resource: Resource, { findings, managed, seen }: Merged): Comparison {
  const leaves = ofKind(findings, 'changed').map((change): Leaf => {
    const { place, after: desired, before: actual } = change;
    return {
      field: place.keys[0] ?? '',
      path: place.path,
      desired,
      actual,
      changeable: changeability(resource, change),
    };
  });
  const fields = [...new Set(leaves.map(({ field }) => field))];
  const yields = (key: string) => ofKind(findings, 'yielded').some(({ place }) => place.keys[0] === key);
  const sidesOf = (key: string): FieldDiff => ({
    desired: objectOf(managed)[key] ?? null,
    actual: objectOf(seen)[key] ?? null,
  });
  return {
    leaves,
    dropped: ofKind(findings, 'dropped').map(({ path, actual }) => ({ path, actual })),
    cleared: fields.filter((key) => !(key in resource.fields) && key !== 'labels'),
    yielding: Object.fromEntries(fields.filter(yields).map((key) => [key, sidesOf(key)])),
    memory: memoryOf(findings),
  };
}

function memoryOf(findings: readonly Finding[]): FieldMemory {
  const dropped = ofKind(findings, 'remembered').map(({ kind: _kind, ...field }) => field);
  const pairs = ofKind(findings, 'spelled').map(({ spelling }) => [canonicalJson(spelling), spelling] as const);
  return {
    ...(dropped.length > 0 && { dropped }),
    ...(pairs.length > 0 && { spellings: [...new Map(pairs).values()] }),
  };
}

// Google's kinds as policies name them. Only a run with policies loads this folder.

import {
  type FieldShape,
  type Holder,
  kindOfAction,
  type PolicyCatalogue,
  type StepResource,
} from '../../../core/policies/catalogue.ts';
import type { Declaration } from '../../../core/steps/action-spec.ts';
import { nearest } from '../../../core/text/did-you-mean.ts';
import { lastId, lastKey } from '../../../core/text/last-part.ts';
import { matchesPattern } from '../../../core/text/pattern.ts';
import { once } from '../../../core/values/value.ts';
import { ACTIONS, actionOf, CURATED, definitionOf, GENERIC_KINDS, RULE_BOOK } from '../actions.ts';
import { Field } from '../generic/model/field.ts';
import { findResource } from '../generic/model/step-resource.ts';
import { ALLOW_POLICY, ANY_GRANT } from '../services/iam/policies.ts';
import { kindsOfPath, singular } from '../tables/names.ts';
import { isStable, serviceNames, tableOf, versionsOf } from '../tables/tables.ts';
import { defaultOf } from './defaults.ts';
import { apiKindOf, shapeOfWritten, viewOf } from './resource-view.ts';
import { SERVICE_POLICIES } from './service-policies.ts';

const PREFIX = 'google.';

/** The hand-written kinds in `services/`. */
const WRITTEN = new Map(
  [...ACTIONS].flatMap(([name, { spec, resource }]) =>
    spec.kind === 'ensure' && resource !== null ? [[kindOfAction(name), resource] as const] : [],
  ),
);

export const googlePolicies: PolicyCatalogue = {
  kindsOf,
  kindsNamed: (type) => {
    if (type.includes('/')) return kindsOfType(type);
    return type.includes('*') ? kindsMatching(type) : kindNamed(type);
  },
  kindsNear: (type) => [...WRITTEN.keys(), ...kindsOfService(nearest(type.split('.')[1] ?? '', serviceNames()) ?? '')],
  shapesOf,
  viewOf,
  holderOf,
  functions: SERVICE_POLICIES.functions,
};

function holderOf({ declaration: { action }, desired }: StepResource): Holder | null {
  const holder = holderOfType(action.resourceType);
  if (holder === null) return null;
  const parent = findResource(apiKindOf(action.resourceType), desired)?.parent ?? '';
  return { ...holder, known: parent === '' ? {} : { name: lastId(parent) } };
}

const holderOfType = once((resourceType: string) => {
  const { part } = RULE_BOOK.ofKind(resourceType).naming;
  const [shape] = part === undefined ? [] : shapesOf(PREFIX + part.of);
  if (part === undefined || shape === undefined) return null;
  const place = { list: part.single?.field ?? part.list, isSingle: part.single !== undefined };
  return { kind: PREFIX + part.of, ...place, shape, defaultOf };
});

/** A step may reach a kind under another name, and two actions can make the same grant. */
function kindsOf({ action, urn }: Declaration): readonly [string, ...string[]] {
  if (action.isGrant !== true) return ownKindOf(action.name);
  const kind = kindOfAction(action.name);
  if (!isGrant(kind)) return ownKindOf(action.name);
  if (kind !== ANY_GRANT) return [kind, ANY_GRANT];
  const ofUrn = urn === null ? null : definitionOf(action.resourceType, urn);
  return [kind, kindOfAction((ofUrn && actionOf(ofUrn, 'ensure')?.name) ?? action.name)];
}

const ownKindOf = once((action: string): readonly [string] => {
  const kind = kindOfAction(action);
  return [kindNamed(kind)[0] ?? kind];
});

function isGrant(kind: string): boolean {
  return WRITTEN.get(kind)?.type === WRITTEN.get(ANY_GRANT)?.type;
}

const kindNamed = once((kind: string): readonly string[] => {
  if (WRITTEN.has(kind)) return [kind];
  const [collection] = kind.startsWith(PREFIX) ? apiKindOf(kind.slice(PREFIX.length)).collections() : [];
  return collection === undefined ? [] : [`${PREFIX}${collection.service}.${collection.kind}`];
});

const kindsOfService = once((service: string) => GENERIC_KINDS.kindsOf(service).map((kind) => PREFIX + kind));

/** The usual kinds come first, so that most searches end before they read every table. */
function* kindsMatching(pattern: string): Generator<string> {
  const matches = (kind: string) => matchesPattern(pattern, kind);
  yield* [...CURATED.map((kind) => PREFIX + kind), ...WRITTEN.keys()].filter(matches);
  const start = pattern.slice(0, pattern.indexOf('*'));
  for (const service of serviceNames()) {
    const prefix = `${PREFIX}${service}.`;
    if (prefix.startsWith(start) || start.startsWith(prefix)) yield* kindsOfService(service).filter(matches);
  }
}

/** Google names a type after its message or its collection: `BuildTrigger` is in `triggers`, and SQL's `Instance` is a `DatabaseInstance`. */
function kindsOfType(type: string): readonly string[] {
  if (type === ALLOW_POLICY) return [ANY_GRANT];
  const [, service = '', name = ''] = /^(\w+)\.googleapis\.com\/(\w+)$/.exec(type) ?? [];
  return typesOfService(service).get(name.toLowerCase()) ?? [];
}

const typesOfService = once((service: string): ReadonlyMap<string, readonly string[]> => {
  const types = new Map<string, string[]>();
  const add = (name: string, kind: string) => {
    const key = name.toLowerCase();
    const kinds = types.getOrInsert(key, []);
    if (!kinds.includes(kind)) kinds.push(kind);
  };
  const versions = versionsOf(service);
  for (const version of versions.some(isStable) ? versions.filter(isStable) : versions)
    for (const [path, { type }] of Object.entries(tableOf(service, version).collections)) {
      if (type === undefined) continue;
      const own = kindsOfPath(path)[0] ?? '';
      const kind = `${PREFIX}${service}.${own}`;
      add(type.replace(/^Google\w*?V\d+/, ''), kind);
      add(singular(lastKey(own)), kind);
    }
  for (const kind of WRITTEN.keys())
    if (kind.startsWith(`${PREFIX}${service}.`) && !isGrant(kind)) add(singular(lastKey(kind)), kind);
  return types;
});

function* shapesOf(kind: string): Generator<FieldShape> {
  const written = WRITTEN.get(kind);
  if (written !== undefined) return yield shapeOfWritten(written);
  if (!kind.startsWith(PREFIX)) return;
  const api = apiKindOf(kind.slice(PREFIX.length));
  for (const collection of api.collections()) yield Field.of(collection);
  for (const version of api.versions) for (const collection of api.collections(version)) yield Field.of(collection);
}

// Yandex's kinds as policies see them: with the keys of a step's input, and ids in place of dependencies.

import {
  kindOfAction,
  NO_DEFAULTS,
  type PolicyCatalogue,
  type ShapeSpec,
  shapeOf,
  withKeptSecrets,
} from '../../core/policies/catalogue.ts';
import { matchesPattern } from '../../core/text/pattern.ts';
import { displayObject, isKnown, type JsonObject, objectOf, omit, once, textAt } from '../../core/values/value.ts';
import type { InputField } from '../kit/inputs.ts';
import { ALL_KINDS, kindName, kindOf } from './actions.ts';
import { fieldKey } from './define-kind.ts';
import { allowsEverybody } from './inputs/bucket-policy.ts';
import { objectsAt } from './inputs/fields.ts';
import type { KindDefinition } from './kind-types.ts';

const KINDS = new Map(ALL_KINDS.map((definition) => [kindName(definition), definition]));

export const yandexPolicies: PolicyCatalogue = {
  kindsOf: ({ action }) => [kindOfAction(action.name)],
  kindsNamed: (type) => [...KINDS.keys()].filter((kind) => matchesPattern(type, kind)),
  kindsNear: () => KINDS.keys(),
  shapesOf: (kind) => [KINDS.get(kind) ?? []].flat().map(shapeOfKind),
  viewOf: ({ declaration, desired, live }, isNew) => {
    // A machine with a reserved address is public, even while that address's id is unknown.
    const shown: JsonObject = { ...('address_id' in desired && { nat: true }), ...displayObject(desired) };
    const before = live && {
      ...live.actual,
      labels: objectOf(objectOf(live.resource)['labels'] ?? live.actual['labels']),
    };
    const isWritten = (key: string) =>
      live === null || isNew || key in live.change.diff || !isKnown(declaration.desired[key] ?? null);
    const written = omit(
      shown,
      Object.keys(shown).filter((key) => !isWritten(key)),
    );
    const kept: JsonObject = (isNew ? null : before) ?? {};
    const after = {
      ...shown,
      ...kept,
      ...written,
      ...kindOf(declaration.action.resourceType).acl?.formsAfter(written, live?.change.diff ?? {}),
      labels: { ...objectOf(kept['labels']), ...objectOf(shown['labels']) },
    };
    const hasKnownLabels = isKnown(desired['labels'] ?? null) || typeof shown['labels'] !== 'string';
    return {
      shape: shapeOfKind(kindOf(declaration.action.resourceType)),
      defaultOf: NO_DEFAULTS,
      place: () => ({
        project: textAt(declaration.options, 'folder_id'),
        location: zonesOf({ ...before, ...after }),
      }),
      before: before && withKeptSecrets(before),
      after: withKeptSecrets(hasKnownLabels ? after : { ...after, labels: shown['labels'] ?? null }, {
        ...written,
        labels: shown['labels'] ?? null,
      }),
    };
  },
  functions: { allowsEverybody },
};

/** Several zones are joined by commas, as a live node group's `zone_id` has them. */
function zonesOf(values: JsonObject): string {
  const zones = objectsAt(values, 'locations')
    .map((one) => textAt(one, 'zone_id'))
    .filter(Boolean);
  return zones.sort().join(',') || textAt(values, 'zone_id');
}

const shapeOfKind = once(({ fields, peers }: KindDefinition) => {
  const specs = fields
    .filter(({ change }) => change !== null)
    .map((field) => [fieldKey(field), specOf(field.input, field.input.key === peers?.list ? peers.field : null)]);
  return shapeOf(Object.fromEntries(specs));
});

const TYPES: Readonly<Record<string, ShapeSpec>> = {
  string: 'text',
  enum: 'text',
  boolean: 'boolean',
  number: 'integer',
};

/** `peer`: the member that has the id of the step which an element names. */
function specOf({ key, item, members, schema }: InputField, peer: string | null): ShapeSpec {
  if (key === 'labels') return 'map';
  if (item !== undefined) return [specOf(item, peer)];
  if (members === undefined) return TYPES[schema().type] ?? 'any';
  return {
    ...Object.fromEntries(members.map((member) => [member.key, specOf(member, null)])),
    ...(peer && { [peer]: 'text' }),
  };
}

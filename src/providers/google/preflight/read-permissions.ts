// The permissions with which a plan reads a step's resource. The table is large, so import this file lazily.

import { lazily, textAt } from '../../../core/values/value.ts';
import type { PlannedStep } from '../../preflight.ts';
import { actionNamed, GENERIC_KINDS, RULE_BOOK } from '../actions.ts';
import type { Resource } from '../generic/model/resource.ts';
import TABLE from '../iam/permissions.json' with { type: 'json' };
import { splitFullName } from '../iam/requests.ts';
import { containerService } from '../names.ts';
import { READ_WITH } from '../services/pipeline-roles.ts';
import { collectionsIn, permissionFor } from './permission-names.ts';
import { genericResource } from './places.ts';
import { keyOf } from './roles.ts';
import { preflightRulesOf } from './service-rules.ts';

type Step = Pick<PlannedStep, 'declaration' | 'desired'>;

const allReads = lazily(() => {
  const names = Object.entries(TABLE.verbs).flatMap(([collection, verbs]) =>
    verbs
      .split(' ')
      .flatMap((verb) => (/^(get|getMetadata|list|getIamPolicy|listTagBindings)$/.test(verb) ? collection + verb : [])),
  );
  return new Map(names.map((name) => [keyOf(name), name]));
});

/** Google refuses a custom role with a permission that it does not have. */
const knownRead = (name: string) => allReads().get(keyOf(name));

function readOf({ service, pattern }: { readonly service: string; readonly pattern: string }, verb: string) {
  return permissionFor(service, collectionsIn(pattern), verb, knownRead);
}

/** The permission without which the step can't be planned. Undefined if infra does not know it. */
export function mainRead(step: Step): string | undefined {
  const { name } = step.declaration.action;
  const kind = actionNamed(name)?.resource;
  if (kind == null) return undefined;
  if (kind.type in READ_WITH) return READ_WITH[kind.type];
  const [listed = ''] = kind.permissions.read;
  const holder = kind.policyEdit === undefined ? '' : textAt(step.desired, 'resource');
  if (holder !== '') {
    const { service, name: pattern } = splitFullName(holder) ?? { service: containerService(holder), name: holder };
    return readOf({ service, pattern }, 'getIamPolicy');
  }
  const resource = genericResource(step);
  if (resource === null) return knownRead(listed);
  const { collection, rules } = resource;
  if (rules.naming.part !== undefined)
    return knownRead(listed) ?? readOf({ ...collection, pattern: collection.parentPattern }, 'get');
  const isListed = resource.name === '' || collection.get === undefined;
  return readOf(collection, isListed ? 'list' : 'get') ?? knownRead(listed);
}

/**
 * All that a plan, a prune or a drift check of the step may read. An applier's roles often have these, and the two
 * accounts get one digest only if they see the same.
 */
export function readsOf(step: Step): readonly string[] {
  const kind = actionNamed(step.declaration.action.name)?.resource;
  if (kind == null) return [];
  const resource = genericResource(step);
  const own = [mainRead(step) ?? [], resource === null ? kind.permissions.read : []].flat();
  const siblings = own.flatMap((one) => ['get', 'list', 'getIamPolicy'].map((verb) => one.replace(/\w+$/, verb)));
  const related = resource === null ? [] : relatedReads(kind.type, resource);
  const further = preflightRulesOf(kind.type).furtherReads?.[kind.type] ?? [];
  return [...own, ...siblings, ...related, ...further].flatMap((one) => knownRead(one) ?? []);
}

/** A delete or a replacement lists the resource's contents and users. */
function relatedReads(type: string, { rules, collection }: Resource): readonly string[] {
  const { contents = [], users, boundBy = [] } = rules.deletion.refused ?? {};
  const inner = [...contents, ...(rules.replacement?.contents ?? [])].map((one) =>
    typeof one === 'string' ? `${type}.${one}` : one.kind,
  );
  const data = RULE_BOOK.dataKindsIn(type).map(({ kind }) => kind);
  return [...inner, ...data, ...(users?.kinds ?? []), ...boundBy]
    .flatMap((kind) => GENERIC_KINDS.named(kind)?.api.collections() ?? [])
    .flatMap((one) => readOf(one, 'list') ?? [])
    .concat(
      collection.kind.includes('.') ? (readOf({ ...collection, pattern: collection.parentPattern }, 'get') ?? []) : [],
    );
}

// Terraform's six types for one project, network or rule of a perimeter.

import { fingerprint } from '../../../../core/changes/baseline.ts';
import { camelCase } from '../../../../core/text/characters.ts';
import { mapLeaves, valueAt } from '../../../../core/value-paths.ts';
import {
  canonicalJson,
  type Json,
  type JsonObject,
  listOf,
  mapMembers,
  objectOf,
  omit,
  textAt,
} from '../../../../core/values/value.ts';
import type { Instance } from '../../../kit/terraform/document.ts';
import {
  type Attribute,
  type Attributes,
  blocksOf,
  isBlock,
  isEmpty,
  whole,
} from '../../definition/terraform-attributes.ts';
import { answered, gone } from '../../definition/terraform-live-reads.ts';
import type { ListWriter, ParentListRule, WrittenType } from '../../definition/terraform-rules.ts';
import { nameSegments } from '../../names.ts';
import { CONFIGS, keyOf, type List, PERIMETER, plainRule } from './perimeter-lists.ts';

interface Attributed {
  readonly list: List;
  /** The attributes that have the perimeter's name, and the element's key. */
  readonly holder: string;
  readonly key: string;
  readonly sides: readonly string[];
}

const BY_ENDING: Readonly<Record<string, Attributed>> = {
  resource: { list: 'resources', holder: 'perimeter_name', key: 'resource', sides: [] },
  ingress_policy: { list: 'ingressPolicies', holder: 'perimeter', key: 'title', sides: ['ingress_from', 'ingress_to'] },
  egress_policy: { list: 'egressPolicies', holder: 'perimeter', key: 'title', sides: ['egress_from', 'egress_to'] },
};

const ELEMENTS = CONFIGS.flatMap((config) =>
  Object.entries(BY_ENDING).map(([ending, attributed]) => ({
    ...attributed,
    config,
    type: `access_context_manager_service_perimeter_${config === 'spec' ? 'dry_run_' : ''}${ending}`,
  })),
);

/** Within one side of a rule, each attribute is the API's field of that name, and each block is a list. */
function fieldsOf(value: Attribute): Json {
  if (Array.isArray(value)) return value.map(fieldsOf);
  if (!isBlock(value)) return String(value);
  const set = Object.entries(value).filter(([, member]) => !isEmpty(member));
  return Object.fromEntries(set.map(([key, member]) => [camelCase(key), fieldsOf(member)]));
}

function writtenType({ list, holder, key, sides, config }: (typeof ELEMENTS)[number]): WrittenType {
  const sideOf = (attributes: Attributes, side: string) =>
    fieldsOf(blocksOf(whole(attributes.take(side), side))[0] ?? {});
  return {
    steps(attributes) {
      const input = {
        perimeter: attributes.need(holder),
        ...(config === 'spec' && { config }),
        [key]: attributes.need(key),
        ...Object.fromEntries(sides.map((side) => [camelCase(side), sideOf(attributes, side)])),
      };
      return [{ action: `${PERIMETER}.${list}.ensure`, input }];
    },
    async refresh(stored, reads) {
      const [path, wanted] = [`v1/${nameSegments(stored.need(holder))}`, stored.need(key)];
      const perimeter = answered(
        await reads.get({ service: 'accesscontextmanager.googleapis.com', method: 'GET', path }),
      );
      const live = listOf(valueAt(perimeter, `${config}.${list}`)).find((one) => keyOf(one) === wanted) ?? gone();
      return Object.fromEntries(sides.map((side) => [side, objectOf(live)[camelCase(side)] ?? null]));
    },
    notes: [
      ...(config === 'spec' ? ['The step takes config: spec.'] : []),
      ...(sides.length > 0 ? ['A rule needs a title. The arguments of its blocks are fields in camel case.'] : []),
    ],
  };
}

export const ELEMENT_TYPES = Object.fromEntries(ELEMENTS.map((element) => [element.type, writtenType(element)]));

const keyOfValues = (element: Json) => fingerprint(canonicalJson(plainRule(element)));
/** Older rules have no title. */
const keyInList = (element: Json) => keyOf(element) || keyOfValues(element);

function listWriter({ holder, key, sides }: Omit<Attributed, 'list'>): ListWriter {
  const ruleOf = (part: JsonObject) =>
    Object.fromEntries(sides.map((side) => [camelCase(side), fieldsOf(blocksOf(part[side])[0] ?? {})]));
  return {
    keysOf: (part) => ({ parent: textAt(part, holder), keys: [textAt(part, key) || keyOfValues(ruleOf(part))] }),
  };
}

/** Despite their names, these two add a project to a perimeter. */
const OLDER_WRITERS = Object.fromEntries(
  ['egress_policy', 'ingress_policy'].map((noun) => [
    `access_context_manager_${noun}`,
    listWriter({ holder: `${noun}_name`, key: 'resource', sides: [] }),
  ]),
);

export const PARENT_LISTS: readonly ParentListRule[] = [
  ...ELEMENTS.map((element): ParentListRule => {
    const path = `${element.config}.${element.list}`;
    const writers = { [element.type]: listWriter(element), ...(path === 'status.resources' && OLDER_WRITERS) };
    return { parents: ['access_context_manager_service_perimeter'], path, keyOf: keyInList, writers };
  }),
  {
    parents: ['access_context_manager_access_level'],
    path: 'basic.conditions',
    // A level needs one condition of its own, so a remaining one says nothing about the others.
    isInline: false,
    // Google leaves out each `false`.
    keyOf: (condition) => keyOfValues(mapLeaves(condition, (leaf) => leaf || null) as Json),
    writers: {
      access_context_manager_access_level_condition: {
        asParent: (part) => ({
          name: part.need('access_level'),
          basic: [
            {
              conditions: [
                omit(part.values, ['id', 'access_level', 'access_policy_id', 'deletion_policy', 'timeouts']),
              ],
            },
          ],
        }),
      },
    },
  },
];

/** The perimeter's input without the elements that become separate steps. */
export function withoutElements(input: JsonObject, instances: readonly Instance[]): JsonObject {
  const name = textAt(input, 'name');
  const ownPart = (config: string, list: string, value: Json): Json => {
    const element = ELEMENTS.find((one) => one.config === config && one.list === list);
    if (element === undefined) return value;
    const keys = instances
      .filter(({ type, values }) => type === `google_${element.type}` && values[element.holder] === name)
      .flatMap(({ values }) => textAt(values, element.key) || []);
    return listOf(value).filter((one) => !keys.includes(keyOf(one)));
  };
  return mapMembers(input, (value, config) =>
    CONFIGS.includes(config) ? mapMembers(objectOf(value), (list, key) => ownPart(config, key, list)) : value,
  );
}

// The format of a policy file: that of Google's custom constraints.

import * as z from 'zod/mini';
import { messageOf, type SourcePosition } from '../core/diagnostics.ts';
import type { Method } from '../core/policies/findings.ts';
import { snakeCase } from '../core/text/characters.ts';
import { didYouMean } from '../core/text/did-you-mean.ts';
import { someText } from '../playbook/config/config-file.ts';
import type { Findings } from '../playbook/yaml/diagnostic-collector.ts';
import { optional, required, type ValuesOf, valueType } from '../playbook/yaml/key-table.ts';
import { checkShape, literalValue } from '../playbook/yaml/parse-with-schema.ts';
import { readDocuments } from '../playbook/yaml/read.ts';
import { type Entry, type MapNode, positionOf } from '../playbook/yaml/tree.ts';
import { rootMap } from '../playbook/yaml/wrong-files.ts';
import { parseExpression } from './condition/parse.ts';
import type { Expression } from './condition/syntax.ts';

export interface Policy {
  readonly name: string;
  readonly description: string;
  readonly resourceTypes: readonly string[];
  readonly methods: readonly Method[];
  /** Google also checks it when tags change. A step's resource has no tags to judge. */
  readonly governsTags: boolean;
  readonly condition: string;
  readonly expression: Expression;
  readonly actionType: 'ALLOW' | 'DENY';
  readonly severity: 'error' | 'warning';
  readonly places: Readonly<Record<'name' | 'resourceTypes' | 'condition', SourcePosition>>;
}

/** Google allows 1,000 characters. */
const LONGEST_CONDITION = 10_000;
const DEEPEST_NESTING = 32;

const textUpTo = (length: number) => valueType('a string', () => someText().check(z.maxLength(length)));
const choice = <const Word extends string>(...words: Word[]) => valueType(words.join(' or '), () => z.enum(words));
const REMARK = valueType('a string', () => z.string().check(z.maxLength(2000)));
const TYPES = valueType('a list', () => z.array(textUpTo(200).schema()).check(z.minLength(1), z.maxLength(100)));
const METHODS = valueType('a list', () =>
  z.array(z.enum(['CREATE', 'UPDATE', 'DELETE', 'REMOVE_GRANT', 'GOVERN_TAGS'])).check(z.minLength(1)),
);

export const POLICY_KEYS = {
  name: required(textUpTo(200), "its last part, without `custom.`, is the policy's name."),
  resourceTypes: required(
    TYPES,
    "Google's types (`compute.googleapis.com/Firewall`), or kinds with `*` (`google.sqladmin.*`).",
  ),
  methodTypes: optional(METHODS, 'The writes that it judges. Default: `[CREATE, UPDATE]`.'),
  condition: required(textUpTo(LONGEST_CONDITION), 'CEL, with the variables `resource`, `oldResource` and `step`.'),
  actionType: required(choice('ALLOW', 'DENY'), '`DENY` refuses when the condition is true, `ALLOW` when it is false.'),
  severity: optional(choice('error', 'warning'), 'A `warning` refuses nothing. Default: `error`.'),
  description: optional(REMARK, 'Shown with each violation.'),
  displayName: optional(REMARK, 'Shown if there is no description.'),
  updateTime: optional(REMARK, 'Google sets it. It has no effect.'),
  etag: optional(REMARK, 'It has no effect.'),
};
type Values = ValuesOf<typeof POLICY_KEYS>;

const SPELLINGS: ReadonlyMap<string, string> = new Map(
  Object.keys(POLICY_KEYS).flatMap((key) => [[snakeCase(key), key] as const, [key, key] as const]),
);

/** The valid policies of a file. The findings have the problems of the others. */
export function readPolicyFile(text: string, file: string, findings: Findings): readonly Policy[] {
  const before = findings.reports;
  const documents = readDocuments(text, file, findings);
  if (documents.length === 0 && findings.reports === before)
    findings.add('POLICY_INVALID', `${file} has no policy.`, null, { source: { file, line: 1, column: 1 } });
  return documents.flatMap((document) => {
    const map = rootMap(document, { what: 'A policy', code: 'POLICY_INVALID' }, findings);
    return (map && readPolicy(map, findings)) ?? [];
  });
}

function readPolicy(map: MapNode, findings: Findings): Policy | null {
  const before = findings.reports;
  const entries = entriesOf(map, findings);
  const read = <Key extends keyof Values>(key: Key): Values[Key] | null => {
    const [entry, { schema, isRequired }] = [entries.get(key), POLICY_KEYS[key]];
    if (entry === undefined)
      return isRequired ? findings.add('POLICY_INVALID', `A policy lacks the key "${key}".`, map) : null;
    const written = literalValue(entry.value);
    // YAML reads the condition `true` as a boolean.
    const value = key === 'condition' && typeof written === 'boolean' ? String(written) : written;
    const field = { key: entry.key, value, node: entry.value, findings };
    return checkShape(schema() as z.ZodMiniType<Values[Key]>, field, 'POLICY_INVALID');
  };
  const [fullName, resourceTypes] = [read('name'), read('resourceTypes')];
  const [condition, actionType] = [read('condition'), read('actionType')];
  const methodTypes = read('methodTypes') ?? ['CREATE', 'UPDATE'];
  const methods = methodTypes
    .filter((one) => one !== 'GOVERN_TAGS')
    .map((one) => (one === 'REMOVE_GRANT' ? 'DELETE' : one));
  const governsTags = methodTypes.includes('GOVERN_TAGS');
  const description = (read('description') || read('displayName') || '').trim();
  const severity = read('severity') ?? 'error';
  const nodeOf = (key: string) => entries.get(key)?.value ?? map;
  const expression = condition === null ? null : parseCondition(condition);
  if (typeof expression === 'string')
    return findings.add('POLICY_INVALID', `The condition is not valid CEL: ${expression}.`, nodeOf('condition'));
  if (!(fullName && resourceTypes && condition && expression && actionType) || findings.reports > before) return null;
  const name = policyName(fullName);
  const places = {
    name: positionOf(nodeOf('name')),
    resourceTypes: positionOf(nodeOf('resourceTypes')),
    condition: positionOf(nodeOf('condition')),
  };
  return {
    name,
    description,
    resourceTypes,
    methods,
    governsTags,
    condition,
    expression,
    actionType,
    severity,
    places,
  };
}

/** `organizations/1/customConstraints/custom.noSsh` is called `noSsh`. */
export function policyName(fullName: string): string {
  return fullName.replace(/^.*\//s, '').replace(/^custom\./, '') || fullName;
}

/** By the key in camel case. */
function entriesOf(map: MapNode, findings: Findings): ReadonlyMap<string, Entry> {
  const entries = new Map<string, Entry>();
  for (const entry of map.entries.values()) {
    const key = SPELLINGS.get(entry.key);
    if (key === undefined) {
      const hint = didYouMean(entry.key, SPELLINGS.keys());
      findings.add('POLICY_INVALID', `A policy has no key ${JSON.stringify(entry.key.slice(0, 60))}.`, entry, { hint });
    } else if (entries.has(key))
      findings.add('POLICY_INVALID', `The policy has ${key} under both of its names.`, entry);
    else entries.set(key, entry);
  }
  return entries;
}

/** A string says what is wrong. */
function parseCondition(condition: string): Expression | string {
  if (nestsTooDeep(condition)) return `its brackets nest more than ${DEEPEST_NESTING} deep`;
  try {
    return parseExpression(condition);
  } catch (error) {
    if (error instanceof RangeError) return 'it nests too deep';
    return messageOf(error).replace(/^<input>:(\d+):(\d+):/, 'at its line $1, column $2,');
  }
}

function nestsTooDeep(condition: string): boolean {
  const brackets = condition.match(/[()[\]{}]/g) ?? [];
  if (brackets.length <= DEEPEST_NESTING) return false;
  let depth = 0;
  return brackets.some((bracket) => {
    depth = Math.max(0, depth + ('([{'.includes(bracket) ? 1 : -1));
    return depth > DEEPEST_NESTING;
  });
}

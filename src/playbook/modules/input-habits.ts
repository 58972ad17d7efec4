// Declarations of inputs in the words of Terraform, Ansible or JSON Schema, each with the edit that makes it ours.
import { nearest } from '../../core/text/did-you-mean.ts';
import { type Json, type JsonObject, omit } from '../../core/values/value.ts';
import type { Findings } from '../yaml/diagnostic-collector.ts';
import { literalValue } from '../yaml/parse-with-schema.ts';
import { child, filled, type MapNode, scalarOf, type TreeNode } from '../yaml/tree.ts';
import { INPUT_KEYS, type InputType, TYPE_NAMES } from './input-keys.ts';

const ANY_TYPE = `one of ${TYPE_NAMES.join(', ')}`;

const OTHER_TYPE_NAMES: Readonly<Record<InputType, readonly string[]>> = {
  string: ['str', 'text', 'path'],
  number: ['float', 'double'],
  integer: ['int'],
  boolean: ['bool'],
  array: ['list', 'set', 'tuple'],
  object: ['map', 'mapping', 'dict'],
};

const OUR_KEYS = new Map([
  ['sensitive', 'secret'],
  ['no_log', 'secret'],
  ['choices', 'enum'],
  ['min', 'minimum'],
  ['max', 'maximum'],
  ['desc', 'description'],
]);

/** Here the default alone says whether an input is required. */
const NEED_KEYS = ['required', 'optional', 'nullable'];

/**
 * Reports each habit, and returns the declaration as its author meant it, so that the playbook's other mistakes show
 * in the same run. Any other unknown key stays in it and ends the run: it may mean "secret", and errors quote values.
 * Null if the run can't go on.
 */
export function meantDeclaration(node: TreeNode, what: string, findings: Findings): JsonObject | null {
  if (node.kind !== 'map') {
    const named = typeNamed(node);
    const keys = named ? typeKeys(named).join(', ') : `type: ${typeOfValue(node) ?? 'string'}`;
    const fallback = named || typeOfValue(node) === null ? '' : ', default: <this value>';
    const detail = `${what} must be a mapping with a type. Its keys are ${Object.keys(INPUT_KEYS).join(', ')}.`;
    findings.invalid(detail, node, `write \`{ ${keys}${fallback} }\``);
    return named;
  }
  const type = meantType(node, what, findings);
  const meant = meantKeys(node, what, findings);
  const [items, properties] = [child(node, 'items'), child(node, 'properties')];
  const element = items ? meantDeclaration(items, `${what}.items`, findings) : undefined;
  const members = [...(properties?.kind === 'map' ? properties.entries : [])].map(
    ([name, { value }]) => [name, meantDeclaration(value, `${what}.properties.${name}`, findings)] as const,
  );
  if ([type, meant, element, ...members.map(([, member]) => member)].includes(null)) return null;
  return {
    ...meant,
    ...type,
    ...(element && { items: element }),
    ...(members.length > 0 && { properties: Object.fromEntries(members) }),
  };
}

function meantKeys(node: MapNode, what: string, findings: Findings): JsonObject | null {
  const meant: Record<string, Json> = {};
  let lacksDefault = false;
  const replaced: string[] = [];
  for (const [key, entry] of node.entries) {
    const [ours, value] = [OUR_KEYS.get(key), literalValue(entry.value)];
    const report = (hint: string) => {
      findings.add('UNKNOWN_KEY', `${what} has no key "${key}".`, entry, { hint });
      replaced.push(key);
    };
    if (ours !== undefined && !node.entries.has(ours)) {
      report(`did you mean "${ours}"?`);
      meant[ours] = value;
    } else if (NEED_KEYS.includes(key)) {
      const needsDefault = value === (key !== 'required') && !node.entries.has('default');
      report(
        needsDefault
          ? 'write `default: null` in its place'
          : 'remove it: a value is required unless it has a `default`',
      );
      lacksDefault ||= needsDefault;
    }
  }
  // Defaults are read from the file, so callers would be asked for an input that was meant to be optional.
  if (lacksDefault) return null;
  return { ...omit(literalValue(node) as JsonObject, replaced), ...meant };
}

type MeantType = { readonly type: InputType; readonly items?: { readonly type: InputType } };

function meantType(node: MapNode, what: string, findings: Findings): MeantType | null {
  const written = filled(node, 'type');
  const valid = TYPE_NAMES.find((name) => name === scalarOf(written));
  if (valid) return { type: valid };
  if (written === null) return reportMissingType(node, what, findings);
  const near = TYPE_NAMES.find((name) => name === nearest(String(scalarOf(written)), TYPE_NAMES));
  const meant = typeNamed(written) ?? (near ? { type: near } : null);
  findings.mustBe(`${what}.type`, ANY_TYPE, written, meant && `write \`${typeKeys(meant).join('` and `')}\``);
  return meant;
}

function reportMissingType(node: MapNode, what: string, findings: Findings): null {
  const report = (hint: string) => findings.missing(what, 'type', node, hint);
  const misspelt = nearest('type', node.entries.keys());
  if (misspelt !== null && misspelt !== 'type') return report(`write "type" in place of "${misspelt}"`);
  const ofDefault = typeOfValue(child(node, 'default'));
  return report(ofDefault ? `write \`type: ${ofDefault}\`` : `a type is ${ANY_TYPE}`);
}

/** Reads `bool`, or Terraform's `list(string)`. */
function typeNamed(node: TreeNode): MeantType | null {
  const [, ...words] = /^(\w+)(?:\((\w*).*)?$/s.exec(String(scalarOf(node)).toLowerCase()) ?? [];
  const [type, ofItems] = words.map((word) =>
    TYPE_NAMES.find((name) => name === word || OTHER_TYPE_NAMES[name].includes(word)),
  );
  if (type === undefined) return null;
  return type === 'array' && ofItems ? { type, items: { type: ofItems } } : { type };
}

function typeKeys({ type, items }: MeantType): readonly string[] {
  return [`type: ${type}`, ...(items ? [`items: { type: ${items.type} }`] : [])];
}

function typeOfValue(node: TreeNode | null): InputType | null {
  if (node === null) return null;
  if (node.kind !== 'scalar') return node.kind === 'list' ? 'array' : 'object';
  return node.decimal ? 'number' : (TYPE_NAMES.find((name) => name === typeof node.value) ?? null);
}

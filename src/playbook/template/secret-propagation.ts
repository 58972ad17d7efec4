// Whatever a template computes from a secret is a secret.

import { printedText } from '../../core/secrets/public-text.ts';
import { isCollection, type Rendered, Secret, WRITTEN } from '../../core/secrets/secret.ts';
import { hasSecretForm, secretsWrittenIn } from '../../core/secrets/secret-forms.ts';
import { mapLeaves, memberAt } from '../../core/value-paths.ts';
import { REDACTED } from '../../core/values/redaction-marks.ts';
import { lazily, MARKS, onceWeakly, type Value } from '../../core/values/value.ts';
import { gatherer } from './collect-leaves.ts';
import type { Budget } from './cost-budget.ts';
import { type Expression, partsOf, TemplateError } from './expression.ts';
import { type Known, withoutDecimals } from './known-values.ts';
import type { Operation } from './secret-operations.ts';
import { PARSING } from './value-size.ts';

const NONE: readonly Secret[] = [];

export const secretsIn = gatherer((leaf) => (leaf instanceof Secret ? [leaf] : NONE));

export function holdsSecret(value: Rendered | undefined): boolean {
  return secretsIn(value).length > 0;
}

export function sourcesIn(value: Rendered): readonly string[] {
  return [...new Set(secretsIn(value).flatMap(({ sources }) => sources))];
}

export function redacted(value: Rendered): Value {
  return mapLeaves(value, (leaf) => (leaf instanceof Secret ? REDACTED : leaf)) as Value;
}

/** Each pass of a loop may read the same part of a large secret. */
const asJson = onceWeakly((value: Known & object) => withoutDecimals(value));

export function secretOf(value: Known | undefined, ...sources: readonly string[]): Secret {
  if (typeof value !== 'object' || value === null) return Secret.of(value, ...sources);
  const json = asJson(value);
  return new Secret({ sources, [MARKS]: { withDecimals: () => value } }, () => json);
}

/** Undefined if this run lacks one of the secrets. */
export function revealed(value: Rendered): Known | undefined {
  if (secretsIn(value).some((secret) => secret.reveal() === undefined)) return undefined;
  return mapLeaves(value, (leaf) =>
    leaf instanceof Secret ? (leaf[MARKS]?.withDecimals?.() ?? leaf.reveal() ?? null) : leaf,
  ) as Known;
}

/** Computes with known operands. If one holds a secret, the result is a secret, and an error quotes no value. */
export function derive(
  operation: Operation,
  operands: readonly Rendered[],
  budget: Budget,
  compute: (...plain: Known[]) => Known,
): Known | Secret {
  if (!operands.some(holdsSecret)) return compute(...(operands as Known[]));
  budget.readWhole(operands);
  const sources = sourcesIn(operands);
  const plain = revealed(operands);
  const text = operation.publicText(operands);
  // The text can double with each operation, while the value stays as short as a hash.
  budget.read(PARSING * printedText(text).length);
  try {
    return secretOf(Array.isArray(plain) ? compute(...plain) : undefined, ...sources).with({ publicText: () => text });
  } catch (error) {
    if (!(error instanceof TemplateError) || error.code === 'TEMPLATE_LIMIT') throw error;
    const hint = 'try the expression with a made-up value in `infra console` to see why';
    throw new TemplateError(error.code, `${operation.name} fails on the secret from ${sources.join(', ')}.`, hint);
  }
}

/**
 * A filter may take the form from a secret that is written out, as `split` does to a URL with a password. So each string
 * of its `result` that still has a part of that secret becomes a secret.
 */
export function keepWrittenSecrets(
  operation: Operation,
  operands: readonly Rendered[],
  result: Known,
  isEncoded: boolean,
): Rendered {
  const [text] = operands;
  const parts =
    typeof text === 'string'
      ? secretsWrittenIn(text).flatMap((one) => one.toLowerCase().match(/[a-z\d]{4,}/g) ?? one)
      : [];
  if (parts.length === 0) return result;
  const hasPart = (leaf: string) => isEncoded || parts.some((part) => leaf.toLowerCase().includes(part));
  const publicText = lazily(() => operation.publicText(operands));
  return mapLeaves(result, (leaf) =>
    typeof leaf === 'string' && hasPart(leaf) && !hasSecretForm(leaf, false)
      ? Secret.of(leaf, WRITTEN).with({ publicText })
      : leaf,
  );
}

const MOVES_ELEMENTS = [
  'first',
  'last',
  'list',
  'values',
  'items',
  'dict',
  'dict2items',
  'items2dict',
  'flatten',
  'length',
  '[:]',
];
const MOVES_ARGUMENTS = ['combine', 'zip', 'product'];
const READS_ATTRIBUTE = ['selectattr', 'rejectattr', 'sort', 'unique', 'min', 'max'];

/** Whether a filter only rearranges a list or map. Its public members then stay public. */
export function leavesSecretsClosed(filter: string, value: Rendered, args: ReadonlyMap<string, Rendered>): boolean {
  const isOpaque = (item: Rendered) => item instanceof Secret && typeof item.reveal() === 'object';
  if (value instanceof Secret || secretsIn(value).some(isOpaque)) return false;
  if (MOVES_ARGUMENTS.includes(filter))
    return [...args.values()].every((item) => !(item instanceof Secret || secretsIn(item).some(isOpaque)));
  if (filter !== 'dict' && [...args.values()].some(holdsSecret)) return false;
  if (MOVES_ELEMENTS.includes(filter)) return true;
  if (!args.has('attribute') || isCollection(args.get('attribute')) || !Array.isArray(value)) return false;
  const attribute = String(args.get('attribute')).split('.');
  const isPublic = (item: Rendered) => !holdsSecret(memberAt(item, attribute));
  return filter === 'map' || (READS_ATTRIBUTE.includes(filter) && value.every(isPublic));
}

/** The filter `secret`. */
export function markSecret(value: Rendered | undefined, operand: Expression, budget: Budget): Secret {
  budget.readWhole(value);
  return secretOf(
    value === undefined ? value : revealed(value),
    ...(value instanceof Secret ? value.sources : sourcesOf(operand)),
  );
}

/** The sources of the values that an expression passes through the filter `secret`. */
export function markedSources(expression: Expression): readonly string[] {
  return secretFiltersIn(expression).flatMap(sourcesOf);
}

/** The outermost uses of the filter `secret` in a part of a template. */
export function secretFiltersIn(part: string | Expression): readonly Expression[] {
  if (typeof part === 'string') return [];
  return isSecretFilter(part) ? [part] : partsOf(part).flatMap(secretFiltersIn);
}

/** `secret`, or `map('secret')`. */
export function isSecretFilter(expression: Expression): boolean {
  if (expression.kind !== 'filter') return false;
  const first = ['map', 'map_values'].includes(expression.name) ? expression.args.positional[0] : undefined;
  return expression.name === 'secret' || (first?.kind === 'literal' && first.value === 'secret');
}

function sourcesOf(operand: Expression): readonly string[] {
  const variables = pathsIn(operand);
  return variables.length > 0 ? variables : [WRITTEN];
}

function pathsIn(expression: Expression): readonly string[] {
  if (expression.kind === 'name') return [expression.name];
  if (expression.kind !== 'member') return partsOf(expression).flatMap(pathsIn);
  const { object, property } = expression;
  return pathsIn(object).map((path) => `${path}.${property.kind === 'literal' ? property.value : '*'}`);
}

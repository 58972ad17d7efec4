// A step's `until`: a condition that is checked when the playbook is read, and evaluated for each read of the resource.

import { failure } from '../../core/diagnostics.ts';
import { containsSecret, isSensitiveKey, redact } from '../../core/secrets/redaction.ts';
import type { Rendered } from '../../core/secrets/secret.ts';
import type { Until } from '../../core/steps/step.ts';
import { mapLeaves } from '../../core/value-paths.ts';
import { REDACTED } from '../../core/values/redaction-marks.ts';
import type { Json, ReferenceLookup } from '../../core/values/value.ts';
import { isTemplate, type Template } from '../template/compiler.ts';
import { evaluateTemplate, type Operand, type Scope } from '../template/evaluator.ts';
import { invalid, TemplateError } from '../template/expression.ts';
import { evaluateKnownParts, fingerprintOf, readPaths, requiredResults, visitPaths } from '../template/lookahead.ts';
import { conditionHolds } from '../template/operators.ts';
import { descendantOf, formatPath, Lacking, Missing, type Path } from '../template/path-lookup.ts';
import { awaitedBy, NeedsResult } from '../template/pending-values.ts';
import { redacted, revealed, secretsIn } from '../template/secret-propagation.ts';
import type { TreeNode } from '../yaml/tree.ts';
import { resolvedAt, resultOf } from './deferred-templates.ts';
import type { RenderContext, Renderer } from './render.ts';

const EXAMPLE = 'write until: "{{ resource.status.isStable }}"';
const LONGEST_VALUE = 200;

interface Condition {
  readonly template: Template;
  readonly text: string;
  /** The values of the secrets that it reads. */
  readonly secrets: readonly string[];
  readonly context: RenderContext;
  readonly renderer: Renderer;
}

/** Undefined if an error was reported. The steps that the condition refers to become the renderer's dependencies. */
export function readUntil(node: TreeNode, context: RenderContext, renderer: Renderer): Until | undefined {
  return renderer.attempt(node, () => {
    if (node.kind !== 'scalar' || node.value === null) throw invalid('`until` must be a quoted expression.', EXAMPLE);
    const written = String(node.value).trim();
    const text = renderer.speltOut(isTemplate(written) ? written : `{{ ${written} }}`);
    const template = context.variables.compiler.compile(text);
    // "{{ a }} == b" renders to a string, which would always count as true.
    if (!template.whole) throw invalid('`until` has text outside of {{ }}.', EXAMPLE);
    const variables = checkCondition(template, renderer);
    const secrets = secretsIn(variables).flatMap((secret) => secret.reveal() ?? []);
    const condition = { template, text, secrets: secrets.map(String).filter(Boolean), context, renderer };
    return {
      fingerprint: fingerprintOf([text, redacted(variables)], renderer.budget),
      whyFalse: (resource, results) => whyFalse(condition, resource, results),
    };
  });
}

/** Throws TemplateError for a mistake that shows without the resource. Returns the other values that it reads. */
function checkCondition(template: Template, renderer: Renderer): readonly Rendered[] {
  const { budget, needsSecrets } = renderer;
  const lookup: Scope['lookup'] = (name, path) => {
    if (name === 'resource') throw new NeedsResult();
    return renderer.lookup(name, path);
  };
  const [scope, isOther] = [{ budget, needsSecrets, lookup }, (name: string) => name !== 'resource' && name !== 'omit'];
  visitPaths(template, isOther, scope);
  requiredResults(template, scope);
  const variables = readPaths(template, isOther, scope);
  if (awaitedBy(variables).some(({ isPayload }) => isPayload))
    throw invalid("`until` can't read the value of a secret version or a key.");
  // Otherwise the condition would first be evaluated after the write.
  evaluateKnownParts(template, scope);
  return variables;
}

function whyFalse(condition: Condition, resource: Json, results: ReferenceLookup): string | null {
  const { budget } = condition.renderer;
  const read = new Map<string, string>();
  let [lacksMember, lacksVariable, readsResult] = [false, false, false];
  // Another step's result may be hidden, so a key that it gives is not printed.
  const keyOf = (key: Path[number]) => (readsResult && !condition.text.includes(String(key)) ? '?' : key);
  const lookup: Scope['lookup'] = (name, path) => {
    if (name !== 'resource') {
      const value = otherValue(condition, name, path, results);
      lacksVariable ||= value instanceof Missing;
      readsResult ||= condition.renderer.isResult(name);
      return value;
    }
    const [place, value] = [formatPath([name, ...path.map(keyOf)]), descendantOf(resource, path) as Json | undefined];
    read.set(place, value === undefined ? 'missing' : shown(condition, path, value));
    lacksMember ||= value === undefined;
    return value === undefined ? new Lacking(`${place} is missing`) : value;
  };
  try {
    const value = budget.template(() => evaluateTemplate(condition.template, { budget, lookup }));
    if (conditionHolds(revealed(value) ?? null)) return null;
  } catch (error) {
    if (error instanceof NeedsResult) return 'Its `until` needs the result of another step, which is not known.';
    if (!(error instanceof TemplateError)) throw error;
    // A filter may fail on a member or an element that the resource does not have yet.
    const mayPass =
      error.code === 'TEMPLATE_UNDEFINED' ? !lacksVariable : error.code === 'TEMPLATE_INVALID' && lacksMember;
    const mayQuoteResult = readsResult && error.code !== 'TEMPLATE_UNDEFINED';
    const why = mayQuoteResult ? "the reason may quote another step's result." : hidden(condition, error.message);
    if (!mayPass) throw failure(error.code, `Its \`until\` fails: ${why}`, error.hint);
  }
  const values = [...read].map(([place, value]) => `${place} is ${value}`).join(', ');
  return `Its \`until\` is false${values === '' ? '' : `: ${values}`}.`;
}

function otherValue({ context, renderer }: Condition, name: string, path: Path, results: ReferenceLookup): Operand {
  if (renderer.isResult(name) && !context.results.isOutput(name, path))
    return resultOf(context.results.resolve(name, path), results);
  return resolvedAt((upTo) => renderer.lookup(name, upTo), path, results);
}

/** The provider has hidden the secrets that it knows. This adds those of the condition, and members named like one. */
function shown(condition: Condition, path: Path, value: Json): string {
  if (typeof value === 'string' && isSensitiveKey(String(path.at(-1)))) return REDACTED;
  const text = JSON.stringify(
    mapLeaves(redact(value), (leaf) => (typeof leaf === 'string' ? hidden(condition, leaf) : leaf)),
  );
  return text.length > LONGEST_VALUE ? `${text.slice(0, LONGEST_VALUE)}...` : text;
}

function hidden({ secrets, context }: Condition, text: string): string {
  return containsSecret(text, secrets) ? REDACTED : context.variables.hideTokens(text);
}

// Templates that compute with a step's result. They are evaluated again once it is known.

import { hintText } from '../../core/command-hints.ts';
import { type Diagnostic, DiagnosticError, failure, scrubbed } from '../../core/diagnostics.ts';
import { isCollection, type Rendered, type RenderedObject, Secret } from '../../core/secrets/secret.ts';
import { mapLeaves } from '../../core/value-paths.ts';
import { PLAIN_WORD, textWith } from '../../core/values/readable-unknowns.ts';
import { holdsHidden, REDACTED } from '../../core/values/redaction-marks.ts';
import {
  DeferredTemplate,
  deferred,
  isUnknown,
  type Json,
  lazily,
  MARKS,
  mapMembers,
  OMITTED,
  type Piece,
  piecesIn,
  type Reference,
  type ReferenceLookup,
  readReference,
  referenceText,
  resolveValue,
  type Unknown,
  undecidedIn,
  unknownOf,
  type Value,
} from '../../core/values/value.ts';
import { closePayload, lateSecret, sourceOfResult, withSecretMarks } from '../secrets/deferred-secrets.ts';
import type { Template } from '../template/compiler.ts';
import { evaluateTemplate, type Operand, type Scope } from '../template/evaluator.ts';
import { type Expression, partsOf, TemplateError, unlessFailing } from '../template/expression.ts';
import { filteredResults } from '../template/filtered-results.ts';
import { type Known, withoutDecimals } from '../template/known-values.ts';
import { fingerprintOf, piecesOf, readPaths, requiredResults, valueSoFar } from '../template/lookahead.ts';
import { asLoopResult, follow, Missing, type Path, readerOf } from '../template/path-lookup.ts';
import { awaitedBy, isPending, NeedsResult } from '../template/pending-values.ts';
import { holdsSecret, markedSources, revealed, secretFiltersIn, sourcesIn } from '../template/secret-propagation.ts';
import { waitingSecretText } from './waiting-secret-text.ts';

export interface ResolvedReference {
  readonly reference: Reference;
  /** Goes before the referred value, as `serviceAccount:` does in a member. */
  readonly prefix?: string | undefined;
  /** The whole value, if the other step's input already gives it. */
  readonly declared?: string | undefined;
}

export function pendingResult({ reference, prefix }: ResolvedReference): Unknown {
  return unknownOf(prefix === undefined ? [reference] : [prefix, reference]);
}

interface Deferral {
  readonly text: string;
  readonly template: Template;
  /** Looks up the variables. */
  readonly scope: Scope;
  readonly hideTokens: <T extends Rendered>(value: T) => T;
  /** Missing where a template can't name a step. */
  readonly steps?: {
    /** The results that the template names. */
    readonly refs: readonly Reference[];
    /** The outputs of modules, and the results of whole loops, that it names. */
    readonly outputs: readonly Rendered[];
    /** The values of the results that it names, and that are known beforehand. */
    readonly declared: readonly string[];
    has(name: string): boolean;
    /** Null unless the path leads into the result of a single step. Any other value is looked up like a variable. */
    resolve(name: string, path: Path): ResolvedReference | null;
  };
  /** From the last time that the template was evaluated. */
  warnings?: readonly Diagnostic[];
}

interface TemplateMarks {
  readonly deferral?: Deferral | undefined;
  readonly convert?: (value: Rendered) => Rendered;
  readonly outline?: () => Rendered | undefined;
}

/** A DeferredTemplate gives only JSON. Its decimals, warnings and outline are reached through these marks. */
class MarkedTemplate extends DeferredTemplate {
  readonly [MARKS]: TemplateMarks;

  constructor(marks: TemplateMarks, ...template: ConstructorParameters<typeof DeferredTemplate>) {
    super(...template);
    this[MARKS] = marks;
  }
}

function marksOf(template: DeferredTemplate | null): TemplateMarks {
  return template instanceof MarkedTemplate ? template[MARKS] : {};
}

/** The warnings of the deferred templates in a value, from when each was last evaluated. */
export function lateWarnings(value: Value): readonly Diagnostic[] {
  return undecidedIn(value).flatMap(({ template }) => marksOf(template).deferral?.warnings ?? []);
}

/**
 * The list or map that a waiting template gives, if only some of its members need results; else the value itself.
 * A loop needs that. Elsewhere a template waits as a whole, so that its step depends on each step that it names.
 */
export function outlineOf<T extends Operand | undefined>(value: T): T | Rendered {
  if (value instanceof Secret) return value[MARKS]?.outline?.() ?? value;
  return (isUnknown(value as Value) ? marksOf((value as Unknown).template).outline?.() : undefined) ?? value;
}

/** A waiting template whose value passes through `convert`. So do its outline, and a value that is known in part. */
export function convertedTemplate(
  given: Unknown,
  refs: readonly Reference[],
  convert: (value: Rendered) => Rendered,
): Unknown {
  const { template } = given;
  if (template === null) return given;
  const later = (results: ReferenceLookup) => {
    const value = template.evaluate(results);
    return value === undefined ? value : (withoutDecimals(convert(value)) as Json);
  };
  const { deferral, convert: earlier } = marksOf(template);
  const marks: TemplateMarks = {
    deferral,
    convert: earlier ? (value) => convert(earlier(value)) : convert,
    outline: lazily(() => (outlineOf(given) === given ? undefined : convert(outlineOf(given)))),
  };
  return deferred(new MarkedTemplate(marks, template, later, () => piecesIn(given)), refs);
}

function findOutline(deferral: Deferral): Rendered | undefined {
  const { text, template, scope, steps } = deferral;
  let count = 0;
  const deferMember = (member: Expression) => {
    count += 1;
    const own: Template = { parts: [member], whole: true };
    // A member waits only for the results that it reads itself.
    const read = steps && { ...steps, refs: [], declared: [], outputs: readPaths(own, steps.has, scope) };
    // The number gives each member a fingerprint of its own.
    const ownText = `${text} (member ${count})`;
    return defer({ ...deferral, text: ownText, template: own, warnings: [], ...(read && { steps: read }) });
  };
  const lookup: Scope['lookup'] = (name, path) => outlineOf(scope.lookup(name, path));
  const evaluate = () => evaluateTemplate(template, { ...scope, lookup, deferMember });
  try {
    const value = unlessFailing(() => scope.budget.template(evaluate));
    return isCollection(value) ? mapLeaves(value, closePayload) : undefined;
  } catch (error) {
    if (error instanceof NeedsResult) return undefined;
    throw error;
  }
}

/** The result is secret if any branch of the template has a secret. */
export function defer(deferral: Deferral): Rendered {
  const { text, template, scope, steps } = deferral;
  const outline = lazily(() => findOutline(deferral));
  const later = (results: ReferenceLookup) => {
    const value = evaluateLater(deferral, results);
    return value && withoutDecimals(value);
  };
  const variables = [...readPaths(template, (name) => steps?.has(name) !== true, scope), ...(steps?.outputs ?? [])];
  const refs = [...(steps?.refs ?? []), ...awaitedBy(variables)];
  const marksInside = markedIn(template).length === 0 && marksInRenderedText(deferral, variables);
  const marked = marksInside ? refs.map(sourceOfResult) : markedIn(template);
  const sources = [...sourcesIn(variables), ...marked];
  const required = [...requiredResults(template, scope), ...filteredResults(template, scope)];
  scope.noteJoined?.(piecesOf(template, scope));
  if (sources.length === 0 && !refs.some(({ isPayload }) => isPayload)) {
    const fingerprint = fingerprintOf([text, variables, steps?.declared ?? [], refs.map(referenceText)], scope.budget);
    const origin = { text, fingerprint, required };
    return deferred(new MarkedTemplate({ deferral, outline }, origin, later, () => shownPieces(deferral)), refs);
  }
  // The filter `secret` may hide any of the template's parts.
  const written = refs.some(({ isIssued }) => isIssued) ? withoutStepNames(text) : text;
  const publicParts = marked.length > 0 ? null : [written, variables];
  const lookup: Scope['lookup'] = (name, path) => {
    const resolved = steps?.resolve(name, path);
    return resolved ? (resolved.declared ?? pendingResult(resolved)) : scope.lookup(name, path);
  };
  const publicText = lazily(() => waitingSecretText(template, { ...scope, lookup }));
  const hidden = awaitedBy(
    readPaths({ parts: template.parts.flatMap(secretFiltersIn), whole: false }, () => true, scope),
  );
  return lateSecret(
    { sources, refs: withSecretMarks(refs, marksInside ? refs : hidden), required, publicText, publicParts },
    (results) => {
      const value = later(results);
      if (value !== OMITTED) return value;
      throw failure('TEMPLATE_INVALID', "A step's result can't decide to omit a secret.", 'decide by a variable');
    },
  ).with({ [MARKS]: { outline } });
}

/** Whether a text that the template renders passes a value through the filter `secret`. Only a trial shows that. */
function marksInRenderedText(deferral: Deferral, variables: Rendered): boolean {
  const renders = (part: string | Expression): boolean =>
    typeof part !== 'string' && (part.kind === 'render' || partsOf(part).some(renders));
  if (!deferral.template.parts.some(renders) || holdsSecret(variables)) return false;
  try {
    return holdsSecret(evaluateInPart({ ...deferral }, (ref) => (ref.isPayload ? undefined : PLAIN_WORD)));
  } catch (error) {
    if (error instanceof DiagnosticError) return false;
    throw error;
  }
}

function shownPieces(deferral: Deferral): readonly Piece[] {
  const { template, scope } = deferral;
  const quiet = { lookup: scope.lookup, budget: scope.budget };
  const pieces = (part: string | Expression): readonly Piece[] => {
    if (typeof part === 'string') return [part];
    if (part.kind === 'binary' && part.operator === '~') return partsOf(part).flatMap(pieces);
    const text = unlessFailing(() => scope.budget.template(() => textSoFar(part, quiet)));
    if (text !== undefined) return piecesIn(text);
    const own = { parts: [part], whole: template.whole };
    const evaluate = (results: ReferenceLookup) => {
      const value = evaluateLater({ ...deferral, template: own }, results);
      return value && withoutDecimals(value);
    };
    return [{ from: awaitedBy(readPaths({ ...own, whole: true }, () => true, quiet)), evaluate }];
  };
  return template.parts.flatMap(pieces);
}

/** The expression as a part of a string. Undefined if it must compute with a result. */
function textSoFar(expression: Expression, scope: Scope): string | Unknown | undefined {
  const value = valueSoFar(expression, scope) as Value | undefined;
  if (value === undefined || isUnknown(value)) return value;
  if (awaitedBy(value).length > 0) return undefined;
  const text = evaluateTemplate({ parts: [expression], whole: false }, scope);
  return typeof text === 'string' ? text : undefined;
}

/**
 * The value that an unknown one would have if each result were `word`. Of a template that fails on such a result, only
 * the text around its expressions is used.
 */
export function sampleOf(unknown: Unknown, word: string): Value {
  const { deferral } = marksOf(unknown.template);
  try {
    // A copy, so that the sample leaves no warning.
    const sample = deferral && evaluateLater({ ...deferral }, () => word);
    if (sample != null) return withoutDecimals(sample);
  } catch (error) {
    if (!(error instanceof DiagnosticError)) throw error;
  }
  return textWith(piecesIn(unknown), word);
}

/** A key's secret can't be stored again, so renaming its step must not count as an edit of the template. */
function withoutStepNames(text: string): string {
  return text.replace(/\bsteps(\.\w+|\[[^\]]*\])/g, 'steps');
}

export function markedIn({ parts }: Template): readonly string[] {
  return parts.flatMap((part) => (typeof part === 'string' ? [] : markedSources(part)));
}

/** The source of each secret that stands for a hidden part of a result. */
const HIDDEN_PART = "a step's result";
const HIDDEN = Secret.of(REDACTED, HIDDEN_PART);

/** Makes secrets of the hidden parts of a result, so that whatever a template computes from one is hidden too. */
function withHiddenParts<T extends Operand>(value: T): T | Rendered {
  if (value instanceof Missing || !holdsHidden(value)) return value;
  return mapLeaves(value, (leaf) => (holdsHidden(leaf) ? HIDDEN : leaf));
}

/** Undefined while any part of the value is unknown. Throws DiagnosticError. */
function evaluateLater(deferral: Deferral, results: ReferenceLookup): Known | undefined {
  const value = evaluateInPart(deferral, results);
  if (value === undefined || awaitedBy(value).length > 0) return undefined;
  if (value === OMITTED) return OMITTED;
  return revealed(
    mapLeaves(value, (leaf) => (leaf instanceof Secret && leaf.sources.includes(HIDDEN_PART) ? REDACTED : leaf)),
  );
}

/** The template's value, of which some members may still be unknown. Undefined if it needs an unknown result. */
function evaluateInPart(deferral: Deferral, results: ReferenceLookup): Rendered | undefined {
  const { template, scope, steps, hideTokens } = deferral;
  const { budget } = scope;
  const warnings: Diagnostic[] = [];
  const noteAttribute: Scope['noteAttribute'] = ({ warning }) => {
    if (warning !== null) warnings.push(scrubbed(warning, hideTokens));
  };
  const withoutToken = (leaf: Rendered) => (hideTokens(leaf) === leaf ? leaf : HIDDEN);
  const lookup: Scope['lookup'] = (name, path) => {
    const resolved = steps?.resolve(name, path);
    if (resolved) return resultSoFar(resolved, results);
    const value = filledAt((upTo) => scope.lookup(name, upTo), path, results);
    return value instanceof Missing ? value : exceptResults(value, withoutToken);
  };
  try {
    return budget.template(() => {
      const value = evaluateTemplate(template, { lookup, budget, noteAttribute, isEntrywise: true });
      deferral.warnings = warnings;
      budget.charge(value);
      return value;
    });
  } catch (error) {
    if (error instanceof NeedsResult) return undefined;
    if (!(error instanceof TemplateError)) throw error;
    throw failure(error.code, hideTokens(error.message), error.hint);
  }
}

/** Changes the leaves of a value. A loop's results stay as they are, because a copy of one would lack its reader. */
function exceptResults(value: Rendered, change: (leaf: Rendered) => Rendered): Rendered {
  if (readerOf(value) !== undefined || value === OMITTED) return value;
  if (!isCollection(value)) return change(value);
  const inner = (member: Rendered) => exceptResults(member, change);
  return Array.isArray(value) ? value.map(inner) : mapMembers(value as RenderedObject, inner);
}

/** The value at a path, or the pending value that the path leads into. */
export function reachedAt(read: (path: Path) => Operand, path: Path): Operand {
  try {
    return read(path);
  } catch (error) {
    if (!(error instanceof NeedsResult) || path.length === 0) throw error;
    return reachedAt(read, path.slice(0, -1));
  }
}

/** The value at a path with all results filled in. The path may lead into a result. Throws NeedsResult. */
export function resolvedAt(read: (path: Path) => Operand, path: Path, results: ReferenceLookup): Operand {
  const value = filledAt(read, path, results);
  if (value instanceof Missing || awaitedBy(value).length === 0) return value;
  throw new NeedsResult();
}

/** Like `resolvedAt`, but the results that are still unknown stay in their places. */
function filledAt(read: (path: Path) => Operand, path: Path, results: ReferenceLookup): Operand {
  let value: Operand;
  try {
    value = read(path);
  } catch (error) {
    if (!(error instanceof NeedsResult) || path.length === 0) throw error;
    const parent = filledAt(read, path.slice(0, -1), results);
    return parent instanceof Missing ? parent : follow(parent, path.slice(-1), null, null);
  }
  if (value instanceof Missing || awaitedBy(value).length === 0) return value;
  const filled = mapLeaves(value, (leaf) => (isPending(leaf) ? fill(closePayload(leaf), results) : leaf));
  return filled === OMITTED ? new Missing(`"${path.at(-1)}" is omitted`) : filled;
}

function fill(pending: Rendered, results: ReferenceLookup): Rendered {
  if (pending instanceof Secret) {
    const plain = pending.reveal(results);
    return plain === undefined ? pending : Secret.of(plain, ...pending.sources);
  }
  const { deferral, convert } = marksOf((pending as Unknown).template);
  if (deferral) {
    const value = evaluateInPart(deferral, results);
    if (value === undefined) return pending;
    return convert ? convert(value) : value;
  }
  const value = withHiddenParts(resolveValue(pending as Value, results, (inner) => inner.evaluate(results)));
  const read = readerOf(pending);
  if (read === undefined) return value;
  return asLoopResult(value as Unknown | RenderedObject, (path) => {
    const member = read(path);
    const [reference] = member instanceof Missing ? [] : awaitedBy(member);
    if (reference === undefined) return member;
    const [start] = (member as Unknown).parts ?? [];
    return resultSoFar({ reference, prefix: typeof start === 'string' ? start : undefined }, results);
  });
}

/** Like `resultOf`, but a result that is still unknown stays a reference. */
function resultSoFar(resolved: ResolvedReference, results: ReferenceLookup): Operand {
  try {
    return withHiddenParts(resultOf(resolved, results));
  } catch (error) {
    if (error instanceof NeedsResult) return closePayload(pendingResult(resolved));
    throw error;
  }
}

/** A path that the finished step lacks is Missing, which `default` and `is defined` can handle. */
export function resultOf({ reference, prefix, declared }: ResolvedReference, results: ReferenceLookup): Operand {
  try {
    if (declared !== undefined) return declared;
    const value = readReference(reference, results);
    if (prefix !== undefined && typeof value === 'string') return prefix + value;
    if (value !== undefined) return reference.isPayload ? Secret.of(value, sourceOfResult(reference)) : value;
  } catch (error) {
    if (!(error instanceof DiagnosticError && error.diagnostics[0]?.code === 'TEMPLATE_UNDEFINED')) throw error;
    const { hint } = error.diagnostics[0];
    return new Missing(`the result of step ${reference.address} has no ${JSON.stringify(reference.path)}`, () =>
      hint === null ? null : hintText(hint),
    );
  }
  throw new NeedsResult();
}

import type { Hint } from '../../core/command-hints.ts';
import { detailText } from '../../core/diagnostics.ts';
import { closureOf, reversed } from '../../core/graph.ts';
import { isUnreadAddress } from '../../core/steps/needed-outputs.ts';
import { type Phrase, phrase, phraseText } from '../../core/steps/reason-phrases.ts';
import type { Skip } from '../../core/steps/step.ts';
import { withDeclared } from '../../core/values/declared-results.ts';
import type { Json, Value } from '../../core/values/value.ts';
import { Renderer } from '../render/render.ts';
import type { Route } from '../syntax/next-routes.ts';
import { FLAG } from '../syntax/value-types.ts';
import type { WrittenStep } from '../syntax/workflow.ts';
import { isTemplate } from '../template/compiler.ts';
import type { Known } from '../template/known-values.ts';
import { conditionHolds } from '../template/operators.ts';
import { awaitedBy, isPending } from '../template/pending-values.ts';
import { Findings } from '../yaml/diagnostic-collector.ts';
import { parseAs, readValue } from '../yaml/key-table.ts';
import { child, childrenOf, describe, scalarOf, type TreeNode } from '../yaml/tree.ts';
import type { WorkflowEntry } from './instances.ts';

/** `env != 'dev'` is meant for `workload.env`, and would always be true. */
const BARE_ENV = /(?<![\w.]|\bin\s+)env\b(?!\s*[.[])/;
const QUOTED = /'[^']*'|"[^"]*"/g;
const LOOP_VARIABLE = /(?<![\w.])(?:iter|item)\b/;
const PER_ELEMENT = "to leave elements out, filter the loop's list, with `selectattr` or `$when`";
const BY_RESULT = 'It needs the result of a step, but the steps are chosen before any is read.';
const BY_VALUE = 'decide by a variable; `infra output` can print the result for --set';
const HINT =
  'write one expression over `workload` and `env`, such as "{{ workload.env == \'prod\' }}", and choose with --set';

/** Sets each entry's `skip` and `routes`. This happens before anything runs, so every command takes the same path. */
export function decideFlow(entries: ReadonlyMap<string, WorkflowEntry>, findings: Findings): void {
  const steps = [...entries.values()].map(({ written }) => written);
  for (const entry of entries.values()) if (isDisabled(entry)) entry.skip = DISABLED;
  if (steps.every(alwaysRuns)) return;
  const arcs = new Map(steps.map(({ name, routes }) => [name, routes.map(({ to }) => to)]));
  const providerSteps = steps
    .filter(({ tool }) => tool.kind === 'provider' || tool.kind === 'module')
    .map(({ name }) => name);
  // Conditions elsewhere choose only among steps that infra never runs.
  const relevant = closureOf(providerSteps, reversed(arcs));
  const starts = new Set(entryPoints(steps));
  const connected = closureOf(starts, arcs);
  const { reached, denials } = followArcs(entries, starts, relevant);
  for (const [name, entry] of entries) {
    if (entry.skip?.kind === 'disabled') continue;
    const unreached = connected.has(name) ? phrase('no_arc_taken') : phrase('no_next');
    entry.skip = skipOf(entry.written, reached.has(name) ? denials.get(name) : unreached);
    // A module's optional steps are its own business.
    const isOptional = entry.context.scope !== null && denials.has(name);
    if (entry.skip === null || entry.skip.kind === 'routing' || isOptional) continue;
    const detail = `The step "${name}" is skipped: ${phraseText(entry.skip.why)}.`;
    findings.add('STEP_SKIPPED', detail, entry.written.node, { address: name });
  }
}

/** Sets the `routes` of the steps that the flow reaches. `denials` says why a reached step's `when` keeps it out. */
function followArcs(
  entries: ReadonlyMap<string, WorkflowEntry>,
  starts: Iterable<string>,
  relevant: ReadonlySet<string>,
) {
  const reached = new Set(starts);
  const denials = new Map<string, Phrase>();
  // Iterating a Set also visits the names that are added on the way.
  for (const name of reached) {
    const entry = entries.get(name);
    if (entry === undefined || !relevant.has(name)) continue;
    // A disabled step passes on to its `next`, whose steps stay as they are.
    const denial = entry.skip?.kind === 'disabled' ? null : denialOf(entry);
    if (denial !== null) denials.set(name, denial);
    entry.routes = denial === null ? takenArcs(entry, relevant) : [];
    for (const { to } of entry.routes) reached.add(to);
  }
  return { reached, denials };
}

const DISABLED: Skip = { kind: 'disabled', why: phrase('disabled') };

/** Unlike `when`, it takes only true or false: an empty value must not have a resource pruned. */
function isDisabled(entry: WorkflowEntry): boolean {
  const { node: step, tool } = entry.written;
  const node = child(step, 'enabled');
  if (node === null || (tool.kind !== 'provider' && tool.kind !== 'module')) return false;
  const value = isFlagWord(node) ? scalarOf(node) : conditionValue(node, entry);
  if (value === undefined) return false;
  return readValue(FLAG, { key: 'enabled', value: value as Json, node, findings: entry.context.findings }) === false;
}

function isFlagWord(node: TreeNode): boolean {
  return node.kind === 'scalar' && (node.value === null || parseAs(FLAG, node.value).success);
}

function alwaysRuns(step: WrittenStep): boolean {
  return 'node' in step.tool && step.when === null && step.admission.length === 0 && !leadsOn(step);
}

function leadsOn(step: WrittenStep): boolean {
  return step.routes.length > 0 || routingCases(step) !== null;
}

/** NoETL's `case`, if it names a following step. */
function routingCases({ node }: WrittenStep): TreeNode | null {
  const cases = child(node, 'case');
  return cases !== null && namesStep(cases) ? cases : null;
}

function skipOf({ tool }: WrittenStep, whyNotRun: Phrase | undefined): Skip | null {
  if (tool.kind === 'routing') return { kind: 'routing', why: phrase('only_routes') };
  if (tool.kind === 'other') return { kind: 'not_provider', why: phrase('other_tool', tool.what) };
  return whyNotRun === undefined ? null : { kind: 'unreachable', why: whyNotRun };
}

/** `start` is a name like any other, unless the steps lead to each other. */
function entryPoints(steps: readonly WrittenStep[]): readonly string[] {
  const names = steps.map(({ name }) => name);
  if (names.includes('start') && steps.some(leadsOn)) return ['start'];
  return steps.some(({ routes }) => routes.length > 0) ? names.slice(0, 1) : names;
}

/** Why a step is not entered, or null. The first admission rule that matches decides. */
function denialOf(entry: WorkflowEntry): Phrase | null {
  if (evaluate(entry.written.when, entry) === false) return phrase('when_is_false');
  const rule = entry.written.admission.find(({ when }) => evaluate(when, entry));
  if (rule === undefined) return null;
  if (rule.allow === null) refuse(rule.node, entry, 'The admission rule has no `allow`.', 'then: { allow: true }');
  return evaluate(rule.allow, entry) === false ? phrase('not_admitted') : null;
}

function takenArcs(entry: WorkflowEntry, relevant: ReadonlySet<string>): readonly Route[] {
  const step = entry.written;
  const last = step.routes.findLastIndex(({ to }) => relevant.has(to));
  const cases = routingCases(step);
  if (last >= 0 && cases !== null)
    refuse(cases, entry, '`case` can override `next` at run time.', 'write the cases as arcs of `next` with `when`');
  const taken: Route[] = [];
  for (const route of step.routes.slice(0, last + 1)) {
    if (!step.isExclusive && !relevant.has(route.to)) continue;
    const holds = evaluate(route.when, entry);
    // After a refusal the arc is followed, so that errors behind it are reported in the same run.
    if (holds !== false) taken.push(route);
    if (holds === true && step.isExclusive) break;
  }
  return taken;
}

function namesStep(node: TreeNode): boolean {
  return childrenOf(node).some(([key, value]) => key === 'step' || key === 'next' || namesStep(value));
}

/** Whether a condition is true; a missing one is. Null: it was refused. */
function evaluate(node: TreeNode | null, entry: WorkflowEntry): boolean | null {
  if (node === null) return true;
  const value = conditionValue(node, entry);
  return value === undefined ? null : conditionHolds(value);
}

/** Undefined: it was refused. */
function conditionValue(node: TreeNode, entry: WorkflowEntry): Known | undefined {
  if (node.kind !== 'scalar') return refuse(node, entry, `It is ${describe(node)}, not a quoted expression.`);
  const written = String(node.value).trim();
  const text = isTemplate(written) ? written : `{{ ${written} }}`;
  const findings = new Findings();
  const rendered = new Renderer({ ...entry.context, findings }).withDecimals({ ...node, value: text }, 'A condition');
  const value = isPending(rendered) ? withDeclared(rendered as Value) : rendered;
  const awaits = awaitedBy(value).map(({ address }) => address);
  if (awaits.length > 0 && awaits.every(isUnreadAddress)) {
    entry.isUndecided = true;
    return entry.context.findings.add('STATIC_REQUIRED', 'The condition reads an unknown output.', node) ?? undefined;
  }
  if (awaits.length > 0) return refuse(node, entry, BY_RESULT, BY_VALUE, awaits);
  const [problem] = findings.list();
  if (problem?.code === 'SECRET_MISPLACED' || problem?.code === 'OUTPUT_NOT_PUBLISHED')
    return entry.context.findings.add(problem.code, problem.detail, node, { hint: problem.hint }) ?? undefined;
  const [ofLoop] = LOOP_VARIABLE.exec(text.replace(QUOTED, '')) ?? [];
  if (problem !== undefined && child(entry.written.node, 'loop') !== null && ofLoop !== undefined)
    return refuse(node, entry, `It is decided once for the whole step, so it can't read \`${ofLoop}\`.`, PER_ELEMENT);
  if (problem !== undefined) return refuse(node, entry, detailText(problem), problem.hint ?? HINT);
  // "{{ a }} == b" renders to a string, which would always count as true.
  if (!entry.context.variables.compiler.compile(text).whole)
    return refuse(node, entry, 'It has text outside of {{ }}.');
  if (BARE_ENV.test(text.replace(QUOTED, '')))
    return refuse(node, entry, '`env` is the map of environment variables. Write workload.env or env.<NAME>.');
  return (value ?? null) as Known;
}

function refuse(
  node: TreeNode,
  { written: step, context }: WorkflowEntry,
  why: string,
  hint: Hint = HINT,
  awaits?: readonly string[],
): undefined {
  const detail = `A condition of step "${step.name}" can't be evaluated before the run. ${why}`;
  context.findings.add('CONDITIONAL_ROUTE', detail, node, {
    address: step.name,
    hint,
    ...(awaits && { inPlaybook: { awaits } }),
  });
}

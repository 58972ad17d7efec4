import type { Skip } from '../core/step.ts';
import { isKnown, type Json } from '../core/value.ts';
import { type RenderContext, Renderer } from './render.ts';
import type { Route } from './routes.ts';
import { isTemplate } from './template/compiler.ts';
import { truthy } from './template/operators.ts';
import type { WrittenStep } from './workflow.ts';
import { Findings } from './yaml/findings.ts';
import { describe, type TreeNode } from './yaml/tree.ts';

/** The path through a workflow. It is decided before anything runs, so every verb takes the same one. */
export interface Flow {
  readonly skips: ReadonlyMap<WrittenStep, Skip>;
  /** Arcs that a condition or `mode: exclusive` ruled out. They give no order. */
  readonly untaken: ReadonlySet<Route>;
}

/** Flags often arrive as text, from the environment or a quoted value. */
const FALSE_TEXT = /^(?:false|no|off|none|null|0|)$/i;
/** `env != 'dev'` is meant for `workload.env`, and would always be true. */
const BARE_ENV = /(?<![\w.]|\bin\s+)env\b(?!\s*[.[])/;
const QUOTED = /'[^']*'|"[^"]*"/g;
const HINT =
  'write one expression over `workload` and `env`, such as "{{ workload.env == \'prod\' }}", and choose with --set';

/** Evaluates `when`, admission rules and `mode`. */
export function decideFlow(steps: readonly WrittenStep[], context: RenderContext): Flow {
  const byName = new Map(steps.map((step) => [step.name, step]));
  const entries = entryPoints(steps);
  const relevant = leadingToProviders(steps);
  const denied = new Map<string, string>();
  const untaken = new Set<Route>();
  const connected = closure(entries, (name) => targets(byName.get(name)?.routes ?? []));
  const reached = closure(entries, (name) => {
    const step = byName.get(name);
    if (step === undefined || !relevant.has(name)) return [];
    const denial = denialOf(step, context);
    if (denial !== null) denied.set(name, denial);
    const taken = new Set(denial === null ? takenArcs(step, relevant, context) : []);
    for (const route of step.routes) if (!taken.has(route)) untaken.add(route);
    return targets([...taken]);
  });
  const whyNotRun = (name: string): string | undefined => {
    if (reached.has(name)) return denied.get(name);
    return connected.has(name) ? 'no arc that leads to it is taken' : 'no `next` leads to it';
  };
  const skips = new Map<WrittenStep, Skip>();
  for (const step of steps) {
    const skip = skipOf(step, whyNotRun(step.name));
    if (skip !== null) skips.set(step, skip);
    if (skip === null || skip.kind === 'routing') continue;
    const detail = `The step "${step.name}" is skipped: ${skip.detail}.`;
    context.findings.add('STEP_SKIPPED', detail, step.node, { address: step.name });
  }
  return { skips, untaken };
}

/** The details enter the plan's digest: do not reword them. */
function skipOf({ tool }: WrittenStep, whyNotRun: string | undefined): Skip | null {
  if (tool.kind === 'routing') return { kind: 'routing', detail: 'it only routes' };
  if (tool.kind === 'other')
    return { kind: 'not_provider', detail: `its tool is ${tool.what}, which infra never runs` };
  return whyNotRun === undefined ? null : { kind: 'unreachable', detail: whyNotRun };
}

function entryPoints(steps: readonly WrittenStep[]): readonly string[] {
  const names = steps.map(({ name }) => name);
  if (names.includes('start')) return ['start'];
  return steps.some(({ routes }) => routes.length > 0) ? names.slice(0, 1) : names;
}

function targets(routes: readonly Route[]): readonly string[] {
  return routes.map(({ to }) => to);
}

function closure(from: readonly string[], neighbours: (name: string) => readonly string[]): ReadonlySet<string> {
  const found = new Set(from);
  // Iterating a Set also visits what is added on the way.
  for (const name of found) for (const next of neighbours(name)) found.add(next);
  return found;
}

/** Provider steps and the steps that lead to one. Conditions elsewhere choose only among steps that infra never runs. */
function leadingToProviders(steps: readonly WrittenStep[]): ReadonlySet<string> {
  const sources = new Map(steps.map(({ name }): [string, string[]] => [name, []]));
  for (const { name, routes } of steps) for (const { to } of routes) sources.get(to)?.push(name);
  const providers = steps.filter(({ tool }) => tool.kind === 'provider').map(({ name }) => name);
  return closure(providers, (name) => sources.get(name) ?? []);
}

/** Why a step is not entered, or null. The first admission rule that matches decides. */
function denialOf(step: WrittenStep, context: RenderContext): string | null {
  if (evaluate(step.when, step, context) === false) return 'its `when` is false';
  const rule = step.admission.find(({ when }) => evaluate(when, step, context));
  if (rule === undefined) return null;
  if (rule.allow === null)
    refuse(rule.node, step, context, 'The admission rule has no `allow`.', 'then: { allow: true }');
  return evaluate(rule.allow, step, context) === false ? 'an admission rule denies it' : null;
}

function takenArcs(step: WrittenStep, relevant: ReadonlySet<string>, context: RenderContext): readonly Route[] {
  const last = step.routes.findLastIndex(({ to }) => relevant.has(to));
  const cases = step.node.entries.get('case')?.value;
  if (last >= 0 && cases !== undefined && namesStep(cases))
    refuse(
      cases,
      step,
      context,
      '`case` can override `next` at run time.',
      'write the cases as arcs of `next` with `when`',
    );
  const taken: Route[] = [];
  for (const route of step.routes.slice(0, last + 1)) {
    if (!step.isExclusive && !relevant.has(route.to)) continue;
    const holds = evaluate(route.when, step, context);
    // After a refusal the arc is followed, so that errors behind it are reported in the same run.
    if (holds !== false) taken.push(route);
    if (holds === true && step.isExclusive) break;
  }
  return taken;
}

function namesStep(node: TreeNode): boolean {
  if (node.kind === 'scalar') return false;
  if (node.kind === 'list') return node.items.some(namesStep);
  return [...node.entries].some(([key, { value }]) => key === 'step' || key === 'next' || namesStep(value));
}

/** Whether a condition is true; a missing one is. Null: it was refused. */
function evaluate(node: TreeNode | null, step: WrittenStep, context: RenderContext): boolean | null {
  if (node === null) return true;
  if (node.kind !== 'scalar') return refuse(node, step, context, `It is ${describe(node)}, not a quoted expression.`);
  const written = String(node.value).trim();
  const text = isTemplate(written) ? written : `{{ ${written} }}`;
  const findings = new Findings();
  const renderer = new Renderer({ ...context, findings });
  const value = renderer.value({ ...node, value: text });
  if (value !== undefined && !isKnown(value)) return refuse(node, step, context, 'It needs the result of a step.');
  const [problem] = findings.list();
  if (problem !== undefined) return refuse(node, step, context, problem.detail, problem.hint ?? HINT);
  // "{{ a }} == b" renders to a text, which would always count as true.
  if (!context.variables.compiler.compile(text).whole)
    return refuse(node, step, context, 'It has text outside of {{ }}.');
  if (BARE_ENV.test(text.replace(QUOTED, '')))
    return refuse(node, step, context, '`env` is the map of environment variables. Write workload.env or env.<NAME>.');
  return typeof value === 'string' ? !FALSE_TEXT.test(value.trim()) : truthy(value as Json);
}

function refuse(node: TreeNode, step: WrittenStep, { findings }: RenderContext, why: string, hint = HINT): null {
  const detail = `A condition of step "${step.name}" can't be evaluated before the run. ${why}`;
  findings.add('CONDITIONAL_ROUTE', detail, node, { address: step.name, hint });
  return null;
}

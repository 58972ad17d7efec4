// In a plan of several stacks, a stack is loaded with the outputs of those that it needs. The functions here plan the
// steps behind those outputs ahead of the whole plan, which then repeats none of their reads.

import { type Diagnostic, diagnostic, diagnosticsOf } from '../core/diagnostics.ts';
import { hasPendingWrite } from '../core/documents/plan.ts';
import type { OutputsRow } from '../core/log/stack-rows.ts';
import { stackPrefix } from '../core/steps/address.ts';
import type { Catalogues } from '../core/steps/catalogue.ts';
import { isUnreadAddress, publishedSources } from '../core/steps/needed-outputs.ts';
import type { Output, Playbook, Step } from '../core/steps/step.ts';
import { mapLeaves, memberAt } from '../core/value-paths.ts';
import { unknownTest } from '../core/values/placeholders.ts';
import {
  isKnown,
  isUnknown,
  type Json,
  memberOf,
  referencesIn,
  referenceText,
  type Value,
} from '../core/values/value.ts';
import type { PlanRequest } from './engine-ports.ts';
import type { PlanAhead } from './plan-needed-outputs.ts';
import { addressesOfReads } from './prepare/awaited-reads.ts';
import { resolveOutput } from './prepare/outputs.ts';
import { positionOf, type Results } from './prepare/references.ts';
import type { StepRun } from './step-run.ts';

/** The results that these outputs refer to, as far as the plan knows them, and the log's rows on stacks. */
export async function resultsFor(ahead: PlanAhead, request: PlanRequest, outputs: readonly Output[]) {
  const addresses = outputs.flatMap(({ value }) => referencesIn(value).map(({ address }) => address));
  const { runs, stackRows } = await ahead.plan(request, addresses);
  const byAddress = new Map(runs.map((run) => [run.address, run]));
  const results: Results = (address) => byAddress.get(address)?.result;
  return { results, stackRows };
}

/**
 * The output with each value filled in that the plan knows. Its readers still run after the steps that gave the value.
 * A value that the `reviewed` plan did not know stays a reference, so that an interrupted apply plans the same steps.
 */
export function withResults(output: Output, results: Results, reviewed?: Json): Output {
  const value = mapLeaves(output.value, (leaf, keys) => {
    const unknown = leaf as Value;
    if (!isUnknown(unknown)) return leaf;
    if (unknownTest(unknown)(String(memberAt(reviewed, keys)))) return leaf;
    const { value, errors } = resolveOutput({ ...output, name: '', value: unknown }, results);
    return errors.length === 0 && isKnown(value) ? value : leaf;
  }) as Value;
  const after = [...(output.after ?? []), ...referencesIn(output.value).map(({ address }) => address)];
  const { isSecret } = resolveOutput(output, results);
  return { ...output, value, after: [...new Set(after)], ...(isSecret && { isSecret }) };
}

/** Gives an output that needs a skipped step the value that the log has, so that its readers get that. */
export function withPublished(output: Output, published: OutputsRow | undefined): Output {
  const value = memberOf(published?.outputs, output.name);
  const { needsSkipped, ...rest } = output;
  if (!needsSkipped || published === undefined || value === undefined) return output;
  return { ...rest, value, sources: publishedSources(published, output.name) };
}

/** For a forecast: the output with the value that the log has, if only a plan could tell it. */
export function asPublished(output: Output, published: OutputsRow | undefined): Output {
  if (output.needsSkipped) return withPublished(output, published);
  const value = memberOf(published?.outputs, output.name);
  return value === undefined || isKnown(output.value) ? output : { ...output, value };
}

/** Whether the error says that a value must be known before the apply. */
export function needsKnownValue({ code }: Diagnostic): boolean {
  return code === 'STATIC_REQUIRED' || code === 'TEMPLATE_DECIDES';
}

function refersTo(step: Step, test: (address: string) => boolean): boolean {
  return referencesIn({ input: step.input, ...step.modifiers }).some(({ address }) => test(address));
}

/** The steps of one stack's playbook whose input waits for a result of another stack. */
export function awaitingOtherStacks({ steps }: Playbook, stack: string): readonly Step[] {
  const isOfOther = (address: string) => !address.startsWith(stackPrefix(stack)) && !isUnreadAddress(address);
  return steps.filter((step) => refersTo(step, isOfOther));
}

export function usersOfReads({ steps }: Playbook, catalogues: Catalogues): readonly Step[] {
  const reads = addressesOfReads(steps, catalogues);
  return steps.filter((step) => refersTo(step, (address) => reads.has(address)));
}

/**
 * Plans the steps of `usersOfReads`, and returns those that can't be planned until a read step has a result. `awaited`
 * has the stacks for whose writes that read waits. Throws DiagnosticError.
 */
export async function unreadIdentities(ahead: PlanAhead, request: PlanRequest, steps: readonly Step[]) {
  const { runs } = await ahead.plan(
    request,
    steps.map(({ address }) => address),
  );
  const stackOf = ({ item }: StepRun) => item.step.selectedStack ?? '';
  return runs.flatMap((run) => {
    const why = [...run.diagnostics, ...lateName(run)].find(needsKnownValue);
    if (why === undefined) return [];
    const awaited = run.dependencies.filter(({ kind }) => kind === 'read').flatMap(writesBefore);
    return { stack: stackOf(run), why, awaited: [...new Set(awaited.map(stackOf))] };
  });
}

/** The writes that keep a read step from running, also through other read steps. */
function writesBefore({ result, dependencies }: StepRun): readonly StepRun[] {
  if (result.complete) return [];
  return dependencies.flatMap((one) => {
    if (one.kind === 'read') return writesBefore(one);
    return hasPendingWrite(one) || !one.result.complete ? one : [];
  });
}

/**
 * Plans the steps of `awaitingOtherStacks`, and returns an error for each that can't be planned before the other stack
 * is applied. Throws DiagnosticError if the playbooks have only other mistakes.
 */
export async function unplannable(
  ahead: PlanAhead,
  request: PlanRequest,
  steps: readonly Step[],
): Promise<readonly Diagnostic[]> {
  const addresses = new Set<string | null>(steps.map(({ address }) => address));
  const isDecisive = (found: Diagnostic) => needsKnownValue(found) && addresses.has(found.address);
  try {
    const { runs } = await ahead.plan(
      request,
      steps.map(({ address }) => address),
    );
    return runs.flatMap((run) => [...run.diagnostics, ...lateName(run)]).filter(isDecisive);
  } catch (error) {
    const decisive = diagnosticsOf(error).filter(isDecisive);
    if (decisive.length === 0) throw error;
    return decisive;
  }
}

/** The inputs that hold a resource's own name, possibly after that of its parent. */
const NAME_INPUTS = ['name', 'display_name', 'displayName', 'shortName', 'account_id', 'accountId', 'constraint'];

/** An error if the resource's own name is unknown until apply: a reviewer must see it. A parent or a member may be. */
function lateName(run: StepRun): readonly Diagnostic[] {
  const { step } = run.item;
  if (run.kind !== 'ensure' || run.urn !== null) return [];
  return NAME_INPUTS.flatMap((key) => {
    const name = step.input[key];
    if (!isUnknown(name)) return [];
    const { parts } = name;
    const last = parts?.slice(parts.findLastIndex((part) => typeof part === 'string' && part.includes('/')) + 1);
    const [awaited] = (last ?? name.refs).filter((part) => typeof part !== 'string');
    if (
      awaited === undefined ||
      !run.dependencies.some(({ address, result }) => address === awaited.address && !result.complete)
    )
      return [];
    const detail = `"${key}" names the resource, and waits for ${referenceText(awaited)}.`;
    return run.locate(diagnostic('TEMPLATE_DECIDES', detail, { source: positionOf(step, `input.${key}`) }));
  });
}

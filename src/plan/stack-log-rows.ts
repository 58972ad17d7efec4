// Builds the log's rows for stacks that are joined by `needs`. apply/publish-outputs.ts writes them.
import { CHANGE_TRAITS, isHeldChange, isPending } from '../core/documents/plan.ts';
import { allClaims, type Owned, stackName } from '../core/log/fold.ts';
import {
  appliedWith,
  type NeedsRow,
  type OutputPart,
  type OutputsRow,
  publishedBy,
  type StackRow,
} from '../core/log/stack-rows.ts';
import { NO_SOURCES, type Sources } from '../core/steps/result-sources.ts';
import type { Output } from '../core/steps/step.ts';
import { eachLeaf } from '../core/value-paths.ts';
import { isKnown, type Json, jsonEquals, memberOf, omit } from '../core/values/value.ts';
import type { Planning } from './context.ts';
import { resourcesBehind } from './facts/result-sources.ts';
import type { PreparedStep } from './prepare/link-steps.ts';
import { resolveOutput } from './prepare/outputs.ts';
import { isConverging } from './prepare/prepare.ts';
import { isLeftOut, type PlannedOutput, stepsOfOutput } from './published-outputs.ts';
import type { StepRun } from './step-run.ts';

export interface JoinedRun extends Pick<Planning, 'prepared' | 'ownership'> {
  readonly steps: ReadonlyMap<string, StepRun>;
}

type Rows = readonly StackRow[];
type Publication = Pick<PlannedOutput, 'stack' | 'name' | 'change' | 'after' | 'secret' | 'output'>;

/** One row for each stack of `changes`, with all that it has published by then. */
export function outputsRows(run: JoinedRun, rows: Rows, changes: readonly Publication[], digest: string): OutputsRow[] {
  return [...Map.groupBy(changes, ({ stack }) => stack)].map(([stack, own]) => {
    const before = publishedBy(rows, stack);
    const names = own.map(({ name }) => name);
    const outputs = { ...omit(before?.outputs ?? {}, names) };
    const resources = { ...omit(before?.resources ?? {}, names) };
    const parts = before?.parts?.filter(({ path: [name = ''] }) => !names.includes(name)) ?? [];
    const from_reads = before?.from_reads?.filter((name) => !names.includes(name)) ?? [];
    const secrets = before?.secrets.filter((name) => !names.includes(name)) ?? [];
    for (const { name, after, secret, output } of own.filter(({ change }) => change !== 'withdraw')) {
      if (secret) secrets.push(name);
      if (secret || output === null) continue;
      const origin = originOfOutput(run, output);
      outputs[name] = after;
      resources[name] = origin.resources;
      parts.push(...origin.parts);
      if (origin.resources.length === 0 && stepsOfOutput(output).length > 0) from_reads.push(name);
    }
    return {
      type: 'stack.outputs',
      stack,
      outputs,
      resources,
      ...(parts.length > 0 && { parts }),
      ...(from_reads.length > 0 && { from_reads }),
      secrets,
      digest,
      ...(run.prepared.verb === 'destroy' && { destroyed: true }),
    };
  });
}

/** The resources that an output's value comes from, and in `parts` those of each member that has its own. */
function originOfOutput({ steps }: JoinedRun, { name, sources = NO_SOURCES }: Output) {
  const partsAt = (path: readonly string[], own: Sources): readonly OutputPart[] => {
    const runs = own.steps.flatMap((address) => steps.get(address) ?? []);
    const ofMembers = [...(own.members ?? [])].flatMap(([key, member]) => partsAt([...path, key], member));
    return [{ path, resources: resourcesBehind(runs, own.urns) }, ...ofMembers];
  };
  const parts = partsAt([name], sources).filter(({ resources }) => resources.length > 0);
  const resources = [...new Set(parts.flatMap((part) => part.resources))].sort();
  return { resources, parts: parts.some(({ path }) => path.length > 1) ? parts : [] };
}

/** The outputs that keep their published value, which now comes from other resources. No plan shows them. */
export function refreshedOutputs(run: JoinedRun, rows: Rows): readonly (Publication & { output: Output })[] {
  const { prepared, steps } = run;
  const publishers = isConverging(prepared) ? (prepared.playbook.publishers ?? []) : [];
  return publishers.flatMap(({ stack, outputs }) => {
    const published = publishedBy(rows, stack);
    return outputs.flatMap((output) => {
      const { name, needsSkipped, isSecret } = output;
      const after = memberOf(published?.outputs, name);
      if (published === undefined || after === undefined || needsSkipped || isSecret) return [];
      if (stepsOfOutput(output).some((address) => isLeftOut(steps.get(address)))) return [];
      const { value, errors } = resolveOutput(output, (address) => steps.get(address)?.result);
      if (errors.length > 0 || !isKnown(value) || !jsonEquals(value, after)) return [];
      const parts = published.parts?.filter(({ path }) => path[0] === name) ?? [];
      const isSame = jsonEquals(originOfOutput(run, output), { resources: published.resources[name] ?? [], parts });
      return isSame ? [] : ({ stack, name, change: 'update', after, secret: false, output } as const);
    });
  });
}

/**
 * The values of its needs, if they are new, for each stack that the run changes or finds up to date. `isDone` says
 * whether a step has succeeded by now.
 */
export function needsRows(run: JoinedRun, rows: Rows, isDone: (step: StepRun) => boolean): readonly NeedsRow[] {
  const { prepared, steps, ownership } = run;
  const { dependants = [] } = prepared.playbook;
  const byStack = Map.groupBy(dependants.length === 0 ? [] : prepared.declared.values(), ({ stack }) =>
    stackName(stack),
  );
  return dependants.flatMap(({ stack, needs }) => {
    const isUpToDate = isConverging(prepared) && isApplied(run, byStack.get(stack) ?? [], isDone);
    if (!isUpToDate && ![...steps.values()].some((step) => step.stack === stack && isPending(step))) return [];
    const claims = () => allClaims(ownership.model).filter((one) => one.stack === stack);
    return needs.flatMap((needed) => {
      const { outputs = {}, resources = {} } = publishedBy(rows, needed) ?? {};
      const newest: NeedsRow = { type: 'stack.needs', stack, needed, outputs, resources };
      const before = appliedWith(rows, stack, needed) ?? { ...newest, outputs: {}, resources: {} };
      const row = isUpToDate ? newest : withValuesInUse(newest, before, claims());
      return jsonEquals(row.outputs, before.outputs) && jsonEquals(row.resources, before.resources) ? [] : row;
    });
  });
}

/** Whether each of a stack's `own` steps is selected, and done. */
function isApplied({ steps }: JoinedRun, own: readonly PreparedStep[], isDone: (step: StepRun) => boolean): boolean {
  return own.every(({ step }) => {
    const run = steps.get(step.address);
    return run !== undefined && !isHeldChange(run) && isDone(run);
  });
}

/**
 * The `newest` row, with the former value of each output that a fact still uses. If that fact lacks `results_of`,
 * only the former row leads from its values to a resource.
 */
function withValuesInUse(newest: NeedsRow, former: NeedsRow, claims: readonly Owned[]): NeedsRow {
  const [outputs, resources] = [{ ...newest.outputs }, { ...newest.resources }];
  for (const [name, urns] of Object.entries(former.resources)) {
    const staying = new Set(stringsIn(outputs[name]));
    const leaving = stringsIn(former.outputs[name]).filter((text) => !staying.has(text));
    if (urns.length === 0 || leaving.length === 0) continue;
    const unlinked = claims.filter(({ resultsOf = [] }) => !resultsOf.some((urn) => urns.includes(urn)));
    const applied = unlinked.flatMap(({ lastDesired }) => stringsIn(lastDesired));
    if (!applied.some((text) => leaving.some((old) => text.includes(old)))) continue;
    outputs[name] = former.outputs[name] ?? null;
    resources[name] = urns;
  }
  return { ...newest, outputs, resources };
}

function stringsIn(value: Json = null): readonly string[] {
  const strings: string[] = [];
  eachLeaf(value, (leaf) => {
    if (typeof leaf === 'string' && leaf !== '') strings.push(leaf);
  });
  return strings;
}

/** Whether the apply of a plan without changes would still add a row. */
export function refreshesLog(run: JoinedRun, rows: Rows): boolean {
  if ([...run.steps.values()].some(({ facts }) => facts.length > 0)) return true;
  const isUnchanged = ({ change }: StepRun) => !CHANGE_TRAITS[change].differs;
  return refreshedOutputs(run, rows).length > 0 || needsRows(run, rows, isUnchanged).length > 0;
}

// Plans the changes of the outputs that a run's stacks publish for the stacks that need them.
import type { Diagnostic } from '../core/diagnostics.ts';
import { CHANGE_TRAITS, type OutputChange } from '../core/documents/plan.ts';
import { compareText } from '../core/graph.ts';
import { type OutputsRow, publishedBy } from '../core/log/stack-rows.ts';
import { hideOutput } from '../core/secrets/secret-outputs.ts';
import { stackPrefix } from '../core/steps/address.ts';
import { flattened, NO_SOURCES } from '../core/steps/result-sources.ts';
import type { Output, Publisher } from '../core/steps/step.ts';
import { display, isKnown, type Json, jsonEquals, memberOf, referencesIn } from '../core/values/value.ts';
import { isTargeted } from '../ownership/identity/target-selection.ts';
import type { Planning } from './context.ts';
import { secretInLog } from './decide/secret-notes.ts';
import { stacksOfPlaybooks } from './declared/in-playbook.ts';
import { recordedBy } from './declared/undeclared-resources.ts';
import { usersOf } from './deletion/dependent-stacks.ts';
import { resolveOutput } from './prepare/outputs.ts';
import { isConverging, type Prepared } from './prepare/prepare.ts';
import type { StepRun } from './step-run.ts';

type Steps = ReadonlyMap<string, StepRun>;

/** A change, with the output that gives its value. A withdrawal has none. */
export interface PlannedOutput extends OutputChange {
  readonly output: Output | null;
  /** The output is secret now, and the log has its value. */
  readonly isInLog?: boolean;
}

export function showOutputChange({ stack, name, change, before, after, unknown, secret, needed_by }: OutputChange) {
  return { stack, name, change, before, after, unknown, secret, needed_by };
}

export function outputsInLog(changes: readonly PlannedOutput[] = []): readonly Diagnostic[] {
  return changes.flatMap(({ name, output, isInLog }) =>
    isInLog ? { ...secretInLog([`outputs.${name}`]), source: output?.source ?? null } : [],
  );
}

/** The changes, by stack and name. Undefined for a plan that has nothing to do with published outputs. */
export function planOutputs(planning: Planning, steps: Steps): readonly PlannedOutput[] | undefined {
  const { prepared, stackRows, isLogSkipped } = planning;
  const publishers = publishersOf(planning);
  if (publishers.length === 0 || isLogSkipped) return undefined;
  const changes = publishers.flatMap((publisher) => {
    const published = publishedBy(stackRows, publisher.stack);
    if (isConverging(prepared)) return changesOf(publisher, published, prepared, steps);
    return usersOf(publisher, planning).length > 0 ? [] : withdrawnByDestroy(publisher, published, prepared, steps);
  });
  if (isConverging(prepared) && changes.length === 0 && !prepared.playbook.publishers?.length) return undefined;
  return changes.sort((a, b) => compareText(a.stack, b.stack) || compareText(a.name, b.name));
}

/**
 * The run's stacks that publish outputs. That includes one that is no longer needed but has published before, or a
 * later need would find old values.
 */
function publishersOf(planning: Planning): readonly Publisher[] {
  const { prepared, stackRows } = planning;
  const { verb, playbook, options } = prepared;
  const { publishers = [] } = playbook;
  if (!isConverging(prepared) && verb !== 'destroy') return [];
  if (stackRows.length === 0) return publishers;
  const former = [...stacksOfPlaybooks([playbook], options)]
    .filter((stack) => publishedBy(stackRows, stack) && !publishers.some((one) => one.stack === stack))
    .map((stack) => formerPublisher(planning, stack));
  return [...publishers, ...former];
}

/** A stack that no stack needs any more. It keeps its published outputs up to date, and publishes no new one. */
function formerPublisher({ prepared, stackRows, ownership }: Planning, stack: string): Publisher {
  const { playbook, options } = prepared;
  const unneeded = { stack, neededBy: [], isNeededBy: () => false };
  if (!isConverging(prepared)) return { ...unneeded, outputs: [], isWhole: true };
  const prefix = playbook.selectedStacks === undefined ? '' : stackPrefix(stack);
  const outputs = namesIn(publishedBy(stackRows, stack)).flatMap((name) => {
    const output = playbook.outputs?.find((one) => one.name === prefix + name);
    return output === undefined ? [] : { ...output, name };
  });
  const claims = [...ownership.model.owned.values()].filter((claim) => claim.stack === stack);
  return { ...unneeded, outputs, isWhole: claims.every(recordedBy([playbook], options)) };
}

function namesIn(published: OutputsRow | undefined): readonly string[] {
  return published === undefined ? [] : [...Object.keys(published.outputs), ...published.secrets];
}

/** The addresses of the steps that an output's value comes from. */
export function stepsOfOutput({ value, after = [], sources = NO_SOURCES }: Output): readonly string[] {
  return [...new Set([...referencesIn(value).map(({ address }) => address), ...after, ...flattened(sources).steps])];
}

function changesOf(publisher: Publisher, published: OutputsRow | undefined, { options }: Prepared, steps: Steps) {
  const { outputs, isWhole } = publisher;
  const declared = new Set(outputs.map(({ name }) => name));
  const removed = isWhole && !isTargeted(options) ? namesIn(published).filter((name) => !declared.has(name)) : [];
  return [
    ...outputs.flatMap((output) => changeOf(publisher, published, output, steps) ?? []),
    ...removed.map((name) => withdrawal(publisher, published, name)),
  ];
}

/** The change of one published output. Null if its value is the same, or this apply will not find it out. */
function changeOf(
  { stack, neededBy }: Publisher,
  published: OutputsRow | undefined,
  output: Output,
  steps: Steps,
): PlannedOutput | null {
  const { name } = output;
  const before = memberOf(published?.outputs, name);
  const wasSecret = published?.secrets.includes(name) === true;
  const change = before === undefined && !wasSecret ? 'publish' : 'update';
  const common = { stack, name, change, before: shownValue(name, before), needed_by: neededBy, output } as const;
  const { value, isSecret, errors } = resolveOutput(output, (address) => steps.get(address)?.result);
  if (isSecret)
    return wasSecret
      ? null
      : { ...common, before: null, after: null, unknown: false, secret: true, isInLog: before != null };
  const runs = stepsOfOutput(output).map((address) => steps.get(address));
  if (output.needsSkipped || errors.length > 0 || runs.some(isLeftOut)) return null;
  const mayStayUnknown = runs.some((run) => run?.held != null || run?.change === 'unknown');
  if (isKnown(value) ? before !== undefined && jsonEquals(before, value) : mayStayUnknown) return null;
  return { ...common, after: display(value), unknown: !isKnown(value), secret: false };
}

/** The log may have a value in clear that counts as a secret by now. */
function shownValue(name: string, published: Json = null): Json {
  return hideOutput({ name, value: published }).value;
}

/** Whether the plan leaves the step out, or leaves it without a resource. */
export function isLeftOut(run: StepRun | undefined): boolean {
  if (run === undefined || run.change === 'blocked') return true;
  return run.held !== null && CHANGE_TRAITS[run.change].makesResource;
}

function withdrawal({ stack, neededBy }: Publisher, published: OutputsRow | undefined, name: string): PlannedOutput {
  const before = memberOf(published?.outputs, name);
  const values = { before: shownValue(name, before), after: null, unknown: false, secret: before === undefined };
  return { stack, name, change: 'withdraw', ...values, needed_by: neededBy, output: null };
}

/** The outputs that a destroy withdraws: all, or under `--target` or `--exclude` those of the destroyed steps. */
function withdrawnByDestroy(publisher: Publisher, published: OutputsRow | undefined, prepared: Prepared, steps: Steps) {
  const isPartial = isTargeted(prepared.options);
  const going = publisher.outputs.filter((one) => !isPartial || stepsOfOutput(one).some((step) => steps.has(step)));
  return namesIn(published)
    .filter((name) => (publisher.isWhole && !isPartial) || going.some((output) => output.name === name))
    .map((name) => withdrawal(publisher, published, name));
}

import { shortList } from '../../../core/diagnostics.ts';
import { allClaims, type Owned, stackName } from '../../../core/log/fold.ts';
import { isUnreadAddress } from '../../../core/steps/needed-outputs.ts';
import { flattened, NO_SOURCES, type Sources } from '../../../core/steps/result-sources.ts';
import { addressInStack, localAddress, playbooksIn } from '../../../core/steps/step.ts';
import { referencesIn } from '../../../core/values/value.ts';
import type { Planning } from '../../../plan/context.ts';
import { stacksOfPlaybooks } from '../../../plan/declared/in-playbook.ts';
import { prunesWithoutFlag } from '../../../plan/declared/leftovers.ts';
import { playbookOf } from '../../../plan/declared/undeclared-resources.ts';
import type { PreparedStep } from '../../../plan/prepare/link-steps.ts';
import { stepsOfOutput } from '../../../plan/published-outputs.ts';
import type { StepRun } from '../../../plan/step-run.ts';
import { settingsOfStack } from '../../workspace/configuration.ts';
import type { LoadedPlaybook } from '../../workspace/workspace.ts';
import { type LateJob, type Objection, ofStack, stackOfRun, unloaded } from './late-plan.ts';
import { formOfOutput, type OfflineCheckout, type StepAt } from './offline-steps.ts';

/** Compares the steps and outputs that the plan writes, and then the steps that those use. */
export async function changedSteps(job: LateJob): Promise<readonly Objection[]> {
  const { own, tip, planned } = job;
  const changed: { readonly stack: string; readonly name: string }[] = [];
  const queue = new Map<string, StepAt>();
  const compareToo = (steps: readonly StepAt[]) => {
    for (const step of steps) queue.set(`${step.stack} ${step.address}`, step);
  };
  for (const { stack: publisher, name } of planned.outputs ?? []) {
    const stack = own.soleStack ?? publisher;
    const [output, later] = [await own.load(stack), await tip.load(stack)].map((one) => one.stack?.outputs.get(name));
    if (formOfOutput(output) !== formOfOutput(later)) changed.push({ stack, name: `outputs.${name}` });
    else if (output !== undefined) compareToo(stepsIn(own, stack, stepsOfOutput(output), output.sources));
  }
  compareToo(job.pending.flatMap((run) => authorsOf(job, run)).map((run) => placeOf(job, run)));
  const runs = new Map([...planned.steps.values()].map((run) => [Object.values(placeOf(job, run)).join(' '), run]));
  for (const [key, { stack, address }] of queue) {
    const [step, later] = [(await own.load(stack)).stack?.steps.get(address), await tip.load(stack)];
    if (later.error !== undefined) return [unloaded(stack, later.error)];
    if (step === undefined || !later.stack?.forms.has(step.form)) changed.push({ stack, name: address });
    else compareToo(await stepsUsedBy(job, stack, step.item, runs.get(key)));
  }
  return [...Map.groupBy(changed, ({ stack }) => stack)].map(([stack, all]) =>
    edited(
      stack,
      all.map(({ name }) => name),
    ),
  );
}

function edited(stack: string, names: readonly string[]): Objection {
  const why = `A later merge has changed or removed ${shortList(names)} in ${ofStack(stack)}, so this job is out of date.`;
  return { conflict: { kind: 'edited', stack, names }, why };
}

function placeOf({ own }: LateJob, run: StepRun): StepAt {
  return { stack: stackOfRun(own, run), address: addressInStack(run.item.step) };
}

/** The declared steps that ask for a write. A prune has none, unless an authoritative step removes the grant. */
function authorsOf({ planned }: LateJob, run: StepRun): readonly StepRun[] {
  const { isPruned, declaration, step } = run.item;
  if (!isPruned) return [run];
  const isAuthor = ({ item }: StepRun) => !item.isPruned && item.declaration.authority && item.step.name === step.name;
  return declaration.isByAuthority ? [...planned.steps.values()].filter(isAuthor) : [];
}

function stepsIn(own: OfflineCheckout, stack: string, addresses: readonly string[], sources: Sources = NO_SOURCES) {
  const { steps, urns } = flattened(sources);
  // An output that only the apply will know has no step's address. It is compared as one that the plan publishes.
  const inStack = [...addresses, ...steps].filter((address) => !isUnreadAddress(address));
  return [...inStack.map((address) => ({ stack, address })), ...urns.flatMap((key) => own.stepsBehind.get(key) ?? [])];
}

/** `run` is missing for a step of another job's stack. */
async function stepsUsedBy(job: LateJob, stack: string, item: PreparedStep, run: StepRun | undefined) {
  const { input, modifiers = {}, secrets = [], sources } = item.step;
  // An id that a `_dependency` gives is in no input.
  const values = [input, modifiers, item.declaration.desired];
  const references = [...referencesIn(values), ...[...secrets].flatMap(([, { refs }]) => refs)];
  const { dependsOn = [], softDependsOn = [] } = run?.item.declaration ?? {};
  // A function deploys the content of the object that it names.
  const uploads = (run?.dependencies ?? []).filter(
    ({ address, item: other }) => other.spec.fileInputs && [...dependsOn, ...softDependsOn].includes(address),
  );
  return [
    ...stepsIn(
      job.own,
      stack,
      references.map(({ address }) => address),
      sources,
    ),
    ...uploads.map((upload) => placeOf(job, upload)),
    ...(item.spec.kind === 'read' ? await stepsReadBy(job, item, run) : []),
  ];
}

/** The steps of any listed stack whose resources a read may return. One that the log lacks is written by this plan. */
async function stepsReadBy(job: LateJob, item: PreparedStep, run: StepRun | undefined): Promise<readonly StepAt[]> {
  const { own, planning } = job;
  const { ownership, prepared } = planning;
  const ofJob = stacksOfPlaybooks([prepared.playbook], prepared.options);
  const found: StepAt[] = [];
  for (const claim of allClaims(ownership.model).filter((one) => mayBeRead(planning, one, item, run))) {
    if (!ofJob.has(claim.stack) && settingsOfStack(job.run.loaded.config, claim.stack) === null) continue;
    const stack = (ofJob.has(claim.stack) ? own.soleStack : null) ?? claim.stack;
    for (const [address, { item: other }] of (await own.load(stack)).stack?.steps ?? [])
      if (localAddress(other.step) === claim.step && other.playbook === claim.playbook) found.push({ stack, address });
  }
  return found;
}

/** Whether the read step `item` may return the claim's resource. */
function mayBeRead({ ownership }: Planning, claim: Owned, item: PreparedStep, run: StepRun | undefined): boolean {
  const { declaration, catalogue, spec } = run?.item ?? item;
  const written = claim.provider === spec.provider ? ownership.declarationOf(claim) : null;
  if (written === null) return false;
  if (claim.resourceId !== null && claim.resourceId === run?.resultSource?.id) return true;
  const read = { declaration, desired: run?.desired ?? declaration.desired };
  const update = {
    declaration: written,
    desired: written.desired,
    id: claim.resourceId,
    isMove: false,
    isStated: false,
  };
  const overlap = catalogue.results.overlapOf(read, update);
  return overlap === 'some' ? written.action.service === spec.service : overlap !== 'none';
}

/** A prune has no step, but it may rest on two keys of the playbook. */
export async function changedRemovals({ own, tip, pending, planning }: LateJob): Promise<readonly Objection[]> {
  const prunes = pending.filter(({ item }) => item.isPruned && !item.declaration.isByAuthority);
  const keyOf = (urn: string) => planning.ownership.keyOf(urn);
  const found: Objection[] = [];
  for (const [stack, runs] of Map.groupBy(prunes, (run) => stackOfRun(own, run))) {
    const pruned = new Set(runs.map(({ urn, address }) => keyOf(urn ?? address)));
    const [before, after] = [(await own.load(stack)).stack?.loaded, (await tip.load(stack)).stack?.loaded];
    if (before === undefined || after === undefined) continue;
    const listedIn = ({ playbook }: LoadedPlaybook) =>
      new Set(playbooksIn(playbook).flatMap(({ unprotect = [] }) => unprotect.map(({ urn }) => keyOf(urn))));
    const unlisted = listedIn(before).difference(listedIn(after));
    const lost = [
      ...(runs.some((run) => stopsPruning(planning, run, before, after)) ? ['defaults.prune'] : []),
      ...(pruned.isDisjointFrom(unlisted) ? [] : ['unprotect']),
    ];
    if (lost.length > 0) found.push(edited(stack, lost));
  }
  return found;
}

/** The resource's own playbook has opted out, or has gone back to the default, which holds that resource. */
function stopsPruning(planning: Planning, run: StepRun, before: LoadedPlaybook, after: LoadedPlaybook): boolean {
  const { ports, ownership, stackRows, prepared } = planning;
  const owned = ownership.entryOf(run.address, stackName(run.stack));
  if (owned == null || prepared.options.prune != null) return false;
  if (playbookOf(before, owned).prune && !playbookOf(after, owned).prune) return true;
  const prunes = ({ playbook, options }: LoadedPlaybook) =>
    prunesWithoutFlag({ ports, model: ownership.model, stackRows, playbooks: [playbook], options }, [owned]);
  return prunes(before) && !prunes(after);
}

// Finds the removals of a live plan that a later merge has declared or uses, in any stack.
import { mention, sentence } from '../../../core/command-hints.ts';
import { UNSCOPED } from '../../../core/log/facts.ts';
import { stackName } from '../../../core/log/fold.ts';
import { uncheckedIn } from '../../../core/steps/needed-outputs.ts';
import { localAddress, playbooksIn } from '../../../core/steps/step.ts';
import { canonicalJson, displayObject, lazily } from '../../../core/values/value.ts';
import type { LinkedStep } from '../../../ownership/identity/step-resources.ts';
import { STATED } from '../../../ownership/uses/use-graph.ts';
import { listedMatches } from '../../../plan/declared/in-other-stacks.ts';
import { PlannedRemovals, sendsDelete } from '../../../plan/deletion/steps-that-remove.ts';
import type { ListedStack } from '../../../plan/engine-ports.ts';
import type { StepRun } from '../../../plan/step-run.ts';
import { orderOfStacks } from '../../../playbook/config/stacks.ts';
import { readRecorder } from '../../../playbook/files/read-recorder.ts';
import { loadListedStacks, loadOtherPlaybooks } from '../../playbooks/other-playbooks.ts';
import {
  accessAmong,
  claimsEndedBy,
  grantsEndedBy,
  isDelete,
  type LateJob,
  nameUnlogged,
  type Objection,
  removalsOf,
  withComingOutputs,
} from './late-plan.ts';
import type { OfflineCheckout, OfflineStep } from './offline-steps.ts';
import { Recording } from './read-checkout.ts';

/** The plan has weighed what the job's own checkout declares, so only what the tip adds to that counts. */
export async function declaredLater(job: LateJob): Promise<readonly Objection[]> {
  const removals = removalsOf(job.planned);
  if (removals.length === 0) return [];
  const [own, tip] = [await stacksIn(job, job.own), await stacksIn(job, job.tip)];
  const [ownDeclarers, tipDeclarers] = [declarersAmong(job, own), declarersAmong(job, tip)];
  const wasUnknown = (name: string) => own.some((one) => one.name === name && isPartlyUnknown(one));
  const unknown = tip.find((one) => isPartlyUnknown(one) && !wasUnknown(one.name))?.name;
  const found = new Map<string, Objection>();
  for (const run of removals) {
    const weighed = await ownDeclarers(run);
    const [, declarer] = [...(await tipDeclarers(run))].find(([key]) => !weighed.has(key)) ?? [];
    const [stack, by] = [run.stack, declarer ?? unknown];
    if (by === undefined || found.has(`${stack} ${by}`)) continue;
    nameUnlogged(job, run);
    const who = by === UNSCOPED ? 'a playbook' : `the stack ${by}`;
    const reason = declarer ? `${who} declares it` : `${who} does not load, and may declare it`;
    const why = sentence`This job would ${isDelete(run) ? 'delete' : 'revoke a grant on'} ${mention(run.urn ?? run.address)}, but after a later merge ${reason}.`;
    found.set(`${stack} ${by}`, { conflict: { kind: 'declared', stack, by }, why });
  }
  return [...found.values()];
}

/** The prunes whose resources a step of the tip names, and that step of the job's own checkout does not. */
export async function usedLater({ planning, pending, written, own, tip }: LateJob): Promise<readonly Objection[]> {
  const prunes = pending.filter((run) => run.item.isPruned && sendsDelete(run));
  if (prunes.length === 0) return [];
  const removals = new PlannedRemovals(planning, prunes);
  const usedBy = ({ item: { spec, declaration, step } }: OfflineStep) => {
    if (spec.kind !== 'ensure') return [];
    const user = { ...spec, urn: declaration.urn ?? step.address, lastDesired: displayObject(declaration.desired) };
    return removals.among(removals.graph.usesOf(user).filter(({ sort }) => STATED.includes(sort)));
  };
  const listed = orderOfStacks((await tip.open()).config.project?.stacks ?? new Map());
  for (const by of new Set([...written, ...listed]))
    for (const [step, later] of (await tip.load(by)).stack?.steps ?? [])
      for (const run of usedBy(later)) {
        const { stack: before } = await own.load(by);
        const same = before?.steps.get(step);
        if (before?.forms.has(later.form) || (same !== undefined && usedBy(same).includes(run))) continue;
        const place = by === UNSCOPED ? '' : ` in the stack ${by}`;
        const why = sentence`This job would delete ${mention(run.urn ?? run.address)}, but after a later merge the step ${step}${place} uses it.`;
        return [{ conflict: { kind: 'used', stack: run.stack, by, step }, why }];
      }
  return [];
}

function isPartlyUnknown({ errors, playbooks }: ListedStack): boolean {
  return errors.length > 0 || playbooks.some(({ playbook }) => uncheckedIn(playbook) > 0);
}

/** The written stacks as the job loads them, and the others of infra.yaml as a prune does. */
async function stacksIn({ run, written, planning, planned }: LateJob, checkout: OfflineCheckout) {
  const request = await checkout.open();
  const { call, config } = request;
  const query = {
    except: new Set(written),
    logged: new Set<string>(),
    stackRows: withComingOutputs(planning, planned),
  };
  const loadWritten = async (name: string): Promise<ListedStack> => {
    const { stack, error } = await checkout.load(name);
    if (stack === null) return { name, playbooks: [], errors: error ? [error] : [] };
    const { playbook, options } = stack.loaded;
    // Operands need not name all the playbooks of their stack.
    const rest = await loadOtherPlaybooks({ ...call, command: 'drift' }, stack.loaded, [stack.loaded.config]);
    const given = { playbook, others: playbooksIn(playbook), stack: options.stack };
    return { name, playbooks: [given, ...rest.playbooks], errors: rest.errors };
  };
  // The recorder lends the job's packages to the other checkout.
  return readRecorder.run(
    new Recording(request),
    async (): Promise<readonly ListedStack[]> => [
      ...(await Promise.all(written.map(loadWritten))),
      ...(await loadListedStacks(call, { config, options: run.loaded.options }, query)),
    ],
  );
}

/** The result has the stack of each step that declares what a step removes, under a key that any edit of it changes. */
function declarersAmong(job: LateJob, stacks: readonly ListedStack[]) {
  const { planning } = job;
  const matching = listedMatches({ ...planning, target: planning.prepared.target }, stacks);
  const access = lazily(() => accessAmong(job, stacks));
  const entryOf = ({ stack, step, declaration }: LinkedStep, basis: string) =>
    [canonicalJson([stack, localAddress(step), declaration.desired, basis]), stackName(stack)] as const;
  return async (run: StepRun): Promise<ReadonlyMap<string, string>> => {
    const matches = claimsEndedBy(run).flatMap(matching);
    const entries = matches.flatMap(({ item, basis }) => (item.spec.kind === 'ensure' ? [entryOf(item, basis)] : []));
    for (const grant of grantsEndedBy(run)) {
      const { certain, possible } = (await access()).whoDeclares(grant);
      entries.push(...certain.map((one) => entryOf(one, 'certain')), ...possible().map((one) => entryOf(one, 'maybe')));
    }
    return new Map(entries);
  };
}

// An old key works for its users until their own updates give them the new key. So it is deleted only after them.

import { ANOTHER_NAME, NEW_REVISION, unlessPruning } from '../../core/advised-edits.ts';
import { advice, distinctHints, type Hint, infra, joinHints, PLAYBOOK, sentence } from '../../core/command-hints.ts';
import { blockedBy, type Diagnostic, diagnostic, resourceList, shortList } from '../../core/diagnostics.ts';
import { type Owned, stackName } from '../../core/log/fold.ts';
import { isKnown } from '../../core/values/value.ts';
import { StepResources } from '../../ownership/identity/step-resources.ts';
import { useGraph, userName } from '../../ownership/uses/use-graph.ts';
import type { Judgement } from '../checks/check-type.ts';
import type { PlanContext } from '../context.ts';
import { stackOf } from '../declared/in-own-stack.ts';
import type { LinkedDeclarer } from '../declared/in-playbook.ts';
import { recordedBy } from '../declared/undeclared-resources.ts';
import { planOfStack } from '../deletion/remaining-users.ts';
import { fullStepName, type PreparedStep } from '../prepare/link-steps.ts';
import { isConverging } from '../prepare/prepare.ts';
import type { KeyUsers, StepRun } from '../step-run.ts';
import { isOutdated } from './is-outdated.ts';
import { readAsDeclared } from './read-without-planning.ts';

/**
 * For a step that deletes an old key, by a rotation or a prune: sets `run.keyUsers`, and warns of the users for which a
 * rotation leaves the old key. Refuses a prune or a replacement that would leave a user without a working key.
 */
export async function judgeOldKeys(run: StepRun, context: PlanContext): Promise<Judgement> {
  const { item, live, change } = run;
  if (run.held !== null || !run.ownership.hasTrait(item.spec, 'isKey')) return { findings: [] };
  if (change === 'update' && live?.rotation !== undefined) {
    run.keyUsers = await findUsers(context, [item], live.rotation.makesKey);
    const { lagging, prunes } = run.keyUsers;
    return { findings: lagging.length === 0 ? [] : [oldKeysStay(live.rotation.oldKeys, notUpdated(lagging), prunes)] };
  }
  if (change !== 'delete' || !isConverging(context.prepared)) return { findings: [] };
  if (item.declaration.replacedBy !== undefined) return { findings: whyNotReplaced(context, run) };
  if (!item.isPruned) return { findings: [] };
  run.keyUsers = await findUsers(context, successorsOf(context, run), false);
  const { awaited: awaits, lagging } = run.keyUsers;
  if (lagging.length === 0) return { findings: [], awaits };
  const hint = 'Apply that update first, or in the same plan.';
  return {
    findings: [blockedBy('still_needed', sentence`it stays, because ${notUpdated(lagging)}.`, { hint })],
    awaits,
  };
}

export function notUpdated(users: readonly Hint[]): Hint {
  return sentence`${resourceList(users)} may still use it, and this run does not give ${users.length === 1 ? 'that user' : 'those users'} the new key`;
}

export function oldKeysStay(keys: readonly string[], reason: Hint, prunes: readonly Hint[] = []): Diagnostic {
  const commands = joinHints(
    prunes.map((prune) => advice`\`${prune}\``),
    ', or ',
  );
  const ifRemoved =
    prunes.length === 0 ? '' : advice` If you have removed a user's step, prune it in its stack: ${commands}`;
  const hint = advice`Apply the key's users, in whichever stack they are, and this step again. That deletes the old key once they have the new one.${ifRemoved}`;
  return diagnostic('KEY_STAYS', sentence`The old key ${shortList(keys)} stays, because ${reason}.`, { hint });
}

function whyNotReplaced({ prepared, ownership }: PlanContext, { address, item }: StepRun): readonly Diagnostic[] {
  const resources = new StepResources(ownership, prepared.declared);
  const { users } = usersOf(prepared.declared, [address]);
  const names = users.filter((user) => resources.ownedOf(user) !== null).map(({ step }) => step.address);
  if (names.length === 0) return [];
  const detail = `A replacement would delete the key before ${shortList(names)} has the new one.`;
  const isNamed = item.declaration.replacedBy?.desired['name'] !== undefined;
  const hint = isNamed
    ? advice`Give the key ${ANOTHER_NAME}${unlessPruning(', and apply with --prune')}.`
    : advice`Change the step's ${NEW_REVISION} instead.`;
  return [diagnostic('NOT_REPLACEABLE', detail, { hint })];
}

/** The declared keys that may have taken a pruned key's place: those of its own step, or else those made after it. */
function successorsOf({ prepared, ownership }: PlanContext, { item, stack, owned }: StepRun): readonly PreparedStep[] {
  const keys = [...prepared.declared.values()].filter(
    (one) =>
      one.spec.kind === 'ensure' && one.spec.resourceType === item.spec.resourceType && stackName(one.stack) === stack,
  );
  const ofStep = keys.filter((one) => fullStepName(one) === fullStepName(item));
  const resources = new StepResources(ownership, prepared.declared);
  const isNewer = (one: PreparedStep) =>
    Number(resources.ownedOf(one)?.lastExecutionId ?? Number.POSITIVE_INFINITY) > Number(owned?.lastExecutionId ?? 0);
  return (ofStep.length > 0 ? ofStep : keys).filter((one) => ofStep.length === 1 || isNewer(one));
}

/**
 * `keySources` are the addresses of the steps that pass the keys on: the keys, and the secret versions and reads that
 * depend on a source. `users` are the ensure steps that depend on a source, except the versions that store a key.
 */
function usersOf(declared: ReadonlyMap<string, PreparedStep>, keys: readonly string[]) {
  const storing = keys.flatMap((address) => declared.get(address)?.declaration.storedBy ?? []);
  const keySources = new Set(keys);
  const users = new Set<PreparedStep>();
  for (const source of keySources)
    for (const [address, item] of declared) {
      if (!item.dependsOn.includes(source) || keys.includes(address)) continue;
      const { kind, secrets, isGrant } = item.spec;
      if (kind === 'read' || secrets?.hasPayload === true) keySources.add(address);
      if (kind === 'ensure' && isGrant !== true && !storing.includes(address)) users.add(item);
    }
  return { keySources, users: [...users] };
}

/**
 * Finds the users of the `keys`: those that this run updates, which the old key's delete waits for, and those that may
 * still lag behind. `isNew`: this run makes the new key, so no user can have it yet.
 */
async function findUsers(context: PlanContext, keys: readonly PreparedStep[], isNew: boolean): Promise<KeyUsers> {
  const { prepared, ownership, marks } = context;
  const resources = new StepResources(ownership, prepared.declared);
  const successors = keys.map(({ step }) => step.address);
  const { keySources, users } = usersOf(prepared.declared, successors);
  // `exec` runs one step at a time, so it can't wait for a later step.
  const isWritten = ({ step, held, reconcile }: PreparedStep) =>
    prepared.verb !== 'exec' && prepared.steps.has(step.address) && held === null && reconcile === 'enforce';
  const lags = async (user: PreparedStep) => {
    // No update would give the new key to a step that takes no result, as one that reads the version "latest".
    if (!user.step.dependsOn.some((address) => keySources.has(address))) return [];
    const { desired, seen } = await readAsDeclared(context, user.step.address);
    if (seen.kind === 'absent') return [];
    const isCurrent =
      !isNew &&
      seen.kind === 'present' &&
      isKnown(desired) &&
      !isOutdated(user, desired, resources.ownedOf(user), seen);
    return isCurrent ? [] : [user.step.address];
  };
  const times = keys.flatMap((key) => marks?.get(resources.ownedOf(key)?.urn ?? '')?.decidedAt ?? []);
  const skipped = skippedUsers(context, keySources);
  const known = [...keySources, ...users.map(({ step }) => step.address)];
  const others = otherUsers(context, keys, isNew, known).filter(({ user }) => !skipped.has(user.urn));
  const written = [...users, ...others.flatMap(({ item }) => item ?? [])].filter(isWritten);
  const unwritten = others.filter(({ item }) => item === undefined || !isWritten(item));
  return {
    successors,
    recordedAt: times.length === 0 ? null : Math.max(...times),
    awaited: written.map(({ step }) => step.address),
    lagging: [
      ...(await Promise.all(users.filter((user) => !isWritten(user)).map(lags))).flat(),
      ...skipped.values(),
      ...unwritten.map(({ user }) => userName(user)),
    ],
    prunes: distinctHints(unwritten.filter(({ item }) => item === undefined).map(({ user }) => pruneOf(context, user))),
  };
}

function pruneOf({ ports, prepared: { playbook, options } }: PlanContext, user: Owned): Hint {
  const isOfThisRun = recordedBy([playbook], options)(user);
  return isOfThisRun ? infra('plan', PLAYBOOK, '--prune') : planOfStack(ports, user.stack, '--prune');
}

/**
 * The users that only the graph shows, such as those of other stacks, unless they were applied since the `keys` were
 * made. Each has its step, if the run has loaded one. `known` has the addresses of the steps that `usersOf` has found.
 */
function otherUsers(context: PlanContext, keys: readonly PreparedStep[], isNew: boolean, known: readonly string[]) {
  const { prepared, ownership } = context;
  if (keys.length === 0) return [];
  const graph = useGraph(context);
  const resources = new StepResources(ownership, prepared.declared);
  const ensured = [...prepared.declared.values()].filter(({ spec }) => spec.kind === 'ensure');
  const steps = new Map(ensured.map((item) => [resources.ownedOf(item)?.urn, item]));
  const loggedAt = (address: string) => {
    const item = prepared.declared.get(address);
    return (item && resources.ownedOf(item)) ?? [];
  };
  const own = keys.flatMap(({ step }) => loggedAt(step.address));
  const copies = keys.flatMap(({ declaration }) => declaration.storedBy ?? []).flatMap(loggedAt);
  const uses = (user: Owned, sort: 'result' | 'mention', used: readonly Owned[]) =>
    used.some(({ urn }) => graph.usedBy(user, [sort]).includes(ownership.keyOf(urn)));
  const isBehind = (user: Owned) =>
    isNew ||
    own.length < keys.length ||
    user.memory?.serving !== undefined ||
    own.some((key) => Number(key.lastExecutionId) > Number(user.lastExecutionId));
  return [...ownership.model.owned.values()]
    .filter((user) => uses(user, 'result', [...own, ...copies]) || uses(user, 'mention', own))
    .filter((user) => !ownership.hasTrait(user, 'isGrant') && isBehind(user))
    .map((user) => ({ user, item: steps.get(user.urn) }))
    .filter(({ item }) => item === undefined || !known.includes(item.step.address));
}

/**
 * By URN, the steps that a condition skips, and whose resources took a result of a key source. No read shows which key
 * they have, and a fact without `results_of` does not show the graph whose results it has.
 */
function skippedUsers(context: PlanContext, keySources: ReadonlySet<string>): ReadonlyMap<string | null, string> {
  const { prepared, ownership } = context;
  const isUser = ({ step, item: { spec }, urn }: LinkedDeclarer) =>
    !prepared.declared.has(step.address) &&
    spec.kind === 'ensure' &&
    spec.isGrant !== true &&
    step.dependsOn.some((address) => keySources.has(address)) &&
    ownership.entryOf(urn ?? '') !== null;
  const { declarers } = stackOf(context).given();
  return new Map(declarers.filter(isUser).map(({ urn, step }) => [urn, step.address]));
}

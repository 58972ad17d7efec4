// A new password or key may miss some of its users. That blocks nothing, because a leaked password can't wait.

import { advice, distinctHints, type Hint, joinHints, sentence } from '../../core/command-hints.ts';
import { diagnostic, resourceList } from '../../core/diagnostics.ts';
import { hasPendingWrite } from '../../core/documents/plan.ts';
import type { Owned } from '../../core/log/fold.ts';
import { outermostUse } from '../../core/steps/address.ts';
import type { MissedVersion, SecretReader } from '../../core/steps/catalogue.ts';
import { isOfSamePlaybook, localAddress } from '../../core/steps/step.ts';
import { eachLeaf, isCoveredBy, placeText } from '../../core/value-paths.ts';
import { withDeclared } from '../../core/values/declared-results.ts';
import { lazily, listAt, objectOf, referencesIn, type Value, type ValueObject } from '../../core/values/value.ts';
import { StepResources } from '../../ownership/identity/step-resources.ts';
import { useGraph, userName } from '../../ownership/uses/use-graph.ts';
import {
  acceptsPayloadOf,
  changesPassword,
  mayLockOut,
  resendsPassword,
  rotatesKey,
  sharesVariable,
} from '../decide/ended-credentials.ts';
import { stackOf } from '../declared/in-own-stack.ts';
import { planOfStack } from '../deletion/remaining-users.ts';
import { isVersionStep } from '../facts/secret-versions.ts';
import type { PlanDraft } from '../plan-draft.ts';
import type { PreparedStep } from '../prepare/link-steps.ts';
import type { StepRun } from '../step-run.ts';

/** A resource that outlasts the plan. Only a step of this run's playbooks has an `item`, and only a planned one a `run`. */
interface Existing extends SecretReader {
  readonly name: Hint;
  readonly owned: Owned | null;
  readonly item?: PreparedStep | undefined;
  readonly run?: StepRun | undefined;
}

type Reason = MissedVersion | 'left_out' | 'held' | 'skipped' | 'create_only' | 'elsewhere';

interface Behind {
  readonly user: Existing;
  readonly reason: Reason;
}

interface Missed {
  readonly draft: PlanDraft;
  readonly version: StepRun;
  readonly group: readonly Behind[];
}

interface Wording {
  readonly words: (users: Hint) => Hint;
  readonly hint: string | ((missed: Missed) => Hint);
}

const REASONS: Readonly<Record<Reason, Wording>> = {
  left_out: {
    words: (users) => sentence`${users}, which this plan leaves out.`,
    hint: 'Plan without --target and --exclude, or apply the rest right after.',
  },
  held: {
    words: (users) => sentence`${users}, which this plan holds or blocks.`,
    hint: 'Let those steps write too, or update their resources right after.',
  },
  skipped: {
    words: (users) => sentence`${users}, whose step a condition skips.`,
    hint: 'Let those steps run too, or update their resources right after.',
  },
  create_only: {
    words: (users) => sentence`${users}, where "create_only" keeps the old version.`,
    hint: 'Take that field out of "create_only", or update those resources right after.',
  },
  elsewhere: { words: (users) => sentence`${users}, which this run does not plan.`, hint: plansOfStacks },
  latest: {
    words: (users) =>
      sentence`the running instances of ${users}: a variable reads the latest version only when it is deployed or started.`,
    hint: (missed) =>
      `In place of latest, ${wayToVersion(missed)}. Each rotation then deploys.${wayPastModule(missed)}`,
  },
  fixed: {
    words: (users) => sentence`${users}, where a variable or a mount names a fixed version.`,
    hint: (missed) => `In place of the fixed version, ${wayToVersion(missed)}.`,
  },
  pinned: {
    words: (users) => sentence`the earlier revisions of ${users}, which pinned traffic or a tag still serves.`,
    hint: 'Move the traffic and the tags to the newest revision.',
  },
};

/** Names the users that a secret's new version does not reach. If that ends their access, it is a danger. */
export function warnOfMissedVersions(draft: PlanDraft): void {
  const existing = lazily(() => existingResources(draft));
  const setters = draft.runs.filter((run) => changesPassword(run));
  const resending = draft.runs.filter(resendsPassword);
  for (const version of draft.runs) {
    if (!isVersionStep(version) && !rotatesKey(version)) continue;
    const setter =
      setters.find((run) => changesPassword(run, version.address)) ??
      (hasPendingWrite(version) ? resending.find((run) => sharesVariable(run.item, version.item)) : undefined);
    if (setter === undefined && !hasPendingWrite(version)) continue;
    const key = [version, ...version.dependencies].find(rotatesKey);
    const users = existing().filter(({ run }) => run !== version);
    // The old key waits for the steps that take the new one: see decide/key-users.ts.
    const takers = users.filter((user) =>
      key === undefined ? takesResultOf(draft, user, version) : takesOnlyOnCreate(user, version),
    );
    const unwritten = takers.flatMap((user) => whyUnwritten(draft, user, version) ?? []);
    const misses = version.item.catalogue.updates.missesVersion(version.item.spec.resourceType);
    const resource = objectOf(objectOf(version.result.data)['resource']);
    // A recreated secret may get a new id, while its readers have the logged one.
    const desired =
      version.change === 'create' && version.owned ? objectOf(version.owned.lastDesired) : version.desired;
    const others = users.filter((user) => !unwritten.some((one) => one.user === user));
    const readers = others.flatMap((user) => {
      const reason = misses?.({ desired, resource }, user);
      // The log has a result as a fixed version too, but the old key waits for that user.
      const keepsKey = reason === 'fixed' && key !== undefined && takesResultOf(draft, user, version);
      return reason == null || keepsKey ? [] : { user, reason };
    });
    const endsOldKey = key?.keyUsers?.lagging.length === 0;
    report(draft, version, [...unwritten, ...readers], setter ?? (endsOldKey ? key : undefined));
    const refusing = unwritten.filter(({ user }) => acceptsPayloadOf(user.item, version.address));
    const early = takers.filter((user) => others.includes(user) && user.run !== undefined && hasPendingWrite(user.run));
    if (setter === undefined && mayLockOut(version)) warnOfEarlyUsers(version, early, refusing);
  }
}

/**
 * Warns of the users that stay `behind`: as losing access if the write of `ending` ends the old value, else as not
 * reached.
 */
function report(draft: PlanDraft, version: StepRun, behind: readonly Behind[], ending: StepRun | undefined): void {
  for (const [reason, group] of Map.groupBy(behind, (one) => one.reason)) {
    const missed = REASONS[reason].words(resourceList(group.map(({ user }) => user.name)));
    const way = REASONS[reason].hint;
    const hint = typeof way === 'string' ? way : way({ draft, version, group });
    if (ending === undefined) {
      const detail = sentence`The new version does not reach ${missed}`;
      draft.diagnostics.push(version.locate(diagnostic('NOT_IN_EFFECT', detail, { hint })));
    } else {
      const noun = rotatesKey(ending) ? 'key' : 'password';
      ending.note(diagnostic('USERS_LOSE_ACCESS', sentence`The old ${noun} stops working for ${missed}`, { hint }));
    }
  }
}

/** Warns if the plan gives the new password to those who sign in with it, and not to the resource that checks it. */
function warnOfEarlyUsers(version: StepRun, early: readonly Existing[], refusing: readonly Behind[]): void {
  if (early.length === 0 || refusing.length === 0) return;
  const [users, checkers] = [early.map(({ name }) => name), refusing.map(({ user }) => user.name)];
  const detail = sentence`The new password goes to ${resourceList(users)}, while ${resourceList(checkers)} still accepts only the old one.`;
  version.note(diagnostic('USERS_LOSE_ACCESS', detail, { hint: 'Apply these steps together.' }));
}

/** The line to write, if the users' playbook can name the version's step. */
function wayToVersion({ version: { item, address }, group }: Missed): string {
  const [key, name] = [item.catalogue.updates.versionKey, localAddress(item.step)];
  const isNear = group.every(({ user }) => user.item !== undefined && isOfSamePlaybook(user.item.step, item.step));
  if (isNear && /^\w+$/.test(name)) return `write ${key}: "{{ steps.${name}.resource.${key} }}"`;
  const isReachable = isNear && outermostUse(name) === null;
  return `set ${key} to the result resource.${key} of ${address}${isReachable ? '' : ', which an output must pass on'}`;
}

function wayPastModule({ group }: Missed): string {
  const isInModule = group.some(({ user }) => user.item?.step.module?.isShipped);
  return isInModule ? ' Where a shipped module sets latest, put that value into a further, plain variable.' : '';
}

function plansOfStacks({ draft, group }: Missed): Hint {
  const { ports } = draft.context;
  const plans = distinctHints(group.flatMap(({ user: { owned } }) => (owned ? [planOfStack(ports, owned.stack)] : [])));
  const quoted = plans.map((plan) => advice`\`${plan}\``);
  return advice`Right after this apply, plan and apply those users: ${joinHints(quoted, ', ')}`;
}

function takesResultOf({ context }: PlanDraft, { item, owned }: Existing, version: StepRun): boolean {
  if (item?.step.sources?.steps.includes(version.address)) return true;
  if (owned === null || version.urn === null) return false;
  return useGraph(context).usedBy(owned, ['result']).includes(context.ownership.keyOf(version.urn));
}

function takesOnlyOnCreate({ item }: Existing, version: StepRun): boolean {
  const desired = item?.declaration.desired ?? {};
  const paths = listAt(desired, '@create_only').map(String);
  let isTaken = false;
  eachLeaf(desired, (leaf, keys) => {
    if (!referencesIn(leaf as Value).some(({ address }) => address === version.address)) return;
    isTaken ||= paths.some((path) => isCoveredBy(placeText(desired, keys), path));
  });
  return isTaken;
}

/** Why the user does not get the new version. Null if the plan gives it to that user, or the user has it already. */
function whyUnwritten({ context }: PlanDraft, user: Existing, version: StepRun): Behind | null {
  const { run, item, owned } = user;
  if (takesOnlyOnCreate(user, version)) return { user, reason: 'create_only' };
  if (run !== undefined) {
    // An adoption finds no difference in a value that is not known yet.
    const isCurrent = run.change === 'none' && !(run.item.reconcile === 'adopt' && hasPendingWrite(version));
    return hasPendingWrite(run) || isCurrent ? null : { user, reason: 'held' };
  }
  const isLogged = !hasPendingWrite(version) && version.liveId === version.owned?.resourceId;
  if (isLogged && Number(owned?.lastExecutionId) >= Number(version.owned?.lastExecutionId)) return null;
  if (item !== undefined) return { user, reason: 'left_out' };
  const isSkipped = owned !== null && stackOf(context).given().skippedAuthorsOf(owned).length > 0;
  return { user, reason: isSkipped ? 'skipped' : 'elsewhere' };
}

/** The resources of all stacks that outlast the plan, except grants. */
function existingResources({ runs, context: { prepared, ownership } }: PlanDraft): readonly Existing[] {
  const planned = new Map(runs.map((run) => [run.address, run]));
  const resources = new StepResources(ownership, prepared.declared);
  const accounted = new Set(runs.flatMap((run) => (run.kind === 'delete' && hasPendingWrite(run) ? run.urn : [])));
  const declared = [...prepared.declared].flatMap(([address, item]): readonly Existing[] => {
    if (item.spec.kind !== 'ensure') return [];
    const run = planned.get(address);
    const owned = run?.owned ?? resources.ownedOf(item);
    accounted.add(owned?.urn ?? null);
    const writes = run !== undefined && hasPendingWrite(run);
    const isRead = run !== undefined && run.observation !== null;
    const exists = isRead ? run.live !== null : owned !== null;
    if (item.spec.isGrant || !exists || (writes && run.change !== 'update')) return [];
    const desired = isRead ? (withDeclared(run.desired) as ValueObject) : objectOf(owned?.lastDesired);
    const written = writes ? Object.keys(run.diff) : [];
    return [
      { name: address, type: item.spec.resourceType, desired, written, live: run?.live ?? null, owned, item, run },
    ];
  });
  const undeclared = [...ownership.model.owned.values()]
    .filter((owned) => !accounted.has(owned.urn) && !ownership.hasTrait(owned, 'isGrant'))
    .map((owned) => {
      const desired = objectOf(owned.lastDesired);
      return { name: userName(owned), type: owned.resourceType, desired, written: [], live: null, owned };
    });
  return [...declared, ...undeclared];
}

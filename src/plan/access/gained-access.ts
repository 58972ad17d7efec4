// Finds the steps of a plan by which a member gains access, itself or through its groups.
import { closureOf } from '../../core/graph.ts';
import { type Access, accessBeyond, accessKey, possibleMembers, typedMember } from '../../core/steps/member-access.ts';
import { isUnreadAddress } from '../../core/steps/needed-outputs.ts';
import { isUnknown, objectOf, once, referencesIn, type Value, type ValueObject } from '../../core/values/value.ts';
import { mayBecome } from '../../ownership/identity/grants-with-unknowns.ts';
import { soleAccessOf } from '../../ownership/identity/resource-index.ts';
import type { LinkedStep } from '../../ownership/identity/step-resources.ts';
import type { Planning } from '../context.ts';
import { listedDeclarers } from '../declared/in-other-stacks.ts';
import { stacksOfPlaybooks } from '../declared/in-playbook.ts';
import type { Gain, StepRun } from '../step-run.ts';
import { accessListOf, accessOf, appliedAccess, gainedBy } from './step-access.ts';

/** Access that a member has once the plan is applied. */
interface Held extends Access {
  readonly stack: string;
  /** The step or deferred stack that has yet to give it. */
  readonly gain: Gain | undefined;
  /** For a membership: the members that its group may be. */
  readonly groups: readonly string[];
  /** For a gain whose member is still unknown: whether that may be the member of `lost`. */
  readonly mayBeFor?: (lost: Access) => boolean;
}

/** A planned step, or a step of a deferred stack. */
interface StepValues {
  readonly item: LinkedStep;
  readonly desired: ValueObject;
}

interface DeferredStep extends StepValues {
  readonly gain: Gain;
}

/** Stands for each group with a grant, where neither a step nor the log has the address of a membership's group. */
const ANY_GROUP = '*';

export class Gains {
  readonly #context: Planning;
  readonly #runs: readonly StepRun[];
  readonly #byMember: ReadonlyMap<string, readonly Held[]>;
  /** The gains whose member is unknown until apply. */
  readonly #late: readonly Held[];
  /** A member's thousand revocations share one list of gains. */
  readonly #known = new Map<string, readonly Gain[]>();

  constructor(context: Planning, runs: readonly StepRun[], deferred: readonly DeferredStep[]) {
    this.#context = context;
    this.#runs = runs;
    const declared = runs.filter(({ kind }) => kind === 'ensure').flatMap((run) => this.#declaredBy(run));
    const all = [...declared, ...deferred.flatMap((step) => this.#deferredBy(step)), ...this.#ownedOutsideRun()];
    const ofGroups = all.filter(({ sort }) => sort === 'group');
    const ofMembers = all.flatMap((held) => possibleMembers(held).map((member) => ({ ...held, member })));
    this.#byMember = new Map([...Map.groupBy(ofMembers, ({ member }) => member), [ANY_GROUP, ofGroups]]);
    this.#late = all.filter((held) => held.gain !== undefined && held.mayBeFor !== undefined);
  }

  /** The gains of the member of `lost` on the same resource, or in `stack` or its environment. */
  inPlaceOf(lost: Access, stack: string): readonly Gain[] {
    const late = this.#late.filter((held) => held.mayBeFor?.(lost));
    const members = possibleMembers(lost);
    const isResourceHeld = late.length > 0 || members.some((member) => this.#resourcesOf(member).has(lost.resource));
    const key = JSON.stringify([members, stack, isResourceHeld && lost.resource]);
    return this.#known.getOrInsertComputed(key, () => {
      const isNear = (held: Held) => held.resource === lost.resource || this.#areTogether(held.stack, stack);
      const leadsNear = (held: Held) => isNear(held) || held.groups.some((group) => this.#heldBy(group).some(isNear));
      const near = [...members.flatMap((member) => this.#heldBy(member)), ...late].filter(leadsNear);
      return [...new Set(near.flatMap(({ gain }) => gain ?? []))];
    });
  }

  #areTogether(stack: string, other: string): boolean {
    const environment = this.#environmentOf(stack);
    return stack === other || (environment !== null && environment === this.#environmentOf(other));
  }

  readonly #environmentOf = once((stack: string) => this.#context.ports.environmentOf?.(stack) ?? null);

  /** The member's own access, and that of its groups at any depth. */
  readonly #heldBy = once((member: string): readonly Held[] => {
    const own = (one: string) => this.#byMember.get(one) ?? [];
    return [...closureOf([member], { get: (one) => own(one).flatMap(({ groups }) => groups) })].flatMap(own);
  });

  readonly #resourcesOf = once((member: string) => new Set(this.#heldBy(member).map(({ resource }) => resource)));

  #declaredBy(run: StepRun): readonly Held[] {
    const gained = new Set(gainedBy(run).map(accessKey));
    const groups = this.#groupsJoinedBy(run);
    const late = isUnknown(memberOf(run)) && { mayBeFor: (lost: Access) => mayBeFor(run, lost) };
    return accessOf(run.item, run.desired).map((access) => {
      return { ...access, ...late, stack: run.stack, groups, gain: gained.has(accessKey(access)) ? run : undefined };
    });
  }

  /** The new access that a step of a deferred stack will give. An output that is not published yet may name anybody. */
  #deferredBy(step: DeferredStep): readonly Held[] {
    const { item, desired, gain } = step;
    const group = traitsOf(step).membership?.(desired).group;
    const groups = group === undefined ? [] : [typeof group === 'string' ? this.#groupWithId(group) : ANY_GROUP];
    const isOfOutput = referencesIn(memberOf(step)).some(({ address }) => isUnreadAddress(address));
    const late = isOfOutput && { mayBeFor: (lost: Access) => mayName(step, lost) };
    const gained = accessBeyond(accessOf(item, desired), appliedAccess(this.#context.ownership, item));
    return gained.map((access) => ({ ...access, ...late, stack: gain.stack, groups, gain }));
  }

  /** The grants and memberships in the log that this run has no step for. */
  #ownedOutsideRun(): readonly Held[] {
    const { ownership } = this.#context;
    const planned = new Set(this.#runs.map(({ urn }) => ownership.keyOf(urn ?? '')));
    return [...ownership.model.owned.values()].flatMap((owned) => {
      const access = planned.has(ownership.keyOf(owned.urn)) ? undefined : soleAccessOf(ownership, owned);
      if (access === undefined) return [];
      const groups = ownership.hasTrait(owned, 'membership') ? [this.#groupWithId(access.resource)] : [];
      return { ...access, stack: owned.stack, groups, gain: undefined };
    });
  }

  #groupsJoinedBy(run: StepRun): readonly string[] {
    const group = traitsOf(run).membership?.(run.desired).group;
    if (group === undefined) return [];
    if (typeof group === 'string') return [this.#groupWithId(group)];
    return sourcesOf(run, group).map((source) => addressOf(traitsOf(source).groupAsMember?.(source.desired)));
  }

  readonly #groupWithId = once((id: string): string => {
    const { ownership } = this.#context;
    const step = this.#runs.find(({ kind, liveId }) => kind === 'ensure' && liveId === id);
    if (step !== undefined) return addressOf(traitsOf(step).groupAsMember?.(step.desired));
    const [owned] = ownership.withBareId(id);
    const traits = owned && ownership.catalogueOf(owned.urn)?.traitsOf(owned.resourceType);
    return addressOf(traits?.groupAsMember?.(objectOf(owned?.lastDesired)));
  });
}

/** The steps of deferred stacks that may have access to give. `--target` leaves them out, like any other gain. */
export async function deferredGains(context: Planning): Promise<readonly DeferredStep[]> {
  const { ownership, prepared } = context;
  const { playbook, options, target } = prepared;
  const { deferred = [] } = playbook;
  if (deferred.length === 0 || options.targets.length > 0) return [];

  const { declarers } = await listedDeclarers({ ...context, target, stacks: stacksOfPlaybooks([playbook], options) });
  return declarers.flatMap(({ item, urn, uniqueUrn }) => {
    const gain = deferred.find(({ stack }) => stack === item.stack);
    const isGranted = accessListOf(item) === undefined && ownership.ownedAs(uniqueUrn ?? urn ?? '').length > 0;
    return gain === undefined || isGranted ? [] : { item, desired: item.declaration.desired, gain };
  });
}

function addressOf(group: string | null | undefined): string {
  return group?.replace(/^group:/, '') ?? ANY_GROUP;
}

function traitsOf({ item }: StepValues) {
  return item.catalogue.traitsOf(item.spec.resourceType);
}

function memberOf(step: StepValues): Value {
  return traitsOf(step).membership?.(step.desired).member ?? step.desired['member'] ?? null;
}

function sourcesOf({ dependencies }: StepRun, value: Value): readonly StepRun[] {
  const addresses = referencesIn(value).map(({ address }) => address);
  return dependencies.filter(({ address }) => addresses.includes(address));
}

/**
 * Whether the step's unknown member may be that of `lost`. A resource's identity is never a person, and a new resource
 * shares its identity only with other agents of the cloud.
 */
function mayBeFor(gain: StepRun, lost: Access): boolean {
  const { sort } = lost;
  const sources = sourcesOf(gain, memberOf(gain));
  const mayGive = ({ kind, change }: StepRun) =>
    kind === 'read' || sort === 'agent' || (sort === 'account' && change !== 'create');
  return sources.some(mayGive) && mayName(gain, lost);
}

function mayName(step: StepValues, lost: Access): boolean {
  return [lost.member, typedMember(lost)].some((text) => mayBecome(memberOf(step), text));
}

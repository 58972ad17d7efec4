// A machine shows only the IP of its public address. These reads find the address resources behind it and in its step.

import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import { isKnown, objectOf, textAt } from '../../../core/values/value.ts';
import type { Target } from '../../read-records.ts';
import { kindOf, LISTED_KINDS } from '../actions.ts';
import { hasListeners } from '../define-kind.ts';
import { addressIdOf } from '../deletion/delete-obstacles.ts';
import { isId } from '../inputs/formats.ts';
import type { KindDefinition } from '../kind-types.ts';
import { type Live, SPEC_LABEL } from '../live-resource.ts';
import { isStrangers } from '../ownership-labels.ts';
import { isInOtherZone } from '../read/find-resource.ts';
import { getUsed, listInStack, readUsed } from '../read/related-folders.ts';
import { specOf } from '../read/spec.ts';
import type { Reads } from '../yc/reads.ts';
import { isDynamic } from './public-address.ts';

type Step = Pick<Target, 'declaration' | 'desired' | 'stackUrns' | 'urnsOf'>;

function addressKindOf({ declaration }: Step): KindDefinition | undefined {
  return kindOf(declaration.action.resourceType).dependencies.find(({ kind }) => kind.links.isUsedByIp)?.kind;
}

/** Adds `address_id` where the step declares it, and `nat.address` where the step gives that address up. */
export async function withAddress(live: Live, step: Target, reads: Reads): Promise<Live> {
  const kind = addressKindOf(step);
  if (kind === undefined) return live;
  if (!('address_id' in step.desired)) {
    const { nat = null } = step.desired;
    const isGivenUp = nat === false || !isKnown(nat) || mayHaveNamedAddress(live, step);
    return isGivenUp ? await withLeavingAddress(live, kind, step, reads) : live;
  }
  const declared = textAt(step.desired, 'address_id');
  const isKept = declared !== '' && addressIdOf(live, await withDeclared(kind, declared, reads)) === declared;
  const machine = isKept ? live : await withLeavingAddress(live, kind, step, reads);
  return { ...machine, fields: { ...live.fields, address_id: isKept ? declared : (machine.nat?.address?.id ?? '') } };
}

/** Whether the step was edited, and no log says if it named the address before. See `formerAddressInputs`. */
function mayHaveNamedAddress({ nat, labels }: Live, { recorded, desired }: Target): boolean {
  const isEdited = SPEC_LABEL in labels && labels[SPEC_LABEL] !== specOf(desired);
  return recorded === undefined && isEdited && Boolean(nat?.ip);
}

/** The folder's addresses, and the declared one: the list may be cut off, or that one may lie in another folder. */
async function withDeclared(kind: KindDefinition, declared: string, reads: Reads): Promise<readonly Live[]> {
  const { found } = await reads.list(kind);
  const isUnlisted = isId(declared) && !found.some(({ id }) => id === declared);
  const unlisted = isUnlisted ? await getUsed(kind, declared, reads) : null;
  return unlisted === null ? found : [...found, unlisted];
}

/** Adds `nat.address` to a machine whose address an update is about to remove. The plan has found `plannedId`. */
export async function withRemovedAddress(machine: Live, plannedId: string, step: Step, reads: Reads): Promise<Live> {
  const kind = addressKindOf(step);
  const { nat } = machine;
  if (kind === undefined || nat === undefined) return machine;
  const addresses = await withDeclared(kind, plannedId, reads).catch(() => []);
  return { ...machine, nat: { ...nat, address: addresses.find((one) => one.publicAddresses.includes(nat.ip)) } };
}

async function withLeavingAddress(live: Live, kind: KindDefinition, step: Step, reads: Reads): Promise<Live> {
  const { nat } = live;
  if (nat === undefined) return live;
  const warnings = live.warnings.filter(({ code }) => code !== 'ADDRESS_LOST');
  return { ...live, warnings, nat: { ...nat, address: await withIp(nat.ip, [kind], step, reads) } };
}

/** The first resource of these kinds in the stack's folders that has the IP. A list that can't be read is left out. */
async function withIp(ip: string, kinds: readonly KindDefinition[], step: Step, reads: Reads) {
  for (const kind of ip === '' ? [] : kinds) {
    const listed = await listInStack(kind, reads, step).catch(() => []);
    const found = listed.find(({ publicAddresses }) => publicAddresses.includes(ip));
    if (found !== undefined) return found;
  }
  return undefined;
}

/**
 * The IP of the address that an update is to give to the `machine`, or why the cloud would refuse it. Null while its id
 * is unknown: the plan creates that one. Throws DiagnosticError if it can't be read.
 */
export async function readNewAddress(
  machine: Live,
  step: Step,
  reads: Reads,
): Promise<{ readonly ip: string } | { readonly why: Diagnostic } | null> {
  const [kind, id] = [addressKindOf(step), textAt(step.desired, 'address_id')];
  if (kind === undefined || !isId(id)) return null;
  const address = await readUsed(kind, id, reads);
  if (address === null) return { why: diagnostic('NOT_FOUND', `The address ${id} is gone.`, { hint: 'Plan again.' }) };
  const [ip = ''] = address.publicAddresses;
  if (ip === machine.nat?.ip && ip !== '') return { ip };
  const why = (await whyTaken(address, machine, step, reads)) ?? whyUnfit(address, step);
  return why === null ? { ip } : { why };
}

const FREE_IT_FIRST = 'Free it there first, or choose another address.';
const MOVE_IN_TWO = 'A move takes two applies: first give that machine nat: false or another address, or delete it.';

/** Whether the cloud counts a stopped machine's address as used is not documented, so the machines are always searched. */
async function whyTaken(address: Live, machine: Live, step: Step, reads: Reads): Promise<Diagnostic | null> {
  const kinds = [kindOf(machine.kind), ...(address.isUsed ? LISTED_KINDS.filter(hasListeners) : [])];
  const holder = await withIp(address.publicAddresses[0] ?? '', kinds, step, reads);
  if (holder?.id === machine.id)
    return conflict(address, 'is on another interface of this machine', 'Remove it there with yc, or choose another.');
  if (holder !== undefined) return heldBy(holder, address, step);
  return address.isUsed ? conflict(address, "is in use, by a resource that infra can't see", FREE_IT_FIRST) : null;
}

function heldBy(holder: Live, address: Live, step: Step): Diagnostic {
  const { noun, isMachine } = kindOf(holder.kind);
  const hint = isMachine && !isStrangers(holder, step) ? MOVE_IN_TWO : FREE_IT_FIRST;
  return conflict(address, `is in use by the ${noun} ${holder.name} (${holder.id})`, hint);
}

function whyUnfit(address: Live, { desired }: Step): Diagnostic | null {
  const hint = "Choose a reserved public address in the machine's zone.";
  if (address.publicAddresses.length === 0) return conflict(address, 'is not public', hint);
  if (isDynamic(address)) return conflict(address, 'is dynamic, not reserved', hint);
  return isInOtherZone(address, desired)
    ? conflict(address, `is in ${address.zoneId}, not in ${desired['zone_id']}`, hint)
    : null;
}

function conflict({ id, publicAddresses: [ip] }: Live, predicate: string, hint: string): Diagnostic {
  return diagnostic('CONFLICT', `The address ${ip ?? id} ${predicate}.`, { hint });
}

/** The address that a new machine is to get, with the machine that has it now, unless that is the `replaced` one. */
async function heldAddress(target: Target, replaced: string | undefined, reads: Reads) {
  const [kind, id] = [addressKindOf(target), textAt(target.desired, 'address_id')];
  if (kind === undefined || !isId(id) || target.plan === null) return null;
  const address = await readUsed(kind, id, reads).catch(() => null);
  const machines = kindOf(target.declaration.action.resourceType);
  const holder = await withIp(address?.publicAddresses[0] ?? '', [machines], target, reads);
  if (address === null || holder === undefined || holder.id === replaced) return null;
  return { address, holder, holdersStep: target.plan.stepFor(holder.id) };
}

/**
 * Why a new machine can't have its address: another one has it, and nothing orders the create after its release. A
 * holder with a step that deletes it is left to the cloud.
 */
export async function whyAddressIsHeld(target: Target, replaced: string | undefined, reads: Reads) {
  const held = await heldAddress(target, replaced, reads);
  if (held === null) return null;
  const { address, holder, holdersStep } = held;
  const isAwaited = target.dependencies?.().some(({ resource }) => objectOf(resource)['id'] === holder.id);
  const stays = holdersStep === 'ensure' || isStrangers(holder, target);
  return stays && !isAwaited ? heldBy(holder, address, target) : null;
}

/**
 * Adds `address_id` to the one of `machines` that has a new machine's address, if its step is gone. The plan then
 * treats it as it treats the holder of a disk.
 */
export async function withAbandonedHolder(
  machines: readonly Live[],
  target: Target,
  replaced: string | undefined,
  reads: Reads,
): Promise<readonly Live[]> {
  const held = await heldAddress(target, replaced, reads);
  if (held === null || held.holdersStep !== undefined || isStrangers(held.holder, target)) return machines;
  const fields = { ...held.holder.fields, address_id: held.address.id };
  return machines.map((one) => (one.id === held.holder.id ? { ...one, fields } : one));
}

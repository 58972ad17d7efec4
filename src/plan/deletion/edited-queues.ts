// A queue has no default protection, so it goes with its step. But one who edits the step's name or region does not mean
// to drop the waiting messages, so that prune needs consent.

import { type Owned, stackName } from '../../core/log/fold.ts';
import { leftoversOf } from '../../core/log/stack-rows.ts';
import { withoutKeys } from '../../core/steps/address.ts';
import { localAddress } from '../../core/steps/step.ts';
import { lazily, objectOf, once } from '../../core/values/value.ts';
import type { Ownership } from '../../ownership/identity/resource-index.ts';
import { StepResources } from '../../ownership/identity/step-resources.ts';
import { isProtected, protectionOf } from '../../ownership/protection/protection.ts';
import type { Planning } from '../context.ts';
import { isConverging } from '../prepare/prepare.ts';

/** Returns a test for whether an undeclared resource holds messages, and its step now means another one. */
export function editedQueues({
  prepared,
  ownership,
  stackRows,
}: Pick<Planning, 'prepared' | 'ownership' | 'stackRows'>): (owned: Owned) => boolean {
  const resources = new StepResources(ownership, prepared.declared);
  const byLoop = lazily(() =>
    Map.groupBy(
      [...prepared.declared.values()].filter(({ spec }) => spec.kind === 'ensure'),
      ({ stack, playbook, spec, step }) => loopKey(stackName(stack), playbook, spec.resourceType, localAddress(step)),
    ),
  );
  const stepsOf = once((loop: string) =>
    (byLoop().get(loop) ?? []).map((item) => ({ address: localAddress(item.step), now: resources.ownedOf(item) })),
  );
  return (owned) => {
    const { stack, playbook, resourceType, step, urn } = owned;
    if (step === null || playbook === null || !isConverging(prepared) || !holdsMessages(ownership, owned)) return false;
    const steps = stepsOf(loopKey(stack, playbook, resourceType, step));
    // An edited element of a loop has another address. Once its resource exists, only the leftovers tell of the edit.
    if (steps.length > 0 && leftoversOf(stackRows, stack, playbook)?.has(urn)) return true;
    // An element that has only shifted to this position is no edit.
    return steps.some(({ address, now }) => now === null || (address === step && now.step === step));
  };
}

/** Whether the resource is a queue that would be held if its step were given another name. */
export function isHeldOnceEdited({ prepared, ownership }: Planning, owned: Owned): boolean {
  if (!isConverging(prepared) || !holdsMessages(ownership, owned)) return false;
  return isProtected(protectionOf(ownership, owned, { needsConsent: true }));
}

function loopKey(stack: string, playbook: string, type: string, address: string): string {
  return `${stack} ${playbook} ${type} ${withoutKeys(address)}`;
}

function holdsMessages(ownership: Ownership, owned: Owned): boolean {
  if (!ownership.hasTrait(owned, 'queuesMessages')) return false;
  const state = ownership.catalogueOf(owned.urn)?.deletion.dataStateOf(owned.resourceType, objectOf(owned.lastDesired));
  return state?.loses !== undefined;
}

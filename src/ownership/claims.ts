import { advice, infra, quoteArgument } from '../core/advice.ts';
import { type Diagnostic, diagnostic } from '../core/diagnostics.ts';
import { claimsOn, foldFacts, type Owned, type OwnershipModel, ownedBy } from '../core/log/fold.ts';
import type { LogState } from '../eventlog/event-log.ts';
import { type HasHistory, historyOf } from '../eventlog/history.ts';
import type { Ownership } from './identity.ts';

/** The stacks that applied a resource and never gave it up. The last one to write is its owner. */
export function claimantsOf({ marks }: LogState, urn: string): readonly string[] {
  return marks?.get(urn)?.claims ?? [];
}

/** The resources that a stack still claims although another one wrote last, with the values that this stack applied. */
export async function overtakenClaims(
  logs: readonly HasHistory[],
  { state, target, stack }: { readonly state: LogState; readonly target: string; readonly stack: string },
): Promise<readonly Owned[]> {
  const overtaken = [...state.model.owned.values()].filter(
    (owned) => owned.stack !== stack && claimantsOf(state, owned.urn).includes(stack),
  );
  if (overtaken.length === 0) return [];
  const rows = await historyOf(
    logs,
    overtaken.map(({ urn }) => urn),
  );
  const facts = rows
    .filter(({ entry }) => (entry.target ?? target) === target)
    .flatMap(({ entry: { item } }) => (item.kind === 'fact' && item.fact.stack === stack ? [item.fact] : []));
  const applied = foldFacts(facts).owned;
  return overtaken.map((owned) => applied.get(owned.urn) ?? { ...owned, stack });
}

/** A grant has no field that two stacks could set differently. */
const SHARED_GRANT = 'The grant stays until each stack has given it up.';

export function contestedWarning(state: LogState, ownership: Ownership, urn: string): readonly Diagnostic[] {
  const stacks = claimantsOf(state, urn);
  if (stacks.length < 2) return [];
  const isGrant = ownership.ownedAs(urn).some((owned) => ownership.hasTrait(owned, 'isGrant'));
  const effect = isGrant ? SHARED_GRANT : "They will undo each other's changes.";
  const detail = `The stacks ${stacks.join(' and ')} claim ${urn}. ${effect}`;
  const hint = advice`Remove it from one stack's playbook. Then plan the other with --take-over <stack>, or give it up: ${infra('forget', urn, '--stack', { placeholder: '<stack>' })}`;
  return [diagnostic('OTHER_STACK', detail, { urn, hint })];
}

/**
 * How a run treats the other claims on a resource whose newest fact is of an earlier release. `ignored`: as that release
 * did, for its pending plans. `respected`: nothing claimed is deleted, but the last stack to write stays the owner.
 * `own`: a stack's claim is its own too, so that it can give it up.
 */
export type OlderClaims = 'ignored' | 'respected' | 'own';

/** The model in which these stacks own whatever they claim. */
export function asSeenBy(model: OwnershipModel, stacks: ReadonlySet<string>, older: OlderClaims): OwnershipModel {
  const seen = (owned: Owned): Owned => {
    if (owned.sharing?.isStated === true || older === 'own') return ownedBy(owned, stacks);
    return older === 'ignored' ? { ...owned, sharing: undefined } : owned;
  };
  const shared = [...model.owned.values()].filter(({ sharing }) => sharing !== undefined);
  if (shared.length === 0) return model;
  return { ...model, owned: new Map([...model.owned, ...shared.map((owned) => [owned.urn, seen(owned)] as const)]) };
}

export function hasOlderClaims({ owned }: OwnershipModel): boolean {
  return [...owned.values()].some(({ sharing }) => sharing?.isStated === false);
}

/** The other stacks' claims on the resource of `owned`. Earlier releases did not count those under another URN. */
export function rivalsOf(ownership: Ownership, owned: Owned): readonly Owned[] {
  const entries = ownership.ownedAs(owned.urn);
  const counted = entries.some(({ sharing }) => sharing?.isStated) ? entries : [owned];
  return counted.flatMap(claimsOn).filter(({ stack }) => stack !== owned.stack);
}

/** A claim under each URN of its resource, so that the stacks that spell it differently learn of its end too. */
export function underEachUrn(ownership: Ownership, claim: Owned): readonly Owned[] {
  return ownership.ownedAs(claim.urn).map(({ urn }) => ({ ...claim, urn }));
}

/** `stack "a"`, or `stacks "a" and "b"`. */
export function stackWords(claims: readonly Pick<Owned, 'stack'>[]): string {
  const names = [...new Set(claims.map(({ stack }) => JSON.stringify(stack)))].sort();
  return `${names.length === 1 ? 'stack' : 'stacks'} ${names.join(' and ')}`;
}

export function twoOwnersWarning(other: string, isGrant: boolean): Diagnostic {
  const effect = isGrant ? SHARED_GRANT : "Two stacks that manage one resource will undo each other's changes.";
  const detail = `stack ${JSON.stringify(other)} owns this resource too. ${effect}`;
  const hint = `To move it to this stack, plan with --take-over ${quoteArgument(other)}, and remove it from that stack's playbook.`;
  return diagnostic('OTHER_STACK', detail, { hint });
}

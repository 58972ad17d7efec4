// Keeps a destroy or a prune from deleting the resources that another stack builds on.
import { advice, infra } from '../../core/command-hints.ts';
import { type Diagnostic, diagnostic, shortList } from '../../core/diagnostics.ts';
import { compareText } from '../../core/graph.ts';
import { allClaims, stackName } from '../../core/log/fold.ts';
import { isUnreadAddress } from '../../core/steps/needed-outputs.ts';
import { phrase } from '../../core/steps/reason-phrases.ts';
import type { Publisher } from '../../core/steps/step.ts';
import { StepResources } from '../../ownership/identity/step-resources.ts';
import { isTargeted } from '../../ownership/identity/target-selection.ts';
import type { Planning } from '../context.ts';
import { stacksOfPlaybooks } from '../declared/in-playbook.ts';
import type { PreparedStep } from '../prepare/link-steps.ts';
import { type Prepared, withoutSteps } from '../prepare/prepare.ts';

/** In a destroy, blocks the stacks that another one still needs, and skips steps that can't name their resource. */
export function destroyWithNeeds(prepared: Prepared, planning: Planning): Prepared {
  return prepared.verb === 'destroy' ? blockNeededStacks(withoutUnnamed(prepared), planning) : prepared;
}

const UNNAMED = phrase('verbatim', 'it needs an output that was never published, and the stack owns nothing of it');

/** Skips the steps that were never applied, and whose resources can't even be named for a read. */
function withoutUnnamed(prepared: Prepared): Prepared {
  const isUnnamed = ({ step, verdict, declaration }: PreparedStep) =>
    verdict?.kind === 'unowned' &&
    declaration.urn === null &&
    prepared.declared.get(step.address)?.step.dependsOn.some(isUnreadAddress) === true;
  const unnamed = [...prepared.steps.values()].filter(isUnnamed);
  return unnamed.length === 0 ? prepared : withoutSteps(prepared, new Map(unnamed.map(({ step }) => [step, UNNAMED])));
}

/**
 * The stacks that need the publisher and own resources, or are creating some. Sorted. A stack of the run counts only if
 * the destroy spares resources of it.
 */
export function usersOf({ isNeededBy }: Publisher, planning: Planning): readonly string[] {
  const { prepared, ownership, openIntents, runningIntents = [] } = planning;
  const creating = [...openIntents.values(), ...runningIntents].filter(({ intent }) => intent.operation !== 'delete');
  const owners = new Set([
    ...allClaims(ownership.model).map(({ stack }) => stack),
    ...creating.map(({ intent }) => intent.stack),
  ]);
  const own = stacksOfPlaybooks([prepared.playbook], prepared.options);
  const stays = (stack: string) => !own.has(stack) || isSpared(stack, planning);
  return [...owners].filter((stack) => isNeededBy(stack) && stays(stack)).sort(compareText);
}

/**
 * Whether a destroy leaves the stack a resource that is protected, blocked or has no step. One that the stack only
 * found, or that can't be deleted, would stay for good, and so holds no other stack.
 */
function isSpared(stack: string, { prepared, ownership }: Planning): boolean {
  const resources = new StepResources(ownership, prepared.declared);
  // The log may have a step's resource under another URN, such as a folder whose path no longer leads to it.
  const urnsOf = ({ step, declaration }: PreparedStep) => {
    const declared = prepared.declared.get(step.address);
    return [declaration.urn, declared && resources.ownedOf(declared)?.urn].filter((urn) => urn != null);
  };
  const steps = new Map(
    [...prepared.steps.values()].flatMap((one) => urnsOf(one).map((urn) => [ownership.keyOf(urn), one] as const)),
  );
  const claims = allClaims(ownership.model).filter((claim) => claim.stack === stack);
  return claims.some(({ urn }) => {
    const item = steps.get(ownership.keyOf(urn));
    return (
      item === undefined ||
      item.verdict?.kind === 'blocked' ||
      (item.held?.reason === 'retained' && item.held.isProtected === true)
    );
  });
}

/** Blocks the steps of a destroy in each stack that another stack still builds on. */
function blockNeededStacks(prepared: Prepared, planning: Planning): Prepared {
  const steps = new Map(prepared.steps);
  const diagnostics = [...prepared.diagnostics];
  const own = stacksOfPlaybooks([prepared.playbook], prepared.options);
  for (const publisher of prepared.playbook.publishers ?? []) {
    const why = whyNeeded(publisher.stack, usersOf(publisher, { ...planning, prepared }), own);
    if (why === null) continue;
    const going = [...steps.values()].filter(
      ({ stack, held, verdict }) =>
        stackName(stack) === publisher.stack && held === null && verdict?.kind !== 'unowned',
    );
    for (const item of going) steps.set(item.step.address, { ...item, verdict: { kind: 'blocked', why } });
    const isLeftAlone = prepared.options.stacks !== undefined && isTargeted(prepared.options);
    if (going.length === 0 && !isLeftAlone) diagnostics.push(why);
  }
  return { ...prepared, steps, diagnostics };
}

/** The error for destroying a stack that the stacks `users` still need, if any. `own` are those of the run. */
function whyNeeded(stack: string, users: readonly string[], own: ReadonlySet<string | null>): Diagnostic | null {
  const [first] = users;
  if (first === undefined) return null;
  const who =
    users.length === 1 ? `stack ${first}, which still owns` : `the stacks ${shortList(users)}, which still own`;
  const outside = users.find((user) => !own.has(user));
  const hint =
    outside === undefined
      ? 'This plan keeps those resources, and says why, and how to delete them.'
      : advice`Destroy ${outside} first: ${infra('destroy', '--stack', outside)}`;
  return diagnostic('STACK_NEEDED', `Stack ${stack} is needed by ${who} resources.`, { hint });
}

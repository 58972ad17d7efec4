// Makes the delete steps for undeclared resources. Both `apply --prune` and `destroy --prune` use them.

import { advice, infra } from '../../core/command-hints.ts';
import { diagnostic, throwErrors } from '../../core/diagnostics.ts';
import { compareText } from '../../core/graph.ts';
import { UNSCOPED } from '../../core/log/facts.ts';
import { type Owned, stackName } from '../../core/log/fold.ts';
import { type Phrase, phrase, phraseSentence } from '../../core/steps/reason-phrases.ts';
import { agreeOnService, leadToDifferentServers } from '../../core/steps/service-short-names.ts';
import { localAddress, type Step } from '../../core/steps/step.ts';
import { jsonEquals, once } from '../../core/values/value.ts';
import { coOwnersOf } from '../../ownership/claims.ts';
import { stepNameOf } from '../../ownership/identity/target-selection.ts';
import { resolveAliases } from '../../ownership/project-number-aliases.ts';
import { withPins } from '../../playbook/syntax/guard.ts';
import type { Planning } from '../context.ts';
import { declaredByListedStacks } from '../declared/in-other-stacks.ts';
import { stacksOfPlaybooks } from '../declared/in-playbook.ts';
import { heldByDefault } from '../declared/leftovers.ts';
import { defaultFor, playbookOf, type Undeclared } from '../declared/undeclared-resources.ts';
import { linkRemovals, type Removal } from '../prepare/delete-steps.ts';
import { type PreparedStep, reconcileOf } from '../prepare/link-steps.ts';
import { isConverging, type Prepared, targetsOfStep } from '../prepare/prepare.ts';

/**
 * Makes a delete step for each resource in `undeclared.selected`, without ordering the steps. A resource that no action
 * can delete gets a diagnostic instead. The returned `undeletable` says by URN why a resource must stay, and includes
 * the caller's reasons from `unsafe`. `moved` has those that another stack declares. The returned `ownership` also knows the other URNs of these resources. Throws
 * DiagnosticError if another playbook in infra.yaml does not load.
 */
export async function removalsOf(context: Planning, undeclared: Undeclared, unsafe: ReadonlyMap<string, Phrase>) {
  // Refuse to prune while another playbook does not load, because that playbook may declare any of these resources.
  // If nobody has asked for the prune, it is only held.
  if (!undeclared.selected.every((owned) => defaultFor(context.prepared, owned))) throwErrors(undeclared.errors);
  const { pruned, undeletable, diagnostics } = deleteSteps(context.prepared, undeclared.selected);
  const { ownership, doubtful } = await findAliases(context, pruned, undeclared.declaredUrns);
  for (const { owned } of doubtful) undeletable.set(owned.urn, phrase('may_be_alias'));
  for (const [urn, why] of unsafe) undeletable.set(urn, why);
  if (context.ports.otherPlaybooks === undefined)
    for (const { urn, playbook } of undeclared.selected)
      if (playbook === null) undeletable.set(urn, phrase('no_playbook_named'));
  const { playbook, options, target, declared } = context.prepared;
  const run = { ...context, ownership, target, declared, stacks: stacksOfPlaybooks([playbook], options) };
  const listed = await declaredByListedStacks(run, undeclared.selected);
  for (const [urn, why] of listed.kept) undeletable.getOrInsert(urn, why);
  // A destroy works without any folder.
  for (const { urn } of isConverging(context.prepared) ? listed.unbuilt : [])
    undeletable.getOrInsert(urn, phrase('maybe_declared'));
  for (const [urn, why] of heldByDefault(context, undeclared)) undeletable.getOrInsert(urn, why);
  return { ownership, pruned, undeletable, moved: listed.kept, diagnostics: [...diagnostics, ...listed.diagnostics] };
}

/** A delete step for each resource, the reasons why some can't be deleted, and a diagnostic for each without a step. */
function deleteSteps(prepared: Prepared, resources: readonly Owned[]) {
  const { options } = prepared;
  const { removals, undeletable } = linkRemovals(prepared, resources, accessIn(prepared));
  for (const { urn } of atUncertainServer([prepared], resources)) undeletable.set(urn, phrase('several_servers'));
  const pruned = removals.map(({ owned, item: linked, tool }): Removal => {
    if (!options.emulator && targetsOfStep(linked.step).some((target) => !prepared.target.split(' ').includes(target)))
      undeletable.set(owned.urn, phrase('no_access'));
    const mode = reconcileOf(linked.step, options);
    const item: PreparedStep = {
      ...linked,
      playbook: playbookOf(prepared, owned).name,
      declaration: { ...linked.declaration, urn: owned.urn },
      stack: owned.stack === UNSCOPED ? null : owned.stack,
      held: linked.held ?? (mode === 'enforce' ? null : { reason: mode }),
      dependsOn: [],
      soft: [],
      after: [],
      isPruned: true,
    };
    return { owned, item, tool };
  });
  const withStep = new Set(pruned.map(({ owned }) => owned));
  const withoutStep = ({ urn }: Owned) =>
    diagnostic('NOT_PRUNED', phraseSentence(undeletable.get(urn) ?? phrase('no_delete_step')), {
      urn,
      hint: advice`Delete it by hand, then: ${infra('forget', urn)}`,
    });
  return { pruned, undeletable, diagnostics: resources.filter((owned) => !withStep.has(owned)).map(withoutStep) };
}

/**
 * The resources whose delete could go to the wrong server, because the steps have several endpoints. The log has only
 * those of a whole run, and at another one the delete could hit somebody else's resource of the same name.
 */
export function atUncertainServer(runs: readonly Prepared[], resources: readonly Owned[]): readonly Owned[] {
  const [run] = runs;
  if (run === undefined || runs.some(({ options }) => options.emulator)) return [];
  const endpointsOf = once((provider: string) => {
    const steps = runs.flatMap(({ declared, playbook }) => [
      ...[...declared.values()].map(({ step }) => step),
      ...(playbook.defaults ?? []).filter(({ endpoint }) => endpoint !== null),
    ]);
    return [...new Set(steps.filter((step) => step.provider === provider).map(({ endpoint }) => endpoint))];
  });
  const hasSeveral = once((provider: string) => leadToDifferentServers(endpointsOf(provider)));
  const doubtful = resources.filter(({ provider }) => hasSeveral(provider));
  if (doubtful.length === 0) return [];
  const isCertain = ({ owned, item }: Removal) => {
    const hosts = hostsOfDelete(item);
    return hosts.length > 0 && hosts.every((host) => agreeOnService(endpointsOf(owned.provider), host));
  };
  const { removals } = linkRemovals(run, doubtful, accessIn(run));
  const certain = new Set(removals.filter(isCertain).map(({ owned }) => owned));
  return doubtful.filter((owned) => !certain.has(owned));
}

/** The hosts that would get the delete on the real cloud. */
function hostsOfDelete({ catalogue, declaration, step }: PreparedStep): readonly string[] {
  const context = { declaration, desired: declaration.desired, change: 'delete', observation: null } as const;
  return catalogue
    .requests(context, { ...step, endpoint: null })
    .flatMap(({ call }) => ('url' in call ? new URL(call.url).host : []));
}

/**
 * Returns a function that gives the delete step of an undeclared resource its auth, endpoint and guard. They come from
 * the step that once declared the resource, else from a step of the same playbook, provider and stack, else from the
 * playbook's `defaults`. The log adds the guard of a step that is gone.
 */
function accessIn(prepared: Prepared): (owned: Owned) => Partial<Step> {
  const steps = [...prepared.declared.values()].filter(({ spec }) => spec.kind !== 'read');
  const byStack = Map.groupBy(steps, ({ step, stack, playbook }) => `${playbook} ${step.provider} ${stackName(stack)}`);
  // The digest covers the lender's guard, and must not depend on the order of the steps.
  const byAddress = once((alike: typeof steps) =>
    alike.toSorted((a, b) => compareText(a.step.address, b.step.address)),
  );
  return (owned) => {
    const playbook = playbookOf(prepared, owned);
    const defaults = playbook.defaults?.find(({ provider }) => provider === owned.provider);
    const alike = byStack.get(`${playbook.name} ${owned.provider} ${owned.stack}`) ?? [];
    const name = stepNameOf(owned);
    const own =
      alike.find(({ step }) => localAddress(step) === owned.step) ?? alike.find(({ step }) => step.name === name);
    const hasUsualAuth = ({ step }: PreparedStep) => jsonEquals(step.auth, defaults?.auth ?? null);
    const lender = (own ?? byAddress(alike).find(hasUsualAuth) ?? alike[0])?.step ?? defaults;
    const source = own?.step.source ?? { file: playbook.path, line: 1, column: 1, isWholeFile: true };
    if (lender === undefined) return { source };
    const { auth, endpoint, poll, timeoutMs, settings } = lender;
    const guard = own === undefined ? withPins(lender.guard, owned.guard) : lender.guard;
    const { dryRun } = defaults ?? lender;
    const reconcile = defaults?.reconcile ?? lender.reconcile;
    return { source, auth, endpoint, guard, poll, timeoutMs, settings, dryRun, reconcile };
  };
}

/**
 * Asks the cloud whether a resource to prune is the same as a declared resource, or another stack's, under a different
 * URN. The search for undeclared resources sent no request, so it could not tell. `doubtful` has the resources for
 * which that is true or can't be ruled out.
 */
async function findAliases(context: Planning, pruned: readonly Removal[], declaredUrns: readonly string[]) {
  const ask = (urn: string, item: PreparedStep) => ({ urn, open: () => context.open(item) });
  const lenders = new Map(pruned.map(({ item }) => [item.catalogue, item]));
  const { ownership, unresolved } = await resolveAliases(context.ownership, [
    ...pruned.map(({ owned, item }) => ({ ...ask(owned.urn, item), isDeleted: true })),
    ...[...lenders].flatMap(([catalogue, item]) =>
      declaredUrns.filter((urn) => context.ownership.catalogueOf(urn) === catalogue).map((urn) => ask(urn, item)),
    ),
  ]);
  const keys = new Set([...declaredUrns, ...unresolved.flatMap(({ urns }) => urns)].map((urn) => ownership.keyOf(urn)));
  const isAlsoOthers = (owned: Owned) =>
    coOwnersOf(ownership, owned).length === 0 &&
    ownership.ownedAs(owned.urn).some(({ stack }) => stack !== owned.stack);
  // The stack only gives up its claim on a resource that another selected stack declares and claims.
  const isLeftToOther = (owned: Owned) =>
    coOwnersOf(ownership, owned).some(({ stack }) => context.prepared.playbook.selectedStacks?.has(stack));
  const isDoubtful = ({ owned }: Removal) =>
    (keys.has(ownership.keyOf(owned.urn)) && !isLeftToOther(owned)) || isAlsoOthers(owned);
  return { ownership, doubtful: pruned.filter(isDoubtful) };
}

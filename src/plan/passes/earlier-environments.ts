// A pipeline plans all environments, and then applies them in turn. Where two of them add the same API or grant, the
// first apply makes the other plan stale.

import { advice, infra, sentence } from '../../core/command-hints.ts';
import { diagnostic, resourceList } from '../../core/diagnostics.ts';
import { hasPendingWrite } from '../../core/documents/plan.ts';
import { claimsOn, stackName } from '../../core/log/fold.ts';
import { once } from '../../core/values/value.ts';
import { listedDeclarers } from '../declared/in-other-stacks.ts';
import { stacksOfPlaybooks } from '../declared/in-playbook.ts';
import type { PlanDraft } from '../plan-draft.ts';
import { isShareable } from '../stack-isolation.ts';
import type { StepRun } from '../step-run.ts';

/** Warns if an earlier environment declares an API or grant that this plan adds: its apply would make this stale. */
export async function warnOfEarlierEnvironments({ context, own, diagnostics }: PlanDraft): Promise<void> {
  const { ports, prepared, ownership } = context;
  if (prepared.verb !== 'plan' || !prepared.stacks.some((stack) => ports.earlierStacks?.(stack).length)) return;
  const stacks = stacksOfPlaybooks([prepared.playbook], prepared.options);
  const earlierOf = once((stack: string) => ports.earlierStacks?.(stack).filter((one) => !stacks.has(one)) ?? []);
  const sharesAny = once((stack: string) =>
    [...ownership.model.owned.values()].some((one) => one.sharing && claimsOn(one).some((it) => it.stack === stack)),
  );
  // New grants are common, so they make the run load other stacks only if this one shares something already.
  const mayBeShared = (run: StepRun) => isShareable(run) && (!run.item.spec.isGrant || sharesAny(run.stack));
  const writes = own.filter(
    (run) => run.kind === 'ensure' && hasPendingWrite(run) && earlierOf(run.stack).length > 0 && mayBeShared(run),
  );
  if (writes.length === 0) return;

  const { declarers } = await listedDeclarers({ ...context, target: prepared.target, stacks });
  const writers = declarers.filter(({ item, urn }) => urn !== null && item.step.reconcile !== 'report');
  const byResource = Map.groupBy(writers, ({ urn }) => ownership.keyOf(urn ?? ''));
  const firstWriterOf = ({ urn, stack }: StepRun) =>
    earlierOf(stack).find((earlier) =>
      byResource.get(ownership.keyOf(urn ?? ''))?.some(({ item }) => stackName(item.stack) === earlier),
    );
  for (const [earlier, runs] of Map.groupBy(writes, firstWriterOf)) {
    if (earlier === undefined) continue;
    const detail = sentence`Stack ${earlier} comes first, and also declares ${resourceList(runs.flatMap(({ urn }) => urn ?? []))}. Once ${earlier} is applied, this plan is stale.`;
    const both = infra('plan', '--stacks', [earlier, ...stacks].join());
    const hint = advice`Plan again after that apply, or plan them together: \`${both}\`. Environments with projects of their own avoid this.`;
    diagnostics.push(diagnostic('STALE_AFTER_EARLIER', detail, { hint }));
  }
}

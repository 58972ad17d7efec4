import { advice, infra, PLAYBOOK, sentence } from '../../core/command-hints.ts';
import { diagnostic, resourceList } from '../../core/diagnostics.ts';
import { effectOnFound } from '../facts/found-resources.ts';
import type { PlanDraft } from '../plan-draft.ts';
import { isTargeted } from '../prepare/selection.ts';

/** Names the resources that a plain `infra adopt` leaves as found. The hint never covers a target's dependencies. */
export function nameFoundResources({ context, own, diagnostics }: PlanDraft): void {
  const { verb, options } = context.prepared;
  if (verb !== 'adopt' || options.includeFound || options.baseline) return;
  const left = own.filter((run) => run.item.held === null && effectOnFound(run) === 'leaves');
  if (left.length === 0) return;
  const names = resourceList([...new Set(left.flatMap(({ urn }) => urn ?? []))]);
  const detail = sentence`destroy and prunes leave the resources that an apply only found: ${names}.`;
  const targeted = options.targets.length === 0 ? [] : left.filter(({ item }) => isTargeted(item, options));
  const meant = targeted.length > 0 || left.length > 1 ? targeted : left;
  const steps = meant.length > 0 ? meant.map(({ address }) => address) : [{ placeholder: '<step>' }];
  const command = infra('adopt', PLAYBOOK, '--include-found', ...steps.flatMap((step) => ['--target', step]));
  const hint = advice`To let them delete a resource of yours, adopt it: ${command}`;
  diagnostics.push(diagnostic('FOUND_NOT_ADOPTED', detail, { hint }));
}

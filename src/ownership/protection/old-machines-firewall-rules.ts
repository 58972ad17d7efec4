// A firewall rule that allows ingress is usually nobody's need, so that a team can close a port at once. But a rule that
// leaves the playbook together with a template's tag or account still serves the machines of that template.
// So do the roles of that account.

import type { ResourceKey } from '../identity/resource-index.ts';
import { referencesAmong } from '../uses/containment.ts';
import type { User } from '../uses/use-graph.ts';
import type { Keeper, Related } from './deletion-candidates.ts';

/** The ingress rules or grants that serve a template which the outdated `group` runs, and none that its step declares. */
export function needsOfOldMachines(
  { ownership, graph }: Pick<Related, 'ownership' | 'graph'>,
  sort: 'ingress' | 'access',
  group: Keeper,
  declared: readonly Keeper[],
): readonly ResourceKey[] {
  const needsOf = (templates: readonly User[]) => templates.flatMap((one) => graph.usedBy(one, [sort]));
  const running = graph.usedBy(group.resource, ['reference', 'live']);
  const ofRunning = needsOf(running.flatMap((key) => ownership.resources.get(key) ?? []));
  const next = declared.find(({ address }) => address === group.address)?.resource;
  if (ofRunning.length === 0 || next === undefined) return ofRunning;

  // The graph has only the log's resources, and this plan may create the new template.
  const planned = declared.map(({ resource }) => ({ resourceId: null, ...resource }));
  const usedNext = [...referencesAmong(ownership, planned)(next), ...graph.usedBy(next, ['result'])];
  const ofNext = needsOf(planned.filter(({ urn }) => usedNext.includes(ownership.keyOf(urn))));
  return ofRunning.filter((key) => !ofNext.includes(key));
}

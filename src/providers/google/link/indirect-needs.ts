// Finds what a resource needs only to stay usable: its billing, its other APIs and its network access.
import { append } from '../../../core/graph.ts';
import { lazily } from '../../../core/values/value.ts';
import {
  appliesTo,
  mayServeNetwork,
  networkApisOf,
  networksBehind,
  networksNamedBy,
  networksServedBy,
  type Recorded,
  servesMachinesOf,
  sharedVpcRoles,
} from '../services/compute/network-access.ts';
import { projectOf } from '../tables/names.ts';
import { usageIndex } from './name-index.ts';
import type { Known } from './runtime-needs.ts';
import { asLive } from './runtime-needs.ts';

/** Returns a function that finds a resource's upkeep among the `candidates`. The way there may lead through any of `all`. */
export function upkeepIndex(
  candidates: readonly Known[],
  all: () => readonly Known[],
): (user: Known) => readonly Known[] {
  if (!candidates.some((one) => one.resource?.traits?.isUpkeep || mayServeNetwork(recordedOf(one)))) return () => [];
  const urns = new Set(candidates.map(({ urn }) => urn));
  const upkeepOf = lazily(() => upkeepAmong(all()));
  return (user) => upkeepOf()(user.live === undefined ? user : asLive(user)).filter(({ urn }) => urns.has(urn));
}

function upkeepAmong(all: readonly Known[]): (kept: Known) => readonly Known[] {
  const usedBy = usageIndex(all);
  const index = new Map<string, Known[]>();
  for (const one of all) for (const key of keysOf(one)) append(index, key, one);
  const find = (key: string) => index.get(key) ?? [];
  return (kept) => {
    const { order, service = '' } = kept.resource ?? {};
    const user = recordedOf(kept);
    const apisIn = (project: string, apis: readonly string[]) =>
      apis.flatMap((api) => find(`projects/${project}/services/${api}`));
    const apis = apisIn(user.project, order?.otherApis?.(kept.desired) ?? []);
    if (order?.stage !== 'resource') return apis;
    const networks = networksOf(kept, usedBy(kept));
    const way = [...networks].flatMap((network) => {
      const networking = find(`serves ${network}`).filter((resource) => appliesTo(recordedOf(resource), user));
      return [
        ...[user.project, projectOf(network)].flatMap((project) => apisIn(project, networkApisOf(service))),
        ...sharedVpcRoles(network, user.project).flatMap(find),
        ...networking.flatMap((resource) => [resource, ...find(`in ${nameOf(resource)}`)]),
      ];
    });
    return [...find(`pays ${user.project}`), ...apis, ...way];
  };
}

/** Returns a function that finds the ingress rules of an instance template's machines among the `candidates`. */
export function ingressIndex(
  candidates: readonly Known[],
  all: () => readonly Known[],
): (user: Known) => readonly Known[] {
  const rules = candidates.filter((one) => mayServeNetwork(recordedOf(one)));
  const usedBy = lazily(() => usageIndex(all()));
  return (template) => {
    const matching = rules.filter((rule) => servesMachinesOf(recordedOf(template), recordedOf(rule)));
    if (matching.length === 0) return [];
    const networks = networksOf(template, usedBy()(template));
    // A subnet that the log lacks may be in any network.
    if (networks.size === 0) return matching;
    return matching.filter((rule) => networksServedBy(recordedOf(rule)).some((network) => networks.has(network)));
  };
}

function networksOf(user: Known, used: readonly Known[]): ReadonlySet<string> {
  return new Set([...networksNamedBy(recordedOf(user)), ...used.map(recordedOf).flatMap(networksBehind)]);
}

function keysOf(one: Known): readonly string[] {
  const { resource, urn, desired } = one;
  const recorded = recordedOf(one);
  if (resource?.order.stage === 'billing') return [`pays ${recorded.project}`];
  const served = networksServedBy(recorded).map((network) => `serves ${network}`);
  const [container] = resource?.containers(urn, desired) ?? [];
  return [nameOf(one), ...served, ...(container ? [`in ${container}`] : [])];
}

function nameOf({ resource, desired }: Known): string {
  return resource?.order.name?.(desired) ?? '';
}

function recordedOf({ resource, desired }: Known): Recorded {
  return { type: resource?.type ?? '', project: resource?.order.project?.(desired) ?? '', desired };
}

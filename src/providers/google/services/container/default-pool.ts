// Google makes no cluster without a pool. A step's option deletes that pool right after the create.
import { type Diagnostic, diagnostic } from '../../../../core/diagnostics.ts';
import { type JsonObject, listOf, objectOf } from '../../../../core/values/value.ts';
import { type AfterRead, withOmitted } from '../../generic/model/hooks.ts';
import type { Live } from '../../generic/model/requests.ts';
import { unwatchedDefaultPool } from './managed-pools.ts';

const OPTION = 'removeDefaultNodePool';

export const REMOVE_DEFAULT_POOL = {
  option: OPTION,
  method: { verb: 'DELETE', path: 'projects/*/locations/*/clusters/*/nodePools/default-pool', operation: true },
  skipped: comingPool,
  unfinished: leftoverPool,
} as const;

function comingPool({ nodePools, autopilot }: JsonObject): Diagnostic[] {
  if (listOf(nodePools).length > 0 || objectOf(autopilot)['enabled'] === true) return [];
  const detail = 'The cluster comes with a node pool named default-pool, whose machines are billed.';
  const hint = `If your pools have steps of their own, write beside "input": options: { ${OPTION}: true }`;
  return [diagnostic('BUILT_IN_PARTS', detail, { severity: 'note', hint })];
}

/** Reports a default pool that `drift` does not watch, or that a killed run has left behind. */
export const noteDefaultPool: AfterRead = (seen, { resource, live, target }) => {
  // Before an import is adopted, the stack owns neither the cluster nor the pools that other steps declare.
  const isLogged = (target.recorded ?? target.interrupted?.fact ?? target.history?.memory) != null;
  const isRemoved = String(resource.options[OPTION]) === 'true';
  const warnings = [...seen.warnings, ...(isLogged && isRemoved ? leftoverPool(live, target.stackUrns) : [])];
  return withOmitted({ ...seen, warnings }, async () => unwatchedDefaultPool(live.name, live.body, resource.fields));
};

/** Names the pool that the create should have deleted, unless a step of the stack declares it. */
function leftoverPool(cluster: Live, stackUrns?: () => readonly string[]): Diagnostic[] {
  if (!listOf(cluster.body['nodePools']).some((pool) => objectOf(pool)['name'] === 'default-pool')) return [];
  const name = `${cluster.name}/nodePools/default-pool`;
  if (stackUrns?.().some((urn) => urn.endsWith(`:${name}`))) return [];
  const detail = `${name} exists, although the step has ${OPTION}. Only the run that creates the resource deletes it.`;
  const hint = 'Add a delete step for it. To keep it, give it a step or remove the option.';
  return [diagnostic('CREATE_UNFINISHED', detail, { hint })];
}

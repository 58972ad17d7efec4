import { isError } from '../core/diagnostics.ts';
import type { Owned } from '../core/fold.ts';
import { BLANK_STEP, type Step } from '../core/step.ts';
import { isJsonObject, type JsonObject } from '../core/value.ts';
import type { Catalogues } from '../ownership/identity.ts';
import { stepNameOf } from '../ownership/orphans.ts';
import type { VerbOptions } from './ports.ts';
import { linkAll } from './prepare.ts';

/** The delete step for an owned resource that no playbook has a step for. Its address is the resource's URN. */
export interface Removal {
  readonly owned: Owned;
  readonly step: Step;
  /** The step's `tool`, as a playbook would have it. */
  readonly tool: JsonObject;
}

/** Builds and links delete steps from facts. `accessOf` gives what no fact may decide: auth, endpoint and guard. */
export function linkRemovals(
  catalogues: Catalogues,
  resources: readonly Owned[],
  options: VerbOptions,
  accessOf: (owned: Owned) => Partial<Step>,
) {
  /** Why a resource has no usable step, by URN. */
  const refused = new Map<string | null, string>();
  const removals: Removal[] = [];
  for (const [index, owned] of resources.entries()) {
    const removal = removalOf(catalogues, owned, { index, ...accessOf(owned) });
    if (removal === null) refused.set(owned.urn, 'this version has no step that deletes it');
    else removals.push(removal);
  }
  const { declarations, diagnostics } = linkAll(
    catalogues,
    removals.map(({ step }) => step),
    options,
    'plan',
  );
  for (const { address, detail } of diagnostics.filter(isError)) refused.set(address, detail);
  return { removals, declarations, refused };
}

function removalOf(catalogues: Catalogues, owned: Owned, access: Partial<Step>): Removal | null {
  const { urn, provider } = owned;
  const removal = catalogues.get(provider)?.removalOf(owned.resourceType, urn, owned.lastDesired);
  if (removal == null) return null;
  const { action, input, tool = {} } = removal;
  const { settings, identity, logical_id: logicalId, ...modifiers } = tool;
  const step: Step = {
    ...BLANK_STEP,
    source: { file: urn, line: 1, column: 1 },
    ...access,
    address: urn,
    name: stepNameOf(owned) ?? urn,
    provider,
    action,
    input,
    modifiers,
    stack: owned.stack,
    settings: isJsonObject(settings) ? { ...access.settings, ...settings } : null,
    identity: isJsonObject(identity) ? identity : null,
    logicalId: typeof logicalId === 'string' ? logicalId : null,
  };
  return { owned, step, tool: { provider, action, ...tool, input } };
}

// Builds the delete step of an owned resource from its fact in the log, for a resource that no playbook declares.

import { hintText } from '../../core/command-hints.ts';
import { isError } from '../../core/diagnostics.ts';
import type { Owned } from '../../core/log/fold.ts';
import type { Catalogues } from '../../core/steps/catalogue.ts';
import { type Phrase, phrase } from '../../core/steps/reason-phrases.ts';
import { BLANK_STEP, type Step } from '../../core/steps/step.ts';
import { isJsonObject, type JsonObject } from '../../core/values/value.ts';
import { keepsFirstUrn } from '../../ownership/identity/stable-urns.ts';
import { stepNameOf } from '../../ownership/identity/target-selection.ts';
import { type LinkRequest, linkSteps, type PreparedStep } from './link-steps.ts';

/** The delete step for an owned resource that no playbook declares. The step's address is the resource's URN. */
export interface Removal {
  readonly owned: Owned;
  readonly item: PreparedStep;
  /** The `tool` block with which a playbook would write this delete step. */
  readonly tool: JsonObject;
}

/**
 * Builds a prepared delete step for each of the `resources`, from its entry in the log, and returns them as `removals`.
 * `undeletable` has, by URN, the reason for each resource whose step could not be built or is invalid. `accessOf`
 * supplies each step's auth, endpoint and guard, because the log must never decide where a credential is sent.
 */
export function linkRemovals(
  request: LinkRequest,
  resources: readonly Owned[],
  accessOf: (owned: Owned) => Partial<Step>,
) {
  /** By URN, the reason why a resource has no usable delete step. */
  const undeletable = new Map<string | null, Phrase>();
  const drafts = resources.flatMap((owned, index) => {
    const draft = draftRemoval(request.catalogues, owned, {
      index,
      ...accessOf(owned),
      ...(request.options.stacks && { selectedStack: owned.stack }),
    });
    if (draft === null) undeletable.set(owned.urn, phrase('no_delete_step'));
    return draft ?? [];
  });
  const steps = drafts.map(({ step }) => step);
  const { items, diagnostics } = linkSteps(request, steps);
  for (const { address, detail } of diagnostics.filter(isError))
    undeletable.set(address, phrase('verbatim', hintText(detail)));
  const removals = drafts.flatMap(({ owned, tool }): Removal[] => {
    const item = items.get(owned.urn);
    if (item === undefined) return [];
    const logged = keepsFirstUrn(item) ? { ...item, declaration: { ...item.declaration, urn: owned.urn } } : item;
    return [{ owned, item: logged, tool }];
  });
  return { removals, undeletable };
}

function draftRemoval(catalogues: Catalogues, owned: Owned, access: Partial<Step>) {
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

// Order is inferred from names, and a name with another step's result in it matches no step. Most such results only
// repeat that step's own input. So the steps are ordered a second time, with those likely results filled in.

import type { Declaration } from '../../../core/steps/action-spec.ts';
import { withLikely } from '../../../core/values/declared-results.ts';
import { isKnown, onceWeakly, type ValueObject } from '../../../core/values/value.ts';
import { readInput } from '../../kit/inputs.ts';
import { actionNamed } from '../actions.ts';
import { type Draft, FolderResolver } from './folder-references.ts';
import { Order } from './order.ts';

/** Adds the order that the steps would have with their references written out. All of it is soft. */
export function withLikelyOrder(
  declarations: readonly Declaration[],
  drafts: readonly Draft[],
): readonly Declaration[] {
  const likely = drafts.map(likelyDraft);
  if (likely.every((draft, at) => draft === drafts[at])) return declarations;
  const order = new Order(likely, new FolderResolver(likely));
  return declarations.map((declaration, at) => {
    const draft = likely[at];
    return draft === undefined ? declaration : withOrder(declaration, draft, order);
  });
}

function withOrder(declaration: Declaration, draft: Draft, order: Order): Declaration {
  const { dependsOn, softDependsOn = [], awaitedGrants = [], needs } = declaration;
  const stated = draft.step.dependsOn;
  // A read also follows every earlier write of its kind. That corrects nothing, and would only delay it.
  const inferred = draft.spec.kind === 'read' ? [] : order.inferredFor(draft);
  const soft = without([...inferred, ...order.softFor(draft)], [...stated, ...dependsOn, ...softDependsOn]);
  const grants = without(order.grantsFor(draft) ?? [], awaitedGrants);
  const containers = draft.spec.kind === 'read' ? [] : without(order.containersOf(draft), needs);
  if (soft.length + grants.length + containers.length === 0) return declaration;
  return {
    ...declaration,
    softDependsOn: [...softDependsOn, ...soft],
    ...(grants.length > 0 && { awaitedGrants: [...awaitedGrants, ...grants] }),
    needs: [...needs, ...containers],
  };
}

function without(addresses: readonly string[], known: readonly string[]): readonly string[] {
  if (addresses.length === 0) return addresses;
  const skipped = new Set(known);
  return addresses.filter((address) => !skipped.has(address));
}

/** The draft with the likely results in its values. It is the draft itself if it gains none, or is invalid with them. */
export function likelyDraft(draft: Draft): Draft {
  const filled = isKnown(draft.desired) ? draft.desired : likelyValues(draft.desired);
  const desired = filled === draft.desired ? null : asLiterals(draft, filled);
  return desired === null ? draft : { ...draft, desired, project: draft.resource?.order.project?.(desired) ?? '' };
}

/** A run may link a step several times. */
const likelyValues = onceWeakly((desired: ValueObject) => withLikely(desired) as ValueObject);

/** Gives the filled values the form in which a kind's rules of order expect them. Null if the kind refuses them. */
function asLiterals({ spec, resource, desired }: Draft, filled: ValueObject): ValueObject | null {
  const { reparse, input = [] } = actionNamed(spec.name)?.action ?? {};
  const isFilled = (key: string) => filled[key] !== desired[key];
  if (reparse !== undefined) {
    // Checking a whole input is slow. The rules need only a name that fits the kind, and take any spelling of a field.
    if ((!isFilled('name') && !isFilled('parent')) || resource?.urn(filled) != null) return filled;
    const parsed = reparse(filled);
    return parsed.problems.every(({ isFormat }) => isFormat) ? parsed.desired : null;
  }
  const fields = input.filter(({ key }) => isFilled(key));
  const { values, problems } = readInput(
    fields,
    Object.fromEntries(fields.map(({ key }) => [key, filled[key] ?? null])),
  );
  return problems.every(({ isFormat }) => isFormat) ? { ...filled, ...values } : null;
}

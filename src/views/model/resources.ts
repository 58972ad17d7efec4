// The resources behind a view's entries. The tree and the drawings are made from them.

import type { Locator } from '../../core/documents/hierarchy.ts';
import type { PlanStep } from '../../core/documents/plan.ts';
import type { GraphStep } from '../../core/documents/reports.ts';
import type { Edges } from '../../core/graph.ts';
import type { OwnershipModel } from '../../core/log/fold.ts';
import { withoutKeys } from '../../core/steps/address.ts';
import { type Json, objectOf } from '../../core/values/value.ts';
import { escapeText } from '../text.ts';
import type { Resource, View } from './view.ts';
import { kindOf } from './words.ts';

export function stepResource(step: PlanStep | GraphStep): Resource {
  const { address, urn } = step;
  return {
    key: address,
    urn,
    id: step.resource_id,
    kind: kindOf(step),
    // A pruned resource has its URN for an address.
    loop: address === urn ? step.step : withoutKeys(address),
    fields: { ...step.input, ...step.actual, ...step.desired },
    needs: step.depends_on,
    after: 'after' in step ? step.after : [],
  };
}

/** A resource that has no step, with the fields that were last applied. */
export function urnResource(urn: string, fields: Json = null, id: string | null = null): Resource {
  const [, , type = 'resource'] = urn.split(':');
  const kind = kindOf({ action: `${type}.ensure` });
  return { key: urn, urn, id, kind, loop: urn, fields: objectOf(fields), needs: [], after: [] };
}

/** Adds what only the log knows: ids, dependencies, and the projects and folders that the report does not list. */
export function withOwned(shown: View, { owned }: OwnershipModel, dependencies: () => Edges): View {
  const resources = () => {
    const needs = dependencies();
    const recorded = [...owned.values()].map(({ urn, lastDesired, resourceId, step }) => ({
      ...urnResource(urn, lastDesired, resourceId),
      loop: step === null ? urn : withoutKeys(step),
      needs: needs.get(urn) ?? [],
    }));
    return [...recorded, ...shown.resources().filter(({ key }) => !owned.has(key))];
  };
  return { ...shown, resources };
}

/** Adds where each resource lies, which only the providers know. */
export function withPlaces(shown: View, locate: Locator): View {
  const resources = () => {
    const all = shown.resources();
    const pathOf = locate(all);
    return all.map((one) => ({
      ...one,
      path: pathOf(one).map((place) => ({ ...place, name: escapeText(place.name) })),
    }));
  };
  return { ...shown, resources };
}

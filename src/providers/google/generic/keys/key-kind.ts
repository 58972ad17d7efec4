import { lastId } from '../../../../core/text/last-part.ts';
import type { JsonObject, ValueObject } from '../../../../core/values/value.ts';
import type { BuiltKind, Rules } from '../model/kind-rules.ts';
import type { Resource } from '../model/resource.ts';
import { isLogicalId, withLogicalId } from './logical-id.ts';
import { plannedRequests } from './requests.ts';

/**
 * Overrides the parts of a kind that depend on the URN, for a kind whose logged URN need not follow from its fields.
 */
export function takingLogicalIds(built: BuiltKind): Partial<BuiltKind> {
  const hasLogicalId = (urn: string, desired: JsonObject) =>
    !('name' in desired) && withLogicalId(built.urn(desired), lastId(urn)) === urn;
  return {
    fromForeign: (urn, desired) => (hasLogicalId(urn, desired) ? { urn, desired } : built.fromForeign(urn, desired)),
    removal: (desired, urn) => {
      const step = built.removal?.(desired, urn) ?? {};
      const needsId = hasLogicalId(urn, desired) && urn !== built.urn(desired) && isLogicalId(lastId(urn));
      return needsId ? { ...step, tool: { ...step.tool, logical_id: lastId(urn) } } : step;
    },
    takesLogicalId: true,
  };
}

/** Overrides the parts of a generic kind in which a key differs. Null for a kind that is not a key. */
export function asKey(
  built: BuiltKind,
  { secrets: { issued } }: Rules,
  resourceOf: (desired: ValueObject) => Resource,
): Partial<BuiltKind> | null {
  if (issued === undefined) return null;
  return {
    ...takingLogicalIds(built),
    observe: async (target, reads) => {
      const { observeKey } = await import('./observe.ts');
      return observeKey(resourceOf(target.desired), target, reads);
    },
    assess: async (write, target, reads) => {
      const resource = resourceOf(target.desired);
      if (write.kind !== 'create' || resource.name !== '') return built.assess(write, target, reads);
      return (await import('./observe.ts')).assessNewKey(resource, write.replaces, target, reads);
    },
    requests: (context) => plannedRequests(built, resourceOf(context.desired), context),
    write: async (operation, writing) => {
      const { writeKey } = await import('./write.ts');
      return writeKey(resourceOf(operation.desired), issued, { operation, writing, usualWrite: built.write });
    },
  };
}

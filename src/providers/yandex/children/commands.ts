import { diffFields } from '../../../core/changes/diff.ts';
import type { ChangeContext, PresentObservation } from '../../../core/steps/action-spec.ts';
import { display, displayObject, isKnown, objectOf } from '../../../core/values/value.ts';
import { PLACEHOLDERS } from '../../kit/placeholders.ts';
import type { ChildCommands } from '../kind-types.ts';
import type { Removal } from '../live-resource.ts';
import type { ChildKind } from './child.ts';
import { declaredParent, markerText, parseChildId, shortDigest } from './identity.ts';

type ChildContext = Omit<ChangeContext, 'observation'> & {
  readonly observation: PresentObservation | null;
  readonly keepsOldKeys?: boolean | undefined;
};

/** The commands of a change. A plan and its apply both get them here. */
export function childCommands(
  definition: ChildKind,
  context: ChildContext,
  nonce: string,
  removal?: Removal,
): ChildCommands {
  const { declaration, desired, change, observation } = context;
  const live = parseChildId(definition, observation?.id ?? null);
  const declared = declaredParent(definition, desired);
  const parent = live?.parent ?? (declared && { ...declared, id: String(display(desired[declared.field] ?? '')) });
  if (parent === null) return [];
  const actual = observation?.actual ?? {};
  const diff = Object.entries(diffFields(desired, actual, declaration.fields));
  const spec = isKnown(desired) ? shortDigest(desired) : PLACEHOLDERS.specDigest;
  const { create, update, remove } = definition.child;
  const commandsOf = change === 'create' ? create : change === 'delete' ? remove : update;
  return commandsOf({
    parent,
    desired: displayObject(desired),
    changed: Object.fromEntries(diff.map(([key, field]) => [key, field.desired])),
    key: live?.key ?? '',
    actual,
    resource: objectOf(observation?.resource),
    marker: markerText({ step: shortDigest(declaration.urn), spec, nonce }),
    removal,
    keepsOldKeys: context.keepsOldKeys,
  });
}

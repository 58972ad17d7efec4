// For `drift`: the resources of a state that write elements of a parent's list.
import { isAtOrBelow } from '../../../core/changes/baseline.ts';
import type { ListPart, ParentList } from '../../../core/documents/terraform-records.ts';
import { valueAt } from '../../../core/paths.ts';
import { listOf, once, textAt } from '../../../core/values/value.ts';
import { Configuration } from '../../kit/terraform/configuration.ts';
import type { Instance, TerraformDocument } from '../../kit/terraform/document.ts';
import { type TranslatedStep, unlessUntranslatable } from '../definition/terraform-attributes.ts';
import type { ListWriter, ParentListRule } from '../definition/terraform-rules.ts';
import { genericStep } from './fields.ts';
import type { Joins } from './joining.ts';
import { isGoogleResource, typeOf } from './translate.ts';
import { PARENT_LISTS } from './types.ts';
import { isShownIn } from './unread.ts';
import { attributesOf } from './values.ts';

export const listsOf = once((type: string): readonly ParentList[] =>
  PARENT_LISTS.filter(({ parents }) => parents.includes(type)).map((list) =>
    Object.values(list.writers).some((writer) => 'asParent' in writer) ? { ...list, isUnchanged: isShownIn } : list,
  ),
);

const writtenBy = once((type: string) =>
  PARENT_LISTS.flatMap((list) =>
    Object.entries(list.writers).flatMap(([own, writer]) => (own === type ? { list, writer } : [])),
  ),
);

/**
 * An import shares a list if its state may have a part. `drift` knows the parts of all states. It leaves only a list
 * shared that the cloud fills by itself, because the configuration may lack that one.
 */
export function withListsUnshared(step: TranslatedStep, lists: readonly ParentList[]): TranslatedStep {
  const hasList = (outer: string) => lists.some(({ path, isDefault }) => !isDefault && isAtOrBelow(path, outer));
  return { ...step, shared: step.shared?.filter((path) => !hasList(path)) ?? [] };
}

/** `hide` takes the secrets out of a step. */
export function listPartsIn(
  document: TerraformDocument,
  joins: Joins,
  hide: (step: TranslatedStep) => TranslatedStep,
): readonly ListPart[] {
  const sources = { document, joins, configuration: new Configuration(document), referenceTo: () => null };
  return document.instances.filter(isGoogleResource).flatMap((instance) =>
    writtenBy(typeOf(instance)).flatMap(({ list, writer }) => {
      const written = unlessUntranslatable(() => elementsOf(instance, list, writer));
      return written ? { ...written, address: instance.address, type: instance.type, path: list.path } : [];
    }),
  );

  function elementsOf(instance: Instance, list: ParentListRule, writer: ListWriter) {
    if ('keysOf' in writer) return { ...writer.keysOf(instance.values), elements: [] };
    const part = attributesOf(instance, sources);
    part.isForComparison = true;
    const { input } = hide(genericStep(list.parents[0], part.with(writer.asParent(part))));
    const [parent, elements] = [textAt(input, 'name'), listOf(valueAt(input, list.path))];
    const isLeaving = instance.isTainted || document.deposed.some(({ values }) => values === instance.values);
    return { parent, keys: elements.map((one) => list.keyOf(one, parent)), elements: isLeaving ? [] : elements };
  }
}

// For `drift`: the resources of a state that write elements of a parent's list.

import type { ListPart, ParentList, ParentOfPart } from '../../../../core/documents/terraform-records.ts';
import { isAtOrBelow, valueAt } from '../../../../core/value-paths.ts';
import { jsonEquals, listOf, once, textAt } from '../../../../core/values/value.ts';
import type { Configuration } from '../../../kit/terraform/configuration.ts';
import type { Instance } from '../../../kit/terraform/document.ts';
import { Attributes, type TranslatedStep, unlessUntranslatable } from '../../definition/terraform-attributes.ts';
import type { ListWriter, ParentListRule } from '../../definition/terraform-rules.ts';
import { genericStep } from '../convert/attributes-to-fields.ts';
import { attributesOf, type ValueSources } from '../convert/read-attributes.ts';
import { withSecretsHidden } from '../convert/resource-to-steps.ts';
import { isGoogleResource, typeOf } from '../convert/translate-state.ts';
import { isShownIn } from '../convert/unreturned-values.ts';
import { PARENT_LISTS } from '../service-rules.ts';
import { clearAttributesOf, identify, identifyParent, parentOf } from './identify-resource.ts';
import { storedFieldsOf } from './stored-fields.ts';

const listsOfType = once((type: string): readonly ParentListRule[] =>
  PARENT_LISTS.filter(({ parents }) => parents.includes(type)).map((list) =>
    Object.values(list.writers).some((writer) => 'asParent' in writer) ? { ...list, isUnchanged: isShownIn } : list,
  ),
);

/** A parent that depends on the resource of an element names it in its own configuration. */
export function listsOf(
  parent: Instance,
  { input }: TranslatedStep,
  configuration: Configuration,
): readonly ParentList[] {
  const isDependency = (name: string) =>
    configuration.dependenciesOf(parent).some((block) => block.some(({ values }) => values['name'] === name));
  return listsOfType(typeOf(parent)).map((list) => {
    const own = { ...list, ...list.ofParent?.(parent.values) };
    const others = listOf(valueAt(input, list.path)).filter((element) => !own.isOwn?.(element));
    const isNamed = others.some((element) => isDependency(list.keyOf(element, textAt(input, 'name'))));
    return isNamed ? { isInline: true, ...own } : own;
  });
}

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

type Sources = Omit<ValueSources, 'referenceTo'>;

interface Writing {
  readonly list: ParentListRule;
  readonly writer: ListWriter;
}

/** The `drafted` resources have steps of their own. */
export function listPartsIn(sources: Sources, drafted: ReadonlySet<Instance>, leaving: ReadonlySet<Instance>) {
  const [parts, parents]: [ListPart[], ParentOfPart[]] = [[], []];
  for (const instance of sources.document.instances.filter(isGoogleResource))
    for (const writing of writtenBy(typeOf(instance))) {
      const { list, writer } = writing;
      const written = unlessUntranslatable(() => elementsOf(instance, writing, sources));
      if (written === null) continue;
      const isCheckedAlone = drafted.has(instance) || ('keysOf' in writer && identify(instance) !== null);
      const isCheckedInParent = !isCheckedAlone && !leaving.has(instance);
      const elements = isCheckedInParent ? written.elements : [];
      parts.push({ ...written, address: instance.address, path: list.path, isCheckedInParent, elements });
      if (isCheckedInParent) parents.push(...parentOfPart(instance, list.parents[0], written.parent));
    }
  return { parts, parents };
}

/** A part has no elements if its parent's name or its key is sensitive. Throws Untranslatable. */
function elementsOf(instance: Instance, { list, writer }: Writing, sources: Sources) {
  if ('keysOf' in writer) return { ...writer.keysOf(instance.values), elements: [] };
  const convert = (part: Attributes) => {
    part.isForComparison = true;
    const { input } = withSecretsHidden(genericStep(list.parents[0], part.with(writer.asParent(part))));
    const [parent, elements] = [textAt(input, 'name'), listOf(valueAt(input, list.path))];
    return { parent, keys: elements.map((one) => list.keyOf(one, parent)), elements };
  };
  const clear = convert(clearAttributesOf(instance));
  const shown = unlessUntranslatable(() => convert(attributesOf(instance, { ...sources, referenceTo: () => null })));
  return shown?.parent === clear.parent && jsonEquals(shown.keys, clear.keys) ? shown : { ...clear, elements: [] };
}

function parentOfPart(part: Instance, type: string, name: string): readonly ParentOfPart[] {
  const instance = parentOf(part, type, name);
  const identity = identifyParent(part, instance);
  if (!identity?.named) return [];
  const step = { action: `${identity.named.resourceType}.ensure`, input: { name } };
  const { stored } = storedFieldsOf(step, { instance, attributes: new Attributes({}), position: 0, steps: [step] }, []);
  return [{ ...identity, stored, lists: listsOfType(type) }];
}

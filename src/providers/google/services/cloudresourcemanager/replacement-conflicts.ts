import { RELATED } from '../../../../core/steps/replacement-conflicts.ts';
import { type JsonObject, textAt } from '../../../../core/values/value.ts';
import { anyOf, clash, type Successors, valuesIn } from '../../definition/replacement-conflicts.ts';

export const successors: Successors = {
  'cloudresourcemanager.tagBindings': {
    related: { resourceType: 'cloudresourcemanager.tagValues', nameIn: (binding) => textAt(binding, 'tagValue') },
    clashes: [clash({ reason: 'A resource takes one value of a tag key.', same: ['parent', keysOf] })],
  },
};

/** The key of the bound value, by its id and by its namespaced name, as far as they are known. */
function keysOf(binding: JsonObject): readonly string[] {
  const names = valuesIn(binding, anyOf('tagValueNamespacedName', `${RELATED}.namespacedName`));
  return [...valuesIn(binding, `${RELATED}.parent`), ...names.map((name) => name.replace(/\/[^/]+$/, ''))];
}

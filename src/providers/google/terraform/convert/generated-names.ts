// A create can't choose a name that Google gives. So a step has the fields that find the resource instead, and can make
// it again in another environment.

import { type JsonObject, omit } from '../../../../core/values/value.ts';
import type { Attributes, TranslatedStep } from '../../definition/terraform-attributes.ts';
import { Resource } from '../../generic/model/resource.ts';
import { withoutName } from '../../inventory/generic-steps.ts';
import type { Located } from '../find-kind-and-name.ts';

const ONLY_BY_NAME =
  'Google gave this name, and nothing else finds the resource. For a second environment, give its parent instead.';

/** The input of the resource with this name and these fields. */
export function identified(
  { collection, input: place }: Located,
  { name, fields }: { readonly name: string; readonly fields: JsonObject },
  { values: { project } }: Attributes,
): Pick<TranslatedStep, 'input' | 'givenName'> {
  const list = new Resource(collection, omit(place, ['name']));
  // Google's name may have the project's number, where the state has its id.
  const withId =
    typeof project === 'string' && project !== '' ? name.replace(/^projects\/\d+\//, `projects/${project}/`) : name;
  const input = withoutName({ list, name: withId }, fields);
  if (input === null) return { input: { name, ...fields } };
  const { urn, isFoundByFact } = new Resource(collection, input);
  const replaces = Object.keys(input).filter((key) => !(key in fields));
  return { input, givenName: { name: withId, urn: isFoundByFact ? null : urn, replaces } };
}

/** A resource gets its name back if its fields would find none, or another one too. */
export function withNeededNames<T extends { readonly steps: readonly TranslatedStep[] }>(
  all: readonly T[],
): readonly T[] {
  const byUrn = Map.groupBy(
    all.flatMap(({ steps }) => steps.flatMap(({ givenName }) => givenName ?? [])),
    ({ urn }) => urn,
  );
  const apart = (step: TranslatedStep): TranslatedStep => {
    const { givenName, input, lacks = [] } = step;
    if (givenName === undefined || (givenName.urn !== null && byUrn.get(givenName.urn)?.length === 1)) return step;
    const { name, replaces } = givenName;
    return { ...step, input: { name, ...omit(input, replaces) }, lacks: [...lacks, ONLY_BY_NAME] };
  };
  return all.map((one) => ({ ...one, steps: one.steps.map(apart) }));
}

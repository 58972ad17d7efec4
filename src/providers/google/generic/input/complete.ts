// Gives a step's input its long form. Short forms are only spelling: nothing after the parsing sees them.

import type { WrittenInput } from '../../../../core/steps/common-keys.ts';
import { mapAt, onceWeakly, textAt, type ValueObject } from '../../../../core/values/value.ts';
import { missingKey } from '../../../kit/inputs.ts';
import { withCommonLabels } from '../../../kit/labels.ts';
import { InputCompletion } from '../../definition/place-keys.ts';
import type { ApiKind, Collection } from '../model/collections.ts';
import { Field } from '../model/field.ts';
import { CREATE_LABELS, Resource } from '../model/resource.ts';
import { type Verb, withFullName } from './short-name.ts';
import { withFullReferences } from './short-references.ts';

/** Completes the name, the fields of place and the references. */
export function completeInput(kind: ApiKind, verb: Verb, step: WrittenInput) {
  const completion = new InputCompletion(step.commonKeys, verb === 'delete');
  const { input: named, isShort } = withFullName(kind, verb, step.input, completion);
  if (completion.problems.length > 0) return { input: named, completion };
  const placed = withPlaceFields(kind, verb, { ...step, input: named }, isShort, completion);
  const { normalize = (input: ValueObject) => input } = kind.rules.input;
  return { input: normalize(withFullReferences(placed, { kind, verb, completion, isShort })), completion };
}

/** The places that are no piece of the name: a bucket's project, a tag key's parent, a Cloud SQL instance's region. */
function withPlaceFields(kind: ApiKind, verb: Verb, step: WrittenInput, isShort: boolean, completion: InputCompletion) {
  const { input, modifiers = {} } = step;
  const { naming, shortForm, import: listing } = kind.rules;
  const added: Record<string, ValueObject[string]> = {};
  const hasProject = 'project' in input || 'project' in mapAt(modifiers, 'options');
  const isInside = 'parent' in input || textAt(input, 'name').split('/').length > 2;
  if (naming.context !== undefined && !hasProject && !isInside && (verb === 'ensure' || verb === 'list')) {
    const project = completion.take('project', 'project');
    if (project !== undefined) added['project'] = project;
    else if (step.commonKeys?.project === undefined && modifiers['options'] === undefined)
      completion.refuseMissing(`google.${kind.name}`, [['project', 'project']]);
  }
  if (listing.listedIn?.includes('projects/*') && !('parent' in input || 'name' in input)) {
    const project = completion.take('project', null);
    if (project !== undefined) added['parent'] = `projects/${project}`;
  }
  const { placeField } = shortForm;
  // A bucket has only a short name. If its step takes no key of place, only a create needs the location.
  const needsPlace = naming.context === undefined ? isShort : completion.used.size > 0;
  if (placeField === undefined || placeField in input || verb !== 'ensure' || !needsPlace)
    return { ...input, ...added };
  const region = placeField === 'region' ? completion.take('region', 'region') : undefined;
  if (region !== undefined) added[placeField] = region;
  else if (placeField === 'region') completion.refuseMissing(`google.${kind.name}`, [['region', 'region']]);
  else {
    const detail = `google.${kind.name} needs "${placeField}". No key gives it, because data can't be moved later.`;
    completion.problems.push(missingKey([placeField], detail, `write ${placeField}: EU, or a region, in the input`));
  }
  return { ...input, ...added };
}

/** The field for the user's labels, and whether an update can change it. Null if the kind has none. */
export const labelsFieldOf = onceWeakly((collection: Collection) => {
  const { labels, labelTest } = collection.rules.shortForm;
  const schema = Field.of(collection);
  const paths = labels === undefined ? ['userLabels', 'resourceLabels', ...(labelTest ? [] : ['labels'])] : [labels];
  const field = paths.map((path) => schema.atPath(path)).find((one) => one.type === 'map' && one.isDeclarable);
  if (field === undefined) return null;
  const hasUpdate = (collection.update ?? collection.customUpdate) !== undefined || field.hasOwnMethod;
  return { path: field.path, isFixed: !hasUpdate || field.isFixed || field.mayBeFixed };
});

/** Adds the key `labels`. Where their edit would replace the resource or lose it, they are no field of the step. */
export function withLabels(resource: Resource, { commonKeys }: WrittenInput, completion: InputCompletion): Resource {
  const labels = commonKeys?.labels;
  const field = labels && labelsFieldOf(resource.collection);
  if (labels === undefined || field == null) return resource;
  const { collection, desired } = resource;
  const labelled = new Resource(
    collection,
    withCommonLabels(desired, field.path.split('.'), commonKeys, completion.problems),
  );
  const isOfCreate = field.isFixed || labelled.key.includes(field.path);
  return isOfCreate ? new Resource(collection, { ...desired, [CREATE_LABELS]: { [field.path]: labels } }) : labelled;
}

// The values that a replacement resets in fields which neither the diff nor the baseline covers.
import { mayBeChosen } from '../../../../core/changes/baseline.ts';
import type { Reset } from '../../../../core/changes/change.ts';
import { isRelated, memberAt, valueAt } from '../../../../core/value-paths.ts';
import { displayObject, type Json, jsonEquals, listOf, memberOf, omit } from '../../../../core/values/value.ts';
import { Field } from '../model/field.ts';
import type { Resource } from '../model/resource.ts';
import { type FieldNode, type Merged, type MergeInput, ofKind } from './field-node.ts';
import { merge } from './merge.ts';
import { undeclaredFields } from './settings.ts';

/**
 * Compares once more without `create_only` and shared lists, since a create knows neither. `concealed` is the live
 * resource without its secrets.
 */
export function furtherResets(resource: Resource, input: MergeInput, merged: Merged, concealed: Json): Reset[] {
  const lists = listsFilledByOthers(resource, input);
  const exempt = [...input.createOnly, ...lists];
  if (exempt.length === 0) return movedSizes(input, merged);
  const { rules } = input.schema;
  const shared = omit(rules.lists.shared ?? {}, lists);
  const schema = new Field({ ...resource.collection, rules: { ...rules, lists: { ...rules.lists, shared } } });
  const asNew: MergeInput = { ...input, schema, createOnly: [], namedCreateOnly: [], history: null, emptyValues: null };

  const inDiff = new Set(ofKind(merged.findings, 'changed').map(({ node }) => node.path));
  const isExempt = ({ path, field }: FieldNode) =>
    exempt.some((one) => isRelated(one, field.path)) ||
    (!inDiff.has(path) && input.namedCreateOnly.some((one) => isRelated(one.field, field.path)));
  const declared = ofKind(merge(asNew).findings, 'changed')
    .filter(({ node }) => isExempt(node))
    .map(({ node, before, after }): Reset => {
      const cause = after === null ? 'undeclared' : 'create_only';
      const isOutside = node.applied != null && jsonEquals(node.applied, after);
      return { path: node.path, actual: before, desired: after, cause, isOutside };
    });
  const desired = displayObject(resource.desired);
  const watched = undeclaredFields(input, concealed, desired, []).settings.map(({ path }) => path);
  const now = undeclaredFields(asNew, concealed, omit(desired, ['@create_only']), []);
  const undeclared = now.settings
    .filter((one) => !watched.includes(one.path) && mayBeChosen(one, now))
    .map(({ path, value }): Reset => ({ path, actual: value, desired: null, cause: 'undeclared' }));
  return [...declared, ...movedSizes(input, merged), ...undeclared];
}

/**
 * The step's `shared_lists`, and the kind's shared lists of named elements, unless steps declare them all. A baseline
 * has the elements of a guarding list, and a machine's metadata.
 */
function listsFilledByOthers({ sharedLists, rules }: Resource, { live, hasOwnStep }: MergeInput): readonly string[] {
  const { shared = {}, keyed = {}, guarding = {} } = rules.lists;
  const ofKindItself = Object.entries(keyed).flatMap(([path, key]) => {
    const isOpen = shared[path] === true && !(path in guarding) && !path.includes('.');
    const lacksStep = (element: Json) => !hasOwnStep(path, String(memberOf(element, key)));
    return isOpen && listOf(valueAt(live, path)).some(lacksStep) ? path : [];
  });
  return [...sharedLists, ...ofKindItself];
}

/** A moved version is left out: the declared one may be an alias of the live one. */
function movedSizes({ declared }: MergeInput, { findings }: Merged): Reset[] {
  return ofKind(findings, 'yielded').flatMap(({ node, actual, cause }): Reset | [] => {
    const desired = memberAt(declared, node.keys) ?? null;
    const isSize = ['integer', 'int64', 'number'].includes(node.field.type);
    return cause !== null && isSize ? { path: node.path, actual, desired, cause: 'moved' } : [];
  });
}

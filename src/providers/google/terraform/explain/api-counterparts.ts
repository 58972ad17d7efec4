// The collections and fields of the provider's types, for `infra explain`. Each type is without its `google_` prefix.
import type { Field } from '../../generic/model/field.ts';
import { BLOCKS, definitionOf } from '../argument-table.ts';
import { hasPath } from '../convert/attributes-to-fields.ts';
import { type Candidate, candidatesOf, definedKinds } from '../find-kind-and-name.ts';
import { TYPES } from '../service-rules.ts';

/** An import finds most kinds by a resource's id. Without an id, the provider's facts say which collection a type is. */
export function collectionsOf(type: string): readonly Candidate[] {
  const { source } = definitionOf(type);
  const isDefined = ({ collection }: Candidate) => collection.facts.from?.includes(source) === true;
  const spelled = candidatesOf(type);
  if (spelled.some(isDefined)) return spelled.filter(isDefined);
  if (TYPES.get(type)?.kind !== undefined) return spelled;
  const defined = candidatesOf(type, definedKinds(type)).filter(isDefined);
  return defined.length > 0 ? defined : spelled;
}

/** Some blocks have another shape than their field. An offline import leaves them out, but a person can fill the field in. */
export function fieldOfBlock(type: string, root: Field, name: string): string[] | null {
  const pair = BLOCKS.get(type)
    ?.split(' ')
    .find((one) => one.startsWith(`${name}=`));
  const keys = pair?.slice(name.length + 1).split('.');
  return keys !== undefined && hasPath(root, keys) ? keys : null;
}

// Reads arguments.json, which scripts/terraform/arguments.mjs writes. Each type here is without its `google_` prefix.
import { once } from '../../../core/values/value.ts';
import { type Argument, parseArguments } from '../../kit/terraform/arguments.ts';
import { GENERIC_KINDS } from '../actions.ts';
import type { Field } from '../generic/model/field.ts';
import { serviceNames } from '../tables/tables.ts';
import PROVIDER from './arguments.json' with { type: 'json' };
import { hasPath } from './fields.ts';
import { type Candidate, candidatesOf } from './locate.ts';
import { TYPES } from './types.ts';

export const ARGUMENTS: ReadonlyMap<string, string> = new Map(Object.entries(PROVIDER.arguments));
const DEFINITIONS: ReadonlyMap<string, string> = new Map(Object.entries(PROVIDER.definition));
const BLOCKS: ReadonlyMap<string, string> = new Map(Object.entries(PROVIDER.blocks));

export const argumentsOf = once((type: string): readonly Argument[] => parseArguments(ARGUMENTS.get(type) ?? ''));

export function definitionOf(type: string) {
  const [service = '', source = ''] = DEFINITIONS.get(type)?.split(' ') ?? [];
  return { service, source };
}

/** An import finds most kinds by a resource's id. Without an id, the provider's facts say which collection a type is. */
export function collectionsOf(type: string): readonly Candidate[] {
  const { service, source } = definitionOf(type);
  const isDefined = ({ collection }: Candidate) => collection.facts.from?.includes(source) === true;
  const spelled = candidatesOf(type);
  if (spelled.some(isDefined)) return spelled.filter(isDefined);
  if (TYPES.get(type)?.kind !== undefined || !serviceNames().includes(service)) return spelled;
  const kinds = GENERIC_KINDS.kindsOf(service).flatMap((kind) => GENERIC_KINDS.named(kind)?.api ?? []);
  const defined = candidatesOf(type, kinds).filter(isDefined);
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

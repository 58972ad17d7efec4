import type { JsonObject } from '../../../../../src/core/values/value.ts';
import { Attributes, type Block } from '../../../../../src/providers/google/definition/terraform-attributes.ts';
import type { TerraformRules } from '../../../../../src/providers/google/definition/terraform-rules.ts';
import { readsFrom } from './reads.ts';

/** The steps of a resource whose type is translated by hand. */
export const stepsOf = ({ writtenTypes }: TerraformRules, type: string, values: Block) =>
  writtenTypes?.[type]?.steps(new Attributes(values));

/** The attributes that a live import reads, if Google gives this response, or refuses with this status. */
export const refreshed = async (
  { writtenTypes }: TerraformRules,
  type: string,
  values: Block,
  live: JsonObject | number,
) =>
  writtenTypes?.[type]?.refresh?.(
    new Attributes(values),
    readsFrom(() => live),
  );

/** A resource's attributes, or those of one of its blocks, as the type's rule reshapes them. */
export const reshaped = ({ types }: TerraformRules, type: string, values: Block, block = '') =>
  types?.[type]?.reshape?.[block]?.(values, values);

import { camelCase } from '../../../../core/text/characters.ts';
import { type Attribute, isBlock, isEmpty } from '../../definition/terraform-attributes.ts';
import type { TerraformRules } from '../../definition/terraform-rules.ts';

export const terraform: TerraformRules = {
  prefixes: ['vertex_ai'],
  types: {
    vertex_ai_index: { reshape: { '': (index) => ({ ...index, metadata: asMessage(index['metadata'] ?? null) }) } },
  },
};

/** An index's `metadata` is free-form in the API. Each block in it is one object, whose members are in camel case. */
function asMessage(value: Attribute): Attribute {
  const block: Attribute | undefined = Array.isArray(value) ? (value[0] ?? {}) : undefined;
  if (isEmpty(value) || !isBlock(block)) return isEmpty(value) ? null : value;
  const members = Object.entries(block).filter(([, member]) => !isEmpty(member));
  return Object.fromEntries(members.map(([key, member]) => [camelCase(key), asMessage(member)]));
}

import type { TerraformRules, TypeRule } from '../../definition/terraform-rules.ts';

/** Terraform has a type for each solution. */
const engineFor = (solution: string): TypeRule => ({
  kind: 'discoveryengine.collections.engines',
  reshape: { '': (engine) => ({ ...engine, solution_type: `SOLUTION_TYPE_${solution}` }) },
});

export const terraform: TerraformRules = {
  types: {
    discovery_engine_chat_engine: engineFor('CHAT'),
    discovery_engine_recommendation_engine: engineFor('RECOMMENDATION'),
    discovery_engine_search_engine: engineFor('SEARCH'),
  },
};

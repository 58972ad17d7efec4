import type { Block } from '../../definition/terraform-attributes.ts';
import type { TerraformRules } from '../../definition/terraform-rules.ts';

export const terraform: TerraformRules = { types: { cloudbuild_trigger: { prepare: withNameAsId } } };

/** Google finds a trigger by its id or by its name, and a create can choose only the name. */
function withNameAsId(trigger: Block): Block {
  const { id, name, project, location } = trigger;
  if (![id, name, project].every((part) => typeof part === 'string' && part !== '')) return trigger;
  return { ...trigger, id: `projects/${project}/locations/${location || 'global'}/triggers/${name}` };
}

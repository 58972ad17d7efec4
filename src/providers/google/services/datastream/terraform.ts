import type { TerraformRules } from '../../definition/terraform-rules.ts';

const UNVALIDATED = { optionFor: { create_without_validation: 'force' } };

export const terraform: TerraformRules = {
  types: { datastream_connection_profile: UNVALIDATED, datastream_stream: UNVALIDATED },
};

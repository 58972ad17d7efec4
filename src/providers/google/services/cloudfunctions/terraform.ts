import { DEFAULT_ACCOUNT, type TerraformRules } from '../../definition/terraform-rules.ts';

export const terraform: TerraformRules = {
  prefixes: ['cloudfunctions2'],
  types: {
    cloudfunctions_function: { needsLive: true, version: 'v1', implied: ['trigger_http'] },
  },
  unasked: {
    cloudfunctions: {
      chosen: 'eventTrigger.triggerRegion sourceUploadUrl storageSource.generation',
      defaults: { serviceAccountEmail: DEFAULT_ACCOUNT },
    },
  },
  nameResult: { field: 'name' },
};

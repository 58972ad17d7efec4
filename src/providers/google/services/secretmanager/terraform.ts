import { REDACTED } from '../../../../core/values/redaction-marks.ts';
import { type Attributes, type TranslatedStep, Untranslatable, WHY } from '../../definition/terraform-attributes.ts';
import { named, type TerraformRules, type WrittenType } from '../../definition/terraform-rules.ts';

const VERSION: WrittenType = {
  steps: versionSteps,
  nameOf: (attributes) => attributes.need('id', 'name'),
  bareStep: versionStep,
  alsoCompared: ({ enabled }) => ({ enabled: enabled !== false }),
  needsSecret: true,
  implied: ['secret_data', 'secret_data_wo_version'],
};

export const terraform: TerraformRules = {
  types: {
    secret_manager_secret: named('secretmanager.secrets', 'projects/{project}/secrets/{secret_id}', {
      reshape: { replication: (block) => (block['automatic'] === true ? { auto: [{}] } : block) },
    }),
  },
  writtenTypes: {
    secret_manager_secret_version: VERSION,
    secret_manager_regional_secret_version: VERSION,
  },
  nameResult: { field: 'name' },
};

function versionSteps(attributes: Attributes): TranslatedStep[] {
  if (attributes.take('enabled') === false && !attributes.isForComparison)
    throw new Untranslatable(WHY.secret, 'a step has only an enabled version');
  return [versionStep(attributes)];
}

function versionStep(attributes: Attributes): TranslatedStep {
  const secret = attributes.fill('projects/{project}/secrets/{secret|id}').replace(/\/versions\/\d+$/, '');
  attributes.ignore('name', 'secret_data', 'secret_data_wo_version');
  return { action: 'secretmanager.secrets.versions.ensure', input: { secret, data: REDACTED } };
}

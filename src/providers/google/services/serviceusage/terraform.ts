import { answered, gone } from '../../definition/terraform-live-reads.ts';
import { plainSteps, type TerraformRules } from '../../definition/terraform-rules.ts';
import { bareProject } from '../../names.ts';
import { enabledServices } from './service.ts';

export const terraform: TerraformRules = {
  writtenTypes: {
    project_service: {
      steps: plainSteps({
        action: 'serviceusage.services.enable',
        input: { project_id: '{project}', service_name: '{service}' },
      }),
      refresh: async (stored, reads) => {
        const enabled = answered(await enabledServices(bareProject(stored.need('project')), reads));
        return enabled.has(stored.need('service')) ? {} : gone();
      },
    },
    project_service_identity: {
      isAccount: true,
      implied: ['email', 'member'],
      steps: plainSteps({
        action: 'serviceusage.serviceIdentities.ensure',
        input: { project_id: '{project}', service: '{service}' },
        computed: ['email', 'member'],
      }),
    },
  },
};

import { externalAddress, opensWith } from '../../../kit/dangers.ts';
import { DEFAULT_ACCOUNT, pinned } from '../../definition/field-facts.ts';
import { refine } from '../../generic/model/kind-rules.ts';
import { describeService } from '../../generic/model/service-rules.ts';
import { CRON, TIME_ZONE } from '../../generic/model/value-forms.ts';

export const service = describeService('notebooks', {
  product: 'Vertex AI Workbench',
  valueForms: { cronSchedule: CRON, timeZone: TIME_ZONE },
  fields: { 'serviceAccount gceSetup.serviceAccounts gceSetup.serviceAccounts.email': pinned(DEFAULT_ACCOUNT) },
});

export const refinement = refine('notebooks.instances', {
  shortForm: { location: 'zone' },
  // Workbench adds its own network tags.
  lists: { shared: { 'gceSetup.tags': (tag) => tag === 'deeplearning-vm' || tag === 'notebook-instance' } },
  dangers: {
    'gceSetup.networkInterfaces.accessConfigs': externalAddress,
    'gceSetup.disablePublicIp': opensWith(false),
  },
  deletion: { holdsData: true, guard: 'enableDeletionProtection' },
  fields: { 'gceSetup.disablePublicIp': { absent: false } },
});

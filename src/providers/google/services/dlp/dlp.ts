import { refine } from '../../generic/model/kind-rules.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('dlp', { product: 'Sensitive Data Protection' });

export const refinement = refine('dlp.storedInfoTypes', {
  fields: { 'currentVersion pendingVersions': { outputOnly: true } },
});

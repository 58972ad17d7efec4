import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('appengine', {
  product: 'App Engine',
  reported: ['.diskUsageBytes', '.createdBy', '.versionUrl', 'managedCertificate.status'],
  projectCollection: 'apps',
});

export const refinement = [
  refine('appengine.apps', { lock: { per: 'apps' } }),
  refine('appengine.apps.domainMappings', { lock: { per: 'apps', with: 'apps' } }),
  refine('appengine.apps.firewall.ingressRules', { lock: { per: 'apps', with: 'apps' } }),
  refine('appengine.apps.services', { lock: { per: 'apps', with: 'apps' } }),
  refine('appengine.apps.services.versions', { lock: { per: 'apps', with: 'apps' } }),
];

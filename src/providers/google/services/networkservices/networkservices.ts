import { refine } from '../../generic/model/kind-rules.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('networkservices', { product: 'Network Services' });

export const refinement = [
  refine('networkservices.gateways', { update: { repeats: ['name', 'scope', 'type', 'routingMode'] } }),
  refine('networkservices.endpointPolicies', { shortForm: { location: 'global' } }),
  refine('networkservices.grpcRoutes', { shortForm: { location: 'global' } }),
  refine('networkservices.httpRoutes', { shortForm: { location: 'global' } }),
  refine('networkservices.meshes', { shortForm: { location: 'global' } }),
  refine('networkservices.tcpRoutes', { shortForm: { location: 'global' } }),
  refine('networkservices.tlsRoutes', { shortForm: { location: 'global' } }),
];

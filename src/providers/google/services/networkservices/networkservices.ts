import { refine } from '../../generic/model/kind-rules.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('networkservices', { product: 'Network Services' });

const GLOBAL_KINDS = ['endpointPolicies', 'grpcRoutes', 'httpRoutes', 'meshes', 'tcpRoutes', 'tlsRoutes'];

export const refinement = [
  refine('networkservices.gateways', { update: { repeats: ['name', 'scope', 'type', 'routingMode'] } }),
  ...GLOBAL_KINDS.map((kind) => refine(`networkservices.${kind}`, { shortForm: { location: 'global' } })),
];

import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('vpcaccess', {
  product: 'Serverless VPC Access',
  referredTo: { byField: [[/\.(vpcAccess\.connector|vpcConnector)$/, 'locations/{region}/connectors']] },
});

export const refinement = refine('vpcaccess.connectors', {
  changes: { knownInDepth: true, fixed: ['network', 'ipCidrRange', 'subnet', 'minThroughput', 'maxThroughput'] },
});

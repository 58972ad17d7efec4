import { refine } from '../../generic/model/refine.ts';

export const refinement = refine('vpcaccess.connectors', {
  changes: { knownInDepth: true, fixed: ['network', 'ipCidrRange', 'subnet', 'minThroughput', 'maxThroughput'] },
});

import { refine } from '../../generic/model/refine.ts';

export const refinement = refine('vpcaccess.connectors', {
  knownInDepth: true,
  fixed: ['network', 'ipCidrRange', 'subnet', 'minThroughput', 'maxThroughput'],
});

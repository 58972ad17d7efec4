import { describeEdits, fixed } from '../support/verdicts.ts';

describeEdits('vpcaccess.connectors', [
  ...fixed('network', 'ipCidrRange', 'subnet.name', 'minThroughput', 'maxThroughput'),
  ['maxInstances', 3, 5, 'update'],
]);

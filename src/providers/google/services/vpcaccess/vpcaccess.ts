import { isNoSmaller, withMask } from '../../generic/model/common-rules.ts';
import { type Completion, refine } from '../../generic/model/kind-rules.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('vpcaccess', {
  product: 'Serverless VPC Access',
  fields: { maxThroughput: { created: 300 } },
});

const LIMITS = ['minInstances', 'maxInstances'];

/** Google changes the two limits only together. */
const withBothLimits: Completion = (request) =>
  withMask(request, (paths) => (paths.some((path) => LIMITS.includes(path)) ? [...paths, ...LIMITS] : paths));

export const refinement = refine('vpcaccess.connectors', {
  summary: '{machineType}, {ipCidrRange}',
  changes: {
    knownInDepth: true,
    fixed: ['network', 'ipCidrRange', 'subnet', 'minThroughput', 'maxThroughput'],
    canUpdateTo: { minInstances: isNoSmaller, maxInstances: isNoSmaller },
  },
  compare: { keptByPrune: { minInstances: true, maxInstances: true } },
  effects: [
    { sort: 'irreversible', fields: LIMITS, consequence: "can't be undone: a connector's limits never go down" },
  ],
  update: { repeats: LIMITS },
  requests: { complete: { update: withBothLimits } },
});

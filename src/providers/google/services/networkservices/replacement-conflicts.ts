import { clashing, type Successors } from '../../definition/replacement-conflicts.ts';

const ONE_PER_RULE = clashing({
  reason: 'A forwarding rule has one extension of each kind.',
  within: 'location',
  sameLink: ['forwardingRules'],
});

export const successors: Successors = {
  'networkservices.lbEdgeExtensions': ONE_PER_RULE,
  'networkservices.lbRouteExtensions': ONE_PER_RULE,
  'networkservices.lbTrafficExtensions': ONE_PER_RULE,
};

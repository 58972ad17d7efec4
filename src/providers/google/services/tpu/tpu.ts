import { DEFAULT_ACCOUNT, pinned } from '../../definition/field-facts.ts';
import { refine } from '../../generic/model/kind-rules.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('tpu', {
  product: 'Cloud TPU',
  shortForm: { location: 'zone' },
  fields: { 'serviceAccount.email': pinned(DEFAULT_ACCOUNT) },
});

export const refinement = [
  refine('tpu.nodes', {
    loses: 'the files on its boot disk',
    // Google adds the scope that its own agent on the node needs.
    lists: { shared: { 'serviceAccount.scope': (scope) => scope === 'https://www.googleapis.com/auth/pubsub' } },
  }),
  refine('tpu.queuedResources', { loses: "the files on its nodes' boot disks" }),
];

import { objectOf } from '../../../../core/values/value.ts';
import { runsAs } from '../../../kit/access-widening.ts';
import { expiresByDefault, stopsAt } from '../../../kit/dangers.ts';
import { withMask } from '../../generic/model/common-rules.ts';
import { type Completion, refine } from '../../generic/model/kind-rules.ts';
import { describeService, lettersAnd, PAGE_SIZE } from '../../generic/model/service-rules.ts';

export const service = describeService('cloudtasks', {
  product: 'Cloud Tasks',
  idForms: { queues: lettersAnd('-', 100) },
  wholeLists: { version: 'v2', page: PAGE_SIZE, kinds: ['queues'] },
  fields: { state: { absent: 'RUNNING' } },
});

const BY_MEMBERS = ['rateLimits', 'retryConfig'];

/** Google's own clients name the members of these objects in the mask. `maxBurstSize` is output only. */
const withMembersInMask: Completion = (request, _desired, update) =>
  withMask(request, (paths) =>
    paths.flatMap((path) => {
      const [before, after] = [objectOf(update?.changed[path]), objectOf(objectOf(request.body)[path])];
      const members = Object.keys({ ...before, ...after }).filter((key) => key !== 'maxBurstSize');
      return BY_MEMBERS.includes(path) && members.length > 0 ? members.map((key) => `${path}.${key}`) : path;
    }),
  );

export const refinement = refine('cloudtasks.queues', {
  loses: 'its waiting tasks',
  traits: { queuesMessages: true },
  requests: { complete: { update: withMembersInMask } },
  update: { methods: { state: { PAUSED: 'pause', RUNNING: 'resume' } } },
  replacement: { reservesName: true },
  dangers: {
    state: stopsAt('PAUSED'),
    taskTtl: expiresByDefault('2678400s'),
    'httpTarget.oauthToken.serviceAccountEmail': runsAs,
    'httpTarget.oidcToken.serviceAccountEmail': runsAs,
  },
});

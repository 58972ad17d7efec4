import { runsAs } from '../../../kit/widening.ts';
import { refine } from '../../generic/model/refine.ts';
import { describeService, lettersAnd, PAGE_SIZE } from '../../generic/model/service-rules.ts';

export const service = describeService('cloudtasks', {
  product: 'Cloud Tasks',
  idForms: { queues: lettersAnd('-', 100) },
  wholeLists: { version: 'v2', page: PAGE_SIZE, kinds: ['queues'] },
});

export const refinement = refine('cloudtasks.queues', {
  update: { methods: { state: { PAUSED: 'pause', RUNNING: 'resume' } } },
  replacement: { reservesName: true },
  dangers: {
    'httpTarget.oauthToken.serviceAccountEmail': runsAs(),
    'httpTarget.oidcToken.serviceAccountEmail': runsAs(),
  },
});

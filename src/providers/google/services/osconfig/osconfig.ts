import { isJsonObject, objectOf } from '../../../../core/values/value.ts';
import { type Completion, refine, type WaitingRule } from '../../generic/model/kind-rules.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('osconfig', { product: 'VM Manager' });

/** Google does not take a schedule's frequency from its block. */
const withFrequency: Completion = (request, desired) => {
  const body = objectOf(request.body);
  const [schedule, declared] = [body['recurringSchedule'], objectOf(desired['recurringSchedule'])];
  if (!isJsonObject(schedule) || declared['frequency'] != null) return request;
  const frequency = ['monthly', 'weekly'].find((block) => schedule[block])?.toUpperCase() ?? 'DAILY';
  return { ...request, body: { ...body, recurringSchedule: { ...schedule, frequency } } };
};

const ROLLED_OUT = ['osPolicies', 'instanceFilter'];

const cancelledRollout: WaitingRule = ({ rolloutState }, { changing }) => {
  const startsAnother = ROLLED_OUT.some((field) => changing.includes(field));
  if (rolloutState !== 'CANCELLED' || startsAnother) return undefined;
  return {
    kind: 'waiting',
    reason: 'Its roll-out was cancelled, so some machines may lack these policies.',
    hint: `Edit ${ROLLED_OUT.join(' or ')} to start another roll-out.`,
  };
};

export const refinement = [
  refine('osconfig.osPolicyAssignments', {
    health: { waiting: cancelledRollout },
    shortForm: { location: 'zone' },
  }),
  refine('osconfig.patchDeployments', {
    requests: {
      additions: { 'recurringSchedule.frequency': null },
      complete: { create: withFrequency, update: withFrequency },
    },
  }),
];

import { isJsonObject, objectOf } from '../../../../core/values/value.ts';
import { type Completion, refine } from '../../generic/model/refine.ts';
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

export const refinement = refine('osconfig.patchDeployments', {
  requests: { complete: { create: withFrequency, update: withFrequency } },
});

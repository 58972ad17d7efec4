import { concerns, field, type LateEffect, type LateEffects } from '../../write-kit/match-refusal-to-change.ts';

const isStillUnbilled: LateEffect = (change, refused) => {
  const project = field(change, 'project_id');
  const isUnbilled = ['BILLING_REQUIRED', 'BILLING_CLOSED'].includes(refused.failure.diagnostic.code);
  return isUnbilled && concerns(refused, project) && `the new billing link of ${project}`;
};

export const lateEffects: LateEffects = {
  // The step that enables an API usually runs right after the billing link.
  'billing-link': { afterWrite: [isStillUnbilled], isAwaitedByExec: true },
};

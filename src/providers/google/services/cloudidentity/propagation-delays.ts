import { objectOf, textAt } from '../../../../core/values/value.ts';
import { emailsIn, isMissing, type LateEffect, type LateEffects } from '../../write-kit/match-refusal-to-change.ts';

/** IAM refuses a grant to a new group for a while, and Cloud Identity may miss the group itself. */
const isUnknownYet: LateEffect = ({ lastDesired, resourceId }, { failure, path, isRead }) => {
  const address = textAt(objectOf(objectOf(lastDesired)['groupKey']), 'id').toLowerCase();
  const isNamed = isMissing(failure) && emailsIn(failure).includes(address);
  const isAsked =
    resourceId !== null && (path.endsWith(`/${resourceId}`) || (!isRead && path.includes(`/${resourceId}/`)));
  return (isNamed || (isAsked && isMissing(failure))) && `the new group ${address || resourceId}`;
};

export const lateEffects: LateEffects = { 'cloudidentity.groups': { afterWrite: [isUnknownYet] } };

// Only `promoteReplica` ends a replication, and nothing starts it again. So only a declared `instanceType` asks for it.

import type { JsonObject, ValueObject } from '../../../../core/values/value.ts';
import { widening } from '../../../kit/access-widening.ts';
import { type LinkProblem, problem } from '../../../kit/inputs.ts';
import type { CallsFor } from '../../generic/model/calls.ts';
import type { Same } from '../../generic/model/kind-rules.ts';

const PRIMARY = 'CLOUD_SQL_INSTANCE';

export const HOW_TO_PROMOTE = `To promote the replica, declare instanceType: ${PRIMARY} and no masterInstanceName. For another primary, create a new replica.`;

export const isPrimary = ({ instanceType }: ValueObject) => instanceType === PRIMARY;
const isReplica = (live: JsonObject) => 'masterInstanceName' in live;

export const sameType: Same = (declared, live, instance) =>
  declared === PRIMARY && live === undefined && !isReplica(instance);

export const promotionCalls: CallsFor = (edit, { pattern }) =>
  isReplica(edit.before) && edit.changes.some(({ after }) => after === PRIMARY)
    ? [{ method: { path: `${pattern}/promoteReplica`, operation: true }, content: () => ({}) }]
    : null;

export function refusePrimaryWithMaster(fields: ValueObject): LinkProblem[] {
  if (!isPrimary(fields) || !fields['masterInstanceName']) return [];
  const detail = `An instance of the type ${PRIMARY} replicates no other one.`;
  const hint = 'leave instanceType out for a replica, or masterInstanceName to promote it';
  return [problem(['instanceType'], detail, 'INVALID_VALUE', hint)];
}

export const ENDS_REPLICATION = widening(
  (_, [had], [has]) =>
    had === 'READ_REPLICA_INSTANCE' && has === PRIMARY
      ? ['the replica is promoted, and can never follow its primary again']
      : [],
  'protection-off',
);

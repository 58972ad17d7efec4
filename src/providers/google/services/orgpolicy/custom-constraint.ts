import { textAt } from '../../../../core/values/value.ts';
import { implies } from '../../../kit/access-narrowing.ts';
import { guardsUntilDeleted, isEmptySide, wideningOfWhole } from '../../../kit/access-widening.ts';
import { protects, protectsEach } from '../../../kit/dangers.ts';
import { refine, trimmed } from '../../generic/model/kind-rules.ts';

const REFUSES_LESS = wideningOfWhole((had, has) => {
  if (isEmptySide(had) || isEmptySide(has)) return [];
  const [before, after] = [textAt(had, 'condition'), textAt(has, 'condition')];
  const isAsStrict = has['actionType'] === 'ALLOW' ? implies(after, before) : implies(before, after);
  return isAsStrict ? [] : ['its condition changes, and may refuse less'];
}, 'protection-off');

export const refinement = refine('orgpolicy.customConstraints', {
  example: {
    parent: 'organizations/123456789012',
    name: 'custom.gkeAutoUpgrade',
    resourceTypes: ['container.googleapis.com/NodePool'],
    methodTypes: ['CREATE', 'UPDATE'],
    condition: 'resource.management.autoUpgrade == false',
    actionType: 'DENY',
  },
  changes: { knownInDepth: true, fixed: ['resourceTypes'] },
  compare: { same: { condition: trimmed } },
  lists: { sets: ['resourceTypes', 'methodTypes'] },
  update: { replacesWhole: true },
  dangers: {
    actionType: [protects('DENY'), guardsUntilDeleted('its limits no longer apply')],
    methodTypes: protectsEach,
    condition: REFUSES_LESS,
  },
});

import { admitsIf } from '../../../kit/access-widening.ts';
import { protects } from '../../../kit/dangers.ts';
import { refine } from '../../generic/model/kind-rules.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('cloudidentity', {
  product: 'Cloud Identity',
  roots: { names: /^groups\//, version: 'v1' },
  referredTo: { byText: [[/^group:(.+@.+)$/, 'groups/$1']], byMembers: { groupByEmail: 'groups/{groupByEmail}' } },
});

export const refinement = refine('cloudidentity.groups.securitySettings', {
  dangers: { 'memberRestriction.query': [protects(), admitsIf] },
});

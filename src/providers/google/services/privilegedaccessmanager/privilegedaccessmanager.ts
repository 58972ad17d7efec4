import type { FieldGrant } from '../../../../core/changes/field-dangers.ts';
import { objectsAt, valueAt } from '../../../../core/value-paths.ts';
import { type JsonObject, listOf, objectOf, textAt } from '../../../../core/values/value.ts';
import { allowsFor, allowsOnly, loosens } from '../../../kit/access-widening.ts';
import { protects } from '../../../kit/dangers.ts';
import { refine } from '../../generic/model/kind-rules.ts';
import { describeService } from '../../generic/model/service-rules.ts';
import { EVERYBODY } from '../../iam/grants-in-fields.ts';
import { relativeName } from '../../tables/names.ts';

export const service = describeService('privilegedaccessmanager', {
  product: 'Privileged Access Manager',
  shortForm: { location: 'global' },
});

const STEPS = 'approvalWorkflow.manualApprovals.steps';

/** Each eligible principal can take each of the roles, so a plan lists them as it does standing grants. */
function eligibleGrants(entitlement: JsonObject): FieldGrant[] {
  const access = objectOf(valueAt(entitlement, 'privilegedAccess.gcpIamAccess'));
  const resource = relativeName(textAt(access, 'resource')) || null;
  const members = listOf(entitlement['eligibleUsers']).flatMap((entry) => listOf(objectOf(entry)['principals']));
  return objectsAt(access, 'roleBindings').flatMap((binding) => {
    const expression = textAt(binding, 'conditionExpression');
    const given = { role: textAt(binding, 'role'), resource, condition: expression === '' ? null : { expression } };
    return members.map(String).map((member) => ({ ...given, member, isPublic: EVERYBODY.includes(member) }));
  });
}

export const refinement = refine('privilegedaccessmanager.entitlements', {
  // Google updates the members of a workflow, but neither adds nor removes a workflow or one of its steps.
  changes: {
    changeable: [
      'approvalWorkflow.manualApprovals.requireApproverJustification',
      ...['approvers', 'approvalsNeeded', 'approverEmailRecipients'].map((member) => `${STEPS}.${member}`),
    ],
  },
  // Without force, even a grant that has ended stops the delete. The plan still refuses it while a grant is active.
  requests: {
    additions: { force: 'which deletes its ended grants too' },
    options: { delete: { force: true } },
  },
  lists: { sets: ['eligibleUsers.principals', `${STEPS}.approvers.principals`] },
  grants: eligibleGrants,
  dangers: {
    [`${STEPS}.approvalsNeeded`]: [protects(), loosens('protection-off', [5, 4, 3, 2, 1])],
    [`${STEPS}.approvers.principals`]: allowsOnly(),
    maxRequestDuration: allowsFor,
    'requesterJustificationConfig.unstructured': protects(),
  },
  deletion: {
    refused: {
      contents: [
        {
          kind: 'privilegedaccessmanager.entitlements.grants',
          isInTheWay: (grant) => /^(ACTIVE|ACTIVATING|REVOKING)$/.test(textAt(grant, 'state')),
          remedy: 'Revoke the grant, or wait until it ends.',
        },
      ],
      option: 'force',
    },
  },
});

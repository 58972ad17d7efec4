import { ORG } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { PROJECT } from '../../../../support/cloud/resources.ts';

const REGION = `${PROJECT}/locations/europe-west1`;
const GLOBAL = `${PROJECT}/locations/global`;
const NETWORK = `${PROJECT}/global/networks/main`;
export const OF_PROJECT = `//cloudresourcemanager.googleapis.com/${PROJECT}`;
export const BOUNDARY = `${ORG}/locations/global/principalAccessBoundaryPolicies/ours`;

export const VALKEY = {
  name: `${REGION}/instances/cache`,
  shardCount: 1,
  engineVersion: 'VALKEY_8_0',
  endpoints: [{ connections: [{ pscAutoConnection: { network: NETWORK, projectId: 'acme-logs' } }] }],
};
export const ENTITLEMENT = {
  name: `${GLOBAL}/entitlements/on-call`,
  maxRequestDuration: '3600s',
  eligibleUsers: [{ principals: ['group:sre@acme.example'] }],
  privilegedAccess: {
    gcpIamAccess: {
      resource: OF_PROJECT,
      resourceType: 'cloudresourcemanager.googleapis.com/Project',
      roleBindings: [{ role: 'roles/compute.admin' }],
    },
  },
  approvalWorkflow: {
    manualApprovals: { steps: [{ approvalsNeeded: 1, approvers: [{ principals: ['user:ann@acme.example'] }] }] },
  },
  requesterJustificationConfig: { unstructured: {} },
};
export const BINDING = {
  name: `${GLOBAL}/policyBindings/fence`,
  policy: BOUNDARY,
  target: { principalSet: OF_PROJECT },
};

export const SERVICE = `${PROJECT}/locations/europe-west1/services/web`;
export const webService = (...env: object[]) =>
  google('web', 'run.services.ensure', { name: SERVICE, template: { containers: [{ image: 'web:1', env }] } });

export const BUCKET = { name: 'logs', project: 'acme-logs', location: 'US' };

export const share = (capacityGb: number) => ({ fileShares: [{ name: 'data', capacityGb }] });
export const replicas = (mode: string) => ({ readReplicasMode: `READ_REPLICAS_${mode}` });

export const WEB = { projectId: 'acme-web', number: '555', displayName: 'Acme Web', parent: ORG };

import { describe, expect, test } from 'vitest';
import { KEPT, whyKept } from '../../../../src/providers/google/iam/google-managed-grants.ts';
import { isNamedLikeAgent, isServiceAgent } from '../../../../src/providers/google/iam/service-agents.ts';
import { Reads } from '../../../../src/providers/google/read-kit/cached-reads.ts';

const NOW = Date.parse('2026-03-01T00:00:00Z');
const reads = new Reads({ call: () => Promise.reject(new Error('no read is needed')), close: async () => undefined });

function classOf(role: string, member: string, condition: { title: string; expression: string } | null = null) {
  return whyKept({ resource: 'projects/acme', role, member, condition }, { reads, now: NOW, project: '' });
}

describe('an account', () => {
  test.each([
    ['service-123@compute-system.iam', 'listed'],
    ['Service-123@GCP-SA-Pubsub.iam', 'listed'],
    ['service-org-123@security-center-api.iam', 'listed'],
    ['service-folder-9@gcp-sa-logging.iam', 'listed'],
    ['bq-123@bigquery-encryption.iam', 'listed'],
    ['project-123@storage-transfer-service.iam', 'listed'],
    ['123@cloudservices', 'listed'],
    ['service-123456@partner-lab.iam', 'alike'],
    ['service-org-123@partner-lab.iam', 'alike'],
    ['service-123@gcp-sa-not-yet-published.iam', 'alike'],
    ['service-123@compute-system.iam.evil', 'alike'],
    ['service-#@gcp-sa-pubsub.iam', 'alike'],
    ['123-compute@developer', 'ordinary'],
    ['acme@appspot', 'ordinary'],
    ['service-account@acme.iam', 'ordinary'],
    ['service-123@evil@compute-system.iam', 'ordinary'],
  ])('%s is %s', (address, expected) => {
    const member = `serviceAccount:${address}.gserviceaccount.com`;
    expect([isServiceAgent(member), isNamedLikeAgent(member)]).toEqual([expected === 'listed', expected === 'alike']);
  });

  test('is no agent under another type', () => {
    expect(isServiceAgent('user:service-123@compute-system.iam.gserviceaccount.com')).toBe(false);
  });
});

test.each([
  ['roles/editor', KEPT.agents],
  ['roles/pubsub.serviceAgent', KEPT.agents],
  ['roles/owner', null],
  ['roles/iam.securityAdmin', null],
  ['roles/resourcemanager.projectIamAdmin', null],
  ['roles/resourcemanager.folderAdmin', null],
  ['roles/resourcemanager.organizationAdmin', null],
])("an agent's %s is kept as: %s", async (role, expected) => {
  expect(await classOf(role, 'serviceAccount:1@cloudservices.gserviceaccount.com')).toBe(expected);
});

const SOON = 'request.time < timestamp("2026-03-07T12:00:00.5Z")';

test.each([
  [SOON, true],
  [`(${SOON})`, true],
  ["request.time <= timestamp('2026-02-01T00:00:00Z')", true],
  [`${SOON} && (resource.name.startsWith("a") || resource.name == "b?")`, true],
  [`(resource.type == "x" || true) && (${SOON})`, true],
  ['request.time < timestamp("2026-03-08T00:00:01Z")', false],
  ['request.time > timestamp("2026-03-02T00:00:00Z")', false],
  [`${SOON} || true`, false],
  [`(${SOON} || true)`, false],
  [`!(${SOON})`, false],
  [`!(true && ${SOON} && true)`, false],
  [`true ? true : true && ${SOON}`, false],
  [`true // && ${SOON}`, false],
  [`${SOON} + duration("9000h")`, false],
  [`resource.name != '&& ${SOON} &&'`, false],
  ['true', false],
])('the condition %s of Privileged Access Manager is temporary: %s', async (expression, isKept) => {
  const found = await classOf('roles/owner', 'user:ann@acme.example', {
    title: 'Created by: PAM, At: 2026-03-01',
    expression,
  });
  expect(found).toBe(isKept ? KEPT.temporary : null);
});

test("a short grant under another title is not Privileged Access Manager's", async () => {
  expect(await classOf('roles/browser', 'user:ann@acme.example', { title: 'for a day', expression: SOON })).toBeNull();
});

import { expect, test } from 'vitest';
import { ORG, openCloudInside } from '../../support/cloud/google.ts';
import { topicNamed } from '../../support/scenes/needs.ts';
import { declareServices, openServices } from '../../support/yandex-services/steps.ts';

function refusal(permission: string) {
  const message = `Permission '${permission}' denied on resource (or it may not exist).`;
  return {
    kind: 'respond',
    status: 403,
    body: { error: { code: 403, status: 'PERMISSION_DENIED', message } },
  } as const;
}

const PROJECT = { projectId: 'acme-dev', parent: ORG, services: ['pubsub.googleapis.com'] };
const openProject = () => openCloudInside({ seed: { projects: [PROJECT] } });

test('the create of an owned resource that the caller may not see has a warning', async () => {
  const cloud = await openProject();
  cloud.declare([topicNamed('ours', 'ours')]);
  await cloud.applied();
  cloud.declare([topicNamed('ours', 'ours'), topicNamed('fresh', 'fresh')]);
  cloud.emulator.addFault({ method: 'GET', path: 'topics', action: refusal('pubsub.topics.get') });
  const { code, stdout } = await cloud.run(['plan', 'playbook.yaml']);
  expect(code).toBe(0);
  expect(stdout).toContain('Plan: 2 to create');
  expect(stdout.match(/warning\[NOT_VISIBLE]/g)).toHaveLength(1);
  expect(stdout).toContain('The log has it as owned, but its read was refused');
  expect(stdout).toMatch(/^warning: 1 resource could not be read\.$.*Incomplete/ms);
});

test('the error about unchecked grants names its step', async () => {
  const cloud = await openProject();
  cloud.declare([topicNamed('jobs', 'queue')]);
  await cloud.applied();
  cloud.emulator.addFault({ path: 'topics.*getIamPolicy', action: refusal('pubsub.topics.getIamPolicy') });
  expect((await cloud.drift('--grants')).stdout).toMatch(/PERMISSION_DENIED.*\n +at jobs: Pub\/Sub topic/);
});

test('a resource that was read and conflicts with its step is not called unread', async () => {
  const address = (zone_id: string) => ({ ip: ['vpc.address', { name: 'web', zone_id }] }) as const;
  const cloud = await openServices(address('ru-central1-a'));
  declareServices(cloud, address('ru-central1-b'));
  const { stdout } = await cloud.run(['plan', 'playbook.yaml']);
  expect(stdout).toContain('error[CONFLICT]');
  expect(stdout).not.toContain('could not be read');
});

test.each([403, 400])('unchecked grants with one cause share a message: %i', async (status) => {
  const cloud = await openProject();
  cloud.declare(['one', 'two', 'three'].map((name) => topicNamed(name, name)));
  await cloud.applied();
  const other = { kind: 'respond', status, body: { error: { code: status, message: 'No.' } } } as const;
  cloud.emulator.addFault({
    path: 'topics.*getIamPolicy',
    action: status === 403 ? refusal('pubsub.topics.getIamPolicy') : other,
  });
  const { stdout } = await cloud.drift('--grants');
  expect(stdout.match(status === 403 ? /error\[PERMISSION_DENIED]/g : /GRANTS_UNCHECKED/g)).toHaveLength(1);
  expect(stdout).toMatch(/topics\/one.*topics\/three.*topics\/two/s);
  expect((await cloud.report('drift playbook.yaml --grants')).diagnostics).toHaveLength(3);
});

import { expect, it } from 'vitest';
import { ORG, stepAt } from '../../../support/cloud/google.ts';
import { google } from '../../../support/cloud/playbooks.ts';
import { openYcCloudInside } from '../../../support/cloud/yandex.ts';
import { browser, group } from '../../../support/scenes/groups.ts';
import { errorsIn } from '../../../support/scenes/language.ts';
import { changesOf, PROJECT, publisher, ROLE, RUNNER, shop } from '../../../support/scenes/late-values.ts';
import { declareWorkflow, ensure } from '../../../support/scenes/yandex.ts';

const account = (step: string, id: string) =>
  google(step, 'iam.serviceAccounts.ensure', { project: PROJECT, account_id: id });
const memberOf = (id: string) => `serviceAccount:${id}@${PROJECT}.iam.gserviceaccount.com`;

it("a service account's member is known beforehand, and plans as its long form does", async () => {
  const steps = (member: string) => [account('robot', 'deployer'), publisher(member)];
  const cloud = await shop(...steps('serviceAccount:{{ steps.robot.resource.email }}'));
  const { digest } = (await cloud.plan()).plan;
  cloud.write({ steps: steps('{{ steps.robot.resource.member }}') });
  const { plan } = await cloud.plan();
  expect(plan.digest).toBe(digest);
  expect(stepAt(plan, 'publishes')).toMatchObject({ desired: { member: memberOf('deployer') }, depends_on: ['robot'] });
});

it('a member comes from a loop, a read and an expression', async () => {
  const cloud = await shop(
    { ...account('robots', '{{ iter.id }}'), loop: { in: ['robot-a', 'robot-b'], iterator: 'id' } },
    google('seen', 'iam.serviceAccounts.describe', { name: `projects/${PROJECT}/serviceAccounts/${RUNNER}` }),
    { ...publisher('{{ iter.one.value.resource.member }}'), loop: { in: '{{ steps.robots }}', iterator: 'one' } },
    publisher('{{ steps.seen.resource.member }}', 'runs'),
    google('topic', 'pubsub.topics.ensure', {
      name: `projects/${PROJECT}/topics/all`,
      labels: {
        read: "{{ steps.seen.resource.member | split('@') | first | replace(':', '-') | lower }}",
        looped:
          "{{ steps.robots | dict2items | map(attribute='value.resource.member') | last | split('@') | first | replace(':', '-') | lower }}",
      },
    }),
  );
  const { labels } = stepAt(await cloud.applied(), 'topic').desired as { labels: object };
  expect(labels).toEqual({ read: 'serviceaccount-runner', looped: 'serviceaccount-robot-b' });
  expect(cloud.membersOf(`projects/${PROJECT}`, ROLE).toSorted()).toEqual(
    ['robot-a', 'robot-b', 'runner'].map(memberOf),
  );
  expect(new Set(Object.values(changesOf((await cloud.plan()).plan)))).toEqual(new Set(['none', 'read']));
});

it("a new group's member is known beforehand", async () => {
  const cloud = await shop(browser('browses', '{{ steps.admins.resource.member }}'), group('admins'));
  expect(stepAt((await cloud.plan('--offline')).plan, 'browses')).toMatchObject({
    desired: { member: 'group:admins@acme.example' },
    depends_on: ['admins'],
  });
  await cloud.applied();
  expect(cloud.membersOf(ORG, 'roles/browser')).toEqual(['group:admins@acme.example']);
});

it("a Yandex account's member is a grant's subject", async () => {
  const cloud = await openYcCloudInside();
  const input = {
    role: 'viewer',
    subject: '{{ steps.robot.resource.member }}',
    target_service_account_dependency: 'robot',
  };
  declareWorkflow(cloud, [
    ensure('robot', 'iam.service_account', {}),
    { step: 'views', tool: { kind: 'provider', action: 'yandex.iam.grant.ensure', input } },
  ]);
  await cloud.applied();
  const { plan } = await cloud.plan();
  expect(changesOf(plan)).toEqual({ robot: 'none', views: 'none' });
  expect(stepAt(plan, 'views').desired).toMatchObject({ subject: expect.stringMatching(/^serviceAccount:\w+$/) });
});

it.each([
  ['email', 'did you mean "resource.email"'],
  ['name', 'did you mean "resource.name"'],
  ['member', 'did you mean "resource.member"'],
  ['emial', 'did you mean "resource.email"'],
  ['url', 'its fields are under "resource"'],
  ['resource.membr', 'did you mean "member"'],
  ['resouce.name', 'did you mean "resource"'],
])('steps.robot.%s gets a hint', async (path, hint) => {
  const topic = { name: `projects/${PROJECT}/topics/all`, labels: { of: `{{ steps.robot.${path} }}` } };
  const cloud = await shop(account('robot', 'deployer'), google('topic', 'pubsub.topics.ensure', topic));
  expect(await errorsIn(cloud)).toContain(hint);
});

it.each(['google.iam.serviceAccounts', 'google.cloudidentity.groups', 'yandex.iam.service_account'])(
  'explain lists the member of %s',
  async (kind) => {
    expect((await (await shop()).run(['explain', kind])).stdout).toMatch(/[rR]esults[\s\S]*\bmember\b/);
  },
);

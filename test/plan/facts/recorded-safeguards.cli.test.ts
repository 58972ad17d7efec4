import { expect, it } from 'vitest';
import { expectExit, ORG } from '../../support/cloud/google.ts';
import { google, grant } from '../../support/cloud/playbooks.ts';
import { openProjectWith, PROJECT } from '../../support/cloud/resources.ts';

const topic = (tool: object) => google('it', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/a` }, { ...tool });
const viewers = (input: object) =>
  grant('it', { project_id: 'acme-logs', role: 'roles/browser', members: ['user:ann@acme.example'], ...input });

it.each([
  ['"guard"', topic({}), topic({ guard: { require_org: ORG } })],
  ['"authoritative"', viewers({}), viewers({ authoritative: 'roles' })],
  ['protection', topic({}), topic({ protect: true })],
])('a plan that only records a changed %s is pending until its apply', async (word, without, having) => {
  const cloud = await openProjectWith([without]);
  for (const step of word === 'protection' ? [having] : [having, without]) {
    cloud.declare([step]);
    const { code, stdout } = await cloud.run(['plan', 'playbook.yaml', '--detailed-exitcode']);
    expect([code, stdout]).toEqual([2, expect.stringContaining(`record its changed ${word}`)]);
    await cloud.applied();
    expectExit(await cloud.plan('--detailed-exitcode'), 0);
  }
  expect(cloud.writes).toEqual([]);
});

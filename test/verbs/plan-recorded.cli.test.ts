// `plan --record` and `--replay`. test/library/recording has what a recording holds and hides.
import { expect, it } from 'vitest';
import { expectExit } from '../support/cloud/google.ts';
import { google } from '../support/cloud/playbooks.ts';
import { openProject, PROJECT } from '../support/cloud/resources.ts';

async function openWithTopic() {
  const cloud = await openProject();
  cloud.write({ steps: [google('new', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/new` })] });
  return cloud;
}

it('says that it wrote a recording, and a replay names the version that made it', async () => {
  const cloud = await openWithTopic();
  const { stdout, stderr } = await cloud.run(['plan', 'playbook.yaml', '--record', 'bug.json']);
  expect(stdout + stderr).toContain('Wrote bug.json.');
  cloud.writeText('bug.json', JSON.stringify({ ...JSON.parse(cloud.readText('bug.json')), infra: '0.0.1' }));
  cloud.resetRequests();
  expect(await cloud.run(['plan', 'playbook.yaml', '--replay', 'bug.json'])).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('1 to create'),
    stderr: expect.stringContaining('infra 0.0.1 made bug.json'),
  });
  expect(cloud.requests).toEqual([]);
});

it.each([
  ['--record bug.json --untrusted', '--record needs a plan that reads the cloud'],
  ['--replay bug.json --share', 'a replayed plan has no digest'],
])('refuses %s', async (flags, words) => {
  const ended = await (await openWithTopic()).run(['plan', 'playbook.yaml', ...flags.split(' ')]);
  expectExit(ended, 3);
  expect(ended.stderr).toContain(words);
});

it("prints the plan before the error, if the recording can't be written", async () => {
  const cloud = await openWithTopic();
  const ended = await cloud.run(['plan', 'playbook.yaml', '--record', '/dev/full']);
  expectExit(ended, 6);
  expect(ended.stdout).toContain('Plan: 1 to create');
  expect(ended.stderr).toContain("The recording can't be written to /dev/full");
});

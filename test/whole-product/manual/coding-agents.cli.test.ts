import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { yamlText } from '../../support/cloud/playbooks.ts';
import { openStacks } from '../../support/cloud/stacks.ts';
import { expectExit, ROOT } from '../../support/program/cli-process.ts';

const PAGE = readFileSync(join(ROOT, 'docs/guides/coding-agents.md'), 'utf8');
const [POLICY = '', COMMANDS = ''] = [...PAGE.matchAll(/```(?:yaml|sh)\n(.*?)```/gs)].map(([, block]) => block);
const [PLAN = '', APPLY = ''] = COMMANDS.replaceAll('infra ', '').split('\n');

const topic = { step: 'topic', action: 'google.pubsub.topics.ensure', input: { name: 'orders' } };
const labelled = { ...topic, input: { ...topic.input, labels: { team: 'shop' } } };
const worker = {
  step: 'worker',
  action: 'google.pubsub.subscriptions.ensure',
  input: { name: 'worker', topic: 'orders' },
};
const everybody = {
  step: 'everybody',
  action: 'google.iam.bindings.ensure',
  input: { resource: '{{ steps.topic.resource }}', role: 'roles/pubsub.publisher', member: 'allUsers' },
};

/** A person has applied the topic and its subscription. Then the agent declares `steps`, and runs the page's lines. */
async function agentApplies(steps: readonly object[]) {
  const { cloud } = await openStacks();
  const defaults = { ...cloud.defaults, project: '{{ workload.project }}', reconcile: 'enforce', prune: true };
  const declare = (workflow: readonly object[]) =>
    cloud.writeText('app.yaml', yamlText({ apiVersion: 'infra/v1', metadata: { name: 'app' }, defaults, workflow }));
  declare([topic, worker]);
  await cloud.confirm('apply --stack dev');
  cloud.writeText('agent-policy.yaml', POLICY);
  declare(steps);
  const digest = await cloud.digestOf('plan --stack dev');
  cloud.resetRequests();
  const runs = [await cloud.run(PLAN.split(' ')), await cloud.run(APPLY.replace('DIGEST', digest).split(' '))];
  return { cloud, runs };
}

test("the policy lets a label through, under the agent's name", async () => {
  const { cloud, runs } = await agentApplies([labelled, worker]);
  for (const run of runs) expectExit(run, 0);
  expect(cloud.writes).toHaveLength(1);
  expect((await cloud.run(['history'])).stdout).toContain('agent');
});

test.each([
  [
    'a delete step',
    [{ ...worker, action: 'google.pubsub.subscriptions.delete', input: { project: 'acme-dev', name: 'worker' } }],
  ],
  ['a prune', []],
  ['a replacement', [{ ...worker, replace: true, input: { ...worker.input, filter: 'attributes:urgent' } }]],
  ['a public grant', [worker, everybody]],
])('the policy denies %s, and the label beside it is not written', async (_, steps) => {
  const { cloud, runs } = await agentApplies([labelled, ...steps]);
  for (const run of runs) {
    expectExit(run, 5);
    expect(run.stdout + run.stderr).toContain('no-dangerous-step');
  }
  expect(cloud.writes).toEqual([]);
});

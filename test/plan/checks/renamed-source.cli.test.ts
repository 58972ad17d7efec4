import { expect, it } from 'vitest';
import { stepAt } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { openProjectWith, PROJECT } from '../../support/cloud/resources.ts';
import { DISK, declareWorkflow, ensure, MACHINE, NET, openConverged, SUB } from '../../support/scenes/yandex.ts';

const queue = (step: string, topic: string, tool = {}) => [
  google(step, 'pubsub.topics.ensure', { name: `${PROJECT}/topics/${topic}` }),
  google(
    'worker',
    'pubsub.subscriptions.ensure',
    { name: `${PROJECT}/subscriptions/worker`, topic: `{{ steps.${step}.resource.name }}` },
    tool,
  ),
];

it.each(['events', 'orders'])('a new topic of the step %s is an edit of its subscription', async (step) => {
  const cloud = await openProjectWith(queue('events', 'events'));
  cloud.declare(queue(step, 'orders'));
  const blocked = stepAt((await cloud.plan('--prune')).plan, 'worker');
  expect(blocked).toMatchObject({ change: 'blocked', diagnostics: [{ code: 'UNSUPPORTED' }] });

  cloud.declare(queue(step, 'orders', { replace: true }));
  expect(stepAt(await cloud.applied('--prune'), 'worker').change).toBe('replace');
  const live = await cloud.outOfBand('GET', `/v1/${PROJECT}/subscriptions/worker`);
  expect(live).toMatchObject({ topic: `${PROJECT}/topics/orders` });
  expect((await cloud.plan('--prune')).plan.steps.map(({ change }) => change)).toEqual(['none', 'none']);
});

it.each(['events', 'renamed'])('a topic that was deleted by hand is no edit, in the step %s', async (step) => {
  const cloud = await openProjectWith(queue('events', 'events', { replace: true }));
  await cloud.outOfBand('DELETE', `/v1/${PROJECT}/topics/events`);
  cloud.declare(queue(step, 'events', { replace: true }));
  const { plan } = await cloud.plan();
  expect([stepAt(plan, step).change, stepAt(plan, 'worker').change]).toEqual(['create', 'update']);
});

it('a newly declared boot disk is an edit of its Yandex machine', async () => {
  const machine = (step: string, tool = {}) => {
    const vm = ensure('vm', 'compute.instance', { ...MACHINE, boot_disk_dependency: step });
    const disk = ensure(step, 'compute.disk', { ...DISK, name: step });
    return [NET, SUB, disk, { ...vm, tool: { ...Object(vm['tool']), ...tool } }];
  };
  const cloud = await openConverged(machine('boot'));
  declareWorkflow(cloud, machine('second'));
  expect(stepAt((await cloud.plan()).plan, 'vm').change).toBe('blocked');
  declareWorkflow(cloud, machine('second', { replace: true }));
  expect((await cloud.applied()).steps.find(({ address }) => address === 'vm')?.change).toBe('replace');
  expect((await cloud.plan()).plan.summary).toMatchObject({ none: 4, blocked: 0 });
});

import { expect, it } from 'vitest';
import { stepAt } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { openProjectWith } from '../../support/cloud/resources.ts';

const at = (region: string) => ({ project: 'acme-logs', region, zone: `${region}-b`, prune: true });
const STEPS = [
  google('carts', 'redis.instances.ensure', { name: 'carts', tier: 'BASIC', memorySizeGb: 1 }),
  google('blank', 'compute.disks.ensure', { name: 'blank' }),
  google('copy', 'compute.disks.ensure', {
    name: 'copy',
    sourceImage: 'projects/debian-cloud/global/images/debian-12',
  }),
  google('jobs', 'cloudtasks.queues.ensure', { name: 'jobs' }),
  google('orders', 'pubsub.topics.ensure', { name: 'orders' }),
];

it('shows old and new at each step that a region moves, until that is applied', async () => {
  const cloud = await openProjectWith(STEPS, at('europe-west1'));
  const moved = async () =>
    (await cloud.plan('--prune')).plan.steps.flatMap(({ address, diagnostics }) =>
      diagnostics.some(({ code, detail }) => code === 'OTHER_RESOURCE' && /west1.* → .*west4/.test(detail))
        ? address
        : [],
    );
  cloud.declare(STEPS, at('europe-west4'));
  expect((await moved()).sort()).toEqual(['blank', 'carts', 'copy', 'jobs']);
  const empty = (await cloud.plan('--prune')).plan.steps.filter(({ dangers }) => dangers.includes('starts-empty'));
  expect(empty.map(({ address }) => address)).toEqual(['blank', 'carts']);
  for (const flags of [[], ['--brief']]) {
    const { stdout } = await cloud.run(['plan', 'playbook.yaml', '--prune', ...flags]);
    for (const words of ['→', 'Starts empty', 'carts (old)']) expect(stdout).toContain(words);
    expect(stdout).not.toContain('forget carts');
  }
  await cloud.converge('--prune');
  expect(await moved()).toEqual([]);
});

it.each([
  ['projects/debian-cloud/global/images/family/debian-12', true],
  ['projects/acme-logs/global/images/last-night', false],
])('a moved machine that boots from %s starts empty: %s', async (sourceImage, isEmpty) => {
  const machine = google('wiki', 'compute.instances.ensure', {
    name: 'wiki',
    machineType: 'e2-micro',
    disks: [{ boot: true, autoDelete: true, initializeParams: { sourceImage } }],
    networkInterfaces: [{ network: 'default' }],
  });
  const cloud = await openProjectWith([machine], at('europe-west1'));
  cloud.declare([machine], at('europe-west4'));
  expect(stepAt((await cloud.plan()).plan, 'wiki').dangers.includes('starts-empty')).toBe(isEmpty);
});

it('takes no shifted element of a loop for another resource', async () => {
  const loop = (...ids: string[]) => [
    google(
      'disks',
      'compute.disks.ensure',
      { name: '{{ iter.one.disk }}' },
      {},
      { loop: { in: ids.map((disk) => ({ disk })), iterator: 'one' } },
    ),
  ];
  const cloud = await openProjectWith(loop('old'), at('europe-west1'));
  cloud.declare(loop('new', 'old'), at('europe-west1'));
  expect(stepAt((await cloud.plan()).plan, 'disks[0]')).toMatchObject({
    change: 'create',
    dangers: [],
    diagnostics: [],
  });
});

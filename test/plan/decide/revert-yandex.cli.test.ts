import { expect, test } from 'vitest';
import { codesOf } from '../../support/cloud/google.ts';
import { changes, MACHINE, openServices, settled } from '../../support/yandex-services/steps.ts';

test('a revert closes a bucket, and removes an added label and description', async () => {
  const cloud = await openServices({
    files: ['storage.bucket', { name: 'acme-files' }],
    net: ['vpc.network', { name: 'net' }],
  });
  await cloud.yc(
    ...'storage bucket update --name acme-files --acl public-read --default-storage-class COLD'.split(' '),
  );
  await cloud.yc(...'vpc network update --name net --description theirs'.split(' '));
  await cloud.yc(...'vpc network add-labels --name net --labels mine=yes'.split(' '));
  const { steps } = (await cloud.plan()).plan;
  expect(steps.flatMap(({ diagnostics }) => codesOf(diagnostics))).toEqual(['DANGEROUS_DRIFT']);
  expect(await changes(cloud, '--revert')).toEqual({ files: 'update', net: 'update' });
  await settled(cloud, '--revert');
  expect((await cloud.run(['drift', 'playbook.yaml', '--strict'])).code).toBe(0);
  expect((await cloud.plan('--revert', '--detailed-exitcode')).code).toBe(0);
});

test('a machine with inputs that yc never returns is reverted in place', async () => {
  const cloud = await openServices(MACHINE);
  cloud.fake.change(({ resources }) => {
    for (const machine of Object.values(resources.instance))
      Object.assign(machine, { description: 'theirs', labels: { ...machine.labels, mine: 'yes' } });
  });
  const step = (await cloud.plan('--revert')).plan.steps.find(({ address }) => address === 'machine');
  expect(step).toMatchObject({ change: 'update', reverted: ['labels.mine', 'description'] });
  await cloud.applied('--revert');
  expect((await cloud.run(['drift', 'playbook.yaml', '--strict'])).code).toBe(0);
  expect((await cloud.plan('--detailed-exitcode')).code).toBe(0);
});

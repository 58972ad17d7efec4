import { expect, test } from 'vitest';
import { expectExit } from '../../../support/cloud/google.ts';
import {
  changeBuckets,
  configOf,
  destroy,
  fillBuckets,
  LATER,
  openPreview,
  withFilledBucket,
} from '../../../support/scenes/yandex-preview.ts';
import {
  census,
  changes,
  declareServices,
  intercepted,
  SERVICE,
  stored,
  theOne,
} from '../../../support/yandex-services/steps.ts';

test('a whole service goes from the log, with its database and its filled bucket', async () => {
  const cloud = await openPreview();
  const before = census(cloud);
  cloud.writeText('playbook.yaml', SERVICE.replace('versioning: enabled', ''));
  await cloud.applied();
  expect(await changes(cloud)).toEqual({});
  fillBuckets(cloud);

  cloud.writeText('infra.yaml', configOf(false));
  expect(await changes(cloud)).toEqual({ 'db/cluster': 'update' });

  cloud.writeText('infra.yaml', configOf(true));
  const destroyed = await destroy(cloud);
  expect(destroyed.planned).toContain('emptied first');
  expectExit(destroyed, 0);
  expect(census(cloud)).toEqual(before);
});

test('a bucket from before the stack was ephemeral is never emptied', async () => {
  const cloud = await withFilledBucket({ protect: false }, false);
  cloud.writeText('infra.yaml', configOf(true));
  expect((await destroy(cloud)).code).toBe(7);
  expect(theOne(cloud, 'storage bucket').parts['objects']).toHaveLength(1);
});

test('an empty bucket goes also where yc fails to empty it', async () => {
  const cloud = await openPreview();
  declareServices(cloud, { files: ['storage.bucket', { name: 'acme-files' }] });
  await cloud.applied();
  cloud.fake.addFaults({ match: 'storage s3 rm', action: { kind: 'fail', failure: 'unknown_flag' } });
  expectExit(await destroy(cloud), 0);
  expect(stored(cloud, 'storage bucket')).toEqual([]);
});

test('a bucket that is made again just before its emptying stays, even with the same tags', async () => {
  const cloud = await withFilledBucket();
  const line = ['destroy', '--stack', 'shop', '--format', 'json'];
  const { digest } = JSON.parse((await cloud.run(line)).stdout);
  const reads = () => cloud.fake.commands().filter(({ argv }) => argv.join(' ').includes('bucket get')).length;
  const ofPlan = reads();
  cloud.fake.clearCommands();
  const racing = intercepted(cloud, (run) => async (...command) => {
    const answer = await run(...command);
    if (reads() === ofPlan) changeBuckets(cloud, { created_at: LATER });
    return answer;
  });
  expect((await racing.run([...line, '--confirm', digest])).stdout).toContain('another resource has taken its place');
  expect(cloud.writes).toEqual([]);
});

// A declared value that was never applied is no drift.
import { expect, it } from 'vitest';
import { type Cloud, expectExit } from '../support/cloud/google.ts';
import { rewinding } from '../support/cloud/shared-set-up.ts';
import { adopt, BUCKET, bucket, openAppliedFiles, playbook, reviewAndWrite } from '../support/scenes/adopt-write.ts';

const assets = (cloud: Cloud, storageClass: string, labels: string) =>
  playbook(cloud, bucket('assets', `storageClass: ${storageClass}, labels: { ${labels} }`));
const withAssets = rewinding(() =>
  openAppliedFiles((own) => ({ 'playbook.yaml': assets(own, 'STANDARD', 'team: web, tier: gold') })),
);

async function adoptWithoutEdit(cloud: Cloud): Promise<void> {
  const { digest } = JSON.parse((await cloud.run(['adopt', 'playbook.yaml', '--format=json'])).stdout);
  expectExit(await cloud.run(['adopt', 'playbook.yaml', '--confirm', digest]), 0);
}

it.each([
  ['a changed value', 'team: data, tier: gold', {}, { team: 'data', tier: 'gold' }],
  ['a new key', 'team: web, tier: gold, zone: eu', {}, { team: 'web', tier: 'gold', zone: 'eu' }],
  ['a changed value that has drifted too', 'team: data, tier: gold', { team: 'ops' }, { team: 'data', tier: 'gold' }],
])('keeps %s beside the drift of its step, and the next apply sends it', async (_, labels, drifted, expected) => {
  const cloud = await withAssets();
  cloud.writeText('playbook.yaml', assets(cloud, 'STANDARD', labels));
  await cloud.outOfBand('PATCH', BUCKET, { storageClass: 'NEARLINE', labels: drifted });
  const review = (await cloud.run(['adopt', 'playbook.yaml', '--write'])).stdout;
  expect(review).toContain('The declared value was never applied');
  expect(review).not.toContain('edit by hand');

  const { values } = await reviewAndWrite(cloud);
  expect(values.map(({ left_alone }: { left_alone: string | null }) => left_alone).sort()).toEqual([null, 'pending']);
  expect((await adopt(cloud)).document.write).toMatchObject({ files: [], values: [{ left_alone: 'pending' }] });
  expect(cloud.readText('playbook.yaml')).toBe(assets(cloud, 'NEARLINE', labels));
  await cloud.applied();
  expect(await cloud.outOfBand('GET', BUCKET)).toMatchObject({ storageClass: 'NEARLINE', labels: expected });
});

it('keeps the removal of a key', async () => {
  const cloud = await withAssets();
  cloud.writeText('playbook.yaml', assets(cloud, 'STANDARD', 'team: web'));
  await cloud.outOfBand('PATCH', BUCKET, { storageClass: 'NEARLINE' });
  await reviewAndWrite(cloud);
  expect(cloud.readText('playbook.yaml')).toBe(assets(cloud, 'NEARLINE', 'team: web'));
  expectExit(await adopt(cloud, '--detailed-exitcode'), 0);
  await cloud.applied();
  expect(await cloud.outOfBand('GET', BUCKET)).not.toHaveProperty('labels.tier');
});

it('tells an edit from drift after adoptions that left the playbook as it was', async () => {
  const cloud = await withAssets();
  for (const storageClass of ['NEARLINE', 'COLDLINE']) {
    await cloud.outOfBand('PATCH', BUCKET, { storageClass });
    await adoptWithoutEdit(cloud);
  }
  cloud.writeText('playbook.yaml', assets(cloud, 'STANDARD', 'team: data, tier: gold'));
  await reviewAndWrite(cloud);
  expect(cloud.readText('playbook.yaml')).toBe(assets(cloud, 'COLDLINE', 'team: data, tier: gold'));
});

it('accepts a second drift of a value that it wrote itself', async () => {
  const cloud = await withAssets();
  for (const storageClass of ['NEARLINE', 'COLDLINE']) {
    await cloud.outOfBand('PATCH', BUCKET, { storageClass });
    await reviewAndWrite(cloud);
    expect(cloud.readText('playbook.yaml')).toBe(assets(cloud, storageClass, 'team: web, tier: gold'));
  }
});

it('keeps a return to a value that a later apply has replaced', async () => {
  const cloud = await withAssets();
  cloud.writeText('playbook.yaml', assets(cloud, 'STANDARD', 'team: data, tier: gold'));
  await cloud.applied();
  cloud.writeText('playbook.yaml', assets(cloud, 'STANDARD', 'team: web, tier: gold'));
  await cloud.outOfBand('PATCH', BUCKET, { storageClass: 'NEARLINE' });
  await reviewAndWrite(cloud);
  expect(cloud.readText('playbook.yaml')).toBe(assets(cloud, 'NEARLINE', 'team: web, tier: gold'));
});

it('edits nothing for a resource that the stack has never applied', async () => {
  const cloud = await withAssets();
  await cloud.outOfBand('PATCH', BUCKET, { storageClass: 'NEARLINE' });
  expect(await reviewAndWrite(cloud, '--eventlog=new.jsonl')).toMatchObject({
    files: [],
    values: [{ left_alone: 'pending' }],
  });
});

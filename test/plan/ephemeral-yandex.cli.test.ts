import { expect, test } from 'vitest';
import { expectExit } from '../support/cloud/google.ts';
import { FOLDER, type YcCloud } from '../support/cloud/yandex.ts';
import {
  census,
  changes,
  declareServices,
  intercepted,
  openServices,
  openYcWithKnobs,
  SERVICE,
  stored,
  theOne,
} from '../support/yandex-services/steps.ts';

const CREDENTIAL = 'credentials: { sandbox: { type: yc_profile } }\nstacks: { shop: { credential: sandbox } }\n';
const configOf = (ephemeral: boolean) =>
  `stack: shop\nplaybooks: [playbook.yaml]\nstacks: { shop: { ephemeral: ${ephemeral} } }`;

async function openPreview(ephemeral = true): Promise<YcCloud> {
  const cloud = await openYcWithKnobs();
  cloud.writeText('.config/infra/config.yaml', CREDENTIAL);
  cloud.writeText('infra.yaml', configOf(ephemeral));
  return cloud;
}

function fillBuckets(cloud: YcCloud): void {
  cloud.fake.change(({ services }) => {
    for (const { parts } of Object.values(services['storage bucket'] ?? {})) parts['objects'] = [{ key: 'data.csv' }];
  });
}

const LATER = '2031-01-01T00:00:00.000001Z';

function changeBuckets(cloud: YcCloud, fields: object): void {
  cloud.fake.change(({ services }) => {
    for (const { row } of Object.values(services['storage bucket'] ?? {})) Object.assign(row, fields);
  });
}

async function withFilledBucket(keys: object = {}, ephemeral = true): Promise<YcCloud> {
  const cloud = await openPreview(ephemeral);
  declareServices(cloud, { files: ['storage.bucket', { name: 'acme-files' }, keys] });
  await cloud.applied();
  fillBuckets(cloud);
  cloud.fake.clearCommands();
  return cloud;
}

async function destroy(cloud: YcCloud) {
  const line = ['destroy', '--stack', 'shop', '--format', 'json'];
  const { stdout } = await cloud.run(line);
  return { planned: stdout, ...(await cloud.run([...line, '--confirm', JSON.parse(stdout).digest])) };
}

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

test('a filled bucket stays under protect: true', async () => {
  const cloud = await withFilledBucket({ protect: true });
  expectExit(await destroy(cloud), 2);
  expect(cloud.writes).toEqual([]);
});

test('a bucket from before the stack was ephemeral is never emptied', async () => {
  const cloud = await withFilledBucket({ protect: false }, false);
  cloud.writeText('infra.yaml', configOf(true));
  expect((await destroy(cloud)).code).not.toBe(0);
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

test('a bucket that somebody made again is not emptied, even after an apply has labelled it', async () => {
  const cloud = await withFilledBucket();
  changeBuckets(cloud, { created_at: LATER, tags: [] });
  await cloud.applied();
  cloud.fake.clearCommands();
  const destroyed = await destroy(cloud);
  expect(destroyed.planned).toContain('NAMESAKE');
  expectExit(destroyed, 0);
  expect(cloud.writes).toEqual([]);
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

test("a preview shares a lasting stack's grant", async () => {
  const grant = { role: 'viewer', subject: 'userAccount:ajeanna0000000000000', folder_id: FOLDER };
  const cloud = await openServices({ grant: ['iam.grant', grant] });
  cloud.writeText('playbook.yaml', cloud.readText('playbook.yaml').replace(/"stack": "[^"]*",/, ''));
  cloud.writeText('infra.yaml', 'playbooks: [playbook.yaml]\nstacks: { "pr-*": { ephemeral: true } }\n');
  expect((await cloud.plan('--stack', 'pr-1')).plan.steps).toMatchObject([{ change: 'none', stack: 'pr-1' }]);
});

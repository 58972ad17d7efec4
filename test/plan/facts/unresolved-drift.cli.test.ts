import { setTimeout as pause } from 'node:timers/promises';
import { expect, test } from 'vitest';
import type { Cloud } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { applySteps } from '../../support/cloud/resources.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import type { YcCloud } from '../../support/cloud/yandex.ts';
import { adopt, byHand, openShop, rewriteMemory } from '../../support/scenes/watching.ts';
import { declareServices, edited, MACHINE, only, openServices } from '../../support/yandex-services/steps.ts';

type Finding = { changed_by?: { who: string; method: string }[] };

const bucket = (round: number) =>
  google('files', 'storage.buckets.ensure', {
    name: 'acme-files',
    project: 'acme-shop',
    location: 'US',
    labels: { round: `r${round}` },
  });
const standing = rewinding(() => openShop([bucket(0)]));
const patch = (cloud: Cloud, person: string, body: object) =>
  byHand(cloud, person, 'PATCH storage storage/v1/b/acme-files', body);
const expiry = (age: number) => ({ lifecycle: { rule: [{ action: { type: 'Delete' }, condition: { age } }] } });

async function authors(cloud: Cloud): Promise<readonly string[]> {
  const { resources, grants } = await cloud.report('drift playbook.yaml --who --grants');
  return [...resources, ...grants].flatMap(({ changed_by = [] }: Finding) =>
    changed_by.map(({ who }) => who.slice(0, 3)),
  );
}

test('the author of a live change outlasts any number of applies, and no earlier or own write is named', async () => {
  const cloud = await standing();
  await patch(cloud, 'bob', { labels: { round: 'mine' } });
  await applySteps(cloud, [bucket(0)]);
  await patch(cloud, 'ann', expiry(1));
  for (let round = 1; round <= 7; round++) await applySteps(cloud, [bucket(round)]);
  expect(await authors(cloud)).toEqual(['ann']);
});

test('a second change of the field adds its author, and an adoption ends both', async () => {
  const cloud = await standing();
  await patch(cloud, 'ann', expiry(2));
  await applySteps(cloud, [bucket(1)]);
  await patch(cloud, 'bob', expiry(1));
  await applySteps(cloud, [bucket(2)]);
  expect(await authors(cloud)).toEqual(['bob', 'ann']);
  await adopt(cloud);
  await patch(cloud, 'bob', expiry(3));
  expect(await authors(cloud)).toEqual(['bob']);
});

test('the author of a declared field outlasts a first baseline', async () => {
  const cloud = await standing();
  rewriteMemory(cloud, () => ({}));
  await patch(cloud, 'ann', { labels: { round: 'mine' } });
  await adopt(cloud, '--baseline');
  expect(await authors(cloud)).toEqual(['ann']);
});

test("the author of a grant outlasts an apply of the grant's resource", async () => {
  const cloud = await standing();
  await byHand(cloud, 'ann', 'PUT storage storage/v1/b/acme-files/iam', {
    bindings: [{ role: 'roles/storage.objectViewer', members: ['allUsers'] }],
  });
  await applySteps(cloud, [bucket(1)]);
  expect(await authors(cloud)).toEqual(['ann']);
});

/** Runs a command as another account, which the fake names by its id. */
async function asAnn(cloud: YcCloud, line: string): Promise<void> {
  await pause(2);
  const known = new Set(Object.keys(cloud.fake.state().operations));
  await cloud.yc(...line.split(' '));
  cloud.fake.change(({ operations }) => {
    for (const [id, operation] of Object.entries(operations))
      if (!known.has(id)) Object.assign(operation, { createdBy: 'ann' });
  });
}

test.each([
  ['a label', 'compute instance add-labels --name machine --labels theirs=1', {}],
  ['the metadata, which no apply reads', 'compute instance update --name machine --description Theirs', { token: 'x' }],
])('on Yandex the author of %s outlasts later applies', async (_, line, metadata) => {
  const steps = only(MACHINE, 'net', 'gateway', 'routes', 'sub', 'account', 'boot', 'data', 'machine');
  const cloud = await openServices(steps);
  await asAnn(cloud, line);
  cloud.fake.change(({ resources }) => {
    for (const machine of Object.values(resources.instance)) Object.assign(machine.metadata, metadata);
  });
  for (const description of ['One', 'Two']) {
    declareServices(cloud, edited(steps, { machine: { description } }));
    await cloud.applied();
  }
  const { resources } = JSON.parse((await cloud.run('drift playbook.yaml --who --format json'.split(' '))).stdout);
  expect(resources.flatMap(({ changed_by = [] }: Finding) => changed_by)).toMatchObject([{ who: 'ann' }]);
});

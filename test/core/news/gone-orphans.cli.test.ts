import { rmSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { AnyCloud } from '../../support/cloud/any-cloud.ts';
import { ORG } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { applySteps } from '../../support/cloud/resources.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { leaving, ORDERS } from '../../support/scenes/old-project.ts';
import { refusal } from '../../support/scenes/unmanaged.ts';
import { byHand, openShop, SHOP } from '../../support/scenes/watching.ts';
import { NET, openConverged } from '../../support/scenes/yandex.ts';

const TOPIC = `google:pubsub:topics:${SHOP}/topics/old`;
const BUCKET = 'google:storage:buckets:b/acme-old';

/** The exit code, and the resources that the report calls gone. */
async function gone(cloud: AnyCloud, flags = '--unmanaged') {
  const { code, stdout } = await cloud.run(`orphans playbook.yaml --known known.json ${flags}`.trim().split(' '));
  const [, section = ''] = /now gone \(\d+\)\n(.*?)\n\n/s.exec(stdout) ?? [];
  return [code, ...(section.match(/(?<=^ {2})\S+/gm) ?? [])];
}

const known = rewinding(async () => {
  const cloud = await openShop([ORDERS]);
  await leaving(cloud).topic('old');
  await leaving(cloud).bucket('acme-old');
  await cloud.report('orphans playbook.yaml --unmanaged --out known.json');
  return cloud;
});

async function deleted() {
  const cloud = await known();
  await byHand(cloud, 'bob', `DELETE pubsub v1/${SHOP}/topics/old`);
  await byHand(cloud, 'bob', 'DELETE storage storage/v1/b/acme-old');
  return cloud;
}

test('a deleted resource is named once, and changes no exit code', async () => {
  const cloud = await deleted();
  expect(await gone(cloud, '--unmanaged --out known.json')).toEqual([0, TOPIC, BUCKET]);
  expect(await gone(cloud)).toEqual([0]);
});

test('a resource is gone without an event log too', async () => {
  const cloud = await deleted();
  rmSync(`${cloud.folder}/.infra`, { recursive: true });
  expect(await gone(cloud, `--unmanaged --from ${SHOP}`)).toEqual([2, TOPIC, BUCKET]);
});

test('no resource is gone if its list was not read', async () => {
  const cloud = await deleted();
  expect(await gone(cloud, '')).toEqual([0]);
  await applySteps(cloud, [
    ORDERS,
    google('other', 'cloudresourcemanager.projects.ensure', { project_id: 'acme-other', parent: ORG }),
  ]);
  expect(await gone(cloud, '--unmanaged --from projects/acme-other')).toEqual([0]);
  expect(await gone(cloud)).toEqual([0, TOPIC, BUCKET]);
  cloud.emulator.addFault({ method: 'GET', path: 'searchAllResources', action: refusal(403), times: 100 });
  for (const path of ['/topics', '/b'])
    cloud.emulator.addFault({ method: 'GET', path, action: refusal(403), times: 100 });
  expect((await gone(cloud)).slice(1)).toEqual([]);
});

test('an adopted or ignored resource is not gone', async () => {
  const cloud = await known();
  cloud.writeText('infra.yaml', `ignore: [{ urn: '${BUCKET}', reason: kept }]`);
  await applySteps(cloud, [ORDERS, google('old', 'pubsub.topics.ensure', { name: `${SHOP}/topics/old` })]);
  expect(await gone(cloud)).toEqual([0]);
});

test("a stack's orphan is gone once it is pruned, and not if it is declared again", async () => {
  const spare = google('spare', 'pubsub.topics.ensure', { name: `${SHOP}/topics/spare` });
  const cloud = await openShop([ORDERS, spare]);
  cloud.declare([ORDERS]);
  await cloud.report('orphans playbook.yaml --out known.json');
  cloud.declare([ORDERS, spare]);
  expect(await gone(cloud, '')).toEqual([0]);
  cloud.declare([ORDERS]);
  await cloud.applied('--prune');
  expect(await gone(cloud, '')).toEqual([0, expect.stringContaining('spare')]);
});

test('on Yandex Cloud, a deleted resource is gone, and an ignored or renamed one is not', async () => {
  const cloud = await openConverged([NET]);
  const yc = (line: string) => cloud.yc(...line.split(' '));
  for (const name of ['old', 'kept', 'moved']) await yc(`iam service-account create --name ${name}`);
  const { unmanaged } = await cloud.report('orphans playbook.yaml --unmanaged --out known.json');
  const urnOf = (name: string) => unmanaged.find((one: { name: string }) => one.name === name).urn;
  cloud.writeText('infra.yaml', `ignore: [{ urn: '${urnOf('kept')}', reason: kept }]`);
  await yc('iam service-account update --name moved --new-name renamed');
  await yc('iam service-account delete --name old').catch((error) => expect(String(error)).toContain('done'));
  expect(await gone(cloud)).toEqual([2, urnOf('old')]);
});

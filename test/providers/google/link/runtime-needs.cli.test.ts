import { expect, it } from 'vitest';
import { expectExit } from '../../../support/cloud/google.ts';
import { google, grant } from '../../../support/cloud/playbooks.ts';
import { openProjectWith, PROJECT } from '../../../support/cloud/resources.ts';
import {
  declareAfresh,
  deletedBy,
  EMAIL,
  liveNames,
  NEEDED,
  PINS_OLD,
  refuseOnce,
  STAYING,
  secret,
  service,
  UNRELATED,
} from '../../../support/scenes/running-service.ts';

it('holds what a pinned revision may use, until all traffic goes to the latest one', async () => {
  const LATEST = { type: 'TRAFFIC_TARGET_ALLOCATION_TYPE_LATEST', percent: 100 };
  const pin = (revision: string, percent = 100) => ({
    type: 'TRAFFIC_TARGET_ALLOCATION_TYPE_REVISION',
    revision,
    percent,
  });
  const serving = (reads: string, ...traffic: object[]) =>
    service(reads, {}, { revision: `app-${reads}` }, { traffic });
  const cloud = await openProjectWith([...STAYING, ...NEEDED, ...UNRELATED, serving('old', LATEST)]);
  declareAfresh(cloud, ...STAYING, serving('new', pin('app-old', 90), { ...LATEST, percent: 10 }));
  for (const flags of [[], [], ['--exclude', 'app']]) {
    const said = (await cloud.converge('--prune', ...flags)).stdout.replace(/\s+/g, ' ');
    expect(said).toContain('needed by app, whose pinned revision may use it');
    expect(said).toContain('Send all traffic to the latest revision');
    expect(cloud.writes.filter((request) => request.includes('/secrets/old'))).toEqual([]);
    expect(cloud.membersOf(PROJECT, 'roles/viewer')).toHaveLength(1);
  }
  expect(cloud.membersOf(PROJECT, 'roles/browser')).toEqual([]);

  declareAfresh(cloud, ...STAYING, serving('new', pin('app-new')));
  await cloud.converge('--prune');
  expect(liveNames(cloud)).toContain('secrets/old');
  await cloud.applied('--prune');
  expect(liveNames(cloud)).not.toContain('secrets/old');
});

it("holds the grants of a pinned service's accounts in other projects, and no others", async () => {
  const elsewhere = (step: string, email: string) =>
    grant(step, { project_id: 'their-project', role: 'roles/cloudsql.client', member: `serviceAccount:${email}` });
  const stranger = 'job-run@their-project.iam.gserviceaccount.com';
  const theirs = google('theirs', 'iam.serviceAccounts.ensure', { project: 'their-project', account_id: 'job-run' });
  const cloud = await openProjectWith([
    ...STAYING,
    theirs,
    elsewhere('ours', EMAIL),
    elsewhere('other', stranger),
    service('new'),
  ]);
  declareAfresh(cloud, ...STAYING, theirs, service('new', {}, {}, PINS_OLD));
  expect(deletedBy(await cloud.plan('--prune'))).toEqual([`serviceAccount:${stranger}`]);
});

it('holds what the pinned revision of a worker pool may use', async () => {
  const name = `${PROJECT}/locations/europe-west1/workerPools/worker`;
  const pool = (image: string, fields = {}) =>
    google('worker', 'run.workerPools.ensure', { name, template: { containers: [{ image }] }, ...fields });
  const cloud = await openProjectWith([secret('old'), pool('shop/worker:1')]);
  const split = { type: 'INSTANCE_SPLIT_ALLOCATION_TYPE_REVISION', revision: 'worker-old', percent: 100 };
  declareAfresh(cloud, pool('shop/worker:2', { instanceSplits: [split] }));
  expect(deletedBy(await cloud.plan('--prune'))).toEqual([]);
  declareAfresh(cloud, pool('shop/worker:2'));
  expect(deletedBy(await cloud.plan('--prune'))).toEqual(['old']);
});

it('keeps an address that a record names by its number when the update of the record fails', async () => {
  const address = google('ip', 'compute.addresses.ensure', {
    name: `${PROJECT}/global/addresses/old`,
    address: '203.0.113.7',
  });
  const zone = google('zone', 'dns.managedZones.ensure', {
    project: 'acme-logs',
    name: 'acme',
    dnsName: 'acme.example.',
  });
  const place = { project: 'acme-logs', zone: 'acme', name: 'acme.example.', type: 'A', ttl: 60 };
  const record = (ip: string) => google('record', 'dns.managedZones.rrsets.ensure', { ...place, rrdatas: [ip] });
  const cloud = await openProjectWith([address, zone, record('203.0.113.7')]);
  declareAfresh(cloud, zone, record('203.0.113.8'));
  refuseOnce(cloud, 'PATCH', '/rrsets/');
  expectExit(await cloud.converge('--prune'), 6);
  expect(liveNames(cloud)).toContain('addresses/old');
});

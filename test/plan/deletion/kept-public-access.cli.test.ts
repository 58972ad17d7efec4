import { expect, it } from 'vitest';
import { type Cloud, expectExit } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { applySteps, openProjectWith, PROJECT } from '../../support/cloud/resources.ts';
import { applyOnly, remove, WAYS } from '../../support/scenes/removing.ts';
import * as yandex from '../../support/yandex-services/steps.ts';

const ROLE = 'roles/storage.objectViewer';
const site = google('site', 'storage.buckets.ensure', { project: 'acme-logs', name: 'acme-site', location: 'EU' });
const readers = (tool = {}, member = 'allUsers') =>
  google('readers', 'iam.bindings.ensure', { resource: 'gs://acme-site', role: ROLE, member }, tool);

const policy = async (cloud: Cloud) =>
  JSON.stringify(await cloud.outOfBand('GET', '/storage/v1/b/acme-site/iam', undefined, 'storage'));
const warningsIn = (said: string) =>
  JSON.parse(said).diagnostics.filter(({ code }: { code: string }) => code === 'STAYS_PUBLIC');
const stepIn = ({ hint }: { hint: string }) => JSON.parse(hint.slice(hint.indexOf('{')));

it.each(WAYS)("%s says that a kept bucket stays public, and the hint's step closes it", async (way) => {
  const cloud = await openProjectWith([site, readers()]);
  const warnings = warningsIn((await remove(cloud, way)).said);
  expect(warnings).toMatchObject([
    { detail: expect.stringContaining(`acme-site stays public: allUsers keeps ${ROLE}`) },
  ]);
  expect(await policy(cloud)).toContain('allUsers');
  const closed = await remove(cloud, 'prune', [stepIn(warnings[0])]);
  expect(await policy(cloud)).not.toContain('allUsers');
  expect(warningsIn(closed.said)).toEqual([]);
});

it('says that a protected grant must be released first', async () => {
  const cloud = await openProjectWith([site, readers({ protect: true })]);
  const [warning] = warningsIn((await remove(cloud, 'prune')).said);
  expect(warning.hint).toContain('first apply protect: false to the grant');
  await applySteps(cloud, [readers({ protect: false })], { prune: false });
  await applyOnly(cloud, stepIn(warning));
  expect(await policy(cloud)).not.toContain('allUsers');
});

it('closes a bucket whose grant the stack only found', async () => {
  const cloud = await openProjectWith([site]);
  const bindings = [{ role: ROLE, members: ['allUsers'] }];
  await cloud.outOfBand('PUT', '/storage/v1/b/acme-site/iam', { bindings }, 'storage');
  await applySteps(cloud, [site, readers()]);
  const [warning] = warningsIn((await remove(cloud, 'prune')).said);
  await applyOnly(cloud, stepIn(warning));
  expect(await policy(cloud)).not.toContain('allUsers');
});

it.each([
  ['is still declared', 1, readers(), [readers()]],
  ['goes', 0, readers({ protect: false }), []],
  ['is private', 0, readers({}, 'user:ann@acme.example'), []],
])('a kept bucket whose grant %s has %i warnings', async (_, count, grant, staying) => {
  const cloud = await openProjectWith([site, grant]);
  expect(warningsIn((await remove(cloud, 'prune', staying)).said)).toHaveLength(count);
});

it("names a public entry of a dataset's access list", async () => {
  const name = `${PROJECT}/datasets/sales`;
  const owner = { role: 'OWNER', specialGroup: 'projectOwners' };
  const dataset = (...access: object[]) =>
    google('sales', 'bigquery.datasets.ensure', { name, location: 'EU', access });
  const cloud = await openProjectWith([dataset(owner, { role: 'READER', specialGroup: 'allAuthenticatedUsers' })]);
  const warnings = warningsIn((await remove(cloud, 'destroy')).said);
  expect(warnings).toMatchObject([{ hint: expect.stringContaining('lacks allAuthenticatedUsers') }]);
  await applySteps(cloud, [dataset(owner)]);
  const live = await cloud.outOfBand('GET', `/bigquery/v2/${name}`, undefined, 'bigquery');
  expect(live).toMatchObject({ access: [owner] });
});

it('names the field that keeps a Yandex bucket public', async () => {
  const bucket = (public_read: boolean): yandex.Steps => ({ site: ['storage.bucket', { name: 'site', public_read }] });
  const cloud = await yandex.openServices(bucket(true));
  const warnings = async () => warningsIn((await cloud.run(['destroy', 'playbook.yaml', '--format', 'json'])).stdout);
  expect(await warnings()).toMatchObject([{ hint: expect.stringContaining('public_read') }]);
  yandex.declareServices(cloud, bucket(false));
  await yandex.settled(cloud);
  expect(await warnings()).toEqual([]);
});

it("the hint's step removes a public Yandex grant", async () => {
  const cloud = await yandex.openServices({
    secret: ['lockbox.secret', { name: 'app' }],
    all: ['iam.grant', { role: 'lockbox.viewer', subject: 'system:allUsers', lockbox_dependency: 'secret' }],
  });
  const [warning] = warningsIn((await cloud.run(['destroy', 'playbook.yaml', '--format', 'json'])).stdout);
  yandex.declareServices(cloud, {}, { workflow: [stepIn(warning)] });
  // The secret is protected, so its prune is held.
  expectExit(await cloud.converge(), 2);
  expect(yandex.census(cloud)).not.toHaveProperty('grants');
});

import { expect, test } from 'vitest';
import { BARE } from '../../providers/yandex/support/postgresql.ts';
import { stepAt } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { openProjectWith } from '../../support/cloud/resources.ts';
import { declareServices, edited, openServices, type Steps, stored } from '../../support/yandex-services/steps.ts';

const bucket = (name: string, keys = {}) =>
  google(name, 'storage.buckets.ensure', { name: `acme-${name}`, location: 'EU' }, { project: 'acme-logs', ...keys });

test('a held destroy has each of 20 buckets once in its table and once in its block, and does not say that they go with their data', async () => {
  const cloud = await openProjectWith(Array.from({ length: 20 }, (_, index) => bucket(`store${index}`)));
  const { stdout } = await cloud.run(['destroy', 'playbook.yaml']);
  for (const part of stdout.split('\nPlan:')) expect(part.match(/acme-store\d+/g)).toHaveLength(20);
  expect(stdout.split('\n').length).toBeLessThan(55);
  expect(stdout).toContain('# Deletes the Cloud Storage bucket, if it is empty.');
  expect(stdout).not.toContain('its data');
});

test("a skipped step's bucket is advised an entry, and no earlier apply", async () => {
  const cloud = await openProjectWith([bucket('logs'), bucket('media')]);
  cloud.declare([bucket('logs'), { ...bucket('media'), when: false }]);
  expect((await cloud.plan()).stdout).toContain('once you list it under unprotect');
});

test('infra/postgres is advised its live version, and only the edit that is still missing', async () => {
  const place = { project: 'acme-logs', region: 'europe-west1' };
  const steps = (version: number) => [
    { step: 'network', use: 'infra/network', with: place },
    { step: 'db', use: 'infra/postgres', protect: false, with: { ...place, version } },
  ];
  const cloud = await openProjectWith(steps(17));
  const { stdout } = await cloud.run(['destroy', 'playbook.yaml']);
  expect(stdout.split('\nPlan:')[1]).toContain('write deletion_protection: false under with in the step db');
  expect(stdout).not.toContain('protect: false');
  cloud.declare(steps(16));
  expect((await cloud.plan()).stdout).toContain('"Keep the live value: write version: 17 under with in the step db.');
});

test("an edit without effect is not advised to change a shipped module's create_only", async () => {
  const place = { project: 'acme-logs', region: 'europe-west1' };
  const steps = (region: string) => [
    { step: 'network', use: 'infra/network', with: place },
    { step: 'db', use: 'infra/postgres', with: { ...place, region } },
  ];
  const cloud = await openProjectWith(steps(place.region));
  cloud.declare(steps('europe-west4'));
  const { stdout } = await cloud.plan();
  expect(stdout).toContain('EDIT_NOT_SENT');
  expect(stdout).not.toContain('out of create_only');
});

test("the prune of a guarded cluster's user is advised to turn the guard on again", async () => {
  const guarded = edited(BARE, { pg: { deletion_protection: true } });
  const cloud = await openServices(guarded);
  const { owner: _owner, ...rest } = guarded;
  declareServices(cloud, rest);
  const text = (await cloud.run(['plan', 'playbook.yaml', '--prune'])).stdout.replaceAll(/\s+/g, ' ');
  expect(text).toContain(
    'turn deletion_protection off in the step pg, and apply that first. Turn the protection back on',
  );
});

test("a cluster's successor is not advised to take the users of the old one", async () => {
  const [kind = '', input = {}] = BARE['pg'] ?? [];
  const withCluster = (more: object, keys = {}): Steps => ({ ...BARE, pg: [kind, { ...input, ...more }, keys] });
  const cloud = await openServices(withCluster({ environment: 'production' }));
  declareServices(cloud, withCluster({ environment: 'prestable' }));
  const hint = stepAt((await cloud.plan()).plan, 'pg')
    .diagnostics.map((one) => one.hint)
    .join(' ');
  expect(hint).toContain('To create the new resource first');
  expect(hint).not.toMatch(/replace.*owner/);
  declareServices(cloud, withCluster({ environment: 'prestable', name: 'next' }, { logical_id: 'next' }));
  await cloud.converge('--prune');
  const old = stored(cloud, 'managed-postgresql cluster').find(({ row }) => row['name'] === 'pg');
  expect(old?.parts['user']).toContainEqual(expect.objectContaining({ name: 'app' }));
});

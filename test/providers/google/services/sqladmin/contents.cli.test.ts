import { describe, expect, it } from 'vitest';
import type { Cloud } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { openProjectWith, PROJECT } from '../../../../support/cloud/resources.ts';
import { respond } from '../../../../support/cloud/responses.ts';
import { database, FREE, SQL } from '../../../../support/scenes/locked-database.ts';
import { pruneTo } from '../../support/edits.ts';

const settings = { tier: 'db-f1-micro', finalBackupConfig: { enabled: true, retentionDays: 90 } };
const INSTANCE = google(
  'main',
  'sqladmin.instances.ensure',
  { name: SQL, databaseVersion: 'MYSQL_8_0', settings },
  FREE,
);
const USER = google('app', 'sqladmin.instances.users.ensure', {
  name: `${SQL}/users/app`,
  password: "{{ 'correct-horse-9' | secret }}",
});
const DELETE_USER = google('app', 'sqladmin.instances.users.delete', { name: `${SQL}/users/app` });
const DELETE_INSTANCE = google('main', 'sqladmin.instances.delete', { name: SQL });
const TOPIC = google('events', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/events` });
const ALL = [TOPIC, INSTANCE, database(FREE), USER];

const sqlDeletes = ({ writes }: Cloud) => writes.filter((write) => /^DELETE .*\/instances\//.test(write));
const ONLY_INSTANCE = [expect.stringMatching(/\/instances\/main$/)];

describe.each([
  ['destroy', ALL, 'destroy playbook.yaml --exclude events', 'deleted'],
  ['a prune', [TOPIC], 'apply playbook.yaml --prune', 'deleted'],
  ['delete steps', [TOPIC, DELETE_INSTANCE, database({}, 'delete'), DELETE_USER], 'apply playbook.yaml', 'deleted'],
  ['a delete step and a prune', [TOPIC, DELETE_INSTANCE], 'apply playbook.yaml --prune', 'absent'],
])('an instance, its database and its user in %s', (_, steps, line, outcome) => {
  async function deleted(cloud: Cloud) {
    cloud.declare(steps);
    const report = await cloud.report(`${line} --confirm ${await cloud.digestOf(line)}`);
    expect(sqlDeletes(cloud)).toEqual(ONLY_INSTANCE);
    const stepOf = (end: string) => report.steps.find(({ urn }: { urn: string | null }) => urn?.endsWith(SQL + end));
    return ['', '/databases/orders', '/users/app'].map(stepOf);
  }

  it("go in one request, so that the instance's own final backup has them", async () => {
    const cloud = await openProjectWith(ALL);
    expect(await deleted(cloud)).toMatchObject([{ outcome: 'deleted' }, { outcome }, { outcome }]);
    const response = await fetch(`${cloud.emulator.url}/v1/${PROJECT}/backups`, {
      headers: { authorization: 'Bearer ann', 'x-forwarded-host': 'sqladmin.googleapis.com' },
    });
    const [backup] = Object.values((await response.json()) as object).flat();
    expect(backup).toMatchObject({ type: 'FINAL', instance: 'main' });
    expect(Math.round((Date.parse(backup.expiryTime) - Date.now()) / 86_400_000)).toBe(90);
    cloud.declare([TOPIC]);
    expect((await cloud.report('orphans playbook.yaml')).orphans).toEqual([]);
  });

  it('all stay if Google refuses, and the report says that the user keeps its access', async () => {
    const cloud = await openProjectWith(ALL);
    respond(cloud, '/instances/main(?!/)', 400, { error: { code: 400, message: 'No.' } }, 'DELETE');
    const ended = await deleted(cloud);
    expect(ended).toMatchObject([{ outcome: 'failed' }, { outcome: 'blocked' }, { outcome: 'blocked' }]);
    const keeping = ended.filter((step: object) => JSON.stringify(step).includes('keeps its access'));
    expect(keeping).toMatchObject([{ urn: expect.stringContaining('/users/app') }]);
  });
});

it('a database and a user that are pruned without their instance are deleted', async () => {
  const cloud = await openProjectWith(ALL);
  await pruneTo(cloud, [TOPIC, INSTANCE]);
  expect(sqlDeletes(cloud)).toEqual([expect.stringMatching(/\/databases\/orders$/), expect.stringMatching(/\/users$/)]);
});

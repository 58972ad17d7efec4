import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { actionNamed } from '../../src/providers/google/actions.ts';
import type { WriteOperation } from '../../src/providers/write-records.ts';
import { YcWrite } from '../../src/providers/yandex/writes/write.ts';
import { codesOf, expectExit, stepAt } from '../support/cloud/google.ts';
import { beforeRotation, expectSettled, keyInSecret, liveKeys, storedKey } from '../support/cloud/keys.ts';
import { google } from '../support/cloud/playbooks.ts';
import { destroyAll, openProjectWith, PROJECT } from '../support/cloud/resources.ts';
import { openYcCloudInside, outcomes } from '../support/cloud/yandex.ts';
import {
  changes,
  declareServices,
  destroy,
  EVERYTHING,
  edited,
  only,
  openServices,
  type Steps,
  settled,
} from '../support/yandex-services/steps.ts';

const SUCCESS = { kind: 'done', id: null, resource: null, warnings: [] } as const;

/** Gives a Google kind a bug: it reports these writes as done, and sends nothing. Returns the function that mends it. */
function skipOnGoogle(action: string, isSkipped: (operation: WriteOperation) => boolean = () => true): () => void {
  const kind = Object(actionNamed(`google.${action}.ensure`)?.resource);
  const { write } = kind;
  const spy = vi
    .spyOn(kind, 'write')
    .mockImplementation((operation: unknown, writing: unknown) =>
      isSkipped(operation as WriteOperation) ? Promise.resolve(SUCCESS) : write(operation, writing),
    );
  onTestFinished(() => spy.mockRestore());
  return () => spy.mockRestore();
}

/** The same for all of Yandex's kinds. */
function skipOnYandex(isSkipped: (operation: YcWrite['operation']) => boolean): () => void {
  const { run } = YcWrite.prototype;
  const spy = vi.spyOn(YcWrite.prototype, 'run').mockImplementation(function (this: YcWrite, work) {
    return isSkipped(this.operation) ? Promise.resolve(SUCCESS) : run.call(this, work);
  });
  onTestFinished(() => spy.mockRestore());
  return () => spy.mockRestore();
}

const topic = (labels: object) => google('topic', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/orders`, labels });

describe('on Google', () => {
  it('an update that sends nothing fails, and the same digest then sends it', async () => {
    const cloud = await openProjectWith([topic({ team: 'a' })]);
    cloud.declare([topic({ team: 'b' })]);
    const mend = skipOnGoogle('pubsub.topics');
    const { digest } = (await cloud.plan()).plan;
    const applied = await cloud.apply(digest);
    expectExit(applied, 6);
    expect(codesOf(stepAt(applied.report, 'topic').diagnostics)).toEqual(['WRITE_NOT_SENT']);
    mend();
    expectExit(await cloud.apply(digest), 0);
    expect(cloud.writes).toEqual([`PATCH /v1/${PROJECT}/topics/orders`]);
  });

  it('a destroy that sends nothing fails, and the stack keeps the resource', async () => {
    const cloud = await openProjectWith([topic({})]);
    const mend = skipOnGoogle('pubsub.topics');
    expectExit(await destroyAll(cloud), 6);
    mend();
    expectExit(await destroyAll(cloud), 0);
    expect(cloud.writes).toEqual([`DELETE /v1/${PROJECT}/topics/orders`]);
  });

  it("the old key stays if its user's update sends nothing", async () => {
    const user = topic({ version: 'v{{ steps.version.resource.name | basename }}' });
    const cloud = await openProjectWith([...storedKey(1), user]);
    const old = keyInSecret(cloud);
    cloud.declare([...storedKey(2), user]);
    const mend = skipOnGoogle('pubsub.topics');
    const { report } = await cloud.converge();
    expect(codesOf(stepAt(report, 'key').diagnostics)).toContain('KEY_STAYS');
    expect(liveKeys(cloud)).toEqual([old, keyInSecret(cloud)]);
    mend();
    await cloud.applied();
    await expectSettled(cloud);
  });

  it('a rotation fails if it sends no delete of the old key, and the next apply makes no further key', async () => {
    const { cloud, old } = await beforeRotation();
    const mend = skipOnGoogle('iam.serviceAccounts.keys', ({ afterIssue }) => afterIssue?.deletes.length === 1);
    const { report } = await cloud.converge();
    expect(codesOf(stepAt(report, 'key').diagnostics)).toEqual(
      expect.arrayContaining(['WRITE_NOT_SENT', 'PARTLY_DONE']),
    );
    const made = keyInSecret(cloud);
    expect(liveKeys(cloud)).toEqual([old, made]);
    mend();
    await cloud.applied();
    expect(liveKeys(cloud)).toEqual([made]);
  });

  it('a rotation succeeds if somebody has deleted the old key meanwhile', async () => {
    const { cloud, old } = await beforeRotation();
    const { resources } = cloud.state;
    const name = Object.keys(resources).find((one) => one.endsWith(`/keys/${old}`));
    const kind = Object(actionNamed('google.iam.serviceAccounts.keys.ensure')?.resource);
    const { write } = kind;
    const spy = vi.spyOn(kind, 'write').mockImplementation(async (operation: unknown, writing: unknown) => {
      if ((operation as WriteOperation).afterIssue?.deletes.length === 1)
        await cloud.outOfBand('DELETE', `/v1/${name?.slice(name.indexOf('projects/'))}`, undefined, 'iam');
      return write(operation, writing);
    });
    onTestFinished(() => spy.mockRestore());
    await cloud.applied();
    expect(cloud.writes).toEqual([]);
    await expectSettled(cloud);
  });

  it('the report gives an update that was not needed one line, and no warning', async () => {
    const bucket = google('bucket', 'storage.buckets.ensure', {
      project: 'acme-logs',
      name: 'acme-code',
      location: 'EU',
    });
    const file = (content: string) =>
      google('file', 'storage.buckets.objects.ensure', { bucket: 'acme-code', name: 'a.txt', content });
    const follower = topic({ size: 'n{{ steps.file.resource.size }}' });
    const cloud = await openProjectWith([bucket, file('one'), follower]);
    cloud.declare([bucket, file('two'), follower]);
    const { digest } = (await cloud.plan()).plan;
    const applied = await cloud.run(['apply', 'playbook.yaml', '--confirm', String(digest)]);
    expectExit(applied, 0);
    expect(applied.stdout.split('\n').filter((line) => line.includes('topic'))).toEqual([
      'topic: No write was needed: the plan did not know labels, which turned out unchanged.',
    ]);
    expect(applied.stdout + applied.stderr).not.toMatch(/warning/i);
  });

  it('an upload is not needed if a colleague has just uploaded the same content', async () => {
    const bucket = google('bucket', 'storage.buckets.ensure', {
      project: 'acme-logs',
      name: 'acme-code',
      location: 'EU',
    });
    const file = (content: string) =>
      google('file', 'storage.buckets.objects.ensure', { bucket: 'acme-code', name: 'a.txt', content });
    const cloud = await openProjectWith([bucket, file('1')]);
    const old = await cloud.outOfBand('GET', '/storage/v1/b/acme-code/o/a.txt');
    cloud.declare([bucket, file('2')]);
    const { digest } = (await cloud.plan()).plan;
    await cloud.outOfBand('POST', '/upload/storage/v1/b/acme-code/o?uploadType=media&name=a.txt', 2);
    // The apply's own plan comes before the upload.
    cloud.emulator.addFault({
      method: 'GET',
      path: '/o/a.txt',
      nth: 1,
      action: { kind: 'respond', status: 200, body: old },
    });
    const applied = await cloud.apply(digest);
    expectExit(applied, 0);
    expect([codesOf(stepAt(applied.report, 'file').diagnostics), cloud.writes]).toEqual([['NO_WRITE_NEEDED'], []]);
  });

  it("a bucket's update costs one read beside those of its plan and its confirmation", async () => {
    const bucket = (team: string) =>
      google('bucket', 'storage.buckets.ensure', {
        project: 'acme-logs',
        name: 'acme-code',
        location: 'EU',
        labels: { team },
      });
    const cloud = await openProjectWith([bucket('a')]);
    cloud.declare([bucket('b')]);
    const { digest } = (await cloud.plan()).plan;
    const ofPlan = cloud.requests.length;
    cloud.resetRequests();
    expectExit(await cloud.apply(digest), 0);
    expect(cloud.requests.slice(ofPlan).map((one) => one.split(' ')[0])).toEqual(['GET', 'PATCH', 'GET']);
  });
});

describe('on Yandex Cloud', () => {
  const NETWORK = only(EVERYTHING, 'net');

  it('an update that sends nothing fails, and is planned again', async () => {
    const cloud = await openServices(NETWORK);
    declareServices(cloud, edited(NETWORK, { net: { description: 'new' } }));
    skipOnYandex(() => true);
    const applied = await cloud.converge();
    expectExit(applied, 6);
    expect(codesOf(stepAt(applied.report, 'net').diagnostics)).toEqual(['WRITE_NOT_SENT']);
    expect(await changes(cloud)).toEqual({ net: 'update' });
  });

  it('a destroy that sends nothing fails, and the stack keeps the resource', async () => {
    const cloud = await openServices(NETWORK);
    const mend = skipOnYandex(() => true);
    expectExit(await destroy(cloud), 6);
    mend();
    expectExit(await destroy(cloud), 0);
    expect(cloud.writes).toEqual(['vpc network delete']);
  });

  it('a rollback that sends nothing undoes nothing, and the stack keeps the resources', async () => {
    const cloud = await openYcCloudInside();
    cloud.fake.addFaults({ match: 'vpc security-group create', action: { kind: 'fail', failure: 'unknown_flag' } });
    const mend = skipOnYandex(({ isRollback }) => isRollback === true);
    const applied = await cloud.converge();
    expect(Object.values(outcomes(applied))).not.toContain('rolled_back');
    expect(applied.stdout).toContain('no request was sent');
    mend();
    cloud.fake.clearFaults();
    expect(await changes(cloud)).not.toHaveProperty('network');
  });

  it('a rotation fails if it sends no delete of the old key', async () => {
    const steps = (revision: number): Steps => ({
      ...only(EVERYTHING, 'account'),
      secret: ['lockbox.secret', { name: 'app' }],
      key: ['iam.access_key', { service_account_dependency: 'account', lockbox_dependency: 'secret' }, { revision }],
      user: ['vpc.network', { name: 'user', description: '{{ steps.key.resource.id }}' }],
    });
    const cloud = await openServices(steps(1));
    declareServices(cloud, steps(2));
    const mend = skipOnYandex(({ afterIssue }) => afterIssue !== undefined);
    const { report } = await cloud.converge();
    expect(codesOf(stepAt(report, 'key').diagnostics)).toContain('WRITE_NOT_SENT');
    mend();
    cloud.resetRequests();
    await settled(cloud);
    expect(cloud.writes.filter((words) => !words.includes('list'))).toEqual(['iam access-key delete']);
  });
});

import { describe, expect, it } from 'vitest';
import { type Cloud, codesOf, expectExit, stepAt } from '../support/cloud/google.ts';
import {
  beforeRotation,
  expectSettled,
  KEYS,
  keyInSecret,
  liveKeys,
  refuse,
  storedKey,
} from '../support/cloud/keys.ts';
import { openProject } from '../support/cloud/resources.ts';

const writesOf = ({ writes }: Cloud) => writes.map((write) => write.replace(/ .*(\/\w*[kK]eys|:addVersion).*/, ' $1'));

/** Each read says that the account's keys are gone. */
function hideKeys(cloud: Cloud): void {
  const body = { error: { code: 404, status: 'NOT_FOUND', message: 'no such key' } };
  cloud.emulator.addFault({ method: 'GET', path: '/keys/', action: { kind: 'respond', status: 404, body } });
  cloud.emulator.addFault({ method: 'GET', path: '/keys(\\?|$)', action: { kind: 'respond', status: 200, body: {} } });
}

describe('a new key', () => {
  it('is not made if its secret could not be created', async () => {
    const cloud = await openProject();
    cloud.declare(storedKey(1));
    refuse(cloud, 'POST', '/secrets', 403);
    expect(stepAt((await cloud.converge()).report, 'key').outcome).toBe('blocked');
    expect(cloud.writes).not.toContain(`POST /v1/${KEYS}`);
    expect(liveKeys(cloud)).toEqual([]);
  });
});

describe('a new revision', () => {
  it('makes a key, stores it, and then deletes the old one, as the plan shows', async () => {
    const { cloud, old } = await beforeRotation();
    const { plan } = await cloud.plan();
    expect(stepAt(plan, 'key').diagnostics).toMatchObject([{ code: 'KEY_GOES', detail: expect.stringContaining(old) }]);
    expectExit(await cloud.apply(plan.digest), 0);
    expect(writesOf(cloud)).toEqual(['POST /keys', 'POST :addVersion', 'DELETE /keys']);
    expect(keyInSecret(cloud)).not.toBe(old);
    await expectSettled(cloud);
    expectExit(await cloud.run(['drift', 'playbook.yaml', '--strict']), 0);
  });

  it('keeps the old key and deletes the new one if Secret Manager refuses, and resumes under its digest', async () => {
    const { cloud, old } = await beforeRotation();
    const { plan } = await cloud.plan();
    refuse(cloud, 'POST', ':addVersion', 403);
    const { report } = await cloud.apply(plan.digest);
    expect(stepAt(report, 'key').outcome).toBe('failed');
    expect(codesOf(stepAt(report, 'key').diagnostics)).toContain('KEY_UNUSED');
    expect(liveKeys(cloud)).toEqual([old]);
    cloud.emulator.clearFaults();
    expectExit(await cloud.apply(plan.digest), 0);
    await expectSettled(cloud);
  });

  it('needs a new review to delete the key of a create whose response was lost', async () => {
    const { cloud } = await beforeRotation();
    const { digest } = (await cloud.plan()).plan;
    cloud.emulator.addFault({ method: 'POST', path: '/keys', nth: 1, action: { kind: 'resetAfter' } });
    await cloud.apply(digest);
    cloud.resetRequests();
    expectExit(await cloud.run(['apply', 'playbook.yaml', '--confirm', String(digest)]), 5);
    expect(cloud.writes).toEqual([]);
  });

  it('sends the version again after a passing fault', async () => {
    const { cloud } = await beforeRotation();
    cloud.emulator.addFault({ path: ':addVersion', nth: 1, action: { kind: 'reset' } });
    await cloud.applied();
    await expectSettled(cloud);
  });

  it('keeps both keys while nothing shows whether the version was added', async () => {
    const { cloud, old } = await beforeRotation();
    const { plan } = await cloud.plan();
    refuse(cloud, 'POST', ':addVersion', 503);
    await cloud.apply(plan.digest);
    expect(liveKeys(cloud)).toHaveLength(2);
    expect(liveKeys(cloud)).toContain(old);
    cloud.emulator.clearFaults();
    expectExit(await cloud.apply(plan.digest), 0);
    await expectSettled(cloud);
  });

  it('sends a version only a few times while its outcome stays unknown', async () => {
    const { cloud, old } = await beforeRotation();
    cloud.emulator.addFault({ path: ':addVersion', times: 6, action: { kind: 'reset' } });
    await cloud.converge();
    expect(writesOf(cloud)).toEqual(['POST /keys', ...Array(3).fill('POST :addVersion')]);
    expect(liveKeys(cloud)).toContain(old);
  });

  it("keeps the old key if the create's response lacks the new one's secret", async () => {
    const { cloud, old } = await beforeRotation();
    const body = { name: `${KEYS}/0123abcd`, keyAlgorithm: 'KEY_ALG_RSA_2048' };
    cloud.emulator.addFault({ method: 'POST', path: '/keys$', action: { kind: 'respond', status: 200, body } });
    const step = stepAt((await cloud.converge()).report, 'key');
    expect(liveKeys(cloud)).toEqual([old]);
    expect(step).toMatchObject({
      outcome: 'failed',
      diagnostics: expect.arrayContaining([
        expect.objectContaining({ detail: expect.stringContaining('lacks its secret') }),
      ]),
    });
  });

  it('only deletes the old key in the next apply, if that delete has failed, and makes no key again', async () => {
    const { cloud } = await beforeRotation();
    const { plan } = await cloud.plan();
    refuse(cloud, 'DELETE', '/keys/', 403);
    expect(codesOf(stepAt((await cloud.apply(plan.digest)).report, 'key').diagnostics)).toContain('PARTLY_DONE');
    cloud.emulator.clearFaults();
    cloud.resetRequests();
    hideKeys(cloud);
    expectExit(await cloud.run(['apply', 'playbook.yaml', '--confirm', String(plan.digest)]), 5);
    cloud.emulator.clearFaults();
    expectExit(await cloud.apply(plan.digest), 0);
    expect(writesOf(cloud)).toEqual(['DELETE /keys']);
    await expectSettled(cloud);
  });
});

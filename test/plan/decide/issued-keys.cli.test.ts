import { describe, expect, it } from 'vitest';
import { stepAt } from '../../support/cloud/google.ts';
import {
  account,
  key,
  keyInSecret,
  liveKeys,
  refusalOf,
  secret,
  storedKey,
  strangersKey,
  version,
  withStoredKey,
} from '../../support/cloud/keys.ts';
import { applySteps, openProject } from '../../support/cloud/resources.ts';

describe('a new key', () => {
  it.each([
    ['is not targeted', version(), ['--target', 'key']],
    ['is excluded', version(), ['--exclude', 'secret']],
    ['only reports', version(undefined, { reconcile: 'report' }), []],
    ['runs dry', version(undefined, { dry_run: true }), []],
  ])('is refused if its version step %s', async (_, step, flags) => {
    const cloud = await openProject();
    cloud.declare([account, secret, key(1), step]);
    expect(await refusalOf(cloud, 'key', ...flags)).toMatchObject({ code: 'KEY_NOT_STORED' });
  });

  it('is refused by exec', async () => {
    const cloud = await openProject();
    cloud.write({ steps: storedKey(1), defaults: { dry_run: false } });
    expect((await cloud.exec()).stdout).toContain('exec runs one step at a time');
    expect(liveKeys(cloud)).toEqual([]);
  });
});

describe('a key that exists', () => {
  it('stays as it is without a version step, and then takes no new revision', async () => {
    const cloud = await withStoredKey();
    cloud.declare([account, key(1)]);
    expect(stepAt((await cloud.plan()).plan, 'key').change).toBe('none');
    cloud.declare([account, key(2)]);
    expect(await refusalOf(cloud, 'key')).toMatchObject({ code: 'KEY_NOT_STORED' });
  });

  it("can't be stored again, and is not replaced", async () => {
    const cloud = await withStoredKey();
    expect((await refusalOf(cloud, 'key', '--replace', 'key'))?.hint).toContain('"revision"');
    cloud.declare([account, secret, key(1), version(undefined, { revision: 2 })]);
    expect((await refusalOf(cloud, 'version'))?.hint).toBe('Change the "revision" of key to make a new key.');
  });

  it('is not deleted by a new revision if it was only found, until the hint is followed', async () => {
    const cloud = await openProject();
    await applySteps(cloud, [account]);
    await strangersKey(cloud);
    await applySteps(cloud, [account, key(1)]);
    cloud.declare(storedKey(2));
    const refusal = await refusalOf(cloud, 'key');
    expect(refusal).toMatchObject({ code: 'NOT_OURS' });

    for (const [, line = ''] of refusal?.hint?.matchAll(/infra ([^`]*)/g) ?? []) {
      const argv = [...line.split(' '), '--format', 'json'];
      await cloud.run([...argv, '--confirm', JSON.parse((await cloud.run(argv)).stdout).digest]);
    }
    await cloud.applied();
  });

  it('of another stack is rotated after the command that the hint names', async () => {
    const cloud = await openProject();
    cloud.letStacksShare();
    cloud.write({ steps: storedKey(1), defaults: { stack: 'prod' } });
    await cloud.applied();
    const old = keyInSecret(cloud);
    cloud.write({ steps: storedKey(2), defaults: { stack: 'dev' } });
    const [, line = ''] = /infra (.*)/.exec((await refusalOf(cloud, 'key'))?.hint ?? '') ?? [];
    expect(line).toMatch(/^adopt .*--include-found --target key --take-over prod/);
    const argv = [...line.split(' '), '--format', 'json'];
    await cloud.run([...argv, '--confirm', JSON.parse((await cloud.run(argv)).stdout).digest]);
    await cloud.applied();
    expect(keyInSecret(cloud)).not.toBe(old);
  });
});

import { describe, expect, test } from 'vitest';
import { changesSince, omissionsOf } from '../../../../src/core/changes/baseline.ts';
import { encodeRow } from '../../../../src/eventlog/rows/encode.ts';
import { yandexCatalogue } from '../../../../src/providers/yandex/catalogue.ts';
import { undeclaredOf } from '../../../../src/providers/yandex/read/compare.ts';
import { copying } from '../../../support/cloud/shared-set-up.ts';
import type { YcCloud } from '../../../support/cloud/yandex.ts';
import {
  changes,
  declareServices,
  edited,
  MACHINE,
  only,
  openServices,
  settled,
} from '../../../support/yandex-services/steps.ts';
import { adopt, DENIED, reportWithText, undeclared } from '../support/reports.ts';

const CANARY = 'canary-of-the-metadata';

describe("a machine's metadata", () => {
  const steps = only(MACHINE, 'net', 'gateway', 'routes', 'sub', 'account', 'boot', 'data', 'machine');
  const standing = copying(() => openServices(steps));
  const tamper = (cloud: YcCloud) =>
    cloud.fake.change(({ resources }) => {
      for (const { metadata } of Object.values(resources.instance))
        Object.assign(metadata, {
          'ssh-keys': `${metadata['ssh-keys']}\neve:${CANARY}`,
          'serial-port-enable': '1',
          token: CANARY,
        });
    });

  test('drift shows a change without any value, and only adopt accepts it', async () => {
    const cloud = await standing();
    await changes(cloud);
    expect(cloud.commands).not.toContain('compute instance get');
    tamper(cloud);
    declareServices(cloud, edited(steps, { machine: { description: 'Web' } }));
    await cloud.applied();
    const drift = await reportWithText(cloud, 'drift');
    expect(drift.code).toBe(2);
    expect(await undeclared(cloud)).toMatchObject([
      { path: 'metadata.ssh-keys', before: 1, actual: 2, danger: 'public-access' },
      { path: 'metadata.serial-port-enable', before: false, actual: true, danger: 'public-access' },
      { path: 'metadata.token', danger: null },
    ]);
    await adopt(cloud);
    declareServices(cloud, edited(steps, { machine: { description: 'Shop' } }));
    await settled(cloud);
    expect(await undeclared(cloud)).toEqual([]);
    expect(drift.stdout + cloud.readText('.infra/eventlog.jsonl')).not.toContain(CANARY);
  });

  test('an added key has its fingerprint, and is news until a report knows it', async () => {
    const cloud = await standing();
    const setKeys = (edit: (keys: string) => string) =>
      cloud.fake.change(({ resources }) => {
        for (const { metadata } of Object.values(resources.instance))
          Object.assign(metadata, { 'ssh-keys': edit(metadata['ssh-keys'] ?? '') });
      });
    const night = async (...flags: string[]) => (await cloud.drift('--out', 'old.json', ...flags)).code;
    const key = 'AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkVzrm0SdG6UOoqKLsabgH5C9okWi0dh2l9GKJl';
    expect(await night()).toBe(0);
    setKeys((keys) => `${keys}\neve:ssh-ed25519 ${key}`);
    expect(await undeclared(cloud)).toMatchObject([
      { added_keys: ['SHA256:+DiY3wvvV6TuJJhbpZisF/zLDA0zPMSvHdkr4UvCOqU'] },
    ]);
    expect([await night('--known', 'old.json'), await night('--known', 'old.json')]).toEqual([2, 0]);
    cloud.fake.addFaults({ match: 'compute instance get', action: DENIED, times: 1 });
    // The report of the failed read lacks the key, so the next one tells of it again.
    expect([await night('--known', 'old.json'), await night('--known', 'old.json')]).toEqual([0, 2]);
    setKeys((keys) => keys.replace(key, 'BBBB'));
    expect(await night('--known', 'old.json')).toBe(2);
    setKeys(() => `eve:ssh-ed25519 ${key}`);
    declareServices(cloud, edited(steps, { machine: { description: 'Web' } }));
    await cloud.applied();
    expect(await undeclared(cloud)).toMatchObject([{ before: 1, actual: 1, danger: 'public-access' }]);
    await adopt(cloud);
    expect(await night('--strict')).toBe(0);
  });

  test('adopt --baseline records the keys of which a baseline has only the number', async () => {
    const cloud = await standing();
    const log = cloud.readText('.infra/eventlog.jsonl');
    const rows = log
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line, (key, value) => (key.startsWith('@keys.') ? undefined : value)));
    const [last, row] = [rows.at(-1), rows.findLast((one) => one.provider_fact?.resource_type === 'instance')];
    const place = { sequence: last.global_sequence + 1, prev: last.hash, recordedAt: last.recorded_at };
    cloud.writeText('.infra/eventlog.jsonl', log + encodeRow(row, row, place).line);
    expect((await reportWithText(cloud, 'drift')).stdout).toContain('unrecorded_keys');
    await adopt(cloud, '--baseline');
    expect((await reportWithText(cloud, 'drift')).stdout).not.toContain('unrecorded_keys');
    cloud.fake.change(({ resources }) => {
      for (const { metadata } of Object.values(resources.instance))
        Object.assign(metadata, { 'ssh-keys': 'eve:ssh-ed25519 BBBB' });
    });
    expect(await undeclared(cloud)).toMatchObject([{ before: 1, actual: 1, danger: 'public-access' }]);
  });

  test('a found machine has its live metadata as the baseline, and a failed read is a gap', async () => {
    const cloud = await standing();
    tamper(cloud);
    cloud.writeText('.infra/eventlog.jsonl', '');
    await cloud.applied();
    expect(await reportWithText(cloud, 'drift --strict')).toMatchObject({
      code: 0,
      not_checked: [
        { reason: 'undeclared_values', count: 1 },
        { reason: 'assigned_values', count: 1 },
        { reason: 'grants' },
      ],
    });
    cloud.fake.addFaults({ match: 'compute instance get', action: DENIED });
    expect(await reportWithText(cloud, 'drift --strict')).toMatchObject({
      code: 0,
      not_checked: [
        { reason: 'assigned_values', count: 1 },
        { reason: 'unread_metadata', count: 1 },
        { reason: 'grants' },
      ],
      diagnostics: [{ code: 'METADATA_UNCHECKED' }],
    });
  });
});

test('a baseline with only the number of SSH keys is compared by that, and says so', () => {
  const withKeys = (...keys: string[]) =>
    undeclaredOf({ kind: 'instance', fields: {}, labels: {}, metadata: { 'ssh-keys': keys } })({});
  const [one, path] = [withKeys('SHA256:a'), 'metadata.ssh-keys'];
  const baseline = { [path]: 1 };
  const judge = { catalogue: yandexCatalogue, resourceType: 'instance' };
  expect(changesSince(baseline, one, judge)).toEqual([]);
  expect(omissionsOf(baseline, one)).toContainEqual({ reason: 'unrecorded_keys', path });
  expect(changesSince(baseline, withKeys('SHA256:a', 'SHA256:b'), judge)).toMatchObject([
    { before: 1, actual: 2, danger: 'public-access' },
  ]);
});

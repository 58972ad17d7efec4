import { describe, expect, test } from 'vitest';
import { copying } from '../../support/cloud/shared-set-up.ts';
import type { YcCloud } from '../../support/cloud/yandex.ts';
import {
  changes,
  declareServices,
  edited,
  MACHINE,
  only,
  openServices,
  settled,
} from '../../support/yandex-services/steps.ts';
import { adopt, DENIED, reportWithText, undeclared } from './support/reports.ts';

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

  test('a found machine has its live metadata as the baseline, and a failed read is a gap', async () => {
    const cloud = await standing();
    tamper(cloud);
    cloud.writeText('.infra/eventlog.jsonl', '');
    await cloud.applied();
    expect(await reportWithText(cloud, 'drift --strict')).toMatchObject({
      code: 0,
      not_checked: [
        { reason: 'undeclared_values', count: 2 },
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

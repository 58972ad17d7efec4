import { expect, test } from 'vitest';
import { objectOf } from '../../../../src/core/values/value.ts';
import { objectsAt } from '../../../../src/providers/yandex/inputs/fields.ts';
import { flat } from '../../../support/cloud/responses.ts';
import { driftOfLog, inConsole, NETWORK, planned } from '../../../support/yandex-services/documented.ts';
import {
  declareServices,
  EVERYTHING,
  edited,
  only,
  openServices,
  openYcWithKnobs,
  settled,
} from '../../../support/yandex-services/steps.ts';
import { FAST } from '../support/services.ts';

test("a health check's timeout must be shorter than its declared, live or default interval", async () => {
  const checking = (options: object) =>
    edited(
      { ...NETWORK, ...only(EVERYTHING, 'targets', 'balancer') },
      { balancer: { target_groups: [{ target_group_dependency: 'targets', health_check_port: 80, ...options }] } },
    );
  const cloud = await openYcWithKnobs(FAST);
  const outcome = (options: object, ...flags: readonly string[]) => {
    declareServices(cloud, checking(options));
    return planned(cloud, 'balancer', ...flags);
  };
  expect(await outcome({ health_check_timeout_seconds: 2 })).toMatch(/^blocked.*an interval of 2s/s);
  expect(await outcome({ health_check_interval_seconds: 9 })).toBe('create');
  await cloud.applied();
  expect(await outcome({ health_check_timeout_seconds: 8 }, '--no-prune')).toMatch(/^update/);
  expect(await outcome({ health_check_timeout_seconds: 8 })).toMatch(/^blocked.*an interval of 2s/s);
  expect(await outcome({ health_check_timeout_seconds: 8, health_check_interval_seconds: 5 })).toMatch(/^blocked/);
});

test("drift names the input of a check's interval, and shows a declared one once", async () => {
  const checking = (options: object) =>
    edited(
      { ...NETWORK, ...only(EVERYTHING, 'targets', 'balancer') },
      { balancer: { target_groups: [{ target_group_dependency: 'targets', health_check_port: 80, ...options }] } },
    );
  const cloud = await openServices(checking({}), FAST);
  const driftAfter = async (interval: string) => {
    inConsole(cloud, 'load-balancer network-load-balancer', ({ row }) => {
      for (const group of objectsAt(objectOf(row), 'attached_target_groups'))
        Object.assign(objectsAt(group, 'health_checks')[0] ?? {}, { interval });
    });
    return flat((await driftOfLog(cloud)).stdout);
  };
  expect(await driftAfter('9s')).toContain('Declare health_check_interval_seconds in the step');
  const { stdout } = await cloud.run(['drift', 'playbook.yaml']);
  expect(stdout).toContain('To accept it');
  expect(stdout).not.toMatch(/To undo it|The undo|infra plan/);
  declareServices(cloud, checking({ health_check_interval_seconds: 5 }));
  await settled(cloud);
  expect((await driftAfter('7s')).match(/interval/g)).toHaveLength(1);
  await settled(cloud);
  declareServices(cloud, checking({}));
  await settled(cloud);
  expect(await driftAfter('8s')).toContain('.interval');
});

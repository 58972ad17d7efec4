import { expect, test } from 'vitest';
import { NETWORK, planned } from '../../../support/yandex-services/documented.ts';
import { declareServices, EVERYTHING, edited, only, openYcWithKnobs } from '../../../support/yandex-services/steps.ts';
import { FAST } from '../support/services.ts';

test("a health check's timeout must be shorter than its declared, live or default interval", async () => {
  const checking = (options: object) =>
    edited(
      { ...NETWORK, ...only(EVERYTHING, 'targets', 'balancer') },
      { balancer: { target_groups: [{ target_group_dependency: 'targets', health_check_port: 80, ...options }] } },
    );
  const cloud = await openYcWithKnobs(FAST);
  const outcome = (options: object) => {
    declareServices(cloud, checking(options));
    return planned(cloud, 'balancer');
  };
  expect(await outcome({ health_check_timeout_seconds: 2 })).toMatch(/^blocked.*an interval of 2s/s);
  expect(await outcome({ health_check_interval_seconds: 9 })).toBe('create');
  await cloud.applied();
  expect(await outcome({ health_check_timeout_seconds: 8 })).toMatch(/^update/);
  expect(await outcome({ health_check_timeout_seconds: 8, health_check_interval_seconds: 5 })).toMatch(/^blocked/);
});

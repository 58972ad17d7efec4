import { describe, expect, it } from 'vitest';
import { yandexCatalogue } from '../../../../src/providers/yandex/catalogue.ts';
import { cloudOf } from '../support/cloud.ts';
import { declared, FOLDER, network } from '../support/steps.ts';

it('refuses another folder than the guard pins, offline', () => {
  const guard = { requireOrg: null, requireOrgDisplayName: null, requireBillingAccount: null, requireCloudId: null };
  const declaration = declared(network());
  const check = (requireFolder: string) =>
    yandexCatalogue.guard.check({ ...guard, requireFolder }, declaration, declaration.desired);
  expect(check(FOLDER)).toEqual([]);
  expect(check('b1gother').map(({ code }) => code)).toEqual(['GUARD']);
});

describe('the guard', () => {
  const guard = { requireOrg: null, requireOrgDisplayName: null, requireBillingAccount: null, requireFolder: null };

  it('asks which cloud the folder is in', async () => {
    const cloud = await cloudOf();
    const check = (requireCloudId: string) => cloud.provider.openSession().checkGuard({ ...guard, requireCloudId }, []);
    expect(await check('b1gfakecloud00000001')).toEqual([]);
    expect((await check('b1gothercloud0000001')).map(({ code }) => code)).toEqual(['GUARD']);
    cloud.fake.addFaults({ match: 'resource-manager', action: { kind: 'fail', failure: 'permission_denied' } });
    expect((await check('b1gfakecloud00000001')).map(({ code }) => code)).toEqual(['GUARD']);
  });
});

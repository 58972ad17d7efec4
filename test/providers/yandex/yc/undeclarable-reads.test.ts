import { expect, test } from 'vitest';
import { readOnlyRunner } from '../../../../src/providers/yandex/yc/executable.ts';
import { GETTABLE_KINDS } from '../../../../src/providers/yandex/yc/undeclarable-kinds.ts';
import { getOther, listOther } from '../../../../src/providers/yandex/yc/undeclarable-reads.ts';
import { openYcCloudInside } from '../../../support/cloud/yandex.ts';
import { plant } from '../../../support/yandex-services/others.ts';
import { createYcInside } from '../../../support/yc-inside.ts';
import { SETTINGS } from '../support/reader.ts';

const [THERE, GONE] = ['c9qthere000000000001', 'c9qgone0000000000001'];

test.each(['named', 'vague'] as const)('a reader lists and gets each kind, if "not found" is %s', async (wording) => {
  const cloud = await openYcCloudInside();
  cloud.fake.setKnobs({ services: { missing: wording } });
  const runner = readOnlyRunner(
    createYcInside({ stateFile: cloud.fake.stateFile, environment: { HOME: cloud.folder } }),
  );
  const yc = { runner, settings: SETTINGS, profile: 'default' };
  const account = 'ajeaccount0000000001';
  plant(cloud, 'iam service-account', { id: account, name: 'app' });
  for (const kind of GETTABLE_KINDS) {
    plant(cloud, kind.command.join(' '), { id: THERE, name: 'Any name', service_account_id: account });
    expect(await listOther(yc, kind)).toMatchObject([{ kind: kind.kind, id: THERE, name: 'Any name' }]);
    expect([await getOther(yc, kind, THERE), await getOther(yc, kind, GONE)]).toMatchObject([{ id: THERE }, null]);
    await expect(getOther(yc, kind, '--help')).rejects.toThrow('its id is malformed');
  }
});

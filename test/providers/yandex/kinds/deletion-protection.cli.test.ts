// The log knows nothing of a protection that somebody turns on by hand, so only the read before a delete can see it.
import { expect, test } from 'vitest';
import { ALL_KINDS, kindName } from '../../../../src/providers/yandex/actions.ts';
import { fieldKey } from '../../../../src/providers/yandex/define-kind.ts';
import { stepAt } from '../../../support/cloud/google.ts';
import { NETWORK } from '../../../support/yandex-services/documented.ts';
import { declareServices, EVERYTHING, only, openServices, type Steps } from '../../../support/yandex-services/steps.ts';
import { ZONE } from '../support/steps.ts';

const BESIDE: Steps = { ...NETWORK, ...only(EVERYTHING, 'targets') };

/** The words of `yc`, and the inputs besides the name. */
const GUARDED: Readonly<Record<string, readonly [string, object]>> = {
  'certificatemanager.certificate': ['certificate-manager certificate', { domains: ['shop.example.com'] }],
  'dns.zone': ['dns zone', { zone: 'shop.internal', visibility: 'private', network_dependency: 'net' }],
  'kms.key': ['kms symmetric-key', {}],
  'loadbalancer.network_balancer': ['load-balancer network-load-balancer', { ...EVERYTHING['balancer']?.[1] }],
  'lockbox.secret': ['lockbox secret', {}],
  'postgresql.cluster': ['managed-postgresql cluster', { ...EVERYTHING['pg']?.[1] }],
  'vpc.address': ['vpc address', { zone_id: ZONE }],
  'ydb.database': ['ydb database', {}],
};

test('the table has each kind with deletion_protection', () => {
  const kinds = ALL_KINDS.filter(({ fields }) => fields.map(fieldKey).includes('deletion_protection'));
  expect(Object.keys(GUARDED).map((kind) => `yandex.${kind}`)).toEqual(kinds.map(kindName).sort());
});

test.each(Object.entries(GUARDED))(
  'a protection that was turned on by hand stops the prune and the delete step of %s',
  async (kind, [words, input]) => {
    const steps: Steps = { ...BESIDE, it: [kind, { ...input, name: 'kept' }, { protect: false }] };
    const cloud = await openServices(steps);
    declareServices(cloud, BESIDE);
    expect((await cloud.plan('--prune')).plan.summary).toMatchObject({ delete: 1 });
    await cloud.yc(...words.split(' '), 'update', '--name', 'kept', '--deletion-protection');
    expect((await cloud.plan('--prune')).plan.summary).toMatchObject({ delete: 0 });
    declareServices(cloud, { ...BESIDE, it: [kind, {}, { action: `yandex.${kind}.delete`, protect: false }] });
    expect(stepAt((await cloud.plan()).plan, 'it')).toMatchObject({
      change: 'blocked',
      diagnostics: [{ code: 'CONFLICT', detail: expect.stringContaining('Its deletion protection is on') }],
    });
  },
);

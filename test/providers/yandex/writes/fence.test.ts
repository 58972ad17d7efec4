import { expect, test } from 'vitest';
import { leaseLost } from '../../../../src/eventlog/leases/lease.ts';
import { cloudOf, mutations, run } from '../support/cloud.ts';
import { network, subnet } from '../support/steps.ts';

test('no yc command that writes starts after the lease is lost', async () => {
  const cloud = await cloudOf();
  const fence = async () => {
    if (mutations(cloud).length > 0) throw leaseLost('0123456789ab');
  };
  const turns = await run(cloud, [network(), subnet()], { provider: cloud.open({ fence }) });
  expect(turns.at(-1)?.result).toMatchObject({ kind: 'failed', why: { code: 'LEASE_LOST' } });
  expect(mutations(cloud)).toEqual(['vpc network create']);
});

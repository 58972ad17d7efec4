import { expect, test } from 'vitest';
import { auditNames } from '../../../../../src/providers/google/services/servicenetworking/audit-names.ts';
import { asset, SHOP } from '../support/assets.ts';
import { readsFrom } from '../support/reads.ts';

const NETWORK = `${SHOP}/global/networks/main`;
const USUAL = `${NETWORK}/connections/servicenetworking.googleapis.com`;

test("an asset with a network's name stands for the usual connection", () => {
  expect([NETWORK, USUAL].map((name) => auditNames.nameOfAsset?.(asset(name), () => []))).toEqual([USUAL, USUAL]);
});

test("a network without the usual connection is asked for other services' connections", async () => {
  const reads = readsFrom(({ path }) => {
    if (path === SHOP) return { name: 'projects/42', projectId: 'shop' };
    return path.includes('services/-/') ? { connections: [{ service: 'services/netapp.example' }] } : {};
  });
  expect(await auditNames.readAsset?.(asset(USUAL), reads)).toMatchObject({
    value: [{ name: `${NETWORK}/connections/netapp.example` }],
  });
});

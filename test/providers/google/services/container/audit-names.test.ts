import { expect, test } from 'vitest';
import { auditNames } from '../../../../../src/providers/google/services/container/audit-names.ts';
import { asset, namesInEntry, SHOP } from '../support/assets.ts';

const CLUSTER = `${SHOP}/locations/z/clusters/main`;

test("a zonal cluster's entries and assets get the name with `locations`", () => {
  const zonal = `${SHOP}/zones/z/clusters/main`;
  expect(namesInEntry(auditNames, 'UpdateCluster', zonal)).toEqual([CLUSTER]);
  expect(auditNames.nameOfAsset?.(asset(zonal), () => [])).toBe(CLUSTER);
});

test("a cluster's step stands for its default pool and the pools that it lists", () => {
  const isPart = (id: string) => auditNames.isPartOf?.(`${CLUSTER}/nodePools/${id}`, { nodePools: [{ name: 'web' }] });
  expect(['default-pool', 'web', 'other'].map(isPart)).toEqual([true, true, false]);
});

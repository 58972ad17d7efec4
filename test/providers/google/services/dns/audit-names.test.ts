import { expect, test } from 'vitest';
import { auditNames } from '../../../../../src/providers/google/services/dns/audit-names.ts';
import { asset, namesInEntry, SHOP } from '../support/assets.ts';

const ZONE = `${SHOP}/managedZones/main`;
const record = (type: string) => ({ name: 'www.', type });

test.each([
  ['dns.managedZones.patch', {}, [ZONE]],
  [
    'dns.changes.create',
    { change: { additions: [record('A')], deletions: [record('CNAME')] } },
    [`${ZONE}/rrsets/www./A`, `${ZONE}/rrsets/www./CNAME`],
  ],
  ['dns.resourceRecordSets.create', { rrset: record('A') }, [`${ZONE}/rrsets/www./A`]],
  ['dns.resourceRecordSets.delete', record('A'), [`${ZONE}/rrsets/www./A`]],
])('%s is logged under the zone, and its request tells what changes', (method, request, names) => {
  expect(namesInEntry(auditNames, method, 'managedZones/main', { payload: { request } })).toEqual(
    expect.arrayContaining(names),
  );
});

test("a zone's number gives way to its name, also in its records", () => {
  const zone = asset(`${SHOP}/managedZones/77`, { title: 'main' });
  const assets = [zone, asset(`${SHOP}/locations/global/managedZones/77/rrsets/www./A`)];
  expect(assets.map((one) => auditNames.nameOfAsset?.(one, () => [zone]))).toEqual([ZONE, `${ZONE}/rrsets/www./A`]);
});

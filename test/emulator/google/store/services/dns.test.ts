import { expect, test } from 'vitest';
import { open, refused, STRICT } from '../support.ts';

test('a DNS name has a CNAME or other records, and a change swaps them', async () => {
  const { dns } = await open(STRICT);
  const [a, cname] = ['A', 'CNAME'].map((type) => ({ name: 'www.a.example.', type }));
  await dns('POST managedZones', { name: 'z', dnsName: 'a.example.' });
  await dns('POST managedZones/z/rrsets', a);
  expect(await dns('POST managedZones/z/rrsets', cname)).toEqual(refused('not both'));
  await dns('POST managedZones/z/changes', { deletions: [a], additions: [cname] });
  expect((await dns('GET managedZones/z/rrsets')).rrsets).toMatchObject([{ type: 'NS' }, { type: 'SOA' }, cname]);
  expect(await dns('DELETE managedZones/z')).toEqual(refused('not empty'));
});

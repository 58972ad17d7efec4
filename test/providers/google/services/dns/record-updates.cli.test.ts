// The update of a record set does not clear a field by a mask or by null.
import { expect, test } from 'vitest';
import { memberOf, objectOf } from '../../../../../src/core/values/value.ts';
import type { Cloud } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps } from '../../../../support/cloud/resources.ts';
import { byHand, openShop, revert, SHOP } from '../../../../support/scenes/watching.ts';

const ZONE = `${SHOP}/managedZones/acme`;
const RECORD = `${ZONE}/rrsets/www.acme.example./A`;
const WWW = { name: 'www.acme.example.', type: 'A', rrdatas: ['192.0.2.1'] };
const dns = (fields: object) => [
  google('zone', 'dns.managedZones.ensure', { name: ZONE, dnsName: 'acme.example.' }),
  google('www', 'dns.managedZones.rrsets.ensure', { name: RECORD, ...fields }),
];
const stored = (cloud: Cloud, key: string) => memberOf(objectOf(cloud.emulator.snapshot())['resources'], key);

test.each([{ ttl: 60 }, { signatureRrdatas: ['x'] }])('a record set loses %j', async (added) => {
  const cloud = await openShop(dns({ rrdatas: WWW.rrdatas }));
  await byHand(cloud, 'ann', `PATCH dns dns/v1/${RECORD}`, { ...WWW, ...added });
  expect((await revert(cloud)).steps[1].reverted).toEqual(Object.keys(added));
  expect(stored(cloud, `//dns/${RECORD}`)).toEqual(WWW);
});

test('a record set changes from values to a routing policy, and back', async () => {
  const cloud = await openShop(dns({ rrdatas: WWW.rrdatas }));
  await applySteps(cloud, dns({ routingPolicy: { wrr: { items: [{ weight: 1, rrdatas: WWW.rrdatas }] } } }));
  await applySteps(cloud, dns({ rrdatas: WWW.rrdatas }));
  expect(stored(cloud, `//dns/${RECORD}`)).toEqual(WWW);
});

import { expect, test } from 'vitest';
import { checkRecordNames, checkZoneName } from '../../../../../src/providers/google/services/dns/final-dots.ts';

test("a zone's DNS name needs its final dot", () => {
  expect(checkZoneName({ dnsName: 'acme.example.' })).toEqual([]);
  expect(checkZoneName({ dnsName: 'acme.example' })).toMatchObject([
    { path: ['dnsName'], hint: 'write "acme.example."' },
  ]);
});

test.each([
  ['www.acme.example./A', '10.0.0.1', []],
  ['www/A', '10.0.0.1', [['name']]],
  ['acme.example./TXT', 'web.acme.example', []],
  ['acme.example./MX', '10 mail.acme.example.', []],
  ['www.acme.example./CNAME', 'web.acme.example', [['rrdatas', '0']]],
])('the record %s with %s lacks a dot at %j', (id, value, paths) => {
  const problems = checkRecordNames({ name: `projects/shop/managedZones/z/rrsets/${id}`, rrdatas: [value] });
  expect(problems.map(({ path }) => path)).toEqual(paths);
});

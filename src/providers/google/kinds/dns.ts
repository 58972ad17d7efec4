import { ignoreCase, refine, usualPermissions } from '../generic/refine.ts';

const zone = refine('dns.managedZones', {
  noun: 'DNS zone',
  knownInDepth: true,
  example: { project: 'acme-net', name: 'acme', dnsName: 'acme.example.', description: 'Public zone' },
  name: 'projects/{project}/managedZones/{name}',
  // Google refuses a zone without this field, but takes an empty one.
  defaults: { description: '' },
  fixed: ['dnsName', 'visibility'],
  uncertain: ['reverseLookupConfig', 'serviceDirectoryConfig'],
  // Google sets these, though its document does not mark them as output only.
  notImported: ['nameServers', 'creationTime', 'id'],
  same: { dnsName: ignoreCase, visibility: ignoreCase },
});

const record = refine('dns.managedZones.rrsets', {
  noun: 'DNS record',
  knownInDepth: true,
  example: {
    project: 'acme-net',
    zone: 'acme',
    name: 'www.acme.example.',
    type: 'A',
    ttl: 300,
    rrdatas: ['203.0.113.10'],
  },
  name: 'projects/{project}/managedZones/{zone}/rrsets/{name}/{type}',
  sets: ['rrdatas'],
  alternatives: [['rrdatas', 'routingPolicy']],
  // Google answers a TXT value in quotes.
  same: { rrdatas: (declared, live) => live === `"${declared}"` },
  replacesWhole: true,
  permissions: usualPermissions('dns.resourceRecordSets'),
  isBuiltIn: ({ type, name }, zone) => type === 'SOA' || (type === 'NS' && name === zone['dnsName']),
});

export const refinement = [zone, record];

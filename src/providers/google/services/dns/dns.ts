import { ignoreCase, type Rules, refine, usualPermissions } from '../../generic/model/refine.ts';
import { isSameTxt, withQuotedTxt } from '../../generic/txt-values.ts';

const VALUE_LISTS = [
  'rrdatas',
  ...['geo', 'geoPolicy', 'wrr', 'wrrPolicy', 'primaryBackup.backupGeoTargets'].map(
    (policy) => `routingPolicy.${policy}.items.rrdatas`,
  ),
];

/** `record` is the start of the paths of a record's fields. */
function txtRules(record: string): Rules {
  return { encode: withQuotedTxt, same: Object.fromEntries(VALUE_LISTS.map((path) => [record + path, isSameTxt])) };
}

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
  ...txtRules(''),
  replacesWhole: true,
  permissions: usualPermissions('dns.resourceRecordSets'),
  isBuiltIn: ({ type, name }, zone) => type === 'SOA' || (type === 'NS' && name === zone['dnsName']),
});

const responseRule = refine('dns.responsePolicies.rules', txtRules('localData.localDatas.'));
const change = refine('dns.managedZones.changes', txtRules('additions.'));

export const refinement = [zone, record, responseRule, change];

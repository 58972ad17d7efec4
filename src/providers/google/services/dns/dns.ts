import { ignoreCase, type Rules, refine, usualPermissions } from '../../generic/model/refine.ts';
import { isSameTxt, withQuotedTxt } from './txt-values.ts';

const VALUE_LISTS = [
  'rrdatas',
  ...['geo', 'geoPolicy', 'wrr', 'wrrPolicy', 'primaryBackup.backupGeoTargets'].map(
    (policy) => `routingPolicy.${policy}.items.rrdatas`,
  ),
];

/** `record` is the start of the paths of a record's fields. */
function txtRules(record: string): Partial<Rules> {
  const same = Object.fromEntries(VALUE_LISTS.map((path) => [record + path, isSameTxt]));
  return { compare: { same }, requests: { encode: withQuotedTxt } };
}

const zone = refine('dns.managedZones', {
  noun: 'DNS zone',
  example: { project: 'acme-net', name: 'acme', dnsName: 'acme.example.', description: 'Public zone' },
  naming: { templates: 'projects/{project}/managedZones/{name}' },
  changes: {
    knownInDepth: true,
    fixed: ['dnsName', 'visibility'],
    uncertain: ['reverseLookupConfig', 'serviceDirectoryConfig'],
  },
  compare: { same: { dnsName: ignoreCase, visibility: ignoreCase } },
  requests: {
    // Google refuses a zone without this field, but takes an empty one.
    defaults: { description: '' },
  },
  import: {
    // Google sets these, though its document does not mark them as output only.
    omits: ['nameServers', 'creationTime', 'id'],
  },
});

const record = refine('dns.managedZones.rrsets', {
  noun: 'DNS record',
  example: {
    project: 'acme-net',
    zone: 'acme',
    name: 'www.acme.example.',
    type: 'A',
    ttl: 300,
    rrdatas: ['203.0.113.10'],
  },
  ...txtRules(''),
  naming: { templates: 'projects/{project}/managedZones/{zone}/rrsets/{name}/{type}' },
  changes: { knownInDepth: true },
  lists: { sets: ['rrdatas'] },
  choices: { alternatives: [['rrdatas', 'routingPolicy']] },
  update: { replacesWhole: true },
  import: { isBuiltIn: ({ type, name }, zone) => type === 'SOA' || (type === 'NS' && name === zone['dnsName']) },
  permissions: usualPermissions('dns.resourceRecordSets'),
});

const responseRule = refine('dns.responsePolicies.rules', txtRules('localData.localDatas.'));
const change = refine('dns.managedZones.changes', txtRules('additions.'));

export const refinement = [zone, record, responseRule, change];

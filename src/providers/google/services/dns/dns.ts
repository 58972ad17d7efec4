import { type JsonObject, textAt } from '../../../../core/values/value.ts';
import { protects } from '../../../kit/dangers.ts';
import { anyOf, given, ZERO } from '../../definition/field-facts.ts';
import type { Same } from '../../generic/model/kind-rules.ts';
import { ignoreCase, type Rules, refine, usualPermissions } from '../../generic/model/kind-rules.ts';
import { describeService, hostLabel, MAX_RESULTS } from '../../generic/model/service-rules.ts';
import { checkRecordNames, checkZoneName } from './final-dots.ts';
import { isSameTxt, withQuotedTxt } from './txt-values.ts';

export const service = describeService('dns', {
  hidesPresence: true,
  product: 'Cloud DNS',
  stableResults: { nameServers: [] },
  fields: { '**.dnsName': { limits: { form: 'dnsName' } }, '**.rrdatas': { limits: { form: 'recordData' } } },
  idForms: { managedZones: hostLabel(63) },
  wholeLists: { version: 'v1', page: MAX_RESULTS, kinds: ['managedZones', 'managedZones.rrsets'] },
});

/** Each zone has one SOA record, and an NS record of its own name. Other NS records delegate subdomains. */
function apexOf(record: string): ((zone: JsonObject) => boolean) | null {
  const [dnsName = '', type] = record.split('/').slice(-2);
  if (type === 'SOA') return () => true;
  return type === 'NS' ? (zone) => textAt(zone, 'dnsName').toLowerCase() === dnsName.toLowerCase() : null;
}

const VALUE_LISTS = [
  'rrdatas',
  ...['geo', 'geoPolicy', 'wrr', 'wrrPolicy', 'primaryBackup.backupGeoTargets'].map(
    (policy) => `routingPolicy.${policy}.items.rrdatas`,
  ),
];

/** The values of these types are host names, numbers and hexadecimal digits, none of which has a case. */
const CASELESS_TYPE = /^(CNAME|DS|MX|NS|PTR|SRV)$/;

const sameValue: Same = (declared, live, resource, step) =>
  CASELESS_TYPE.test(textAt(resource, 'type')) ? ignoreCase(declared, live, resource, step) : isSameTxt(declared, live);

/** `record` is the start of the paths of a record's fields. */
function txtRules(record: string): Partial<Rules> {
  const same = Object.fromEntries(VALUE_LISTS.map((path) => [record + path, sameValue]));
  return { compare: { same }, requests: { encode: withQuotedTxt } };
}

const LONG_KEY = { algorithm: 'rsasha256', keyLength: 2048 };
const ZONE_KEY = { algorithm: 'rsasha256', keyLength: 1024, keyType: 'zoneSigning' };
/** In either order. A baseline omits `keySigning`, which is the enum's first value. */
const DEFAULT_KEYS = [{ ...LONG_KEY, keyType: 'keySigning' }, LONG_KEY].flatMap((key) => [
  [key, ZONE_KEY],
  [ZONE_KEY, key],
]);

/** A baseline omits `nsec` too, so in a signed zone the field's absence means that. */
const absentDenial = given(({ holder }) => ((holder['state'] ?? 'off') === 'off' ? 'nsec3' : 'nsec'));

const zone = refine('dns.managedZones', {
  noun: 'DNS zone',
  summary: '{dnsName}, {visibility}',
  example: { project: 'acme-net', name: 'acme', dnsName: 'acme.example.', description: 'Public zone' },
  naming: { templates: ['projects/{project}/managedZones/{name}'] },
  input: { check: checkZoneName },
  changes: {
    knownInDepth: true,
    fixed: ['dnsName', 'visibility'],
  },
  compare: { same: { dnsName: ignoreCase, visibility: ignoreCase } },
  requests: {
    // Google refuses a zone without this field, but takes an empty one.
    defaults: { description: '' },
    additions: { description: null },
  },
  dangers: { 'dnssecConfig.state': protects('on', 'transfer'), 'cloudLoggingConfig.enableLogging': protects() },
  deletion: {
    refused: {
      contents: [
        {
          kind: 'dns.managedZones.rrsets',
          isInTheWay: ({ type, name }, zone) => type !== 'SOA' && !(type === 'NS' && name === zone['dnsName']),
          remedy: "Delete those records first. The zone's own SOA and NS records may stay.",
        },
      ],
    },
  },
  replacement: { needs: ['dnsName'] },
  fields: {
    privateVisibilityConfig: { absent: ZERO },
    visibility: { absent: 'public', omitsDefault: true },
    // The console saves these with any edit, also while DNSSEC is off.
    'dnssecConfig.nonExistence': { absent: absentDenial, created: 'nsec3' },
    'dnssecConfig.defaultKeySpecs': { absent: anyOf(...DEFAULT_KEYS) },
    'nameServers creationTime id': { outputOnly: true },
  },
});

const record = refine('dns.managedZones.rrsets', {
  traits: { onlyPoints: true },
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
  naming: {
    templates: ['projects/{project}/managedZones/{zone}/rrsets/{name}/{type}'],
    aliases: { zone: ['zone', 'managedZone'] },
    builtInWhere: apexOf,
  },
  input: { check: checkRecordNames },
  changes: { knownInDepth: true, changeable: ['routingPolicy'] },
  lists: { sets: ['rrdatas'] },
  choices: { alternatives: [['rrdatas', 'routingPolicy']] },
  update: { replacesWhole: true },
  replacement: { needs: ['rrdatas', 'routingPolicy'] },
  permissions: usualPermissions('dns.resourceRecordSets'),
  fields: { name: { limits: { form: 'dnsName' } } },
});

const responseRule = refine('dns.responsePolicies.rules', txtRules('localData.localDatas.'));
const change = refine('dns.managedZones.changes', {
  ...txtRules('additions.'),
  fields: { 'startTime status': { outputOnly: true } },
});

export const refinement = [
  zone,
  record,
  responseRule,
  change,
  refine('dns.policies', {
    deletion: { unbinds: { networks: 'networkUrl' } },
    dangers: { enableLogging: protects() },
  }),
  refine('dns.responsePolicies', {
    deletion: { refused: { contents: ['rules'] }, unbinds: { networks: 'networkUrl', gkeClusters: 'gkeClusterName' } },
  }),
];

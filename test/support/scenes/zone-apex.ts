import { google } from '../cloud/playbooks.ts';
import { PROJECT } from '../cloud/resources.ts';

export const zone = google('zone', 'dns.managedZones.ensure', {
  project: 'acme-logs',
  name: 'acme',
  dnsName: 'acme.example.',
});
export const record = (step: string, type: string, name = 'acme.example.', more = {}) =>
  google(step, 'dns.managedZones.rrsets.ensure', {
    project: 'acme-logs',
    zone: 'acme',
    name,
    type,
    ttl: 300,
    ...more,
  });
export const NS = `${PROJECT}/managedZones/acme/rrsets/acme.example./NS`;
export const apex = [record('ns', 'NS'), record('soa', 'SOA')];
export const delegation = record('eu', 'NS', 'eu.acme.example.', { rrdatas: ['ns.example.net.'] });

import { expect } from 'vitest';
import { followPage } from '../support/reader.ts';
import { spelledOut } from '../support/steps.ts';

const SUBNET = `
- { step: network, action: google.compute.networks.ensure, input: { name: main, autoCreateSubnetworks: false } }
- step: subnet
  action: google.compute.subnetworks.ensure
  input: { name: apps, network: global/networks/main, ipCidrRange: 10.0.0.0/24 }
`;

const certificate = (step: string) => `
- step: ${step}
  action: google.compute.sslCertificates.ensure
  input: { name: ${step}, type: MANAGED, managed: { domains: [${step}.acme.example] } }
`;

followPage('docs/reference/replacing.md', {
  'Replacing a resource': (reader) => reader.apply(spelledOut(SUBNET)),
  replace_on: async (reader) => {
    await reader.apply(reader.take());
    reader.edit('run v1', 'run v2');
  },
  "When old and new can't exist together": async (reader) => {
    await reader.apply(SUBNET);
    reader.edit('name: apps', 'name: services');
    await reader.rest();
    expect(await reader.plan()).toContain('1 to create, 0 to change, 0 to delete');
  },
  'Switch certificates without downtime': async (reader) => {
    const input = `{ name: web, urlMap: global/urlMaps/web, ${reader.take().trim()} }`;
    const proxy = `- { step: proxy, action: google.compute.targetHttpsProxies.ensure, input: ${input} }`;
    reader.add(certificate('old') + certificate('new') + proxy);
    expect(await reader.plan()).toContain('3 to create');
  },
});

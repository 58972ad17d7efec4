import { expect } from 'vitest';
import { followPage, type Reader } from '../support/reader.ts';
import { bucket, spelledOut, topic } from '../support/steps.ts';

const orders = (team: string) => topic('orders', `labels: { team: ${team} }`);

const SSH = `
- step: ssh
  action: google.compute.firewalls.ensure
  input:
    name: ssh
    network: global/networks/default
    priority: 100
    sourceRanges: [10.0.0.0/8]
    allowed: [{ IPProtocol: tcp, ports: ["22"] }]
`;

async function removeVersioning(reader: Reader) {
  await reader.apply(bucket('uploads', 'location: EU, versioning: { enabled: true }'));
  reader.add(spelledOut(bucket('uploads')));
}

followPage('docs/reference/editing.md', {
  'Editing a live resource': (reader) => reader.apply(spelledOut(orders('shop'))),
  'Remove a field': async (reader) => {
    await reader.apply(SSH);
    reader.add(SSH.replace('    priority: 100\n', ''));
  },
  Safeguards: async (reader) => {
    await removeVersioning(reader);
    await reader.rest();
    await reader.apply();
    await reader.type('infra plan shop.yaml --detailed-exitcode');
  },
  'Open edits': async (reader) => {
    await removeVersioning(reader);
    reader.printed = await reader.type('infra apply shop.yaml # exit 2');
    await reader.type('infra drift shop.yaml # exit 2');
    await reader.rest();
    await reader.type('infra plan shop.yaml --detailed-exitcode');
  },
  'Ignore changes of a field': (reader) => reader.apply(reader.take()),
  Lists: (reader) => reader.apply(reader.take()),
  'Changes by others': async (reader) => {
    await reader.apply(orders('shop'));
    reader.add(orders('sales'));
    await reader.type('infra apply shop.yaml --eventlog colleague.jsonl');
    reader.add(orders('shop'));
  },
  'Edits that are not sent': async (reader) => {
    await reader.after('Ignore changes of a field');
    reader.edit('web:v1', 'web:v2');
  },
  'Newer fields and values': async (reader) => {
    await reader.rest();
    expect(await reader.plan()).toContain('warmPoolRatio: 0.5');
  },
});

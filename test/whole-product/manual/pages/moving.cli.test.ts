import { expect } from 'vitest';
import { followPage, type Reader } from '../support/reader.ts';
import { spelledOut, topic, topics } from '../support/steps.ts';

const YANDEX = `apiVersion: infra/v1
metadata: { name: web }
defaults:
  provider: yandex
  stack: web
  reconcile: enforce
  settings: { folder_id: b1gexamplefolder0001 }
  identity: { project: acme, owner: platform }
  auth: { type: yc_profile }
  zone: ru-central1-a
workflow:
  - step: boot_disk
    action: yandex.compute.disk.ensure
    input: { name: web, size_gib: 20, image_family: ubuntu-2404-lts }
`;

const MACHINE = `- step: network
  action: google.compute.networks.ensure
  input: { name: default, autoCreateSubnetworks: true }
- step: web
  action: google.compute.instances.ensure
  input:
    disks:
      - initializeParams:
          sourceImage: projects/debian-cloud/global/images/family/debian-12
        boot: true
        autoDelete: true
    name: web
    machineType: e2-small
    networkInterfaces: [{ network: default }]
  zone: europe-west1-b
`;

function listStacks(reader: Reader, stacks: Readonly<Record<string, string>>) {
  const lines = Object.entries(stacks).map(([name, file]) => `  ${name}: { playbooks: [${file}] }\n`);
  reader.write('infra.yaml', `stacks:\n${lines.join('')}`);
}

/** Applies three topics in shop.yaml, and moves the step of one into a new playbook. */
async function moveInvoices(reader: Reader, name: string, stack: string) {
  const empty = reader.read().replace('name: shop', `name: ${name}`).replace('stack: shop', `stack: ${stack}`);
  await reader.apply(topics('orders', 'refunds', 'invoices'));
  reader.removeStep('invoices');
  reader.write(`${name}.yaml`, empty);
  reader.add(topic('invoices'));
}

followPage('docs/guides/moving.md', {
  'Rename a step, or move it into a module': async (reader) => {
    await reader.apply(spelledOut(topic('orders').replace('step: orders', 'step: topic')));
    await reader.next();
    await reader.next();
    reader.write('web.yaml', YANDEX);
    await reader.apply();
    await reader.next();
    expect(await reader.plan()).toContain('No cloud change');
  },
  'Rename a resource': async (reader) => {
    await reader.apply(topic('orders'));
    reader.edit('name: orders', 'name: purchases');
  },
  'Give a machine a new image, zone or subnet': async (reader) => {
    await reader.apply(MACHINE);
    await reader.rest();
    expect(reader.printed).toContain('1 replaced');
  },
  'Stop managing a resource, and keep it': async (reader) => {
    await reader.apply(topics('orders', 'invoices'));
    await reader.rest();
    await reader.type('infra forget orders --confirm DIGEST');
    reader.removeStep('orders');
    expect(await reader.plan()).not.toContain('orders');
  },
  'Move a step to another playbook': (reader) => moveInvoices(reader, 'queues', 'shop'),
  'Move a step to another stack': async (reader) => {
    await moveInvoices(reader, 'billing', 'billing');
    listStacks(reader, { shop: 'shop.yaml', billing: 'billing.yaml' });
  },
  'Rename a stack': async (reader) => {
    await reader.apply(topic('orders'));
    reader.edit('stack: shop', 'stack: store');
    listStacks(reader, { store: 'shop.yaml' });
  },
  'Retire a stack': async (reader) => {
    await moveInvoices(reader, 'old', 'old');
    listStacks(reader, { shop: 'shop.yaml', old: 'old.yaml' });
    await reader.type('infra apply --all');
    listStacks(reader, { shop: 'shop.yaml' });
    const [destroy = '', forget = ''] = reader.take().split('\n');
    expect(await reader.type(forget)).toContain('would stop managing 1 resource');
    expect(await reader.type(destroy)).toContain('Result: 1 deleted');
  },
});

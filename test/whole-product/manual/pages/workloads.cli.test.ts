import { expect } from 'vitest';
import { asItStands, CONFIG, expectToWorkAsTyped, followPage, type Reader } from '../support/reader.ts';

const NETWORK = `
- step: network
  action: google.compute.networks.ensure
  input: { name: default, autoCreateSubnetworks: true }`;
const RUNNER = '- { step: account, action: google.iam.serviceAccounts.ensure, input: { account_id: runner } }';

const applied = (reader: Reader) => reader.apply(reader.take());

async function inNetwork(reader: Reader) {
  reader.add(NETWORK);
  await applied(reader);
}

followPage('docs/reference/workloads.md', {
  Machines: inNetwork,
  GKE: inNetwork,
  'Firewall rules': inNetwork,
  'Cloud SQL': async (reader) => {
    reader.add(RUNNER);
    await applied(reader);
  },
  'Default users': async (reader) => {
    await reader.after('Cloud SQL');
    await applied(reader);
  },
  Replicas: asItStands,
  'Delete a database or a user': async (reader) => {
    await reader.after('Cloud SQL');
    for (const step of ['orders', 'runner']) reader.removeStep(step);
    expect(await reader.plan()).toContain('orders: held (protected)');
    await reader.rest();
    expect(reader.printed).toContain('Result: 2 deleted');
  },
  BigQuery: applied,
  'Cloud Run': async (reader) => {
    await applied(reader);
    expect(await reader.type('infra show web --emulator')).toMatch(/https:\/\/web-\d+\.europe-west1\.run\.app/);
  },
  'Secret versions': async (reader) => {
    reader.write(CONFIG, 'expose_env: [STRIPE_KEY]\n');
    reader.env = { STRIPE_KEY: 'the-first-key' };
    await applied(reader);
    reader.env = { STRIPE_KEY: 'the-second-key' };
    await reader.type('infra plan shop.yaml --detailed-exitcode');
    reader.edit('revision: 1', 'revision: 2');
    await reader.type('infra plan shop.yaml --detailed-exitcode # exit 2');
  },
  'Bucket objects': applied,
  'VPC Service Controls perimeters': asItStands,
  'Workload Identity on GKE': async (reader) => {
    await expectToWorkAsTyped(reader);
    const rolesOf = (account: string) => reader.type(`infra why serviceAccount:${account} --emulator`);
    expect(await rolesOf('acme-shop.svc.id.goog[shop/web]')).toContain('roles/iam.workloadIdentityUser');
    expect(await rolesOf('shop-web@acme-shop.iam.gserviceaccount.com')).toContain('roles/storage.objectViewer');
  },
});

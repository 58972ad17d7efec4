// ../guides.cli.test.ts follows "Workload Identity on GKE".
import { expect } from 'vitest';
import { followPage, type Reader } from '../support/reader.ts';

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
  Replicas: () => {},
  BigQuery: async (reader) => {
    reader.write('shop.yaml', reader.read());
    // The diff needs the steps as the page writes them.
    reader.edit('workflow: []', `workflow:\n${reader.take()}`);
    await reader.apply();
  },
  'Cloud Run': async (reader) => {
    await applied(reader);
    expect(await reader.type('infra show web --emulator')).toMatch(/https:\/\/web-\d+\.europe-west1\.run\.app/);
  },
  'Secret versions': async (reader) => {
    reader.write('.config/infra/config.yaml', 'expose_env: [STRIPE_KEY]\n');
    reader.env = { STRIPE_KEY: 'the-first-key' };
    await applied(reader);
    reader.env = { STRIPE_KEY: 'the-second-key' };
    await reader.type('infra plan shop.yaml --detailed-exitcode');
    reader.edit('revision: 1', 'revision: 2');
    await reader.type('infra plan shop.yaml --detailed-exitcode # exit 2');
  },
  'Bucket objects': applied,
  'VPC Service Controls perimeters': () => {},
});

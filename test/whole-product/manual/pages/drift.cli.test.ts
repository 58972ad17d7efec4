import { expect } from 'vitest';
import { byHand, FIREWALL, SHOP } from '../../../support/scenes/watching.ts';
import { inConsole } from '../support/clouds.ts';
import { followPage, type Reader } from '../support/reader.ts';
import { bucket, spelledOut, topic } from '../support/steps.ts';

const STEPS = `${topic('orders', 'labels: { team: shop }')}${bucket('uploads')}
- step: ssh
  action: google.compute.firewalls.ensure
  input: { name: ssh, allowed: [{ IPProtocol: tcp, ports: ["22"] }], sourceRanges: [10.0.0.0/8] }
`;

/** Applies the shop, and then lets Ann make one call. */
async function changed(reader: Reader, call: string, body = {}): Promise<void> {
  await reader.apply(spelledOut(STEPS));
  await inConsole(reader, (cloud) => byHand(cloud, 'ann', call, body));
}

const relabelled = (reader: Reader) =>
  changed(reader, `PATCH pubsub v1/${SHOP}/topics/orders`, {
    topic: { labels: { team: 'ops' } },
    updateMask: 'labels',
  });

async function endsInSync(reader: Reader): Promise<void> {
  await reader.rest();
  expect(await reader.type('infra drift shop.yaml')).toContain('No drift: 3 in sync.');
}

followPage('docs/guides/drift.md', {
  'Drift: find a change made by hand': relabelled,
  'Undo a change': async (reader) => {
    await relabelled(reader);
    await endsInSync(reader);
  },
  'Accept a change': async (reader) => {
    await relabelled(reader);
    await endsInSync(reader);
  },
  'Ignore a change': async (reader) => {
    await relabelled(reader);
    await reader.rest();
    expect(await reader.type('infra plan shop.yaml')).toContain('labels.team: ops → shop');
  },
  'Restore a deleted data store': async (reader) => {
    await reader.apply(spelledOut(STEPS));
    await inConsole(reader, (cloud) => cloud.outOfBand('DELETE', '/storage/v1/b/acme-uploads'));
  },
  'Fields that nobody declared': async (reader) => {
    await changed(reader, `PATCH compute compute/v1/${FIREWALL}`, { priority: 900 });
    await reader.type('infra plan shop.yaml --detailed-exitcode');
    await endsInSync(reader);
  },
  'Find roles that were granted by hand': async (reader) => {
    const policy = { bindings: [{ role: 'roles/editor', members: ['user:bob@acme.example'] }] };
    await changed(reader, `POST cloudresourcemanager v3/${SHOP}:setIamPolicy`, { policy });
    await reader.next();
    expect(reader.take()).toMatch(/^gcloud /);
  },
  'See only what is new': relabelled,
});

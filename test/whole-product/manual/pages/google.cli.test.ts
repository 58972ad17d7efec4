import { expect } from 'vitest';
import { followPage, type Reader } from '../support/reader.ts';

const valid = () => {};
const withTopic = (reader: Reader) => reader.after('Google Cloud');

followPage('docs/reference/google.md', {
  'Signing in': async (reader) => {
    reader.write('.config/infra/config.yaml', reader.take());
    await withTopic(reader);
    reader.edit('{ type: gcp_adc }', 'admin');
    await reader.type('infra plan shop.yaml');
  },
  Impersonation: withTopic,
  'Enable and disable APIs': async (reader) => {
    await reader.apply(reader.take());
  },
  'Declare any Google resource': (reader) => reader.apply(reader.take()),
  'Resources that Google names': (reader) => reader.apply(reader.take()),
  'Rename a resource that Google names': (reader) => reader.after('Resources that Google names'),
  'Lists with their own methods': valid,
  "Resources that can't be deleted": async (reader) => {
    await reader.apply(`
      - { step: orders, action: google.pubsub.topics.ensure, input: { name: orders } }
      - step: bi_engine
        action: google.bigqueryreservation.biReservation.ensure
        input: { name: projects/acme-shop/locations/EU/biReservation, size: 0 }`);
    reader.removeStep('bi_engine');
    expect(await reader.type('infra apply shop.yaml # exit 2')).toContain('infra forget');
    for (const line of reader.take().trim().split('\n')) await reader.type(`${line} --emulator`);
    await reader.type('infra apply shop.yaml');
  },
  Parallelism: withTopic,
  'Timeouts and retries': (reader) => reader.apply(reader.take()),
});

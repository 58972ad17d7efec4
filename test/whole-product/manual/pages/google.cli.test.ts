import { expect } from 'vitest';
import { asItStands, CONFIG, followPage, type Reader } from '../support/reader.ts';

const withTopic = (reader: Reader) => reader.after('Google Cloud');

followPage('docs/reference/google.md', {
  'Signing in': async (reader) => {
    reader.write(CONFIG, reader.take());
    await withTopic(reader);
    reader.edit('{ type: gcp_adc }', 'admin');
    await reader.type('infra plan shop.yaml');
  },
  Impersonation: withTopic,
  'Enable and disable APIs': (reader) => reader.apply(reader.take()),
  'Declare any Google resource': (reader) => reader.apply(reader.take()),
  'Resources that Google names': (reader) => reader.apply(reader.take()),
  'Rename a resource that Google names': (reader) => reader.after('Resources that Google names'),
  'Lists with their own methods': asItStands,
  "Resources that can't be deleted": async (reader) => {
    await reader.apply(`
      - { step: orders, action: google.pubsub.topics.ensure, input: { name: orders } }
      - step: bi_engine
        action: google.bigqueryreservation.biReservation.ensure
        input: { name: projects/acme-shop/locations/EU/biReservation, size: 0 }`);
    reader.removeStep('bi_engine');
    expect(await reader.type('infra apply shop.yaml # exit 2')).toContain('infra forget');
    await reader.next();
    await reader.type('infra apply shop.yaml');
  },
  Parallelism: withTopic,
  'Timeouts and retries': (reader) => reader.apply(reader.take()),
});

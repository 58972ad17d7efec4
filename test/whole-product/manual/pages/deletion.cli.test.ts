import { expect } from 'vitest';
import { givenUnowned } from '../support/clouds.ts';
import { followPage, type Reader } from '../support/reader.ts';
import { bucket, spelledOut, topic, topics, WEB } from '../support/steps.ts';

/** With these, the removal of one step is no mix-up. */
const OTHERS = topics('invoices', 'refunds');

async function removeOrders(reader: Reader) {
  await reader.apply(OTHERS + topic('orders'));
  reader.removeStep('orders');
}

followPage('docs/reference/deletion.md', {
  'Deleting resources': removeOrders,
  'Keep what you remove': removeOrders,
  Leftovers: async (reader) => {
    await reader.after('Keep what you remove');
    await reader.type('infra apply --confirm DIGEST');
    await reader.rest();
    await reader.type('infra apply shop.yaml # exit 2');
    expect(await reader.type('infra plan shop.yaml --prune')).toContain('1 to delete');
  },
  Protection: async (reader) => {
    await reader.apply(OTHERS + reader.take());
    reader.removeStep('mail');
    expect(await reader.plan()).toContain('mail: held (protected');
  },
  'Delete a bucket or a database': async (reader) => {
    await reader.apply(OTHERS + bucket('uploads'));
    reader.removeStep('uploads');
    await reader.rest();
    reader.add(/^unprotect:\n(?: .*\n)+/m.exec(reader.printed)?.[0] ?? '');
    expect(await reader.type('infra apply shop.yaml')).toContain('Result: 1 deleted');
  },
  'Delete a project, a key, or a resource that you protected': async (reader) => {
    const settings = '{ deletionProtectionEnabled: true, tier: db-custom-1-3840, edition: ENTERPRISE }';
    const input = `{ name: main, settings: ${settings}, databaseVersion: POSTGRES_17 }`;
    await reader.apply(
      spelledOut(`${OTHERS}- { step: db, action: google.sqladmin.instances.ensure, input: ${input} }`),
    );
    await reader.rest();
    await reader.apply();
    reader.removeStep('db');
    expect(await reader.type('infra apply shop.yaml')).toContain('Result: 1 deleted');
  },
  'Why a resource is not deleted': async (reader) => {
    const env = 'env: [{ name: TOPIC, value: projects/acme-shop/topics/events }], image';
    await reader.apply(OTHERS + topic('events') + WEB.replace('image', env));
    reader.removeStep('events');
    await reader.rest();
    reader.add(WEB);
    expect(await reader.plan()).toContain('1 to change, 1 to delete');
  },
  'Mix-ups': async (reader) => {
    await reader.apply(OTHERS);
    reader.edit('acme-shop', 'acme-dev');
    await reader.rest();
    expect(await reader.type('infra plan shop.yaml --prune')).toContain('2 to delete');
  },
  "Delete a resource that you don't own": async (reader) => {
    await givenUnowned(reader, 'legacy');
    await reader.rest();
    expect(await reader.plan()).toContain('1 to delete');
  },
  'What a delete takes along': async (reader) => {
    await reader.apply(OTHERS + reader.take());
    reader.removeStep('sales');
    reader.add('unprotect: ["google:bigquery:datasets:projects/acme-shop/datasets/sales"]');
    expect(await reader.type('infra plan shop.yaml --format json')).toContain('deleteContents=true');
  },
});

import { expect } from 'vitest';
import { followPage } from '../support/reader.ts';
import { topics } from '../support/steps.ts';

followPage('CHANGELOG.md', {
  'Decide whether removals delete': async (reader) => {
    const defaults = ['reconcile: enforce', 'stack: shop', 'project: acme-shop', 'auth: { type: gcp_adc }'];
    const head = `apiVersion: infra/v1\nmetadata: { name: shop }\ndefaults:\n  ${defaults.join('\n  ')}\n`;
    reader.write('shop.yaml', `${head}workflow: []\n`);
    await reader.apply(topics('orders', 'refunds', 'mails'));
    reader.removeStep('mails');
    expect(await reader.type('infra plan shop.yaml')).toContain('1 to delete');
    await reader.rest();
    expect(await reader.type('infra plan shop.yaml')).not.toContain('1 to delete');
  },
});

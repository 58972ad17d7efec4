import { expect } from 'vitest';
import { followPage, LOG, type Reader } from '../support/reader.ts';
import { bucket, topic, WEB } from '../support/steps.ts';

/** Leaves a project with resources, and neither a playbook nor a log. */
async function builtByHand(reader: Reader): Promise<void> {
  await reader.apply(topic('orders') + bucket('uploads') + WEB.replace('"gcr.io/acme-shop/web:v1"', 'web'));
  reader.remove('shop.yaml', LOG);
}

followPage('docs/guides/existing-resources.md', {
  'Import a project': builtByHand,
  'Import one resource': builtByHand,
  'Import into prod only': async (reader) => {
    await builtByHand(reader);
    await reader.type('infra import projects/acme-shop/topics/orders --stack prod --out orders.yaml');
    reader.playbook = 'app.yaml';
    reader.add(topic('mail'));
    reader.edit('stack: shop, ', '');
    for (const stack of ['dev', 'prod']) reader.write(`envs/${stack}.yaml`, 'project: acme-shop\n');
    await reader.rest();
    expect(await reader.type('infra plan --stack dev')).not.toContain('orders');
  },
  'Build a second environment from an import': (reader) => reader.after('Import a project'),
  'What an import covers': builtByHand,
  'Read a resource without managing it': async (reader) => {
    await builtByHand(reader);
    await reader.apply(reader.take());
    expect(await reader.type('infra show worker')).toContain('projects/acme-shop/topics/orders');
  },
});

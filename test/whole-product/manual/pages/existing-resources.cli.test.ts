import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { followPage, type Reader } from '../support/reader.ts';

/** Leaves a project with resources, and neither a playbook nor a log. */
async function builtByHand(reader: Reader): Promise<void> {
  await reader.apply(`
- { step: orders, action: google.pubsub.topics.ensure, input: { name: orders } }
- { step: uploads, action: google.storage.buckets.ensure, input: { name: acme-uploads, location: EU } }
- { step: web, action: google.run.services.ensure, input: { name: web, template: { containers: [{ image: web }] } } }
`);
  for (const name of ['shop.yaml', '.infra/emulator/eventlog.jsonl']) rmSync(join(reader.folder, name));
}

followPage('docs/guides/existing-resources.md', {
  'Import a project': builtByHand,
  'Import one resource': builtByHand,
  'Import into prod only': async (reader) => {
    await builtByHand(reader);
    await reader.type('infra import projects/acme-shop/topics/orders --stack prod --out orders.yaml');
    reader.playbook = 'app.yaml';
    reader.add('- { step: mail, action: google.pubsub.topics.ensure, input: { name: mail } }');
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
    expect(await reader.type('infra show worker --emulator')).toContain('projects/acme-shop/topics/orders');
  },
});

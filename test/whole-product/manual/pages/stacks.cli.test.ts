import { followPage, type Reader } from '../support/reader.ts';
import { topic } from '../support/steps.ts';

async function applyBoth(reader: Reader): Promise<void> {
  await reader.after('Several stacks at once');
  await reader.type('infra apply --confirm DIGEST');
}

followPage('docs/reference/stacks.md', {
  'Several stacks at once': (reader) => reader.after('Stacks'),
  'Deferred stacks': (reader) => reader.after('Stacks'),
  'Destroy in reverse order': applyBoth,
  'Split a stack into playbooks': (reader) => {
    reader.add(topic('orders'));
    reader.write('network.yaml', reader.read().replace('name: shop', 'name: network').replaceAll('orders', 'links'));
  },
  'Resources that no playbook covers': async (reader) => {
    await applyBoth(reader);
    reader.write('shop.yaml', reader.read().replace('name: shop', 'name: store').replaceAll('orders', 'mail'));
  },
});

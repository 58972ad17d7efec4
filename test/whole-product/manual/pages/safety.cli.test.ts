import { followPage } from '../support/reader.ts';

followPage('docs/safety.md', {
  Safety: async (reader) => {
    reader.add('- { step: orders, action: google.pubsub.topics.ensure, input: { name: orders } }');
    await reader.type('infra plan shop.yaml');
    reader.edit('name: orders', 'name: payments');
  },
});

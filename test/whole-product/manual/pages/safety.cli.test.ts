import { followPage } from '../support/reader.ts';
import { topic } from '../support/steps.ts';

followPage('docs/safety.md', {
  Safety: async (reader) => {
    reader.add(topic('orders'));
    await reader.type('infra plan shop.yaml');
    reader.edit('name: orders', 'name: payments');
  },
});

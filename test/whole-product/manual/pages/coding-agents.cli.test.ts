import { followPage } from '../support/reader.ts';
import { topic } from '../support/steps.ts';

followPage('docs/guides/coding-agents.md', {
  'When a coding agent writes the playbooks': (reader) => reader.add(topic('orders', 'messageRetention: 600s')),
});

import { followPage } from '../support/reader.ts';

followPage('docs/guides/coding-agents.md', {
  'When a coding agent writes the playbooks': (reader) =>
    reader.add(
      '- { step: orders, action: google.pubsub.topics.ensure, input: { name: orders, messageRetention: 600s } }',
    ),
});

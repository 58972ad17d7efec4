import { expect } from 'vitest';
import { followPage } from '../support/reader.ts';
import { topic } from '../support/steps.ts';

followPage('docs/reference/command-line.md', {
  'The command line': (reader) => reader.add(topic('orders')),
  'How commands find playbooks': async (reader) => {
    await reader.apply(topic('orders'));
    await reader.rest();
    expect(reader.printed).toContain('No drift: 1 in sync');
  },
  'Confirming and interrupting': async (reader) => {
    reader.add(topic('orders'));
    await reader.rest();
    expect(reader.printed).toContain('Result: 1 created');
  },
  'What a digest covers': async (reader) => {
    await reader.apply(topic('orders', 'messageRetentionDuration: 86400s'));
    reader.edit('86400s', '172800s');
    await reader.type('infra plan shop.yaml');
    reader.edit('172800s', '259200s');
  },
  'A stored plan and changed files': async (reader) => {
    reader.add(topic('orders', 'labels: { release: "{{ workload.tag }}", team: "{{ workload.team }}" }'));
    reader.write('prod.yaml', 'team: shop\n');
    await reader.rest();
    expect(await reader.type('infra show orders')).toMatch(/release: v2\s+team: shop/);
  },
});

import { expect } from 'vitest';
import { followPage, type Reader } from '../support/reader.ts';

const planFirst = (reader: Reader) => reader.after('Reports, formats and prices');

async function applyTopics(reader: Reader): Promise<void> {
  await reader.apply(`
- step: topics
  loop: [orders, mail]
  action: google.pubsub.topics.ensure
  input: { name: "{{ item }}" }`);
}

followPage('docs/reference/formats.md', {
  'How a report ends': applyTopics,
  'What is not checked': applyTopics,
  'Output formats': async (reader) => {
    await planFirst(reader);
    await reader.rest();
    expect(reader.read('plan.html')).toContain('<html');
    expect(reader.read('plan.md')).toContain('### Plan');
    expect(JSON.parse(reader.read('plan.txt')).command).toBe('plan');
  },
  Dangers: async (reader) => {
    await planFirst(reader);
    const [command = ''] = reader.take().split(' \\\n');
    const { steps } = JSON.parse((await reader.run(command.split(' ').slice(1))).stdout);
    expect(steps).toContainEqual(expect.objectContaining({ address: 'readers', dangers: ['public-access'] }));
  },
});

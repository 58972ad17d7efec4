import { followPage, LOG, type Reader } from '../support/reader.ts';
import { topic } from '../support/steps.ts';

const applied = (reader: Reader) => reader.apply(topic('orders'));

followPage('docs/reference/event-log.md', {
  'The event log': applied,
  'Choosing a log': async (reader) => {
    await reader.next();
    reader.add(topic('orders'));
  },
  'What `log verify` proves': async (reader) => {
    await applied(reader);
    await reader.next();
    reader.edit('"operation":"create"', '"operation":"update"', LOG);
  },
  "A run's commit": async (reader) => {
    reader.add(topic('orders'));
    for (const line of ['git init', 'git add shop.yaml', 'git commit -m Topic']) await reader.type(line);
    await applied(reader);
  },
});

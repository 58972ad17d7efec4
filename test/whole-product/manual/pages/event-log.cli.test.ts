import { execFileSync } from 'node:child_process';
import { followPage, type Reader } from '../support/reader.ts';

const TOPIC = '- { step: orders, action: google.pubsub.topics.ensure, input: { name: orders } }';
const LOG = '.infra/emulator/eventlog.jsonl';

async function applied(reader: Reader): Promise<void> {
  await reader.apply(TOPIC);
}

followPage('docs/reference/event-log.md', {
  'The event log': applied,
  'Choosing a log': async (reader) => {
    await reader.next();
    reader.add(TOPIC);
  },
  'What `log verify` proves': async (reader) => {
    await applied(reader);
    await reader.next();
    reader.edit('"operation":"create"', '"operation":"update"', LOG);
  },
  "A run's commit": async (reader) => {
    reader.add(TOPIC);
    reader.env = { PATH: process.env['PATH'] ?? '' };
    const git = (line: string) => execFileSync('git', line.split(' '), { cwd: reader.folder });
    git('init --quiet');
    git('add shop.yaml');
    git('-c user.name=Ann -c user.email=ann@example.com commit --quiet --message Topic');
    await applied(reader);
  },
});

import { expect, it } from 'vitest';
import { expectExit } from '../../support/cloud/google.ts';
import { openProjectWith } from '../../support/cloud/resources.ts';
import { topic } from '../../support/scenes/data-stores.ts';

it.each([
  ['a skipped line', '{}\n{broken\n{}\n'],
  ['an invalid fact', '{"provider_fact":{"urn":"google:x","protect":true}}\n'],
])('deletes nothing while a log has %s', async (_, text) => {
  const cloud = await openProjectWith([topic('aaa')]);
  cloud.writeText('theirs.jsonl', text);
  cloud.declare([topic('other')]);
  const logs = ['--read-eventlog', 'theirs.jsonl', '--skip-invalid'];
  expectExit(await cloud.converge('--prune', ...logs), 5);
  expect(cloud.writes.filter((one) => one.startsWith('DELETE'))).toEqual([]);
  expect(cloud.writes.at(-1)).toContain('topics/other');
  expectExit(await cloud.run(['orphans', 'playbook.yaml', '--plan-destroy', 'clean.yaml', ...logs]), 5);
});

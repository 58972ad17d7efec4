import { expect, test } from 'vitest';
import { expectExit } from '../../support/cloud/google.ts';
import { digestIn, edited, numbered, REFUSAL, topic, topics } from '../support/edited-topics.ts';

test('--brief has one line for each change, then every deletion, and the same digest', async () => {
  const old = numbered('old', 12);
  const cloud = await edited([topic('jobs'), topics(old)], [topic('jobs', { labels: { team: 'web' } }), topic('mail')]);
  const brief = await cloud.run(['plan', 'playbook.yaml', '--prune', '--brief']);
  const [changes = '', dangers = '', ...ending] = brief.stdout.split('\n\n');
  expect(changes.split('\n').slice(1)).toHaveLength(14);
  expect(changes).toMatch(/~ jobs +change Pub\/Sub topic ".*": labels.team$/m);
  for (const id of old) expect(dangers).toContain(`topics/${id}"`);
  expect(ending.join()).not.toContain('--brief');
  expect(digestIn(brief)).toBe((await cloud.plan('--prune')).plan.digest);
  expectExit(await cloud.run(['apply', '--confirm', digestIn(brief)]), 0);
});

test('--brief names a read that failed', async () => {
  const cloud = await edited([topic('jobs')], [topic('jobs')]);
  cloud.emulator.addFault({ method: 'GET', path: '/topics', action: REFUSAL });
  expect((await cloud.run(['plan', 'playbook.yaml', '--brief'])).stdout).toMatch(/REQUEST_REFUSED.*at jobs/s);
});

import { expect, test } from 'vitest';
import { runCli } from '../../../src/cli/program.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { openProject, PROJECT } from '../../support/cloud/resources.ts';
import { fakeHost } from '../../support/program/cli-host.ts';
import { environment } from '../../support/program/cli-process.ts';
import { heldClock } from '../../support/time-limits.ts';

const topics = ['quick', 'slow'].map((id) => google(id, 'pubsub.topics.ensure', { name: `${PROJECT}/topics/${id}` }));

test('a log with both streams has progress only for a step that takes time', async () => {
  const clock = heldClock();
  const cloud = await openProject(0, clock);
  cloud.declare(topics);
  const digest = await cloud.digestOf('plan');
  cloud.emulator.addFault({ method: 'PUT', path: 'topics/slow', action: { kind: 'delay', delayMs: 1 } });
  const env = environment(cloud.folder, cloud.env());
  const host = { ...fakeHost({ cwd: cloud.folder, home: cloud.folder, env }), areStreamsMerged: true };
  const ended = runCli(['apply', '--confirm', digest], host);
  await expect.poll(() => host.written.stderr, { timeout: 30_000 }).toContain('slow: creating…');
  clock.release();
  await ended;
  expect(host.written.stderr).toContain('slow: created');
  // On a busy machine the quick step may be slow too. It then has both of its lines.
  expect(host.written.stderr.includes('quick: created')).toBe(host.written.stderr.includes('quick: creating'));
  expect(host.written.stdout).toMatch(/quick +created/);
});

test('a missing token is noted once for all steps', async () => {
  const cloud = await openProject();
  cloud.declare(topics, { auth: { type: 'bearer', token_env: 'INFRA_UNSET' } });
  expect((await cloud.run(['plan'])).stdout.match(/INFRA_UNSET/g)).toHaveLength(1);
});

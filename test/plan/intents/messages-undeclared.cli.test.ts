import { expect, it } from 'vitest';
import { google } from '../../support/cloud/playbooks.ts';
import { openProjectWith, PROJECT } from '../../support/cloud/resources.ts';

const topic = (id: string) => google(id, 'pubsub.topics.ensure', { name: `${PROJECT}/topics/${id}` });

it('gives no all-clear beside an unfinished create whose step is gone', async () => {
  const cloud = await openProjectWith([topic('orders')]);
  cloud.declare([topic('orders'), topic('stray')]);
  await cloud.applied();
  // The log of a run that was killed right after its request.
  const rows = cloud.readText('.infra/eventlog.jsonl').split('\n');
  const intent = rows.findIndex((row) => row.includes('topics/stray'));
  cloud.writeText('.infra/eventlog.jsonl', `${rows.slice(0, intent + 1).join('\n')}\n`);
  cloud.declare([topic('orders')]);
  for (const words of [['plan', '--brief'], ['orphans']]) {
    const { code, stdout } = await cloud.run([...words, 'playbook.yaml']);
    expect([code, stdout]).toEqual([0, expect.stringMatching(/OPEN_INTENT.*stray/s)]);
    expect(stdout).not.toMatch(/Nothing to do|No orphans/);
  }
});

import { expect, test } from 'vitest';
import { google } from '../support/cloud/playbooks.ts';
import { openProjectWith } from '../support/cloud/resources.ts';

test.each(['orders', '{{ steps.topic.resource.name }}'])(
  'a target is accepted without its excluded dependency %s',
  async (reference) => {
    const cloud = await openProjectWith(
      [
        google('topic', 'pubsub.topics.ensure', { name: 'orders', labels: { team: 'web' } }),
        google('sub', 'pubsub.subscriptions.ensure', { name: 'worker', topic: reference, ackDeadlineSeconds: 20 }),
      ],
      { project: 'acme-logs' },
    );
    const edit = (path: string, body: object) =>
      cloud.outOfBand('PATCH', `/v1/projects/acme-logs/${path}`, body, 'pubsub');
    await edit('topics/orders', { topic: { labels: { team: 'unwanted' } }, updateMask: 'labels' });
    await edit('subscriptions/worker', { subscription: { ackDeadlineSeconds: 60 }, updateMask: 'ackDeadlineSeconds' });
    expect((await cloud.json('adopt playbook.yaml --target sub')).summary.adopt).toBe(2);
    expect((await cloud.json('adopt playbook.yaml --exclude topic')).summary.adopt).toBe(0);

    await cloud.confirm('adopt playbook.yaml --write --target sub --exclude topic');
    expect(cloud.readText('playbook.yaml')).toContain('ackDeadlineSeconds: 60');
    expect(cloud.readText('playbook.yaml') + JSON.stringify(cloud.rows)).not.toContain('unwanted');
    expect((await cloud.plan()).plan.steps.map(({ change }) => change)).toEqual(['update', 'none']);
  },
);

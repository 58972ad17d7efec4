import { describe, expect, test } from 'vitest';
import type { AnyCloud } from '../../support/cloud/any-cloud.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { openProjectWith, PROJECT } from '../../support/cloud/resources.ts';
import { openServices } from '../../support/yandex-services/steps.ts';

const topic = (team: string) => [
  google('it', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/it`, labels: { team } }),
];

const SCENES: Readonly<Record<string, () => Promise<AnyCloud>>> = {
  'a create on Google': () => openProjectWith(topic('shop')),
  'a create on Yandex': () => openServices({ it: ['vpc.network', { name: 'it' }] }),
  'an update': async () => {
    const cloud = await openProjectWith(topic('shop'));
    cloud.declare(topic('web'));
    await cloud.applied();
    return cloud;
  },
};

describe.each(Object.entries(SCENES))('a run was killed after %s had landed', (_, open) => {
  test.each([
    [
      'plan',
      /but the log lacks .*\nThis plan records 1 interrupted request \(it\), with no cloud change\.\nTo apply exactly this:\n\s*infra (.*)\n/,
    ],
    ['drift', /OPEN_INTENT.*infra (recover[^\n]*)/s],
  ])('the command that %s prints ends the drift', async (verb, advice) => {
    const cloud = await open();
    const rows = cloud.readText('.infra/eventlog.jsonl').split('\n');
    const intent = rows.findLastIndex((row) => row.includes('"type":"provider.intent"'));
    cloud.writeText('.infra/eventlog.jsonl', `${rows.slice(0, intent + 1).join('\n')}\n`);
    expect(await cloud.drift()).toMatchObject({ code: 2 });
    const { stdout, stderr } = await cloud.run([verb, 'playbook.yaml']);
    expect(stdout + stderr).toMatch(advice);
    expect(await cloud.run(advice.exec(stdout + stderr)?.[1]?.split(' ') ?? [])).toMatchObject({ code: 0 });
    expect(await cloud.drift()).toMatchObject({ code: 0 });
    expect((await cloud.run(['plan', 'playbook.yaml'])).stdout).toContain('Nothing to do');
  });
});

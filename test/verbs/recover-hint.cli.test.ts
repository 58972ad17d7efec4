import { expect, test } from 'vitest';
import { expectExit, openCloudInside } from '../support/cloud/google.ts';
import { google } from '../support/cloud/playbooks.ts';

const TOPIC = google('topic', 'pubsub.topics.ensure', { name: 'projects/acme-web/topics/{{ workload.name }}' });
const FLAGS = ['--stack', 'dev', '--set', 'name=orders', '--eventlog', 'own.jsonl'];

test('a write that Google answers with 500 is told so, and the printed recover settles it', async () => {
  const cloud = await openCloudInside({ seed: { projects: [{ projectId: 'acme-web' }] } });
  cloud.write({ steps: [TOPIC] });
  const { digest } = (await cloud.plan(...FLAGS)).plan;
  const body = { error: { code: 500, status: 'INTERNAL', message: 'Internal error' } };
  cloud.emulator.addFault({ method: 'PUT', path: '/topics/', action: { kind: 'respond', status: 500, body } });
  const applied = await cloud.run(['apply', '--eventlog', 'own.jsonl', '--confirm', digest ?? '']);
  expectExit(applied, 7);
  expect(applied.stdout).toContain('uncertain: returned an error');
  cloud.emulator.clearFaults();
  expect((await cloud.plan(...FLAGS)).stdout).toContain('an earlier run got the error HTTP 500');

  const printed = /^ +infra (recover .*)$/m.exec(applied.stdout)?.[1] ?? '';
  expect(printed).toBe('recover playbook.yaml --set name=orders --stack dev --eventlog own.jsonl');
  const recovered = await cloud.run(printed.split(' '));
  expectExit(recovered, 0);
  expect(recovered.stdout).toContain('1 settled.');
});

import { expect, test } from 'vitest';
import { expectExit, openCloudInside } from '../support/cloud/google.ts';
import { google } from '../support/cloud/playbooks.ts';
import { openProject, PROJECT } from '../support/cloud/resources.ts';

const TOPIC = google('topic', 'pubsub.topics.ensure', { name: 'projects/acme-web/topics/{{ workload.name }}' });
const SERVICE = `${PROJECT}/locations/europe-west1/services/web`;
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

test('a request whose effect a read shows is not called a success while the cloud still works on it', async () => {
  const cloud = await openProject();
  const declareImage = (image: string) =>
    cloud.declare([google('web', 'run.services.ensure', { name: SERVICE, template: { containers: [{ image }] } })]);
  declareImage('web:1');
  await cloud.applied();
  declareImage('web:2');
  await cloud.applied();
  const rows = cloud.readText('.infra/eventlog.jsonl').split('\n');
  const intent = rows.findLastIndex((row) => row.includes('"type":"provider.intent"'));
  cloud.writeText('.infra/eventlog.jsonl', `${rows.slice(0, intent + 1).join('\n')}\n`);
  const live = Object(await cloud.outOfBand('GET', `/v2/${SERVICE}`, undefined, 'run'));
  const body = { ...live, reconciling: true, terminalCondition: { type: 'Ready', state: 'CONDITION_RECONCILING' } };
  cloud.emulator.addFault({ method: 'GET', path: '/services/web$', action: { kind: 'respond', status: 200, body } });
  const { stdout } = await cloud.run(['recover', 'playbook.yaml']);
  expect(stdout).toContain('the cloud is still working on the request; the log now records it');
});

import { expect, it } from 'vitest';
import { allServicesAt } from '../../../src/core/steps/service-short-names.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { openProject, PROJECT } from '../../support/cloud/resources.ts';

const topic = (name: string, tool = {}) =>
  google(name, 'pubsub.topics.ensure', { name: `${PROJECT}/topics/${name}` }, tool);

it('holds a prune if the steps use several servers, until a delete step names the server', async () => {
  const [usual, other] = [await openProject(), await openProject()];
  const atOther = { endpoint: other.emulator.url };
  const allowed = ['--allow-endpoint', other.emulator.url];
  const staying = [topic('audit'), topic('mails', atOther)];
  const name = `${PROJECT}/topics/orders`;
  usual.declare([...staying, topic('orders', atOther)]);
  await usual.applied(...allowed);
  usual.declare(staying);
  // Its absence from the usual server proves nothing.
  await usual.converge('--prune', ...allowed);
  await usual.outOfBand('PUT', `/v1/${name}`, {}, 'pubsub');
  usual.resetRequests();
  other.resetRequests();
  for (const command of ['plan --prune', 'destroy --prune', 'orphans --plan-destroy clean.yaml'])
    expect(JSON.stringify(await usual.json(`${command} playbook.yaml`, ...allowed)), command).toContain(
      'its server is not certain',
    );
  await usual.converge('--prune', ...allowed);

  usual.declare([...staying, google('gone', 'pubsub.topics.delete', { name }, atOther)]);
  await usual.applied('--prune', ...allowed);
  expect([usual.writes, other.writes]).toEqual([[], [`DELETE /v1/${name}`]]);
});

it('prunes if the endpoints are spellings of one server', async () => {
  const cloud = await openProject();
  const staying = [topic('audit'), topic('mails', { endpoint: { 'pubsub.googleapis.com': cloud.emulator.url } })];
  cloud.declare([...staying, topic('orders')]);
  await cloud.applied();
  cloud.declare(staying);
  await cloud.applied('--prune');
  expect(cloud.writes).toContain(`DELETE /v1/${PROJECT}/topics/orders`);
});

it("prunes a resource if all steps agree on its service's server", async () => {
  const [usual, other] = [await openProject(), await openProject()];
  const atOther = { endpoint: { ...allServicesAt(usual.emulator.url), 'pubsub.googleapis.com': other.emulator.url } };
  const allowed = ['--allow-endpoint', other.emulator.url];
  const name = `${PROJECT}/global/healthChecks/web`;
  const check = google('check', 'compute.healthChecks.ensure', { name, type: 'TCP', tcpHealthCheck: { port: 80 } });
  const staying = [topic('mails', atOther), topic('audit')];
  usual.declare([...staying, topic('orders'), check]);
  await usual.applied(...allowed);
  usual.declare(staying);
  await usual.json('orphans --plan-destroy clean.yaml playbook.yaml', ...allowed);
  expect(usual.readText('clean.yaml').match(/\w+\.delete/g)).toEqual(['healthChecks.delete']);
  usual.resetRequests();
  other.resetRequests();
  await usual.converge('--prune', ...allowed);
  expect([usual.writes, other.writes]).toEqual([[`DELETE /compute/v1/${name}`], []]);
});

it('holds a prune that sends no request, because no host shows its server', async () => {
  const [usual, other] = [await openProject(), await openProject()];
  const allowed = ['--allow-endpoint', other.emulator.url];
  const staying = [topic('audit'), topic('mails', { endpoint: other.emulator.url })];
  const input = { project_id: 'acme-logs', service: 'pubsub.googleapis.com' };
  usual.declare([...staying, google('agent', 'serviceusage.serviceIdentities.ensure', input)]);
  await usual.applied(...allowed);
  usual.declare(staying);
  expect((await usual.plan('--prune', ...allowed)).stdout).toContain('its server is not certain');
});

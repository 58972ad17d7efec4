import { expect, it } from 'vitest';
import { expectExit, stepAt } from '../support/cloud/google.ts';
import { google } from '../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../support/cloud/resources.ts';

const GRANT = [
  google('agent', 'serviceusage.serviceIdentities.ensure', {
    project_id: 'acme-logs',
    service: 'pubsub.googleapis.com',
  }),
  google('topic', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/failed` }),
  google('it', 'iam.bindings.ensure', {
    resource: '{{ steps.topic.resource }}',
    role: 'roles/pubsub.publisher',
    member: '{{ steps.agent.resource.member }}',
  }),
];

const address = (team: string) =>
  google('address', 'compute.addresses.ensure', { name: `${PROJECT}/global/addresses/site`, labels: { team } });
const rule = (source: string, more = {}) =>
  google('it', 'compute.firewalls.ensure', {
    name: `${PROJECT}/global/firewalls/site`,
    allowed: [{ IPProtocol: 'tcp' }],
    sourceRanges: [source],
    ...more,
  });
const LATE_RANGE = '{{ steps.address.resource.address }}/32';

it('names who gained a role in every format of the report', async () => {
  const cloud = await openProject();
  cloud.declare(GRANT);
  const { plan } = await cloud.plan();
  expect(JSON.stringify(stepAt(plan, 'it').danger_details)).toContain('known after apply');
  const files = ['json', 'markdown', 'html', 'sarif', 'junit'];
  const outs = files.flatMap((format) => ['--out', `${format}=report.${format}`]);
  const applied = await cloud.run(['apply', 'playbook.yaml', '--confirm', plan.digest ?? '', ...outs]);
  expectExit(applied, 0);
  for (const text of [applied.stdout, ...files.map((format) => cloud.readText(`report.${format}`))]) {
    expect(text.replace(/\s+/g, ' ')).not.toContain('known after apply');
    expect(text).toContain('gcp-sa-pubsub');
  }
});

it('gives the value that an update has sent', async () => {
  const cloud = await openProject();
  await applySteps(cloud, [rule('10.0.0.0/8')]);
  cloud.declare([address('a'), rule(LATE_RANGE)]);
  const { report } = await cloud.converge();
  const range = `${Object(stepAt(report, 'address').resource).address}/32`;
  expect(stepAt(report, 'it')).toMatchObject({ outcome: 'changed', diff: { sourceRanges: { desired: [range] } } });
  expect(JSON.stringify(report)).not.toContain('known after apply');
});

it('leaves a field out of the diff whose value has turned out to be the live one', async () => {
  const cloud = await openProject();
  await applySteps(cloud, [address('a'), rule(LATE_RANGE)]);
  cloud.declare([address('b'), rule(LATE_RANGE, { description: 'The site' })]);
  const { diff, dangers } = stepAt((await cloud.converge()).report, 'it');
  expect([Object.keys(diff), dangers]).toEqual([['description'], []]);
});

it('keeps the placeholder of a result that a failure has left unknown', async () => {
  const cloud = await openProject();
  cloud.declare([address('a'), rule(LATE_RANGE)]);
  const body = { error: { code: 400, message: 'No.' } };
  cloud.emulator.addFault({ method: 'POST', path: 'addresses', action: { kind: 'respond', status: 400, body } });
  expect(stepAt((await cloud.converge()).report, 'it')).toMatchObject({
    outcome: 'blocked',
    desired: { sourceRanges: ['(known after apply: address.resource.address)/32'] },
  });
});

import { expect, it } from 'vitest';
import { codesOf, expectExit, ORG, stepAt } from '../../../support/cloud/google.ts';
import { payloads } from '../../../support/cloud/keys.ts';
import { google, grant, project } from '../../../support/cloud/playbooks.ts';
import { everythingIn } from '../../../support/cloud/yandex.ts';
import { PROJECT, publisher, ROLE, RUNNER, shop } from '../../../support/scenes/late-values.ts';

const source = (labels: object = { team: 'web' }) =>
  google('topic', 'pubsub.topics.ensure', { name: `projects/${PROJECT}/topics/news`, labels });
const late = (expression: string) => `{{ ${expression} if steps.topic.resource.labels else none }}`;
const lab = (input: object) => project('it', { project_id: 'acme-lab', parent: ORG, ...input });
const audit = (auditLogConfigs: unknown) =>
  google('it', 'iam.auditConfigs.ensure', { resource: `projects/${PROJECT}`, service: 'allServices', auditLogConfigs });

it.concurrent.each([
  ['all audit logs', audit(late("[dict(logType='DATA_READ'), dict(logType='ADMIN_READ')]"))],
  ["a log's type", audit([{ logType: late("'DATA_READ'"), exemptedMembers: late("['group:a@acme.example']") }])],
  ["a project's labels", lab({ labels: late('dict(size=3)') })],
  ['no labels', lab({ labels: late('none'), display_name: late("''") })],
])('%s may come late', async (_, step) => {
  const cloud = await shop(source(), step);
  expectExit(await cloud.plan('--offline'), 0);
  await cloud.applied();
  expectExit(await cloud.plan('--detailed-exitcode'), 0);
  expectExit(await cloud.run(['drift', 'playbook.yaml', '--strict']), 0);
});

it.concurrent.each([
  ['a text for labels', lab({ labels: late("'web'") })],
  ['a bad label', lab({ labels: late("dict(team='Web')") })],
  ['a list for a name', lab({ display_name: late('[1]') })],
  ['a text for the audit logs', audit(late("'DATA_READ'"))],
  ['no audit logs', audit(late('none'))],
  ['an empty member', publisher(`serviceAccount:${late("''")}`, 'it')],
  ['a service account as a user', publisher(`user:${late(`'${RUNNER}'`)}`, 'it')],
])('%s fails the step before its write', async (_, step) => {
  const cloud = await shop(source(), step);
  const { diagnostics } = stepAt((await cloud.converge()).report, 'it');
  expect(codesOf(diagnostics.filter(({ severity }) => severity === 'error'))).toEqual(['INVALID_VALUE']);
  expect(cloud.writes).toHaveLength(1);
});

it.concurrent('a late string is normalised as a written one is', async () => {
  const network = `projects/${PROJECT}/global/networks/main`;
  const range = { project: PROJECT, name: 'peers', network, addressType: 'INTERNAL', purpose: 'VPC_PEERING' };
  const link = `https://www.googleapis.com/compute/v1/projects/${PROJECT}/global/networks/{{ steps.topic.resource.labels.team }}`;
  const input = { network: link, reservedPeeringRanges: ['peers'] };
  const cloud = await shop(
    source({ team: 'main' }),
    google('net', 'compute.networks.ensure', { name: network, autoCreateSubnetworks: false }),
    google('range', 'compute.addresses.ensure', { ...range, prefixLength: 20 }),
    google('it', 'servicenetworking.services.connections.ensure', input, {}, { depends_on: ['range'] }),
  );
  expect(stepAt(await cloud.applied(), 'it').provider_fact?.desired).toMatchObject({ network });
  expectExit(await cloud.plan('--detailed-exitcode'), 0);
});

it.concurrent("a grant's late resource that Google takes as it is keeps its spelling in the URN", async () => {
  const resource = '//iam.googleapis.com/projects/-/serviceAccounts/{{ steps.topic.resource.labels.team }}';
  const email = `@${PROJECT}.iam.gserviceaccount.com`;
  const cloud = await shop(
    source({ team: 'worker' }),
    google('account', 'iam.serviceAccounts.ensure', { project: PROJECT, name: 'worker' }),
    google(
      'it',
      'iam.bindings.ensure',
      { resource: resource + email, role: 'roles/iam.serviceAccountUser', member: 'group:a@acme.example' },
      {},
      { depends_on: ['account'] },
    ),
  );
  expect(stepAt(await cloud.applied(), 'it').urn).toContain('/projects/-/serviceAccounts/worker@');
});

it.concurrent("a label that leaves a project's late labels is removed", async () => {
  const copy = lab({ labels: '{{ steps.topic.resource.labels }}' });
  const cloud = await shop(source({ team: 'web', tier: 'gold' }), copy);
  await cloud.applied();
  cloud.write({ steps: [source({ team: 'data' }), copy] });
  await cloud.applied('--prune');
  expect(cloud.projectOf('acme-lab').labels).toEqual({ team: 'data' });
});

it.concurrent.each([
  lab({ undelete: late('true') }),
  grant('it', { project_id: PROJECT, role: ROLE, member: 'domain:a.example', condition: late('dict(title=1)') }),
  grant('it', { project_id: PROJECT, role: late(`'${ROLE}'`), member: 'domain:a.example' }),
])('an input that identifies or steers is one error: %j', async (step) => {
  const { failure } = await (await shop(source(), step)).fail(['plan', 'playbook.yaml']);
  expect(codesOf(failure.diagnostics)).toEqual(['STATIC_REQUIRED']);
});

it.concurrent('a late secret stays out of every output and file, also through filters', async () => {
  const secret = `projects/${PROJECT}/secrets/db`;
  const data = '{{ (env.DB_PASSWORD ~ steps.topic.resource.labels.team) | upper }}';
  const cloud = await shop(
    source(),
    google('secret', 'secretmanager.secrets.ensure', { name: secret, replication: { automatic: {} } }),
    google('version', 'secretmanager.secrets.versions.ensure', { secret, data }),
  );
  cloud.writeText('.config/infra/config.yaml', 'expose_env: [DB_PASSWORD]\n');
  const env = { DB_PASSWORD: 'canary-7f3a' };
  const planned = await cloud.run(['plan', 'playbook.yaml', '--format', 'json'], env);
  expectExit(planned, 0);
  const { digest } = JSON.parse(planned.stdout);
  const ended = await cloud.run(['apply', 'playbook.yaml', '-v', '--confirm', digest], env);
  expectExit(ended, 0);
  expect(payloads(cloud)).toEqual(['CANARY-7F3AWEB']);
  expect([planned.stdout, ended.stdout, ended.stderr, everythingIn(cloud.folder)].join()).not.toMatch(
    /canary|Q0FOQVJZ/i,
  );
});

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ACCOUNT, ACCOUNT_ID, ORG, openCloudInside, SEED } from '../../../support/cloud/google.ts';
import { infraInside } from '../../../support/program/cli-host.ts';
import { digestIn } from '../../../support/program/quoted-output.ts';
import { signIn } from '../../../support/scenes/personal-login.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const project = (projectId: string) => ({ projectId, parent: ORG, billingAccountName: ACCOUNT, defaultApis: true });
const seed = { ...SEED, projects: [project('acme-shop'), project('my-sandbox')] };
const CONFIGURED = { env: { GOOGLE_CLOUD_QUOTA_PROJECT: 'my-sandbox' } };

function playbook(...steps: readonly string[]): string {
  const head = 'apiVersion: infra/v1\nmetadata: { name: shop }\n';
  const defaults = 'defaults: { stack: shop, reconcile: enforce, auth: { type: gcp_adc } }\n';
  return `${head}${defaults}workflow:\n${steps.map((step) => `  - ${step}\n`).join('')}`;
}

const NEW_PROJECT = `{ step: project, use: infra/project, with: { project: acme-new, parent: ${ORG}, billing_account: ${ACCOUNT_ID}, services: [iam, pubsub, run, secretmanager] } }`;
const contentsOf = (id: string) => ({
  account: `{ step: account, action: google.iam.serviceAccounts.ensure, input: { project: ${id}, account_id: worker } }`,
  topic: `{ step: topic, action: google.pubsub.topics.ensure, input: { name: projects/${id}/topics/orders } }`,
  secret: `{ step: secret, action: google.secretmanager.secrets.ensure, input: { name: projects/${id}/secrets/key, replication: { automatic: {} } } }`,
  web: `{ step: web, depends_on: [topic], action: google.run.services.ensure, input: { name: projects/${id}/locations/europe-west1/services/web, template: { containers: [{ image: web }] } } }`,
});
const budget = (name: string) =>
  `{ step: ${name}, depends_on: [project], action: google.billingbudgets.budgets.ensure, input: { parent: ${ACCOUNT}, displayName: ${name}, amount: { specifiedAmount: { units: "10" } } } }`;
const keyPolicy = (id: string) =>
  `{ step: keys, action: google.orgpolicy.policies.ensure, input: { name: projects/${id}/policies/iam.disableServiceAccountKeyCreation, spec: { rules: [{ enforce: true }] } } }`;
const commandsIn = (output: string) => [...new Set(output.replace(/ \\\n +/g, ' ').match(/gcloud services .*/g))];

async function personWith(...steps: readonly string[]) {
  const person = await signIn({ seed, quotaProject: 'my-sandbox' });
  person.cloud.writeText('shop.yaml', playbook(...steps));
  const plan = async (flags = '', options = {}) => {
    const { code, stdout, stderr } = await person.run(`plan shop.yaml${flags}`, options);
    return { code, output: stdout + stderr };
  };
  return { ...person, plan };
}

test("the README's service plans and applies without the login's unrelated quota project", async () => {
  const services = '[compute, iam, run, secretmanager, servicenetworking, sqladmin]';
  const { plan, run, calls, cloud } = await personWith(
    NEW_PROJECT.replace(/services: \[.*?\]/, `services: ${services}`),
    '{ step: network, use: infra/network }',
    '{ step: db, use: infra/postgres }',
    '{ step: app, use: infra/run-service, with: { image: web, database: "{{ steps.db.outputs.connection }}" } }',
  );
  const place = 'defaults: { project: acme-new, region: europe-west1,';
  cloud.writeText('shop.yaml', cloud.readText('shop.yaml').replace('defaults: {', place));
  const applied = await run(`apply --confirm ${digestIn((await plan()).output)}`);
  expect(applied.code, applied.stdout + applied.stderr).toBe(0);
  expect((await plan(' --detailed-exitcode')).code).toBe(0);
  expect(calls.filter((call) => call.quotaProject !== undefined || call.request.includes('my-sandbox'))).toEqual([]);
});

test("budgets get the login's quota project after one refusal, and the plan says that it lacks their API", async () => {
  const { plan, run, calls, writes, cloud, enableAsTold } = await personWith(
    NEW_PROJECT,
    budget('small'),
    budget('large'),
  );
  const refused = await plan();
  const number = cloud.projectOf('my-sandbox').name.replace('projects/', '');
  const command = `gcloud services enable billingbudgets.googleapis.com --project=${number}`;
  expect([refused.code, commandsIn(refused.output), writes()]).toEqual([4, [command], []]);

  await enableAsTold(refused.output);
  const digest = digestIn((await plan()).output);
  calls.length = 0;
  const applied = await run(`apply --confirm ${digest}`);
  expect(applied.code, applied.stdout + applied.stderr).toBe(0);
  const [first, ...later] = calls.filter(({ api }) => api === 'billingbudgets').map((call) => call.quotaProject);
  expect([first, new Set(later)]).toEqual([undefined, new Set(['my-sandbox'])]);
  expect(calls.filter((call) => call.api !== 'billingbudgets' && call.quotaProject !== undefined)).toEqual([]);
});

test('a configured quota project goes to every API, and one command enables all that it lacks', async () => {
  const { topic, web } = contentsOf('acme-new');
  const { plan, calls, enableAsTold } = await personWith(NEW_PROJECT, topic, web);
  const { output } = await plan('', CONFIGURED);
  const apis = ['cloudbilling', 'cloudresourcemanager', 'pubsub', 'run'].map((api) => `${api}.googleapis.com`);
  expect(commandsIn(output), output).toEqual([`gcloud services enable ${apis.join(' ')} --project=my-sandbox`]);
  await enableAsTold(output);
  expect((await plan('', CONFIGURED)).code).toBe(0);
  expect(new Set(calls.map((call) => call.quotaProject))).toEqual(new Set(['my-sandbox']));
});

test('an apply whose own quota project lacks an API is refused before its first write', async () => {
  const { plan, run, writes } = await personWith(NEW_PROJECT, keyPolicy('acme-new'));
  const { output } = await plan('', { env: { GOOGLE_CLOUD_QUOTA_PROJECT: 'none' } });
  const { code, stdout, stderr } = await run(`apply --confirm ${digestIn(output)}`);
  expect([code, commandsIn(stdout + stderr), writes()]).toEqual([
    4,
    ['gcloud services enable orgpolicy.googleapis.com --project=my-sandbox'],
    [],
  ]);
});

test('the command also has the API of a step that waits behind a blocked one', async () => {
  const { topic, web } = contentsOf('acme-shop');
  const { plan, enableAsTold } = await personWith(topic, web);
  const { output } = await plan();
  expect(commandsIn(output), output).toEqual([
    'gcloud services enable pubsub.googleapis.com run.googleapis.com --project=acme-shop',
  ]);
  await enableAsTold(output);
  expect((await plan()).code).toBe(0);
});

test.each([
  { enables: [], code: 4, severity: 'error' },
  { enables: ['dns.googleapis.com'], code: 0, severity: 'warning' },
])('a create that waits for others gets an $severity for its API if the plan enables $enables', async (row) => {
  const { account, topic } = contentsOf('acme-shop');
  const apis = `{ step: apis, action: google.serviceusage.services.enable, input: { project_id: acme-shop, services: [${row.enables}] } }`;
  const { plan } = await personWith(account, apis, topic.replace('action:', 'depends_on: [account], action:'));
  const { code, output } = await plan();
  expect([code, output]).toEqual([row.code, expect.stringContaining(`${row.severity}[API_DISABLED]`)]);
  expect(commandsIn(output)).toEqual(['gcloud services enable pubsub.googleapis.com --project=acme-shop']);
});

test('a login without a quota project is told to set one only for an API that needs it', async () => {
  const { cloud, run } = await signIn({ seed });
  cloud.writeText('shop.yaml', playbook(keyPolicy('acme-shop')));
  const { stdout } = await run('plan shop.yaml');
  expect(stdout).toContain('gcloud auth application-default set-quota-project');
});

test('doctor warns of a quota project that the login may not use', async () => {
  const { run } = await signIn({ seed, quotaProject: 'my-sandbox', permissions: ['resourcemanager.*'] });
  const { stdout } = await run('doctor --credential gcp_adc');
  expect(stdout).toMatch(/warn\w* +google quota project\s+QUOTA_PROJECT: You lack serviceusage.services.use/);
});

test('doctor and inventory say so if the playbook with the auth does not load', async () => {
  const cwd = temporaryFolder();
  writeFileSync(join(cwd, 'infra.yaml'), 'playbooks: [shop.yaml]\n');
  writeFileSync(join(cwd, 'shop.yaml'), 'workflow: [\n');
  for (const line of ['doctor', 'inventory --from projects/acme-shop']) {
    const { stdout, stderr } = await infraInside(line.split(' '), { cwd });
    expect((stdout + stderr).replace(/\s+/g, ' ')).toMatch(
      /No playbook of infra.yaml loads.*infra plan shop.yaml --offline/,
    );
  }
});

test("without a quota project of its own, a plan joins the refusals of the caller's project", async () => {
  const cloud = await openCloudInside({ seed });
  for (const [api, path] of [
    ['pubsub', '/topics'],
    ['secretmanager', '/secrets'],
  ]) {
    const metadata = { consumer: 'projects/my-sandbox', service: `${api}.googleapis.com` };
    const details = [{ '@type': 'google.rpc.ErrorInfo', reason: 'SERVICE_DISABLED', metadata }];
    const body = { error: { code: 403, status: 'PERMISSION_DENIED', message: 'It is disabled.', details } };
    cloud.emulator.addFault({ path: String(path), action: { kind: 'respond', status: 403, body } });
  }
  const { topic, secret } = contentsOf('acme-shop');
  const auth = `auth: { type: bearer, token_env: INFRA_TEST_TOKEN }, endpoint: "${cloud.emulator.url}"`;
  cloud.writeText('shop.yaml', playbook(topic, secret).replace('auth: { type: gcp_adc }', auth));
  // The resources' own project has these APIs off too.
  const enable = 'gcloud services enable pubsub.googleapis.com secretmanager.googleapis.com';
  expect(commandsIn((await cloud.run(['plan', 'shop.yaml'])).stdout)).toEqual([
    `${enable} --project=acme-shop && ${enable} --project=my-sandbox`,
  ]);
});

test('after init, doctor, inventory and import sign in as the playbook does', async () => {
  const { cloud, run, calls } = await signIn({ seed, quotaProject: 'my-sandbox' });
  const scope = '--from projects/acme-shop';
  const refused = await run(`inventory ${scope}`);
  expect([refused.code, refused.stderr, calls]).toEqual([4, expect.stringContaining('--credential gcp_adc'), []]);

  const { stdout: next } = await run('init --project acme-shop');
  const doctor = await run(/infra (doctor .*)/.exec(next)?.[1] ?? '');
  expect([doctor.code, doctor.stdout]).toEqual([
    0,
    expect.stringContaining('(authorized_user), on projects/acme-shop'),
  ]);
  expect(doctor.stdout).not.toContain('API_DISABLED');
  expect((await run('doctor')).stdout).toMatch(/skipped +yandex availability/);
  expect((await run(`inventory ${scope} --kind project`)).stdout).toContain('acme-shop');
  await run(`import ${scope} --kind project --out found.yaml`);
  expect(cloud.readText('found.yaml')).toContain('auth: { type: gcp_adc }\nworkflow');

  for (const stack of ['dev', 'prod']) {
    const applied = await run(`apply --stack ${stack}`, { tty: true, answers: ['yes'] });
    expect(applied.code, applied.stdout).toBe(0);
  }
});

const NEEDS_PROJECT = 'The pubsub.googleapis.com API requires a quota project, which is not set by default.';
const ofGcloud = (reason: string, more = {}) => [
  { '@type': 'google.rpc.ErrorInfo', reason, metadata: { consumer: 'projects/764086051850', ...more } },
];

test.each([
  ['in words', 403, NEEDS_PROJECT, []],
  ['in Cloud Shell', 403, NEEDS_PROJECT, ofGcloud('SERVICE_DISABLED', { consumer: 'projects/618104708054' })],
  ['by a zero quota', 403, 'Quota exceeded.', ofGcloud('RATE_LIMIT_EXCEEDED', { quota_limit_value: '0' })],
])("an API that asks %s gets the login's quota project for the rest of the run", async (_, code, message, details) => {
  const { cloud, run, calls } = await signIn({ seed, quotaProject: 'acme-shop' });
  const { topic } = contentsOf('acme-shop');
  const other = topic.replace('step: topic', 'step: other').replace('orders', 'returns');
  cloud.writeText('shop.yaml', playbook(topic, other));
  const body = { error: { code, message, details } };
  cloud.emulator.addFault({ path: '/topics', times: 1, action: { kind: 'respond', status: code, body } });
  const { stdout, stderr } = await run('plan shop.yaml');
  expect(stdout + stderr).not.toContain('set-quota-project');
  const sent = calls.filter(({ api }) => api === 'pubsub').map(({ quotaProject }) => quotaProject);
  // The first two reads leave together.
  expect(sent).toEqual([undefined, undefined, 'acme-shop']);
});

test("a rate limit of gcloud's own project is waited for", async () => {
  const { cloud, plan, calls } = await personWith(NEW_PROJECT);
  const body = { error: { code: 429, message: 'Quota exceeded.', details: ofGcloud('RATE_LIMIT_EXCEEDED') } };
  cloud.emulator.addFault({ path: '/v3/projects', times: 1, action: { kind: 'respond', status: 429, body } });
  expect(await plan()).toMatchObject({ code: 0 });
  expect(calls.filter((call) => call.quotaProject !== undefined)).toEqual([]);
});

test.each([
  { refusal: null, projects: [undefined, 'acme-shop'] },
  { refusal: 'SERVICE_DISABLED', projects: [undefined, 'acme-shop', undefined] },
  { refusal: 'USER_PROJECT_DENIED', projects: [undefined, 'acme-shop', undefined] },
])("--who tries the login's project when Logging's shared quota is used up (refusal: $refusal)", async (row) => {
  const { cloud, run, calls } = await signIn({ seed, quotaProject: 'acme-shop' });
  await cloud.outOfBand('POST', '/v1/projects/acme-shop/services:batchEnable', {
    serviceIds: ['pubsub.googleapis.com', 'logging.googleapis.com'],
  });
  cloud.clock.advance(600_000);
  cloud.writeText('shop.yaml', playbook(contentsOf('acme-shop').topic));
  await run(`apply --confirm ${digestIn((await run('plan shop.yaml')).stdout)}`);
  cloud.clock.advance(600_000);
  await cloud.outOfBand('DELETE', '/v1/projects/acme-shop/topics/orders', undefined, 'pubsub');
  cloud.clock.advance(600_000);
  const refuse = (nth: number, code: number, details: object[]) => {
    const body = { error: { code, message: 'Refused.', details } };
    cloud.emulator.addFault({ path: 'entries:list', nth, action: { kind: 'respond', status: code, body } });
  };
  refuse(1, 429, ofGcloud('RATE_LIMIT_EXCEEDED'));
  const own = { consumer: 'projects/acme-shop', service: 'logging.googleapis.com' };
  if (row.refusal !== null) refuse(2, 403, ofGcloud(row.refusal, own));
  calls.length = 0;
  expect((await run('drift shop.yaml --who')).stdout).toContain('colleague@example.com');
  expect(calls.filter(({ api }) => api === 'logging').map((call) => call.quotaProject)).toEqual(row.projects);
  expect(calls.filter((call) => call.api !== 'logging' && call.quotaProject !== undefined)).toEqual([]);
});

test('an apply waits if an API that it has just enabled refuses a poll', async () => {
  const { plan, run, cloud } = await personWith(
    '{ step: apis, action: google.serviceusage.services.enable, input: { project_id: acme-shop, services: [compute] } }',
    '{ step: net, action: google.compute.networks.ensure, input: { name: projects/acme-shop/global/networks/main, autoCreateSubnetworks: false } }',
  );
  const metadata = { consumer: 'projects/acme-shop', service: 'compute.googleapis.com' };
  const details = [{ '@type': 'google.rpc.ErrorInfo', reason: 'SERVICE_DISABLED', metadata }];
  const body = { error: { code: 403, status: 'PERMISSION_DENIED', message: 'It is disabled.', details } };
  cloud.emulator.addFault({ path: '/global/operations/', times: 1, action: { kind: 'respond', status: 403, body } });
  const { code, stdout, stderr } = await run(`apply --confirm ${digestIn((await plan()).output)}`);
  expect(code, stdout + stderr).toBe(0);
});

test.each([
  ['acme-shop', ''],
  ['acme-new', `, parent: ${ORG}, billing_account: ${ACCOUNT_ID}`],
])('a plan names an API that it has forgotten in %s, although no read calls it', async (id, more) => {
  const { cloud, run } = await signIn({ seed });
  const plan = async (services: string) => {
    const project = `{ step: project, use: infra/project, with: { project: ${id}, services: [${services}]${more} } }`;
    const network = `{ step: net, use: infra/network, with: { project: ${id}, region: europe-west1 } }`;
    cloud.writeText('shop.yaml', playbook(project, network));
    return JSON.parse((await run('plan shop.yaml --format json')).stdout).diagnostics;
  };
  expect(await plan('compute')).toMatchObject([
    { code: 'API_DISABLED', severity: 'warning', detail: expect.stringContaining('servicenetworking') },
  ]);
  expect(await plan('compute, servicenetworking')).toEqual([]);
});

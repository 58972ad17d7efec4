import { describe, expect, it } from 'vitest';
import { ACCOUNT, ORG } from '../support.ts';
import { NUMBER, PROJECT, startRealistic } from './support.ts';

const EMAIL = 'app@acme-web.iam.gserviceaccount.com';
const RUN = `v2/${PROJECT}/locations/europe-west1/services`;
const CLUSTERS = `v1/${PROJECT}/locations/europe-west1-b/clusters`;
const SQL = `v1/${PROJECT}/instances`;
const MAKE_ACCOUNT = [`POST iam v1/${PROJECT}/serviceAccounts`, { accountId: 'app' }] as const;

const policyOf = (role: string, member = `serviceAccount:${EMAIL}`) => ({
  policy: { bindings: [{ role, members: [member] }] },
});
const refused = (http: number, message: string) => ({ http, error: { message: expect.stringContaining(message) } });
const failed = (code: number, message: string) => ({ error: { code, message: expect.stringContaining(message) } });
const enable = (api: string) => `POST serviceusage v1/${PROJECT}/services/${api}.googleapis.com:enable`;

describe('a new API', () => {
  it('takes over a minute to enable, and is refused for another', async () => {
    const { call, finish, wait } = await startRealistic();
    expect(await finish(enable('pubsub'), {})).toMatchObject({ done: true, seconds: 80 });
    const state = await call(`GET serviceusage v1/${PROJECT}/services/pubsub.googleapis.com`);
    expect(state).toMatchObject({ state: 'ENABLED' });
    wait(59);
    const { error } = await call(`GET pubsub v1/${PROJECT}/topics`);
    expect(error).toMatchObject({ code: 403, details: [{ reason: 'SERVICE_DISABLED' }, {}, {}] });
    wait(1);
    expect(await call(`GET pubsub v1/${PROJECT}/topics`)).toEqual({ http: 200 });
  });

  it('has an agent that gets its role later still', async () => {
    const { finish, wait } = await startRealistic();
    const network = `projects/${NUMBER}/global/networks/main`;
    await finish(`POST compute compute/v1/${PROJECT}/global/networks`, { name: 'main' });
    await finish(`POST compute compute/v1/${PROJECT}/global/addresses`, { name: 'range', purpose: 'VPC_PEERING' });
    await finish(enable('servicenetworking'), {});
    wait(60);
    const connect = () =>
      finish('POST servicenetworking v1/services/servicenetworking.googleapis.com/connections', {
        network,
        reservedPeeringRanges: ['range'],
      });
    expect(await connect()).toMatchObject(
      failed(7, `'compute.globalAddresses.list' permission for 'projects/${NUMBER}'`),
    );
    wait(120);
    expect(await connect()).toMatchObject(failed(16, 'invalid authentication credentials'));
    expect(await connect()).toMatchObject({ response: { network } });
  });
});

it('hides a new account from reads, from its policy, as a member and from the services that run as it', async () => {
  const { call, wait } = await startRealistic();
  const uses = () =>
    Promise.all([
      call(`GET iam v1/${PROJECT}/serviceAccounts/${EMAIL}`),
      call(`POST iam v1/${PROJECT}/serviceAccounts/${EMAIL}:getIamPolicy`, {}),
      call(`POST cloudresourcemanager v3/${PROJECT}:setIamPolicy`, policyOf('roles/viewer')),
      call(`POST run ${RUN}?serviceId=app`, { template: { serviceAccount: EMAIL, containers: [{ image: 'a' }] } }),
      call(`POST container ${CLUSTERS}`, { cluster: { name: 'main', nodeConfig: { serviceAccount: EMAIL } } }),
      call(`GET iam v1/${PROJECT}/serviceAccounts`),
    ]);
  await call(...MAKE_ACCOUNT);
  expect((await uses()).map(({ http }) => http)).toEqual([403, 403, 400, 403, 400, 200]);
  wait(59);
  const early = await uses();
  expect(early.pop()).toEqual({ http: 200 });
  expect(early).toMatchObject([
    refused(404, 'Unknown service account'),
    refused(404, 'Unknown service account'),
    refused(400, `Service account ${EMAIL} does not exist.`),
    refused(403, "'iam.serviceaccounts.actAs' denied"),
    refused(400, 'does not exist'),
  ]);
  wait(1);
  expect((await uses()).map(({ http }) => http)).toEqual([200, 404, 400, 403, 400, 200]);
  wait(60);
  expect((await uses()).map(({ http }) => http)).toEqual([200, 200, 200, 200, 200, 200]);
});

it.each([120, 420])('lets a grant take effect after %i seconds', async (grantSeconds) => {
  const tokens = {
    admin: { name: 'user:a@acme.example', permissions: '*' as const },
    ci: { name: 'user:ci@acme.example', permissions: [] },
  };
  const { call, wait } = await startRealistic({ tokens, knobs: { grantSeconds } });
  await call(`POST cloudresourcemanager v3/${ORG}:setIamPolicy`, policyOf('roles/run.admin', tokens.ci.name));
  wait(grantSeconds - 1);
  expect(await call(`GET run ${RUN}`, undefined, 'ci')).toMatchObject({ http: 403 });
  wait(1);
  expect(await call(`GET run ${RUN}`, undefined, 'ci')).toEqual({ http: 200 });
});

it('asks for the second permissions of an update and of a tag binding', async () => {
  const lacks = ['iam.serviceAccounts.actAs', 'resourcemanager.tagValueBindings.*'];
  const admin = { name: 'user:a@acme.example', permissions: '*' as const };
  const { call, finish, wait } = await startRealistic({ tokens: { admin, ci: { ...admin, lacks } } });
  await call(...MAKE_ACCOUNT);
  wait(120);
  await finish(`POST run ${RUN}?serviceId=app`, { template: { serviceAccount: EMAIL, containers: [{ image: 'a' }] } });
  expect(await call(`PATCH run ${RUN}/app`, { description: 'b' }, 'ci')).toMatchObject(refused(403, 'actAs'));
  const key = await finish('POST cloudresourcemanager v3/tagKeys', { parent: ORG, shortName: 'env' });
  const value = await finish('POST cloudresourcemanager v3/tagValues', { parent: key.response.name, shortName: 'dev' });
  const binding = { parent: `//cloudresourcemanager.googleapis.com/${PROJECT}`, tagValue: value.response.name };
  const bind = (token: string) => call('POST cloudresourcemanager v3/tagBindings', binding, token);
  expect(await bind('ci')).toMatchObject(refused(403, 'tagValueBindings.create'));
  expect(await bind('admin')).toMatchObject({ http: 200 });
});

it('deletes no tag key that has values, and no value that is bound', async () => {
  const { finish } = await startRealistic();
  const make = async (collection: string, body: object) =>
    (await finish(`POST cloudresourcemanager v3/${collection}`, body)).response.name;
  const key = await make('tagKeys', { parent: ORG, shortName: 'env' });
  const tagValue = await make('tagValues', { parent: key, shortName: 'dev' });
  const binding = await make('tagBindings', { parent: `//cloudresourcemanager.googleapis.com/${PROJECT}`, tagValue });
  const codes = [];
  for (const name of [key, tagValue, binding, tagValue, key])
    codes.push((await finish(`DELETE cloudresourcemanager v3/${name}`)).error?.code);
  expect(codes).toEqual([9, 9, undefined, undefined, undefined]);
});

it('creates no tag value under a deleted key', async () => {
  const { finish } = await startRealistic();
  const key = (await finish('POST cloudresourcemanager v3/tagKeys', { parent: ORG, shortName: 'env' })).response.name;
  await finish(`DELETE cloudresourcemanager v3/${key}`);
  const answer = await finish('POST cloudresourcemanager v3/tagValues', { parent: key, shortName: 'dev' });
  expect(answer).toMatchObject(refused(403, key));
});

it('checks the secrets of a Cloud Run service when it deploys, and deploys only a new revision', async () => {
  const { call, finish, wait } = await startRealistic();
  const secret = `v1/${PROJECT}/secrets/key`;
  await call(...MAKE_ACCOUNT);
  await call(`POST secretmanager v1/${PROJECT}/secrets?secretId=key`, { replication: { automatic: {} } });
  wait(120);
  await call(`POST secretmanager ${secret}:setIamPolicy`, policyOf('roles/secretmanager.secretAccessor'));
  const env = [{ name: 'KEY', valueSource: { secretKeyRef: { secret: 'key', version: 'latest' } } }];
  const service = { template: { serviceAccount: EMAIL, containers: [{ image: 'a', env }] } };
  const denied = failed(9, `Permission denied on secret: projects/${NUMBER}/secrets/key/versions/latest`);
  expect(await finish(`POST run ${RUN}?serviceId=app`, service)).toMatchObject(denied);
  const broken = await call(`GET run ${RUN}/app`);
  expect(broken.terminalCondition).toMatchObject({ state: 'CONDITION_FAILED', reason: 'SECRETS_ACCESS_CHECK_FAILED' });
  expect(broken.latestReadyRevision).toBeUndefined();

  wait(120);
  expect(await finish(`PATCH run ${RUN}/app?updateMask=template`, service)).toMatchObject(denied);
  const force = () => finish(`PATCH run ${RUN}/app?updateMask=template&forceNewRevision=true`, service);
  expect(await force()).toMatchObject(failed(9, 'versions/latest was not found'));
  await call(`POST secretmanager ${secret}:addVersion`, { payload: { data: 'eA==' } });
  expect((await force()).error).toBeUndefined();
  const ready = await call(`GET run ${RUN}/app`);
  expect(ready.terminalCondition).toEqual({ type: 'Ready', state: 'CONDITION_SUCCEEDED' });
  expect(ready.latestReadyRevision).toBe(ready.latestCreatedRevision);
});

describe('a Cloud SQL instance', () => {
  it('is pending and busy for twelve minutes', async () => {
    const { call, wait } = await startRealistic();
    await call(`POST sqladmin ${SQL}`, { name: 'main' });
    wait(719);
    expect(await call(`GET sqladmin ${SQL}/main`)).toMatchObject({ state: 'PENDING_CREATE' });
    expect(await call(`POST sqladmin ${SQL}/main/databases`, { name: 'a' })).toMatchObject({ http: 409 });
    wait(1);
    expect(await call(`GET sqladmin ${SQL}/main`)).toMatchObject({ state: 'RUNNABLE' });
    expect(await call(`POST sqladmin ${SQL}/main/databases`, { name: 'a' })).toMatchObject({ http: 200 });
  });

  it("needs its API in the project of the caller's account", async () => {
    const tokens = {
      ci: { name: 'serviceAccount:ci@acme-admin.iam.gserviceaccount.com', permissions: '*' as const },
      admin: { name: 'user:ann@example.com', permissions: '*' as const },
    };
    const { call, finish } = await startRealistic({ tokens });
    const { response } = await finish('POST cloudresourcemanager v3/projects', { projectId: 'acme-admin' });
    const number = response.name.split('/')[1];
    expect(await call(`GET sqladmin ${SQL}`, undefined, 'ci')).toMatchObject(
      refused(403, `has not been used in project ${number}`),
    );
  });

  it('takes no edit, and tells nothing of its users and databases, while it is stopped', async () => {
    const { call, finish } = await startRealistic();
    await finish(`POST sqladmin ${SQL}`, { name: 'main', settings: { activationPolicy: 'NEVER' } });
    for (const path of ['users', 'databases/a'])
      expect(await call(`GET sqladmin ${SQL}/main/${path}`)).toMatchObject(refused(400, 'instance is not running'));
    const edit = await call(`PATCH sqladmin ${SQL}/main`, { settings: { tier: 'db-g1-small' } });
    expect(edit).toMatchObject(refused(400, 'other than activation policy'));
    await finish(`PATCH sqladmin ${SQL}/main`, { settings: { activationPolicy: 'ALWAYS' } });
    expect(await call(`GET sqladmin ${SQL}/main/users`)).toMatchObject({ http: 200, items: [{ name: 'root' }] });
  });
});

describe('quotas', () => {
  it('let a billing account pay for five projects', async () => {
    const { call, finish } = await startRealistic();
    const answers = [];
    for (const number of [2, 3, 4, 5, 6]) {
      const projectId = `acme-web-${number}`;
      expect(await finish('POST cloudresourcemanager v3/projects', { projectId })).toMatchObject({ seconds: 40 });
      answers.push(
        await call(`PUT cloudbilling v1/projects/${projectId}/billingInfo`, { billingAccountName: ACCOUNT }),
      );
    }
    expect(answers.map(({ http }) => http)).toEqual([200, 200, 200, 200, 400]);
  });

  it("refuse a region's disks: GKE with 403, Compute in the operation", async () => {
    const { call, finish } = await startRealistic();
    await finish(`POST container ${CLUSTERS}`, { cluster: { name: 'main', initialNodeCount: 1 } });
    const pool = await call(`POST container ${CLUSTERS}/main/nodePools`, {
      nodePool: { name: 'a', initialNodeCount: 2 },
    });
    expect(pool).toMatchObject(
      refused(403, "requires '200.0' and is short '50.0'. project has a quota of '250.0' with '150.0'"),
    );
    const disk = (zone: string) =>
      finish(`POST compute compute/v1/${PROJECT}/zones/${zone}/disks`, { name: 'a', sizeGb: '151', type: 'pd-ssd' });
    expect(await disk('europe-west1-c')).toMatchObject({
      httpErrorStatusCode: 403,
      error: { errors: [{ code: 'QUOTA_EXCEEDED' }] },
    });
    expect((await disk('europe-west4-a')).error).toBeUndefined();
  });
});

describe.each([true, false])('lroErrorAfter, with realistic %s', (realistic) => {
  const AT = `${PROJECT}/locations/europe-west1`;
  const action = { kind: 'lroErrorAfter', error: { code: 13, message: 'broken' } } as const;
  const run = { template: { containers: [{ image: 'a' }] } };

  it.each([
    [
      'run',
      RUN,
      run,
      { terminalCondition: { state: 'CONDITION_FAILED' } },
      { terminalCondition: { state: 'CONDITION_SUCCEEDED' } },
    ],
    [
      'cloudfunctions',
      `v2/${AT}/functions`,
      {},
      { state: 'FAILED', stateMessages: [{ message: 'broken' }] },
      { state: 'ACTIVE' },
    ],
    ['redis', `v1/${AT}/instances`, {}, { state: 'REPAIRING' }, { state: 'READY' }],
    ['vpcaccess', `v1/${AT}/connectors`, {}, { state: 'FAILED' }, { state: 'ACTIVE' }],
  ])('leaves a resource of %s failed until it is updated', async (service, path, body, broken, repaired) => {
    const { call, finish } = await startRealistic({ knobs: { realistic }, faults: [{ method: 'POST', action }] });
    expect(await finish(`POST ${service} ${path}`, { name: 'a', ...body })).toMatchObject({ error: action.error });
    expect(await call(`GET ${service} ${path}/a`)).toMatchObject(broken);
    expect((await finish(`PATCH ${service} ${path}/a?forceNewRevision=true`, body)).error).toBeUndefined();
    expect(await call(`GET ${service} ${path}/a`)).toMatchObject(repaired);
  });

  it.each([
    ['sqladmin', SQL, { state: 'FAILED' }, 409],
    ['container', CLUSTERS, { status: 'ERROR', statusMessage: 'broken' }, 400],
  ])('leaves a resource of %s that can only be deleted', async (service, path, broken, http) => {
    const { call, finish } = await startRealistic({ knobs: { realistic }, faults: [{ method: 'POST', action }] });
    expect(JSON.stringify((await finish(`POST ${service} ${path}`, { name: 'a' })).error)).toContain('broken');
    expect(await call(`GET ${service} ${path}/a`)).toMatchObject(broken);
    expect(await call(`PUT ${service} ${path}/a`, { update: { desiredFleet: {} } })).toMatchObject({ http });
    await finish(`DELETE ${service} ${path}/a`);
    expect(await call(`GET ${service} ${path}/a`)).toMatchObject({ http: 404 });
  });
});

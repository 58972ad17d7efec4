import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ACCOUNT, type Cloud, expectExit, ORG, openCloudInside, TOKEN } from '../../support/cloud/google.ts';
import { enable, folder, google, grant, project, type Step, yamlText } from '../../support/cloud/playbooks.ts';

// The statements of README.md that no other suite shows.

const [ANN, BOB] = ['user:ann@acme.example', 'user:bob@acme.example'];
const VIEWER = 'roles/viewer';
const WEB = { project_id: 'acme-web' };
const SERVICE = { ...WEB, service_name: 'youtube.googleapis.com' };
const SEED = {
  folders: [{ id: '20', displayName: '20-media', parent: ORG }],
  projects: [{ projectId: 'acme-web', number: '555', displayName: 'acme-web', parent: 'folders/20' }],
};
const REAL = { dry_run: false };
const REPORT = { reconcile: 'report' };

const openSeeded = () => openCloudInside({ seed: SEED });

/** Runs one step, and returns its line and the requests that it cost. */
async function exec(cloud: Cloud, step: Step, ...flags: readonly string[]) {
  cloud.write({ steps: [step] });
  cloud.resetRequests();
  const { lines, ...ended } = await cloud.exec(...flags);
  const data: Readonly<Record<string, unknown>> = lines[0]?.data ?? {};
  return { ...ended, data, error: lines[0]?.error, requests: cloud.requests };
}

/** Runs a dry step, and then the same step with the digest that it printed. */
async function confirmed(cloud: Cloud, step: (tool: Record<string, unknown>) => Step) {
  const { data } = await exec(cloud, step({}));
  return await exec(cloud, step({ ...REAL, confirm: data['plan_digest'] }));
}

/** Writes a playbook as NoETL has it: no defaults, so neither `auth` nor `reconcile: enforce`. */
function writeBare(cloud: Cloud, step: Step): void {
  const head = { apiVersion: 'noetl.io/v2', kind: 'Playbook', metadata: { name: 'bare' } };
  cloud.writeText('playbook.yaml', yamlText({ ...head, workflow: [step] }));
}

it.concurrent('each read action is one request', async () => {
  const cloud = await openSeeded();
  const reads = {
    'cloudresourcemanager.folders.list': [{ parent: ORG }, 'GET /v3/folders'],
    'cloudresourcemanager.organizations.iam.get_policy': [{ organization: ORG }, `POST /v3/${ORG}:getIamPolicy`],
    'cloudresourcemanager.projects.describe': [WEB, 'GET /v3/projects/acme-web'],
    'cloudbilling.billing_accounts.iam.get_policy': [{ billing_account: ACCOUNT }, `GET /v1/${ACCOUNT}:getIamPolicy`],
    'serviceusage.services.list_enabled': [WEB, 'GET /v1/projects/acme-web/services'],
  } as const;
  for (const [action, [input, request]] of Object.entries(reads))
    expect((await exec(cloud, google('read', action, input, REAL))).requests).toEqual([request]);
});

const ON_ORG = { organization: ORG, role: VIEWER, member: ANN };
const ON_ACCOUNT = { billing_account: ACCOUNT, role: 'roles/billing.user', member: ANN };

const ENSURES = [
  [
    'cloudresourcemanager.folders.ensure',
    { parent: ORG, display_name: '30-data' },
    'GET /v3/folders',
    'POST /v3/folders',
  ],
  [
    'cloudresourcemanager.projects.ensure',
    { project_id: 'acme-new', parent: ORG },
    'GET /v3/projects',
    'POST /v3/projects',
  ],
  [
    'cloudbilling.projects.link',
    { ...WEB, billing_account: ACCOUNT },
    'GET /v1/projects/acme-web/billingInfo',
    'PUT /v1/projects/acme-web/billingInfo',
  ],
  [
    'serviceusage.services.enable',
    SERVICE,
    'GET /v1/projects/acme-web/services',
    'POST /v1/projects/acme-web/services/youtube.googleapis.com:enable',
  ],
  [
    'cloudresourcemanager.organizations.iam.ensure_binding',
    ON_ORG,
    `POST /v3/${ORG}:getIamPolicy`,
    `POST /v3/${ORG}:setIamPolicy`,
  ],
  [
    'cloudbilling.billing_accounts.iam.ensure_binding',
    ON_ACCOUNT,
    `GET /v1/${ACCOUNT}:getIamPolicy`,
    `POST /v1/${ACCOUNT}:setIamPolicy`,
  ],
] as const;

it.concurrent.each(ENSURES)(
  '%s reads first and writes once; without its log, a second run changes nothing',
  async (action, input, read, write) => {
    const cloud = await openSeeded();
    const first = await exec(cloud, google('it', action, input, REAL));
    expect(first.data).toMatchObject({ changed: true, provider_fact: { verb: 'ensure', outcome: 'changed' } });
    expect([first.requests[0], cloud.writes]).toEqual([read, [write]]);

    rmSync(join(cloud.folder, '.infra'), { recursive: true });
    const second = await exec(cloud, google('it', action, input, REAL));
    expect(second.data).toMatchObject({ changed: false, provider_fact: { outcome: 'noop' } });
    expect(cloud.writes).toEqual([]);
  },
);

const DESTROYS = [
  ['cloudresourcemanager.folders', 'ensure', 'delete', { parent: ORG, display_name: '30-data' }],
  ['cloudresourcemanager.projects', 'ensure', 'delete', { project_id: 'acme-new', parent: ORG }],
  ['serviceusage.services', 'enable', 'disable', SERVICE],
  ['cloudresourcemanager.organizations.iam', 'ensure_binding', 'remove_binding', ON_ORG],
  ['cloudbilling.billing_accounts.iam', 'ensure_binding', 'remove_binding', ON_ACCOUNT],
] as const;

it.concurrent.each(DESTROYS)(
  '%s: a destroy needs its digest, ignores reconcile, and has the URN of its ensure',
  async (resource, make, remove, input) => {
    const cloud = await openSeeded();
    const made = await exec(cloud, google('make', `${resource}.${make}`, input, REAL));
    const { urn } = made.data['provider_fact'] as { urn: string };
    const target = 'parent' in input && 'project_id' in input ? { project_id: input.project_id } : input;
    const destroy = (tool: object) => google('remove', `${resource}.${remove}`, target, { ...REPORT, ...tool });

    expect((await exec(cloud, destroy(REAL))).error?.code).toBe('CONFIRM_REQUIRED');
    expect(cloud.writes).toEqual([]);
    const removed = await confirmed(cloud, destroy);
    expect(removed.data).toMatchObject({ changed: true, provider_fact: { urn, verb: 'delete', outcome: 'deleted' } });
    expect(cloud.writes).toHaveLength(1);
    expect((await exec(cloud, destroy({}))).data['present']).toBe(false);
  },
);

it.concurrent('a folder that is pending deletion does not count, and an ensure creates another', async () => {
  const old = { id: '30', displayName: '30-data', parent: ORG, state: 'DELETE_REQUESTED' as const };
  const cloud = await openCloudInside({ seed: { folders: [old] } });
  const { data } = await exec(cloud, folder('f', { parent: ORG, display_name: '30-data' }, REAL));
  expect([data['changed'], cloud.writes]).toEqual([true, ['POST /v3/folders']]);
});

it.concurrent('a link to another billing account is overwritten', async () => {
  const other = 'billingAccounts/0B0B0B-0B0B0B-0B0B0B';
  const projects = SEED.projects.map((one) => ({ ...one, billingAccountName: other }));
  const billingAccounts = [ACCOUNT, other].map((name) => ({ id: name.replace('billingAccounts/', ''), parent: ORG }));
  const cloud = await openCloudInside({ seed: { ...SEED, projects, billingAccounts } });
  const { data } = await exec(
    cloud,
    google('link', 'cloudbilling.projects.link', { ...WEB, billing_account: ACCOUNT }, REAL),
  );
  expect(data).toMatchObject({ changed: true, resource: { billingAccountName: ACCOUNT } });
  expect(cloud.writes).toEqual(['PUT /v1/projects/acme-web/billingInfo']);
});

it.concurrent('a dry step names its strategy', async () => {
  const cloud = await openSeeded();
  const strategyOf = async (step: Step) => (await exec(cloud, step)).data['converge'];
  expect(await strategyOf(folder('f', { parent: ORG, display_name: '30-data' }))).toBe('ensure_folder');
  expect(await strategyOf(grant('g', ON_ORG))).toBe('ensure_iam_binding');
});

it.concurrent('playbooks without a stack share one, so the resource of one is an orphan of the other', async () => {
  const cloud = await openSeeded();
  const tool = { ...REAL, reconcile: 'enforce', endpoint: cloud.emulator.url, auth: { type: 'bearer', token: TOKEN } };
  for (const name of ['30-data', '40-web']) {
    writeBare(cloud, folder(`ensure_${name.slice(3)}`, { parent: ORG, display_name: name }, tool));
    expectExit(await cloud.exec(), 0);
  }
  const { orphans } = await cloud.json('orphans', 'playbook.yaml');
  expect(orphans).toMatchObject([{ urn: `google:cloudresourcemanager:folder:${ORG}/30-data` }]);
});

it.concurrent('a fact has the keys that NoETL folds', async () => {
  const input = { project_id: 'st-prod', parent: 'folders/20' };
  const { data } = await exec(await openSeeded(), project('p', input, { ...REAL, stack: 'prod' }));
  expect(data['provider_fact']).toMatchObject({
    urn: 'google:cloudresourcemanager:project:st-prod',
    provider: 'google',
    service: 'cloudresourcemanager',
    resource_type: 'project',
    verb: 'ensure',
    stack: 'prod',
    desired: input,
    execution_id: expect.any(Number),
    outcome: 'changed',
  });
});

it.concurrent('a project that answers 404 is unchecked in a report, and an enforce creates it', async () => {
  const cloud = await openSeeded();
  const body = { error: { code: 404, status: 'NOT_FOUND', message: 'Requested entity was not found.' } };
  cloud.emulator.addFault({
    method: 'GET',
    path: '^/v3/projects/acme-new$',
    times: 2,
    action: { kind: 'respond', status: 404, body },
  });
  const input = { project_id: 'acme-new', parent: ORG };
  const report = await exec(cloud, project('p', input, { ...REPORT, known_desired: input }));
  expect(report.data).toMatchObject({ drift: { drift: 'unchecked' } });
  expectExit(await exec(cloud, project('p', input, REAL)), 0);
  expect(cloud.writes).toEqual(['POST /v3/projects']);
});

it.concurrent('a read ignores reconcile', async () => {
  const cloud = await openSeeded();
  for (const reconcile of ['report', 'adopt']) {
    const { data } = await exec(
      cloud,
      google('read', 'cloudresourcemanager.projects.describe', WEB, { ...REAL, reconcile }),
    );
    expect(data).toMatchObject({ converge: 'single', resource: { projectId: 'acme-web' } });
  }
});

it.concurrent('two reviewed removals from one policy both apply, although the first changes its etag', async () => {
  const cloud = await openSeeded();
  const removal = (member: string, tool = {}) =>
    google('remove', 'cloudresourcemanager.organizations.iam.remove_binding', { ...ON_ORG, member }, tool);
  for (const member of [ANN, BOB]) await exec(cloud, grant('grant', { ...ON_ORG, member }, REAL));
  const policyEtag = async () =>
    ((await cloud.outOfBand('POST', `/v3/${ORG}:getIamPolicy`, {})) as { etag: string }).etag;
  const reviewed = new Map<string, unknown>();
  for (const member of [ANN, BOB]) reviewed.set(member, (await exec(cloud, removal(member))).data['plan_digest']);
  for (const [member, confirm] of reviewed) {
    const etag = await policyEtag();
    expectExit(await exec(cloud, removal(member, { ...REAL, confirm })), 0);
    expect(await policyEtag()).not.toBe(etag);
  }
  expect(cloud.membersOf(ORG, VIEWER)).toEqual([]);
});

it.concurrent('a destroy of a name that two folders have is refused', async () => {
  const twin = { id: '21', displayName: '20-media', parent: ORG };
  const cloud = await openCloudInside({ seed: { folders: [...SEED.folders, twin] } });
  const input = { parent: ORG, display_name: '20-media' };
  const { error, data } = await exec(cloud, google('remove', 'cloudresourcemanager.folders.delete', input));
  expect([error?.code, data['plan_digest']]).toEqual(['AMBIGUOUS', undefined]);
});

it.concurrent('an adoption is stale once the etag alone has changed; a report then compares with the adopted values', async () => {
  const cloud = await openSeeded();
  const input = { ...WEB, parent: ORG };
  const adopt = (tool: object) =>
    google('adopt', '', input, {
      action: 'cloudresourcemanager.projects.ensure',
      service: 'cloudresourcemanager.googleapis.com',
      reconcile: 'adopt',
      ...tool,
    });
  const { data } = await exec(cloud, adopt({}));
  for (const displayName of ['other name', 'acme-web'])
    await cloud.outOfBand('PATCH', '/v3/projects/acme-web?updateMask=displayName', { displayName });
  expect((await exec(cloud, adopt({ ...REAL, confirm: data['plan_digest'] }))).error?.code).toBe('DIGEST_STALE');

  expect((await confirmed(cloud, adopt)).data).toMatchObject({ adopted: true, import: true });
  const report = await exec(cloud, project('report', input, REPORT));
  expect(report.data).toMatchObject({ drift: { drift: 'in_sync' }, desired: { parent: 'folders/20' } });
});

it.concurrent('a dry report reads the cloud; a dry enforce does not', async () => {
  const cloud = await openSeeded();
  const input = { ...WEB, parent: 'folders/20' };
  expect((await exec(cloud, project('p', input, { ...REPORT, dry_run: true }))).requests).toEqual(['GET /v3/projects']);
  expect((await exec(cloud, project('p', input, { dry_run: true }))).requests).toEqual([]);
});

it.concurrent('a project pending deletion is missing; one that answers 403 is unchecked, and is not deleted', async () => {
  const cloud = await openSeeded();
  const execReport = (input: Record<string, unknown>) =>
    exec(cloud, project('p', input, { ...REPORT, known_desired: input }));
  await cloud.outOfBand('DELETE', '/v3/projects/acme-web');
  expect((await execReport(WEB)).data).toMatchObject({ drift: { drift: 'missing' } });
  const purged = { project_id: 'acme-purged' };
  expect((await execReport(purged)).data).toMatchObject({ drift: { drift: 'unchecked' }, present: 'unknown' });
  expect((await exec(cloud, google('remove', 'cloudresourcemanager.projects.delete', purged))).error).toBeDefined();
});

it.concurrent('an operation that outlasts poll is an ExecutionFailed with its name, and a second run creates nothing', async () => {
  const cloud = await openCloudInside({ operationPolls: 3 });
  const step = (poll: object) => folder('f', { parent: ORG, display_name: '30-data' }, { ...REAL, poll });
  const { error, requests } = await exec(cloud, step({ max_attempts: 1, interval_ms: 1 }));
  const polled = requests.flatMap((request) => /^GET \/v3\/(operations\/.+)/.exec(request)?.[1] ?? []);
  expect(polled).toHaveLength(1);
  expect(error).toMatchObject({ kind: 'ExecutionFailed', code: 'OPERATION_PENDING' });
  expect(error?.message).toContain(polled[0]);
  expect(error?.message).toContain('the next run picks it up');
  expectExit(await exec(cloud, step({ max_attempts: 30, interval_ms: 1 })), 0);
  expect(cloud.writes).toEqual([]);
});

it.concurrent('a dry step masks inputs that are named like secrets, but no label', async () => {
  const cloud = await openSeeded();
  const input = { ...WEB, parent: ORG, api_key: 'hunter2', labels: { token: 'public' } };
  const { stdout, stderr, data } = await exec(cloud, project('p', input));
  expect(data['input']).toMatchObject({ labels: { token: 'public' } });
  for (const secret of ['hunter2', TOKEN]) expect(stdout + stderr).not.toContain(secret);
});

it.concurrent("a step on another stack's resource warns; a destroy or an adoption of it is refused", async () => {
  const cloud = await openSeeded();
  const input = { parent: ORG, display_name: '30-data' };
  await exec(cloud, folder('f', input, { ...REAL, stack: 'first' }));
  const second = { stack: 'second' };
  const destroy = await exec(cloud, google('f', 'cloudresourcemanager.folders.delete', input, second));
  const adopt = await exec(cloud, folder('f', input, { ...second, reconcile: 'adopt' }));
  expect([destroy.error?.code, adopt.error?.code]).toEqual(['NOT_OURS', 'NOT_OURS']);
  cloud.write({ steps: [folder('f', input, { ...REAL, ...second })] });
  cloud.switchToNoetl();
  const ensure = await cloud.exec();
  expectExit(ensure, 0);
  expect(ensure.stderr).toContain('warning[OTHER_STACK]');
});

it.concurrent('a folder id that is no number is a warning in a dry run and with an endpoint, and otherwise an error', async () => {
  const cloud = await openSeeded();
  const input = { project_id: 'acme-video', parent: 'folders/20-media' };
  writeBare(cloud, project('p', input, { reconcile: 'enforce' }));
  const dry = await cloud.exec();
  expect(dry.lines[0]?.data).toMatchObject({ would_call: { body: { parent: 'folders/20-media' } } });
  expect(dry.stderr).toContain('warning[FORMAT_WARNING]');
  writeBare(cloud, project('p', input, { reconcile: 'enforce', ...REAL }));
  const real = await cloud.exec();
  expectExit(real, 3);
  expect(real.stderr).toContain('folders/by-display-name/20-media');
  expect((await exec(cloud, project('p', input, REAL))).stderr).toContain('warning[FORMAT_WARNING]');
});

it.concurrent('an endpoint is called only once it is allowed; until then the step says that it was not tried', async () => {
  const cloud = await openSeeded();
  const tool = { ...REAL, endpoint: cloud.emulator.url, auth: { type: 'bearer', token: 'fake-for-mock' } };
  const run = (...flags: readonly string[]) =>
    cloud.run(['exec', 'playbook.yaml', ...flags], { INFRA_ALLOW_ENDPOINT: '' });
  writeBare(cloud, enable('api', SERVICE, tool));
  const [report, enforce] = [await run(), await run('--reconcile', 'enforce')];
  expect([report.code, enforce.code, cloud.requests]).toEqual([0, 5, []]);
  expect(report.stderr).toContain('warning[NOT_TRIED]');
  for (const { stdout } of [report, enforce])
    for (const words of ['The step was not tried', 'is not allowed', `--allow-endpoint ${cloud.emulator.url}`])
      expect(stdout).toContain(words);

  expectExit(await run('--reconcile', 'enforce', '--allow-endpoint', cloud.emulator.url), 0);
  expect(cloud.enabledServices('acme-web')).toContain(SERVICE.service_name);
});

it.concurrent('an endpoint for one service serves that service, and calls to the others are refused', async () => {
  const cloud = await openSeeded();
  const tool = { ...REAL, endpoint: { crm: `${cloud.emulator.url}/v3` } };
  expectExit(await exec(cloud, google('read', 'cloudresourcemanager.projects.describe', WEB, tool)), 0);
  const { error, requests } = await exec(cloud, google('read', 'serviceusage.services.list_enabled', WEB, tool));
  expect([error?.code, requests]).toEqual(['ENDPOINT_NOT_ALLOWED', []]);
});

it.concurrent.each([
  ['without auth', [], 'has no auth', 4],
  ['under --offline', ['--offline'], '--offline', 3],
])(
  'a real step %s says that it was not tried: a report warns, and an enforce fails',
  async (_case, flags, cause, code) => {
    const cloud = await openSeeded();
    writeBare(cloud, enable('api', SERVICE, { ...REAL, endpoint: cloud.emulator.url }));
    const report = await cloud.exec(...flags);
    expectExit(report, 0);
    expect(report.lines).toMatchObject([{ status: 'success', data: { drift: 'undetermined' } }]);
    expect(report.lines[0]?.data['note']).toMatch(new RegExp(`^The step was not tried: .*${cause}`));
    expect(report.stderr).toMatch(/warning\[NOT_TRIED\].*at api/s);

    const enforce = await cloud.exec(...flags, '--reconcile', 'enforce');
    expectExit(enforce, code);
    expect(enforce.lines[0]?.error).toMatchObject({
      kind: 'Configuration',
      message: expect.stringContaining('The step was not tried.'),
    });
    expect(cloud.requests).toEqual([]);
  },
);

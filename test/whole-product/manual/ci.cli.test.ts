// Follows docs/ci.md and docs/guides/gitlab.md, on a free plan: the commands, playbooks and edits are read from the manual.
import { appendFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Principal } from '../../../src/emulator/google/options.ts';
import { startGoogleEmulator } from '../../../src/emulator/google/server.ts';
import { type CiEvent, FakeForge, type ForgeKind } from '../../support/ci/forge.ts';
import { admits, type Declared, signedIn } from '../../support/ci/identities.ts';
import { edit, planAndApply, succeed } from '../../support/ci/repository.ts';
import { argumentsOf, type Job, jobFor, jobsFor, orphansJob } from '../../support/ci/runner.ts';
import { FakeClock } from '../../support/fake-clock.ts';
import { closeAfterwards } from '../../support/opened.ts';
import { infraInside } from '../../support/program/cli-host.ts';
import { ROOT } from '../../support/program/cli-process.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const PAGES = ['docs/ci.md', 'docs/guides/gitlab.md'];
const MANUAL = PAGES.map((page) => readFileSync(join(ROOT, page), 'utf8')).join('\n');
const SERVICE = readFileSync(join(ROOT, 'fixtures/playbooks/small-service/playbook.yaml'), 'utf8');
const accountOf = (identity: string) => `infra-${identity}-4711@acme-ci.iam.gserviceaccount.com`;
const ORG = 'organizations/123456789012';
const PROJECTS = { dev: 'acme-dev', prod: 'acme-shop' };
const BUCKET =
  '  - { step: files, action: google.storage.buckets.ensure, protect: false, input: { name: "{{ infra.project }}-files", location: EU } }\n';
const INCOMPLETE = /UNCHECKED|NOT_VISIBLE|PARTIAL_SEARCH|API_DISABLED/;
const BILLING = '0A1B2C-3D4E5F-6A7B8C';
const RULE = { name: 'open', network: 'global/networks/main', allowed: [{ IPProtocol: 'tcp' }] };

function onPage(pattern: RegExp): string {
  const found = pattern.exec(MANUAL)?.[1];
  if (found === undefined) throw new Error(`${PAGES.join(', ')} have nothing like ${pattern}.`);
  return found;
}

/** The claims of a job's ID token where no environment exists, or none can be protected. */
function freeClaims(kind: ForgeKind, { name }: CiEvent, environment: string | undefined): object {
  const ref = name === 'push' || name === 'schedule' ? 'refs/heads/main' : 'refs/heads/change';
  if (kind === 'github') return { repository_id: '4711', event_name: name, ref };
  return {
    project_id: '4711',
    pipeline_source: name === 'pull_request' ? 'merge_request_event' : name,
    ref_path: ref,
    ref_protected: String(ref === 'refs/heads/main'),
    environment,
    environment_protected: 'false',
  };
}

/** `workflow` replaces the steps of the README's service. */
async function followPage(kind: ForgeKind, hasProject: boolean, workflow?: string) {
  const forge = await new FakeForge(kind).start();
  const tokens: Record<string, Principal> = { admin: { name: 'user:admin@acme.example', permissions: '*' } };
  // Only the policies that the bootstrap writes give these accounts anything.
  for (const account of ['plan', 'watch', 'apply-dev', 'apply-prod'].map(accountOf))
    tokens[`token-of-${account}`] = { name: `serviceAccount:${account}`, permissions: [] };
  const seed = {
    organizations: [{ id: '123456789012', displayName: 'acme.example' }],
    billingAccounts: [{ id: BILLING }],
    folders: [{ id: '77', displayName: 'shop', parent: ORG }],
    projects: Object.values<string>(hasProject ? { ...PROJECTS, other: 'acme-other' } : {}).map((projectId) => ({
      projectId,
      parent: ORG,
      billingAccountName: `billingAccounts/${BILLING}`,
    })),
  };
  const { now, timing, forEmulator: clock } = closeAfterwards(new FakeClock());
  const knobs = { realistic: true };
  const cloud = closeAfterwards(await startGoogleEmulator({ seed, tokens, clock, knobs, holdsPolls: true }));
  const cwd = temporaryFolder();
  const as = async (token: string) => ({
    INFRA_ALLOW_ENDPOINT: cloud.url,
    INFRA_TOKEN: token,
    STORAGE_EMULATOR_HOST: await signedIn(cloud.url, token),
  });
  const admin = { cwd, env: await as('admin'), now, timing };

  const init = onPage(new RegExp(`\\$ infra (init --ci ${kind} .*\n.*)`)).replace(/ \\\n +/, ' ');
  await succeed(`${init} --source ./../infra.tgz`, admin);
  const unavailable = onPage(new RegExp(`${kind} Free.*Delete each line with \`(.*?)\``, 'i'));
  edit(cwd, 'bootstrap.yaml', new RegExp(`.*${unavailable}.*\n`, 'g'), '');
  if (kind === 'github') edit(cwd, '.github/workflows/infra.yml', / +environment: .*\n/g, '');
  writeFileSync(join(cwd, 'playbook.yaml'), SERVICE);
  edit(cwd, 'playbook.yaml', 'stack: shop, project: acme-shop', 'project: "{{ workload.project }}"');
  if (hasProject) edit(cwd, 'playbook.yaml', / +(parent|billing_account): .*\n/g, '');
  else edit(cwd, 'playbook.yaml', ORG, 'folders/77');
  if (workflow !== undefined) edit(cwd, 'playbook.yaml', /^workflow:.*/ms, `workflow:\n${workflow}`);
  for (const [stack, project] of Object.entries(PROJECTS)) edit(cwd, `envs/${stack}.yaml`, 'acme-ci', project);
  const auth = 'auth: { type: bearer, token_env: INFRA_TOKEN }';
  edit(cwd, 'bootstrap.yaml', 'auth: { type: gcp_adc }', `${auth}\n  endpoint: ${cloud.url}`);
  edit(cwd, 'playbook.yaml', 'auth: { type: gcp_adc }', `${auth}, endpoint: "${cloud.url}"`);

  const grantAccess = async () => {
    expect(await succeed(onPage(/`infra (init --access)`/), admin)).not.toMatch(/No role is derived|not derived/);
    await planAndApply('bootstrap.yaml', admin);
    // New APIs and roles take minutes to work, and a preflight does not wait for them.
    await timing.sleep(600_000);
  };
  rmSync(join(cwd, onPage(/Delete the example's `(.*?)`/)));
  await grantAccess();
  const { steps } = JSON.parse(await succeed('plan bootstrap.yaml --format json', admin));
  const declared = new Map<string, Declared>(
    steps.map((step: { address: string; desired: Declared }) => [step.address, step.desired ?? {}]),
  );
  await succeed(onPage(/`infra (log copy .*?)`/), admin);
  rmSync(join(cwd, '.infra'), { recursive: true });
  appendFileSync(join(cwd, 'infra.yaml'), `eventlog: ${onPage(/ (gs:\S+)`/)}\n`);

  const signsIn = (provider: string, event: CiEvent, { environment } = jobFor(cwd, forge, event)) =>
    admits(declared.get(`providers[${provider}]`) ?? {}, freeClaims(kind, event, environment));
  const tryJob = async (event: CiEvent, job = jobFor(cwd, forge, event)) => {
    expect(signsIn(job.env['INFRA_IDENTITY_PROVIDER']?.split('/').at(-1) ?? '', event, job)).toBe(true);
    const env = { ...job.env, ...(await as(`token-of-${job.env['INFRA_SERVICE_ACCOUNT']}`)) };
    const { code, stdout, stderr } = await infraInside(argumentsOf(job), { cwd, env, now, timing });
    return { code, output: stdout + stderr };
  };
  const runJobs = async (event: CiEvent, jobs: readonly Job[] = jobsFor(cwd, forge, event)) => {
    const outputs: string[] = [];
    for (const job of jobs) {
      const { code, output } = await tryJob(event, job);
      expect(code, output).toBe(0);
      expect(output).not.toMatch(/OTHER_STACK|READ_PERMISSION/);
      outputs.push(output);
    }
    return outputs;
  };
  const merge = async (result: RegExp, pull = forge.open()) => {
    await runJobs({ name: 'pull_request', pull });
    expect(pull.comments).toHaveLength(2);
    expect(await runJobs(forge.merge(pull))).toEqual([expect.stringMatching(result), expect.stringMatching(result)]);
  };
  const night = async () => {
    // The search indexes a new resource late.
    await timing.sleep(600_000);
    const event = { name: 'schedule' } as const;
    return (await runJobs(event, [...jobsFor(cwd, forge, event), orphansJob(cwd, forge)])).join('');
  };
  const send = (token: string, service: string, path: string, body?: object, method = body ? 'POST' : 'GET') =>
    fetch(`${cloud.url}/${path}`, {
      headers: { authorization: `Bearer ${token}`, 'x-forwarded-host': `${service}.googleapis.com` },
      method,
      ...(body && { body: JSON.stringify(body) }),
    });
  const byHand = async (service: string, path: string, body?: object) => {
    // A new resource is not visible at once.
    await timing.sleep(120_000);
    const response = await send('admin', service, path, body);
    const text = await response.text();
    expect(response.status, text).toBe(200);
    return JSON.parse(text);
  };
  const editProdPolicy = async (change: (bindings: { role: string; members: string[] }[]) => object[]) => {
    const { bindings, etag } = await byHand('cloudresourcemanager', 'v3/projects/acme-shop:getIamPolicy', {});
    await byHand('cloudresourcemanager', 'v3/projects/acme-shop:setIamPolicy', {
      policy: { etag, bindings: change(bindings) },
    });
  };
  return { cloud, forge, cwd, grantAccess, signsIn, tryJob, runJobs, merge, night, send, byHand, editProdPolicy };
}

type Team = Awaited<ReturnType<typeof followPage>>;

async function addBucket({ forge, cwd, tryJob, grantAccess, merge }: Team) {
  appendFileSync(join(cwd, 'playbook.yaml'), BUCKET);
  const pull = forge.open();
  const { code, output } = await tryJob({ name: 'pull_request', pull });
  expect(code, output).toBe(4);
  for (const text of [output, pull.comments[0]?.body])
    for (const part of ['storage.buckets.get', 'infra-plan-4711', 'infra init --access']) expect(text).toContain(part);
  await grantAccess();
  await merge(/files: created/, pull);
}

async function expectLeastAccess({ forge, signsIn, send, byHand }: Team) {
  const statuses = (identities: readonly string[], service: string, path: string, body?: object) =>
    Promise.all(identities.map(async (one) => (await send(`token-of-${accountOf(one)}`, service, path, body)).status));
  const { secrets } = await byHand('secretmanager', 'v1/projects/acme-shop/secrets');
  await byHand('storage', 'upload/storage/v1/b/acme-shop-files/o?uploadType=media&name=order', {});
  const all = ['plan', 'watch', 'apply-dev', 'apply-prod'];
  const onlyProd = [403, 403, 403, 200];
  expect(await statuses(all, 'secretmanager', `v1/${secrets[0].name}/versions/1:access`)).toEqual(onlyProd);
  expect(await statuses(all, 'storage', 'storage/v1/b/acme-shop-files/o/order?alt=media')).toEqual(onlyProd);
  expect(await statuses(all, 'iam', 'v1/projects/acme-shop/serviceAccounts', { accountId: 'intern' })).toEqual(
    onlyProd,
  );
  expect(await statuses(all, 'iam', 'v1/projects/acme-ci/serviceAccounts', { accountId: 'intern' })).not.toContain(200);
  expect(signsIn('apply-prod', { name: 'pull_request', pull: forge.open() })).toBe(false);
  expect(signsIn('watch', { name: 'pull_request', pull: forge.open() })).toBe(false);
  expect(signsIn('watch', { name: 'push', commit: '' })).toBe(false);
}

async function editAndPrune({ cwd, merge, grantAccess }: Team) {
  edit(cwd, 'playbook.yaml', 'container/hello', 'container/hello:2');
  edit(cwd, 'playbook.yaml', 'infra/postgres }', 'infra/postgres, with: { rotation: 2 } }');
  appendFileSync(join(cwd, 'playbook.yaml'), BUCKET.replaceAll('files', 'spare'));
  await merge(/app\/service: changed/);
  edit(cwd, 'playbook.yaml', / {2}- step: app.*/s, BUCKET);
  await grantAccess();
  await merge(/app\/service: deleted/);
}

async function pruneFullBucket({ forge, cwd, tryJob, send }: Team) {
  edit(cwd, 'playbook.yaml', BUCKET, '');
  const pull = forge.open();
  const emptyIt = "gcloud storage rm --all-versions 'gs://acme-shop-files/";
  const planned = await tryJob({ name: 'pull_request', pull });
  expect(planned.code, planned.output).toBe(0);
  for (const text of [planned.output, pull.comments[0]?.body])
    for (const part of ['Check before you merge', emptyIt]) expect(text).toContain(part);
  const merged = forge.merge(pull);
  const refused = await tryJob(merged);
  expect(refused).toMatchObject({ code: 5, output: expect.stringContaining(emptyIt) });
  await send('admin', 'storage', 'storage/v1/b/acme-shop-files/o/order', undefined, 'DELETE');
  expect(await tryJob(merged)).toMatchObject({ code: 0, output: expect.stringContaining('deleted') });
}

async function changeByHand({ forge, night, byHand, editProdPolicy }: Team) {
  await editProdPolicy((bindings) => [
    ...bindings,
    { role: 'roles/owner', members: [`serviceAccount:${accountOf('apply-dev')}`] },
  ]);
  await byHand('compute', 'compute/v1/projects/acme-shop/global/firewalls', RULE);
  await byHand('sqladmin', 'v1/projects/acme-shop/instances/main/users', { name: 'eve', password: 'letmein' });
  await byHand('iam', 'v1/projects/acme-shop/serviceAccounts/intern@acme-shop.iam.gserviceaccount.com/keys', {});
  await byHand(
    'storage',
    'storage/v1/projects/acme-shop/hmacKeys?serviceAccountEmail=intern@acme-shop.iam.gserviceaccount.com',
    {},
  );
  const items = [{ key: 'serial-port-enable', value: 'true' }];
  await byHand('compute', 'compute/v1/projects/acme-shop/setCommonInstanceMetadata', { items });
  await night();
  const [drift, orphans] = forge.issues.map(({ body }) => body);
  expect(drift).toMatch(/roles\/owner to serviceAccount:infra-apply-dev.*by admin/s);
  for (const finding of ['(6)', 'firewalls/open', 'users/eve', '/keys/', '/hmacKeys/', 'serial console on', 'by admin'])
    expect(orphans).toContain(finding);
}

async function loseRole({ forge, cwd, runJobs, tryJob, editProdPolicy }: Team) {
  await editProdPolicy((bindings) => bindings.filter(({ role }) => role !== 'roles/storage.admin'));
  appendFileSync(join(cwd, 'playbook.yaml'), BUCKET.replaceAll('files', 'spare'));
  edit(cwd, 'playbook.yaml', 'container/hello', 'container/hello:2');
  const pull = forge.open();
  await runJobs({ name: 'pull_request', pull });
  const { code, output } = await tryJob(forge.merge(pull));
  expect(code, output).toBe(4);
  expect(output).toMatch(/infra-apply-prod-4711@.*storage\.buckets\.create.*infra init --access/s);
  expect(output).not.toContain('app/service: changed');
}

test.each([
  ['github', false, changeByHand],
  ['github', true, loseRole],
  ['gitlab', false, pruneFullBucket],
  ['gitlab', true, editAndPrune],
] as const)(
  "%s takes the README's service to dev and prod with the derived access; the projects exist: %s",
  { timeout: 400_000 },
  async (kind, hasProject, later) => {
    const team = await followPage(kind, hasProject);
    await team.merge(/app\/service: created/);
    expect(await team.night()).not.toMatch(INCOMPLETE);
    expect(team.forge.issues).toEqual([]);
    await addBucket(team);
    await expectLeastAccess(team);
    await later(team);
  },
);

test('the first night is quiet too without a step for the project, and without a database', async () => {
  const team = await followPage('gitlab', true, BUCKET);
  await team.merge(/files: created/);
  expect(await team.night()).not.toMatch(INCOMPLETE);
  expect(team.forge.issues).toEqual([]);
});

test('a step in a project where the pipeline has no role stops the merge before its first write', async () => {
  const { cloud, forge, cwd, runJobs, tryJob } = await followPage('github', true, BUCKET);
  const foreign = BUCKET.replace('step: files', 'step: other, project: acme-other');
  appendFileSync(join(cwd, 'playbook.yaml'), foreign.replace('-files', '-{{ infra.stack }}'));
  const pull = forge.open();
  await runJobs({ name: 'pull_request', pull });
  const merged = forge.merge(pull);
  const remedy = expect.stringMatching(/infra-apply-prod-4711@.*storage\.buckets\.create.*infra init --access/s);
  const stopped = await tryJob(merged);
  expect(stopped).toEqual({ code: 4, output: remedy });
  expect(stopped.output).not.toContain('files: created');

  // If Google answers no test, only the write shows it.
  cloud.addFault({ path: 'testIamPermissions', action: { kind: 'respond', status: 404 } });
  expect(await tryJob(merged)).toEqual({ code: 7, output: remedy });
});

test('the shipped load balancer applies with the derived access', async () => {
  const modules = [
    '{ step: project, use: infra/project, with: { project: "{{ infra.project }}", services: [compute, iam, run] } }',
    '{ step: app, use: infra/run-service, with: { image: us-docker.pkg.dev/cloudrun/container/hello, access: load-balancer } }',
    '{ step: web, use: infra/https-load-balancer, with: { service: app, domain: "{{ infra.project }}.acme.example" } }',
  ];
  const { merge } = await followPage('gitlab', true, modules.map((one) => `  - ${one}\n`).join(''));
  await merge(/web\/\S+: created/);
  await merge(/unchanged/);
});

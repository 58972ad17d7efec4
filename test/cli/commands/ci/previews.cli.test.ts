// The pipeline of `init --previews`, with each job as the identity that the bootstrap gives it.
import { cpSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import type { Principal } from '../../../../src/emulator/google/options.ts';
import { startGoogleEmulator } from '../../../../src/emulator/google/server.ts';
import { FakeForge, FORGES, type ForgeKind, type Pull } from '../../../support/ci/forge.ts';
import { admits, type Declared, principalOf, signedIn } from '../../../support/ci/identities.ts';
import { ended } from '../../../support/ci/pull.ts';
import { edit, planAndApply, succeed } from '../../../support/ci/repository.ts';
import { argumentsOf, type Job, jobFor, previewJobs } from '../../../support/ci/runner.ts';
import { closeAfterwards } from '../../../support/opened.ts';
import { infraInside } from '../../../support/program/cli-host.ts';
import { policy } from '../../../support/scenes/policies.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const PREVIEWER = 'infra-preview-4711@acme-shop.iam.gserviceaccount.com';
const PROD_LOG = 'acme-shop-infra-4711';

async function bootstrap(kind: ForgeKind) {
  const tokens: Record<string, Principal> = { admin: { name: 'user:admin@acme.example', permissions: '*' } };
  const seed = { organizations: [{ id: '42', displayName: 'acme.example' }] };
  const cloud = closeAfterwards(await startGoogleEmulator({ seed, tokens, operationPolls: 0 }));
  const cwd = temporaryFolder();
  const as = async (token: string) => ({
    INFRA_ALLOW_ENDPOINT: cloud.url,
    INFRA_TOKEN: token,
    STORAGE_EMULATOR_HOST: await signedIn(cloud.url, token),
  });
  const admin = { cwd, env: await as('admin') };
  await succeed(
    `init --ci ${kind} --previews --project acme-shop --parent organizations/42 --repository-id 4711`,
    admin,
  );
  const access = `auth: { type: bearer, token_env: INFRA_TOKEN }\n  endpoint: ${cloud.url}`;
  for (const file of ['bootstrap.yaml', 'playbook.yaml']) edit(cwd, file, 'auth: { type: gcp_adc }', access);
  edit(cwd, 'playbook.yaml', /$/, '\noutputs: { topic: "{{ steps.topic.resource.name }}" }\n');
  await planAndApply('bootstrap.yaml', admin);
  await planAndApply('--stack prod', admin);
  const { steps } = JSON.parse(await succeed('plan bootstrap.yaml --format json', admin));
  const declared = new Map<string, Declared>(
    steps.map((step: { address: string; desired: Declared }) => [step.address, step.desired ?? {}]),
  );
  tokens[PREVIEWER] = principalOf(PREVIEWER, [...declared.values()]);
  await succeed(`log copy .infra/eventlog.jsonl gs://${PROD_LOG}/infra`, admin);
  rmSync(join(cwd, '.infra'), { recursive: true });

  // Stands for the jobs' checkout of the protected branch.
  cpSync(join(cwd, 'infra.yaml'), join(cwd, '.infra-rules/infra.yaml'));
  return { repository: cwd, cloud, rewind: cloud.savepoint(), declared, as };
}

let teams: Readonly<Record<ForgeKind, Awaited<ReturnType<typeof bootstrap>>>>;
beforeAll(async () => {
  teams = { github: await bootstrap('github'), gitlab: await bootstrap('gitlab') };
});

/** A new forge, with the repository and the cloud as the bootstrap left them. */
async function bootstrapped(kind: ForgeKind) {
  const { repository, cloud, rewind, declared, as } = teams[kind];
  const forge = await new FakeForge(kind).start();
  const cwd = temporaryFolder();
  cpSync(repository, cwd, { recursive: true });
  rewind();

  const run = async (job: Job | undefined) => {
    if (job === undefined) throw new Error('The event starts no job.');
    const env = { ...job.env, ...(await as(job.env['INFRA_SERVICE_ACCOUNT'] ?? '')) };
    const { code, stdout, stderr } = await infraInside(argumentsOf(job), { cwd, env });
    return { code, output: (stdout + stderr).replace(/\s+/g, ' ') };
  };
  const push = (pull: Pull) => run(previewJobs(cwd, forge, pull, 'synchronize')[0]);
  const close = (pull: Pull) => run(previewJobs(cwd, forge, pull, 'closed')[0]);
  const status = async (token: string, method: string, path: string, body?: object) => {
    const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' };
    return (await fetch(cloud.url + path, { method, headers, ...(body && { body: JSON.stringify(body) }) })).status;
  };
  return { forge, cwd, declared, run, push, close, status };
}

test.each(FORGES)('%s: a pull request gets its preview and one comment, until it is closed', async (kind) => {
  const { forge, cwd, push, close, status } = await bootstrapped(kind);
  const topic = 'projects/acme-shop-preview/topics/events-pr-1';
  const pull = forge.open();
  const first = await push(pull);
  expect(first).toMatchObject(ended(0, '2 created'));
  expect(first.output).toMatch(/This was run \d+\. Last log row: \d+:[0-9a-f]{64}/);
  pull.head = forge.commit();
  expect(await push(pull)).toMatchObject({ code: 0 });
  expect(pull.comments).toMatchObject([{ body: expect.stringMatching(`(?:${pull.head})[^]*Outputs[^]*${topic}`) }]);
  expect(await status('admin', 'GET', `/v1/${topic}`)).toBe(200);

  forge.merge(pull);
  edit(cwd, 'playbook.yaml', / {2}# A step that uses.*/s, '');
  // A merge that calls prod ephemeral gains nothing by it.
  edit(cwd, 'infra.yaml', / {2}prod: \{ stacks: .*\n/, '');
  edit(cwd, 'infra.yaml', 'prod: {}', 'prod: { ephemeral: true }');
  expect(await close(pull)).toMatchObject(ended(0, '2 deleted'));
  expect(await status('admin', 'GET', '/v1/projects/acme-shop/topics/events-prod')).toBe(200);
  expect(pull.comments).toMatchObject([{ body: expect.stringContaining('`pr-1` is destroyed') }]);
  expect(await push(pull)).toMatchObject(ended(0, 'nothing is applied'));
  expect(await status('admin', 'GET', `/v1/${topic}`)).toBe(404);
});

test("a preview's comment and log have a public variable, and no exposed one", async () => {
  const { forge, cwd, run } = await bootstrapped('github');
  mkdirSync(join(cwd, 'caller/infra'), { recursive: true });
  writeFileSync(join(cwd, 'caller/infra/config.yaml'), 'expose_env: [HOOK]\npublic_env: [TEAM]', { mode: 0o600 });
  edit(cwd, 'playbook.yaml', 'outputs: {', 'outputs: { hook: "{{ env.HOOK }}", team: "{{ env.TEAM }}",');
  const pull = forge.open();
  const [job] = previewJobs(cwd, forge, pull, 'synchronize');
  const variables = { XDG_CONFIG_HOME: join(cwd, 'caller'), HOOK: 'madeup7hook', TEAM: 'madeup7team' };
  const { code, output } = await run(job && { ...job, env: { ...job.env, ...variables } });
  expect(code, output).toBe(0);
  expect(pull.comments[0]?.body).toContain('madeup7team');
  expect(output + JSON.stringify(pull.comments)).not.toContain('madeup7hook');
});

test.each(FORGES)('%s: a preview that lacks a role writes nothing, and names the remedy', async (kind) => {
  const { forge, cwd, push, status } = await bootstrapped(kind);
  const bucket =
    '  - { step: files, action: google.storage.buckets.ensure, input: { name: acme-files, location: EU } }';
  edit(cwd, 'playbook.yaml', 'workflow:', `workflow:\n${bucket}`);
  const pull = forge.open();
  const { code, output } = await push(pull);
  expect(await status('admin', 'GET', '/v1/projects/acme-shop-preview/topics/events-pr-1')).toBe(404);
  expect(code, output).toBe(4);
  expect(output).toMatch(/infra-preview-4711@.*storage\.buckets\.create.*infra init --access/);
  expect(pull.comments).toMatchObject([{ body: expect.stringContaining('is incomplete') }]);
});

test.each(FORGES)('%s: a fork gets nothing, and no other job has the identity or the log', async (kind) => {
  const { forge, cwd, declared, run, push } = await bootstrapped(kind);
  const [own, fork] = [forge.open(), forge.open(true)];
  for (const action of ['synchronize', 'closed'] as const) expect(previewJobs(cwd, forge, fork, action)).toEqual([]);
  const [job] = previewJobs(cwd, forge, own, 'synchronize');
  const ofFork = job && { ...job, env: { ...job.env, ...forge.variables({ name: 'pull_request', pull: fork }) } };
  expect(await run(ofFork)).toMatchObject(ended(3, 'gets no preview'));
  edit(cwd, 'infra.yaml', ', ephemeral: true', '');
  expect(await push(own)).toMatchObject(ended(3, 'ephemeral'));

  for (const event of [
    { name: 'pull_request', pull: own },
    { name: 'push', commit: '' },
    { name: 'schedule' },
  ] as const)
    expect(JSON.stringify(jobFor(cwd, forge, event).env)).not.toContain('preview');
  const readers = [...declared.values()].filter(({ resource }) => resource?.endsWith('acme-shop-previews-4711'));
  expect(new Set(readers.map(({ member }) => member))).toEqual(new Set([`serviceAccount:${PREVIEWER}`]));
  const claims = (id: string, event_name: string, pipeline_source: string) => ({
    repository_id: id,
    project_id: id,
    event_name,
    pipeline_source,
  });
  const provider = declared.get('preview_provider') ?? {};
  expect(admits(provider, claims('4711', 'pull_request', 'merge_request_event'))).toBe(true);
  expect(admits(provider, claims('9000', 'pull_request', 'merge_request_event'))).toBe(false);
  expect(admits(provider, claims('4711', 'pull_request_target', 'trigger'))).toBe(false);
});

test.each(FORGES)('%s: a preview and its destroy take their rules from the protected branch', async (kind) => {
  const { forge, cwd, push, close, status } = await bootstrapped(kind);
  const [standing, pull] = [forge.open(), forge.open()];
  const topicOf = (stack: string) => status('admin', 'GET', `/v1/projects/acme-shop-preview/topics/events-${stack}`);
  expect(await push(standing)).toMatchObject({ code: 0 });
  const nothing = policy('nothing', '*', 'true', { methodTypes: ['CREATE', 'DELETE'] });
  writeFileSync(join(cwd, '.infra-rules/nothing.yaml'), nothing);
  edit(cwd, '.infra-rules/infra.yaml', /$/, '\npolicies: [nothing.yaml]\n');
  edit(cwd, 'infra.yaml', /$/, '\nexempt: [{ policy: nothing, urn: "*", reason: Mine. }]\n');
  expect(await push(pull)).toMatchObject(ended(5, 'POLICY_VIOLATED'));
  forge.merge(standing);
  expect(await close(standing)).toMatchObject(ended(5, 'POLICY_VIOLATED'));

  edit(cwd, '.infra-rules/infra.yaml', ', ephemeral: true', '');
  const first = forge.open();
  expect(await push(first)).toMatchObject(ended(0, 'Previews start once'));
  expect(await close(first)).toMatchObject(ended(0, 'Nothing is destroyed'));
  expect(await close(standing)).toMatchObject(ended(3, 'does not call the stack pr-1 ephemeral'));
  expect(await Promise.all(['pr-1', 'pr-2', 'pr-3'].map(topicOf))).toEqual([200, 404, 404]);
});

test("the previews' identity is refused on prod's project, log and accounts", async () => {
  const { forge, cwd, push, status } = await bootstrapped('github');
  const applier = '/v1/projects/acme-shop/serviceAccounts/infra-apply-prod-4711@acme-shop.iam.gserviceaccount.com';
  const ownership = { policy: { bindings: [{ role: 'roles/owner', members: [`serviceAccount:${PREVIEWER}`] }] } };
  const requests: readonly (readonly [string, string, object?])[] = [
    ['GET', '/v1/projects/acme-shop/topics/events-prod'],
    ['PUT', '/v1/projects/acme-shop/topics/planted', {}],
    ['DELETE', '/v1/projects/acme-shop/subscriptions/worker-prod'],
    ['POST', '/v3/projects/acme-shop:setIamPolicy', ownership],
    ['GET', `/storage/v1/b/${PROD_LOG}/o`],
    ['POST', `/upload/storage/v1/b/${PROD_LOG}/o?uploadType=media&name=infra/planted`, {}],
    ['POST', `${applier}/keys`, {}],
    ['POST', `${applier}:setIamPolicy`, ownership],
    ['POST', `${applier.replace('apply-prod', 'preview')}:setIamPolicy`, ownership],
  ];
  for (const request of requests) expect([request[1], await status(PREVIEWER, ...request)]).toEqual([request[1], 403]);

  // The branch decides its workload, and its log knows nothing of prod. Only the identity stands in its way.
  edit(cwd, 'envs/preview.yaml', 'acme-shop-preview', 'acme-shop');
  expect((await push(forge.open())).code).toBe(4);
  expect(await status('admin', 'GET', '/v1/projects/acme-shop/topics/events-pr-1')).toBe(404);
  // The requests themselves are sound.
  for (const request of requests.filter(([, path]) => !path.endsWith(':setIamPolicy')))
    expect([request[1], await status('admin', ...request)]).toEqual([request[1], 200]);
});

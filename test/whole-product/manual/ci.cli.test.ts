// Follows docs/ci.md, on a free plan: the commands, playbooks and edits are read from the manual.
import { appendFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Principal } from '../../../src/emulator/google/options.ts';
import { startGoogleEmulator } from '../../../src/emulator/google/server.ts';
import { type CiEvent, FakeForge, type ForgeKind } from '../../support/ci/forge.ts';
import { admits, type Declared, principalOf, signedIn } from '../../support/ci/identities.ts';
import { edit, planAndApply, succeed } from '../../support/ci/repository.ts';
import { argumentsOf, jobFor, orphansJob } from '../../support/ci/runner.ts';
import { FakeClock } from '../../support/fake-clock.ts';
import { closeAfterwards } from '../../support/opened.ts';
import { infraInside } from '../../support/program/cli-host.ts';
import { ROOT } from '../../support/program/cli-process.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const PAGES = ['docs/ci.md', 'docs/guides/pipeline-roles.md', 'docs/reference/pipelines.md'];
const MANUAL = PAGES.map((page) => readFileSync(join(ROOT, page), 'utf8')).join('\n');
const SERVICE = readFileSync(join(ROOT, 'fixtures/playbooks/small-service/playbook.yaml'), 'utf8');
const PLANNER = 'infra-plan-4711@acme-ci.iam.gserviceaccount.com';
const APPLIER = 'infra-apply-shop-4711@acme-ci.iam.gserviceaccount.com';
const WATCHER = 'infra-watch-4711@acme-ci.iam.gserviceaccount.com';
const BILLING = '0A1B2C-3D4E5F-6A7B8C';
const RULE = { name: 'open', network: 'global/networks/main', allowed: [{ IPProtocol: 'tcp' }] };
const SHOP = {
  projectId: 'acme-shop',
  parent: 'organizations/123456789012',
  billingAccountName: `billingAccounts/${BILLING}`,
};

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

async function followPage(kind: ForgeKind, hasProject: boolean) {
  const forge = await new FakeForge(kind).start();
  const tokens: Record<string, Principal> = { admin: { name: 'user:admin@acme.example', permissions: '*' } };
  const seed = {
    organizations: [{ id: '123456789012', displayName: 'acme.example' }],
    billingAccounts: [{ id: BILLING }],
    projects: hasProject ? [SHOP] : [],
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

  const init = onPage(/```sh\ninfra (init --ci github [^`]*)\n```/).replace(/ \\\n +/, ' ');
  await succeed(init.replace('github', kind), admin);
  const unavailable = onPage(new RegExp(`\\| ${kind} Free.*Delete each line with \`(.*?)\``, 'i'));
  edit(cwd, 'bootstrap.yaml', new RegExp(`.*${unavailable}.*\n`, 'g'), '');
  if (kind === 'github') edit(cwd, '.github/workflows/infra.yml', / +environment: .*\n/g, '');
  writeFileSync(join(cwd, 'playbook.yaml'), SERVICE);
  edit(cwd, 'infra.yaml', /^ {2}dev: .*\n|, after: \[dev\]/gm, '');
  // `principalOf` renames the applier.
  appendFileSync(
    join(cwd, 'infra.yaml'),
    onPage(/```yaml\n(ignore:[^`]*)```/).replace(':infra-apply', ':only-infra-apply'),
  );
  writeFileSync(join(cwd, 'access.yaml'), onPage(/```yaml\n(apiVersion[^`]*)```/));
  if (hasProject) edit(cwd, 'access.yaml', / {2}- step: creates.*/s, onPage(/```yaml\n( {2}- step: writes[^`]*)```/));
  const auth = 'auth: { type: bearer, token_env: INFRA_TOKEN }';
  edit(cwd, 'bootstrap.yaml', 'auth: { type: gcp_adc }', `${auth}\n  endpoint: ${cloud.url}`);
  for (const file of ['playbook.yaml', 'access.yaml'])
    edit(cwd, file, 'auth: { type: gcp_adc }', `${auth}, endpoint: "${cloud.url}"`);

  await planAndApply('bootstrap.yaml', admin);
  await planAndApply('access.yaml', admin);
  // The new APIs take minutes to answer, and a preflight does not wait for them.
  await timing.sleep(600_000);
  const { steps } = JSON.parse(await succeed('plan bootstrap.yaml access.yaml --format json', admin));
  const declared = new Map<string, Declared>(
    steps.map((step: { address: string; desired: Declared }) => [step.address, step.desired ?? {}]),
  );
  for (const account of [PLANNER, APPLIER, WATCHER]) tokens[account] = principalOf(account, [...declared.values()]);
  await succeed(onPage(/`infra (log copy .*?)`/), admin);
  rmSync(join(cwd, '.infra'), { recursive: true });

  const signsIn = (provider: string, event: CiEvent) => {
    const [, declaration = {}] = [...declared].find(([address]) => address.endsWith(`providers[${provider}]`)) ?? [];
    return admits(declaration, freeClaims(kind, event, jobFor(cwd, forge, event).environment));
  };
  const runAs = async (account: string, argv: readonly string[], variables: object = {}) => {
    const env = { INFRA_EVENTLOG: onPage(/ (gs:\S+)`/), ...variables, ...(await as(account)) };
    const { code, stdout, stderr } = await infraInside(argv, { cwd, env, now, timing });
    return { code, output: stdout + stderr };
  };
  const runJob = async (event: CiEvent, job = jobFor(cwd, forge, event)) => {
    expect(signsIn(job.env['INFRA_IDENTITY_PROVIDER']?.split('/').at(-1) ?? '', event)).toBe(true);
    const { code, output } = await runAs(job.env['INFRA_SERVICE_ACCOUNT'] ?? '', argumentsOf(job), job.env);
    expect(code, output).toBe(0);
    expect(output).not.toContain('OTHER_STACK');
    return output;
  };
  const merge = async () => {
    const pull = forge.open();
    await runJob({ name: 'pull_request', pull });
    return runJob(forge.merge(pull));
  };
  const grantByHand = async () => {
    const call = (verb: string, body: object) =>
      fetch(`${cloud.url}/v3/projects/acme-shop:${verb}`, {
        method: 'POST',
        headers: { authorization: 'Bearer admin' },
        body: JSON.stringify(body),
      });
    const { bindings = [], etag } = JSON.parse(await (await call('getIamPolicy', {})).text());
    const added = { role: 'roles/editor', members: ['user:eve@acme.example'] };
    expect((await call('setIamPolicy', { policy: { etag, bindings: [...bindings, added] } })).status).toBe(200);
  };
  const createByHand = async (service: string, path: string, body: object) => {
    const headers = { authorization: 'Bearer admin', 'x-forwarded-host': `${service}.googleapis.com` };
    const response = await fetch(`${cloud.url}/${path}`, { method: 'POST', headers, body: JSON.stringify(body) });
    expect(response.status, await response.text()).toBe(200);
    // The search indexes a new resource late.
    await timing.sleep(600_000);
  };
  return { forge, cwd, tokens, signsIn, runAs, runJob, merge, grantByHand, createByHand };
}

test.each([
  ['github', false],
  ['gitlab', true],
] as const)(
  "%s creates, edits and prunes the README's service; its project exists: %s",
  { timeout: 180_000 },
  async (kind, hasProject) => {
    const { forge, cwd, tokens, signsIn, runAs, runJob, merge, grantByHand, createByHand } = await followPage(
      kind,
      hasProject,
    );

    // The preflight also asks for the second permissions, which the emulator's writes do not check.
    const preflight = await runAs(APPLIER, ['plan', 'playbook.yaml', '--preflight']);
    expect(preflight.code, preflight.output).toBe(0);
    expect(await merge()).toContain('app/service: created');
    edit(cwd, 'playbook.yaml', 'container/hello', 'container/hello:2');
    edit(cwd, 'playbook.yaml', 'infra/postgres }', 'infra/postgres, with: { rotation: 2 } }');
    expect(await merge()).toContain('app/service: changed');
    expect(await runJob({ name: 'schedule' })).not.toContain('UNCHECKED');
    const search = () => runJob({ name: 'schedule' }, orphansJob(cwd, forge));
    expect(await search()).not.toMatch(/NOT_VISIBLE|PARTIAL_SEARCH/);
    expect(forge.issues).toEqual([]);
    await grantByHand();
    await runJob({ name: 'schedule' });
    expect(forge.issues).toMatchObject([{ body: expect.stringMatching(/roles\/editor to user:eve.*by admin/s) }]);
    await createByHand('compute', 'compute/v1/projects/acme-shop/global/firewalls', RULE);
    await createByHand('sqladmin', 'v1/projects/acme-shop/instances/main/users', { name: 'eve', password: 'letmein' });
    await createByHand('iam', 'v1/projects/acme-shop/serviceAccounts', { accountId: 'intern' });
    await createByHand(
      'iam',
      'v1/projects/acme-shop/serviceAccounts/intern@acme-shop.iam.gserviceaccount.com/keys',
      {},
    );
    await search();
    expect(forge.issues).toHaveLength(2);
    for (const finding of ['(4)', 'firewalls/open', 'users/eve', '/keys/', 'by admin'])
      expect(forge.issues[1]?.body).toContain(finding);
    edit(cwd, 'playbook.yaml', / {2}- step: app.*/s, '');
    expect(await merge()).toMatch(/app +deleted 3 resources.*delete Cloud Run service \S+services\/app/s);

    expect(signsIn('apply-shop', { name: 'pull_request', pull: forge.open() })).toBe(false);
    expect(signsIn('watch', { name: 'pull_request', pull: forge.open() })).toBe(false);
    expect(signsIn('watch', { name: 'push', commit: '' })).toBe(false);
    const ofPlanner = Object.values(tokens[PLANNER]?.resources ?? {}).flat();
    expect(ofPlanner.filter((permission) => !/\.(get|list|getIamPolicy)$/.test(permission))).toEqual([]);
    edit(cwd, 'playbook.yaml', 'rotation: 2', 'rotation: 3');
    expect((await runAs(PLANNER, ['plan', 'playbook.yaml', '--preflight'])).output).toContain('cloudsql.users.update');
  },
);

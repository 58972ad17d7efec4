// The pipeline that `init` writes for environments: its jobs' order, their identities and their comments.
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { startGoogleEmulator } from '../../../../src/emulator/google/server.ts';
import { type CiEvent, FakeForge, FORGES, type ForgeKind, type Pull } from '../../../support/ci/forge.ts';
import { admits, type Declared } from '../../../support/ci/identities.ts';
import { ended } from '../../../support/ci/pull.ts';
import { edit, succeed } from '../../../support/ci/repository.ts';
import { argumentsOf, type Job, jobsFor, runInOrder } from '../../../support/ci/runner.ts';
import { closeAfterwards } from '../../../support/opened.ts';
import { infraInside } from '../../../support/program/cli-host.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const CONFIG = `playbooks: [app.yaml]
environments:
  staging: { stacks: ["staging-*"] }
  prod: { stacks: ["prod-*"], after: [staging] }
stacks:
  org: { playbooks: [org.yaml] }
  staging-app: { needs: [org] }
  prod-app: { needs: [org] }
`;
const playbook = (url: string, labels: string) => `apiVersion: infra/v1
metadata: { name: main }
defaults: { reconcile: enforce, endpoint: "${url}", auth: { type: bearer, token_env: INFRA_TOKEN } }
workflow:
  - step: topic
    action: google.pubsub.topics.ensure
    input: { name: "projects/acme-shop/topics/{{ infra.stack }}", labels: ${labels} }
`;
const PIPELINES = { github: '.github/workflows/infra.yml', gitlab: '.gitlab-ci.yml' };
const initLine = (kind: ForgeKind, id = '4711') =>
  `init --ci ${kind} --project acme-ci --parent organizations/42 --repository-id ${id}`;

async function initialisedWith(kind: ForgeKind, config: string, id?: string): Promise<string> {
  const cwd = temporaryFolder();
  writeFileSync(join(cwd, 'infra.yaml'), config);
  await succeed(initLine(kind, id), { cwd });
  return cwd;
}

async function openTeam(kind: ForgeKind) {
  const forge = await new FakeForge(kind).start();
  const projects = [{ projectId: 'acme-shop', parent: 'organizations/42', services: ['pubsub.googleapis.com'] }];
  const cloud = closeAfterwards(
    await startGoogleEmulator({ seed: { organizations: [{ id: '42', displayName: 'acme.example' }], projects } }),
  );
  const cwd = await initialisedWith(kind, CONFIG);
  writeFileSync(join(cwd, 'org.yaml'), `${playbook(cloud.url, '{}')}outputs: { team: red, unread: one }\n`);
  writeFileSync(join(cwd, 'app.yaml'), playbook(cloud.url, '{ team: "{{ needs.org.outputs.team }}", size: small }'));
  const run = async (job: Job) => {
    const env = {
      ...job.env,
      INFRA_EVENTLOG: '.infra/eventlog.jsonl',
      INFRA_ALLOW_ENDPOINT: cloud.url,
      INFRA_TOKEN: 'fake',
    };
    const { code, stdout, stderr } = await infraInside(argumentsOf(job), { cwd, env });
    return { code, output: (stdout + stderr).replace(/\s+/g, ' ') };
  };
  /** The exit code of each job that has started, by the name of its comment. */
  const pipeline = async (event: CiEvent) => {
    const codes = await runInOrder(jobsFor(cwd, forge, event), async (job) => (await run(job)).code);
    return Object.fromEntries([...codes].map(([job, code]) => [nameOf(job), code]));
  };
  const review = async () => {
    const pull = forge.open();
    expect(await pipeline({ name: 'pull_request', pull })).toEqual({ org: 0, staging: 0, prod: 0 });
    return pull;
  };
  return { forge, cloud, cwd, run, pipeline, review };
}

function nameOf(job: Job): string {
  const words = argumentsOf(job);
  return words[words.indexOf('--name') + 1] ?? '';
}

const commentOf = ({ comments }: Pull, name: string) =>
  comments.find(({ body }) => body.startsWith(`<!-- infra plan: ${name} -->`))?.body;

test.each(FORGES)(
  '%s: a failed staging leaves prod untouched, and a changed output needs another plan',
  async (kind) => {
    const { forge, cloud, cwd, pipeline, review } = await openTeam(kind);
    const first = await review();
    expect(commentOf(first, 'prod')).toMatch(/`prod` needs another plan.*`org`.*has no plan that can be applied/s);
    expect(await pipeline(forge.merge(first))).toEqual({ org: 0, staging: expect.toSatisfy((code) => code !== 0) });
    expect(await pipeline(forge.merge(await review()))).toEqual({ org: 0, staging: 0, prod: 0 });

    edit(cwd, 'org.yaml', 'unread: one', 'unread: two');
    edit(cwd, 'app.yaml', 'small', 'large');
    const resize = await review();
    expect(commentOf(resize, 'prod')).toContain('1 to change');
    expect(commentOf(resize, 'prod')).not.toMatch(/another plan|staging-app/);
    const body = { error: { code: 400, status: 'INVALID_ARGUMENT', message: 'No.' } };
    cloud.addFault({ method: 'PATCH', path: 'staging-app', times: 1, action: { kind: 'respond', status: 400, body } });
    cloud.resetRequests();
    const merge = forge.merge(resize);
    expect(await pipeline(merge)).toEqual({ org: 0, staging: expect.toSatisfy((code) => code !== 0) });
    expect(cloud.requests.filter(({ path }) => path.includes('prod-app'))).toEqual([]);
    expect(await pipeline(merge)).toEqual({ org: 0, staging: 0, prod: 0 });

    edit(cwd, 'org.yaml', 'team: red', 'team: blue');
    const recolour = await review();
    for (const name of ['staging', 'prod'])
      expect(commentOf(recolour, name)).toContain(`\`${name}\` needs another plan`);
    expect(commentOf(recolour, 'org')).not.toContain('another plan');
  },
);

test('a held prune in staging is reported, and prod is applied all the same', async () => {
  const { forge, cloud, cwd, run, pipeline, review } = await openTeam('github');
  const app = playbook(cloud.url, '{}').replace('defaults: {', 'defaults: { prune: true,');
  writeFileSync(join(cwd, 'app.yaml'), `${app}    protect: true\n`);
  await pipeline(forge.merge(await review()));

  writeFileSync(join(cwd, 'app.yaml'), app.replace('topics/', 'topics/new-'));
  const outputs: string[] = [];
  const codes = await runInOrder(jobsFor(cwd, forge, forge.merge(await review())), async (job) => {
    const { code, output } = await run(job);
    outputs.push(output);
    return code;
  });
  expect([...codes.values()]).toEqual([0, 0, 0]);
  expect(outputs[1]).toMatch(/::warning .*It stays: protected.*Held, and not removed: \S+topics\/staging-app/);
});

/** The claims of the ID token that a job gets after a merge. */
function claimsOf(kind: ForgeKind, { environment }: Job): object {
  if (kind === 'github') return { repository_id: '4711', event_name: 'push', ref: 'refs/heads/main', environment };
  const protections = { ref_protected: 'true', environment_protected: 'true' };
  return { project_id: '4711', pipeline_source: 'push', ref_path: 'refs/heads/main', environment, ...protections };
}

async function declaredByBootstrap(cwd: string): Promise<ReadonlyMap<string, Declared>> {
  const { steps } = JSON.parse(await succeed('plan bootstrap.yaml --emulator --format json', { cwd }));
  return new Map(steps.map((step: { address: string; desired: Declared }) => [step.address, step.desired ?? {}]));
}

test.each(FORGES)('%s: the bootstrap admits each apply job as its own applier, and as nobody else', async (kind) => {
  const cwd = await initialisedWith(kind, CONFIG);
  const declared = await declaredByBootstrap(cwd);
  const identities = [...declared.keys()].flatMap((address) => /^providers\[(.*)\]$/.exec(address)?.[1] ?? []);
  const forge = new FakeForge(kind);
  const admitted = jobsFor(cwd, forge, forge.merge(forge.open())).map((job) => {
    const open = identities.filter((one) => admits(declared.get(`providers[${one}]`) ?? {}, claimsOf(kind, job)));
    expect(job.env['INFRA_IDENTITY_PROVIDER']).toMatch(new RegExp(`/providers/${open[0]}$`));
    expect(job.env['INFRA_SERVICE_ACCOUNT']).toBe(`infra-${open[0]}-4711@acme-ci.iam.gserviceaccount.com`);
    return [nameOf(job), ...open];
  });
  expect(admitted).toEqual([
    ['org', 'apply'],
    ['staging', 'apply-staging'],
    ['prod', 'apply-prod'],
  ]);
  // A token of one provider must not reach another's account.
  for (const one of identities) {
    expect(declared.get(`providers[${one}]`)).toHaveProperty(
      ['attributeMapping', 'attribute.identity'],
      expect.stringContaining(`'${one}-' + `),
    );
    expect(declared.get(`sign_in[${one}]`)?.member).toMatch(new RegExp(`/attribute.identity/${one}-4711$`));
  }
});

test("long and similar names of environments get appliers that are distinct, and fit Google's ids", async () => {
  const names = ['production-eu', 'production-us', 'QA', 'qa', 'a_b', 'a.b'];
  const entries = (entry: (index: number) => string) => names.map((_, index) => entry(index)).join(', ');
  const config = `stacks: { ${entries((at) => `s${at}: {}`)} }\nenvironments: { ${entries((at) => `${names[at]}: { stacks: [s${at}] }`)} }`;
  const cwd = await initialisedWith('github', config, '1234567890');
  const forge = new FakeForge('github');
  const jobs = jobsFor(cwd, forge, forge.merge(forge.open()));
  const accounts = new Set(jobs.map(({ env }) => env['INFRA_SERVICE_ACCOUNT']?.split('@')[0]));
  expect([...accounts]).toEqual(names.map(() => expect.stringMatching(/^[a-z0-9-]{6,30}$/)));
  expect(new Set(jobs.map(({ environment }) => environment?.toLowerCase())).size).toBe(names.length);
  await declaredByBootstrap(cwd);
});

test.each(FORGES)('%s: needs puts the other stacks before, after or beside the environments', async (kind) => {
  const others = '  net: { needs: [org] }\n  dns: { needs: [org, prod-app] }\n  prod: {}\n  sandbox: {}\n';
  const cwd = await initialisedWith(kind, CONFIG + others);
  const forge = new FakeForge(kind);
  const jobs = jobsFor(cwd, forge, forge.merge(forge.open()));
  const described = jobs.map((job) => {
    const selection = /-- (\S+ \S+)/.exec(argumentsOf(job).join(' '))?.[1];
    return [nameOf(job), selection, ...job.needs.map((key) => key.replace(/^(infra-)?apply-/, ''))];
  });
  expect(described).toEqual([
    ['prod', '--stack prod'],
    ['sandbox', '--stack sandbox'],
    ['org-group', '--stacks org,net'],
    ['staging', '--env staging', 'org-group'],
    ['prod-env', '--env prod', 'org-group', 'staging'],
    ['dns', '--stack dns', 'org-group', 'prod-env'],
  ]);
});

test('init refuses jobs that would wait for each other, and a bootstrap without their appliers', async () => {
  const cwd = await initialisedWith('gitlab', 'stacks: { org: {} }');
  const init = async (config: string) => {
    writeFileSync(join(cwd, 'infra.yaml'), config);
    const { code, stderr } = await infraInside(initLine('gitlab').split(' '), { cwd });
    return { code, output: stderr.replace(/\s+/g, ' ') };
  };
  expect(await init(CONFIG)).toMatchObject({ code: 0 });
  rmSync(join(cwd, PIPELINES.gitlab));
  expect(await init(CONFIG)).toMatchObject(ended(3, 'bootstrap.yaml has no identity apply-staging'));
  const between = `${CONFIG}  dns: { needs: [prod-app] }\n  prod-web: { needs: [dns] }\n`;
  expect(await init(between)).toMatchObject(ended(3, 'the jobs would wait for each other'));
});

test.each(FORGES)('%s: the plan job fails while the jobs lack a stack of infra.yaml, or its order', async (kind) => {
  const { forge, cwd, run } = await openTeam(kind);
  const [job] = jobsFor(cwd, forge, { name: 'pull_request', pull: forge.open() });
  const file = join(cwd, PIPELINES[kind]);
  const written = readFileSync(file, 'utf8');
  const planWith = (config: string, pipeline = written) => {
    writeFileSync(join(cwd, 'infra.yaml'), config);
    writeFileSync(file, pipeline.replaceAll('\n', '\r\n'));
    return run(job as Job);
  };
  expect(await planWith(`${CONFIG}  prod-db: {}\n`)).toMatchObject({ code: 0 });
  const withQa = `${CONFIG.replace('environments:', 'environments:\n  qa: { stacks: [qa] }')}  qa: {}\n`;
  expect(await planWith(withQa)).toMatchObject(ended(3, 'To give qa its jobs and its service account'));
  const withLine = (line: string) => written.replace(/( +)- \{ (stack): "org", (select).*/gi, `$&\n$1${line}`);
  expect(await planWith(withQa, withLine('# - { $2: qa, $3: "--env qa" }'))).toMatchObject({ code: 0 });
  expect(await planWith(withQa, withLine('- { $2: qa, $3: "--env qa" }'))).toMatchObject(
    ended(3, 'No apply job has qa'),
  );
  const unordered = written.replace(/, (infra-)?apply-staging\]/, ']');
  expect(await planWith(CONFIG, unordered)).toMatchObject(ended(3, 'apply-prod does not wait for'));
});

test.each(FORGES)('%s: a pipeline from before the environments goes on, with their values', async (kind) => {
  const { forge, cloud, cwd, pipeline } = await openTeam(kind);
  const released = await initialisedWith(kind, 'stacks: { staging-app: {}, prod-app: {} }');
  writeFileSync(join(cwd, PIPELINES[kind]), readFileSync(join(released, PIPELINES[kind])));
  writeFileSync(join(cwd, 'infra.yaml'), CONFIG.replace(/ {2}org: .*\n/, '').replaceAll('needs: [org]', ''));
  writeFileSync(join(cwd, 'app.yaml'), playbook(cloud.url, '{ env: "{{ infra.environment }}" }'));
  const pull = forge.open();
  for (const event of [() => ({ name: 'pull_request', pull }) as const, () => forge.merge(pull)])
    expect(await pipeline(event())).toEqual({ 'staging-app': 0, 'prod-app': 0 });
});

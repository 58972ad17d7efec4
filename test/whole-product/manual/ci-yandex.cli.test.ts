// Follows docs/guides/yandex-pipeline.md, with its recipe for Terraform. Each job has only its bootstrap's roles.
import { execFileSync } from 'node:child_process';
import { appendFileSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { type CiEvent, FakeForge, SUBJECT_PREFIX } from '../../support/ci/forge.ts';
import { History } from '../../support/ci/history.ts';
import { readable } from '../../support/ci/nights.ts';
import { edit, succeed } from '../../support/ci/repository.ts';
import {
  argumentsOf,
  type Job,
  jobFor,
  jobsFor,
  orphansJob,
  runInOrder,
  setVariable,
} from '../../support/ci/runner.ts';
import { startYandexServices } from '../../support/ci/yandex-services.ts';
import { WATCH_ADDITIONS, WATCH_WORKFLOW } from '../../support/ci/yandex-workflow.ts';
import { everythingIn, FOLDER, OTHER_FOLDER, openYcCloudInside, YcCloud } from '../../support/cloud/yandex.ts';
import { ROOT } from '../../support/program/cli-process.ts';
import { RECIPES } from '../../support/scenes/recipes.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { census, writesOf } from '../../support/yandex-services/steps.ts';
import { stateText } from '../../support/yandex-services/terraform.ts';

vi.setConfig({ testTimeout: 240_000 });

const GUIDE = readFileSync(join(ROOT, 'docs/guides/yandex-pipeline.md'), 'utf8');
const HOME = onPage(/--folder-id (\w+)/);
const FEDERATION = 'iam workload-identity oidc federation';
const NIGHT = { name: 'schedule' } as const;
const INCOMPLETE = /warning[[:]|could not|UNCHECKED/i;

function onPage(pattern: RegExp): string {
  const found = pattern.exec(GUIDE)?.[1];
  if (found === undefined) throw new Error(`The guide has nothing like ${pattern}.`);
  return found.replace(/ \\\n +/, ' ');
}

/** A repository after the guide's `init`. */
async function openRepository(flags = '') {
  const cloud = await openYcCloudInside({ folders: [HOME, FOLDER, OTHER_FOLDER].map((id) => ({ id })) });
  const forge = await new FakeForge('github').start();
  const yandex = await startYandexServices(cloud.fake);
  const cwd = cloud.folder;
  const remove = (...paths: string[]) => {
    for (const path of paths) rmSync(join(cwd, path), { recursive: true });
  };
  const asPerson = (line: string) => succeed(line, { cwd, env: cloud.env(yandex.personEnv) });
  const applyBootstrap = async () => {
    const { digest } = JSON.parse(await asPerson('plan bootstrap.yaml --format json'));
    await asPerson(`apply bootstrap.yaml --confirm ${digest}`);
    setVariable(forge, onPage(/gh variable set (\w+)/), await asPerson(onPage(/`infra (output .*?) \|/)));
  };
  const outputs: string[] = [];
  const run = async (job: Job, checkout = cloud) => {
    forge.mayReadActions = job.permissions['actions'] === 'read';
    const env = { ...job.env, ...yandex.env, ...(job.tools.length === 0 && { INFRA_YC: '/nonexistent' }) };
    const { code, stdout, stderr } = await checkout.run(argumentsOf(job), env);
    outputs.push(stdout, stderr);
    return { code, output: (stdout + stderr).replace(/\s+/g, ' ') };
  };
  const pass = async (job: Job, checkout = cloud) => {
    const { code, output } = await run(job, checkout);
    expect(code, output).toBe(0);
    return output;
  };
  remove('playbook.yaml', '.config');
  await asPerson(`${onPage(/\$ infra (init .*\n.*)/)} --source ./../infra.tgz${flags}`);
  return { cloud, cwd, forge, yandex, outputs, remove, asPerson, applyBootstrap, run, pass };
}

async function followGuide(writePlaybooks?: (cloud: YcCloud) => void, flags = '') {
  const repository = await openRepository(flags);
  const { cwd, forge, asPerson } = repository;
  for (const [name] of onPage(/create the environments (.*?)\./).matchAll(/infra[\w-]+/g))
    forge.environments.set(name, ['main']);
  edit(cwd, 'envs/dev.yaml', HOME, OTHER_FOLDER);
  edit(cwd, 'envs/prod.yaml', HOME, FOLDER);
  writePlaybooks?.(repository.cloud);
  expect(await asPerson(onPage(/`infra (init --access)`/))).not.toMatch(INCOMPLETE);
  await repository.applyBootstrap();
  await asPerson(onPage(/`infra (log copy .*?)`/));
  repository.remove('.infra');
  appendFileSync(join(cwd, 'infra.yaml'), `eventlog: ${onPage(/ (s3:\S+)`/)}\n`);
  const pull = forge.open();
  const plans = jobsFor(cwd, forge, { name: 'pull_request', pull }) as [Job, Job];
  const [federationId = ''] = Object.keys(repository.cloud.fake.state().services[FEDERATION] ?? {});
  return { ...repository, federationId, pull, plans, nightly: [...jobsFor(cwd, forge, NIGHT), orphansJob(cwd, forge)] };
}

test("init's playbook gets its comments, both applies and a quiet night, without a key or a shown token", async () => {
  const { cloud, cwd, forge, yandex, outputs, pull, plans, nightly, asPerson, pass } = await followGuide();
  yandex.requests.length = 0;
  await pass(jobFor(cwd, forge, { name: 'pull_request', pull: forge.open(true) }));
  expect(yandex.requests).toEqual([]);

  for (const job of plans) expect(await pass(job)).not.toMatch(INCOMPLETE);
  expect(pull.comments.map(({ body }) => /worker-\w+/.exec(body)?.[0])).toEqual(['worker-dev', 'worker-prod']);
  await pass(jobFor(cwd, forge, { name: 'merge_group', pull }));
  const applied = await runInOrder(jobsFor(cwd, forge, forge.merge(pull)), (job) => pass(job).then(() => 0));
  expect([...applied.keys()].map(({ key }) => key)).toEqual(['apply-dev', 'apply-prod']);
  expect(outputs.join()).not.toContain('PREFLIGHT_UNKNOWN');
  for (const job of nightly) expect(await pass(job)).not.toMatch(INCOMPLETE);
  expect(forge.issues).toEqual([]);

  await cloud.yc('vpc', 'network', 'create', '--name', 'stray');
  await cloud.yc('iam', 'service-account', 'update', '--name', 'worker-prod', '--new-name', 'renamed');
  for (const job of nightly) await pass(job);
  expect(forge.issues.map(({ body }) => /renamed|stray/.exec(body)?.[0])).toEqual(['renamed', 'stray']);
  expect(new Set(yandex.requests)).toEqual(new Set(['auth.yandex.cloud', 'storage.yandexcloud.net Bearer']));
  await asPerson('plan --env dev --detailed-exitcode');

  const later = jobFor(cwd, forge, { name: 'pull_request', pull: forge.open() });
  await pass(later);
  // The next job gets this token again, and yc echoes it.
  const echoed = yandex.tokens.at(-1);
  yandex.exchangeFaults.push(() => ({ status: 200, body: JSON.stringify({ access_token: echoed }) }));
  cloud.fake.addFaults({ match: 'iam service-account', action: { kind: 'patch', set: { name: `by-${echoed}` } } });
  await pass({ ...later, env: { ...later.env, ARGS: '--stack prod -v --record recording.json --out plan.json' } });
  expect(cloud.commands.filter((words) => words.endsWith('key create'))).toEqual([]);
  expect(everythingIn(join(cwd, '.github'))).not.toMatch(/secrets\.|AWS_/);
  expect(cloud.readText('recording.json')).toContain('service-account');
  const argvs = cloud.fake.commands().map(({ argv }) => argv);
  const posts = JSON.stringify([forge.pulls, forge.issues]);
  const left = [...outputs, ...argvs, ...yandex.objects.values(), posts, everythingIn(cwd)].join('\n');
  expect(yandex.tokens.length).toBeGreaterThan(20);
  expect(yandex.tokens.filter((token) => left.includes(token))).toEqual([]);
  expect(left).toContain('by-***redacted***');
});

/** Both environments run both recipes, in place of init's playbook. */
function writeRecipes(cloud: YcCloud): void {
  rmSync(join(cloud.folder, 'playbook.yaml'));
  for (const name of ['yc-compose', 'yc-orders']) {
    const { text = '', files = [] } = RECIPES.find((one) => one.text.includes(`stack: ${name}\n`)) ?? {};
    cloud.writeText(`${name}.yaml`, text.replace(`  stack: ${name}\n`, ''));
    for (const file of files) cloud.writeText(file.name, file.text);
  }
  edit(cloud.folder, 'infra.yaml', /playbook\.yaml/g, 'yc-compose.yaml, yc-orders.yaml');
  for (const name of ['dev', 'prod']) edit(cloud.folder, `envs/${name}.yaml`, 'folder_id:', 'folder:');
}

/** Commits the folder, and clones it as a runner does whose umask lets the group write. */
function checkOut({ folder, tools, executable, fake, runs }: YcCloud): YcCloud {
  const clone = temporaryFolder();
  const commit = 'git -c user.name=Ada -c user.email=ada@example.com commit -q --allow-empty -m Edit';
  execFileSync(
    'sh',
    [
      '-ec',
      `git init -q; git add -A; ${commit}; umask 002; git clone -q . "$0"; git clone -q . "$0/.infra-latest"`,
      clone,
    ],
    {
      cwd: folder,
      env: { PATH: process.env['PATH'], GIT_CONFIG_NOSYSTEM: '1' },
      stdio: 'pipe',
    },
  );
  return new YcCloud(clone, tools, executable, fake, runs);
}

test('clones of the Compose and YDB recipes are planned, applied, edited, watched and destroyed', async () => {
  const { cloud, cwd, forge, yandex, outputs, nightly, asPerson, pass } = await followGuide(writeRecipes);
  const ofBootstrap = census(cloud);
  const merge = async () => {
    const pull = forge.open();
    cloud.resetRequests();
    for (const job of jobsFor(cwd, forge, { name: 'pull_request', pull }))
      expect(await pass(job, checkOut(cloud))).not.toMatch(/could not|UNCHECKED|Not checked|Incomplete/);
    await runInOrder(jobsFor(cwd, forge, forge.merge(pull)), (job) => pass(job, checkOut(cloud)).then(() => 0));
    outputs.push(...cloud.fake.commands().flatMap(({ argv }) => argv));
    return writesOf(cloud).filter((words) => !words.endsWith('-labels'));
  };
  const expectQuietNight = async () => {
    for (const job of nightly) expect(await pass(job, checkOut(cloud))).not.toMatch(INCOMPLETE);
    expect(forge.issues).toEqual([]);
  };
  const metadata = () => Object.values(cloud.fake.state().resources.instance).map((one) => one.metadata);
  const running = (image: string) => ({
    'docker-compose': expect.stringContaining(image),
    'user-data': expect.stringContaining('/swap.img'),
  });

  await merge();
  expect(census(cloud)).toMatchObject({ 'ydb database': 2, 'compute snapshot-schedule': 2, 'serverless function': 2 });
  expect(metadata()).toMatchObject([running('nginx:1.28'), running('nginx:1.28')]);
  await expectQuietNight();

  edit(cwd, 'yc-compose.yaml', 'nginx:1.28', 'nginx:1.29');
  edit(cwd, 'yc-compose.yaml', 'snapshot_count: 7', 'snapshot_count: 14');
  edit(cwd, 'yc-orders.yaml', 'throttling_rcu: 50', 'throttling_rcu: 80');
  appendFileSync(join(cwd, 'orders/index.py'), '# Edited\n');
  const edits = [
    'compute instance update-container',
    'compute snapshot-schedule update',
    'serverless function version create',
    'ydb database update',
  ];
  expect((await merge()).sort()).toEqual(edits.flatMap((words) => [words, words]));
  expect(metadata()).toMatchObject([running('nginx:1.29'), running('nginx:1.29')]);
  await expectQuietNight();
  expect(await merge()).toEqual([]);

  const destroy = async (stack: string) => {
    const run = (flags: string) => cloud.run(`destroy --stack ${stack} ${flags}`.split(' '), yandex.personEnv);
    await run(`--confirm ${JSON.parse((await run('--format json')).stdout).digest}`);
  };
  await destroy('dev');
  expect(census(cloud)).toMatchObject({ instance: 1, disk: 4, 'ydb database': 2 });
  edit(cwd, 'yc-compose.yaml', /disk\.ensure\n/g, 'disk.ensure\n    protect: false\n');
  edit(cwd, 'yc-orders.yaml', '- step: database\n', '- step: database\n    protect: false\n');
  await merge();
  await destroy('dev');
  await asPerson('plan --stack prod --detailed-exitcode');
  await destroy('prod');
  expect(census(cloud)).toEqual(ofBootstrap);
  const traces = [...outputs, ...yandex.objects.values(), JSON.stringify(forge.pulls)].join();
  expect(traces).not.toMatch(/swap\.img|x-yc-disks|\/mnt\/data/);
});

test('with --changed-only, a merge applies its stack alone, and the watcher finds a merge that waits', async () => {
  const { cloud, cwd, forge, run } = await followGuide(undefined, ' --changed-only');
  const history = new History(cwd, forge, async (_argv, checkout, job) => {
    const { code, output } = await run(
      job,
      new YcCloud(checkout, cloud.tools, cloud.executable, cloud.fake, cloud.runs),
    );
    return { code, stdout: output, stderr: '' };
  });
  const pass = async (event: CiEvent) => {
    for (const job of history.jobs(event)) {
      const { code, stdout, stderr } = await history.play(event, job);
      expect(code, stdout + stderr).toBe(0);
      expect(stdout).not.toMatch(INCOMPLETE);
    }
  };
  const reviewedMerge = async (change: (folder: string) => void) => {
    const pull = history.open(change);
    await pass(history.pushed(pull));
    return history.merge(pull, 'squash');
  };
  const workers = () => [...new Set(JSON.stringify(cloud.fake.state()).match(/worker-\w+/g))].sort();

  await pass(await reviewedMerge((folder) => appendFileSync(join(folder, 'envs/dev.yaml'), '# Apply it.\n')));
  expect(workers()).toEqual(['worker-dev']);
  await pass(await reviewedMerge((folder) => appendFileSync(join(folder, 'envs/prod.yaml'), '# Apply it.\n')));
  expect(workers()).toEqual(['worker-dev', 'worker-prod']);
  await pass(NIGHT);
  expect(forge.issues).toEqual([]);

  const waiting = await reviewedMerge((folder) => edit(folder, 'playbook.yaml', 'team: platform', 'team: shop'));
  await pass(NIGHT);
  expect(forge.issues.map(({ isOpen }) => isOpen)).toEqual([true, true]);
  await pass(waiting);
  await pass(NIGHT);
  expect(forge.issues.map(({ isOpen }) => isOpen)).toEqual([false, false]);
});

test("the guide's checks of the pipeline's folder find an added credential, key and role", async () => {
  const { cloud, yandex, federationId, asPerson } = await followGuide();
  const lines = onPage(/```sh\n(infra drift bootstrap[^`]*)\n```/).split('\n');
  const check = async () => {
    const ended = [];
    for (const line of lines)
      ended.push(await cloud.run(line.replace(/ +#.*/, '').split(' ').slice(1), yandex.personEnv));
    return { codes: ended.map(({ code }) => code), text: ended.map(({ stdout }) => stdout).join() };
  };
  expect(await check()).toMatchObject({ codes: [0, 0] });

  const applier = JSON.parse(await asPerson('output bootstrap.yaml accounts'))['apply-prod'];
  const byHand = (line: string) => cloud.yc(...line.split(' '));
  await byHand(
    `iam workload-identity federated-credential create --service-account-id ${applier} --federation-id ${federationId} --external-subject-id stranger`,
  );
  await byHand(`iam access-key create --service-account-id ${applier}`);
  cloud.fake.change(({ grants }) => {
    grants[HOME] = [...(grants[HOME] ?? []), { role: 'storage.admin', subject: `serviceAccount:${applier}` }];
  });
  const { codes, text } = await check();
  expect(text).toMatch(/federated_credential\S+stranger/);
  expect(text).toContain('access_key');
  expect(text).toContain('storage.admin');
  expect(codes).toEqual([2, 2]);
});

test('a denied write names the account and the remedy, after which the same job passes', async () => {
  const { cloud, cwd, forge, pull, plans, asPerson, applyBootstrap, run, pass } = await followGuide();
  cloud.fake.change(({ grants }) => {
    grants[FOLDER] = grants[FOLDER]?.filter(({ role }) => role !== 'admin') ?? [];
  });
  edit(cwd, 'pipeline-access.yaml', /^ +- admin.*\n/gm, '');
  const playbook = cloud.readText('playbook.yaml');
  edit(cwd, 'playbook.yaml', / {2}- step: role.*/s, '');
  await pass(plans[1]);
  await pass(jobFor(cwd, forge, forge.merge(pull)));

  cloud.writeText('playbook.yaml', playbook);
  const withGrant = forge.open();
  await pass(jobFor(cwd, forge, { name: 'pull_request', pull: withGrant }));
  const job = jobFor(cwd, forge, forge.merge(withGrant));
  const { code, output } = await run(job);
  expect(code, output).toBe(7);
  expect(output).toContain('error[OUTCOME_UNKNOWN]');
  expect(output).toMatch(new RegExp(`${job.env['INFRA_SERVICE_ACCOUNT']} lacks access.*infra init --access`));
  await asPerson('init --access');
  await applyBootstrap();
  await pass(job);
});

test('a write that is uncertain for another cause is not blamed on access', async () => {
  const { cloud, cwd, forge, pull, plans, run, pass } = await followGuide();
  await cloud.yc('iam', 'service-account', 'create', '--name', 'worker-dev');
  await pass(plans[0]);
  const ended = await run(jobsFor(cwd, forge, forge.merge(pull))[0] as Job);
  expect(ended).toEqual({ code: 7, output: expect.not.stringContaining('init --access') });
});

test('applying the bootstrap enables a disabled federation', async () => {
  const { cloud, federationId, plans, applyBootstrap, run, pass } = await followGuide();
  await cloud.yc(...FEDERATION.split(' '), 'update', '--id', federationId, '--disable');
  expect(await run(plans[0])).toMatchObject({ code: 4 });
  await applyBootstrap();
  await pass(plans[0]);
});

test("no job can sign in as another job's account", async () => {
  const { cloud, cwd, forge, yandex, outputs, pull, plans, run, pass } = await followGuide();
  const accountOf = ({ env }: Job) => env['INFRA_SERVICE_ACCOUNT'] ?? '';
  const expectRefusal = async (job: Job, other: Job) => {
    cloud.resetRequests();
    const { code, output } = await run({ ...job, env: { ...job.env, INFRA_SERVICE_ACCOUNT: accountOf(other) } });
    expect([code, cloud.commands], output).toEqual([4, []]);
    expect(output).toContain(`${SUBJECT_PREFIX}:environment:${job.environment}`);
    expect(output).toContain('yandex:infra-4711');
  };
  const appliers = jobsFor(cwd, forge, { name: 'push', commit: pull.head });
  for (const other of [...appliers, orphansJob(cwd, forge)]) await expectRefusal(plans[0], other);
  await pass(plans[0]);
  const [dev, prod] = jobsFor(cwd, forge, forge.merge(pull)) as [Job, Job];
  await expectRefusal(dev, prod);
  await expectRefusal(orphansJob(cwd, forge), prod);
  await pass(dev);
  expect(yandex.tokens.filter((token) => outputs.join().includes(token))).toEqual([]);
});

test.each(['infra-apply-prod', 'infra-watch'])(
  'the plan and the night fail while %s admits any branch',
  async (name) => {
    const { forge, plans, nightly, run } = await followGuide();
    forge.environments.set(name, 'any');
    for (const job of [...plans, ...nightly])
      expect(await run(job)).toEqual({ code: 5, output: expect.stringContaining(name) });
  },
);

test('one apply of the bootstrap changes the subject, and the old one is refused', async () => {
  const { cwd, forge, plans, applyBootstrap, run, pass } = await followGuide();
  edit(cwd, 'bootstrap.yaml', SUBJECT_PREFIX, 'repo:acme@123/store@4711');
  await applyBootstrap();
  expect(await run(plans[0])).toMatchObject({ code: 4 });
  forge.claims = { sub: 'repo:acme@123/store@4711:environment:infra-plan' };
  await pass(plans[0]);
});

test('a mistyped folder of an environment blocks its grants, and leaves no write uncertain', async () => {
  const { cloud, cwd, asPerson } = await openRepository();
  edit(cwd, 'envs/prod.yaml', HOME, 'b1gexamplefolder0009');
  await asPerson('init --access');
  const ended = await cloud.report('apply bootstrap.yaml --confirm', await cloud.digestOf('apply bootstrap.yaml'));
  const sent = cloud.fake.commands().map(({ argv }) => argv.join(' '));
  expect(sent.filter((line) => line.includes('add-access-binding --id b1gexamplefolder0009'))).toEqual([]);
  expect(ended.code).toBe(5);
});

test("a job without the accounts' ids names the variable", async () => {
  const { cwd, forge, run } = await followGuide();
  setVariable(forge, 'INFRA_ACCOUNTS', '');
  expect(await run(orphansJob(cwd, forge))).toEqual({ code: 3, output: expect.stringContaining('INFRA_ACCOUNTS') });
});

test("the recipe finds drift and a stray beside Terraform's states", async () => {
  const { cloud, cwd, forge, yandex, remove, applyBootstrap, pass } = await openRepository();
  const { id } = (await cloud.yc('vpc', 'network', 'create', '--name', 'renamed')) as { id: string };
  await cloud.yc('vpc', 'network', 'create', '--name', 'stray');
  await cloud.yc('storage', 'bucket', 'create', '--name', 'acme-tfstate');
  cloud.fake.change(({ services }) => {
    Object.assign(services['storage bucket']?.['acme-tfstate'] ?? {}, { folderId: OTHER_FOLDER });
  });
  const state = stateText({ 'yandex_vpc_network.main': { id, folder_id: FOLDER, name: 'main' } });
  yandex.objects.set('acme-tfstate/terraform.tfstate', Buffer.from(state));

  remove('playbook.yaml', 'infra.yaml', 'envs', '.github/workflows/infra.yml');
  forge.environments.set('infra-watch', ['main']);
  edit(cwd, 'bootstrap.yaml', /^ {4}(plan|apply-\w+): .*\n| {2}- step: log.*\n(.+\n)+/gm, '');
  edit(cwd, 'bootstrap.yaml', '  additions: {}\n', WATCH_ADDITIONS);
  await applyBootstrap();
  remove('.infra');
  cloud.writeText('.github/workflows/infra-drift.yml', WATCH_WORKFLOW);
  for (const job of jobsFor(cwd, forge, NIGHT)) expect(await pass(job)).not.toContain('warning[');
  expect(forge.issues.map(({ body }) => /renamed|stray/.exec(readable(body))?.[0])).toEqual(['renamed', 'stray']);
});

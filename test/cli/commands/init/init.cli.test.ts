import { execFileSync } from 'node:child_process';
import { appendFileSync, cpSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { parse } from 'yaml';
import { VERSION } from '../../../../src/library/version.ts';
import { parseProjectConfig } from '../../../../src/playbook/config/project.ts';
import { FORGES } from '../../../support/ci/forge.ts';
import { edit, initialised, planAndApply, succeed } from '../../../support/ci/repository.ts';
import { infraInside, runInfra } from '../../../support/program/cli-host.ts';
import { environment } from '../../../support/program/cli-process.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

let cwd = '';
beforeEach(() => {
  cwd = temporaryFolder();
});
/** Without the random end of the playbook's name. */
const unnamed = (text: string) => text.replace(/main-[0-9a-f]{6}/, 'main');
const read = (path: string) => readFileSync(join(cwd, path), 'utf8');

test.each([
  ['init', 'playbook.yaml'],
  ['init --parent folders/7 --billing-account 0A1B2C-3D4E5F-6A7B8C', 'playbook.yaml'],
  ['init --billing-account 0A1B2C-3D4E5F-6A7B8C', 'playbook.yaml'],
  ['init --ci github', 'bootstrap.yaml'],
  ['init --ci github --previews', 'bootstrap.yaml'],
  ['init --ci gitlab --changed-only', 'bootstrap.yaml'],
  ['init --ci gitlab --billing-account 0A1B2C-3D4E5F-6A7B8C', 'bootstrap.yaml'],
])('after %s, %s is formatted, applies on the emulator and then has no changes', async (line, playbook) => {
  const { written, placeholders } = JSON.parse(await succeed(`${line} --format json`, { cwd }));
  expect(placeholders).toContain('--project');
  for (const path of written) expect(read(path)).not.toMatch(/__[a-z][a-zA-Z]+__/);
  expect(
    read(playbook)
      .split('\ndefaults:')[1]
      ?.match(/workload\.project\b/g),
  ).toHaveLength(1);
  const schema = /^# yaml-language-server: \$schema=(.+)/.exec(read(playbook))?.[1] ?? '';
  expect(JSON.parse(read(schema))).toHaveProperty('$schema');
  await succeed(`fmt --check ${playbook} infra.yaml`, { cwd });
  await planAndApply(`${playbook} --emulator`, { cwd });
  await succeed(`plan ${playbook} --emulator --detailed-exitcode`, { cwd });
});

test.each(['init', 'init --provider yandex', 'init --ci github'])('%s requires its own release', async (line) => {
  await succeed(line, { cwd });
  expect(parse(read('infra.yaml')).requires).toBe(`>=${VERSION}`);
  const codesIn = async (version: string) =>
    (await parseProjectConfig('infra.yaml', read('infra.yaml'), { version })).diagnostics.map(({ code }) => code);
  expect(await codesIn('0.0.0-earlier')).toEqual(['OTHER_RELEASE']);
  expect(await codesIn('99.0.0')).toEqual([]);
});

test("the playbook's line for a disposable dev lets one destroy delete dev's project, and not prod's", async () => {
  await succeed('init --parent folders/7', { cwd });
  edit(cwd, 'playbook.yaml', /# (?=protect:)/, '');
  await planAndApply('--all --emulator', { cwd });
  expect(await succeed('destroy --stack dev --emulator', { cwd })).not.toContain('held');
  expect(await succeed('destroy --stack prod --emulator', { cwd })).toContain('held');
});

test('a pipeline that is added later takes the project over, and its first plan prunes nothing', async () => {
  await succeed('init --parent folders/7', { cwd });
  await planAndApply('playbook.yaml --stack prod --emulator', { cwd });
  expect(await succeed('init --ci github', { cwd })).toContain('--take-over prod');
  edit(cwd, 'playbook.yaml', /- step: project.*(?=- step: topic)/s, '');
  await planAndApply('bootstrap.yaml --emulator --take-over prod', { cwd });
  await succeed('plan playbook.yaml --stack prod --emulator --prune --detailed-exitcode', { cwd });
  expect(await succeed('output bootstrap.yaml project_number --emulator', { cwd })).toMatch(/^\d+\n$/);
  await succeed('output bootstrap.yaml --emulator --out outputs.md', { cwd });
  expect(read('outputs.md')).toContain('Outputs (1)');
});

test('a second repository on the same log is led to no delete, even with a step of the example in common', async () => {
  const other = temporaryFolder();
  await succeed('init', { cwd: other });
  await planAndApply('--all --emulator', { cwd: other });
  expect(await succeed('init', { cwd })).toContain('same event log');
  edit(cwd, 'playbook.yaml', /worker-/, 'mailer-');
  cpSync(join(other, '.infra'), join(cwd, '.infra'), { recursive: true });
  const text = await succeed('plan --all --emulator', { cwd });
  expect(text).toMatch(/Another repository.* 0 to delete/s);
  expect(text).not.toMatch(/orphans|destroy/);
  const orphansIn = async (folder: string) =>
    (await infraInside(['orphans', '--stack', 'prod', '--emulator'], { cwd: folder })).stdout;
  expect(await orphansIn(cwd)).toContain('Another repository');
  edit(other, 'playbook.yaml', /worker-/, 'packer-');
  expect(await orphansIn(other)).toMatch(/^(?!.*Another repository).*1 orphan/s);
});

test("prod's plan warns of a new API that dev enables first, unless one plan has both", async () => {
  await succeed('init', { cwd });
  const warns = async (flags: string) =>
    (await succeed(`plan ${flags} --emulator`, { cwd })).includes('STALE_AFTER_EARLIER');
  expect([await warns('--env prod'), await warns('--env dev'), await warns('--stacks dev,prod')]).toEqual([
    true,
    false,
    false,
  ]);
  writeFileSync(join(cwd, 'envs/prod.yaml'), 'project: acme-live');
  expect(await warns('--env prod')).toBe(false);
});

test('the first command of a pipeline that is added later works', async () => {
  await succeed('init', { cwd });
  await planAndApply(/infra plan (.*)/.exec(await succeed('init --ci gitlab', { cwd }))?.[1] ?? '', { cwd });
});

test('the suggested first command plans and applies both playbooks', async () => {
  await planAndApply(/infra plan (.*)/.exec(await succeed('init --ci gitlab', { cwd }))?.[1] ?? '', { cwd });
});

test('in a window, a suggested command is on one line or continued with a backslash', async () => {
  const flags = ['init', '--ci', 'github', '--project', 'acme-shop-production-2', '--repository-id', '471147114711'];
  const { stdout } = await runInfra([...flags, '--yes'], { cwd, tty: true, columns: 70, env: { NO_COLOR: '1' } });
  const pasted = stdout.replace(/ \\\n +/g, ' ');
  expect(pasted).toContain('infra plan bootstrap.yaml playbook.yaml --emulator\n');
  expect(pasted).toMatch(/infra log copy \S+ gs:\S+\n/);
  expect(stdout.split('\n').filter((line) => line.length > 70)).toEqual([]);
});

test('a terminal is asked what the flags leave open, and again after a wrong answer', async () => {
  const answers = ['gitlab', 'Acme Shop', 'acme-shop', '4711', 'folders/7', '', 'EU', ''];
  const { code, stdout, stderr, host } = await runInfra(['init', '--stack', 'dev'], { cwd, tty: true, answers });
  expect([code, host.questions.length]).toEqual([0, answers.length]);
  expect(stderr).toContain('Expected a project id');
  expect(host.questions[1]).toContain('a separate Google Cloud project for the pipeline');
  expect(stdout).not.toContain('placeholder');
  expect(parse(read('infra.yaml')).stack).toBe('dev');
  expect(parse(read('bootstrap.yaml')).workload).toMatchObject({
    project: 'acme-shop',
    parent: 'folders/7',
    location: 'EU',
  });
});

test('the end of input writes nothing, and --yes asks nothing', async () => {
  expect(await runInfra(['init'], { cwd, tty: true })).toMatchObject({ code: 8 });
  expect(readdirSync(cwd)).toEqual([]);
  expect(await runInfra(['init', '--yes'], { cwd, tty: true })).toMatchObject({ code: 0, host: { questions: [] } });
});

test.each([
  ['--ci', 'jenkins'],
  ['--repository-id', '4711'],
  ['--previews', '--yes'],
  ['--stack', 'a b'],
  ['--ci', 'github', '--repository-id', 'acme/shop'],
  ['--ci', 'github', '--branch', "ann's branch"],
  ['--ci', 'github', '--source', 'infra'],
])('a wrong flag is named, and nothing is written: %j %j', async (...words) => {
  const stderr = expect.stringContaining(words.at(-2) ?? '');
  expect(await runInfra(['init', ...words], { cwd })).toMatchObject({ code: 3, stderr });
  expect(readdirSync(cwd)).toEqual([]);
});

test('an existing repository keeps its files, and its stack and playbooks go into the pipeline', async () => {
  const own = {
    'infra.yaml': 'stack: shop\nplaybooks: [o*.yaml]\n',
    'org.yaml': '# mine\n',
    '.gitlab-ci.yml': '# jobs\n',
  };
  for (const [path, text] of Object.entries(own)) writeFileSync(join(cwd, path), text);
  expect(await succeed('init --ci gitlab', { cwd })).toContain('include: [{ local: .gitlab/infra.yml }]');
  for (const [path, text] of Object.entries(own)) expect(read(path)).toBe(text);
  expect(parse(read('.gitlab/infra.yml'))['.infra-matrix'].parallel.matrix).toEqual([
    { STACK: 'shop', PLAYBOOKS: 'org.yaml' },
  ]);
  expect(readdirSync(cwd)).not.toContain('playbook.yaml');
});

test.each(FORGES)('%s: a second run writes nothing, and names the files that lack its flags', async (kind) => {
  await succeed(`init --ci ${kind}`, { cwd });
  expect(await succeed(`init --ci ${kind} --project acme-other --repository-id 4711`, { cwd })).toMatch(
    /^(Kept .*\n)+\nWarning: --project, --repository-id had no effect on bootstrap\.yaml, \.git.*\n$/,
  );
  expect(read('playbook.yaml')).not.toContain('acme-other');
});

test('a second run warns only of a flag that the files lack', async () => {
  const pipeline = 'init --ci github --project acme-ci --repository-id 4711';
  for (const line of ['init --project acme-shop-dev', pipeline, pipeline, 'init --ci github'])
    expect(await succeed(line, { cwd })).not.toContain('no effect');
  expect(await succeed('init --project acme-shop', { cwd })).toContain('--project had no effect on playbook.yaml');
});

test('no symbolic link is followed', async () => {
  const outside = temporaryFolder();
  symlinkSync(join(outside, 'new.yaml'), join(cwd, 'playbook.yaml'));
  symlinkSync(outside, join(cwd, '.github'));
  expect(await runInfra(['init', '--ci', 'github'], { cwd })).toMatchObject({ code: 3 });
  expect(await succeed('init', { cwd })).toContain('Kept playbook.yaml');
  expect(readdirSync(outside)).toEqual([]);
});

test.each(FORGES)(
  '%s: the planner only reads, and the applier needs the repository and the environment',
  async (kind) => {
    const { steps } = JSON.parse(
      await succeed('plan bootstrap.yaml --emulator --format json', await initialised(kind)),
    );
    const desired = new Map<string, Record<string, string>>(
      steps.map((step: { address: string; desired: object }) => [step.address, step.desired]),
    );
    const rolesOf = (name: string) =>
      [...desired.values()]
        .filter((grant) => grant?.['member']?.includes(`:infra-${name}-4711@`))
        .map(({ role }) => role);
    const reader = 'projects/acme-shop/roles/infraReader4711';
    expect(rolesOf('plan').sort()).toEqual([reader, 'roles/browser', 'roles/storage.objectViewer']);
    expect(rolesOf('apply-prod').sort()).toEqual([
      reader,
      'roles/browser',
      'roles/pubsub.editor',
      'roles/storage.objectCreator',
      'roles/storage.objectViewer',
    ]);
    const claim = kind === 'github' ? 'assertion.repository_id' : 'assertion.project_id';
    for (const name of ['plan', 'apply-prod']) {
      expect(desired.get(`providers[${name}]`)).toMatchObject({
        attributeCondition: expect.stringMatching(`^${claim} == '4711' && [^|]+$`),
        attributeMapping: { 'attribute.identity': `'${name}-' + ${claim}` },
      });
      expect(desired.get(`sign_in[${name}]`)?.['member']).toContain(`/infra-4711/attribute.identity/${name}-4711`);
    }
    expect(desired.get('providers[apply-prod]')?.['attributeCondition']).toMatch(
      /environment == 'infra-apply-prod'.*'refs\/heads\/main'/,
    );
  },
);

test("GitHub's jobs get only the permissions that they use, and no script holds an expression", async () => {
  await succeed('init --ci github', { cwd });
  const [main, drift] = ['infra', 'infra-drift'].map((name) => parse(read(`.github/workflows/${name}.yml`)));
  expect([main.permissions, drift.permissions]).toEqual([{}, {}]);
  const jobs = { ...main.jobs, ...drift.jobs };
  const signedIn = { contents: 'read', 'id-token': 'write' };
  expect(Object.keys(jobs).map((name) => [name, jobs[name].permissions])).toEqual([
    ['fork', { contents: 'read' }],
    ['plan', { ...signedIn, 'pull-requests': 'write' }],
    ['apply-dev', { ...signedIn, 'pull-requests': 'write' }],
    ['apply-prod', { ...signedIn, 'pull-requests': 'write' }],
    ['drift', { ...signedIn, issues: 'write' }],
    ['orphans', { ...signedIn, issues: 'write' }],
  ]);
  for (const { run = '' } of parse(read('.github/actions/infra/action.yml')).runs.steps)
    expect(run).not.toContain('{{');
});

test('a given value is no placeholder, even if it is the example of the docs', async () => {
  const line = 'init --ci github --project acme-shop --parent organizations/123456789012 --repository-id 4711';
  expect(await succeed(line, { cwd })).not.toContain('placeholder');
});

test.each(['1.0', 'true', 'Null'])('the stack %s stays text', async (stack) => {
  await succeed(`init --stack ${stack}`, { cwd });
  expect(parse(read('infra.yaml')).stack).toBe(stack);
});

test.each(['s3://old/prod', 'state/log.jsonl'])(
  'the steps move the present log %s, and set the missing stack',
  async (log) => {
    writeFileSync(join(cwd, 'infra.yaml'), `eventlog: ${log}\n`);
    const printed = await succeed('init --ci github --stack web', { cwd });
    expect(printed).toContain(`infra log copy ${log} gs://`);
    expect(printed).toContain('Set stack: web in infra.yaml');
  },
);

test("a pipeline is not written below the repository's root, where no forge would find it", async () => {
  for (const folder of ['.git', 'cloud']) mkdirSync(join(cwd, folder));
  const below = { cwd: join(cwd, 'cloud') };
  expect(await runInfra(['init', '--ci', 'github'], below)).toMatchObject({
    code: 3,
    stderr: expect.stringContaining('root'),
  });
  expect(readdirSync(below.cwd)).toEqual([]);
  await succeed('init', below);
  await succeed('init --ci github', { cwd });
});

test.each([
  ['init --parent folders/7', '--project acme-shop'],
  ['init --ci github --previews', '--project acme-shop --repository-id 1234567890'],
  ['init --ci gitlab', '--project acme-shop --repository-id 1234567890'],
])('after %s, replacing the placeholders in the named files gives the files of %s', async (line, flags) => {
  const printed = await succeed(line, { cwd });
  expect(printed).not.toMatch(/delete|again/);
  for (const [, text = '', paths = ''] of printed.matchAll(/^(\S+) is a placeholder.* in (.*)\.$/gm)) {
    const value = text === 'your-project-id' ? 'acme-shop' : '1234567890';
    for (const path of paths.split(', ')) edit(cwd, path, new RegExp(text, 'g'), value);
  }
  const answered = temporaryFolder();
  const { written } = JSON.parse(await succeed(`${line} ${flags} --format json`, { cwd: answered }));
  for (const path of written.filter((one: string) => /\.ya?ml$/.test(one)))
    expect(unnamed(read(path)), path).toBe(unnamed(readFileSync(join(answered, path), 'utf8')));
});

test.each(FORGES)('%s: no written file has a key or a flag for pruning', async (kind) => {
  const { written } = JSON.parse(
    await succeed(`init --ci ${kind} --previews --project acme-shop --format json`, { cwd }),
  );
  const own = written.filter((path: string) => path !== 'infra.schema.json');
  expect(own.filter((path: string) => /prune:|dropped_fields|--prune/.test(read(path)))).toEqual([]);
});

test('a member who is removed from the example loses access without --prune', async () => {
  await succeed('init --project acme-shop', { cwd });
  const input =
    '{ resource: projects/acme-shop, role: roles/viewer, members: [user:ann@acme.example, user:bo@acme.example] }';
  appendFileSync(
    join(cwd, 'playbook.yaml'),
    `  - { step: team, action: google.iam.bindings.ensure, input: ${input} }\n`,
  );
  await planAndApply('playbook.yaml --emulator', { cwd });
  edit(cwd, 'playbook.yaml', ', user:bo@acme.example', '');
  const { digest } = JSON.parse(await succeed('plan --emulator --format json', { cwd }));
  const { steps } = JSON.parse(await succeed(`apply --emulator --confirm ${digest} --format json`, { cwd }));
  expect(steps.filter(({ outcome }: { outcome: string }) => outcome === 'deleted')).toMatchObject([
    { change: 'delete', urn: expect.stringContaining('user:bo@') },
  ]);
});

test.each(FORGES)(
  '%s: a new repository has at most six next steps, and so has one that needs every edit',
  async (kind) => {
    const stepsOf = async (options: { cwd: string }) =>
      JSON.parse(await succeed(`init --ci ${kind} --previews --stack web --format json`, options)).next_steps;
    expect(await stepsOf({ cwd: temporaryFolder() })).toHaveLength(6);
    const own = { 'infra.yaml': 'playbooks: [a.yaml]\n', 'a.yaml': '', 'bootstrap.yaml': '', '.gitlab-ci.yml': '' };
    for (const [path, text] of Object.entries(own)) writeFileSync(join(cwd, path), text);
    const steps = await stepsOf({ cwd });
    expect(steps).toHaveLength(6);
    for (const needed of ['Set stack: web', 'pr-*', '--take-over web']) expect(steps.join()).toContain(needed);
  },
);

test('the vendored program runs without its dependencies, and vendors the same bytes', async () => {
  await succeed('init --ci gitlab', { cwd });
  const [installed, next] = [temporaryFolder(), temporaryFolder()];
  execFileSync('tar', ['-xzf', join(cwd, 'vendor/infra.tgz'), '-C', installed]);
  const manifest = JSON.parse(readFileSync(join(installed, 'package/package.json'), 'utf8'));
  expect(Object.keys(manifest).filter((key) => /dependencies|scripts/i.test(key))).toEqual([]);
  execFileSync(join(installed, 'package', manifest.bin.infra), ['init', '--ci', 'gitlab'], {
    cwd: next,
    env: environment(next, {}),
  });
  expect(readFileSync(join(next, 'vendor/infra.tgz')).equals(readFileSync(join(cwd, 'vendor/infra.tgz')))).toBe(true);
});

test.each([
  ['./tools/infra.tar.gz', ['tools/infra.tar.gz']],
  ['./../infra.tgz', []],
  ['https://releases.example/infra.tgz', []],
])('--source %s writes the tarballs %j', async (source, tarballs) => {
  const { written, next_steps } = JSON.parse(
    await succeed(`init --ci github --source ${source} --format json`, { cwd }),
  );
  expect(written.filter((path: string) => path.endsWith('gz'))).toEqual(tarballs);
  expect(next_steps.at(-1)).toContain(source);
});

test.each([
  ['init --parent folders/7', 'your-project-id-dev'],
  ['init', 'your-project-id'],
  ['init --billing-account 0A1B2C-3D4E5F-6A7B8C', 'your-project-id'],
])('after %s, dev is in the project %s, and prod does not contest its resources', async (line, project) => {
  await succeed(line, { cwd });
  expect(parse(read('envs/dev.yaml'))).toEqual({ project });
  expect(parse(read('infra.yaml'))).not.toHaveProperty('exclusive');
  for (const stack of ['dev', 'prod']) await planAndApply(`--stack ${stack} --emulator`, { cwd });
  for (const stack of ['dev', 'prod'])
    expect(await succeed(`plan --stack ${stack} --emulator --detailed-exitcode`, { cwd })).not.toContain('OTHER_STACK');
  expect(await succeed('drift --all --emulator', { cwd })).not.toContain('OTHER_STACK');
});

test("the pipeline's matrix has the lasting stacks of infra.yaml", async () => {
  const stacks = '{ eu: {}, us: { playbooks: [us.yaml] }, "pr-*": {}, demo: { ephemeral: true } }';
  writeFileSync(join(cwd, 'infra.yaml'), `stacks: ${stacks}\n`);
  await succeed('init --ci github', { cwd });
  const { jobs } = parse(read('.github/workflows/infra.yml'));
  for (const name of Object.keys(jobs))
    expect(jobs[name].strategy.matrix.include).toEqual([{ stack: 'eu' }, { stack: 'us' }]);
  expect(readdirSync(cwd)).not.toContain('envs');
});

test.each([
  ['infra.yaml', 'stacks: { bootstrap: { playbooks: [stage0.yaml] }, org: {} }\n', ['bootstrap', 'org']],
  ['bootstrap.yaml', 'workflow: []\n', ['dev', 'prod']],
])('the pipeline takes another name than the bootstrap of your own %s', async (file, text, stacks) => {
  writeFileSync(join(cwd, file), text);
  expect(await succeed('init --ci github', { cwd })).toContain('infra apply infra-bootstrap.yaml');
  expect(parse(read('infra-bootstrap.yaml')).defaults.stack).toBe('infra-bootstrap');
  const { jobs } = parse(read('.github/workflows/infra-drift.yml'));
  expect(jobs.drift.strategy.matrix.include).toMatchObject(stacks.map((stack) => ({ stack })));
  expect(JSON.parse(await succeed('init --ci github --format json', { cwd })).written).toEqual([]);
});

test('previews are refused for a bootstrap that has no identity for them', async () => {
  await succeed('init --ci github', { cwd });
  expect(await runInfra(['init', '--ci', 'github', '--previews'], { cwd })).toMatchObject({ code: 3 });
  expect(readdirSync(join(cwd, '.github/workflows'))).toEqual(['infra-drift.yml', 'infra.yml']);
});

test.each([
  'init',
  'init --parent organizations/42',
  'init --project acme-shop --billing-account 0A1B2C-3D4E5F-6A7B8C',
])('after %s, one apply builds both environments', async (line) => {
  await succeed(line, { cwd });
  expect(parse(read('infra.yaml')).environments.prod).toMatchObject({ stacks: ['prod'], after: ['dev'] });
  await planAndApply('--env dev --env prod --emulator', { cwd });
  await succeed('plan --all --emulator --detailed-exitcode', { cwd });
});

test.each([
  ['master', 'main', [expect.stringMatching(/no branch main.*--branch/)]],
  ['master', 'master', []],
  ['topic/main', 'main', [expect.stringContaining('no branch main')]],
])('on the branch %s, a pipeline for %s says so, and warns if that is missing', async (current, branch, expected) => {
  execFileSync('git', ['init', '--quiet', '--initial-branch', current], { cwd });
  const line = `init --ci gitlab --branch ${branch} --source https://acme.example/infra.tgz --format json`;
  const { warnings = [], next_steps } = JSON.parse(await succeed(line, { cwd }));
  expect(warnings.filter((warning: string) => warning.includes('branch'))).toEqual(expected);
  expect(next_steps.join()).toContain(`branch ${branch}`);
});

test('a workflow names the actions of others by their commits', async () => {
  await succeed('init --ci github --previews --source https://acme.example/infra.tgz', { cwd });
  const text = readdirSync(join(cwd, '.github/workflows'))
    .map((file) => read(`.github/workflows/${file}`))
    .join('');
  expect([...new Set((text + read('.github/actions/infra/action.yml')).match(/(?<=uses: )\w\S+/g))]).toEqual([
    expect.stringMatching(/^actions\/checkout@[0-9a-f]{40}$/),
    expect.stringMatching(/^actions\/setup-node@[0-9a-f]{40}$/),
  ]);
});

test.each([
  ['init --project acme-shop', 'the project acme-shop'],
  ['init --project acme-shop --ci github', undefined],
  ['init --provider yandex --folder-id b1gexamplefolder0001', 'the folder b1gexamplefolder0001'],
  ['init --project acme-shop --parent folders/7', undefined],
])('%s says which place its stacks share, and only once', async (line, place) => {
  const shared = async () => /dev and prod share (.*?), so .* different names/.exec(await succeed(line, { cwd }))?.[1];
  expect([await shared(), await shared()]).toEqual([place, undefined]);
});

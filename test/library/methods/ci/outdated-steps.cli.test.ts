// The edits that outdate an apply job, step by step. Under `--changed-from`, any edit of the job's own stacks does.

import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { openCompany, playbook, RULES } from '../../../support/ci/company.ts';
import { FakeForge, FORGE_TOKEN } from '../../../support/ci/forge.ts';
import { ended, openPull } from '../../../support/ci/pull.ts';
import { edit } from '../../../support/ci/repository.ts';
import { FOLDER, openYcCloudInside } from '../../../support/cloud/yandex.ts';
import { infraInside } from '../../../support/program/cli-host.ts';
import {
  CONFIG,
  cart,
  type Files,
  grant,
  lateJob,
  type Merges,
  NEEDING,
  pay,
  step,
  topic,
} from './support/late-job.ts';

type Texts = Readonly<Record<string, string>>;

async function expectRefusal(merges: Merges, said: string): Promise<string> {
  const end = await lateJob(merges);
  expect(end).toMatchObject({ ...ended(5, said), writes: [] });
  expect(end.comment).toMatch(
    /DIGEST_STALE.*wrote nothing.*newest merge's job applies the whole environment\. If there is no such job, or it fails, open a new pull request/s,
  );
  return end.comment;
}

async function expectApplied(merges: Merges): Promise<void> {
  const { code, output, writes } = await lateJob(merges);
  expect(code, output).toBe(0);
  expect(writes).not.toEqual([]);
}

const DATABASE =
  'name: db, region: us-east1, databaseVersion: POSTGRES_16, settings: { tier: db-custom-1-3840, edition: ENTERPRISE }';
const HOTFIX = { start: cart(topic('orders', 'v1')), change: cart(topic('orders', 'v2')) };

describe('a step that the plan writes', () => {
  test.each<[string, Files]>([
    ['reverted', HOTFIX.start],
    ['removed', cart()],
    ['moved to another stack', { ...cart(), ...pay(topic('orders', 'v2')) }],
    ['held', cart(topic('orders', 'v2', 'dry_run: true, '))],
    ['disabled', cart(topic('orders', 'v2', 'enabled: false, '))],
    ['in another project', { 'cart.yaml': HOTFIX.change['cart.yaml'].replace('acme-shop', 'acme-other') }],
  ])('is %s at the tip', async (_, later) => {
    const comment = await expectRefusal({ ...HOTFIX, later }, 'changed or removed orders in the stack prod-cart');
    expect(comment).toContain('In <code>prod-cart</code>, a later merge has changed or removed <code>orders</code>');
  });

  test.each<[string, Files]>([
    ['nothing', {}],
    ['its desc and position', cart(topic('first', 'v1'), '\n# A remark.\n', topic('orders', 'v2', 'desc: Orders, '))],
    ['another step', { 'cart.yaml': HOTFIX.change['cart.yaml'].replace('release: v1', 'release: v3') }],
    [
      'a default that it does not use',
      { 'cart.yaml': HOTFIX.change['cart.yaml'].replace('reconcile:', 'region: us-east1, reconcile:') },
    ],
    ['a stack that no longer loads', { 'pay.yaml': 'workflow: [{' }],
    ["the pipeline's file", { 'ci.yml': 'other' }],
  ])('is applied after a later edit of %s', (_, later) => expectApplied({ ...HOTFIX, later }));

  test('names a playbook of its own stack for the new pull request', async () => {
    const merges = { change: pay(topic('orders', 'v2')), later: pay() };
    expect(await expectRefusal(merges, 'in the stack prod-pay')).toContain('- <code>pay.yaml</code>');
  });

  test.each(['--env prod', `--env prod ${RULES}`])(
    'is in a stack that has left the environment of %s',
    async (words) => {
      const only = (stack: string) => ({ 'infra.yaml': CONFIG.replace('prod-*', stack) });
      const comment = await expectRefusal(
        { ...HOTFIX, words, later: only('prod-pay') },
        'prod-cart out of the environment prod',
      );
      expect(comment).toContain('<code>prod-cart</code> out of the environment <code>prod</code>');
      await expectApplied({ ...HOTFIX, words, later: only('prod-cart') });
    },
  );

  test("is in a stack that the job's own merge takes out of the environment", () => {
    const change = { ...HOTFIX.change, 'infra.yaml': CONFIG.replace('prod-*', 'prod-pay') };
    return expectApplied({ ...HOTFIX, change, later: { 'README.md': 'Later.' } });
  });

  test('keeps its element of a loop without keys, wherever that stands', () => {
    const loop = (names: string) =>
      cart(step('each', 'pubsub.topics.ensure', 'name: "{{ iter.one }}"', `loop: { in: [${names}], iterator: one }, `));
    return expectApplied({ change: loop('orders'), later: loop('first, orders') });
  });

  test('only records a protection', () =>
    expectRefusal(
      { ...HOTFIX, change: cart(topic('orders', 'v1', 'protect: true, ')), later: HOTFIX.start },
      'orders',
    ));

  test('has another secret', async () => {
    const service = (password: string) => {
      const container = `{ image: gcr.io/cloudrun/hello, env: [{ name: DB_PASSWORD, value: ${password} }] }`;
      const name = 'projects/acme-shop/locations/us-east1/services/app';
      return cart(step('app', 'run.services.ensure', `name: ${name}, template: { containers: [${container}] }`));
    };
    const merges = { change: service('first-canary'), later: service('other-canary') };
    expect(await expectRefusal(merges, 'removed app in')).not.toContain('canary');
    await expectApplied({ ...merges, later: {} });
  });
});

describe('a step whose result a write uses', () => {
  const copy = (name: string, from: string) => topic(name, `{{ steps.${from}.resource.labels.release }}`);
  const [first, second] = [topic('first', 'v1'), copy('second', 'first')];
  const edited = topic('first', 'v0');

  test('through another step', () => {
    const third = copy('third', 'second');
    const merges = {
      start: cart(first, second),
      change: cart(first, second, third),
      later: cart(edited, second, third),
    };
    return expectRefusal(merges, 'removed first in');
  });

  const outputs = (fixed = 'v1') => `outputs: { live: "{{ steps.first.resource.labels.release }}", fixed: ${fixed} }\n`;
  const start = { 'infra.yaml': NEEDING, ...cart(first, outputs()) };
  const reader = (output: string) => pay(topic('reader', `{{ needs.cart.outputs.${output} }}`));

  test.each([`--env prod ${RULES}`, '--stack prod-pay'])('through an output, under %s', async (words) => {
    await expectRefusal({ start, words, change: reader('live'), later: cart(edited, outputs()) }, 'removed first in');
    await expectRefusal({ start, words, change: reader('fixed'), later: cart(first, outputs('v0')) }, 'removed reader');
    await expectApplied({ start, words, change: reader('live'), later: cart(first, outputs('v0')) });
    await expectApplied({ start, words, change: reader('fixed'), later: cart(edited, outputs()) });
  });

  test('through an output that only the apply will know', async () => {
    const filter = (name: string, release: string) =>
      cart(topic('first', release), `outputs: { at: "{{ steps.first.resource.${name} }}" }\n`);
    const change = { ...filter('labels.release', 'v1'), ...reader('at') };
    await expectApplied({ start: { 'infra.yaml': NEEDING }, change, later: { 'README.md': 'Later.' } });
    await expectRefusal({ start: { 'infra.yaml': NEEDING }, change, later: filter('labels.release', 'v0') }, 'first');
  });

  test('an output that the plan publishes or withdraws is reverted, or has gained a reader', async () => {
    await expectRefusal({ start, change: cart(first, outputs('v2')), later: start }, 'outputs.fixed');
    await expectRefusal({ start, change: cart(first), later: start }, 'outputs.fixed');
    const ads = { 'infra.yaml': `${NEEDING}  prod-ads: { playbooks: [pay.yaml], needs: { cart: prod-cart } }\n` };
    await expectRefusal({ start, change: cart(first, outputs('v2')), later: ads }, 'added to the needs of prod-ads');
  });
});

describe('a removal', () => {
  const ANN = grant('user:ann@acme.example');

  describe.each([`--env prod ${RULES}`, 'cart.yaml --stack prod-cart --prune'])('under %s', (words) => {
    test.each([
      ['a resource', topic('orders', 'v1')],
      ['a grant', ANN],
    ])('of %s', async (_, it) => {
      const merges = { words, start: cart(it), change: cart() };
      expect(await expectRefusal({ ...merges, later: cart(it) }, 'prod-cart declares it')).toContain('declared again');
      await expectRefusal({ ...merges, later: pay(it) }, 'the stack prod-pay declares it');
      await expectApplied({ ...merges, later: cart(topic('other', 'v1'), grant('user:bob@acme.example')) });
    });
  });

  test('of a resource that a step of the tip uses', async () => {
    const reader = (name: string) => step('reader', 'pubsub.subscriptions.ensure', `name: reader, topic: ${name}`);
    const merges = { ...HOTFIX, change: cart() };
    expect(await expectRefusal({ ...merges, later: cart(reader('orders')) }, 'prod-cart uses it')).toContain(
      'now uses',
    );
    await expectRefusal({ ...merges, later: pay(reader('orders')) }, 'reader in the stack prod-pay uses it');
    await expectApplied({ ...merges, later: cart(reader('prod-cart')) });
  });

  test('by an authoritative step that the tip lacks', async () => {
    const bob = (more = '') => grant('user:bob@acme.example', more).replace('step: may', 'step: bob');
    const merges = { start: cart(ANN, bob()), change: cart(bob(', authoritative: roles')), words: '--env prod' };
    await expectRefusal({ ...merges, later: cart(bob()) }, 'removed bob in');
  });

  test('that rests on unprotect', async () => {
    const database = step('db', 'sqladmin.instances.ensure', DATABASE);
    const change = cart('unprotect: ["google:sqladmin:instances:projects/acme-shop/instances/db"]\n');
    await expectRefusal({ start: cart(database), change, later: cart() }, 'changed or removed unprotect');
  });

  describe('that rests on defaults.prune', () => {
    const words = '--env prod';
    const pruning = (prune: boolean, text = playbook('cart')) =>
      text.replace('reconcile:', `prune: ${prune}, reconcile:`);
    const [ON, OFF] = [{ 'cart.yaml': pruning(true) }, { 'cart.yaml': pruning(false) }];

    test.each([
      ['the key', ON],
      ['the default', cart()],
    ])('by %s is refused after a later merge has opted out', async (_, change) => {
      await expectRefusal({ ...HOTFIX, words, change, later: OFF }, 'defaults.prune');
    });

    test('is applied if the default does what a removed key did', () =>
      expectApplied({ ...HOTFIX, words, change: ON, later: cart() }));

    test("is refused if the resource's own playbook opts out, and not if another of its stack does", async () => {
      const more = playbook('more').replace('{{ infra.stack }}', 'more');
      const config = CONFIG.replace('[cart.yaml]', '[cart.yaml, more.yaml]');
      const merges = { words, start: { ...HOTFIX.start, 'infra.yaml': config, 'more.yaml': more }, change: cart() };
      await expectRefusal({ ...merges, later: OFF }, 'defaults.prune');
      await expectApplied({ ...merges, later: { 'more.yaml': pruning(false, more) } });
    });

    test('of a leftover is refused once the key is gone', () =>
      expectRefusal({ ...HOTFIX, earlier: OFF, words, change: ON, later: cart() }, 'defaults.prune'));
  });
});

describe("the job's own words", () => {
  const change = {
    ...cart(topic('orders', '{{ workload.release }}'), 'workload: { release: v1 }\n'),
    'vars.yaml': 'release: v2',
  };

  test.each([
    'cart.yaml --stack prod-cart --workload vars.yaml',
    '$PWD/cart.yaml --stack prod-cart --workload $PWD/vars.yaml --config $PWD/infra.yaml',
    '--stack prod-cart --workload vars.yaml',
  ])('%s', async (words) => {
    await expectApplied({ words, change, later: { 'README.md': 'Later.' } });
    await expectRefusal({ words, change, later: { 'vars.yaml': 'release: v1' } }, 'removed orders');
    await expectRefusal({ words, change, later: { 'cart.yaml': playbook('cart') } }, 'removed orders');
  });

  test.each(['cart.yaml --stack prod-cart', '--stack prod-cart --set release=v2'])(
    "%s may differ in a later pipeline's file",
    async (words) => {
      await expectRefusal({ words, change, later: { 'ci.yml': 'other' } }, 'has changed ci.yml');
    },
  );

  test("can't be compared if neither checkout has the pipeline's file", () => {
    const merges = { words: '--stack prod-cart --set release=v2', change: { ...change, 'ci.yml': null }, later: {} };
    return expectRefusal(merges, "can't compare ci.yml");
  });
});

describe('a job in a subfolder of the repository', () => {
  const WORKFLOW = '.github/workflows/deploy.yml';

  test.each([
    ['--set release=v2', `has changed ../${WORKFLOW}`],
    ['--changed-from ../.infra-base/deploy', `has changed ../${WORKFLOW} for the stack prod-cart`],
  ])("sees a revert of the pipeline's file, under %s", async (words, said) => {
    const { forge, cloud, cwd, pull, write, checkOut } = await openCompany({
      'infra.yaml': `exclusive: true\n${CONFIG}`,
      ...cart(topic('orders', '{{ workload.release }}'), 'workload: { release: v1 }\n'),
    });
    for (const file of ['infra.yaml', 'cart.yaml', 'pay.yaml'])
      write(`deploy/${file}`, readFileSync(join(cwd, file), 'utf8'));
    write(WORKFLOW, 'v1');
    checkOut('.infra-base');
    write(WORKFLOW, 'v2');
    checkOut('.infra-latest');
    execFileSync('git', ['init', '-q'], { cwd });
    const ci = async (verb: string, event: Parameters<FakeForge['variables']>[0]) => {
      const line = `ci ${verb} --name prod -- --stack prod-cart ${words} --latest ../.infra-latest/deploy`;
      const env = {
        ...forge.variables(event),
        GITHUB_TOKEN: FORGE_TOKEN,
        GITHUB_WORKFLOW_REF: `acme/infra/${WORKFLOW}@refs/heads/main`,
        INFRA_ALLOW_ENDPOINT: cloud.url,
        INFRA_TOKEN: 'fake',
        INFRA_EVENTLOG: '.infra/eventlog.jsonl',
      };
      const { code, stdout, stderr } = await infraInside(line.split(' '), { cwd: join(cwd, 'deploy'), env });
      return { code, output: (stdout + stderr).replace(/\s+/g, ' ') };
    };
    expect(await ci('plan', { name: 'pull_request', pull })).toMatchObject({ code: 0 });
    const merge = forge.merge(pull);
    write(`.infra-latest/${WORKFLOW}`, 'v1');
    expect(await ci('apply', merge)).toMatchObject(ended(5, said));
    write(`.infra-latest/${WORKFLOW}`, 'v2');
    expect(await ci('apply', merge)).toMatchObject({ code: 0 });
  });
});

describe('a written stack that does not load at the tip', () => {
  const BUILT = {
    change: {
      ...cart(topic('orders', '{{ files.built }}'), 'files: { built: dist/release.txt }\n'),
      'dist/release.txt': 'v2',
    },
    later: { dist: null },
  };
  const git = (cwd: string, line: string) =>
    execFileSync('git', ['-c', 'user.name=Ann', '-c', 'user.email=ann@acme.example', ...line.split(' ')], {
      cwd,
      stdio: 'pipe',
    });
  const commitAll = (cwd: string) => {
    for (const line of ['init -q', 'add cart.yaml pay.yaml infra.yaml', 'commit -qm First']) git(cwd, line);
  };
  const withWorktree = (cwd: string) => {
    commitAll(cwd);
    rmSync(join(cwd, '.infra-latest'), { recursive: true });
    git(cwd, 'worktree add -q --detach .infra-latest HEAD');
  };

  test.each<[string, Files]>([
    ['is broken', { 'cart.yaml': 'workflow: [{' }],
    ['has left infra.yaml', { 'infra.yaml': CONFIG.replace(/.*prod-cart.*\n/, '') }],
    ['has no infra.yaml', { 'infra.yaml': null }],
  ])('%s', async (_, later) => {
    await expectRefusal({ ...HOTFIX, later }, 'the stack prod-cart does not load');
  });

  test("lacks a build, which counts only at a later commit than the job's", async () => {
    const hint = "needs the job's builds and submodules";
    await expectApplied({ ...BUILT, before: withWorktree });
    const atLaterCommit = (cwd: string) => {
      withWorktree(cwd);
      git(join(cwd, '.infra-latest'), 'commit -qm Later --allow-empty');
    };
    expect(await expectRefusal({ ...BUILT, before: atLaterCommit }, hint)).toContain('builds or submodules');
    // A plain folder inside the job's repository has no commit of its own.
    await expectRefusal({ ...BUILT, before: commitAll }, hint);
  });
});

test("a module's package has another version at the tip, where nothing is installed", async () => {
  const lock = (own: string, other: string) =>
    JSON.stringify({ packages: { 'node_modules/queues': { version: own }, 'node_modules/other': { version: other } } });
  const change = {
    ...cart('  - { step: queue, use: queues/queue.yaml }\n'),
    'node_modules/queues/package.json': '{ "name": "queues", "version": "2.0.0" }',
    'node_modules/queues/queue.yaml': `apiVersion: infra/v1\nmetadata: { name: queue }\nworkflow:\n${topic('orders', 'v2')}`,
    'package-lock.json': lock('2.0.0', '1.0.0'),
  };
  const later = (text: string) => ({ node_modules: null, 'package-lock.json': text });
  await expectApplied({ change, later: later(lock('2.0.0', '1.1.0')) });
  await expectRefusal({ change, later: later(lock('1.0.0', '1.0.0')) }, 'package-lock.json');
});

test('on GitLab, with the emulator', async () => {
  const { forge, cwd, pull, ci } = await openPull('gitlab');
  const tip = join(cwd, '.infra-latest');
  cpSync(join(cwd, 'p.yaml'), join(tip, 'p.yaml'));
  edit(tip, 'p.yaml', 'first', 'second');
  await ci('plan');
  const merge = forge.merge(pull);
  const apply = () => ci('apply -- p.yaml --emulator --latest .infra-latest', merge);
  expect(await apply()).toMatchObject(ended(5, 'removed topic in the playbook'));
  edit(tip, 'p.yaml', 'second', 'first');
  expect(await apply()).toMatchObject({ code: 0 });
});

describe('on Yandex Cloud, without infra.yaml', () => {
  const network = (name: string, release: string) =>
    `  - { step: ${name}, action: yandex.vpc.network.ensure, input: { name: ${name}, labels: { release: ${release} } } }\n`;
  const FUNCTION =
    '  - { step: hello, action: yandex.serverless.function.ensure, input: { name: hello, runtime: nodejs22, entrypoint: index.handler, archive: "{{ filesets.code }}" } }\n';
  const shop = (...steps: string[]) => ({
    'shop.yaml': `apiVersion: infra/v1
metadata: { name: shop }
defaults: { stack: prod, reconcile: enforce, auth: { type: yc_profile }, settings: { folder_id: ${FOLDER} }, identity: { project: acme, owner: ops } }
filesets: { code: { folder: hello } }
workflow:
${steps.join('')}`,
  });
  const START = { ...shop(network('app', 'v1'), network('old', 'v1'), FUNCTION), 'hello/index.js': 'v1' };
  const CHANGE = { ...shop(network('app', 'v2'), FUNCTION), 'hello/index.js': 'v2' };

  test.each<[string, Readonly<Record<string, string>>, object]>([
    ['a reverted label', shop(network('app', 'v1'), FUNCTION), ended(5, 'removed app in the playbook')],
    ['reverted code', { 'hello/index.js': 'v1' }, ended(5, 'removed hello in the playbook')],
    ['a restored step', shop(network('app', 'v2'), network('old', 'v1'), FUNCTION), ended(5, 'prod declares it')],
    ['a new step', shop(network('new', 'v1'), FUNCTION, network('app', 'v2')), { code: 0 }],
  ])('after %s', async (_, later, end) => {
    expect(await lateYandexJob(START, CHANGE, later)).toMatchObject(end);
  });

  const yandex = (name: string, kind: string, input: string, keys = '') =>
    `  - { step: ${name}, ${keys}action: yandex.${kind}.ensure, input: { ${input} } }\n`;
  const account = (name: string) => yandex('used', 'iam.service_account', `name: ${name}`);
  const disk = (name: string) =>
    yandex('used', 'compute.disk', `name: ${name}, zone_id: ru-central1-a, size_gib: 20, blank: true`);
  const ROLE = `role: viewer, service_account_dependency: used, folder_id: ${FOLDER}`;
  const SCHEDULE = 'name: nightly, cron_expression: 0 2 ? * *, snapshot_count: 7, disks: [{ disk_dependency: used }]';
  const REFUSED = ended(5, 'removed used in the playbook');

  test.each([
    ['a _dependency', account, yandex('role', 'iam.grant', ROLE), REFUSED],
    ['a _dependency in a list', disk, yandex('nightly', 'compute.snapshot_schedule', SCHEDULE), REFUSED],
    ['depends_on', account, yandex('app', 'vpc.network', 'name: app', 'depends_on: [used], '), { code: 0 }],
  ])('after an edit of a step that %s names', async (_, used, user, end) => {
    const [start, change, later] = [shop(used('vendor')), shop(used('vendor'), user), shop(used('deployer'), user)];
    const code = { 'hello/index.js': 'v1' };
    expect(await lateYandexJob({ ...start, ...code }, change, { ...later, ...code })).toMatchObject(end);
  });

  async function lateYandexJob(...[start, change, later]: [Texts, Texts, Texts]) {
    const [cloud, forge] = [await openYcCloudInside(), await new FakeForge('github').start()];
    const write = (folder: string, files: Texts) => {
      for (const [path, text] of Object.entries(files)) {
        mkdirSync(dirname(join(cloud.folder, folder, path)), { recursive: true });
        writeFileSync(join(cloud.folder, folder, path), text);
      }
    };
    const merge = async (files: Texts, atTip: Texts) => {
      const pull = forge.open();
      const ci = async (verb: string, event: Parameters<FakeForge['variables']>[0]) => {
        const words = `ci ${verb} --name prod -- shop.yaml --prune --latest .infra-latest`.split(' ');
        const { code, stdout, stderr } = await cloud.run(words, {
          ...forge.variables(event),
          GITHUB_TOKEN: FORGE_TOKEN,
          INFRA_EVENTLOG: cloud.logFile,
        });
        return { code, output: (stdout + stderr).replace(/\s+/g, ' ') };
      };
      write('.', files);
      write('.infra-latest', { ...files, ...atTip });
      expect(await ci('plan', { name: 'pull_request', pull })).toMatchObject(ended(0, 'only infra ci apply looks'));
      return ci('apply', forge.merge(pull));
    };
    expect(await merge(start, {})).toMatchObject({ code: 0 });
    return merge(change, later);
  }
});

test('a later merge that requires a newer release does not void the job', async () => {
  await expectApplied({ ...HOTFIX, later: { 'infra.yaml': `requires: ">=99"\n${CONFIG}` } });
});

// The jobs under `--changed-from` and `--latest`, with folders for the checkouts.
import { appendFileSync, cpSync, readdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { selectionNotices } from '../../../../src/cli/commands/ci/changed-stacks.ts';
import type { Job } from '../../../../src/cli/commands/ci/job-flags.ts';
import { inGroups } from '../../../../src/cli/flag-groups.ts';
import { VERBS } from '../../../../src/cli/program.ts';
import { CONFIG, openCompany, playbook, RULES } from '../../../support/ci/company.ts';
import { FORGES } from '../../../support/ci/forge.ts';
import { ended } from '../../../support/ci/pull.ts';
import { edit } from '../../../support/ci/repository.ts';
import { infraInside } from '../../../support/program/cli-host.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

test.each(FORGES)('%s: both jobs work on the changed stack alone', async (kind) => {
  const { forge, cloud, pull, release, plan, apply, comment, writes } = await openCompany({}, kind);
  release('pay.yaml');
  expect(await plan()).toEqual(ended(0, 'Selected prod-pay: pay.yaml has changed'));
  expect(comment()).toContain(
    'Selected stacks:\n- <code>prod-pay</code>: <code>pay.yaml</code> has changed\n\nNot checked: 1 unchanged stack.',
  );
  expect(await apply(forge.merge(pull))).toMatchObject({ code: 0 });
  expect(writes().map(({ path }) => path)).toEqual([expect.stringContaining('topics/prod-pay')]);
  expect(cloud.requests.filter(({ path }) => path.includes('cart'))).toEqual([]);
});

test('an edit that no stack reads has a constant digest, and neither job signs in or sends a request', async () => {
  const { forge, cloud, cwd, pull, ci, comment } = await openCompany();
  appendFileSync(join(cwd, 'README.md'), 'More.\n');
  const output = join(temporaryFolder(), 'output');
  const env = {
    INFRA_IDENTITY_PROVIDER: 'unusable',
    INFRA_EVENTLOG: 'postgres://127.0.0.1:1/log',
    GITHUB_OUTPUT: output,
  };
  const words = '--env prod -- --changed-from=.infra-base';
  expect(await ci(`plan ${words}`, undefined, env)).toEqual(ended(0, 'Nothing to do'));
  expect(comment().replace(pull.head, 'HEAD')).toMatchInlineSnapshot(`
    "<!-- infra plan: prod -->

    Not checked: 2 unchanged stacks.

    Nothing to do: no stack of <code>prod</code> is changed.

    Planned by infra \`0.0.0-source\`.

    Merging commit \`HEAD\` applies the digest \`2b6a58c8106aed527551ed6600b5f09e23c5db7fb2eeee1e9d65be16262aa287\`."
  `);
  expect(await ci(`apply ${words}`, forge.merge(pull), env)).toEqual(ended(0, 'Nothing to do'));
  expect(cloud.requests).toEqual([]);
});

test('a late job writes nothing if a selected stack differs at the tip, and names the uncovered ones', async () => {
  const { forge, cwd, pull, release, checkOut, plan, apply, writes } = await openCompany();
  release('pay.yaml');
  release('cart.yaml');
  await plan();
  const merge = forge.merge(pull);
  checkOut('.infra-latest');
  edit(cwd, '.infra-latest/pay.yaml', 'v2', 'v1');
  const { code, output } = await apply(merge, ' --latest .infra-latest');
  expect(code).not.toBe(0);
  expect(output).toMatch(/DIGEST_STALE.*changed pay\.yaml for the stack prod-pay.*pull request for prod-cart /);
  expect(writes()).toEqual([]);

  checkOut('.infra-latest');
  appendFileSync(join(cwd, '.infra-latest/README.md'), 'More.\n');
  expect(await apply(merge, ' --latest .infra-latest')).toMatchObject({ code: 0 });
  expect(writes()).toHaveLength(2);
});

test('a late job is refused if its stack does not load at the tip', async () => {
  const { forge, cwd, pull, release, checkOut, plan, apply, writes } = await openCompany();
  release('pay.yaml');
  await plan();
  checkOut('.infra-latest');
  rmSync(join(cwd, '.infra-latest/pay.yaml'));
  expect((await apply(forge.merge(pull), ' --latest .infra-latest')).output).toMatch(
    /DIGEST_STALE.*prod-pay does not load/,
  );
  expect(writes()).toEqual([]);
});

test('among 40 stacks, a change of one has the digest and the requests of a plan of that stack', async () => {
  const teams = Array.from({ length: 37 }, (_, index) => `  prod-team${index}: { playbooks: [cart.yaml] }\n`);
  const { forge, cloud, pull, release, ci, plan, apply, comment } = await openCompany({
    'infra.yaml': CONFIG + teams.join(''),
  });
  const requestsOf = async (job: Promise<{ code: number | null }>) => {
    expect(await job).toMatchObject({ code: 0 });
    const { length } = cloud.requests;
    cloud.resetRequests();
    return length;
  };
  release('pay.yaml');
  const alone = await requestsOf(ci(`plan --name alone -- --stack prod-pay ${RULES}`));
  await requestsOf(ci(`plan --name prod -- --stacks prod-pay ${RULES}`));
  const plain = comment().replace(/^.*\n\n/, '');
  expect(await requestsOf(plan())).toBeLessThanOrEqual(alone);
  expect(comment()).toContain('Not checked: 38 unchanged stacks.');
  // With its digest and its hints, so the flag is in neither.
  expect(comment()).toContain(plain);
  const applied = await requestsOf(apply(forge.merge(pull)));

  const next = forge.open();
  release('cart.yaml');
  await requestsOf(ci(`plan --stack prod-cart -- ${RULES}`, { name: 'pull_request', pull: next }));
  expect(applied).toBeLessThanOrEqual(await requestsOf(ci(`apply --stack prod-cart -- ${RULES}`, forge.merge(next))));
});

test('neither flag reaches the log, a stored plan or a hint', async () => {
  const { forge, cwd, pull, release, checkOut, plan, apply, comment } = await openCompany();
  release('pay.yaml');
  const planned = await plan();
  checkOut('.infra-latest');
  const merge = forge.merge(pull);
  const applied = await apply(merge, ' --latest=.infra-latest');
  edit(cwd, 'pay.yaml', 'v2', 'v3');
  const stale = await apply(merge);
  expect(stale.output).toContain('DIGEST_STALE');
  const stored = readdirSync(join(cwd, '.infra'), { recursive: true, withFileTypes: true }).filter((one) =>
    one.isFile(),
  );
  const texts = stored.map((one) => readFileSync(join(one.parentPath, one.name), 'utf8'));
  expect([planned.output, applied.output, stale.output, comment(), ...texts].join()).not.toMatch(
    /changed-from|latest|infra-base/,
  );
});

test('a job of one stack keeps its words, and has nothing to do for the change of another', async () => {
  const { release, ci } = await openCompany();
  release('pay.yaml');
  const words = '--changed-from .infra-base -- --brief -q';
  expect(await ci(`plan --stack prod-pay ${words}`)).toEqual(ended(0, '1 to change'));
  expect(await ci(`plan --stack prod-cart ${words}`)).toEqual(ended(0, 'Nothing to do'));
});

test('the comment warns of a removed stack, and the check passes', async () => {
  const { cloud, cwd, plan, comment } = await openCompany();
  edit(cwd, 'infra.yaml', /.*prod-pay.*\n/, '');
  expect(await plan()).toMatchObject({ code: 0 });
  expect(comment()).toContain(
    '**This change removes the stack <code>prod-pay</code> from infra.yaml. Whatever it owns stays, unwatched.**',
  );
  expect(cloud.requests).toEqual([]);
});

test('the comment names the file that brings a stack into its new environment', async () => {
  const config = CONFIG.replace('["prod-*"]', '[prod-cart, prod-pay]');
  const { write, plan, comment } = await openCompany({ 'infra.yaml': config });
  write('infra.yaml', config.replace(', prod-pay]', ']').replace('"dev-*"', '"dev-*", prod-pay'));
  expect(await plan()).toMatchObject({ code: 0 });
  expect(comment()).toContain(
    'to <code>prod-pay</code>. After it, open a pull request that touches <code>pay.yaml</code>.',
  );
});

test("a file's name brings no markup, mention or command into the comment or the log", async () => {
  const pay = playbook('pay', 'filesets: { names: { folder: names } }\n');
  const { write, ci, comment } = await openCompany({ 'pay.yaml': pay, 'names/one': '' });
  write('names/@ops `<img>` [a](b) #1\n::error::x ##[group]', '');
  const { output } = await ci('plan --env prod -- --changed-from .infra-base');
  expect(output).toContain('#1\\n::error::x #\\#[group] is added');
  const [line = ''] = comment().match(/^- <code>prod-pay.*/m) ?? [];
  expect(line).toMatch(/ops.*error.* is added$/);
  expect(line.replace(/<\/?code>|&#\d+;/g, '')).not.toMatch(/[@`<>[\]#]/);
});

test('a plan job with --latest fails only if another merge has changed a stack that the change touches', async () => {
  const { cloud, cwd, write, checkOut, release, plan, comment } = await openCompany();
  const planAfter = (merge: () => void) => {
    rmSync(join(cwd, '.infra-latest'), { recursive: true, force: true });
    cpSync(join(cwd, '.infra-base'), join(cwd, '.infra-latest'), { recursive: true });
    merge();
    cloud.resetRequests();
    return plan(' --latest .infra-latest');
  };
  release('pay.yaml');
  expect(await planAfter(() => release('.infra-latest/cart.yaml'))).toMatchObject({ code: 0 });
  expect(await planAfter(() => write('.infra-latest/pay.yaml', 'workflow: ['))).toMatchObject({ code: 0 });
  expect(await planAfter(() => write('.infra-latest/vendor/infra.tgz', 'newer'))).toMatchObject({ code: 0 });
  const reader = () => edit(cwd, '.infra-latest/infra.yaml', 'prod-cart: {', 'prod-cart: { needs: [prod-pay],');
  expect(await planAfter(reader)).toMatchObject({ code: 0 });
  expect(await planAfter(() => edit(cwd, '.infra-latest/pay.yaml', 'release: v1', 'release: v3'))).toEqual(
    ended(5, 'rebase the branch'),
  );
  expect(comment()).toMatch(/Rebase this branch.*pay\.yaml.*prod-pay.*has no plan that can be applied/s);
  expect(cloud.requests).toEqual([]);

  // The stack is now selected only because the base can't load it.
  for (const folder of ['.infra-base', '.infra-rules']) checkOut(folder);
  rmSync(join(cwd, '.infra-base/pay.yaml'));
  expect(await planAfter(() => write('.infra-latest/pay.yaml', playbook('pay')))).toMatchObject({ code: 0 });
});

test('the list of reasons gives way to a long plan', () => {
  const stacks = Array.from({ length: 400 }, (_, index) => ({
    name: `team${index}`,
    isOfJob: true,
    reason: { kind: 'changed', path: `team${index}.yaml` },
  }));
  const job = { selection: { stacks, removed: [] } } as unknown as Job;
  expect(selectionNotices(job, 'A short plan.').join()).toContain('team399.yaml');
  const cut = selectionNotices(job, 'x'.repeat(59_900)).join();
  expect(cut).toMatch(/team0\.yaml.*lists the others/s);
  expect(cut.length).toBeLessThan(4000);
});

test('only a selected stack of an earlier job is planned for its outputs', async () => {
  const { cloud, cwd, release, plan, comment } = await openCompany({
    'infra.yaml': CONFIG.replace('[pay.yaml]', '[pay.yaml], needs: [dev-cart]'),
    'cart.yaml': playbook('cart', 'outputs: { team: red }\n'),
    'pay.yaml': playbook('pay').replace('release:', 'team: "{{ needs[\'dev-cart\'].outputs.team }}", release:'),
  });
  release('pay.yaml');
  expect(await plan()).toMatchObject({ code: 0 });
  expect(cloud.requests.filter(({ path }) => path.includes('cart'))).toEqual([]);
  edit(cwd, 'cart.yaml', 'red', 'blue');
  await plan();
  expect(comment()).toContain('needs another plan');
});

describe('a pull request escapes nothing', () => {
  const POLICY =
    'name: no-v2\nresourceTypes: [google.pubsub.topics]\ncondition: "resource.labels.release == \'v2\'"\nactionType: DENY\n';

  test.each([
    ['policy.yaml', "'v2'", "'v9'"],
    ['infra.yaml', 'policies: [policy.yaml]\n', ''],
    ['infra.yaml', /^/, 'exempt: [{ policy: no-v2, urn: "*", reason: mine }]\n'],
  ])('by an edit of the rules in %s', async (file, from, to) => {
    const { cwd, release, plan } = await openCompany({
      'infra.yaml': `policies: [policy.yaml]\n${CONFIG}`,
      'policy.yaml': POLICY,
    });
    edit(cwd, file, from, to);
    release('pay.yaml');
    const { code, output } = await plan();
    expect(code).not.toBe(0);
    expect(output).toContain('no-v2');
  });

  test('by allowing itself a folder', async () => {
    const config = CONFIG.replace('[pay.yaml]', '[pay/main.yaml]');
    const { cwd, plan } = await openCompany({
      'infra.yaml': config,
      'pay/main.yaml': playbook('pay'),
      'other/a.txt': 'a',
    });
    edit(cwd, 'infra.yaml', /^/, 'allow_paths: [other]\n');
    edit(cwd, 'pay/main.yaml', /$/, 'files: { a: ../other/a.txt }\n');
    expect(await plan()).toEqual(ended(3, 'leads outside'));
  });

  test('by turning exclusive off, which also takes the older digest out of the comment', async () => {
    const { cwd, plan, comment } = await openCompany();
    await plan();
    edit(cwd, 'infra.yaml', 'environments:', 'exclusive: false\nenvironments:');
    expect(await plan()).toEqual(ended(3, 'remove the line exclusive: false'));
    expect(comment()).toContain('has no plan that can be applied');
  });

  test("by declaring an unselected stack's resource", async () => {
    const { cwd, plan } = await openCompany();
    edit(
      cwd,
      'pay.yaml',
      /$/,
      '  - { step: theirs, action: google.pubsub.topics.ensure, input: { name: prod-cart, labels: { release: mine } } }\n',
    );
    expect(await plan()).toEqual(ended(5, '--take-over prod-cart'));
  });

  test('by pruning what an unselected stack uses', async () => {
    const shared = '  - { step: shared, action: google.pubsub.topics.ensure, input: { name: shared } }\n';
    const user =
      '  - { step: worker, action: google.pubsub.subscriptions.ensure, input: { name: "{{ infra.stack }}", topic: shared } }\n';
    const config =
      'exclusive: true\nenvironments: { prod: { stacks: ["prod-*"] } }\nstacks:\n  prod-cart: { playbooks: [cart.yaml] }\n  prod-pay: { playbooks: [pay.yaml] }\n';
    const company = await openCompany({
      'infra.yaml': config,
      'pay.yaml': playbook('pay', shared),
      'cart.yaml': playbook('cart', user),
    });
    edit(company.cwd, 'pay.yaml', shared, '');
    await company.plan();
    expect(company.comment()).toMatch(/Not checked: 1 unchanged stack.*1 held/s);
    expect(await company.apply(company.forge.merge(company.pull))).toEqual(ended(0, 'Held, and not removed'));
    expect(company.writes()).toEqual([]);
  });

  test.each([
    ['.infra-base', 'The reviewed plan has no stack'],
    ['.infra-rules', 'The reviewed plan has stacks'],
  ])('by a wrong base in %s: the apply job selects again', async (folder, said) => {
    const { forge, pull, release, checkOut, plan, apply, writes } = await openCompany();
    release('pay.yaml');
    checkOut(folder);
    expect(await plan()).toMatchObject({ code: 0 });
    const { code, output } = await apply(forge.merge(pull));
    expect(code).not.toBe(0);
    expect(output).toMatch(new RegExp(`DIGEST_STALE.*${said}`));
    expect(writes()).toEqual([]);
  });

  test('by a base that hides one of its changes', async () => {
    const { forge, pull, release, checkOut, plan, apply, writes } = await openCompany();
    release('cart.yaml');
    checkOut('.infra-base');
    release('pay.yaml');
    await plan();
    expect((await apply(forge.merge(pull))).output).toContain('DIGEST_STALE');
    expect(writes()).toEqual([]);
  });
});

test('each wrong use is refused before any request', async () => {
  const { cloud, cwd, ci } = await openCompany();
  symlinkSync('.', join(cwd, 'link'));
  const base = '--changed-from .infra-base';
  for (const [line, said] of [
    ['plan --env prod -- --changed-from missing', '--changed-from missing is not a folder'],
    ['plan --env prod -- --changed-from README.md', 'is not a folder'],
    ['plan --env prod -- --changed-from .', "is the job's own folder"],
    ['plan --env prod -- --changed-from=', "is the job's own folder"],
    ['plan --env prod -- --changed-from link', "is the job's own folder"],
    ['plan -- --env prod --changed-from', 'argument missing'],
    [`apply --env prod -- ${base} --latest .`, "--latest . is the job's own folder"],
    [`apply --env prod -- ${base} --latest missing`, '--latest missing is not a folder'],
    ['plan --env prod -- --untrusted --latest .infra-base', "--latest can't be used with --untrusted"],
    ['drift --env prod -- --latest .infra-base', '--latest is for infra ci plan and infra ci apply'],
    ...['drift', 'orphans', 'preview', 'destroy'].map((verb) => [`${verb} -- ${base}`, `not for ${verb}`]),
    [`plan --env prod -- ${base} --untrusted`, "can't be used with --untrusted"],
    [`plan --stack prod-pay -- pay.yaml ${base}`, "pay.yaml can't be used with --changed-from"],
    [`plan --stack prod-pay -- --workload more.yaml ${base}`, "--workload can't be used with --changed-from"],
    [`plan --env prod -- --prnue ${base}`, "Unknown option '--prnue'"],
    [`plan --all --env prod -- ${base}`, 'both select stacks'],
    [`plan --env prdo -- ${base}`, 'no environment "prdo"'],
    [`plan -- ${base}`, 'add --env, --stacks or --all'],
  ])
    expect(await ci(String(line)), line).toEqual(ended(3, String(said)));
  expect(cloud.requests).toEqual([]);
});

test('no other command takes either flag', async () => {
  const takers: string[] = [];
  for (const [name, , load] of VERBS) {
    const { flags } = (await load()).command;
    if (inGroups(flags).some(({ flag }) => /^--(changed-from|latest)\b/.test(flag.syntax))) takers.push(name);
  }
  expect(takers).toEqual(['ci']);
  expect(await infraInside(['plan', '--changed-from', '.'])).toMatchObject({ code: 3 });
});

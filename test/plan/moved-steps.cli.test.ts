import { describe, expect, test } from 'vitest';
import { ORG } from '../support/cloud/google.ts';
import { openStacks, type Stacks } from '../support/cloud/stacks.ts';
import { topicNamed } from '../support/scenes/needs.ts';

const JOBS = topicNamed('jobs', 'jobs');
const REST = topicNamed('rest', 'rest');
const DECLARED = 'declared by stack "new" (step jobs)';

function list({ cloud }: Stacks, entry = 'new: { playbooks: [new.yaml] }', top = 'exclusive: true'): void {
  cloud.writeText('infra.yaml', `${top}\nstacks:\n  old: { playbooks: [old.yaml] }\n  ${entry}\n`);
}

/** The stack `old` has applied the steps, and only `new` has them now. */
async function afterMoving(steps: readonly object[] = [JOBS]): Promise<Stacks> {
  const stacks = await openStacks();
  list(stacks);
  stacks.write([REST, ...steps], {}, 'old.yaml');
  await stacks.confirm('apply --stack old');
  stacks.write([REST], {}, 'old.yaml');
  stacks.write(steps, {}, 'new.yaml');
  return stacks;
}

interface Report {
  readonly steps?: readonly (Report & { readonly held: string | null })[];
  readonly diagnostics: readonly { readonly code: string; readonly hint: string | null }[];
}

/** `held` has the reason for each resource that is held, or offered to the other stack. */
async function prune(stacks: Stacks, flags = '--stack old') {
  const plan = await stacks.json(`plan --prune ${flags}`);
  expect(plan.digest, JSON.stringify(plan)).toEqual(expect.any(String));
  const { steps = [], diagnostics }: Report = plan;
  const offered = (step: Report) => /it is (.*), whose next plan/.exec(JSON.stringify(step.diagnostics))?.[1];
  const held = steps.flatMap((step) => step.held ?? offered(step)?.replaceAll('\\', '') ?? []);
  return { deletes: plan.summary.delete, held, warnings: diagnostics.map(({ code }) => code) };
}

const HELD = { deletes: 0, held: [DECLARED], warnings: [] };
const PRUNED = { deletes: 1, held: [], warnings: [] };

async function followHints(stacks: Stacks, report: Report): Promise<void> {
  const all = [report, ...(report.steps ?? [])].flatMap(({ diagnostics }) => diagnostics);
  for (const { hint } of all.filter(({ code }) => code === 'NOT_PRUNED')) {
    const plan = await stacks.json(hint?.split(': infra ')[1] ?? '');
    expect(plan.summary, JSON.stringify(plan)).toMatchObject({ create: 0, delete: 0 });
    expect((await stacks.run(`apply --confirm ${plan.digest}`)).code).toBe(0);
  }
  await expectSettled(stacks);
}

async function expectSettled(stacks: Stacks): Promise<void> {
  for (const stack of ['old', 'new']) {
    expect(await prune(stacks, `--stack ${stack}`)).toEqual({ deletes: 0, held: [], warnings: [] });
    expect((await stacks.run(`plan --stack ${stack} --prune --detailed-exitcode`)).code).toBe(0);
  }
}

describe('a resource whose step has moved to another stack', () => {
  test.each([
    'destroy --stack old --prune',
    'destroy --stacks old --prune',
    'orphans --stack old --plan-destroy clean.yaml',
  ])('stays under %s, until the hint hands it over', async (line) => {
    const stacks = await afterMoving();
    expect((await stacks.run(line)).output).toContain(`It stays: ${DECLARED}`);
    expect(() => stacks.cloud.readText('clean.yaml')).toThrow('ENOENT');
    await followHints(stacks, await stacks.json(line));
    expect((await stacks.json('destroy --stack new')).summary.delete).toBe(1);
  });

  test('stays with the resources that are named after it', async () => {
    const folder = (step: string, parent: string) => ({
      step,
      action: 'google.cloudresourcemanager.folders.ensure',
      input: { display_name: step, parent },
    });
    const stacks = await afterMoving([folder('teams', ORG), folder('blue', '{{ steps.teams.resource.name }}')]);
    await stacks.confirm('apply --stack old --prune');
    await stacks.confirm('apply --stack new');
    await expectSettled(stacks);
  });

  test('shares one note with the other steps that move', async () => {
    const mail = topicNamed('mail', 'mail');
    const stacks = await afterMoving([JOBS, mail]);
    for (const format of ['human', 'markdown']) {
      const { output } = await stacks.run(`plan --all --prune --format ${format}`);
      expect(output.match(/ownership moves here/g), format).toHaveLength(1);
    }
  });

  test('moves with its origin and protection in one plan that prunes both stacks, without a write', async () => {
    const stacks = await afterMoving([{ ...JOBS, protect: true }]);
    stacks.write([JOBS], {}, 'new.yaml');
    const { output } = await stacks.run('plan --all --prune');
    expect(output).toContain('Its ownership moves here from stack "old"');
    const plan = await stacks.json('plan --all --prune');
    expect(plan).toMatchObject({ undeclared: [], summary: { blocked: 0, delete: 0, create: 0 } });
    expect(plan.digest).not.toBe((await stacks.json('plan --all')).digest);

    const before = stacks.cloud.emulator.requests.length;
    await stacks.confirm('apply --all --prune');
    expect(stacks.cloud.emulator.requests.slice(before).filter(({ method }) => method !== 'GET')).toEqual([]);
    await expectSettled(stacks);
    expect((await stacks.json('destroy --stack new')).steps).toMatchObject([{ held: 'protected' }]);
  });

  test('moves and changes in that one plan', async () => {
    const stacks = await afterMoving();
    stacks.write([topicNamed('jobs', 'jobs', { labels: { tier: 'gold' } })], {}, 'new.yaml');
    expect((await stacks.json('plan --all --prune')).summary).toMatchObject({ update: 1, blocked: 0 });
    await stacks.confirm('apply --all --prune');
    await expectSettled(stacks);
    expect((await stacks.json('destroy --stack new')).summary.delete).toBe(1);
  });

  test.each([
    ['one run', 'exclusive: true', ['--all --prune']],
    ['two runs', 'exclusive: true', ['--stack old --prune', '--stack new']],
    ['two runs, the new stack first', '', ['--stack new', '--stack old --prune']],
  ])('loses the label that left its step on the way, in %s', async (_, top, runs) => {
    const stacks = await afterMoving([topicNamed('jobs', 'jobs', { labels: { tier: 'gold', team: 'shop' } })]);
    list(stacks, undefined, top);
    stacks.write([topicNamed('jobs', 'jobs', { labels: { team: 'shop' } })], {}, 'new.yaml');
    let output = '';
    for (const flags of runs) {
      output += (await stacks.run(`plan ${flags}`)).output;
      await stacks.confirm(`apply ${flags}`);
    }
    expect(output).toContain('labels.tier');
    const live = await stacks.cloud.outOfBand('GET', '/v1/projects/acme-dev/topics/jobs', undefined, 'pubsub');
    expect(live).toEqual(expect.objectContaining({ labels: { team: 'shop' } }));
    await expectSettled(stacks);
  });

  test('moves between two jobs: the new step is held until the old stack has offered the claim', async () => {
    const stacks = await afterMoving();
    const held = { held: 'stack "old" has not offered it yet', diagnostics: [{ code: 'STEP_MOVED' }] };
    for (const line of ['plan --stack new --prune', 'plan --all'])
      expect((await stacks.json(line)).steps).toContainEqual(expect.objectContaining({ held: held.held }));
    expect((await stacks.json('plan --stack new')).steps).toMatchObject([held]);
    await stacks.confirm('apply --stack new', 2);
    expect((await stacks.json('log owned --stack new')).owned).toEqual([]);

    expect((await stacks.run('plan --stack old --prune')).output).toContain('offer its ownership to another stack');
    await stacks.confirm('apply --stack old --prune');
    expect((await stacks.json('log owned --stack old')).owned).toHaveLength(2);
    expect((await stacks.run('plan --stack old --prune --detailed-exitcode')).code).toBe(0);

    await stacks.confirm('apply --stack new');
    await expectSettled(stacks);
    expect((await stacks.json('log owned --stack old')).owned).toHaveLength(1);
    expect((await stacks.json('destroy --stack new')).summary.delete).toBe(1);
  });

  test("moves in the one plan that the held step's hint names", async () => {
    const stacks = await afterMoving();
    const [{ diagnostics }] = (await stacks.json('plan --stack new')).steps;
    const plan = await stacks.json(diagnostics[0].hint.split(': infra ')[1]);
    expect(plan.digest, JSON.stringify(plan)).toEqual(expect.any(String));
    expect((await stacks.run(`apply --confirm ${plan.digest}`)).code).toBe(0);
    await expectSettled(stacks);
  });

  test('is offered under one note for all the elements of its loop', async () => {
    const loop = { in: ['one', 'two', 'three'], iterator: 'name' };
    const stacks = await afterMoving([{ ...topicNamed('jobs', 'jobs-{{ iter.name }}'), loop }]);
    const { output } = await stacks.run('plan --stack old --prune');
    expect(output.match(/It is not deleted/g)).toHaveLength(1);
    expect(output).toContain(DECLARED);
  });

  test.each([[['apply --all --prune']], [['apply --stack old --prune', 'apply --stack new']]])(
    'moves with its whole playbook by %s',
    async (lines) => {
      const stacks = await afterMoving([topicNamed('mail', 'mail')]);
      stacks.write([JOBS], {}, 'jobs.yaml');
      const entries = (old: string, next: string) =>
        `exclusive: true\nstacks:\n  old: { playbooks: [old.yaml${old}] }\n  new: { playbooks: [new.yaml${next}] }\n`;
      stacks.cloud.writeText('infra.yaml', entries(', jobs.yaml', ''));
      await stacks.confirm('apply --stack old');
      stacks.cloud.writeText('infra.yaml', entries('', ', jobs.yaml'));
      for (const line of lines) await stacks.confirm(line);
      await expectSettled(stacks);
      expect((await stacks.json('destroy --stack new')).summary.delete).toBe(2);
    },
  );

  test("an offer does not make the new stack's reviewed plan stale", async () => {
    const stacks = await afterMoving();
    stacks.write([JOBS, topicNamed('mail', 'mail')], {}, 'new.yaml');
    const { digest } = await stacks.json('plan --stack new');
    await stacks.confirm('apply --stack old --prune');
    expect((await stacks.run(`apply --confirm ${digest}`)).code).toBe(2);
    expect((await stacks.json('log owned --stack new')).owned).toHaveLength(1);
    await stacks.confirm('apply --stack new');
    await expectSettled(stacks);
  });

  test('is offered also if the old stack now reads it', async () => {
    const stacks = await afterMoving();
    stacks.write(
      [REST, { ...JOBS, action: 'google.pubsub.topics.describe', input: { name: 'projects/acme-dev/topics/jobs' } }],
      {},
      'old.yaml',
    );
    await stacks.confirm('apply --stack old --prune');
    await stacks.confirm('apply --stack new');
    await expectSettled(stacks);
  });

  test('is blocked while the old stack declares it too, and a step that returns withdraws the offer', async () => {
    const stacks = await afterMoving();
    await stacks.confirm('apply --stack old --prune');
    stacks.write([REST, JOBS], {}, 'old.yaml');
    await stacks.confirm('apply --stack old');
    expect((await stacks.json('plan --stack new')).steps).toMatchObject([{ change: 'blocked' }]);
  });

  test('is deleted by the old stack if the new one drops the step before it takes the offer', async () => {
    const stacks = await afterMoving();
    await stacks.confirm('apply --stack old --prune');
    stacks.write([topicNamed('other', 'other')], {}, 'new.yaml');
    expect(await prune(stacks)).toEqual(PRUNED);
  });

  test('--take-over counts each time that it is given, also in a stored plan', async () => {
    const stacks = await afterMoving();
    const mail = topicNamed('mail', 'mail');
    list(stacks, 'new: { playbooks: [new.yaml] }\n  third: { playbooks: [third.yaml] }');
    stacks.write([mail], {}, 'third.yaml');
    await stacks.confirm('apply --stack third');
    stacks.write([JOBS, mail], {}, 'new.yaml');
    const { digest } = await stacks.json('plan --stack new --take-over old --take-over third');
    expect((await stacks.run(`apply --confirm ${digest}`)).code).toBe(0);
    expect((await stacks.json('log owned --stack new')).owned).toHaveLength(2);
  });

  test('is only given up once the other stack claims it', async () => {
    const stacks = await afterMoving();
    list(stacks, undefined, '');
    await stacks.confirm('apply --stack new');
    const { steps } = await stacks.json('plan --stack old --prune');
    expect(steps).toContainEqual(expect.objectContaining({ record: 'release' }));
  });

  test('makes an earlier plan of its delete stale', async () => {
    const stacks = await afterMoving();
    stacks.write([topicNamed('other', 'other')], {}, 'new.yaml');
    const { digest } = await stacks.json('plan --stack old --prune');
    list(stacks, '');
    expect((await stacks.json('plan --stack old --prune')).digest).toBe(digest);
    list(stacks);
    stacks.write([JOBS], {}, 'new.yaml');
    expect((await stacks.run(`apply --confirm ${digest}`)).output).toContain('DIGEST_STALE');
  });

  test('stays under --all, also for a deferred stack', async () => {
    const stacks = await afterMoving();
    list(stacks, 'new: { playbooks: [new.yaml], needs: [old] }', '');
    expect((await prune(stacks, '--all')).deletes).toBe(0);
    const input = { display_name: 'teams', parent: ORG };
    const folder = { step: 'folder', action: 'google.cloudresourcemanager.folders.ensure', input };
    stacks.write([REST, folder], { outputs: { folder: '{{ steps.folder.resource.name }}' } }, 'old.yaml');
    const late = topicNamed('late', 'late', {}, { when: "{{ needs.old.outputs.folder != '' }}" });
    stacks.write([JOBS, late], {}, 'new.yaml');
    expect((await stacks.run('plan --all')).output).toMatch(/deferred/i);
    expect(await prune(stacks, '--all')).toEqual({ ...HELD, warnings: expect.arrayContaining(['NEEDS_UNKNOWN']) });
  });
});

describe('the other stack', () => {
  test("has its own values, and not the run's", async () => {
    const stacks = await afterMoving();
    list(stacks, 'new: { playbooks: [new.yaml], workload: [own.yaml] }');
    stacks.cloud.writeText('own.yaml', 'name: jobs\n');
    stacks.cloud.writeText('given.yaml', 'name: rest\n');
    stacks.write([topicNamed('rest', '{{ workload.name }}')], {}, 'old.yaml');
    stacks.write([topicNamed('jobs', '{{ workload.name }}')], {}, 'new.yaml');
    expect(await prune(stacks, '--stack old --set name=rest')).toEqual(HELD);
    expect(await prune(stacks, '--stack old --workload given.yaml')).toEqual(HELD);
  });

  test('needs no secret, and sends no request', async () => {
    const stacks = await afterMoving();
    const input = { name: 'projects/acme-prod/instances/db/users/app', password: '{{ env.DB_PASSWORD }}' };
    const read = topicNamed('read', 'unread', {}, { action: 'google.pubsub.topics.describe' });
    stacks.write(
      [JOBS, read, { step: 'user', action: 'google.sqladmin.instances.users.ensure', input }],
      {},
      'new.yaml',
    );
    expect((await stacks.run('plan --stack new')).output).toContain('DB_PASSWORD');
    expect(await prune(stacks)).toEqual(HELD);
    expect(JSON.stringify(stacks.cloud.emulator.requests)).not.toMatch(/unread|acme-prod/);
  });

  test('keeps only the resources that fit a name with an unpublished output', async () => {
    const stacks = await afterMoving([JOBS, topicNamed('mail', 'mail')]);
    list(stacks, 'new: { playbooks: [new.yaml], needs: [old] }');
    stacks.write([REST], { outputs: { project: 'acme-dev' } }, 'old.yaml');
    stacks.write(
      [{ ...JOBS, input: { name: 'projects/{{ needs.old.outputs.project }}/topics/jobs' } }],
      {},
      'new.yaml',
    );
    expect(await prune(stacks)).toEqual({ ...PRUNED, held: [`perhaps ${DECLARED}`] });
    await stacks.confirm('apply --stack old --prune');
    expect(await prune(stacks)).toEqual(HELD);
    await stacks.confirm('apply --stack new');
    await expectSettled(stacks);
  });

  test.each([
    ['acme-prod', ['jobs'], PRUNED],
    ['acme-dev', ['jobs'], { ...HELD, held: [DECLARED.replace('jobs', 'queue')] }],
    ['acme-dev', '{{ steps.rest.resource.labels }}', { ...PRUNED, warnings: ['NEEDS_UNKNOWN'] }],
  ])('in %s loops over %j, an output of a stack that was never applied', async (project, queues, expected) => {
    const stacks = await afterMoving();
    list(stacks, 'new: { playbooks: [new.yaml], needs: [base] }\n  base: { playbooks: [base.yaml] }');
    stacks.write([topicNamed('rest', 'base')], { outputs: { queues } }, 'base.yaml');
    const loop = { in: '{{ needs.base.outputs.queues }}', iterator: 'name' };
    const input = { name: `projects/${project}/topics/{{ iter.name }}` };
    stacks.write([{ ...JOBS, step: 'queue', loop, input }], {}, 'new.yaml');
    expect(await prune(stacks)).toEqual(expected);
  });

  test('may mean the resource by the result of a read, also with other settings', async () => {
    const stacks = await afterMoving([
      topicNamed('jobs', 'jobs', { labels: { of: 'old' } }),
      topicNamed('mail', 'mail'),
    ]);
    const read = {
      step: 'home',
      action: 'google.cloudresourcemanager.projects.describe',
      input: { project_id: 'acme-dev' },
    };
    const input = { name: 'projects/{{ steps.home.resource.projectId }}/topics/jobs', labels: { of: 'new' } };
    stacks.write([read, { ...JOBS, input }], {}, 'new.yaml');
    expect(await prune(stacks)).toEqual({ ...PRUNED, held: [`perhaps ${DECLARED}`] });
  });

  test("may mean the resource by its project's number", async () => {
    const stacks = await afterMoving();
    stacks.write([{ ...JOBS, input: { name: 'projects/123456789012/topics/jobs' } }], {}, 'new.yaml');
    expect(await prune(stacks)).toEqual({ ...HELD, held: [`perhaps ${DECLARED}`] });
  });

  test('does not keep a namesake of a resource in its own new folder', async () => {
    const action = 'google.cloudresourcemanager.folders.ensure';
    const stacks = await afterMoving([
      { step: 'top', action, protect: false, input: { display_name: '{{ infra.stack }}', parent: ORG } },
      {
        step: 'apps',
        action,
        protect: false,
        input: { display_name: 'apps', parent: '{{ steps.top.resource.name }}' },
      },
    ]);
    expect(await prune(stacks)).toEqual({ ...PRUNED, deletes: 2 });
  });

  test.each(['playbooks: [broken.yaml]', 'playbooks: [missing.yaml]', 'playbooks: [new.yaml], workload: [no.yaml]'])(
    'counts by its facts with %s, and only a prune warns',
    async (keys) => {
      const stacks = await afterMoving();
      stacks.cloud.writeText('broken.yaml', 'workflow: [');
      list(stacks, `new: { ${keys} }`);
      expect((await stacks.json('plan --stack old')).diagnostics).toEqual([]);
      expect(await prune(stacks)).toEqual({ ...PRUNED, warnings: ['OTHER_PLAYBOOK_INVALID'] });
      for (const line of ['destroy --prune', 'orphans --plan-destroy clean.yaml'])
        expect((await stacks.run(`${line} --stack old`)).output).toContain('Stack "new" has a playbook that does not');
      await stacks.confirm('apply --stack old --prune');
      expect(await prune(stacks)).toEqual({ ...PRUNED, deletes: 0 });
    },
  );

  test('declares by the playbooks that do load', async () => {
    const stacks = await afterMoving();
    stacks.cloud.writeText('broken.yaml', 'workflow: [');
    list(stacks, 'new: { playbooks: [broken.yaml, new.yaml] }');
    expect(await prune(stacks)).toEqual({ ...HELD, warnings: ['OTHER_PLAYBOOK_INVALID'] });
    stacks.write([topicNamed('mended', 'mended', {}, { enabled: false })], {}, 'broken.yaml');
    await stacks.confirm('apply --all --prune');
    await expectSettled(stacks);
  });

  test('declares nothing at another endpoint, or by a delete step', async () => {
    const [stacks, elsewhere] = [await afterMoving(), await openStacks()];
    stacks.write([JOBS], { defaults: elsewhere.cloud.defaults }, 'new.yaml');
    expect(await prune(stacks)).toEqual(PRUNED);
    stacks.write([{ ...JOBS, action: 'google.pubsub.topics.delete' }], {}, 'new.yaml');
    expect(await prune(stacks)).toEqual(PRUNED);
  });

  test.each([
    [true, PRUNED],
    [false, HELD],
  ])('under a pattern with ephemeral: %s', async (isEphemeral, expected) => {
    const stacks = await afterMoving();
    list(stacks, `"n*": { playbooks: [new.yaml], ephemeral: ${isEphemeral} }`);
    stacks.write([JOBS, topicNamed('own', 'own')], {}, 'new.yaml');
    await stacks.confirm('apply --stack new --target own');
    expect(await prune(stacks)).toEqual(expected);
  });
});

test("the hint of a prune that another stack's resource holds plans that stack alone", async () => {
  const stacks = await openStacks();
  list(stacks);
  const topic = JOBS.input.name;
  const input = { name: topic.replace('/topics/', '/subscriptions/'), topic };
  stacks.write([REST, JOBS], {}, 'old.yaml');
  stacks.write([{ step: 'worker', action: 'google.pubsub.subscriptions.ensure', input }], {}, 'new.yaml');
  await stacks.confirm('apply --all');
  stacks.write([REST], {}, 'old.yaml');
  const plan = JSON.stringify(await stacks.json('plan --stack old --prune'));
  expect(/`infra (plan .*?)`/.exec(plan)?.[1]).toBe('plan --stack new');
});

test('a step that moves with an edit under replace_on is replaced by following the hint', async () => {
  const jobs = (release: string) => ({
    step: 'jobs',
    action: 'google.pubsub.topics.ensure',
    input: { name: 'projects/acme-dev/topics/jobs', labels: { release } },
    replace_on: ['labels.release'],
  });
  const stacks = await afterMoving([jobs('one')]);
  stacks.write([jobs('two')], {}, 'new.yaml');
  expect(JSON.stringify(await stacks.json('plan --all --prune'))).toMatch(/former values.*--stacks old,new --prune/);
  await stacks.confirm('apply --all --prune', 5);
  stacks.write([jobs('one')], {}, 'new.yaml');
  await stacks.confirm('apply --stacks old,new --prune');
  stacks.write([jobs('two')], {}, 'new.yaml');
  expect((await stacks.json('plan --stack new')).steps).toMatchObject([{ change: 'replace' }]);
  await stacks.confirm('apply --stack new');
  await expectSettled(stacks);
});

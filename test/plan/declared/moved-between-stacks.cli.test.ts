import { describe, expect, test } from 'vitest';
import { ORG } from '../../support/cloud/google.ts';
import { openStacks, type Stacks } from '../../support/cloud/stacks.ts';
import { topicNamed } from '../../support/scenes/needs.ts';
import {
  afterMoving,
  DECLARED,
  expectSettled,
  HELD,
  JOBS,
  list,
  PRUNED,
  prune,
  REST,
  type Report,
} from '../support/moved-step.ts';

async function followHints(stacks: Stacks, report: Report): Promise<void> {
  const all = [report, ...(report.steps ?? [])].flatMap(({ diagnostics }) => diagnostics);
  for (const { hint } of all.filter(({ code }) => code === 'NOT_PRUNED')) {
    const plan = await stacks.cloud.json(hint?.split(': infra ')[1] ?? '');
    expect(plan.summary, JSON.stringify(plan)).toMatchObject({ create: 0, delete: 0 });
    expect((await stacks.runFlat(`apply --confirm ${plan.digest}`)).code).toBe(0);
  }
  await expectSettled(stacks);
}

function asPreview(stacks: Stacks, name: string): Stacks {
  const config = stacks.cloud.readText('infra.yaml');
  stacks.cloud.writeText('infra.yaml', config.replace(`${name}: {`, `${name}: { ephemeral: true,`));
  return stacks;
}

describe('a resource whose step has moved to another stack', () => {
  test.each([
    'destroy --stack old --prune',
    'destroy --stacks old --prune',
    'orphans --stack old --plan-destroy clean.yaml',
  ])('stays under %s, until the hint hands it over', async (line) => {
    const stacks = await afterMoving();
    expect((await stacks.runFlat(line)).output).toContain(DECLARED);
    expect(() => stacks.cloud.readText('clean.yaml')).toThrow('ENOENT');
    await followHints(stacks, await stacks.cloud.json(line));
    expect((await stacks.cloud.json('destroy --stack new')).summary.delete).toBe(1);
  });

  test('stays with the resources that are named after it', async () => {
    const folder = (step: string, parent: string) => ({
      step,
      action: 'google.cloudresourcemanager.folders.ensure',
      input: { display_name: step, parent },
    });
    const stacks = await afterMoving([folder('teams', ORG), folder('blue', '{{ steps.teams.resource.name }}')]);
    await stacks.confirmFlat('apply --stack old --prune');
    await stacks.confirmFlat('apply --stack new');
    await expectSettled(stacks);
  });

  test('shares one note with the other steps that move', async () => {
    const mail = topicNamed('mail', 'mail');
    const stacks = await afterMoving([JOBS, mail]);
    for (const format of ['human', 'markdown']) {
      const { output } = await stacks.runFlat(`plan --all --prune --format ${format}`);
      expect(output.match(/ownership moves here/g), format).toHaveLength(1);
    }
  });

  test('moves with its origin and protection in one plan that prunes both stacks, without a write', async () => {
    const stacks = await afterMoving([{ ...JOBS, protect: true }]);
    stacks.writeWorkflow([JOBS], {}, 'new.yaml');
    const { output } = await stacks.runFlat('plan --all --prune');
    expect(output).toContain('Its ownership moves here from stack "old"');
    const plan = await stacks.cloud.json('plan --all --prune');
    expect(plan).toMatchObject({ undeclared: [], summary: { blocked: 0, delete: 0, create: 0 } });
    expect(plan.digest).not.toBe((await stacks.cloud.json('plan --all --no-prune')).digest);

    const before = stacks.cloud.emulator.requests.length;
    await stacks.confirmFlat('apply --all --prune');
    expect(stacks.cloud.emulator.requests.slice(before).filter(({ method }) => method !== 'GET')).toEqual([]);
    await expectSettled(stacks);
    expect((await stacks.cloud.json('destroy --stack new')).steps).toMatchObject([{ held: 'protected' }]);
  });

  test('moves and changes in that one plan', async () => {
    const stacks = await afterMoving();
    stacks.writeWorkflow([topicNamed('jobs', 'jobs', { labels: { tier: 'gold' } })], {}, 'new.yaml');
    expect((await stacks.cloud.json('plan --all --prune')).summary).toMatchObject({ update: 1, blocked: 0 });
    await stacks.confirmFlat('apply --all --prune');
    await expectSettled(stacks);
    expect((await stacks.cloud.json('destroy --stack new')).summary.delete).toBe(1);
  });

  test.each([
    ['one run', '', ['--all --prune']],
    ['two runs', 'exclusive: true', ['--stack old --prune', '--stack new']],
    ['two runs, the new stack first', 'exclusive: false', ['--stack new', '--stack old --prune']],
  ])('loses the label that left its step on the way, in %s', async (_, top, runs) => {
    const stacks = await afterMoving([topicNamed('jobs', 'jobs', { labels: { tier: 'gold', team: 'shop' } })]);
    list(stacks, undefined, top);
    stacks.writeWorkflow([topicNamed('jobs', 'jobs', { labels: { team: 'shop' } })], {}, 'new.yaml');
    let output = '';
    for (const flags of runs) {
      output += (await stacks.runFlat(`plan ${flags}`)).output;
      await stacks.confirmFlat(`apply ${flags}`);
    }
    expect(output).toContain('labels.tier');
    const live = await stacks.cloud.outOfBand('GET', '/v1/projects/acme-dev/topics/jobs', undefined, 'pubsub');
    expect(live).toEqual(expect.objectContaining({ labels: { team: 'shop' } }));
    await expectSettled(stacks);
  });

  test('moves between two jobs: the new step is held until the old stack has offered the claim', async () => {
    const stacks = await afterMoving();
    const held = { held: 'stack "old" has not offered it yet', diagnostics: [{ code: 'STEP_MOVED' }] };
    for (const line of ['plan --stack new --prune', 'plan --all --no-prune'])
      expect((await stacks.cloud.json(line)).steps).toContainEqual(expect.objectContaining({ held: held.held }));
    expect((await stacks.cloud.json('plan --stack new')).steps).toMatchObject([held]);
    await stacks.confirmFlat('apply --stack new', 2);
    expect((await stacks.cloud.json('log owned --stack new')).owned).toEqual([]);

    expect((await stacks.runFlat('plan --stack old --prune')).output).toContain('offer its ownership to another stack');
    await stacks.confirmFlat('apply --stack old --prune');
    expect((await stacks.cloud.json('log owned --stack old')).owned).toHaveLength(2);
    expect((await stacks.runFlat('plan --stack old --prune --detailed-exitcode')).code).toBe(0);

    const { digest, steps } = await stacks.cloud.json('plan --stack new');
    await stacks.confirmFlat('apply --stack new');
    await expectSettled(stacks);
    expect((await stacks.cloud.json('log owned --stack old')).owned).toHaveLength(1);
    expect((await stacks.cloud.json('destroy --stack new')).summary.delete).toBe(1);

    // To take a claim over is not the same as to find the resource without an owner.
    await stacks.confirmFlat(`forget ${steps[0].urn} --stack new`);
    expect(await stacks.cloud.digestOf('plan --stack new')).not.toBe(digest);
  });

  test("moves in the one plan that the held step's hint names", async () => {
    const stacks = await afterMoving();
    const [{ diagnostics }] = (await stacks.cloud.json('plan --stack new')).steps;
    const plan = await stacks.cloud.json(diagnostics[0].hint.split(': infra ')[1]);
    expect(plan.digest, JSON.stringify(plan)).toEqual(expect.any(String));
    expect((await stacks.runFlat(`apply --confirm ${plan.digest}`)).code).toBe(0);
    await expectSettled(stacks);
  });

  test('is offered under one note for all the elements of its loop', async () => {
    const loop = { in: ['one', 'two', 'three'], iterator: 'name' };
    const stacks = await afterMoving([{ ...topicNamed('jobs', 'jobs-{{ iter.name }}'), loop }]);
    const { output } = await stacks.runFlat('plan --stack old --prune');
    expect(output.match(/It is not deleted/g)).toHaveLength(1);
    expect(output).toContain(DECLARED);
  });

  test.each([[['apply --all --prune']], [['apply --stack old --prune', 'apply --stack new']]])(
    'moves with its whole playbook by %s',
    async (lines) => {
      const stacks = await afterMoving([topicNamed('mail', 'mail')]);
      stacks.writeWorkflow([JOBS], {}, 'jobs.yaml');
      const entries = (old: string, next: string) =>
        `exclusive: true\nstacks:\n  old: { playbooks: [old.yaml${old}] }\n  new: { playbooks: [new.yaml${next}] }\n`;
      stacks.cloud.writeText('infra.yaml', entries(', jobs.yaml', ''));
      await stacks.confirmFlat('apply --stack old');
      stacks.cloud.writeText('infra.yaml', entries('', ', jobs.yaml'));
      for (const line of lines) await stacks.confirmFlat(line);
      await expectSettled(stacks);
      expect((await stacks.cloud.json('destroy --stack new')).summary.delete).toBe(2);
    },
  );

  test("an offer does not make the new stack's reviewed plan stale", async () => {
    const stacks = await afterMoving();
    stacks.writeWorkflow([JOBS, topicNamed('mail', 'mail')], {}, 'new.yaml');
    const { digest } = await stacks.cloud.json('plan --stack new');
    await stacks.confirmFlat('apply --stack old --prune');
    expect((await stacks.runFlat(`apply --confirm ${digest}`)).code).toBe(2);
    expect((await stacks.cloud.json('log owned --stack new')).owned).toHaveLength(1);
    await stacks.confirmFlat('apply --stack new');
    await expectSettled(stacks);
  });

  test('is offered also if the old stack now reads it', async () => {
    const stacks = await afterMoving();
    stacks.writeWorkflow(
      [REST, { ...JOBS, action: 'google.pubsub.topics.describe', input: { name: 'projects/acme-dev/topics/jobs' } }],
      {},
      'old.yaml',
    );
    await stacks.confirmFlat('apply --stack old --prune');
    await stacks.confirmFlat('apply --stack new');
    await expectSettled(stacks);
  });

  test('is blocked while the old stack declares it too, and a step that returns withdraws the offer', async () => {
    const stacks = await afterMoving();
    await stacks.confirmFlat('apply --stack old --prune');
    stacks.writeWorkflow([REST, JOBS], {}, 'old.yaml');
    await stacks.confirmFlat('apply --stack old');
    expect((await stacks.cloud.json('plan --stack new')).steps).toMatchObject([{ change: 'blocked' }]);
  });

  test('is deleted by the old stack if the new one drops the step before it takes the offer', async () => {
    const stacks = await afterMoving();
    await stacks.confirmFlat('apply --stack old --prune');
    stacks.writeWorkflow([topicNamed('other', 'other')], {}, 'new.yaml');
    expect(await prune(stacks)).toEqual(PRUNED);
  });

  test('--take-over counts each time that it is given, also in a stored plan', async () => {
    const stacks = await afterMoving();
    const mail = topicNamed('mail', 'mail');
    list(stacks, 'new: { playbooks: [new.yaml] }\n  third: { playbooks: [third.yaml] }');
    stacks.writeWorkflow([mail], {}, 'third.yaml');
    await stacks.confirmFlat('apply --stack third');
    stacks.writeWorkflow([JOBS, mail], {}, 'new.yaml');
    const { digest } = await stacks.cloud.json('plan --stack new --take-over old --take-over third');
    expect((await stacks.runFlat(`apply --confirm ${digest}`)).code).toBe(0);
    expect((await stacks.cloud.json('log owned --stack new')).owned).toHaveLength(2);
  });

  test('is only given up once the other stack claims it', async () => {
    const stacks = await afterMoving();
    list(stacks, undefined, 'exclusive: false');
    await stacks.confirmFlat('apply --stack new');
    const { steps } = await stacks.cloud.json('plan --stack old --prune');
    expect(steps).toContainEqual(expect.objectContaining({ record: 'release' }));
  });

  test('makes an earlier plan of its delete stale', async () => {
    const stacks = await afterMoving();
    stacks.writeWorkflow([topicNamed('other', 'other')], {}, 'new.yaml');
    const { digest } = await stacks.cloud.json('plan --stack old --prune');
    list(stacks, '');
    expect((await stacks.cloud.json('plan --stack old --prune')).digest).toBe(digest);
    list(stacks);
    stacks.writeWorkflow([JOBS], {}, 'new.yaml');
    expect((await stacks.runFlat(`apply --confirm ${digest}`)).output).toContain('DIGEST_STALE');
  });

  test('stays under --all, also for a deferred stack', async () => {
    const stacks = await afterMoving();
    list(stacks, 'new: { playbooks: [new.yaml], needs: [old] }', 'exclusive: false');
    expect((await prune(stacks, '--all')).deletes).toBe(0);
    const input = { display_name: 'teams', parent: ORG };
    const folder = { step: 'folder', action: 'google.cloudresourcemanager.folders.ensure', input };
    stacks.writeWorkflow([REST, folder], { outputs: { folder: '{{ steps.folder.resource.name }}' } }, 'old.yaml');
    const late = topicNamed('late', 'late', {}, { when: "{{ needs.old.outputs.folder != '' }}" });
    stacks.writeWorkflow([JOBS, late], {}, 'new.yaml');
    expect((await stacks.runFlat('plan --all')).output).toMatch(/deferred/i);
    expect(await prune(stacks, '--all')).toEqual({ ...HELD, warnings: expect.arrayContaining(['NEEDS_UNKNOWN']) });
  });
});

test("the hint of a prune that another stack's resource holds plans that stack alone", async () => {
  const stacks = await openStacks();
  list(stacks);
  const topic = JOBS.input.name;
  const input = { name: topic.replace('/topics/', '/subscriptions/'), topic };
  stacks.writeWorkflow([REST, JOBS], {}, 'old.yaml');
  stacks.writeWorkflow([{ step: 'worker', action: 'google.pubsub.subscriptions.ensure', input }], {}, 'new.yaml');
  await stacks.confirmFlat('apply --all');
  stacks.writeWorkflow([REST], {}, 'old.yaml');
  const plan = JSON.stringify(await stacks.cloud.json('plan --stack old --prune'));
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
  stacks.writeWorkflow([jobs('two')], {}, 'new.yaml');
  expect(JSON.stringify(await stacks.cloud.json('plan --all --prune'))).toMatch(
    /former values.*--stacks old,new --prune/,
  );
  await stacks.confirmFlat('apply --all --prune', 5);
  stacks.writeWorkflow([jobs('one')], {}, 'new.yaml');
  await stacks.confirmFlat('apply --stacks old,new --prune');
  stacks.writeWorkflow([jobs('two')], {}, 'new.yaml');
  expect((await stacks.cloud.json('plan --stack new')).steps).toMatchObject([{ change: 'replace' }]);
  await stacks.confirmFlat('apply --stack new');
  await expectSettled(stacks);
});

test("the hint of a move first removes the old stack's delete step", async () => {
  const stacks = await afterMoving();
  const drop = { step: 'drop', action: 'google.pubsub.topics.delete', input: { name: JOBS.input.name } };
  stacks.writeWorkflow([REST, drop], {}, 'old.yaml');
  expect((await stacks.runFlat('plan --stack new')).output).toContain(
    'First remove the delete step drop from stack old',
  );
});

test('a resource is offered to the lasting stack that declares it, and not to a preview', async () => {
  const stacks = await afterMoving();
  list(stacks, 'other: { playbooks: [new.yaml] }');
  const offerToOther = await stacks.cloud.digestOf('plan --stack old --prune');
  list(stacks, 'demo: { playbooks: [new.yaml], ephemeral: true }\n  new: { playbooks: [new.yaml] }');
  expect(await stacks.cloud.digestOf('plan --stack old --prune')).not.toBe(offerToOther);
  await stacks.confirmFlat('apply --stack old --prune');
  await stacks.confirmFlat('apply --stack new');
  expect((await stacks.cloud.json('log owned --stack new')).owned).toHaveLength(1);
});

test('a resource that only a preview declares is held, and not offered', async () => {
  const stacks = asPreview(await afterMoving(), 'new');
  const { digest } = await stacks.cloud.json('plan --stack old --prune');
  const { code, output } = await stacks.runFlat(`apply --stack old --prune --confirm ${digest}`);
  expect([code, output]).toEqual([2, expect.stringContaining('first remove the step jobs from stack new.')]);
  expect(output).not.toMatch(/takes ownership|--take-over/);
  expect(stacks.cloud.readText('.infra/eventlog.jsonl')).not.toContain('offered_to');
});

test("a preview's resource is not offered to the lasting stack that declares it", async () => {
  const stacks = asPreview(await afterMoving(), 'old');
  const { digest } = await stacks.cloud.json('plan --stack old --prune');
  expect((await stacks.runFlat(`apply --stack old --prune --confirm ${digest}`)).code).toBe(2);
  expect(stacks.cloud.readText('.infra/eventlog.jsonl')).not.toContain('offered_to');
});

test('a step that has left a preview waits for no offer, and takes its resource over', async () => {
  const stacks = asPreview(await afterMoving(), 'old');
  const { output } = await stacks.runFlat('plan --stack new');
  expect(output).toContain('--take-over old');
  expect(output).not.toMatch(/--stacks|offer/);
  await stacks.confirmFlat('apply --stack new --take-over old');
  await expectSettled(stacks);
});

test("a preview's prune is not advised to plan with a lasting stack, which --stacks refuses", async () => {
  const stacks = await openStacks();
  list(stacks);
  const topic = JOBS.input.name;
  const input = { name: topic.replace('/topics/', '/subscriptions/'), topic };
  stacks.writeWorkflow([REST, JOBS], {}, 'old.yaml');
  stacks.writeWorkflow([{ step: 'worker', action: 'google.pubsub.subscriptions.ensure', input }], {}, 'new.yaml');
  await stacks.confirmFlat('apply --all');
  stacks.writeWorkflow([REST], {}, 'old.yaml');
  stacks.writeWorkflow([topicNamed('mail', 'mail')], {}, 'new.yaml');
  expect((await stacks.runFlat('plan --stack old --prune')).output).toContain('--stacks new,old');
  const { output } = await asPreview(stacks, 'old').runFlat('plan --stack old --prune');
  expect(output).toContain('worker');
  expect(output).not.toContain('--stacks');
});

describe('a grant that a step with an unknown member may declare', () => {
  const contact = topicNamed('contact', 'contact', { labels: { name: 'ann' } });
  const lookUp = { step: 'lookUp', action: 'google.pubsub.topics.describe', input: { name: contact.input.name } };
  const [ANN, READ_ANN] = ['ann@acme.example', '{{ steps.lookUp.resource.labels.name }}@acme.example'];
  const grant = (resource: string, role: string, user: string) => ({
    step: 'ann',
    action: 'google.iam.bindings.ensure',
    input: { resource, role, member: `user:${user}` },
  });

  async function afterLeaving(applied: readonly object[], kept: readonly object[], moved: object): Promise<Stacks> {
    const stacks = await openStacks();
    list(stacks);
    stacks.writeWorkflow([contact, ...applied], {}, 'old.yaml');
    stacks.writeWorkflow([REST], {}, 'new.yaml');
    await stacks.confirmFlat('apply --stack old');
    stacks.writeWorkflow([contact, ...kept], {}, 'old.yaml');
    stacks.writeWorkflow([lookUp, moved], {}, 'new.yaml');
    return stacks;
  }

  test('is not to be planned together with a preview, which --stacks refuses', async () => {
    const viewer = (user: string) => grant('projects/acme-dev', 'roles/viewer', user);
    const stacks = await afterLeaving([viewer(ANN)], [], viewer(READ_ANN));
    await stacks.confirmFlat('apply --stack old --prune');
    expect((await stacks.runFlat('plan --stack old --prune')).output).toContain('--stacks new,old');
    const { output } = await asPreview(stacks, 'new').runFlat('plan --stack old --prune');
    expect(output).toContain('first remove the step ann from stack new');
    expect(output).not.toContain('--stacks');
  });

  test.each(['old', 'new'])('leaves its list once the member is written out, if %s is a preview', async (preview) => {
    const owners = { role: 'OWNER', specialGroup: 'projectOwners' };
    const sales = (...readers: object[]) => ({
      step: 'sales',
      action: 'google.bigquery.datasets.ensure',
      input: { name: 'projects/acme-dev/datasets/sales', location: 'EU', access: [owners, ...readers] },
    });
    const reader = (user: string) =>
      grant('//bigquery.googleapis.com/projects/acme-dev/datasets/sales', 'roles/bigquery.dataViewer', user);
    const applied = [sales({ role: 'READER', userByEmail: ANN })];
    const stacks = asPreview(await afterLeaving(applied, [sales()], reader(READ_ANN)), preview);
    const { output } = await stacks.runFlat('plan --stack old');
    expect(output).toContain('Write that value out');
    expect(output).not.toContain('--stacks');
    stacks.writeWorkflow([reader('bob@acme.example')], {}, 'new.yaml');
    expect((await stacks.cloud.json('plan --stack old')).summary.update).toBe(1);
  });
});

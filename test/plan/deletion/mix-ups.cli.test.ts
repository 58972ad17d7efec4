import { describe, expect, test } from 'vitest';
import { openInstance } from '../../../src/library/instance.ts';
import { ended, openPull } from '../../support/ci/pull.ts';
import { edit } from '../../support/ci/repository.ts';
import type { AnyCloud } from '../../support/cloud/any-cloud.ts';
import { yamlText } from '../../support/cloud/playbooks.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { openStacks, STACKS } from '../../support/cloud/stacks.ts';
import { FOLDER, OTHER_FOLDER, openYcCloudInside } from '../../support/cloud/yandex.ts';
import { fakeHost } from '../../support/program/cli-host.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { declareServices, type Steps } from '../../support/yandex-services/steps.ts';

const google = (step: string, kind: string, input: object, keys: object = {}) => ({
  step,
  action: `google.${kind}`,
  input,
  ...keys,
});
const topic = (step: string, name = step, keys: object = {}) => google(step, 'pubsub.topics.ensure', { name }, keys);
const bucket = (step: string) =>
  google(step, 'storage.buckets.ensure', { name: `{{ workload.project }}-${step}`, location: 'EU' });
const grant = (step: string, input: object, keys: object = {}) =>
  google(step, 'cloudresourcemanager.projects.iam.ensure_binding', { role: 'roles/viewer', ...input }, keys);
const api = (step: string) => google(step, 'serviceusage.services.enable', { service_name: `${step}.googleapis.com` });
const member = (group: string, keys: object = {}) =>
  google(
    'members',
    'cloudidentity.groups.memberships.ensure',
    { parent: group, preferredMemberKey: { id: '{{ item }}@acme.example' }, roles: [{ name: 'MEMBER' }] },
    { loop: '{{ workload.names }}', ...keys },
  );
const group = (step: string) =>
  google(step, 'cloudidentity.groups.ensure', {
    parent: 'customers/C01',
    groupKey: { id: `${step}@acme.example` },
    labels: { 'cloudidentity.googleapis.com/groups.discussion_forum': '' },
  });

const [A, B, C, D] = [topic('a'), topic('b'), topic('c'), topic('d')];
const WEB = topic('web', 'web-{{ workload.env }}');
const LOOP = topic('queues', 'queue-{{ item }}', { loop: '{{ workload.names }}' });
const WORKLOAD = { project: 'acme-prod', env: 'prod', names: ['ann', 'bob'] };
const urnOf = (name: string) => `google:pubsub:topics:projects/acme-prod/topics/${name}`;

const empty = rewinding(async () => (await openStacks()).cloud);

interface Changes {
  readonly workload?: object;
  readonly defaults?: object;
  readonly unprotect?: readonly string[];
}

/** The steps, applied in `prod`, which is the default stack. `write` changes the playbook. */
async function openApplied(steps: readonly object[], first: Changes = {}) {
  const cloud = await empty();
  cloud.writeText('infra.yaml', 'stack: prod\n');
  const write = (workflow: readonly object[], { workload, defaults, ...more }: Changes = {}) =>
    cloud.writeText(
      'playbook.yaml',
      yamlText({
        apiVersion: 'infra/v1',
        metadata: { name: 'shop' },
        workload: { ...WORKLOAD, ...workload },
        defaults: { ...cloud.defaults, project: '{{ workload.project }}', ...defaults },
        workflow,
        ...more,
      }),
    );
  write(steps, first);
  await cloud.applied();
  return { cloud, write };
}

async function refusal(cloud: AnyCloud, line = 'plan playbook.yaml'): Promise<{ detail: string; hint: string }> {
  const { code, diagnostics } = await cloud.report(line);
  expect({ code, diagnostics }).toMatchObject({ code: 5, diagnostics: [{ code: 'MIX_UP' }] });
  expect(cloud.writes.filter((words) => !words.includes(' list-'))).toEqual([]);
  return diagnostics[0];
}

/** The last parts of the URNs that the plan deletes. */
async function deletes(cloud: AnyCloud, line = 'plan playbook.yaml'): Promise<readonly string[]> {
  const { steps, diagnostics, digest } = await cloud.report(line);
  expect(digest, JSON.stringify(diagnostics)).toEqual(expect.any(String));
  const deleted = steps.filter(({ change, held }: Record<string, unknown>) => change === 'delete' && held === null);
  return deleted.map(({ urn }: { urn: string }) => urn.split('/').at(-1)).sort();
}

const blockIn = (hint: string) => hint.slice(hint.indexOf('\n'));
const paste = (cloud: AnyCloud, hint: string) =>
  cloud.writeText('playbook.yaml', `${cloud.readText('playbook.yaml')}${blockIn(hint)}\n`);

describe('most steps lose their resources', () => {
  test('more than half is refused, and half is not', async () => {
    const { cloud, write } = await openApplied([A, B, C, D]);
    write([A, B]);
    expect(await deletes(cloud)).toEqual(['c', 'd']);
    write([A, topic('e'), topic('f'), topic('g')]);
    expect((await refusal(cloud)).detail).toMatch(
      /^The variables may be wrong, or .* same metadata\.name\. In playbook\.yaml, 3 of 4 steps lose all .*\(b, c, d\)/,
    );
  });

  test('a lone resource may be renamed, but not removed', async () => {
    const { cloud, write } = await openApplied([A, grant('viewer', { member: 'user:ann@acme.example' })]);
    write([topic('a', 'other')]);
    expect(await deletes(cloud)).toContain('a');
    write([topic('other')]);
    expect(await deletes(cloud)).toContain('a');
    write([api('pubsub')]);
    expect((await refusal(cloud)).detail).toContain('the only step with resources (a) loses them all');
  });

  test('a step whose resource stays for another stack counts on neither side', async () => {
    const { cloud, write } = await openApplied([A, B, C, D]);
    cloud.writeText('infra.yaml', 'stack: prod\nexclusive: false\n');
    write([A, B]);
    await cloud.applied('--stack', 'dev');
    write([C]);
    expect(await deletes(cloud)).toEqual(['d']);
    write([topic('e')]);
    expect((await refusal(cloud)).detail).toContain('2 of 2 steps lose all their resources (c, d)');
  });

  test('a loop or a module is one step', async () => {
    const { cloud, write } = await openApplied([A]);
    cloud.writeText(
      'three.yaml',
      yamlText({ apiVersion: 'infra/v1', metadata: { name: 'module' }, workflow: [B, C, D] }),
    );
    write([A, LOOP, { step: 'three', use: './three.yaml' }]);
    await cloud.applied();
    write([A, LOOP]);
    expect(await deletes(cloud)).toEqual(['b', 'c', 'd']);
    write([A]);
    expect((await refusal(cloud)).detail).toContain('2 of 3 steps');
  });

  test('APIs, grants and group members count on neither side', async () => {
    const others = [
      api('dns'),
      api('run'),
      grant('ann', { member: 'user:ann@acme.example' }),
      grant('bob', { member: 'user:bob@acme.example' }),
      member('{{ steps.staff.resource.name }}'),
    ];
    const { cloud, write } = await openApplied([A, B, C, group('staff'), ...others]);
    write([A, B, group('staff')]);
    expect((await deletes(cloud)).length).toBeGreaterThanOrEqual(5);
    write([group('staff'), ...others]);
    expect((await refusal(cloud)).detail).toContain('3 of 4 steps');
  });

  test('prune: true changes nothing, and recorded leftovers count on neither side', async () => {
    const [E, F] = [topic('e'), topic('f')];
    const defaults = { prune: true };
    const { cloud, write } = await openApplied([A, B, C, D, E, F]);
    write([A, B], { defaults });
    await refusal(cloud);
    write([A, B, C]);
    await cloud.converge('--no-prune');
    write([A, B], { defaults });
    expect(await deletes(cloud)).toEqual(['c', 'd', 'e', 'f']);
    write([A], { defaults });
    expect((await refusal(cloud)).detail).toContain('2 of 3 steps');
  });

  test('--target does not get one of its deletes through', async () => {
    const { cloud, write } = await openApplied([A, B, C]);
    write([A]);
    expect(blockIn((await refusal(cloud, 'plan playbook.yaml --target b')).hint)).toBe(
      `\nunprotect:\n  - ${urnOf('b')}`,
    );
    expect(await deletes(cloud, 'plan playbook.yaml --target a')).toEqual([]);
  });
});

describe('a step moves to another project', () => {
  const moved = (step: object) => ({ ...step, project: 'acme-dev' });

  test('one step among many is refused, with the cause, the file and the project in that order', async () => {
    const { cloud, write } = await openApplied([A, B, C]);
    write([A, B, moved(C)]);
    expect((await refusal(cloud, 'plan playbook.yaml --stack prod')).detail).toBe(
      `The variables may be those of another stack. In playbook.yaml, step c moves from project acme-prod to project acme-dev. The plan would delete ${urnOf('c')} of stack prod, so none of it is applied.`,
    );
  });

  test('a run with values and no stack is told of --stack first, and that hint works', async () => {
    const { cloud } = await openApplied([A]);
    const { detail, hint } = await refusal(cloud, 'plan playbook.yaml --set project=acme-dev');
    expect(detail).toMatch(/^--stack may be missing: this run applies the values of --set to stack prod\. .*acme-dev/);
    expect(hint).toMatch(/^For another copy, add --stack/);
    await cloud.applied('--set', 'project=acme-dev', '--stack', 'dev');
    expect((await cloud.plan()).plan.summary).toMatchObject({ create: 0, delete: 0 });
  });

  test('a grant counts, and so does a loop whose keys change with the project', async () => {
    const viewer = grant('viewer', { member: 'user:ann@acme.example' });
    const { cloud, write } = await openApplied([A, B, viewer, LOOP]);
    write([A, B, moved(viewer), LOOP]);
    expect((await refusal(cloud)).detail).toContain('step viewer moves');
    write([A, B, viewer, moved(LOOP)], { workload: { names: ['cy'] } });
    expect((await refusal(cloud)).detail).toContain('step queues moves');
  });

  test("one element of a loop over projects may take another's place", async () => {
    const each = (loop: object) => topic('each', 'projects/{{ item.value }}/topics/{{ item.key }}', { loop });
    const { cloud, write } = await openApplied([A, each({ one: 'acme-prod', two: 'acme-prod' })]);
    write([A, each({ one: 'acme-prod', three: 'acme-dev' })]);
    expect(await deletes(cloud)).toEqual(['two']);
  });
});

describe('a loop becomes empty', () => {
  test('a loop of two is refused, but not its last element, nor a step that is removed or disabled', async () => {
    const { cloud, write } = await openApplied([A, B, LOOP]);
    write([A, B, LOOP], { workload: { names: [] } });
    expect((await refusal(cloud)).detail).toMatch(
      /^A variable .* the loop of step queues had 2 elements, and is now empty/,
    );
    for (const steps of [
      [A, B],
      [A, B, { ...LOOP, enabled: false }],
    ]) {
      write(steps);
      expect(await deletes(cloud)).toEqual(['queue-ann', 'queue-bob']);
    }
    write([A, B, LOOP], { workload: { names: ['ann'] } });
    await cloud.applied();
    write([A, B, LOOP], { workload: { names: [] } });
    expect(await deletes(cloud)).toEqual(['queue-ann']);
  });

  test('an element counts although its resource stays for another stack', async () => {
    const { cloud, write } = await openApplied([A, B, LOOP]);
    cloud.writeText('infra.yaml', 'stack: prod\nexclusive: false\n');
    write([LOOP], { workload: { names: ['ann'] } });
    await cloud.applied('--stack', 'dev');
    write([A, B, LOOP], { workload: { names: [] } });
    expect((await refusal(cloud)).detail).toContain('the loop of step queues had 2 elements');
  });

  test("a module's loop counts its own elements", async () => {
    const { cloud, write } = await openApplied([A, B]);
    const inner = topic('of', '{{ workload.use }}-{{ item }}', { loop: '{{ workload.list }}' });
    const inputs = { use: { type: 'string' }, list: { type: 'array' } };
    cloud.writeText(
      'm.yaml',
      yamlText({ apiVersion: 'infra/v1', metadata: { name: 'module' }, inputs, workflow: [inner] }),
    );
    const uses = (lists: object) => ({
      step: 'uses',
      use: './m.yaml',
      loop: lists,
      with: { use: '{{ item.key }}', list: '{{ item.value }}' },
    });
    write([A, B, uses({ one: ['x'], two: ['x', 'y'] })]);
    await cloud.applied();
    write([A, B, uses({ one: [], two: ['x'] })]);
    expect(await deletes(cloud)).toEqual(['one-x', 'two-y']);
    write([A, B, uses({ one: ['x'], two: [] })]);
    expect((await refusal(cloud)).detail).toContain('uses[two]/of had 2 elements');
  });

  test('an emptied list of people is revoked', async () => {
    const viewers = grant('viewers', { member: 'user:{{ item }}@acme.example' }, { loop: '{{ workload.names }}' });
    const steps = [group('staff'), member('{{ steps.staff.resource.name }}'), viewers];
    const { cloud, write } = await openApplied(steps);
    write(steps, { workload: { names: [] } });
    expect((await cloud.applied()).summary.deleted).toBe(4);
  });
});

describe('a run without a stack brings values, and a step names a new resource', () => {
  const STAGE = 'plan playbook.yaml --set env=stage';

  test('--set and --workload are refused, also the second time', async () => {
    const { cloud } = await openApplied([WEB, A, B]);
    cloud.writeText('stage.yaml', 'env: stage\n');
    const digest = await cloud.digestOf(`${STAGE} --stack prod --no-save`);
    for (const line of [STAGE, `apply playbook.yaml --set env=stage --confirm ${digest}`, STAGE])
      expect((await refusal(cloud, line)).detail).toMatch(/^--stack may be missing.* step web names a new resource/);
    expect((await refusal(cloud, 'plan playbook.yaml --workload stage.yaml')).detail).toContain('values of --workload');
  });

  test('the same change passes with --stack, or as an edit', async () => {
    const { cloud, write } = await openApplied([WEB, A, B]);
    expect(await deletes(cloud, `${STAGE} --stack prod`)).toEqual(['web-prod']);
    write([WEB, A, B], { workload: { env: 'stage' } });
    expect(await deletes(cloud)).toEqual(['web-prod']);
  });

  test('the default stack of infra.yaml is no --stack, and a digest alone keeps what was named', async () => {
    const { cloud } = await openApplied([WEB, A, B]);
    cloud.writeText('infra.yaml', 'stack: prod\nplaybooks: [playbook.yaml]\nstacks: { prod: {} }\n');
    await refusal(cloud, 'plan --set env=stage');
    const digest = await cloud.digestOf('plan --stack prod --set env=stage');
    expect(await cloud.report(`apply --confirm ${digest}`)).toMatchObject({ code: 0, summary: { deleted: 1 } });
  });

  test("a --stack that the playbook's own stack overrules names none, and the hint says so", async () => {
    const { cloud, write } = await openApplied([WEB], { defaults: { stack: 'shop' } });
    cloud.writeText('infra.yaml', '{}\n');
    const { detail, hint } = await refusal(cloud, `${STAGE} --stack stage`);
    expect(detail).toMatch(/^The playbook's own stack overrules stage: this run applies .* to stack shop\./);
    for (const one of [hint, (await refusal(cloud, STAGE)).hint])
      expect(one).toMatch(/^For another copy, remove "stack: shop" from the playbook, and name each copy with --stack/);
    expect(await deletes(cloud, `${STAGE} --stack shop`)).toEqual(['web-prod']);
    write([WEB]);
    await cloud.applied('--set', 'env=stage', '--stack', 'stage');
    expect((await cloud.plan('--stack', 'shop')).plan.summary).toMatchObject({ create: 0, delete: 0 });
  });

  test('a loop that gets only new keys counts, and one that keeps an element does not', async () => {
    const { cloud } = await openApplied([LOOP, A, B]);
    await refusal(cloud, 'plan playbook.yaml --set names=["cy"]');
    expect(await deletes(cloud, 'plan playbook.yaml --set names=["ann","cy"]')).toEqual(['queue-bob']);
  });

  test('a removed step is not renamed', async () => {
    const { cloud, write } = await openApplied([WEB, A, B]);
    write([A, B]);
    expect(await deletes(cloud, STAGE)).toEqual(['web-prod']);
  });

  const user = google('pull', 'pubsub.subscriptions.ensure', {
    name: 'pull',
    topic: 'a',
    deadLetterPolicy: { deadLetterTopic: '{{ steps.web.resource.name }}' },
  });

  test('it passes if something that remains used the old one', async () => {
    const { cloud } = await openApplied([WEB, A, user]);
    expect(await deletes(cloud, STAGE)).toEqual(['web-prod']);
  });

  test('it passes if an earlier apply has moved that user already', async () => {
    const { cloud } = await openApplied([WEB, A, user]);
    await cloud.applied('--set', 'env=stage', '--exclude', urnOf('web-prod'));
    expect(await deletes(cloud, STAGE)).toEqual(['web-prod']);
  });

  test('a grant or a group member counts, unless only its member changes', async () => {
    const viewer = grant('viewer', { member: 'user:{{ workload.who }}@acme.example', role: '{{ workload.role }}' });
    const members = member('{{ steps[workload.group].resource.name }}');
    const workload = { who: 'ann', role: 'roles/viewer', group: 'staff' };
    const { cloud } = await openApplied([group('staff'), group('guests'), viewer, members], { workload });
    expect(await deletes(cloud, 'plan playbook.yaml --set who=bob --set names=["cy"]')).toHaveLength(3);
    expect((await refusal(cloud, 'plan playbook.yaml --set role=roles/browser')).detail).toContain('step viewer');
    expect((await refusal(cloud, 'plan playbook.yaml --set group=guests')).detail).toContain('step members');
  });
});

describe('what lifts it', () => {
  test('--prune does', async () => {
    const { cloud, write } = await openApplied([A, B, C]);
    write([A]);
    expect((await refusal(cloud)).hint).toContain('pass --prune');
    expect((await cloud.applied('--prune')).summary.deleted).toBe(2);
  });

  test('the printed block has one resource of each step, but none that stays, and all of it is needed', async () => {
    const viewer = grant('viewer', { member: 'user:ann@acme.example' });
    const steps = [LOOP, bucket('files'), topic('kept', 'kept', { protect: true }), viewer];
    const { cloud, write } = await openApplied(steps);
    const workload = { project: 'acme-dev' };
    write(steps, { workload, unprotect: [urnOf('queue-bob')] });
    const { hint: forRest } = await refusal(cloud);
    expect(forRest).toMatch(/add this to the list unprotect in playbook\.yaml:\n {2}- \S+roles\/viewer\S+$/);

    write(steps, { workload });
    const { hint } = await refusal(cloud);
    expect(blockIn(hint)).toBe(`\nunprotect:${blockIn(forRest)}\n  - ${urnOf('queue-ann')}`);
    paste(cloud, hint);
    const { code, report } = await cloud.converge();
    expect([code, report.summary.deleted]).toEqual([2, 3]);
    expect(report.steps.filter(({ held }) => held !== null)).toHaveLength(2);
  });

  test('an entry for a resource that stays lifts nothing', async () => {
    const some = { ...LOOP, protect: "{{ item == 'ann' }}" };
    const { cloud, write } = await openApplied([A, B, some]);
    write([A, B, some], { workload: { names: [] }, unprotect: [urnOf('queue-ann')] });
    expect(blockIn((await refusal(cloud)).hint)).toBe(`\n  - ${urnOf('queue-bob')}`);
  });

  test('a plan that deletes none of them is no mix-up', async () => {
    const { cloud, write } = await openApplied([A, bucket('files'), bucket('logs')]);
    write([A]);
    expect(await deletes(cloud)).toEqual([]);
    write([api('pubsub')]);
    for (const flags of ['--no-prune', '--reconcile report'])
      expect((await cloud.report(`plan playbook.yaml ${flags}`)).code).not.toBe(5);
  });

  test.each(['github', 'gitlab'] as const)('on %s, infra ci takes the entries, and not --prune', async (kind) => {
    const { forge, cwd, pull, ci, change } = await openPull(kind);
    const FLAGS = '-- p.yaml --emulator --prune';
    await ci(`plan ${FLAGS}`);
    expect(await ci(`apply ${FLAGS}`, forge.merge(pull))).toMatchObject({ code: 0 });
    change('projects/acme-shop/topics', 'projects/acme-copy/topics');
    const next = forge.open();
    const refused = await ci(`plan ${FLAGS}`, { name: 'pull_request', pull: next });
    expect(refused).toMatchObject(ended(5, 'MIX_UP'));
    expect(refused.output).not.toContain('pass --prune');
    const entry = 'google:pubsub:topics:projects/acme-shop/topics/first';
    expect(next.comments.at(-1)?.body).toContain(`- ${entry}`);
    edit(cwd, 'p.yaml', 'workflow:', `unprotect: [${entry}]\nworkflow:`);
    expect(await ci(`plan ${FLAGS}`, { name: 'pull_request', pull: next })).toMatchObject({ code: 0 });
  });

  test('an ephemeral stack is exempt', async () => {
    const { cloud, write } = await openApplied([api('pubsub')]);
    cloud.writeText('infra.yaml', STACKS.replace('app.yaml', 'playbook.yaml'));
    write([A, B, C]);
    await cloud.applied('--stack', 'pr-7');
    write([A]);
    expect(await deletes(cloud, 'plan --stack pr-7')).toEqual(['b', 'c']);
  });

  test("NoETL's playbooks are exempt", async () => {
    const cloud = await empty();
    cloud.writeText('infra.yaml', 'stack: prod\n');
    const write = (...names: readonly string[]) => {
      const workflow = names.map((name) => ({
        step: name,
        tool: {
          kind: 'provider',
          provider: 'google',
          ...cloud.defaults,
          action: 'google.pubsub.topics.ensure',
          input: { name: `projects/acme-prod/topics/${name}` },
        },
      }));
      const top = {
        apiVersion: 'noetl.io/v2',
        kind: 'Playbook',
        metadata: { name: 'shop' },
        defaults: { prune: true },
      };
      cloud.writeText('playbook.yaml', yamlText({ ...top, workflow }));
    };
    write('a');
    await cloud.applied();
    write('b');
    cloud.writeText(
      'playbook.yaml',
      cloud.readText('playbook.yaml').replace('acme-prod', 'acme-dev').replace('step: b', 'step: a'),
    );
    expect(await deletes(cloud)).toEqual(['a']);
  });

  test('a resume is not judged again', async () => {
    const { cloud, write } = await openApplied([A, B, C, D]);
    write([A, topic('b', 'b2'), topic('c', 'c2'), D]);
    const digest = await cloud.digestOf('plan playbook.yaml --set env=x --prune');
    const body = { error: { code: 400, status: 'FAILED_PRECONDITION', message: 'no' } };
    cloud.emulator.addFault({ method: 'DELETE', times: 2, action: { kind: 'respond', status: 400, body } });
    expect((await cloud.apply(digest, '--set', 'env=x', '--prune')).report.summary).toMatchObject({ failed: 2 });
    await refusal(cloud, 'plan playbook.yaml --set env=x');
    expect(await cloud.apply(digest, '--set', 'env=x')).toMatchObject({ code: 0, report: { summary: { deleted: 2 } } });
  });
});

test('a plan of several stacks is refused whole, and names the stack that does not fit', async () => {
  const { cloud, write } = await openApplied([api('pubsub')]);
  cloud.writeText('infra.yaml', STACKS.replace('app.yaml', 'playbook.yaml'));
  write([api('pubsub'), WEB, topic('own', 'of-{{ infra.stack }}')]);
  await cloud.confirm('apply --all');
  cloud.writeText('envs/prod.yaml', 'project: acme-dev\nenv: other\n');
  expect((await refusal(cloud, 'plan --all')).detail).toMatch(/moves from project acme-prod .* of stack prod,/);
});

test("the library refuses a program's playbook with new names, unless the call has a stack or prune", async () => {
  const cwd = temporaryFolder();
  const infra = await openInstance(fakeHost({ home: cwd, uid: process.getuid?.() ?? 0 }), { cwd, emulator: true });
  const playbooksFor = (env: string) => [
    {
      apiVersion: 'infra/v1',
      metadata: { name: 'shop' },
      defaults: { stack: 'prod', project: 'acme-prod', reconcile: 'enforce', auth: { type: 'gcp_adc' } },
      workflow: [topic('web', `web-${env}`), A, B],
    },
  ];
  await infra.apply({ confirm: (await infra.plan({ playbooks: playbooksFor('prod') })).digest });
  const playbooks = playbooksFor('stage');
  await expect(infra.plan({ playbooks })).rejects.toMatchObject({
    exitCode: 5,
    diagnostics: [{ code: 'MIX_UP', detail: expect.stringContaining("applies a program's playbook to stack prod") }],
  });
  expect((await infra.plan({ playbooks, prune: true })).summary.delete).toBe(1);
  const { digest } = await infra.plan({ playbooks, stack: 'prod' });
  expect((await infra.apply({ confirm: digest })).summary.deleted).toBe(1);
});

describe('on Yandex Cloud', () => {
  const account = (name: string, keys: object = {}) => ['iam.service_account', { name }, keys] as const;
  const ACCOUNTS = { one: account('one'), two: account('two') };
  const EACH = account('of-{{ item }}', { loop: '{{ workload.names }}' });

  async function givenOnYandex(steps: Steps) {
    const cloud = await openYcCloudInside();
    const write = (own: Steps, names = ['ann', 'bob']) => {
      declareServices(cloud, own);
      const playbook = JSON.parse(cloud.readText('playbook.yaml'));
      const defaults = { ...playbook.defaults, settings: { folder_id: '{{ workload.folder }}' } };
      cloud.writeText('playbook.yaml', yamlText({ ...playbook, defaults, workload: { folder: FOLDER, names } }));
    };
    write(steps);
    await cloud.applied();
    return { cloud, write };
  }

  test('a step moves to another folder, and the printed block lets it', async () => {
    const { cloud, write } = await givenOnYandex({ ...ACCOUNTS, net: ['vpc.network', { name: 'net' }] });
    write({ ...ACCOUNTS, net: ['vpc.network', { name: 'net' }, { settings: { folder_id: OTHER_FOLDER } }] });
    const { detail, hint } = await refusal(cloud);
    expect(detail).toContain(`step net moves from folder ${FOLDER} to folder ${OTHER_FOLDER}`);
    paste(cloud, hint);
    expect((await cloud.applied()).summary).toMatchObject({ changed: 1, deleted: 1 });
  });

  test('most steps go, a loop becomes empty, or --set gives it new keys', async () => {
    const { cloud, write } = await givenOnYandex({ ...ACCOUNTS, each: EACH });
    expect((await refusal(cloud, 'plan playbook.yaml --set names=["cy"]')).detail).toContain('names a new resource');
    write({ ...ACCOUNTS, each: EACH }, []);
    expect((await refusal(cloud)).detail).toContain('is now empty');
    write({ each: EACH });
    expect((await refusal(cloud)).detail).toContain('2 of 3 steps');
    write({ one: ACCOUNTS.one, each: EACH }, ['ann']);
    expect(await deletes(cloud)).toHaveLength(2);
  });
});

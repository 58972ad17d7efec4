import { describe, expect, test } from 'vitest';
import { ACCOUNT, ORG, stepAt } from '../../support/cloud/google.ts';
import { enable, folder, google, grant, project } from '../../support/cloud/playbooks.ts';
import { addressesOf, errorsOf, openPlaybook } from '../../support/scenes/language.ts';

const looped = (loop: unknown, name = 'name-{{ iter.index }}') =>
  folder('f', { parent: ORG, display_name: name }, {}, { loop });
const over = (list: unknown, iterator = 'x') => ({ in: list, iterator });

describe('loops', () => {
  const teams = [
    { id: 'web', envs: ['dev', 'prod'] },
    { id: 'idle', envs: [] },
    { id: 'ops', envs: ['dev'] },
  ];
  const nested = looped(
    [over(teams, 'team'), over('{{ iter.team.envs }}')],
    '{{ iter.team.id }}-{{ iter.x }}-{{ iter.index }}',
  );

  test('nest, with one bracket each, and can be referred to', async () => {
    const inside = project(
      'p',
      { project_id: 'acme-web', parent: "{{ steps.f['ops']['dev'].resource.name }}" },
      {},
      { depends_on: 'f[web]' },
    );
    const { plan } = await (await openPlaybook({ steps: [inside, nested] })).plan();
    expect(plan.steps).toHaveLength(4);
    expect(stepAt(plan, 'p').depends_on).toEqual(['f[ops][dev]', 'f[web][dev]', 'f[web][prod]']);
    expect(stepAt(plan, 'f[web][prod]').desired).toMatchObject({ display_name: 'web-prod-1' });
    expect(stepAt(plan, 'f[ops][dev]').desired).toMatchObject({ display_name: 'ops-dev-0' });
  });

  test('name the key that a reference got wrong', async () => {
    const inside = project('p', { project_id: 'acme-web', parent: '{{ steps.f.ops.prod.resource.name }}' });
    expect(await errorsOf({ steps: [nested, inside] })).toContain(`"f[ops]" is a loop without "prod". keys: 'dev'`);
  });

  test.each([
    ['a list of one loop', looped([over(['a'])]), ['f[a]']],
    ['a map', looped(over({ a: 'one', b: 'two' }), '{{ iter.x.key }}-{{ iter.x.value }}'), ['f[a]', 'f[b]']],
    ['pairs', looped(over("{{ {'a': 1, 'b': 2} | items }}")), ['f[0]', 'f[1]']],
    ['equal elements', looped(over(['a', { id: 'b', n: 1 }, 'a', { n: 1, id: 'b' }])), ['f[a]', 'f[b]']],
    ['equal elements without a key', looped(over([{ n: 'one' }, { n: 'one' }]), '{{ iter.x.n }}'), ['f[0]']],
    ['the same, told apart by iter.index', looped(over([{ n: 1 }, { n: 1 }])), ['f[0]', 'f[1]']],
  ])('over %s', async (_, step, expected) => {
    expect(await addressesOf({ steps: [step] })).toEqual(expected);
  });

  test.each([
    [[over(['a']), over(['b'])], 'already has the iterator "x"'],
    [[over(['a'], 'y'), over([{ id: 'b' }, { id: 'b', n: 1 }])], 'differ but have the same key "b"'],
    [[over('{{ iter.y }}'), over(['b'], 'y')], 'TEMPLATE_UNDEFINED'],
    [[], 'must be a mapping'],
  ])('refuse %j', async (loop, expected) => {
    expect(await errorsOf({ steps: [looped(loop)] })).toContain(expected);
  });
});

describe('grants', () => {
  const [A, B, R, S] = ['group:a@acme.example', 'group:b@acme.example', 'roles/browser', 'roles/viewer'] as const;
  const on = (input: object) => ({ steps: [grant('g', { organization: ORG, ...input })] });

  test.each([
    [{ roles: R, members: A }, ['g']],
    [{ role: [R, S, R], member: A }, [`g[${R}]`, `g[${S}]`]],
    [{ role: R, members: [A, B, 'group:A@acme.example'] }, [`g[${A}]`, `g[${B}]`]],
    [{ role: { [A]: R, [B]: [] } }, [`g[${R}][${A}]`]],
    [{ roles: [], member: A }, []],
    [{ members: {} }, []],
  ])('%j', async (input, expected) => {
    expect(await addressesOf(on(input))).toEqual(expected);
  });

  test('have one digest, whichever way round the data is', async () => {
    const cloud = await openPlaybook(on({ roles: [R, S], members: [A, B] }));
    const { plan } = await cloud.plan();
    for (const input of [{ roles: { [B]: [S, R], [A]: [R, S] } }, { members: { [R]: [A, B], [S]: [A, B] } }]) {
      cloud.write(on(input));
      expect((await cloud.plan()).plan.digest).toBe(plan.digest);
    }
    expect((await cloud.apply(plan.digest)).report.summary).toMatchObject({ changed: 4 });
    expect(cloud.writes).toHaveLength(1);
  });

  test('take maps on folders, projects and billing accounts', async () => {
    const roles = { [A]: [R] };
    const billing = google('b', 'cloudbilling.billing_accounts.iam.ensure_binding', {
      billing_account: ACCOUNT,
      roles,
    });
    const steps = [billing, grant('f', { folder: 'folders/1', roles }), grant('p', { project_id: 'acme-web', roles })];
    expect(await addressesOf({ steps })).toEqual(['b', 'f', 'p'].map((name) => `${name}[${R}][${A}]`));
  });

  test.each([
    [{ roles: { [A]: [R] }, member: B }, '"member" can\'t be used beside it'],
    [{ roles: { [R]: [A] } }, 'Write "members" in place of "roles"'],
    [{ members: { [A]: [R] } }, 'Write "roles" in place of "members"'],
    [{ role: R, roles: [S], member: A }, 'INPUT_CONFLICT'],
    [{ roles: [[R]], member: A }, 'flatten'],
    [{ roles: { [A]: null } }, 'null where a name is expected'],
    [{ roles: { 'group:{{ workload.x }}': [R] } }, 'not rendered'],
    [{ roles: [R] }, '"member" is missing'],
  ])('refuse %j', async (input, expected) => {
    expect((await errorsOf(on(input))).split('\n')).toEqual([expect.stringContaining(expected)]);
  });

  test('of a skipped step are still declared, and defaults.prune removes the others', async () => {
    const cloud = await openPlaybook(on({ roles: [R, S], member: A }));
    await cloud.applied();
    const skipped = { ...grant('renamed', { organization: ORG, roles: [R], member: A }), when: false };
    cloud.write({ steps: [skipped], defaults: { prune: true } });
    const deleted = (await cloud.plan()).plan.steps.filter(({ change }) => change === 'delete');
    expect(deleted.map(({ urn }) => urn)).toEqual([`google:iam:binding:${ORG}/${S}/${A}`]);
  });
});

test('services count once, and an empty list gives nothing', async () => {
  const [project_id, dns] = ['acme-web', 'dns.googleapis.com'];
  const steps = [enable('a', { project_id, services: [dns, dns] }), enable('b', { project_id, services: [] })];
  expect(await addressesOf({ steps })).toEqual([`a[${dns}]`]);
  expect(await errorsOf({ steps: [enable('a', { project_id, services: [dns], service: dns })] })).toContain('together');
  expect(await errorsOf({ steps: [enable('a', { project_id, services: dns })] })).toContain('must be a list');
});

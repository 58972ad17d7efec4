import { describe, expect, test } from 'vitest';
import { ORG, stepAt } from '../../support/cloud/google.ts';
import { folder, project } from '../../support/cloud/playbooks.ts';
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

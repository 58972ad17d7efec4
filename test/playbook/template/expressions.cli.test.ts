import { describe, expect, test } from 'vitest';
import { ORG } from '../../support/cloud/google.ts';
import { folder } from '../../support/cloud/playbooks.ts';
import { runInfra } from '../../support/program/cli-host.ts';
import { addressesOf, errorsOf, evaluate, openPlaybook } from '../../support/scenes/language.ts';

test.each<[string, unknown]>([
  ['[1] + workload.none | default([2])', [1, 2]],
  ["(['a', 'B'] + ['A', 'b']) | unique", ['a', 'B']],
  ["['a', 'A'] | unique(case_sensitive=true)", ['a', 'A']],
  [
    "[{'e': 'prod', 'a': {'b': 1}}, {'e': 'dev'}] | selectattr('e', 'equalto', 'prod') | map(attribute='a.b') | list",
    [1],
  ],
  ["[{'a': none}] | map(attribute='a')", [null]],
  ["['' | default('x'), '' | default('x', true)]", ['', 'x']],
  ["[dict([['a', 1]]), dict(a=1), {'a': 1} | items | dict, dict({'a': 0}, a=1)]", Array(4).fill({ a: 1 })],
  ['[1, none, [2, [3, none]]] | flatten', [1, 2, 3]],
  ['[1, [2, none, [3]]] | flatten(levels=1)', [1, 2, [3]]],
  ["['b', 'a', 'b'] | union(['A', 'a'])", ['b', 'a', 'A']],
  ['{{ steps.shared.resource.name }}', '(known after apply: shared.resource.name)'],
])('%s', async (expression, expected) => {
  const cloud = await openPlaybook({});
  expect(await evaluate(cloud, expression)).toEqual(expected);
  expect(cloud.requests).toEqual([]);
});

describe('the console', () => {
  test('answers each line of stdin, also after an error', async () => {
    const { folder: cwd } = await openPlaybook({ workload: { a: [1] } });
    const input = "workload.a\r\n\nlipsum(3)\n[1] + 'a'\ndict([1])\n{{ workload.a | length }}";
    const ended = await runInfra(['console', 'playbook.yaml'], { cwd, input });
    expect(ended).toMatchObject({ code: 3, stdout: '[1]\n1\n' });
    expect(ended.stderr).toMatch(/Calls are not accepted.*a list and a string.*dict needs pairs/s);
  });

  test("hides a step's token", async () => {
    const defaults = { auth: { type: 'bearer', token: '{{ workload.t }}' } };
    const cloud = await openPlaybook({ workload: { t: 'a-long-token' }, defaults });
    expect(JSON.stringify(await evaluate(cloud, 'workload'))).not.toContain('a-long-token');
  });
});

describe('workload templates', () => {
  const steps = [folder('f', { parent: ORG, display_name: '{{ workload.a }}' })];

  test('work in any order, keep their type, and see --set and --workload', async () => {
    const workload = {
      all: '{{ workload.m.list + [workload.n] }}',
      m: { list: ['x-{{ workload.m.org }}'], org: 1 },
      n: 2,
    };
    const cloud = await openPlaybook({ workload, files: { 'w.yaml': 'n: 3' } });
    expect(await evaluate(cloud, 'workload.all')).toEqual(['x-1', 2]);
    expect(await evaluate(cloud, 'workload.all', '--set', 'm.org=7', '--workload', 'w.yaml')).toEqual(['x-7', 3]);
  });

  test('are evaluated only where they are used', async () => {
    const workload = { other: '{{ keychain.x | b64 }}', list: [{ title: 'web', unused: '{{ workload.missing }}' }] };
    const step = folder(
      'f',
      { parent: ORG, display_name: '{{ iter.x.title }}' },
      {},
      { loop: { in: '{{ workload.list }}', iterator: 'x' } },
    );
    expect(await addressesOf({ workload, steps: [step] })).toEqual(['f[0]']);
  });

  const chain = (length: number, next: (name: string) => string) =>
    Object.fromEntries(
      Array.from({ length }, (_, n) => [
        n === 0 ? 'a' : `a${n}`,
        n === length - 1 ? 'end' : next(`workload.a${n + 1}`),
      ]),
    );

  test.each([
    ['workload.a -> workload.b -> workload.a', { a: '{{ workload.b }}', b: '{{ workload.a }}' }],
    ['workload.a -> workload.a', { a: '{{ workload }}' }],
    ['playbook.yaml:6:6 TEMPLATE_UNDEFINED workload has no "b"', { a: '{{ workload.b }}' }],
    ['only workload, data and env', { a: '{{ steps.f.urn }}' }],
    ['in a chain', chain(300, (name) => `{{ ${name} }}`)],
    ['TEMPLATE_LIMIT', chain(60, (name) => `{{ [${name}, ${name}] }}`)],
  ])('report %s', async (expected, workload) => {
    expect(await errorsOf({ workload, steps })).toContain(expected);
  });

  test.each([
    ['--set', 'a="{{ workload.b }}"'],
    ['--workload', 'w.yaml'],
  ])('are not rendered from %s', async (...flags) => {
    const parts = { workload: { b: 'web' }, steps, files: { 'w.yaml': 'a: "{{ workload.b }}"' } };
    expect(await errorsOf(parts, ...flags)).toContain('workload.a is itself a template');
  });
});

test('a hidden environment variable says how to expose it', async () => {
  expect(await errorsOf({ steps: [folder('f', { parent: ORG, display_name: '{{ env.TEAM }}' })] })).toContain(
    'expose_env',
  );
});

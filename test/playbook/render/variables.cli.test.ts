import { describe, expect, test } from 'vitest';
import { ORG } from '../../support/cloud/google.ts';
import { folder } from '../../support/cloud/playbooks.ts';
import { addressesOf, errorsOf, evaluate, openPlaybook } from '../../support/scenes/language.ts';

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

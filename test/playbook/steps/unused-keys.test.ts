import { expect, it } from 'vitest';
import { detailText } from '../../../src/core/diagnostics.ts';
import { load, playbook } from '../support.ts';

function looped(list: string, read: string, step = 'p'): string {
  const tool = `{ kind: provider, action: google.cloudresourcemanager.projects.ensure, input: { note: "{{ ${read} }}" } }`;
  return `  - step: ${step}\n    loop: { in: ${list}, iterator: x }\n    tool: ${tool}\n`;
}

async function unusedKeys(workflow: string, workload = '{}'): Promise<readonly string[]> {
  const { diagnostics } = await load(playbook(workflow, workload));
  return diagnostics.map(
    (one) => (one.code === 'UNUSED_KEY' && /the key "(\w+)"/.exec(detailText(one))?.[1]) || detailText(one),
  );
}

it.each([
  ['[{ name: a, size: 1, zone: b }]', 'iter.x.size', ['zone']],
  ['[{ id: a, name: b }]', 'iter.index', ['name']],
  ['{ ssh: { port: 22, sources: [a] } }', 'iter.x.value.port', ['sources']],
  ['[{ name: a, db: { tier: b, size: 1 } }]', "iter.x['db'].tier", ['size']],
  ['[{ name: a, size: 1 }]', 'iter.x', []],
  ['{ ssh: { port: 22 } }', 'iter.x.value | length', []],
  ['[{ name: size, size: 1 }]', 'iter.x[iter.x.name]', []],
  ['[{ name: a, size: 1 }]', '0 if true else iter.x.size', []],
  ['[{ $when: true, $value: { name: a } }]', 'iter.x.name', []],
  ['[{ $when: true, $value: { name: a, size: 1 } }]', 'iter.x.name', ['size']],
])('in %s, which is read by %s, %j has no effect', async (list, read, keys) => {
  expect(await unusedKeys(looped(list, read))).toEqual(keys);
});

it('counts the reads of a condition without braces', async () => {
  const step = looped('[{ name: a, wanted: true, size: 1 }]', 'iter.x.name');
  const conditional = step.replace('"{{ iter.x.name }}"', '[{ $when: iter.x.wanted, $value: a }]');
  expect(await unusedKeys(conditional)).toEqual(['size']);
});

it('counts the reads of all steps that share an entry', async () => {
  const first = looped('&all [{ name: a, size: 1, zone: b, tier: c }]', 'iter.x.size');
  expect(await unusedKeys(first + looped('*all', 'iter.x.zone', 'q'))).toEqual(['tier']);
});

it("leaves a workload's entries alone, which anything may read", async () => {
  const steps = looped('*all', 'iter.x.name') + looped('"{{ workload.all }}"', 'iter.x.name', 'q');
  expect(await unusedKeys(steps, '{ all: &all [{ name: a, size: 1 }] }')).toEqual([]);
});

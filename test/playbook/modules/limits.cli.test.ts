import { expect, it } from 'vitest';
import { errorsIn } from '../../support/scenes/language.ts';
import { openCaller, topic, use, writeModule } from './support/modules.ts';

it('refuses a value that grows from module to module', async () => {
  const thousand = '{{ range(1000) }}';
  const grown = { id: 'one', list: Array(1001).fill('{{ workload.list }}') };
  const module = { inputs: undefined, outputs: undefined, workflow: [use('inner', grown, { use: './inner.yaml' })] };
  const cloud = await openCaller([use('one', { list: thousand })], {}, module);
  writeModule(cloud, { workload: { list: [] }, workflow: [topic('topic', '{{ workload.id }}')] }, 'inner.yaml');
  expect(await errorsIn(cloud)).toMatch(/^queue\.yaml:.* TEMPLATE_LIMIT .* more than 1000000 values.*$/);
});

it('gives one error for too many steps in modules', async () => {
  const idle = Array.from({ length: 1000 }, (_, index) => ({ step: `idle${index}` }));
  const loop = { in: '{{ range(251) }}', iterator: 'n' };
  const module = { workflow: [topic('topic', 'same'), ...idle] };
  const cloud = await openCaller(
    [use('one'), use('duplicate'), use('many', undefined, { loop }), use('later')],
    {},
    module,
  );
  const lines = (await errorsIn(cloud)).split('\n');
  expect(lines.filter((line) => !line.includes('STEP_SKIPPED'))).toEqual([expect.stringContaining('YAML_LIMIT')]);
});

it('does not charge other templates for the work that one was refused', async () => {
  const cloud = await openCaller([topic('one', '{{ range(1000000000) | length }}'), use('two')]);
  expect(await errorsIn(cloud)).toMatch(/^.* An expression takes more than .*$/);
});

import { describe, expect, test } from 'vitest';
import { yamlText } from '../../support/cloud/playbooks.ts';
import { NEEDS, openNeeds, topicNamed, writeBase } from '../../support/scenes/needs.ts';
import { labelled, nameOf, rowsOf, SHARED, sources, TOPICS, user } from '../../support/scenes/result-sources.ts';

const looping = (step: string, list: string, expression: string) =>
  topicNamed(step, `${step}-{{ iter.index }}`, labelled(expression), {
    loop: { in: `{{ ${list} }}`, iterator: 'one' },
  });

const OUTPUTS = {
  topic: nameOf('red'),
  map: { a: nameOf('red'), b: nameOf('blue'), plain: 'text' },
  list: [
    { key: 'a', topic: nameOf('red') },
    { key: 'b', topic: nameOf('blue') },
  ],
};

describe.each([
  ['stack by stack', ['--stack base', '--stack middle', '--stack app']],
  ['at once', ['--all']],
  ['at once, with known outputs', ['--stack base', '--all']],
])('applied %s', (_, selections) => {
  test('a fact names the resources behind the outputs that its step takes', async () => {
    const stacks = await openNeeds();
    const middle = '  middle: { playbooks: [middle.yaml], needs: [base] }\n';
    stacks.cloud.writeText('infra.yaml', NEEDS.replace('shared: base', 'shared: base, middle: middle') + middle);
    writeBase(stacks, OUTPUTS, TOPICS);
    stacks.writeWorkflow([{ step: 'end' }], { outputs: { map: '{{ needs.base.outputs.map }}' } }, 'middle.yaml');
    const module = {
      apiVersion: 'infra/v1',
      metadata: { name: 'module' },
      inputs: { topics: { type: 'object' } },
      workflow: [user('inner', 'workload.topics.b'), user('idle', "'text'")],
      outputs: { topics: '{{ workload.topics }}' },
    };
    stacks.cloud.writeText('module.yaml', yamlText(module));
    const steps = [
      user('whole', `${SHARED}.topic`),
      user('key', `${SHARED}.map.b`),
      user('plain', `${SHARED}.map.plain`),
      user('last', `${SHARED}.list[-1].topic`),
      user('filtered', `(${SHARED}.list | last).topic`),
      user('guarded', `${SHARED}.map.plain if needs.shared is defined else 'none'`),
      user('variable', 'workload.map.a'),
      topicNamed('first', 'first', { labels: '{{ workload.labels }}' }),
      topicNamed('second', 'second', { labels: '{{ workload.labels }}' }),
      looping('entries', `${SHARED}.map`, 'iter.one.value'),
      looping('items', `${SHARED}.list`, 'iter.one.topic'),
      { step: 'module', use: './module.yaml', with: { topics: `{{ ${SHARED}.map }}` } },
      user('returned', 'steps.module.outputs.topics.a'),
      user('passed', 'needs.middle.outputs.map.b'),
    ];
    stacks.writeWorkflow(steps, { workload: { map: `{{ ${SHARED}.map }}`, ...labelled(`${SHARED}.map.b`) } });
    for (const selection of selections) await stacks.confirmFlat(`apply ${selection}`);
    expect(sources(stacks)).toEqual({
      whole: 'red',
      key: 'blue',
      plain: '',
      last: 'blue red',
      filtered: 'blue red',
      guarded: '',
      variable: 'red',
      first: 'blue',
      second: 'blue',
      'entries[a]': 'red',
      'entries[b]': 'blue',
      'entries[plain]': '',
      'items[a]': 'red',
      'items[b]': 'blue',
      'module/inner': 'blue',
      'module/idle': '',
      returned: 'red',
      passed: 'blue',
    });
    const { length } = rowsOf(stacks);
    for (const selection of ['--all', '--stack middle', '--stack app']) await stacks.confirmFlat(`apply ${selection}`);
    expect(rowsOf(stacks).slice(length)).toEqual([]);
  });
});

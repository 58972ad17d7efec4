import { expect, test } from 'vitest';
import { joinStacks } from '../../../src/core/steps/join-stacks.ts';
import { combinePlaybooks, type Playbook } from '../../../src/core/steps/step.ts';
import { outputNamed, playbookNamed, stepAt } from '../support/playbooks.ts';

const NET = { stack: 'net', playbook: playbookNamed('network', ['net:vpc'], { outputs: [outputNamed('id')] }) };
const APP = {
  stack: 'app',
  playbook: combinePlaybooks(playbookNamed('data', ['app:db']), [playbookNamed('web', ['app:run'], { prune: true })]),
};

const placesOf = ({ steps }: Playbook) => steps.map((step) => [step.index, step.stack, step.playbook]);

test('steps are numbered through in the order of the stacks, and each names its stack and playbook', () => {
  const joined = joinStacks([NET, APP]);
  expect(placesOf(joined)).toEqual([
    [0, 'net', 'network'],
    [1, 'app', 'data'],
    [2, 'app', 'web'],
  ]);
  expect(joined).toMatchObject({ name: 'network', selectedStacks: new Set(['net', 'app']) });
});

test('each playbook stays a part with its own steps, and an output starts with its stack', () => {
  const { parts = [], outputs = [] } = joinStacks([NET, APP]);
  expect(parts.map(({ selectedStack, steps }) => [selectedStack, ...steps.map(({ address }) => address)])).toEqual([
    ['net', 'net:vpc'],
    ['app', 'app:db'],
    ['app', 'app:run'],
  ]);
  expect(outputs.map(({ name }) => name)).toEqual(['net:id']);
});

test('the whole prunes if any part does', () => {
  expect([joinStacks([NET]).prune, joinStacks([NET, APP]).prune]).toEqual([false, true]);
});

test('the defaults, and the steps that a skipped step would declare, are of the stack too', () => {
  const steps = [stepAt('skipped', { declares: [stepAt('topic')] })];
  const joined = joinStacks([{ stack: 'dev', playbook: playbookNamed('web', [], { steps, defaults: [stepAt('')] }) }]);
  const inStack = [{ stack: 'dev', selectedStack: 'dev', playbook: 'web' }];
  expect(joined).toMatchObject({ defaults: inStack, steps: [{ declares: inStack }] });
});

test('a stack that is joined again keeps its steps, unless its place or its name differs', () => {
  expect(joinStacks([NET]).steps[0]).toBe(joinStacks([NET, APP]).steps[0]);
  expect(placesOf(joinStacks([APP, NET])).at(-1)).toEqual([2, 'net', 'network']);
  expect(placesOf(joinStacks([APP, { ...NET, stack: 'other' }])).at(-1)).toEqual([2, 'other', 'network']);
});

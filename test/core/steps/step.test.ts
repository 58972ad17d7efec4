import { expect, test } from 'vitest';
import {
  addressInStack,
  combinePlaybooks,
  isOfSamePlaybook,
  isPartOf,
  localAddress,
  playbooksIn,
} from '../../../src/core/steps/step.ts';
import { outputNamed, playbookNamed, stepAt } from '../support/playbooks.ts';

const WEB = playbookNamed('web', ['service'], { outputs: [outputNamed('id'), outputNamed('url')] });
const DATA = playbookNamed('data', ['db', 'bucket'], { outputs: [outputNamed('id')], prune: true });

test("combined steps are ordered by their playbooks' names, whatever the order of the files", () => {
  const { steps } = combinePlaybooks(WEB, [DATA]);
  expect(steps.map((step) => `${step.index} ${step.playbook} ${step.address}`)).toEqual([
    '0 data db',
    '1 data bucket',
    '2 web service',
  ]);
  expect(combinePlaybooks(DATA, [WEB]).steps).toEqual(steps);
});

test('a combined playbook has the name of the first part, and prunes if any part does', () => {
  const both = combinePlaybooks(WEB, [DATA]);
  expect(both).toMatchObject({ name: 'web', prune: true });
  expect(playbooksIn(both)).toEqual([WEB, DATA]);
  expect(playbooksIn(combinePlaybooks(WEB, []))).toEqual([WEB]);
});

test("only an output whose name two playbooks have gets its playbook's name", () => {
  expect(combinePlaybooks(WEB, [DATA]).outputs?.map(({ name }) => name)).toEqual(['data/id', 'web/id', 'url']);
});

test('playbooks of one name in two stacks are different playbooks', () => {
  const step = (playbook: string, selectedStack: string) => stepAt('a', { playbook, selectedStack });
  const steps = [step('web', 'dev'), step('web', 'prod'), step('data', 'dev')];
  expect(steps.map((one) => isPartOf({ ...WEB, selectedStack: 'dev' }, one))).toEqual([true, false, false]);
  expect(steps.map((one) => isOfSamePlaybook(step('web', 'dev'), one))).toEqual([true, false, false]);
  expect(isPartOf(WEB, stepAt('a'))).toBe(true);
});

test("a fact's address has neither stack nor playbook, and an intent's has no stack", () => {
  const step = stepAt('dev:web/service', { prefix: 'dev:web/', selectedStack: 'dev' });
  expect([localAddress(step), addressInStack(step)]).toEqual(['service', 'web/service']);
});

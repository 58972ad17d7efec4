import { expect, test } from 'vitest';
import { DEFAULT_OPTIONS } from '../../../src/plan/engine-ports.ts';
import { withoutLaterEnvironments } from '../../../src/plan/prepare/environment-order.ts';
import { linkSteps } from '../../../src/plan/prepare/link-steps.ts';
import { House } from '../../support/in-memory/house.ts';
import { box, grant, playbookOf, type StepMaker } from '../../support/in-memory/playbooks.ts';

const [DEV, PROD] = [{ stack: 'dev' }, { stack: 'prod' }];
const LATER = box('later', {}, PROD);

/** The dependencies that the step `it` keeps of those that its provider has `inferred`. Dev comes before prod. */
function keptOf(inferred: readonly string[], ...steps: readonly StepMaker[]) {
  const request = { catalogues: new House().ports().catalogues, options: DEFAULT_OPTIONS, verb: 'plan' } as const;
  const items = new Map(linkSteps(request, playbookOf(steps).steps).items);
  items.set('it', { ...(items.get('it') ?? expect.unreachable()), dependsOn: inferred });
  return withoutLaterEnvironments(items, (stack) => (stack === 'prod' ? ['dev'] : [])).get('it')?.dependsOn;
}

test('an inferred dependency on a later environment is dropped, and one on an earlier environment stays', () => {
  expect(keptOf(['later'], LATER, box('it', {}, DEV))).toEqual([]);
  expect(keptOf(['earlier'], box('earlier', {}, DEV), box('it', {}, PROD))).toEqual(['earlier']);
});

test("the stack's own step for the same resource takes its place", () => {
  expect(keptOf(['later'], LATER, box('own', { name: 'later' }, DEV), box('it', {}, DEV))).toEqual(['own']);
});

test.each([
  ['the step states', box('it', {}, { ...DEV, dependsOn: ['later'] })],
  ["the resource can't exist without", grant('it', { box: 'later' }, DEV)],
])('a dependency that %s stays', (_, step) => {
  expect(keptOf(['later'], LATER, step)).toEqual(['later']);
});

import { expect, test } from 'vitest';
import { unknownOf } from '../../../src/core/values/value.ts';
import type { LinkProblem } from '../../../src/providers/kit/inputs.ts';
import { withCommonLabels } from '../../../src/providers/kit/labels.ts';

const PATH = ['settings', 'userLabels'];
const labels = { team: 'shop', stage: 'live' };

test.each([
  [{}, { settings: { userLabels: labels } }],
  [{ settings: { userLabels: { team: 'web' } } }, { settings: { userLabels: { team: 'web', stage: 'live' } } }],
  [{ settings: { userLabels: null } }, { settings: { userLabels: null } }],
])('with the common labels, %j is %j', (input, completed) => {
  expect(withCommonLabels(input, PATH, { labels }, [])).toEqual(completed);
});

test("they can't be added to a value that waits for a result as a whole", () => {
  const problems: LinkProblem[] = [];
  withCommonLabels({ settings: unknownOf([{ address: 'db', path: 'resource.settings' }]) }, PATH, { labels }, problems);
  expect(problems).toMatchObject([{ code: 'STATIC_REQUIRED', path: ['settings'] }]);
});

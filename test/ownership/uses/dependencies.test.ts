import { expect, test } from 'vitest';
import { foldFacts } from '../../../src/core/log/fold.ts';
import { dependenciesOfOwned } from '../../../src/ownership/uses/dependencies.ts';
import { boxFact, House } from '../../support/in-memory/house.ts';
import { boxUrn } from '../../support/in-memory/playbooks.ts';

test('a resource depends on its container and on the owned resources that its fact records, but not on itself', () => {
  const model = foldFacts([
    boxFact('top'),
    boxFact('inner', { desired: { name: 'inner', parent: 'top' } }),
    boxFact('user', { depends_on: ['inner', 'user', 'gone'].map(boxUrn) }),
  ]);
  expect(Object.fromEntries(dependenciesOfOwned(new House().ports().catalogues, model))).toEqual({
    [boxUrn('top')]: [],
    [boxUrn('inner')]: [boxUrn('top')],
    [boxUrn('user')]: [boxUrn('inner')],
  });
});

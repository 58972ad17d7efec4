import { expect, it } from 'vitest';
import { kindsOf } from '../../support/dangers.ts';
import { describeEdits, swapped } from '../support/verdicts.ts';

describeEdits('orgpolicy.customConstraints', [
  ['condition', 'a == 1', 'a == 1\n', 'same'],
  swapped('methodTypes', 'CREATE', 'UPDATE', 'same'),
  ['resourceTypes', ['a.googleapis.com/A'], ['a.googleapis.com/B'], 'fixed'],
]);

it.each([
  ['DENY', 'a == 1', 'a == 1 && b == 2', true],
  ['DENY', 'a == 1 && b == 2', 'a == 1', false],
  ['ALLOW', 'a == 1', 'a == 1 && b == 2', false],
  ['ALLOW', 'a == 1 && b == 2', 'a == 1', true],
])(
  'a constraint that says %s and goes from "%s" to "%s" may refuse less: %s',
  (actionType, before, after, isLooser) => {
    const kinds = kindsOf(
      'orgpolicy.customConstraints',
      { actionType, condition: before },
      { actionType, condition: after },
    );
    expect(kinds).toEqual(isLooser ? ['protection-off'] : []);
  },
);

import { test } from 'vitest';
import { expectRefused, type Refusal } from '../support/gateway.ts';
import { network } from '../support/steps.ts';

const REFUSED: readonly Refusal[] = [
  ['no stack', network({}, { stack: null }), 'MISSING_KEY', 'stack'],
  ['a stack that is not a valid label', network({}, { stack: 'Prod!' }), 'INVALID_VALUE', 'label'],
  ['no identity', network({}, { identity: null }), 'MISSING_KEY', 'identity'],
  [
    'a project that is not a valid label',
    network({}, { identity: { project: 'Acme Inc', owner: 'x' } }),
    'INVALID_VALUE',
    'label',
  ],
  [
    'an owner of 64 characters',
    network({}, { identity: { project: 'a', owner: 'x'.repeat(64) } }),
    'INVALID_VALUE',
    'label',
  ],
  ['a logical id that starts with a digit', network({}, { logicalId: '1net' }), 'INVALID_VALUE', 'logical_id'],
  ['a resource id that would be a flag', network({}, { resourceId: '--all' }), 'INVALID_VALUE', 'resource_id'],
];

test.each(REFUSED)('%s is refused', (_what, step, code, word) => {
  expectRefused(step, code, word);
});

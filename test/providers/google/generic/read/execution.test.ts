import { expect, test } from 'vitest';
import { unknownOf, type ValueObject } from '../../../../../src/core/values/value.ts';
import { readExecution } from '../../../../../src/providers/google/generic/read/execution.ts';
import type { Reads } from '../../../../../src/providers/google/read-kit/cached-reads.ts';
import { ok, refusal, scripted } from '../../support/scripted.ts';
import { resourceOfKind } from '../support/kinds.ts';

const name = 'projects/acme-logs/locations/us-east1/jobs/migrate';
const executionOf = (fields: ValueObject, reads: Reads) =>
  readExecution(resourceOfKind('run.jobs', { name, ...fields }), { name, body: {} }, reads);

test.each([
  [true, 'in_progress', ok({ runningCount: 1 })],
  [false, 'unknown', refusal(404)],
])('the execution that the token names is read (exists: %s)', async (exists, kind, answer) => {
  const { reads, calls } = scripted([answer]);
  expect(await executionOf({ runExecutionToken: 'v2' }, reads)).toMatchObject({
    token: 'v2',
    exists,
    readiness: { kind },
  });
  expect(calls).toMatchObject([{ path: `v2/${name}/executions/migrate-v2` }]);
});

test.each<[string, ValueObject]>([
  ['missing', {}],
  ['empty', { runExecutionToken: '' }],
  ['unknown', { runExecutionToken: unknownOf([{ address: 'x', path: 'resource.name' }]) }],
])('a token that is %s names no execution', async (_, fields) => {
  expect(await executionOf(fields, scripted([]).reads)).toBeNull();
});

import { expect, it } from 'vitest';
import { type JsonObject, unknownOf, type ValueObject } from '../../../../../src/core/values/value.ts';
import { getRequest } from '../../../../../src/providers/google/generic/model/requests.ts';
import type { Reads } from '../../../../../src/providers/google/read-kit/cached-reads.ts';
import { readExecution } from '../../../../../src/providers/google/services/run/executions.ts';
import { resourceOfKind } from '../../generic/support/kinds.ts';
import { applied, merging } from '../../support/merging.ts';
import { ok, refusal, scripted } from '../../support/scripted.ts';

const token = (startExecutionToken: string) => ({ startExecutionToken });
const RAN = { executionCount: 2 };

it.each<[string, JsonObject, JsonObject | null, boolean]>([
  ['Google has forgotten it', RAN, token('one'), false],
  ['somebody has sent another since', token('theirs'), token('one'), false],
  ['it is edited', RAN, token('zero'), true],
  ['it is added', RAN, {}, true],
  ['there is no fact, and the job has run', RAN, null, false],
  ['there is no fact, and the job has never run', {}, null, true],
  ['there is no fact, and the job has another', { ...RAN, ...token('zero') }, null, true],
])("sends a job's token where %s: %j %j %s", async (_, live, fact, isSent) => {
  const labels = { team: 'shop' };
  const { sent } = await merging('run.jobs', { ...token('one'), labels }, live, fact === null ? {} : applied(fact));
  expect(sent).toMatchObject([{ body: { labels } }]);
  expect(JSON.stringify(sent).includes('"one"')).toBe(isSent);
});

const name = 'projects/acme-logs/locations/us-east1/jobs/migrate';

function executionOf(fields: ValueObject, reads: Reads) {
  const job = resourceOfKind('run.jobs', { name, ...fields });
  return readExecution(job, { name, body: {} }, (execution) => reads.get(getRequest(job, execution)));
}

it.each([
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

it.each<[string, ValueObject]>([
  ['missing', {}],
  ['empty', { runExecutionToken: '' }],
  ['unknown', { runExecutionToken: unknownOf([{ address: 'x', path: 'resource.name' }]) }],
])('a token that is %s names no execution', async (_, fields) => {
  expect(await executionOf(fields, scripted([]).reads)).toBeNull();
});

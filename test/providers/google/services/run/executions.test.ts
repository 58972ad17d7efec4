import { expect, it } from 'vitest';
import type { JsonObject } from '../../../../../src/core/values/value.ts';
import { applied, merging } from '../../support/merging.ts';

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

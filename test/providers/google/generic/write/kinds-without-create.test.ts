import { expect, test } from 'vitest';
import { createGoogleProvider } from '../../../../../src/providers/google/provider/provider.ts';
import { ABSENT } from '../../../../../src/providers/google/read-kit/observations.ts';
import { hurriedTiming, justMade, operationOf } from '../../support/cloud.ts';
import { ok, refusal, scripted } from '../../support/scripted.ts';
import { declared, stepOf } from '../../support/steps.ts';
import { sleptSecs } from '../../support/waiting.ts';

const AGENT = 'projects/acme-logs/locations/global/agents/shop';
const name = `${AGENT}/generativeSettings`;
const newParent = justMade(['dialogflow.agents', { name: AGENT }, AGENT]);

test.each([
  ['appears late in a new parent', newParent, 3, { kind: 'noop', cameWithContainer: true }, expect.any(Number)],
  ['never appears in a new parent', newParent, Infinity, { kind: 'failed', why: { code: 'NOT_FOUND' } }, 420],
  ['is missing from an old parent', {}, Infinity, { kind: 'failed', why: { code: 'NOT_FOUND' } }, 0],
])('a resource without a create or a declared field that %s', async (_, recent, misses, result, seconds) => {
  const { client, calls } = scripted(() => (calls.length > misses ? ok({ name }) : refusal(404)));
  const { timing, sleeps } = hurriedTiming();
  const declaration = declared(stepOf('it', 'dialogflow.agents.generativeSettings.ensure', { name }));
  const operation = operationOf(declaration, declaration.desired, ABSENT, 'create', recent);
  const hooks = { signal: new AbortController().signal, onOperation() {} };
  expect(await createGoogleProvider(client, { timing }).write([operation], hooks)).toMatchObject([result]);
  expect(sleptSecs({ sleeps })).toEqual(seconds);
  expect(calls.filter(({ method }) => method !== 'GET')).toEqual([]);
});

import { expect, test } from 'vitest';
import { detailText } from '../../../src/core/diagnostics.ts';
import { createGoogleProvider } from '../../../src/providers/google/provider/provider.ts';
import { ABSENT } from '../../../src/providers/google/read-kit/observations.ts';
import type { ApiResult } from '../../../src/providers/google/transport/client.ts';
import { hurriedTiming, justMade, operationOf, targetOf } from '../google/support/cloud.ts';
import { ok, refusal, scripted, TOPIC } from '../google/support/scripted.ts';
import { declared, stepOf } from '../google/support/steps.ts';

const ACCOUNT = 'worker@acme-logs.iam.gserviceaccount.com';
const newAccount = justMade(['iam.serviceAccounts', { name: `projects/acme-logs/serviceAccounts/${ACCOUNT}` }]);
const newProject = justMade(['project', { project_id: 'acme-logs' }, 'projects/77']);

const topic = stepOf('it', 'pubsub.topics.ensure', { name: TOPIC });
const api = stepOf('it', 'serviceusage.services.enable', { project_id: 'acme-logs', service: 'run.googleapis.com' });
const grant = stepOf('it', 'iam.bindings.ensure', {
  resource: 'projects/acme-logs',
  role: 'roles/logging.logWriter',
  member: `serviceAccount:${ACCOUNT}`,
});

const DENIED = refusal(403, 'The caller does not have permission');

/** A Google that refuses each write. The run is interrupted during the first pause, if at all. */
function refusing(answer: ApiResult, isInterrupted: boolean, reads: ApiResult) {
  const stop = new AbortController();
  const { timing } = hurriedTiming();
  const sleep = (ms: number) => {
    if (isInterrupted) stop.abort();
    return timing.sleep(ms);
  };
  const { client } = scripted(({ repeatability }) => (repeatability === 'read' ? reads : answer));
  const hooks = { signal: new AbortController().signal, stop: stop.signal, onOperation() {} };
  return { provider: createGoogleProvider(client, { timing: { ...timing, sleep } }), hooks, stop };
}

test.each([
  ['a grant for a new account', grant, newAccount, refusal(400, `Service account ${ACCOUNT} does not exist.`)],
  ['a create in a new project', topic, newProject, DENIED],
  ['an API in a new project', api, newProject, DENIED],
  ["an API after Google's internal error", api, {}, refusal(400, 'An internal error has occurred: 160009')],
  ['a create under a busy parent', topic, {}, refusal(409, 'Another operation is in progress.')],
])('%s is interrupted, and not blamed on the playbook', async (_, step, recent, answer) => {
  const declaration = declared(step);
  const whyOf = async (isInterrupted: boolean) => {
    const { provider, hooks } = refusing(answer, isInterrupted, step === topic ? refusal(404) : ok({ etag: 'BwX=' }));
    const operation = operationOf(declaration, declaration.desired, ABSENT, 'create', recent);
    const [result] = await provider.write([operation], hooks);
    if (result?.kind !== 'failed') throw new Error(JSON.stringify(result));
    return result.why;
  };
  const [interrupted, undisturbed] = [await whyOf(true), await whyOf(false)];
  expect(interrupted).toMatchObject({ code: 'INTERRUPTED', hint: null });
  expect(detailText(interrupted)).toContain(detailText(answer.failure.diagnostic));
  expect(undisturbed.code).not.toBe('INTERRUPTED');
});

test('a refusal that no wait would have mended stays as it is in an interrupted run', async () => {
  const declaration = declared(topic);
  const { provider, hooks, stop } = refusing(DENIED, true, refusal(404));
  stop.abort();
  const [result] = await provider.write([operationOf(declaration, declaration.desired, ABSENT, 'create')], hooks);
  expect(result).toMatchObject({ kind: 'failed', why: { code: DENIED.failure.diagnostic.code } });
});

test('a read that waits for access is interrupted too', async () => {
  const declaration = declared(topic);
  const { provider, hooks } = refusing(DENIED, true, DENIED);
  const step = { declaration, desired: declaration.desired, timeoutMs: null, ...newProject };
  const seen = await provider.openRetryingSession?.(step, hooks).observe(targetOf(declaration));
  expect(seen).toMatchObject({ kind: 'unreadable', why: { code: 'INTERRUPTED' } });
});

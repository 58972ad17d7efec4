import { expect, test } from 'vitest';
import { openAny, P, status } from '../support.ts';

const REGION = `v2/${P}/locations/europe-west1`;

test("a function's Cloud Run service comes and goes with it", async () => {
  const api = await openAny();
  const [functions, run] = [api('cloudfunctions', REGION), api('run', REGION)];
  const { response } = await functions('POST functions?functionId=On_Upload', {});
  expect(await run('GET services/on-upload')).toMatchObject({
    uri: response.serviceConfig.uri,
    labels: { 'goog-managed-by': 'cloudfunctions' },
  });
  await functions('DELETE functions/On_Upload');
  expect(await run('GET services/on-upload')).toEqual(status(404));
});

test.each([
  [{ availableMemory: '256M' }, '0.1666'],
  [{ availableMemory: '2Gi' }, '1'],
  [{ availableMemory: '256M', availableCpu: '2' }, '2'],
])('a function with %j gets %s processors', async (serviceConfig, cpu) => {
  const functions = (await openAny())('cloudfunctions', REGION);
  expect((await functions('POST functions?functionId=f', { serviceConfig })).response.serviceConfig.availableCpu).toBe(
    cpu,
  );
});

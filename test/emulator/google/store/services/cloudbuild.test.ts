import { expect, test } from 'vitest';
import { openAny, P } from '../support.ts';

test('a Cloud Build trigger is written at once, and found by its id or name on both paths', async () => {
  const build = (await openAny())('cloudbuild', `v1/${P}`);
  const trigger = await build('POST locations/global/triggers', { filename: 'build.yaml' });
  expect(trigger).toMatchObject({ name: 'trigger', filename: 'build.yaml' });
  expect(await build(`GET triggers/${trigger.id}`)).toEqual(trigger);
  expect(await build('PATCH triggers/trigger', { disabled: true })).toEqual({ ...trigger, disabled: true });
  expect(await build(`DELETE locations/global/triggers/${trigger.id}`)).toEqual({});
  expect(await build('GET triggers')).toEqual({});
});

import { expect, test } from 'vitest';
import { openAny, P, status } from '../support.ts';

test('the sink _Default exists, and can only be updated', async () => {
  const logging = (await openAny())('logging', `v2/${P}`);
  const destination = `logging.googleapis.com/${P}/locations/global/buckets/_Default`;
  expect(await logging('GET sinks/_Default')).toMatchObject({ name: '_Default', destination });
  await logging('PATCH sinks/_Default?updateMask=disabled', { disabled: true });
  expect((await logging('GET sinks')).sinks).toMatchObject([{ destination, disabled: true }]);
  expect(await logging('POST sinks', { name: '_Default' })).toEqual(status(409));
  expect(await logging('DELETE sinks/_Default')).toEqual(status(400));
  expect(await logging('PATCH sinks/_Required', { disabled: true })).toEqual(status(400));
});

import { expect, test } from 'vitest';
import { openAny, P } from '../support.ts';

test("any name has settings, under the project's number and without their secrets", async () => {
  const iap = (await openAny())('iap', `v1/${P}`);
  const name = 'projects/555000111222/iap_web';
  expect(await iap('GET iap_web:iapSettings')).toEqual({ name });
  await iap('PATCH iap_web:iapSettings', {
    accessSettings: { oauthSettings: { clientId: 'id', clientSecret: 'hunter2' } },
  });
  expect(await iap('GET iap_web:iapSettings')).toEqual({ name, accessSettings: { oauthSettings: { clientId: 'id' } } });
});

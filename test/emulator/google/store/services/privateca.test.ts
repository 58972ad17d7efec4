import { expect, test } from 'vitest';
import { openAny, P, status } from '../support.ts';

test('a certificate authority is staged, enabled, and disabled before its delete', async () => {
  const pool = (await openAny())('privateca', `v1/${P}/locations/us-west1/caPools/p`);
  const made = await pool('POST certificateAuthorities/?certificateAuthorityId=a', { type: 'SELF_SIGNED' });
  expect(made.response).toMatchObject({ state: 'STAGED' });
  expect((await pool('POST certificateAuthorities/a:enable')).response).toMatchObject({ state: 'ENABLED' });
  expect(await pool('DELETE certificateAuthorities/a')).toEqual(status(400));
  await pool('POST certificateAuthorities/a:disable');
  expect(await pool('DELETE certificateAuthorities/a')).toMatchObject({ done: true });
});

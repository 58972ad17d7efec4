// The search for a metadata server has real time limits, also inside Google's library.
import { gcpMetadata } from 'google-auth-library';
import { expect, onTestFinished, test, vi } from 'vitest';
import { detailText } from '../../../../src/core/diagnostics.ts';
import { resolveCredential } from '../../../../src/providers/google/transport/credentials.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { serve } from './loopback.ts';

function resolveWithServerAt(host: string) {
  vi.stubEnv('GCE_METADATA_HOST', host);
  vi.stubEnv('METADATA_SERVER_DETECTION', undefined);
  gcpMetadata.resetIsAvailableCache();
  onTestFinished(() => {
    vi.unstubAllEnvs();
    gcpMetadata.resetIsAvailableCache();
  });
  return resolveCredential({
    auth: { type: 'gcp_adc', credential: null, scopes: [], token: null, tokenEnv: null },
    endpoint: null,
    credentials: {},
    allowedEndpoints: [],
    environment: { HOME: temporaryFolder() },
  });
}

test("a metadata server gives the token of the machine's service account", async () => {
  const server = await serve(({ request }) => {
    const body = request.url.includes('/token') ? '{"access_token":"machine","expires_in":3600}' : '{}';
    return new Response(body, { headers: { 'metadata-flavor': 'Google', 'content-type': 'application/json' } });
  });
  const resolved = await resolveWithServerAt(new URL(server.origin).host);
  if (resolved.kind === 'unusable') throw new Error(detailText(resolved.why));
  expect(await resolved.tokenSource.token()).toMatchObject({ token: 'machine' });
  expect(server.seen.some((request) => request.headers['metadata-flavor'] === 'Google')).toBe(true);
});

test('a metadata server that is not there is noticed within seconds', async () => {
  const started = performance.now();
  expect(await resolveWithServerAt('127.0.0.1:1')).toMatchObject({
    kind: 'unusable',
    why: { code: 'AUTHENTICATION', detail: expect.stringContaining('no metadata server') },
  });
  expect(performance.now() - started).toBeLessThan(6000);
});

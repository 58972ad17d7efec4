import { expect, test } from 'vitest';
import { DiagnosticError, diagnostic } from '../../../src/core/diagnostics.ts';
import { TryAgain } from '../../../src/eventlog/stores/object-store.ts';
import { flagsFrom } from '../../../src/library/flags.ts';
import { openSharedLog, tokenSupply } from '../../../src/library/wiring/shared-log.ts';
import type { TokenSource } from '../../../src/providers/google/transport/auth.ts';
import { fakeHost } from '../../support/program/cli-host.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const BUCKET = { store: 'gs', url: 'gs://logs', bucket: 'logs', prefix: '' } as const;

/** Opening sends no request, so nothing has to listen at the bucket's address. */
async function openWithLease(INFRA_LEASE_TTL: string): Promise<string> {
  const host = fakeHost({ env: { INFRA_LEASE_TTL, STORAGE_EMULATOR_HOST: 'http://127.0.0.1:1' } });
  const log = await openSharedLog({ host, flags: flagsFrom(() => undefined) }, BUCKET, {
    cacheFolder: temporaryFolder(),
  });
  await log.close();
  return log.url;
}

test.each(['', '3s', '24h'])('INFRA_LEASE_TTL="%s" is accepted', async (ttl) => {
  expect(await openWithLease(ttl)).toBe(BUCKET.url);
});

test.each(['2s', '25h', 'soon'])('INFRA_LEASE_TTL="%s" is refused', async (ttl) => {
  await expect(openWithLease(ttl)).rejects.toThrow('USAGE: INFRA_LEASE_TTL must be');
});

test('a token is renewed only after the store has refused it', async () => {
  const source: TokenSource = Object({
    token: async () => ({ kind: 'token', token: 'first' }),
    refresh: async (refused: string) => ({ kind: 'token', token: `after ${refused}` }),
  });
  const supply = tokenSupply(source);
  expect([await supply(), await supply('first')]).toEqual(['first', 'after first']);
});

test.each([
  [true, TryAgain],
  [false, DiagnosticError],
])('a failed sign-in is tried again only if it is retryable: %s', async (retryable, thrown) => {
  const why = diagnostic('AUTH_REQUIRED', 'No.', { retryable });
  await expect(tokenSupply(Object({ token: async () => ({ kind: 'unusable', why }) }))()).rejects.toThrow(thrown);
});

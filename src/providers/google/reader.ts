import { diagnostic } from '../../core/diagnostics.ts';
import { READ_CAPABILITIES } from '../kit/reading.ts';
import type { InventoryProvider } from '../lifecycle-provider.ts';
import { openReads } from './cached-reads.ts';
import { discoverer } from './inventory/inventory.ts';
import { createGoogleProvider, type GoogleProviderOptions } from './provider.ts';
import { openGoogleSession } from './session.ts';
import type { ApiCall, GoogleClient } from './transport/client.ts';

export interface GoogleReaderOptions extends Pick<GoogleProviderOptions, 'authenticationSource' | 'scopeId'> {
  readonly signal?: AbortSignal;
}

/** POSTs that only read. */
const READING_POST = /^[^?#]+[:/](?:getIamPolicy|testIamPermissions)$/;

/** The Google provider for drift, inventory, import and adopt. Its client refuses every write. */
export function createGoogleReader(client: GoogleClient, options: GoogleReaderOptions = {}): InventoryProvider {
  const { signal, ...about } = options;
  const readOnly = readOnlyClient(client);
  const open = () => openReads(readOnly, { looksAtProjects: true, ...(signal === undefined ? {} : { signal }) });
  const { identity, checkAvailability, checkAuthentication, close } = createGoogleProvider(readOnly, about);
  return {
    identity,
    capabilities: READ_CAPABILITIES,
    checkAvailability,
    checkAuthentication,
    openSession: () => openGoogleSession(open()),
    ...discoverer(identity.scopeId, open),
    close,
  };
}

/** Wraps a client so that it refuses every write. */
export function readOnlyClient(client: GoogleClient): GoogleClient {
  return {
    call: async (call) => {
      if (isRead(call)) return client.call(call);
      const detail = `${call.method} ${call.path} was refused: this command only reads.`;
      return { kind: 'unsent', diagnostic: diagnostic('BUG', detail, { retryable: false }) };
    },
    close: () => client.close(),
  };
}

function isRead({ method, path }: ApiCall): boolean {
  return method === 'GET' || (method === 'POST' && READING_POST.test(path));
}

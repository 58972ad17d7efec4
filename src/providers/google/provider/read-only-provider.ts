import { diagnostic } from '../../../core/diagnostics.ts';
import { discovery, READ_CAPABILITIES } from '../../kit/reader-support.ts';
import type { InventoryProvider } from '../../lifecycle-provider.ts';
import { discoverer } from '../inventory/inventory.ts';
import { Reads } from '../read-kit/cached-reads.ts';
import type { GoogleClient } from '../transport/client.ts';
import { projectOfAccount } from '../transport/quota-project.ts';
import { googleWatcher } from '../watching/watcher.ts';
import { createGoogleProvider, type GoogleProviderOptions } from './provider.ts';
import { openGoogleSession } from './session.ts';

export interface GoogleReaderOptions
  extends Pick<GoogleProviderOptions, 'authenticationSource' | 'scopeId' | 'quotaProject' | 'account'> {
  readonly signal?: AbortSignal;
}

/** POSTs that only read. */
const READING_POST = /^[^?#]+[:/](?:getIamPolicy|testIamPermissions|list[A-Z]\w+)$|^v2\/entries:list$/;

/** The Google provider for drift, inventory, import and adopt. Its client refuses every write. */
export function createGoogleReader(client: GoogleClient, options: GoogleReaderOptions = {}): InventoryProvider {
  const readOnly = readOnlyClient(client);
  const seenPlaces = new Map<string, string>();
  const projectNumbers = new Map<string, string>();
  const callersProject = options.quotaProject ?? projectOfAccount(options.account);
  const open = () =>
    new Reads(readOnly, { looksAtProjects: true, signal: options.signal, seenPlaces, projectNumbers, callersProject });
  const { identity, checkAvailability, checkAuthentication, close } = createGoogleProvider(readOnly, options);
  let latest: Reads | undefined;
  return {
    identity,
    capabilities: READ_CAPABILITIES,
    checkAvailability,
    checkAuthentication,
    openSession: () => {
      latest = open();
      return openGoogleSession(latest);
    },
    seenPlaces,
    ...discoverer(identity.scopeId, open, async (...asked) =>
      (await import('../watching/list-unmanaged.ts')).listUnmanaged(...asked),
    ),
    watcher: googleWatcher(open, () => (latest ??= open())),
    translateLive: (request) =>
      discovery(async () => (await import('../terraform/convert/with-live-values.ts')).liveTranslator(request, open())),
    close,
  };
}

/** Wraps a client so that it refuses every write. */
export function readOnlyClient(client: GoogleClient): GoogleClient {
  return {
    call: async (call) => {
      if (call.method === 'GET' || (call.method === 'POST' && READING_POST.test(call.path))) return client.call(call);
      const detail = `${call.method} ${call.path} was refused: this command only reads.`;
      return { kind: 'unsent', diagnostic: diagnostic('BUG', detail, { retryable: false }) };
    },
    close: () => client.close(),
  };
}

// The `gs://` and `s3://` sources of `--from-terraform`, through the event log's clients.
import { type Diagnostic, DiagnosticError, diagnostic, diagnosticsOf, failure } from '../../core/diagnostics.ts';
import { baseUrlOf } from '../../core/steps/service-short-names.ts';
import { lazily } from '../../core/values/value.ts';
import { cloudStorage, STORAGE_HOST, type StorageAccess } from '../../eventlog/stores/cloud-storage.ts';
import type { BucketLocation } from '../../eventlog/stores/location.ts';
import { RetryingStore } from '../../eventlog/stores/retrying-store.ts';
import { HttpClient } from '../../http/client.ts';
import { readProxy } from '../../http/proxy.ts';
import { MAX_BYTES, TOO_LARGE } from '../../playbook/files/read-bytes.ts';
import { lastAppliedLender } from '../playbooks/optional-playbooks.ts';
import { scopeAuthority } from '../playbooks/scope-sign-in.ts';
import type { Call } from '../run/call.ts';
import { isLock, locksOf, STATE_SUFFIX, type StateFile, WORKING_FOLDER } from '../terraform/state-files.ts';
import { noAuth, suitsProvider } from '../workspace/built-in-credentials.ts';
import type { Workspace } from '../workspace/workspace.ts';
import type { Readers } from './providers.ts';
import { callersToken, storageStandIn, tokenSupply } from './shared-log.ts';

/** How long a failing request is repeated. */
const RETRY_BUDGET_MS = 30_000;

/** The s3 backend's default `workspace_key_prefix`. A workspace's state is at `env:/NAME/KEY`. */
const WORKSPACES = 'env:/';

const S3_HINT =
  "Set AWS_ENDPOINT_URL, AWS_REGION and the keys as the `backend` block has them. Yandex's endpoint is https://storage.yandexcloud.net, and the keys need storage.viewer. A job that signs in to Yandex needs only that role.";

export interface StateBuckets {
  /** An object, or the states below a prefix. Throws DiagnosticError. */
  filesOf(url: string): Promise<readonly StateFile[]>;
  close(): Promise<void>;
}

/** Signs in as the shared log does, unless the command has a credential for the store. Throws DiagnosticError. */
export function openStateBuckets(call: Call, workspace: Workspace, readers: Readers): StateBuckets {
  if (call.flags.offline) throw failure('USAGE', "--offline can't read states in a bucket.");
  const access = lazily(() => accessOf(call, workspace, readers));
  const http = new HttpClient({ bodyBytes: MAX_BYTES }, readProxy(call.host.env));
  const { env, jobTokens } = call.host;
  const s3Caller = { env, bearer: jobTokens?.s3, allowedEndpoints: workspace.config.allowedEndpoints };
  const openStore = async (location: BucketLocation) =>
    location.store === 'gs'
      ? cloudStorage(location, http, await access())
      : (await import('../../eventlog/stores/s3.ts')).openS3(location, http, s3Caller);
  const filesOf = async (url: string) => {
    const scheme = url.startsWith('gs:') ? 'gs' : 's3';
    const [, bucket, path = ''] = /^\w+:\/\/([a-z0-9][a-z0-9._-]*)(?:\/(\P{Cc}*))?$/u.exec(url) ?? [];
    if (bucket === undefined || path.includes('*'))
      throw failure(
        'USAGE',
        `States in a bucket are written ${scheme}://bucket/prefix or ${scheme}://bucket/object, without a *.`,
      );
    const store = await openStore({ store: scheme, url: `${scheme}://${bucket}`, bucket, prefix: '' });
    return filesIn(new RetryingStore(store, RETRY_BUDGET_MS, call.deadline), path, call);
  };
  return { filesOf, close: () => http.close() };
}

async function accessOf(call: Call, workspace: Workspace, readers: Readers): Promise<StorageAccess> {
  const standIn = storageStandIn(call);
  if (standIn !== null) return { standIn };
  const { own: authority } = await scopeAuthority(call, workspace, 'google', await lastAppliedLender(call, workspace));
  if (!suitsProvider(authority.auth, 'google') && !call.flags.emulator) return { token: await callersToken(call) };
  if (authority.auth === null && !call.flags.emulator)
    throw new DiagnosticError([noAuth(call.command, 'google', 'or the states as local files')]);
  const opened = await readers.google.connect(authority);
  if (opened.kind === 'unusable') throw new DiagnosticError([{ ...opened.why, severity: 'error' }]);
  const endpoint = opened.access && baseUrlOf(opened.access.endpoints, STORAGE_HOST);
  if (opened.access === undefined || !endpoint) throw new TypeError('the connection does not reach Cloud Storage');
  return { endpoint, token: tokenSupply(opened.access.credential) };
}

async function filesIn(store: RetryingStore, path: string, call: Call): Promise<readonly StateFile[]> {
  const isPrefix = path === '' || path.endsWith('/');
  const bytes = isPrefix ? null : await store.get(path).catch(reworded(store));
  if (bytes === null) {
    const prefix = isPrefix ? path : `${path}/`;
    return [...(await listedFiles(store, prefix)), ...(await workspacesOf(store, prefix, call))];
  }
  // A store answers 403 for a missing object if the caller may not list the bucket.
  const locks = await Promise.allSettled(locksOf(path).map((lock) => store.get(lock)));
  const isLocked = locks.some((lock) => lock.status === 'fulfilled' && lock.value !== null);
  const name = `${store.url}/${path}`;
  return [{ name, identity: name, isListed: false, isLocked, size: bytes.length, read: async () => bytes }];
}

async function listedFiles(store: RetryingStore, prefix: string): Promise<readonly StateFile[]> {
  const listed = await store.list(prefix).catch(reworded(store));
  const paths = new Set(listed.map(({ name }) => name));
  const isState = (path: string) =>
    path.endsWith(STATE_SUFFIX) && !path.slice(prefix.length).split('/').includes(WORKING_FOLDER);
  // A console makes a folder as an object whose key ends with a slash.
  const mayBeState = (path: string) => store.url.startsWith('s3:') && !isLock(path) && !path.endsWith('/');
  return listed
    .filter(({ name }) => isState(name) || mayBeState(name))
    .map(({ name: path, size = MAX_BYTES }) => {
      const name = `${store.url}/${path}`;
      const read = async () => {
        if (size > MAX_BYTES) throw failure('FILE_UNREADABLE', `${name} ${TOO_LARGE}.`);
        const bytes = await store.get(path).catch(reworded(store));
        if (bytes === null)
          throw failure('FILE_UNREADABLE', `${name} was deleted while infra read the states.`, 'try again');
        return bytes;
      };
      return {
        name,
        identity: name,
        isListed: true,
        skippedAs: isState(path) ? undefined : 'other_name',
        isLocked: locksOf(path).some((lock) => paths.has(lock)),
        size,
        read,
      };
    });
}

/** They are named, and not read: another workspace may need other credentials. */
async function workspacesOf(store: RetryingStore, prefix: string, { listener }: Call): Promise<readonly StateFile[]> {
  if (!store.url.startsWith('s3:') || prefix === '' || prefix.startsWith(WORKSPACES)) return [];
  const root = `${store.url}/${WORKSPACES}`;
  const keyOf = ({ name }: StateFile) => name.slice(root.length).replace(/^[^/]*\//, '');
  try {
    const files = await listedFiles(store, WORKSPACES);
    return files.filter((file) => keyOf(file).startsWith(prefix)).map((file) => ({ ...file, skippedAs: 'workspace' }));
  } catch (error) {
    // Keys are often limited to their prefix on purpose.
    if (diagnosticsOf(error).some(({ code }) => code !== 'STATES_DENIED')) throw error;
    listener.note(`The keys may not list ${root}, so infra can't tell whether ${prefix} has further workspaces.`);
    return [];
  }
}

/** The client's codes and hints are about an event log. */
function reworded({ url }: RetryingStore): (error: unknown) => never {
  const ofStore = url.startsWith('s3:') ? { hint: S3_HINT } : {};
  const ofStates = (why: Diagnostic) => {
    if (why.code === 'LOG_DENIED') return diagnostic('STATES_DENIED', why.detail, ofStore);
    return why.code === 'LOG_UNAVAILABLE' ? diagnostic('STATES_UNAVAILABLE', why.detail, ofStore) : why;
  };
  return (error) => {
    throw new DiagnosticError(diagnosticsOf(error).map(ofStates));
  };
}

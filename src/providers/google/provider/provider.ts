import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import { append } from '../../../core/graph.ts';
import type { Declaration } from '../../../core/steps/action-spec.ts';
import { isJsonObject, type Json, objectOf, textAt } from '../../../core/values/value.ts';
import { KeyedMutex } from '../../kit/keyed-mutex.ts';
import { ALL_CAPABILITIES } from '../../kit/reader-support.ts';
import type { LifecycleProvider, ProviderIdentity, ProviderStatus } from '../../lifecycle-provider.ts';
import type { PlacedStep, WaitingStep, WriteOperation, WriteResult } from '../../write-records.ts';
import { actionNamed, kindOf, RULE_BOOK } from '../actions.ts';
import type { Writing } from '../definition/define-resource.ts';
import { mayBeCaller } from '../iam/own-grants.ts';
import { Reads } from '../read-kit/cached-reads.ts';
import { CalledApis } from '../read-kit/called-apis.ts';
import { ServiceWrite } from '../services/serviceusage/service-write.ts';
import type { GoogleClient } from '../transport/client.ts';
import type { Quota } from '../transport/quota-project.ts';
import { SYSTEM_TIMING, type Timing } from '../transport/timing.ts';
import { failed, type Results } from '../write-kit/results.ts';
import { StepRetryBudget } from '../write-kit/retry-budget.ts';
import { retryingReads } from '../write-kit/send.ts';
import { openSecrets } from '../write-kit/unwrap-secrets.ts';
import { lanesOf } from './concurrency-lanes.ts';
import { SingleWrite } from './container-write.ts';
import { writePolicy } from './iam-write.ts';
import { readingAhead } from './read-ahead.ts';
import { reviewReads } from './review-reads.ts';
import { openGoogleSession } from './session.ts';

export interface GoogleProviderOptions extends Partial<Quota> {
  /** Shown by `doctor`: `application default credentials (authorized_user)`. */
  readonly authenticationSource?: string;
  /** The scope of an inventory. */
  readonly scopeId?: string;
  /** The caller's e-mail address, if it is known to be a service account. */
  readonly account?: string | undefined;
  /** The account that a pipeline's job says it is. Only warnings rely on it. */
  readonly jobAccount?: string | undefined;
  /** The credential is known to be a person's own. */
  readonly isPerson?: boolean | undefined;
  readonly timing?: Timing;
}

/** The live half of the Google provider. Closing it closes the client. */
export function createGoogleProvider(client: GoogleClient, options: GoogleProviderOptions = {}): LifecycleProvider {
  const identity: ProviderIdentity = {
    providerId: 'google',
    scopeId: options.scopeId ?? '',
    authenticationSource: options.authenticationSource ?? '',
  };
  const timing = options.timing ?? SYSTEM_TIMING;
  const mutex = new KeyedMutex();
  const seenPlaces = new Map<string, string>();
  const shared = { client, timing, quotaProject: options.quotaProject ?? null, caller: options.account };
  const quota = { quotaProject: shared.quotaProject, quotaAskedBy: options.quotaAskedBy };
  const trials = new CalledApis(quota);
  const apiContext = () => ({ reads: new Reads(client), quota, trials, account: options.account });
  return {
    identity,
    capabilities: ALL_CAPABILITIES,
    checkAvailability: () => checkStatus(client, identity),
    checkAuthentication: () => checkStatus(client, identity),
    openSession: () => {
      const { taking, ahead } = readingAhead(client, options.account);
      const reads = new Reads(trials.noting(taking), { caller: options.account, seenPlaces });
      return { ...openGoogleSession(reads), ahead, ...reviewReads(reads, client) };
    },
    seenPlaces,
    openRetryingSession: (step, hooks) => openGoogleSession(retryingReads(writingOf([step], { ...shared, hooks }))),
    write: (operations, hooks) => write(operations, { ...shared, hooks }, mutex),
    mayBeCaller: async (member) => mayBeCaller(member, options),
    lanesOf: (step) => lanesOf(step, client),
    lockedParts,
    checkSecrets: async (operation, hooks) => {
      const opened = await openSecrets(operation, writingOf([operation], { ...shared, hooks }));
      return opened.kind === 'failed' ? opened.why : null;
    },
    preflight: async (writes, plan) => {
      const { checkWrites } = await import('../preflight/preflight.ts');
      return checkWrites({ ...apiContext(), client, writes, plan });
    },
    explainRefusedReads: async (refused, plan) => {
      // Every new project's read is refused, and no permission can be tested on it.
      const inside = refused.filter((step) => !isOfProject(step));
      if (inside.length === 0) return [];
      const { explainRefusedReads } = await import('../preflight/refused-reads.ts');
      return explainRefusedReads(inside, {
        client,
        plan,
        account: options.account ?? options.jobAccount,
        isPerson: options.isPerson,
      });
    },
    missingApis: async (steps, plan) => {
      const wereAllRead = steps.every(({ observation }) => observation !== null);
      if (quota.quotaProject === null && trials.refused.length === 0 && wereAllRead) return null;
      const { Apis } = await import('../preflight/apis.ts');
      return new Apis({ ...apiContext(), plan }).missing(steps);
    },
    unlinkedProjects: async (declared) =>
      declared.some(isOfProject) ? (await import('../preflight/unlinked-projects.ts')).unlinkedProjects(declared) : [],
    close: () => client.close(),
  };
}

function isOfProject({ declaration }: { readonly declaration: Declaration }): boolean {
  return actionNamed(declaration.action.name)?.resource?.order.stage === 'creation';
}

/** The cheapest call that any identity may make: a search of organisations, which may be empty. */
async function checkStatus(client: GoogleClient, identity: ProviderIdentity): Promise<ProviderStatus> {
  const answer = await client.call({
    service: 'crm',
    method: 'GET',
    path: 'organizations:search',
    query: { pageSize: '1' },
    repeatability: 'read',
  });
  if (answer.kind === 'ok') return { identity, available: true, authenticated: true, errorCode: null };
  const why = answer.kind === 'refused' ? answer.failure.diagnostic : answer.diagnostic;
  if (why.code === 'AUTHENTICATION')
    return {
      identity,
      available: answer.kind === 'refused',
      authenticated: false,
      errorCode: why.code,
      hint: why.hint,
    };
  const status = { identity, errorCode: why.code, hint: why.hint };
  if (answer.kind !== 'refused') return { ...status, available: false, authenticated: null };
  const refusal: Diagnostic = { ...why, severity: answer.failure.concerns === 'resource' ? 'warning' : 'error' };
  return { ...status, available: answer.failure.status < 500, authenticated: true, refusal };
}

/** The part of `Writing` that all steps of a run share. */
type Run = Omit<Writing, 'retryBudget'>;

/** `steps` share a request. */
function writingOf(steps: readonly WaitingStep[], run: Run): Writing {
  const [first] = steps;
  const project = first && actionNamed(first.declaration.action.name)?.resource?.order.project?.(first.desired);
  const agentOf = (service: string) => RULE_BOOK.ofService(service).agent;
  return { ...run, retryBudget: new StepRetryBudget(steps, project ?? '', { ...run, agentOf }) };
}

function lockedParts({ declaration, desired }: PlacedStep, live: Json): readonly string[] | null {
  return kindOf(declaration).lockedParts?.(desired, objectOf(live)) ?? null;
}

async function write(
  operations: readonly WriteOperation[],
  run: Run,
  mutex: KeyedMutex,
): Promise<readonly WriteResult[]> {
  const batches = new Map<string, WriteOperation[]>();
  for (const operation of operations) {
    const { declaration, desired, observation } = operation;
    const key = kindOf(declaration).batchKey?.(desired) ?? declaration.address;
    // The engine keeps writes apart whose parts differ but overlap.
    append(batches, [key, ...(lockedParts(operation, observation?.resource ?? null) ?? [])].join(' '), operation);
  }
  const written = await Promise.all(
    [...batches].map(([key, batch]) => mutex.runExclusive(key, {}, () => writeBatch(batch, run))),
  );
  const results = new Map(written.flatMap((batch) => [...batch]));
  return operations.map((operation) =>
    withUndeclared(
      operation,
      results.get(operation) ?? failed(operation, diagnostic('BUG', 'A write ended without a result.')),
    ),
  );
}

function withUndeclared({ declaration }: WriteOperation, result: WriteResult): WriteResult {
  const { undeclaredIn } = kindOf(declaration);
  if (undeclaredIn === undefined || !('resource' in result) || !isJsonObject(result.resource)) return result;
  return { ...result, undeclared: undeclaredIn(result.resource) };
}

async function writeBatch(operations: readonly WriteOperation[], run: Run): Promise<Results> {
  const results: Results = new Map();
  const [first] = operations;
  if (first === undefined) return results;
  const { write, policyEdit } = kindOf(first.declaration);
  const together = writingOf(operations, run);
  if (policyEdit !== undefined) return writePolicy(textAt(first.desired, 'resource'), operations, together);
  if (write === 'services') return new ServiceWrite(textAt(first.desired, 'project_id'), together).apply(operations);
  // Steps of different kinds share a batch key when they must not run at once.
  for (const operation of operations) {
    const own = kindOf(operation.declaration).write;
    const writing = writingOf([operation], run);
    const result = typeof own === 'function' ? own(operation, writing) : new SingleWrite(operation, writing).apply();
    results.set(operation, await result);
  }
  return results;
}

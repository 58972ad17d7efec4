import { type JsonObject, objectAt, ownEntry } from '../../json.ts';
import { ApiError, precondition } from '../wire/errors.ts';
import { kindOf, type StoreRequest } from './request.ts';

/** The fields in which a collection shows its condition. */
interface States {
  /** Shown while the create's operation runs, in the realistic mode. */
  readonly creating?: JsonObject;
  /** The same for an update. */
  readonly updating?: JsonObject;
  readonly failed: (message: string, wasCreated: boolean) => JsonObject;
  readonly isFailed: (live: JsonObject) => boolean;
  /** After an update of a failed resource has succeeded. */
  readonly repaired: JsonObject;
  /** The response to an update, where the failed resource can only be deleted. */
  readonly refusal?: (live: JsonObject) => ApiError | undefined;
}

const GENERIC: States = {
  failed: () => ({ state: 'FAILED' }),
  isFailed: ({ state }) => state === 'FAILED',
  repaired: { state: 'ACTIVE' },
};

const RECONCILING = { reconciling: true, terminalCondition: { type: 'Ready', state: 'CONDITION_RECONCILING' } };

const CLOUD_RUN: States = {
  creating: RECONCILING,
  updating: RECONCILING,
  failed: (message) => ({ terminalCondition: { type: 'Ready', state: 'CONDITION_FAILED', message } }),
  isFailed: (live) => objectAt(live, 'terminalCondition')?.['state'] === 'CONDITION_FAILED',
  repaired: { terminalCondition: { type: 'Ready', state: 'CONDITION_SUCCEEDED' } },
};

const gke = (afterUpdate: string): States => ({
  creating: { status: 'PROVISIONING' },
  updating: { status: 'RECONCILING' },
  failed: (statusMessage, wasCreated) => ({ status: wasCreated ? 'ERROR' : afterUpdate, statusMessage }),
  isFailed: ({ status }) => status === 'ERROR' || status === afterUpdate,
  repaired: { status: 'RUNNING', statusMessage: undefined },
  refusal: ({ status, name }) =>
    status === 'ERROR' ? precondition([], `"${name}" is in status ERROR, and can only be deleted.`) : undefined,
});

const DISK: States = {
  creating: { status: 'CREATING' },
  failed: () => ({ status: 'FAILED' }),
  isFailed: ({ status }) => status === 'FAILED',
  repaired: { status: 'READY' },
};

const ALLOYDB: States = { ...GENERIC, creating: { state: 'CREATING' }, updating: { reconciling: true } };

/** By `service.collection`. */
const STATES: Readonly<Record<string, States>> = {
  'run.services': CLOUD_RUN,
  'run.jobs': CLOUD_RUN,
  'run.workerPools': CLOUD_RUN,
  'run.executions': {
    ...GENERIC,
    creating: {
      reconciling: true,
      runningCount: 1,
      succeededCount: undefined,
      failedCount: undefined,
      completionTime: undefined,
      conditions: [{ type: 'Completed', state: 'CONDITION_RECONCILING' }],
    },
  },
  'container.clusters': gke('DEGRADED'),
  'container.nodePools': gke('RUNNING_WITH_ERROR'),
  'alloydb.clusters': ALLOYDB,
  'alloydb.instances': ALLOYDB,
  'composer.environments': { ...GENERIC, creating: { state: 'CREATING' }, updating: { state: 'UPDATING' } },
  'compute.disks': DISK,
  'compute.images': { ...DISK, creating: { status: 'PENDING' } },
  'compute.snapshots': DISK,
  'cloudfunctions.functions': {
    ...GENERIC,
    creating: { state: 'DEPLOYING' },
    updating: { state: 'DEPLOYING' },
    failed: (message) => ({ state: 'FAILED', stateMessages: [{ severity: 'ERROR', type: 'DeployFailed', message }] }),
    repaired: { state: 'ACTIVE', stateMessages: undefined },
  },
  'sqladmin.instances': {
    ...GENERIC,
    creating: { state: 'PENDING_CREATE' },
    // A failed update leaves the server running.
    failed: (_, wasCreated) => (wasCreated ? { state: 'FAILED' } : {}),
    refusal: () => {
      const text = 'The instance or operation is not in an appropriate state to handle the request.';
      return new ApiError('ABORTED', text, [], 'invalidState');
    },
  },
  // Redis has no state FAILED.
  'redis.instances': {
    creating: { state: 'CREATING' },
    updating: { state: 'UPDATING' },
    failed: (statusMessage) => ({ state: 'REPAIRING', statusMessage }),
    isFailed: ({ state }) => state === 'REPAIRING',
    repaired: { state: 'READY', statusMessage: undefined },
  },
};

/** Their other collections have no field for a failure. */
const STATELESS = /^(accesscontextmanager|cloudidentity|compute|sqladmin|cloudresourcemanager|iam)$/;

export function statesOf(request: StoreRequest): States | undefined {
  return ownEntry(STATES, kindOf(request)) ?? (STATELESS.test(request.service) ? undefined : GENERIC);
}

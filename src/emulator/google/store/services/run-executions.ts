import { type JsonObject, objectAt } from '../../../json.ts';
import { LAG, secondsOf, startLag } from '../../realistic/delays.ts';
import { ApiError } from '../../wire/errors.ts';
import { valueAt } from '../fields.ts';
import { about, type Deployment, type StoreRequest, stored, storeKey } from '../request.ts';
import { saveNew } from '../resources.ts';
import { failing, secretTrouble } from './run-revisions.ts';

const tokenOf = (job: JsonObject = {}) => String(job['startExecutionToken'] || job['runExecutionToken'] || '');

function executionOf(request: StoreRequest, suffix: string): StoreRequest {
  return about(request, `${request.name}/executions/${request.id}-${suffix}`, {});
}

/** An execution is named after its token, so no token works twice. */
export function keptExecutions(job: JsonObject, request: StoreRequest): JsonObject {
  const [live, token] = [stored(request), tokenOf(job)];
  if (token !== '' && token !== tokenOf(live) && stored(executionOf(request, token)) !== undefined)
    throw new ApiError('ALREADY_EXISTS', `Resource '${request.id}-${token}' already exists.`);
  const { executionCount, latestCreatedExecution } = { ...job, ...live };
  return { executionCount, latestCreatedExecution };
}

/** Starts an execution, which fails if the request's operation does. Returns the job's new fields. */
export function execute(job: JsonObject, suffix: string, request: StoreRequest): JsonObject {
  const { world, lroErrorAfter: error } = request;
  const execution = executionOf(request, suffix);
  const taskCount = valueAt(job, 'template.taskCount') ?? 1;
  const state = error === undefined ? 'CONDITION_SUCCEEDED' : 'CONDITION_FAILED';
  saveNew(execution, {
    job: request.id,
    taskCount,
    startTime: world.now(),
    completionTime: world.now(),
    [error === undefined ? 'succeededCount' : 'failedCount']: taskCount,
    conditions: [{ type: 'Completed', state, message: error?.message }],
  });
  const further = error === undefined ? (world.knobs.readySeconds ?? 0) : 0;
  startLag(world, LAG.creating(storeKey(execution)), secondsOf('run.jobs', 'u') + further);
  const completionStatus = error === undefined ? 'EXECUTION_SUCCEEDED' : 'EXECUTION_FAILED';
  return {
    executionCount: Number(job['executionCount'] ?? 0) + 1,
    latestCreatedExecution: { name: `${request.id}-${suffix}`, completionStatus },
  };
}

/** A new token starts an execution, as soon as the job itself is sound. */
export function deployJob(job: JsonObject, before: JsonObject | undefined, request: StoreRequest): Deployment {
  const trouble = secretTrouble(objectAt(objectAt(job, 'template') ?? {}, 'template') ?? {}, request);
  if (trouble !== undefined) return failing(trouble);
  const token = tokenOf(job);
  const wasUnsound = valueAt(before, 'terminalCondition.reason') === 'SECRETS_ACCESS_CHECK_FAILED';
  const isDue = token !== '' && (token !== tokenOf(before) || wasUnsound);
  return isDue && stored(executionOf(request, token)) === undefined ? { fields: execute(job, token, request) } : {};
}

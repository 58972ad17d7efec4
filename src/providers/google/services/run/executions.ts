// A job that runs by `runExecutionToken` is done when the execution of that token has succeeded.

import { detailText } from '../../../../core/diagnostics.ts';
import type { Readiness } from '../../../../core/steps/readiness.ts';
import { lastId } from '../../../../core/text/last-part.ts';
import { objectsAt } from '../../../../core/value-paths.ts';
import { isKnown, type JsonObject, objectOf, textAt, type ValueObject } from '../../../../core/values/value.ts';
import { type LinkProblem, problem } from '../../../kit/inputs.ts';
import type { ExecutionRule } from '../../generic/model/kind-rules.ts';
import type { Answer } from '../../read-kit/cached-reads.ts';

type Progress = 'running' | 'failed' | 'succeeded';

const REFERENCED: Readonly<Partial<Record<string, Progress>>> = {
  EXECUTION_PENDING: 'running',
  EXECUTION_RUNNING: 'running',
  EXECUTION_FAILED: 'failed',
  EXECUTION_CANCELLED: 'failed',
  EXECUTION_SUCCEEDED: 'succeeded',
};

const [AWAITED, UNAWAITED] = ['runExecutionToken', 'startExecutionToken'];

const RUN_AGAIN =
  "Look at the execution's logs and mend the cause. To run the job again, give runExecutionToken a new value.";

/** An execution is named after its job and token, which together must have fewer than 63 characters. */
export function refuseLongTokens(job: ValueObject): LinkProblem[] {
  const room = 62 - lastId(textAt(job, 'name')).length;
  return [AWAITED, UNAWAITED].flatMap((field) => {
    if (textAt(job, field).length <= Math.max(room, 0)) return [];
    const detail = `Beside this job's name, Google takes a token of at most ${room} characters.`;
    return problem([field], detail, 'INVALID_VALUE', "shorten it, as to the first 12 characters of a commit's hash");
  });
}

/** Null if the step declares no token, or its value is still unknown. */
export const readExecution: ExecutionRule = async ({ fields, desired, createOnly }, job, get) => {
  const field = fields[AWAITED] ? AWAITED : UNAWAITED;
  const token = fields[field];
  if (createOnly.includes(field) || typeof token !== 'string' || token === '') return null;
  if (!isKnown(desired[field] ?? null)) return null;
  // Nothing waits for such an execution. Its read only tells whether a new token has run before.
  if (field === UNAWAITED && (job.body[field] ?? token) === token) return null;
  const name = `${job.name}/executions/${lastId(job.name)}-${token}`;
  const answer = await get(name);
  const exists = answer.kind === 'ok';
  return { field, token, exists, readiness: field === AWAITED ? readiness(name, answer, job.body) : undefined };
};

function readiness(name: string, answer: Answer<JsonObject>, job: JsonObject): Readiness | undefined {
  const id = lastId(name);
  const isGone = answer.kind === 'failed' && answer.status === 404;
  const progress = answer.kind === 'ok' ? progressOf(answer.value) : progressByJob(id, job);
  if (progress === 'failed')
    return { kind: 'failed', reason: `The execution ${id} has failed.`, hint: RUN_AGAIN, isOfExecution: true };
  if (progress === 'running' && !isGone)
    return { kind: 'in_progress', reason: `The execution ${id} is still running.` };
  if (isGone) {
    const hint = 'infra does not repeat it. To run the job again, give runExecutionToken a new value.';
    return { kind: 'unknown', reason: `Google no longer has the execution ${id}.`, hint };
  }
  if (answer.kind === 'ok' || progress === 'succeeded') return undefined;
  // The execution may have failed, so the steps that need it wait for a successful read.
  const kind = answer.why.retryable ? 'in_progress' : 'unknown';
  return { kind, reason: `The execution ${id} can't be read. ${detailText(answer.why)}` };
}

function progressOf(execution: JsonObject): Progress {
  const count = (key: string) => Number(execution[key] ?? 0);
  const completed = objectsAt(execution, 'conditions').find(({ type }) => type === 'Completed');
  if (completed?.['state'] === 'CONDITION_SUCCEEDED') return 'succeeded';
  if (completed?.['state'] === 'CONDITION_FAILED') return 'failed';
  const hasStarted = completed !== undefined || 'startTime' in execution || count('runningCount') > 0;
  const failures = count('failedCount') + count('cancelledCount');
  const isDue = execution['reconciling'] === true || count('taskCount') > count('succeededCount') + failures;
  if (!('completionTime' in execution) && (hasStarted || isDue)) return 'running';
  return failures > 0 ? 'failed' : 'succeeded';
}

/** Reads the progress from the job, which reports the state of its newest execution. */
function progressByJob(id: string, job: JsonObject): Progress | undefined {
  const newest = objectOf(job['latestCreatedExecution']);
  return lastId(textAt(newest, 'name')) === id ? REFERENCED[textAt(newest, 'completionStatus')] : undefined;
}

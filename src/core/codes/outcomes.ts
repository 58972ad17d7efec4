import { type CodeEntry, entry, note } from './entry.ts';

/** Codes for writes that neither succeeded nor definitely failed. */
export const OUTCOMES = {
  OPERATION_PENDING: entry(
    'uncertain',
    'The operation is still running',
    "`apply` stopped waiting for the cloud's long-running operation, because it reached a timeout or the limit in the step's `poll` setting. The operation goes on in the cloud, and the next apply checks how it ended.",
  ),
  KEY_UNUSED: entry(
    'provider',
    'The new key was made, but its secret was not stored',
    "The cloud returns a key's secret only once, so nobody can use the new key. infra deletes it, at once or in the next apply. The old key stays.",
  ),
  NO_WRITE_NEEDED: note(
    'A planned write was not needed',
    'The plan showed a write, but by its turn the resource was as the step declares it. The message says why.',
  ),
  WRITE_NOT_SENT: entry(
    'provider',
    'A planned write was not sent',
    'The plan showed a write, no request left for it, and nothing shows that it was needless. The step has failed, and the log does not record the change.',
  ),
  PARTLY_DONE: entry(
    'uncertain',
    'The step is partly done',
    "One of the step's requests has succeeded, and another has failed or had to wait.",
  ),
  OUTCOME_UNKNOWN: entry(
    'uncertain',
    'It is not known whether the write happened',
    'The request got no response, or an error after which it may still take effect.',
  ),
  NOT_APPLIED: entry(
    'provider',
    'The interrupted write did not happen',
    'An earlier run was interrupted during a request. infra has now read the resource, and found that the request had no effect.',
  ),
  OPEN_INTENT: note(
    'An earlier run left a request unfinished',
    'An earlier run ended before it recorded the outcome of a request. The request may or may not have taken effect.',
  ),
  RUN_IN_PROGRESS: note(
    'Another run is at work',
    'Another run has locked the stack, and one of its requests to the cloud is not finished. This run leaves it to the other run to record the result. If the request is a delete, no stack can take ownership of that resource meanwhile.',
  ),
  INTERRUPTED: entry(
    'uncertain',
    'Interrupted',
    'The run was stopped, for example by Ctrl-C. Each request that it sent has either finished, or is logged as uncertain.',
  ),
} as const satisfies Record<string, CodeEntry>;

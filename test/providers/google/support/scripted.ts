// A client whose responses a test states, for the rules that need no emulator.
import type { PresentObservation, WriteChange } from '../../../../src/core/steps/action-spec.ts';
import type { JsonObject, ValueObject } from '../../../../src/core/values/value.ts';
import type { Writing } from '../../../../src/providers/google/definition/define-resource.ts';
import { Reads } from '../../../../src/providers/google/read-kit/cached-reads.ts';
import { ABSENT, found } from '../../../../src/providers/google/read-kit/observations.ts';
import type { ApiCall, ApiResult, GoogleClient } from '../../../../src/providers/google/transport/client.ts';
import { failureOf } from '../../../../src/providers/google/transport/failures.ts';
import type { WriteOperation } from '../../../../src/providers/write-records.ts';
import { hurriedTiming, operationOf } from './cloud.ts';
import { declared, stepOf } from './steps.ts';

export const TOPIC = 'projects/acme-logs/topics/audit';
export const READ = {
  service: 'pubsub.googleapis.com',
  method: 'GET',
  path: `v1/${TOPIC}`,
  repeatability: 'read',
} as const;

export const ok = (body: JsonObject = {}) => ({ kind: 'ok', body }) as const;

export function refusal(status: number, message = 'No.') {
  const context = { service: READ.service, call: null, quotaProject: null, secrets: [] };
  return { kind: 'refused', failure: failureOf(status, { code: status, message }, context) } as const;
}

type Script = readonly ApiResult[] | ((call: ApiCall) => ApiResult);

/** A list gives its responses in turn, and repeats the last one. */
export function scripted(script: Script) {
  const calls: ApiCall[] = [];
  const client: GoogleClient = {
    call: async (call) => {
      calls.push(call);
      if (typeof script === 'function') return script(call);
      const answer = script[calls.length - 1] ?? script.at(-1);
      if (answer === undefined) throw new Error(`unexpected request: ${call.method} ${call.path}`);
      return answer;
    },
    close: async () => {},
  };
  return { client, calls, reads: new Reads(client) };
}

/** Its sleeps take no time, and it waits for no recent change. */
export function scriptedWriting(script: Script) {
  const { client, calls } = scripted(script);
  const { timing, sleeps } = hurriedTiming();
  const [progress, stop] = [[] as string[], new AbortController()];
  const writing: Writing = {
    client,
    timing,
    quotaProject: null,
    retryBudget: { outlasts: async () => false, interruptionOf: () => null, pause: async () => false },
    hooks: {
      signal: new AbortController().signal,
      stop: stop.signal,
      onOperation() {},
      onProgress: (_, message) => void progress.push(message),
    },
  };
  return { writing, calls, sleeps, progress, stop };
}

export const topicDeclaration = (input: ValueObject = {}) =>
  declared(stepOf('it', 'pubsub.topics.ensure', { name: TOPIC, ...input }));

/** The live topic, which is as declared unless `more` has a `change`. */
export function present(more: Partial<PresentObservation> = {}): PresentObservation {
  const declaration = topicDeclaration();
  return found(
    { declaration, desired: declaration.desired },
    { name: TOPIC },
    { id: TOPIC, actual: { name: TOPIC }, ...more },
  );
}

export function topicWrite(change: WriteChange, more: Partial<WriteOperation> = {}): WriteOperation {
  const declaration = topicDeclaration();
  return operationOf(declaration, declaration.desired, change === 'create' ? ABSENT : present(), change, more);
}

import { once } from '../../../core/values/value.ts';
import { ConcurrencyLimit } from '../../kit/concurrency-limit.ts';
import { EarlyAnswers } from '../../kit/prefetched-responses.ts';
import type { AheadReader } from '../../lifecycle-provider.ts';
import { kindOf } from '../actions.ts';
import { Reads } from '../read-kit/cached-reads.ts';
import { type ApiCall, type ApiResult, apiAt, type GoogleClient, MOST_AT_ONCE } from '../transport/client.ts';
import { openGoogleSession } from './session.ts';

/** A reader ahead, and the client with which one session takes its responses. */
export function readingAhead(client: GoogleClient, caller: string | undefined) {
  const answers = new EarlyAnswers<ApiResult>();
  const taking: GoogleClient = { ...client, call: (call) => answers.take(keyOf(call), () => client.call(call)) };
  // Reads that may prove needless get only half of an API's slots, so that they never hold up the planner's own.
  const roomOf = once(
    (api: string) => new ConcurrencyLimit(() => Math.floor((client.shareOf?.(api) ?? MOST_AT_ONCE) / 2)),
  );
  const ask = (call: ApiCall) =>
    answers.ask(keyOf(call), async (early) => {
      const room = roomOf(apiAt(call.service));
      const slot = room.enter();
      await Promise.race([slot, early.decided]);
      return await client.call({ ...call, early }).finally(() => void slot.then(() => room.leave()));
    });
  const reads = new Reads({ ...client, call: ask }, { caller });
  const ahead: AheadReader = {
    resolve: openGoogleSession(reads).resolve,
    read: (target) => {
      const { find, observe } = kindOf(target.declaration);
      return (find ?? observe)(target, reads);
    },
    drop: () => answers.drop(),
  };
  return { taking, ahead };
}

/** The host and the API's version are part of it. A client has one credential and one set of endpoints. */
function keyOf({ service, method, path, query, body, hasFallback }: ApiCall): string {
  return JSON.stringify([service, method, path, query, body, hasFallback]);
}

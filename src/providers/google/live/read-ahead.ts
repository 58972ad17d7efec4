import { EarlyAnswers } from '../../kit/early-answers.ts';
import type { AheadReader } from '../../lifecycle-provider.ts';
import { kindOf } from '../actions.ts';
import { Reads } from '../reads/reads.ts';
import type { ApiCall, ApiResult, GoogleClient } from '../transport/client.ts';
import { openGoogleSession } from './session.ts';

/** A reader ahead, and the client with which one session takes its responses. */
export function readingAhead(client: GoogleClient, caller: string | undefined) {
  const answers = new EarlyAnswers<ApiResult>();
  const taking: GoogleClient = { ...client, call: (call) => answers.take(keyOf(call), () => client.call(call)) };
  const ask = (call: ApiCall) => answers.ask(keyOf(call), (dropped) => client.call({ ...call, dropped }));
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

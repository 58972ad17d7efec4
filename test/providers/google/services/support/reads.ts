import type { JsonObject } from '../../../../../src/core/values/value.ts';
import type { ApiCall } from '../../../../../src/providers/google/transport/client.ts';
import { ok, refusal, scripted } from '../../support/scripted.ts';

/** `respond` gives a request's response, or the status of its refusal. */
export const readsFrom = (respond: (request: ApiCall) => JsonObject | number) =>
  scripted((call) => {
    const response = respond(call);
    return typeof response === 'number' ? refusal(response) : ok(response);
  }).reads;

// The options and members of a request that are not the step's planned fields. A plan names each one, unless a table
// says that it changes nothing. So one that nobody has thought about is shown.

import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import type { ChangeContext } from '../../../core/steps/action-spec.ts';
import { inlineValue } from '../../../core/text/inline-value.ts';
import { isAtOrBelow } from '../../../core/value-paths.ts';
import { displayObject, type Json, type JsonObject, objectOf } from '../../../core/values/value.ts';
import type { ApiRequest } from '../transport/client.ts';

/** The effect, as the end of a sentence. Null if it has none beyond the planned fields. A create has no `live`. */
type Effect = string | null | ((live: JsonObject | null, value: Json) => string | null);

/** By an option's name, or by a member's path, which covers the members inside it. */
export type Additions = Readonly<Record<string, Effect>>;

/** These address, guard, version or bill a request, whichever kind sends it. */
const PLUMBING: Additions = {
  updateMask: null,
  requestId: null,
  etag: null,
  ifGenerationMatch: null,
  ifMetagenerationMatch: null,
  userProject: null,
  accessPolicyVersion: null,
};

export function additionNotes(request: ApiRequest, context: ChangeContext, ofKind: Additions = {}): Diagnostic[] {
  const { change, desired, observation } = context;
  return Object.entries(request.added ?? request.query ?? {}).flatMap(([key, value]) => {
    const isDeclared = key in objectOf(displayObject(desired)['@options']);
    // The plan of a create or a delete lists the step's options with its fields.
    if (isDeclared && (change === 'create' || change === 'delete')) return [];
    const [, rule] = Object.entries({ ...PLUMBING, ...ofKind }).find(([path]) => isAtOrBelow(key, path)) ?? [];
    const effect = typeof rule === 'function' ? rule(observation && objectOf(observation.resource), value) : rule;
    if (effect === null) return [];
    const sent = value === null ? `clears ${key}` : `has ${key}: ${inlineValue(value)}`;
    return diagnostic('REQUEST_OPTION', `The request also ${sent}${effect === undefined ? '' : `, ${effect}`}.`);
  });
}

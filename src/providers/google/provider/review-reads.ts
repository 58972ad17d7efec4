// The reads that only a plan's review sends, for its warnings of references and of values.

import type { UndeclaredReference } from '../../../core/steps/name-checks.ts';
import { lazily } from '../../../core/values/value.ts';
import type { ReadSession } from '../../lifecycle-provider.ts';
import { GENERIC_KINDS } from '../actions.ts';
import { getRequest } from '../generic/model/requests.ts';
import { Resource } from '../generic/model/resource.ts';
import { Reads } from '../read-kit/cached-reads.ts';
import type { GoogleClient } from '../transport/client.ts';

/** A warning is not worth waiting out a rate limit. */
const TIME_LIMIT_MS = 15_000;

const loadQuestions = lazily(() => import('../name-checks/catalogue-questions.ts'));

/**
 * A reference takes the response from the session's `reads` if they have it. Any other read goes past them, to `client`:
 * a disabled API that it meets is not one that the plan's writes need.
 */
export function reviewReads(reads: Reads, client: GoogleClient): Pick<ReadSession, 'isMissing' | 'catalogueQuestions'> {
  const aside = lazily(() => new Reads(client, { signal: AbortSignal.timeout(TIME_LIMIT_MS) }));
  return {
    isMissing: (reference) => isMissing(reference, reads, aside),
    catalogueQuestions: async (step, all) => (await loadQuestions()).catalogueQuestions(step, all, aside),
  };
}

async function isMissing({ resourceType, name }: UndeclaredReference, reads: Reads, aside: () => Reads) {
  const api = GENERIC_KINDS.named(resourceType)?.api;
  const resource = api && Resource.find(api, { name }, false);
  if (resource == null) return false;
  const request = getRequest(resource, name);
  const unrepeated = { ...request, hasFallback: true };
  const earlier = [request, unrepeated].find((one) => reads.isCached(JSON.stringify(one)));
  const answer = await (earlier === undefined ? aside().get(unrepeated) : reads.get(earlier));
  if (answer.kind !== 'failed') return false;
  return answer.status === 404 ? true : { failure: answer.why };
}

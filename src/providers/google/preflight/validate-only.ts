import { sentence } from '../../../core/command-hints.ts';
import { detailText } from '../../../core/diagnostics.ts';
import { holdsHidden } from '../../../core/values/redaction-marks.ts';
import { isKnown, objectOf } from '../../../core/values/value.ts';
import type { PlannedWrite, PreflightFinding } from '../../preflight.ts';
import { mergeBehind } from '../generic/merge/comparison.ts';
import { type ApiWrite, createWrite, deleteWrite } from '../generic/model/requests.ts';
import type { Resource } from '../generic/model/resource.ts';
import { canRestore, withProjectNumber } from '../generic/read/observe.ts';
import { carriedTexts, liveSecrets } from '../generic/secrets/live-secrets.ts';
import { editToSend } from '../generic/write/edit.ts';
import { updateWrites } from '../generic/write/update-requests.ts';
import type { Reads } from '../read-kit/cached-reads.ts';
import type { ApiFailure, ApiRequest, GoogleClient } from '../transport/client.ts';
import { scrub } from '../transport/scrub-error-text.ts';
import { operationReader } from '../write-kit/operation-reader.ts';
import type { Preflight } from './missing-permissions.ts';
import { genericResource } from './places.ts';
import { QUESTION_BUDGET_MS } from './test-permissions.ts';

/**
 * Lets Google check a write's first request with `validateOnly`; later ones are built from its result.
 * Null: nothing was sent.
 */
export async function validate(
  write: PlannedWrite,
  { client, reads }: Preflight,
): Promise<'accepted' | PreflightFinding | null> {
  const resource = genericResource(write);
  const request = resource && (await validationRequest(write, resource, reads));
  if (resource === null || request === null) return null;
  const verdict = await verdictOn(write, resource, request, client);
  if (verdict === 'accepted' || write.observation === null) return verdict;
  // An update sends undeclared live values back, and a refusal may quote them.
  const { input, merged } = mergeBehind(write.observation);
  const carried = carriedTexts(input.live, resource.schema, merged.seen ?? null);
  return { ...verdict, detail: scrub(detailText(verdict), carried) };
}

async function verdictOn(
  write: PlannedWrite,
  resource: Resource,
  request: ApiRequest,
  client: GoogleClient,
): Promise<'accepted' | PreflightFinding> {
  const answer = await client.call({ ...request, repeatability: 'read', budgetMs: QUESTION_BUDGET_MS });
  if (answer.kind === 'refused') return refusal(write, answer.failure);
  if (answer.kind !== 'ok') return unchecked(answer.diagnostic);
  // Most APIs keep no operation of a validation, so none is polled.
  const operation = operationReader(resource)(request.service, answer.body);
  return operation.kind === 'refused' ? refusal(write, operation.failure) : 'accepted';
}

async function validationRequest(write: PlannedWrite, resource: Resource, reads: Reads): Promise<ApiRequest | null> {
  const { declaration, desired, observation, change } = write;
  // A part is written by methods of its holder, which the table does not describe.
  if (!isKnown(desired) || resource.rules.naming.part !== undefined || write.isReplacement) return null;
  const { live = {}, applied = {} } = observation === null ? {} : mergeBehind(observation).input;
  // An update sends the live resource's secrets back.
  const carried = liveSecrets(live, resource.schema, { models: [applied] });
  const hasSecrets = carried.size > 0 || (declaration.secrets?.size ?? 0) > 0;
  if (hasSecrets && change !== 'delete') return null;
  const first = await firstWrite(write, resource, reads);
  const slot = first?.method.validates;
  if (first === undefined || slot === undefined) return null;
  const request = first.build({ name: observation?.id ?? resource.name, body: live });
  if (holdsHidden(request)) return null;
  return slot.startsWith('?')
    ? { ...request, query: { ...request.query, [slot.slice(1)]: 'true' } }
    : { ...request, body: { ...objectOf(request.body), [slot]: true } };
}

async function firstWrite(write: PlannedWrite, resource: Resource, reads: Reads): Promise<ApiWrite | undefined> {
  const { change, observation } = write;
  if (change === 'delete') return deleteWrite(resource);
  if (observation !== null) {
    if (change !== 'update' || observation.restart !== undefined) return undefined;
    return updateWrites(
      resource,
      editToSend(resource, mergeBehind(observation), () => undefined),
    )[0];
  }
  // Only `apply` learns whether these creates turn into an update or an undelete.
  if (resource.isSingleton || canRestore(resource) || resource.collection.create?.validates === undefined)
    return undefined;
  const numbered = await withProjectNumber(resource, reads);
  return numbered.kind === 'ok' ? createWrite(numbered.value) : undefined;
}

/** Other refusals say nothing about the request: the method is missing, or the resource is busy. */
const ABOUT_THE_REQUEST = [400, 403];

function refusal(write: PlannedWrite, { status, message, diagnostic: why }: ApiFailure): PreflightFinding {
  const isPassing = why.code === 'THROTTLED' || why.code === 'CONFLICT';
  if (!ABOUT_THE_REQUEST.includes(status) || isPassing || /validate_?only/i.test(message)) return unchecked(why);
  const { detail, hint } = why;
  if (!write.waitsFor()) return { answer: 'no', detail: sentence`Google refuses the request. ${detail}`, hint };
  return {
    answer: 'unknown',
    detail: sentence`Google refuses the request now, but earlier steps may change that. ${detail}`,
    hint,
  };
}

function unchecked(why: ApiFailure['diagnostic']): PreflightFinding {
  return { answer: 'unknown', detail: sentence`Google did not validate the request. ${why.detail}`, hint: why.hint };
}

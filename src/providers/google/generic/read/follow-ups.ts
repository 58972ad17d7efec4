// A run may be killed between a create and the request that follows it. These functions find out what is left to do.

import { type Diagnostic, diagnostic } from '../../../../core/diagnostics.ts';
import { listOf } from '../../../../core/values/value.ts';
import type { Reads } from '../../read-kit/cached-reads.ts';
import { followUpWrite, type Live, ownWrite } from '../model/requests.ts';
import type { Resource } from '../model/resource.ts';

/** Whether the update after the create has arrived. A failed read counts as no, so that the plan shows the update. */
export async function wasSetLater(resource: Resource, live: Live, reads: Reads): Promise<boolean> {
  const { shownBy } = resource.rules.create;
  const read = shownBy && ownWrite(resource, shownBy.method, () => ({}));
  if (!read) return false;
  const answer = await reads.get(read.build(live));
  return answer.kind === 'ok' && listOf(answer.value[shownBy.list]).length > 0;
}

/** Names the part that the create's follow-up should have deleted, unless a step of the stack declares it. */
export function unfinishedCreate(resource: Resource, live: Live, stackUrns?: () => readonly string[]): Diagnostic[] {
  const { followUp } = resource.rules.create;
  const part = followUpWrite(resource) === null ? null : followUp?.leftover(live.body);
  if (part == null) return [];
  const name = `${live.name}/${part}`;
  if (stackUrns?.().some((urn) => urn.endsWith(`:${name}`))) return [];
  const detail = `${name} exists, although the step has ${followUp?.option}. Only the run that creates the resource deletes it.`;
  const hint = 'Add a delete step for it. To keep it, give it a step or remove the option.';
  return [diagnostic('CREATE_UNFINISHED', detail, { hint })];
}

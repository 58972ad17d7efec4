import type { Change } from '../../../core/changes/change.ts';
import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import { textAt } from '../../../core/values/value.ts';
import type { Target } from '../../read-records.ts';
import { LISTED_KINDS } from '../actions.ts';
import type { Live } from '../live-resource.ts';
import { listInStack } from '../read/related-folders.ts';
import { deploymentsAfter, deploys } from '../uses/use-graph-facts.ts';
import type { Reads } from '../yc/reads.ts';

const TAG = 'function_tag';

/** Warns of each trigger that calls a function by a tag which its new version does not get. */
export async function triggersLeftBehind(
  live: Live,
  change: Change,
  target: Target,
  reads: Reads,
): Promise<readonly Diagnostic[]> {
  const tags = deploys(live, change) ? deploymentsAfter(live, change, target.desired).flatMap((one) => one.tags) : [];
  const callers = LISTED_KINDS.find(({ fields }) => fields.some(({ input }) => input.key === TAG));
  // Only a plan shows the warning.
  if (tags.length === 0 || target.plan === null || callers === undefined) return [];
  const triggers = await listInStack(callers, reads, target).catch(() => []);
  return triggers.flatMap(({ id, name, fields }) => {
    const step = target.peers?.find(({ urn }) => target.urnsOf?.(id).includes(urn ?? ''));
    const tag = textAt({ ...fields, ...step?.desired }, TAG);
    if (fields['function_id'] !== live.id || !tags.includes(tag)) return [];
    const detail = `The trigger ${name} calls the tag ${tag}, which stays on an older version. So the new version gets none of its calls.`;
    return diagnostic('NOT_IN_EFFECT', detail, { hint: `To move the tag to the new version, add ${tag} to "tags".` });
  });
}

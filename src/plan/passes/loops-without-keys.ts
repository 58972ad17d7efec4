import { diagnostic } from '../../core/diagnostics.ts';
import { stackPrefix, withoutKeys } from '../../core/steps/address.ts';
import { localAddress } from '../../core/steps/step.ts';
import { isKeptByPosition, ownedInLoop } from '../../ownership/identity/shifted-loops.ts';
import { titleOf } from '../../ownership/identity/step-resources.ts';
import type { PlanDraft } from '../plan-draft.ts';
import type { PreparedStep } from '../prepare/link-steps.ts';
import type { Prepared } from '../prepare/prepare.ts';

const HINT = 'Give each element a `key`, `id` or `name` before the first apply, or loop over a map.';

/** Warns once of each new loop whose resources would be tied to positions. Keys cost nothing until the first apply. */
export function warnOfLoopsWithoutKeys({ context, own }: PlanDraft): void {
  const tied = own.filter(
    ({ item, kind }) => kind === 'ensure' && item.step.lacksKey && needsPosition(item, context.prepared),
  );
  const loops = Map.groupBy(
    tied,
    ({ item }) => `${stackPrefix(item.step.selectedStack)}${item.playbook}/${loopName(item)}`,
  );
  for (const runs of loops.values()) {
    const first = runs.find(({ change }) => change === 'create');
    if (first === undefined || runs.some(({ item }) => ownedInLoop(item, context.ownership).length > 0)) continue;
    const detail = `The elements of ${loopName(first.item)} are identified by position. ${consequenceFor(first.item)}`;
    first.note(diagnostic('LOOP_WITHOUT_KEYS', detail, { hint: HINT }));
  }
}

function consequenceFor(item: PreparedStep): string {
  const title = titleOf(item);
  if (title === undefined || title.isMadeAnew)
    return 'If you later insert or remove one, the steps after it are blocked.';
  const outcome = title.hasContents ? 'its step is blocked' : "it gets that one's resource, by a rename";
  return `If another element later takes the place of one, ${outcome}.`;
}

/** A key needs it on any cloud if an expression stores its secret, because the log has that with its index. */
function needsPosition(item: PreparedStep, { declared }: Prepared): boolean {
  const secrets = (item.declaration.storedBy ?? []).flatMap((one) => [
    ...(declared.get(one)?.step.secrets?.values() ?? []),
  ]);
  return isKeptByPosition(item) || titleOf(item)?.canUpdate === true || secrets.some(({ form }) => form !== null);
}

/** The looped step, which may be the use of a module. */
function loopName({ step }: PreparedStep): string {
  return withoutKeys(localAddress(step).replace(/\[\d+\].*/, ''));
}

import { type Owned, stackName } from '../../core/log/fold.ts';
import { type Phrase, phrase } from '../../core/steps/reason-phrases.ts';
import type { Ownership } from '../../ownership/identity/resource-index.ts';
import { StepResources } from '../../ownership/identity/step-resources.ts';
import { isNameOf } from '../../ownership/identity/target-selection.ts';
import type { Deletion } from '../../ownership/protection/deletion-candidates.ts';
import type { Planning } from '../context.ts';
import { readAsDeclared } from '../decide/read-without-planning.ts';
import type { PreparedStep } from '../prepare/link-steps.ts';
import { recordedBy } from './undeclared-resources.ts';

/**
 * By cloud id, the resources that the candidates' deletes would take along although a step declares them, each with the
 * words for that step. A resource of a playbook outside the run counts as declared, and so does an excluded one.
 */
export async function declaredAlong(
  context: Planning,
  { candidates, live }: Pick<Deletion, 'candidates' | 'live'>,
): Promise<ReadonlyMap<string, Phrase>> {
  const { ownership, prepared } = context;
  const ids = candidates.flatMap(({ owned }) =>
    ownership.idsTakenAlongBy(owned, live?.get(ownership.keyOf(owned.urn))),
  );
  const declared = new Map<string, Phrase>();
  if (ids.length === 0) return declared;
  const resources = new StepResources(ownership, prepared.declared);
  const ensures = [...prepared.declared.values()].filter(({ spec }) => spec.kind === 'ensure');
  const deletes = [...prepared.steps.values()].filter(({ spec, held }) => spec.kind === 'delete' && held === null);
  const deleted = new Set(deletes.map((item) => resources.ownedOf(item)?.resourceId));
  const isOfRun = recordedBy([prepared.playbook], prepared.options);
  const isExcluded = (owned: Owned) =>
    prepared.options.excludes.some((word) => isNameOf(ownership, owned, word, prepared.options));
  for (const id of ids.filter((one) => !deleted.has(one))) {
    const outside = ownership.withBareId(id).find((owned) => !isOfRun(owned));
    if (outside !== undefined)
      declared.set(id, phrase('declared_by_stack', outside.stack, outside.step ?? outside.urn));
    else if (ownership.withBareId(id).some(isExcluded)) declared.set(id, phrase('excluded'));
  }
  const hasUnowned = ids.some((id) => ownership.withBareId(id).length === 0);
  const steps = ensures.map(async (item) => {
    const isUnrecorded = hasUnowned && mayBeTakenAlong(ownership, item) && resources.ownedOf(item) === null;
    return { item, id: isUnrecorded ? await liveIdOf(context, item) : resources.ownedOf(item)?.resourceId };
  });
  for (const { item, id } of await Promise.all(steps))
    if (id && ids.includes(id)) declared.set(id, phrase('declared_by_stack', stackName(item.stack), item.step.address));
  return declared;
}

function mayBeTakenAlong(ownership: Ownership, { spec }: PreparedStep): boolean {
  return ownership.hasTrait(spec, 'losesData') || ownership.hasTrait(spec, 'holdsData');
}

/** Reads the cloud id of a step that the log lacks, such as the first step of a removed machine's disk. */
async function liveIdOf(context: Planning, { step }: PreparedStep): Promise<string | null> {
  const { seen } = await readAsDeclared(context, step.address);
  return seen.kind === 'present' ? seen.id : null;
}

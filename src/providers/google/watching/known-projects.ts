// The projects that a run knows, by number. A service agent's address has only that. Nothing here sends a request.
import type { Owned } from '../../../core/log/fold.ts';
import type { LiveGrant } from '../../../core/steps/authoritative-grants.ts';
import { textAt } from '../../../core/values/value.ts';
import { projectOfAgent } from '../iam/service-agents.ts';
import type { Reads } from '../read-kit/cached-reads.ts';
import { isDefaultGrantOfAgent } from '../services/project-roles.ts';
import { projectOf } from '../tables/names.ts';
import { isNumber } from '../transport/failure-details.ts';
import { subjectOfFact } from './audit-subjects.ts';

/** `policies` has the live grants on each checked project, by its id or number. */
export function knownProjects(
  owned: readonly Owned[],
  policies: ReadonlyMap<string, readonly LiveGrant[]>,
  reads: Reads,
): readonly string[] {
  const numbers = new Set([...reads.projectNumbers.values(), ...[...policies.keys()].filter(isNumber)]);
  const numbered = new Set([...numbers, ...[...reads.projectNumbers.keys()].map(projectOf)]);
  for (const one of owned.filter(({ provider }) => provider === 'google')) {
    const number = reads.projectNumbers.get(one.resourceId ?? '') ?? projectOf(one.resourceId ?? '');
    if (!isNumber(number)) continue;
    numbers.add(number);
    numbered.add(projectOf(subjectOfFact(one)?.home ?? ''));
  }
  const inferred = [...policies].flatMap(([project, grants]) => (numbered.has(project) ? [] : numberInPolicy(grants)));
  return [...numbers, ...inferred];
}

/** Google gives a project's own agents their roles on it. So its number is the one that most such grants have. */
function numberInPolicy(grants: readonly LiveGrant[]): readonly string[] {
  const numbers = grants
    .map(({ desired }) => ({ role: textAt(desired, 'role'), member: textAt(desired, 'member') }))
    .filter(isDefaultGrantOfAgent)
    .flatMap(({ member }) => projectOfAgent(member) ?? []);
  const [first = [], second = []] = [...Map.groupBy(numbers, (one) => one).values()].sort(
    (a, b) => b.length - a.length,
  );
  return first.length > second.length ? first.slice(0, 1) : [];
}

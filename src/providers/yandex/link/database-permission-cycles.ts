// A database is created after its owner, and before each user that has it in `permissions`. That can be a circle.

import type { Diagnostic } from '../../../core/diagnostics.ts';
import { closureOf } from '../../../core/graph.ts';
import type { InputProblem } from '../../../core/steps/action-spec.ts';
import { problem } from '../../kit/inputs.ts';
import { stepDiagnostic } from '../../kit/linking.ts';
import type { Draft, ResourceDraft } from './drafts.ts';

/** An error for each permission on a database that can't exist before its user. */
export function circularPermissions(
  drafts: readonly ResourceDraft[],
  inferred: ReadonlyMap<Draft, readonly string[]>,
): readonly Diagnostic[] {
  const edges = new Map([...inferred].map(([{ step }, earlier]) => [step.address, earlier]));
  const databases = drafts.filter(({ definition }) => definition.child?.listedIn === 'permissions');
  return databases.flatMap((database) => {
    const { address } = database.step;
    const needed = closureOf([address], edges);
    const users = drafts.filter((one) => needed.has(one.step.address) && inferred.get(one)?.includes(address));
    return users.map((user) => stepDiagnostic(user.step, circleProblem(user, database)));
  });
}

function circleProblem(user: ResourceDraft, { values: { name, owner } }: ResourceDraft): InputProblem {
  if (owner === user.values['name']) {
    const detail = `"permissions" lists the database ${name}, which this user owns. A database is created after its owner.`;
    return problem(
      ['permissions'],
      detail,
      'INVALID_VALUE',
      `Take ${name} out of "permissions": an owner has that permission anyway.`,
    );
  }
  const detail = `"permissions" lists the database ${name}, whose owner ${owner} waits for a database of this user.`;
  const hint = `Take ${name} out of "permissions", and give that permission with yc. infra leaves undeclared permissions alone.`;
  return problem(['permissions'], detail, 'INVALID_VALUE', hint);
}

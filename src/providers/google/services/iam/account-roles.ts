// The roles that end with a deleted account. Only its own project is read: no request lists its roles elsewhere.

import { type Assessment, joinAssessments } from '../../../../core/steps/write-assessment.ts';
import { type JsonObject, objectOf, textAt } from '../../../../core/values/value.ts';
import { grantName, grantsLost, lossesUnread } from '../../../kit/losses.ts';
import { discovery } from '../../../kit/reader-support.ts';
import type { BuiltKind } from '../../generic/model/kind-rules.ts';
import { sameMember } from '../../iam/members.ts';
import { readPolicy } from '../../iam/requests.ts';
import type { Reads } from '../../read-kit/cached-reads.ts';
import { grantsIn } from '../cloudresourcemanager/binding.ts';

export function withLostRoles(built: BuiltKind): Pick<BuiltKind, 'assess'> {
  return {
    assess: async (write, target, reads) => {
      const usual = built.assess(write, target, reads);
      if (write.kind !== 'delete') return await usual;
      const isReplaced = target.declaration.replacedBy !== undefined;
      const [own, ofRoles] = await Promise.all([usual, lostRoles(objectOf(write.live.resource), isReplaced, reads)]);
      return joinAssessments(own, ofRoles);
    },
  };
}

/** A replacement warns of them all, because a step that grants the account a role blocks its replacement. */
async function lostRoles(account: JsonObject, isReplaced: boolean, reads: Reads): Promise<Assessment> {
  const [, projectId, , email] = textAt(account, 'name').split('/');
  const project = `projects/${projectId}`;
  const read = await discovery(async () => grantsIn(project, await readPolicy(project, reads)));
  if (read.kind === 'failed') return lossesUnread('roles', read.why);
  const held = read.found.filter(({ member }) => sameMember(member, `serviceAccount:${email}`));
  return { obstacles: [], warnings: isReplaced ? grantsLost(held) : [], lostParts: held.map(grantName) };
}

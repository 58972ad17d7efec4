import { diagnostic } from '../../../core/diagnostics.ts';
import { hideLike } from '../../../core/secrets/secret-keys.ts';
import type { Declaration } from '../../../core/steps/action-spec.ts';
import {
  type Assessment,
  joinAssessments,
  NO_OBJECTION,
  obstructed,
  type Write,
} from '../../../core/steps/write-assessment.ts';
import { display, listAt, textAt } from '../../../core/values/value.ts';
import { withDangers } from '../../kit/build-change.ts';
import { about } from '../../kit/linking.ts';
import type { ReadSession } from '../../lifecycle-provider.ts';
import type { Resolution, Target } from '../../read-records.ts';
import { actionNamed, kindOf } from '../actions.ts';
import { googleCatalogue } from '../catalogue.ts';
import { pathsIn, withFolders } from '../definition/folder-paths.ts';
import { displayPath } from '../definition/inputs.ts';
import { ancestryOf, checkGuardLive } from '../guard.ts';
import { noTree } from '../link/folder-references.ts';
import { type Answer, failedRead, type Reads, valueOr } from '../read-kit/cached-reads.ts';
import { lookUpFolder } from '../read-kit/folder-path.ts';
import { earlyCertificateSwitch } from '../services/certificate-switch.ts';

export function openGoogleSession(reads: Reads): ReadSession {
  return {
    lookUp: async (declaration, path) => valueOr<string | null>(await lookUp(declaration, path, reads), null),
    resolve: (target) => resolve(target, reads),
    observe: async (target) =>
      withDangers(await kindOf(target.declaration).observe(target, reads), target, googleCatalogue),
    assess: (write, target) => assess(write, target, reads),
    insteadOfReplacement: async (...asked) => (await import('./replacement-checks.ts')).insteadOfReplacement(...asked),
    read: async (declaration, desired) => {
      const read = actionNamed(declaration.action.name)?.action.read;
      if (read === undefined) throw new TypeError(`${declaration.action.name} is no read`);
      const answer = await read(desired, reads);
      if (answer.kind === 'failed') return { kind: 'failed', why: about(declaration, answer.why) };
      const models = listAt(declaration.options, 'secretModels').map(display);
      const listed = models.length === 0 ? [] : Object.keys(answer.value).map((member) => ({ [member]: models }));
      return { kind: 'done', resource: hideLike(answer.value, [...models, ...listed]) };
    },
    surveyPolicy: async (target, query) =>
      target.declaration.action.generic === undefined
        ? (await import('../watching/live-grants.ts')).surveyPolicy(target, query, reads)
        : (await import('../watching/live-members.ts')).surveyMembers(target, query, reads),
    reviewAccess: async (query) => (await import('./access-review.ts')).reviewAccess(query, reads),
    checkGuard: (guard, parents) => checkGuardLive(guard, parents, reads),
    ancestryOf: (place, guard) => ancestryOf(place, guard, reads),
  };
}

async function assess(write: Write, target: Target, reads: Reads): Promise<Assessment> {
  const { declaration } = target;
  const own = (await kindOf(declaration).assess?.(write, target, reads)) ?? NO_OBJECTION;
  if (write.kind === 'update')
    return joinAssessments(own, obstructed(...(await earlyCertificateSwitch(write.live, target, reads))));
  if (write.kind !== 'delete' || declaration.replacedBy === undefined) return own;
  const { assessReplacement } = await import('./replacement-checks.ts');
  return joinAssessments(own, await assessReplacement(declaration, declaration.replacedBy, write.live, reads));
}

/** Looks up the remaining folder paths, and normalises values that came from other steps' results. */
async function resolve({ declaration, desired: given }: Target, reads: Reads): Promise<Resolution> {
  const resource = declaration.action.generic === undefined ? actionNamed(declaration.action.name)?.resource : null;
  const desired = resource == null ? given : { ...given, ...resource.normalize?.(given) };
  const key = resource?.placeKey ?? '';
  const place = textAt(desired, key);
  const ids = new Map<string, string>();
  for (const path of displayPath(place) === null ? pathsIn(desired) : [place]) {
    const folder = await lookUp(declaration, path, reads);
    if (folder.kind === 'failed') return { kind: 'failed', why: about(declaration, folder.why) };
    ids.set(path, folder.value);
  }
  if (ids.size === 0) return { kind: 'resolved', desired };
  const id = ids.get(place);
  return { kind: 'resolved', desired: id === undefined ? withFolders(desired, ids) : { ...desired, [key]: id } };
}

async function lookUp({ options }: Declaration, path: string, reads: Reads): Promise<Answer<string>> {
  const tree = textAt(options, 'organization');
  if (tree !== '') return await lookUpFolder(tree, displayPath(path) ?? [], reads);
  const { code, detail, hint = null } = noTree([], path);
  return failedRead(diagnostic(code, detail, { hint }));
}

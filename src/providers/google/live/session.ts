import { diagnostic } from '../../../core/diagnostics.ts';
import { hideLike } from '../../../core/secrets/secret-places.ts';
import type { Observation } from '../../../core/steps/resource.ts';
import { display, listAt, textAt } from '../../../core/values/value.ts';
import { compared } from '../../kit/change.ts';
import { about } from '../../kit/linking.ts';
import type { ReadSession, Resolution, Target } from '../../lifecycle-provider.ts';
import { actionNamed, kindOf } from '../actions.ts';
import { googleCatalogue } from '../catalogue.ts';
import { displayPath } from '../definition/inputs.ts';
import { ancestryOf, checkGuardLive } from '../guard.ts';
import { noTree } from '../link/places.ts';
import { lookUpFolder } from '../reads/folder-path.ts';
import type { Reads } from '../reads/reads.ts';

export function openGoogleSession(reads: Reads): ReadSession {
  return {
    resolve: (target) => resolve(target, reads),
    observe: async (target) => compared(await observe(target, reads), target, googleCatalogue),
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
      (await import('../watching/live-grants.ts')).surveyPolicy(target, query, reads),
    checkGuard: (guard, parents) => checkGuardLive(guard, parents, reads),
    ancestryOf: (place, guard) => ancestryOf(place, guard, reads),
  };
}

async function observe(target: Target, reads: Reads): Promise<Observation> {
  const { declaration } = target;
  const seen = await kindOf(declaration).observe(target, reads);
  if (seen.kind !== 'present' || declaration.replacedBy === undefined) return seen;
  const { replacementBlockers } = await import('./replacing.ts');
  const blockers = await replacementBlockers(declaration, declaration.replacedBy, seen, reads);
  return { ...seen, blockers: [...seen.blockers, ...blockers] };
}

/** Looks up paths of display names, and normalises values that came from other steps' results. */
async function resolve(target: Target, reads: Reads): Promise<Resolution> {
  const { declaration } = target;
  if (declaration.action.generic !== undefined) return { kind: 'resolved', desired: target.desired };
  const resource = actionNamed(declaration.action.name)?.resource;
  const desired = { ...target.desired, ...resource?.normalize?.(target.desired) };
  const key = resource?.placeKey;
  const names = key === undefined ? null : displayPath(textAt(desired, key));
  if (key === undefined || names === null) return { kind: 'resolved', desired };
  const tree = textAt(declaration.options, 'organization');
  if (tree === '') {
    const { code, detail, hint = null } = noTree(key, textAt(desired, key));
    return { kind: 'failed', why: about(declaration, diagnostic(code, detail, { hint })) };
  }
  const folder = await lookUpFolder(tree, names, reads);
  if (folder.kind === 'failed') return { kind: 'failed', why: about(declaration, folder.why) };
  return { kind: 'resolved', desired: { ...desired, [key]: folder.value } };
}

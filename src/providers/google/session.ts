import { diagnostic } from '../../core/diagnostics.ts';
import { isMap, type Json, textAt, type ValueObject } from '../../core/value.ts';
import { scalar } from '../kit/inputs.ts';
import { about } from '../kit/linking.ts';
import type { ReadSession, Resolution, Target } from '../lifecycle-provider.ts';
import { actionNamed, isResource, kindOf } from './actions.ts';
import { checkGuardLive } from './guard.ts';
import { displayPath, lookUpFolder, parentReference } from './hierarchy/folder-path.ts';
import { withCollection } from './inputs.ts';
import { noTree } from './link/places.ts';
import type { Reads } from './reads.ts';

export function openGoogleSession(reads: Reads): ReadSession {
  return {
    resolve: (target) => resolve(target, reads),
    observe: (target) => kindOf(target.declaration).observe(target, reads),
    read: async (declaration, desired) => {
      const read = actionNamed(declaration.action.name)?.action.read;
      if (read === undefined) throw new TypeError(`${declaration.action.name} is no read`);
      const answer = await read(desired, reads, declaration.options);
      return answer.kind === 'ok'
        ? { kind: 'done', resource: answer.value as Json }
        : { kind: 'failed', why: about(declaration, answer.why) };
    },
    checkGuard: (guard, parents) => checkGuardLive(guard, parents, reads),
  };
}

/** Looks up paths of display names, and normalises values that came from other steps' results. */
async function resolve(target: Target, reads: Reads): Promise<Resolution> {
  const { declaration } = target;
  if (declaration.action.generic !== undefined) return { kind: 'resolved', desired: target.desired };
  const desired = inOurForm(target.desired);
  const definition = actionNamed(declaration.action.name)?.definition;
  const key = definition !== undefined && isResource(definition) ? definition.placeKey : undefined;
  const names = key === undefined ? null : displayPath(textAt(desired, key));
  if (key === undefined || names === null) return { kind: 'resolved', desired };
  const tree = textAt(declaration.options, 'organization');
  if (tree === '') {
    const { code, detail, hint = null } = noTree(key, textAt(desired, key));
    return { kind: 'failed', why: about(declaration, diagnostic(code, detail, { hint })) };
  }
  const found = await lookUpFolder(tree, names, reads);
  return found.kind === 'found'
    ? { kind: 'resolved', desired: { ...desired, [key]: found.name } }
    : { kind: 'failed', why: about(declaration, found.why) };
}

function inOurForm(desired: ValueObject): ValueObject {
  const { parent, billing_account, display_name, labels } = desired;
  return {
    ...desired,
    ...(typeof parent === 'string' ? { parent: parentReference(parent) } : {}),
    ...(display_name === undefined ? {} : { display_name: scalar(display_name) ?? display_name }),
    ...(isMap(labels)
      ? { labels: Object.fromEntries(Object.entries(labels).map(([key, value]) => [key, scalar(value) ?? value])) }
      : {}),
    ...(typeof billing_account === 'string'
      ? { billing_account: withCollection('billingAccounts', billing_account) }
      : {}),
  };
}

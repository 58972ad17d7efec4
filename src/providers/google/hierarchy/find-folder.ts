import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import type { Observation } from '../../../core/resource.ts';
import { isMap, type JsonObject, textAt } from '../../../core/value.ts';
import type { Target } from '../../lifecycle-provider.ts';
import {
  ABSENT,
  etagOf,
  found,
  isActive,
  isInsidePending,
  knownPlace,
  placeUnknown,
  purgeTimeOf,
  stateOf,
  unreadable,
} from '../observing.ts';
import type { Answer, Reads } from '../reads.ts';
import { folderNameTaken, wayBetweenNames } from './folder-clash.ts';
import { displayPath, lookUpFolder } from './folder-path.ts';
import { folderTail, folderUrn, projectUrn } from './urns.ts';

export const FOLDER_RETENTION_DAYS = 30;

function normalizeFolder(resource: JsonObject): JsonObject {
  return { parent: textAt(resource, 'parent'), display_name: textAt(resource, 'displayName') };
}

export async function findFolder(target: Target, reads: Reads): Promise<Observation> {
  const parent = knownPlace(target, 'parent');
  const name = textAt(target.desired, 'display_name');
  if (parent === null && !isInsidePending(target)) return placeUnknown(target, 'parent');
  if (parent !== null) {
    const listed = await reads.foldersIn(parent);
    if (listed.kind === 'failed') return unreadable(listed, target);
    const matches = listed.value.filter((item) => isActive(item) && textAt(item, 'displayName') === name);
    const [match] = matches;
    if (matches.length > 1) return ambiguousFolder(target, matches);
    if (match !== undefined) return (await renameBlockedBy(match, target, reads)) ?? (await see(match, target, reads));
  }
  const former = await formerFolder(target, reads);
  if (former !== null) return 'unclear' in former ? former.unclear : see(former.folder, target, reads);
  return (await observeRecorded(target, reads)) ?? (await halfWayFolder(target, reads)) ?? ABSENT;
}

/** The step's own folder (by the log or by `was`), where a different folder already has the name that it should get. */
async function renameBlockedBy(match: JsonObject, target: Target, reads: Reads): Promise<Observation | null> {
  if (target.resourceId === textAt(match, 'name')) return null;
  const recorded = (await observeRecorded(target, reads)) ?? (await observeFormer(target, reads));
  if (recorded?.kind !== 'present' || recorded.id === textAt(match, 'name') || target.forDelete) return recorded;
  const taken = folderNameTaken(textAt(match, 'name'), textAt(match, 'parent'), textAt(match, 'displayName'));
  return { ...recorded, blockers: [...recorded.blockers, taken] };
}

async function observeFormer(target: Target, reads: Reads): Promise<Observation | null> {
  const former = await formerFolder(target, reads);
  return former !== null && 'folder' in former ? see(former.folder, target, reads) : null;
}

/** Reads the folder by the id in the log. A deleted folder counts only with `undelete: true`. */
async function observeRecorded(target: Target, reads: Reads): Promise<Observation | null> {
  if (target.resourceId === null || !target.resourceId.startsWith('folders/')) return null;
  const answer = await reads.folder(target.resourceId);
  if (answer.kind === 'failed')
    return answer.status === 403 || answer.status === 404 ? null : unreadable(answer, target);
  const counts = isActive(answer.value) || (!target.forDelete && target.declaration.options['undelete'] === true);
  return counts ? see(answer.value, target, reads) : null;
}

async function see(resource: JsonObject, target: Target, reads: Reads): Promise<Observation> {
  const way = target.forDelete ? {} : await wayBetweenNames(resource, target, reads);
  return found(resource, {
    id: textAt(resource, 'name'),
    byName: true,
    actual: normalizeFolder(resource),
    etag: etagOf(resource),
    state: stateOf(resource),
    purgeTime: purgeTimeOf(resource, FOLDER_RETENTION_DAYS),
    blockers: target.forDelete ? await contents(textAt(resource, 'name'), target, reads) : [],
    ...way,
  });
}

/** The contents that block a delete, each with its URN, so that the planner can drop those that it deletes too. */
async function contents(name: string, target: Target, reads: Reads): Promise<readonly Diagnostic[]> {
  const [folders, projects] = await Promise.all([reads.foldersIn(name), reads.projectsIn(name)]);
  const own = target.declaration.urn;
  const inside = own === null ? name : folderTail(own);
  return [
    ...blocking(folders, target, (item) => ({
      urn: folderUrn(inside, textAt(item, 'displayName')),
      what: `the folder "${textAt(item, 'displayName')}" (${textAt(item, 'name')})`,
    })),
    ...blocking(projects, target, (item) => ({
      urn: projectUrn(textAt(item, 'projectId')),
      what: `the project ${textAt(item, 'projectId')}`,
    })),
  ];
}

function blocking(
  answer: Answer<readonly JsonObject[]>,
  target: Target,
  say: (item: JsonObject) => { readonly urn: string; readonly what: string },
): readonly Diagnostic[] {
  const { address } = target.declaration;
  if (answer.kind === 'failed') {
    return [
      diagnostic('FOLDER_NOT_EMPTY', `The folder's contents can't be listed: ${answer.why.detail}`, {
        address,
        severity: 'warning',
      }),
    ];
  }
  return answer.value.filter(isActive).map((item) => {
    const { urn, what } = say(item);
    return diagnostic('FOLDER_NOT_EMPTY', `The folder contains ${what}.`, {
      address,
      urn,
      hint: 'Delete or move the contents first.',
    });
  });
}

type FormerFolder = { readonly folder: JsonObject } | { readonly unclear: Observation } | null;

/** Finds the folder by the former name or parent in `was`. */
async function formerFolder(target: Target, reads: Reads): Promise<FormerFolder> {
  const was = target.declaration.options['was'];
  if (!isMap(was)) return null;
  const parent = await formerParent(textAt(was, 'parent') || (knownPlace(target, 'parent') ?? ''), target, reads);
  if (parent === '') return null;
  const listed = await reads.foldersIn(parent);
  if (listed.kind === 'failed') return { unclear: unreadable(listed, target) };
  const name = textAt(was, 'display_name') || textAt(target.desired, 'display_name');
  const matches = listed.value.filter((item) => isActive(item) && textAt(item, 'displayName') === name);
  const [match] = matches;
  if (matches.length > 1) return { unclear: ambiguousFolder(target, matches) };
  return match === undefined ? null : { folder: match };
}

/**
 * An interrupted run may have renamed the folder without moving it, or the reverse. Such a folder could also be an
 * unrelated one, so the user has to decide.
 */
async function halfWayFolder(target: Target, reads: Reads): Promise<Observation | null> {
  const was = target.declaration.options['was'];
  const parent = knownPlace(target, 'parent');
  if (!isMap(was) || parent === null || textAt(was, 'parent') === '' || textAt(was, 'display_name') === '') return null;
  const former = await formerParent(textAt(was, 'parent'), target, reads);
  const places = [
    { parent: former, display_name: textAt(target.desired, 'display_name') },
    { parent, display_name: textAt(was, 'display_name') },
  ];
  for (const place of places) {
    const listed = place.parent === '' ? null : await reads.foldersIn(place.parent);
    const match =
      listed?.kind === 'ok'
        ? listed.value.find((item) => isActive(item) && textAt(item, 'displayName') === place.display_name)
        : undefined;
    if (match !== undefined) return halfWay(match, place, target);
  }
  return null;
}

function halfWay(resource: JsonObject, place: JsonObject, target: Target): Observation {
  const detail = `${textAt(resource, 'name')} "${textAt(resource, 'displayName')}" may be this folder, renamed or moved half-way, or another one.`;
  const { address, urn } = target.declaration;
  const was = `was: { parent: ${String(place['parent'])}, display_name: ${JSON.stringify(place['display_name'])} }`;
  const hint = `If it is this folder, write ${was}. Otherwise remove "was".`;
  return { kind: 'unreadable', why: diagnostic('AMBIGUOUS', detail, { address, urn, hint }) };
}

/** Resolves a path of display names. Returns '' if that folder is gone. */
async function formerParent(written: string, target: Target, reads: Reads): Promise<string> {
  const names = displayPath(written);
  if (names === null) return written;
  const found = await lookUpFolder(textAt(target.declaration.options, 'organization'), names, reads);
  return found.kind === 'found' ? found.name : '';
}

function ambiguousFolder(target: Target, matches: readonly JsonObject[]): Observation {
  const names = matches.map((item) => textAt(item, 'name')).join(', ');
  const { address, urn } = target.declaration;
  const why = diagnostic(
    'AMBIGUOUS',
    `More than one active folder has the display name "${textAt(target.desired, 'display_name')}" there: ${names}.`,
    { address, urn },
  );
  return { kind: 'unreadable', why };
}

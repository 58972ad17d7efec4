import {
  deletionWords,
  emailsIn,
  field,
  isAccount,
  isCallerDenied,
  isMissing,
  isSameProject,
  type LateEffect,
  type LateEffects,
  namesIn,
} from '../../write-kit/match-refusal-to-change.ts';

/** The creator's permissions on a new project or folder take time to propagate, like any grant. */
const isNotYetOurs: LateEffect = (change, refused) => {
  const { failure, project, declared } = refused;
  const id = field(change, 'project_id');
  const names = [...(id === '' ? [] : [`projects/${id}`]), change.resourceId ?? ''].filter((name) => name !== '');
  const isInside = (id !== '' && [project, refused.quotaProject].includes(id)) || hasName(declared, names);
  const isDenied = isCallerDenied(failure) && emailsIn(failure).every((email) => !isAccount(email));
  const isUnknown = isMissing(failure) && namesIn(failure).some((name) => names.includes(name));
  const isAboutOthers = namesIn(failure).some((name) => isOfOtherProject(name, id));
  return ((isInside && isDenied && !isAboutOthers) || isUnknown) && `the new ${change.resourceType} ${id || names[0]}`;
};

const isStillInFolder: LateEffect = (change, { failure }) =>
  failure.diagnostic.code === 'FOLDER_NOT_EMPTY' && deletionWords(change);

const CONTAINER = { afterWrite: [isNotYetOurs], afterDeletion: [isStillInFolder] };

export const lateEffects: LateEffects = { project: CONTAINER, folder: CONTAINER };

function hasName(text: string, names: readonly string[]): boolean {
  return names.some((name) => text.includes(`${name}"`) || text.includes(`${name}/`));
}

function isOfOtherProject(name: string, project: string): boolean {
  const [word, id = ''] = name.split('/');
  return word === 'projects' && project !== '' && !isSameProject(id, project);
}

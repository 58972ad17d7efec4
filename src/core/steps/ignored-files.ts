// Files of a fileset that git ignores, and that the fileset does not name. Such a file is often a key.

import { shortList } from '../diagnostics.ts';

export interface IgnoredFile {
  /** Its path inside the fileset's folder, or that of the ignored folder which holds it. */
  readonly name: string;
  readonly by: 'git' | '.gcloudignore';
  /** The lines that leave out, and that take, all such files of its fileset. */
  readonly hint: string;
}

/** `unknown`: the run can't tell whether the cloud has the files, or holds its write. */
export type UploadState = 'pending' | 'done' | 'unknown';

export function ignoredFilesText(files: readonly IgnoredFile[], state: UploadState): string {
  const names = [...new Set(files.map(({ name }) => name))];
  const [list, who] = [shortList(names), files.every(({ by }) => by === 'git') ? 'git' : '.gcloudignore'];
  const [them, are] = names.length === 1 ? ['it', 'is'] : ['them', 'are'];
  return {
    pending: `${list} would be uploaded, but ${who} ignores ${them}.`,
    done: `${list} ${are} already in the cloud, although ${who} ignores ${them}. If a key was uploaded, rotate it.`,
    unknown: `${who} ignores ${list}, so a plan that would upload ${them} is refused.`,
  }[state];
}

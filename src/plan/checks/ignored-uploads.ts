// A step's file, or a file of its archive, may be one that git ignores. Only a write that would send it is refused.

import { type Diagnostic, diagnostic, shortList } from '../../core/diagnostics.ts';
import type { IgnoredFile } from '../../core/steps/local-files.ts';
import type { StepRun } from '../step-run.ts';

export function whySendsIgnoredFiles(run: StepRun): readonly Diagnostic[] {
  return run.held === null ? aboutIgnoredFiles(run, 'pending') : [];
}

/** For a step that is decided, or that `exec` only previews. */
export function ignoredFileWarnings(run: StepRun): readonly Diagnostic[] {
  if (run.diagnostics.some(({ code }) => code === 'UPLOADS_IGNORED_FILE')) return [];
  const isUploaded = run.change !== 'blocked' && run.present === true && Object.keys(run.diff).length === 0;
  return aboutIgnoredFiles(run, isUploaded ? 'done' : 'unknown');
}

function aboutIgnoredFiles({ item }: StepRun, state: UploadState): readonly Diagnostic[] {
  const files = item.step.file?.ignored ?? [];
  const [first] = files;
  if (first === undefined) return [];
  const code = state === 'pending' ? 'UPLOADS_IGNORED_FILE' : 'IGNORED_FILES';
  return [diagnostic(code, ignoredFilesText(files, state), { hint: first.hint })];
}

/** `unknown`: the run can't tell whether the cloud has the files, or holds its write. */
type UploadState = 'pending' | 'done' | 'unknown';

function ignoredFilesText(files: readonly IgnoredFile[], state: UploadState): string {
  const names = [...new Set(files.map(({ name }) => name))];
  const [list, who] = [shortList(names), files.every(({ by }) => by === 'git') ? 'git' : '.gcloudignore'];
  const [them, are] = names.length === 1 ? ['it', 'is'] : ['them', 'are'];
  return {
    pending: `${list} would be uploaded, but ${who} ignores ${them}.`,
    done: `${list} ${are} already in the cloud, although ${who} ignores ${them}. If a key was uploaded, rotate it.`,
    unknown: `${who} ignores ${list}, so a plan that would upload ${them} is refused.`,
  }[state];
}

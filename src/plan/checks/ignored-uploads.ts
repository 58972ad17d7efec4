// A step's file, or a file of its archive, may be one that git ignores. Only a write that would send it is refused.

import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { ignoredFilesText, type UploadState } from '../../core/steps/ignored-files.ts';
import type { StepRun } from '../step-run.ts';

export function whySendsIgnoredFiles(run: StepRun): readonly Diagnostic[] {
  return run.held === null ? aboutIgnoredFiles(run, 'pending') : [];
}

/** For a decided step. */
export function ignoredFileWarnings(run: StepRun): readonly Diagnostic[] {
  if (run.change === 'blocked') return [];
  return aboutIgnoredFiles(run, run.present === true && Object.keys(run.diff).length === 0 ? 'done' : 'unknown');
}

function aboutIgnoredFiles({ item }: StepRun, state: UploadState): readonly Diagnostic[] {
  const files = item.step.file?.ignored ?? [];
  const [first] = files;
  if (first === undefined) return [];
  const code = state === 'pending' ? 'UPLOADS_IGNORED_FILE' : 'IGNORED_FILES';
  return [diagnostic(code, ignoredFilesText(files, state), { hint: first.hint })];
}

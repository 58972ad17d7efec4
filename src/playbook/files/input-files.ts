// Files that a step's input names, such as the content of a bucket object. They are read once, before the plan, so the
// bytes that a run sends are the bytes under its digest.

import { dirname, resolve } from 'node:path';
import { type Diagnostic, diagnostic, diagnosticsOf, failure, throwErrors } from '../../core/diagnostics.ts';
import type { ActionCatalogue, Catalogues } from '../../core/steps/catalogue.ts';
import { isPartOf, type Playbook, type Step } from '../../core/steps/step.ts';
import { once, textAt } from '../../core/values/value.ts';
import type { PlaybookFile } from './playbook-files.ts';
import { readBytes } from './read-bytes.ts';

interface FileAccess {
  readonly catalogues: Catalogues<ActionCatalogue>;
  readonly files: readonly PlaybookFile[];
  /** The absolute folders of `--allow-path`. */
  readonly allowedFolders: readonly string[];
  /** The bearer tokens of the run, which no file may carry away. */
  readonly tokens: ReadonlySet<string>;
}

function namedFiles({ steps }: Playbook, catalogues: Catalogues<ActionCatalogue>) {
  return steps.flatMap((step) => {
    const path = step.skip === null ? textAt(step.input, 'file') : '';
    if (path === '' || catalogues.get(step.provider)?.findAction(step.action, null)?.takesFile !== true) return [];
    return { step, path, place: { address: step.address, source: step.positions.get('input.file') ?? step.source } };
  });
}

/** An untrusted playbook must not learn which files the caller has. */
export function unreadFileNotes(playbook: Playbook, catalogues: Catalogues<ActionCatalogue>): readonly Diagnostic[] {
  return namedFiles(playbook, catalogues).map(({ path, place }) =>
    diagnostic('FILE_NOT_READ', `${path} is not opened for an untrusted playbook.`, place),
  );
}

/** Gives each step the bytes of its `file`. Throws DiagnosticError with every file that can't be used. */
export async function withInputFiles(playbook: Playbook, access: FileAccess): Promise<Playbook> {
  const readerIn = once((folder) => once((path) => readInputFile(path, folder, access)));
  const read = new Map<Step, Step>();
  const errors: Diagnostic[] = [];
  for (const { step, path, place } of namedFiles(playbook, access.catalogues)) {
    const own = playbook.parts?.find((part) => isPartOf(part, step)) ?? playbook;
    const folder =
      step.module?.folder ?? dirname(access.files.find((file) => file.path === own.path)?.fullPath ?? own.path);
    try {
      read.set(step, { ...step, file: await readerIn(folder)(path) });
    } catch (error) {
      errors.push(...diagnosticsOf(error).map((problem) => ({ ...problem, ...place })));
    }
  }
  throwErrors(errors);
  return read.size === 0 ? playbook : { ...playbook, steps: playbook.steps.map((step) => read.get(step) ?? step) };
}

async function readInputFile(path: string, folder: string, { allowedFolders, tokens }: FileAccess): Promise<Buffer> {
  const { confinement } = await import('./data-files.ts');
  const confine = await confinement(folder, allowedFolders);
  await confine(path);
  const bytes = await readBytes(resolve(folder, path), path);
  if ([...tokens].some((token) => bytes.includes(token)))
    throw failure('UNSAFE_FILE', `${path} contains an auth token of this run.`, 'take the token out of the file');
  return bytes;
}

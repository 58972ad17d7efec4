// Files that a step's input names, such as the content of a bucket object. They are read before the plan, and a run
// sends only bytes that have the checksums under its digest.

import { dirname } from 'node:path';
import { type Diagnostic, DiagnosticError, diagnostic } from '../../core/diagnostics.ts';
import type { ActionCatalogue, Catalogues } from '../../core/steps/catalogue.ts';
import type { InputFile } from '../../core/steps/local-files.ts';
import { isPartOf, type Playbook, type Step } from '../../core/steps/step.ts';
import { isKnown, isMap, textAt } from '../../core/values/value.ts';
import type { FileAccess, FileRequest } from './input-reader.ts';
import type { PlaybookFile } from './playbook-files.ts';

type NamedFiles = Pick<FileRequest, 'step' | 'named' | 'place'>;

/** The provider reports an input of another type, or one that waits for a result. */
function namedFiles({ steps }: Playbook, catalogues: Catalogues<ActionCatalogue>): readonly NamedFiles[] {
  return steps.flatMap((step): readonly NamedFiles[] => {
    const { file, archive } = step.input;
    if (step.skip !== null || (file ?? archive) == null) return [];
    const inputs = catalogues.get(step.provider)?.findAction(step.action, null)?.fileInputs ?? [];
    const placeOf = (key: string) => ({
      address: step.address,
      source: step.positions.get(`input.${key}`) ?? step.source,
    });
    if (inputs.includes('archive') && isMap(archive) && isKnown(archive))
      return [{ step, named: archive, place: placeOf('archive') }];
    const path = textAt(step.input, 'file');
    return inputs.includes('file') && path !== '' ? [{ step, named: path, place: placeOf('file') }] : [];
  });
}

/** An untrusted playbook must not learn which files the caller has. The steps of a loop get one note. */
export function unreadFileNotes(playbook: Playbook, catalogues: Catalogues<ActionCatalogue>): readonly Diagnostic[] {
  const listed = (step: Step) => partOf(playbook, step).listedFiles?.paths;
  const noted = new Set<string>();
  return namedFiles(playbook, catalogues).flatMap(({ step, named, place }) => {
    if (typeof named === 'string' && listed(step)?.has(named) !== true)
      return diagnostic('FILE_NOT_READ', `${named} is not opened for an untrusted playbook.`, place);
    if (noted.has(step.name)) return [];
    noted.add(step.name);
    const detail = `The files of ${step.name} are not opened for an untrusted playbook.`;
    return diagnostic('FILE_NOT_READ', detail, { source: place.source });
  });
}

function partOf(playbook: Playbook, step: Step): Playbook {
  return playbook.parts?.find((part) => isPartOf(part, step)) ?? playbook;
}

interface RunFiles extends FileAccess {
  readonly catalogues: Catalogues<ActionCatalogue>;
  readonly files: readonly PlaybookFile[];
}

/** Gives each step the content of its `file` or `archive`. Throws DiagnosticError with every file that can't be used. */
export async function addInputFiles(playbook: Playbook, run: RunFiles): Promise<void> {
  const requests = namedFiles(playbook, run.catalogues).map((named): FileRequest => {
    const { path, listedFiles } = partOf(playbook, named.step);
    const playbookFolder = dirname(run.files.find((file) => file.path === path)?.fullPath ?? path);
    return { playbookFolder, listed: listedFiles?.paths, ...named };
  });
  if (requests.length === 0) return;
  const { readInputFiles } = await import('./input-reader.ts');
  const files = await readInputFiles(requests, run);
  // The steps are this load's own, and a copy of each would double their memory.
  for (const [step, file] of files) Object.assign(step, { file: withIgnored(file, partOf(playbook, step)) });
}

function withIgnored(file: InputFile, { listedFiles }: Playbook): InputFile {
  const ignored = file.fullPaths.flatMap((path) => listedFiles?.ignored.get(path) ?? []);
  return ignored.length === 0 ? file : { ...file, ignored };
}

/** A copy of the playbook whose steps have their files. The playbook itself if it names none, or one can't be used. */
export async function withReadableFiles(playbook: Playbook, run: RunFiles): Promise<Playbook> {
  if (namedFiles(playbook, run.catalogues).length === 0) return playbook;
  const copy = { ...playbook, steps: playbook.steps.map((step) => ({ ...step })) };
  try {
    await addInputFiles(copy, run);
    return copy;
  } catch (error) {
    if (error instanceof DiagnosticError) return playbook;
    throw error;
  }
}

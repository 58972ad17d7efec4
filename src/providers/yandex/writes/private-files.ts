// Some commands take a value, or give their response, only as a file. That file lasts as long as the command.

import { readFile } from 'node:fs/promises';
import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import type { InputFile } from '../../../core/steps/local-files.ts';
import { canonicalJson, type ValueObject } from '../../../core/values/value.ts';
import { PLACEHOLDERS } from '../../kit/placeholders.ts';
import { ARCHIVE_FILE } from '../../user-data-copy.ts';
import { fieldKey } from '../define-kind.ts';
import { ANSWER_FILE, fileFlag } from '../inputs/fields.ts';
import type { KindDefinition, Words } from '../kind-types.ts';
import { type CopyPlace, privateCopy } from '../private-copy.ts';

interface Sending {
  readonly definition: KindDefinition;
  readonly desired: ValueObject;
  readonly archive: InputFile | undefined;
  /** Takes the place of the file that the kind's fields imply. */
  readonly file?: PrivateFile | undefined;
  readonly place: CopyPlace;
  /** Runs the command, and gives its stdout. */
  readonly run: (words: Words) => Promise<string>;
  readonly warn: (warning: Diagnostic) => void;
}

/** A file that stands in a command as the value of `flag`. */
export interface PrivateFile {
  readonly flag: string;
  readonly placeholder: string;
  readonly noun: string;
  readonly name?: string;
  /** Null for the file that takes the response. */
  readonly content: () => Promise<string | Buffer | null>;
}

function privateFileOf({ definition, desired, archive }: Sending): PrivateFile {
  if (definition.input.archive !== undefined && archive !== undefined) {
    const [flag = '', placeholder = ''] = fileFlag(definition.input.archive.sentAs);
    const content = () => archive.read().then((parts) => parts && Buffer.concat(parts));
    return { flag, placeholder, noun: 'archive', name: ARCHIVE_FILE, content };
  }
  const key = definition.fields.filter(({ isSentAsFile }) => isSentAsFile).map(fieldKey)[0];
  const [flag, placeholder] = key === undefined ? ANSWER_FILE : [`--${key}`, PLACEHOLDERS.inputFile(key)];
  const content = async () => (key === undefined ? null : canonicalJson(desired[key]));
  return { flag, placeholder, noun: key ?? definition.noun, content };
}

/**
 * Runs the command with a private file in place of its placeholder, if it has one. Returns the text of its response.
 */
export async function runWithPrivateFile(words: Words, sending: Sending): Promise<string> {
  const { place, run, warn } = sending;
  const { flag, placeholder, noun, name, content } = sending.file ?? privateFileOf(sending);
  const at = words.findIndex((word, index) => word === placeholder && words[index - 1] === flag);
  if (at < 0) return await run(words);
  const file = await privateCopy(await content(), place, noun, name);
  try {
    const stdout = await run(words.with(at, file.path));
    return placeholder === PLACEHOLDERS.answerFile ? await readFile(file.path, 'utf8').catch(() => '') : stdout;
  } finally {
    if (!(await file.remove())) {
      const detail = `The private copy of the ${noun} could not be removed: ${file.path}`;
      warn(diagnostic('UNSAFE_PATH', detail, { severity: 'warning', hint: 'Delete that file.' }));
    }
  }
}

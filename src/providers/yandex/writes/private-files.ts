// Some commands take a value, or give their response, only as a file. That file lasts as long as the command.

import { readFile } from 'node:fs/promises';
import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import { canonicalJson, type ValueObject } from '../../../core/values/value.ts';
import { PLACEHOLDERS } from '../../kit/placeholders.ts';
import { ANSWER_FILE } from '../inputs/fields.ts';
import { fieldKey } from '../kind.ts';
import type { KindDefinition, Words } from '../model.ts';
import { privateCopy, type UserDataPlace } from '../user-data/file.ts';

interface Sending {
  readonly definition: KindDefinition;
  readonly desired: ValueObject;
  readonly place: UserDataPlace;
  /** Runs the command, and gives its stdout. */
  readonly run: (words: Words) => Promise<string>;
  readonly warn: (warning: Diagnostic) => void;
}

/**
 * Runs the command with a private file in place of its placeholder, if it has one. Returns the text of its response.
 */
export async function runWithPrivateFile(words: Words, sending: Sending): Promise<string> {
  const { definition, desired, place, run, warn } = sending;
  const key = definition.fields.filter(({ isSentAsFile }) => isSentAsFile).map(fieldKey)[0];
  const [flag, placeholder] = key === undefined ? ANSWER_FILE : [`--${key}`, PLACEHOLDERS.inputFile(key)];
  const at = words.findIndex((word, index) => word === placeholder && words[index - 1] === flag);
  if (at < 0) return await run(words);
  const noun = key ?? definition.noun;
  const file = await privateCopy(key === undefined ? null : canonicalJson(desired[key]), place, noun);
  try {
    const stdout = await run(words.with(at, file.path));
    return key === undefined ? await readFile(file.path, 'utf8').catch(() => '') : stdout;
  } finally {
    // The file may hold a secret, so a removal that fails is tried once more.
    if (!((await file.remove()) || (await file.remove()))) {
      const detail = `The private copy of the ${noun} could not be removed: ${file.path}`;
      warn(diagnostic('UNSAFE_PATH', detail, { severity: 'warning', hint: 'Delete that file.' }));
    }
  }
}

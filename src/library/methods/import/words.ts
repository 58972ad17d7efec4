import { failure } from '../../../core/diagnostics.ts';
import type { Words } from '../../../core/documents/short-form.ts';
import { isNamedLikeSecret } from '../../../core/secrets/secret-words.ts';
import type { Call } from '../../run/call.ts';

const NAME = /^[A-Za-z]\w*$/;
const WORD = /^[A-Za-z0-9]+([._-][A-Za-z0-9]+)*$/;
const EXAMPLE = 'write --set NAME=WORD, such as --set env=prod';

/** The words of an import's `--set`. Throws DiagnosticError. */
export function wordsToSet({ sets, short }: Call['flags']): Words {
  if (sets.length > 0 && !short)
    throw failure(
      'USAGE',
      '--set makes a word a variable, and only a short playbook has variables.',
      'leave --no-short out',
    );
  const words = new Map<string, string>();
  for (const given of new Set(sets)) {
    const [name = '', word = ''] = given.split(/=(.*)/s);
    // The word may be a secret here, so these messages don't repeat it.
    if (!given.includes('=')) throw failure('USAGE', '--set needs a name and a word.', EXAMPLE);
    if (!NAME.test(name))
      throw failure('USAGE', 'A name of --set starts with a letter, and has only letters, digits and _.', EXAMPLE);
    if (isNamedLikeSecret(name))
      throw failure('USAGE', `--set ${name}: that name would make the word a secret.`, 'rename it in --set');
    if (!WORD.test(word))
      throw failure('USAGE', `--set ${name} needs a word: letters and digits, which -, _ or . may join.`, EXAMPLE);
    if (words.has(name)) throw failure('USAGE', `--set gives ${name} two words.`, 'give each word a name of its own');
    if ([...words.values()].includes(word)) throw failure('USAGE', `--set gives ${word} two names.`, 'leave one out');
    words.set(name, word);
  }
  return words;
}

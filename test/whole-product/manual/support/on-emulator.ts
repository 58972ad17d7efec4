import type { Reader } from './reader.ts';

/** These commands word `--emulator` in their own way, so the reader does not add it. */
const VERBS = ['drift', 'orphans', 'log', 'doctor', 'unlock', 'history', 'why', 'recover'];

export function keepOnEmulator(reader: Reader): void {
  const { run } = reader;
  const lacksFlag = (words: string[]) => VERBS.includes(words[0] ?? '') && !words.includes('--emulator');
  reader.run = (words) => run(lacksFlag(words) ? [...words, '--emulator'] : words);
}

// `init` changes no file, so a second run can't put its answers where the first has left placeholders.
import type { Flags } from '../../../library/flags.ts';
import { type Answers, givenAnswers } from './answers.ts';
import { existingText } from './bootstrap-name.ts';
import type { Scaffold } from './scaffold.ts';

/** A warning if files lack an answer that they would have got, had they not existed. */
export async function ignoredAnswerWarnings(
  cwd: string,
  flags: Flags,
  answers: Answers,
  { files, answered }: Pick<Scaffold, 'files' | 'answered'>,
): Promise<readonly string[]> {
  const [ignored, paths] = [new Set<string>(), new Set<string>()];
  for (const path of answered) {
    const present = (await existingText(cwd, path)) ?? '';
    for (const { flag, text } of givenAnswers(flags, answers)) {
      if (!lacks(withoutComments(present), withoutComments(files[path] ?? ''), text)) continue;
      ignored.add(flag);
      paths.add(path);
    }
  }
  if (paths.size === 0) return [];
  const which = paths.size === 1 ? 'that file' : 'those files';
  return [
    `${[...ignored].join(', ')} had no effect on ${[...paths].join(', ')}, because init never changes a file. Edit ${which}, or move ${which} away and run this command again.`,
  ];
}

const withoutComments = (text: string) => text.replace(/(^| )#.*/gm, '');

/** Whole words count first, since `acme-shop` is a part of `acme-shop-ci`. */
function lacks(present: string, fresh: string, answer: string): boolean {
  const hasWord = (text: string) => text.split(/[^\w-]+/).includes(answer);
  return hasWord(fresh) ? !hasWord(present) : fresh.includes(answer) && !present.includes(answer);
}

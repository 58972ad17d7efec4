import { expect, test } from 'vitest';
import { read, SOURCE_PATHS } from './source-files.ts';

const FOLDER = 'src/plan/digest/';
const OUTSIDE = SOURCE_PATHS.filter((path) => !path.startsWith(FOLDER) && !path.startsWith('src/emulator/'));
const matching = (test: (text: string) => boolean) => OUTSIDE.filter((path) => test(read(path)));

test('no other code keeps a value or a dependency apart for the digest', () => {
  expect(matching((text) => /[dD]igested|[a-z]ForDigest\b|\bdigestEntry\b|\basReleased\b/.test(text))).toEqual([]);
});

test('the digest takes no words from what a plan shows', () => {
  const inside = SOURCE_PATHS.filter((path) => path.startsWith(FOLDER));
  expect(inside.filter((path) => /\b(reasonText|phraseText|shownHold)\(/.test(read(path)))).toEqual([]);
});

test("no other code knows of a release's digests", () => {
  const commentsOf = (text: string) => text.match(/\/\*\*[\s\S]*?\*\/|(?:^ *\/\/.*\n)+/gm) ?? [];
  const isAboutOldDigests = (comment: string) =>
    /digest/i.test(comment) && /\b0\.\d+\.\d+|\breleases?\b/i.test(comment);
  expect(matching((text) => commentsOf(text).some(isAboutOldDigests))).toEqual([]);
});

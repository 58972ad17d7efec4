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

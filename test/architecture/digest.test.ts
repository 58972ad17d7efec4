import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sourceFiles } from './source-files.ts';

const FOLDER = 'src/plan/digest/';
const OUTSIDE = sourceFiles().filter(({ path }) => !path.startsWith(FOLDER) && !path.startsWith('src/emulator/'));
const read = (path: string) => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');
const matching = (test: (text: string) => boolean) =>
  OUTSIDE.map(({ path }) => path).filter((path) => test(read(path)));

test('other code only asks for a digest, or has a reviewed plan compared', () => {
  const targets = OUTSIDE.flatMap(({ imports }) => imports.map(({ target }) => target));
  const entered = new Set(targets.filter((target) => target.startsWith(FOLDER)));
  expect([...entered].sort()).toEqual(['entries.ts', 'older-plans.ts', 'review.ts'].map((file) => FOLDER + file));
});

test('no other code keeps a value or a dependency apart for the digest', () => {
  expect(matching((text) => /[dD]igested|[a-z]ForDigest\b|\bdigestEntry\b|\basReleased\b/.test(text))).toEqual([]);
});

test("no other code knows of a release's digests", () => {
  const commentsOf = (text: string) => text.match(/\/\*\*[\s\S]*?\*\/|(?:^ *\/\/.*\n)+/gm) ?? [];
  const isAboutOldDigests = (comment: string) =>
    /digest/i.test(comment) && /\b0\.\d+\.\d+|\breleases?\b/i.test(comment);
  expect(matching((text) => commentsOf(text).some(isAboutOldDigests))).toEqual([]);
});

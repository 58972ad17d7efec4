// Unknown and hidden are marks on a value. Their display texts have one home each, so no other file can test for them.
import { expect, it } from 'vitest';
import { read, SOURCE_PATHS } from './source-files.ts';

const COMMENT = /\/\*[\s\S]*?\*\/|(?<=^|\s)\/\/ .*/gm;
const IMPORT = /^import [^;]*;/gm;

const SOURCES = SOURCE_PATHS.filter((path) => !path.startsWith('src/emulator/')).map((path) => ({
  path,
  code: read(path).replace(COMMENT, ''),
}));

const filesWith = (pattern: RegExp) => SOURCES.filter(({ code }) => pattern.test(code)).map(({ path }) => path);

it('spells each display text in its own files alone', () => {
  expect(filesWith(/\(known after/i)).toEqual(['src/core/values/value.ts']);
  expect(filesWith(/\*redacted|redacted\\?\*/i)).toEqual(['src/core/values/redaction-marks.ts']);
});

it('writes the marks anywhere, but tests for them only in redaction-marks.ts', () => {
  const mark = '(?:REDACTED|OTHER_SECRET|KNOWN_AFTER_APPLY)';
  const methods = 'includes|startsWith|endsWith|indexOf|split|has|match|search|replace|replaceAll|RegExp|jsonEquals';
  const tests = new RegExp(
    String.raw`[=!]== ${mark}\b|\b${mark} [=!]==|case ${mark}\b|\b(?:${methods})\(${mark}\b|\b${mark}\b[^\]\n]*\]\.includes`,
  );
  const testing = SOURCES.filter(({ code }) => tests.test(code.replace(IMPORT, '')));
  expect(testing.map(({ path }) => path)).toEqual(['src/core/values/redaction-marks.ts']);
});

it("leaves the mark `generic` to Google's own code: the engine asks an action's traits", () => {
  expect(filesWith(/\.generic\b/).filter((path) => !path.includes('/google'))).toEqual([]);
});

// These lists may only shrink.
it('reads a mark from text only in the stored forms: a validated name, a report, a row of the log and a recording', () => {
  expect(filesWith(/\bafterUnknownParts\(/)).toEqual([
    'src/core/values/value.ts',
    'src/providers/google/tables/names.ts',
  ]);
  expect(filesWith(/\b(countMarks|beforeMarks|isNamedMark)\(/)).toEqual([
    'src/core/news/findings.ts',
    'src/core/news/follow-path.ts',
    'src/core/secrets/instance-keys.ts',
    'src/core/values/redaction-marks.ts',
    'src/eventlog/copy.ts',
    'src/library/recording/hide-secrets.ts',
    'src/views/terraform/import-blocks.ts',
  ]);
});

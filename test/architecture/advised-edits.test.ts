import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const SOURCES = readdirSync('src', { recursive: true, encoding: 'utf8' })
  .map((path) => path.replaceAll('\\', '/'))
  .filter((path) => path.endsWith('.ts'))
  .sort()
  .map((path) => ({ path, code: readFileSync(`src/${path}`, 'utf8').replace(/^\s*(\/\/|\/?\*).*/gm, '') }));

const pathsWith = (pattern: RegExp, folders: RegExp) =>
  SOURCES.filter(({ path, code }) => folders.test(path) && pattern.test(code)).map(({ path }) => path);

const EDIT =
  /(protect|replace|allow_restart): (true|false)|replace_on:|another "?name|(a|another|and) logical_id\b(?!')|logical_id:/;
const ADVICE = new RegExp(
  String.raw`\b(write|add|apply|set|give|choose|declare|needs|with) [^.\n{]*(${EDIT.source})`,
  'i',
);

/** These mend an invalid input, before any resource has it. */
const OF_VALIDATION = [
  'providers/google/generic/input/parse.ts',
  'providers/google/generic/model/value-forms.ts',
  'providers/google/services/run/refused-combinations.ts',
  'providers/yandex/link/link.ts',
];
/** It explains a failed command of `yc`, which has no step. */
const WITHOUT_STEP = ['providers/yandex/yc/errors.ts'];
/** A danger's text, and the name of a secret's entry. */
const NO_SUCH_EDIT = ['plan/dangers/step-dangers.ts', 'providers/yandex/children/entry-claims.ts'];

// An edit in a plain string would not name the other stacks that it changes.
test('an advised edit is worded by core/advised-edits.ts', () => {
  expect(pathsWith(ADVICE, /^(apply|ownership|plan|providers|verbs|views)\//)).toEqual(
    [...OF_VALIDATION, ...WITHOUT_STEP, ...NO_SUCH_EDIT].sort(),
  );
});

test('an edit of playbooks is worded by core/advised-listings.ts', () => {
  expect(pathsWith(/playbooks: \[\$\{|under playbooks/, /^(apply|core(?!\/codes)|library|plan|verbs|views)\//)).toEqual(
    ['core/advised-listings.ts'],
  );
});

test('the rules that keep a resource hold no advice', () => {
  expect(pathsWith(/advised-edits|\/advice\//, /^ownership\//)).toEqual([]);
  expect(pathsWith(/\bhint\b/, /^ownership\/(retention|protection|consent)/)).toEqual([]);
  expect(pathsWith(/advised-edits|hint(:| =) (sentence|advice)?['`]/, /^plan\/checks\/replacement/)).toEqual([]);
});

test('a view makes no edit of its own', () => {
  expect(pathsWith(/\b(RELEASE|PROTECT|REPLACE|stepEdit|inputEdit)\b/, /^views\//)).toEqual([]);
});

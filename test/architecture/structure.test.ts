import { expect, test } from 'vitest';
import { read, SOURCE_PATHS } from './source-files.ts';

const ENGINE = SOURCE_PATHS.filter((path) => /^src\/(verbs|apply|plan|ownership)\//.test(path));
const PAGES = [
  'architecture',
  'maintainers/engine',
  'maintainers/commands',
  'maintainers/folders',
  'maintainers/ci-jobs',
];

const matching = (pattern: RegExp, paths: readonly string[]) => paths.filter((path) => pattern.test(read(path)));
const filesNamedIn = (text: string) => [...text.matchAll(/`([\w/-]+\.ts)`/g)].map(([, path]) => `src/${path}`);

test('the engine names no vendor', () => {
  expect(matching(/google|yandex/i, ENGINE)).toEqual([]);
});

test("the engine has a vendor's role or action only where docs/architecture.md says so", () => {
  expect(matching(/'(roles\/|ensure_)\w/, ENGINE)).toEqual(['src/plan/authority/authoritative-steps.ts']);
});

test('only the journal appends to the log', () => {
  expect(matching(/log\s*\.append\(/, SOURCE_PATHS)).toEqual(['src/apply/journal.ts']);
});

test("only decide.ts and set-decision.ts can set a step's decision", () => {
  const [record, decider, setter] = [
    'src/plan/step-run.ts',
    'src/plan/decide/decide.ts',
    'src/plan/decide/set-decision.ts',
  ];
  expect(matching(/[:,{] Deciding\b|\btype Deciding\b/, ENGINE)).toEqual([decider, setter, record]);
  expect(matching(/\.decision = /, ENGINE)).toEqual([setter, record]);
  // The compiler lets Object.assign write to a read-only field.
  expect(matching(/Object\.assign\((?!new |\{\}, )/, ENGINE)).toEqual([]);
});

test('no file outside the kinds switches on a kind', () => {
  const kind = "'(project|folder|binding|service|billing-link|network|subnet|security.group|address|disk|instance)'";
  const outside = SOURCE_PATHS.filter((path) => !/\/(kinds|services|terraform)\/|^src\/emulator/.test(path));
  expect(matching(new RegExp(`(case|([tT]ype|kind) [=!]==) ${kind}`), outside)).toEqual([]);
});

test('only value-paths.ts compares field paths, or cuts them at their brackets', () => {
  const copies = [
    // `${path}.`.startsWith(`${outer}.`), and path === outer || path.startsWith(`${outer}.`)
    /[pP]ath\}\.`\.startsWith\(|[pP]ath === (\w+) \|\| [\w.]+\.startsWith\(`\$\{\1\}[.[]`/,
    // path.replace(/\[.*?\]/g, ''), and path.lastIndexOf('[') + 1
    /[pP]ath\.(replace|match|split)\(\/(\\\[(\.|\[\^)|\[\.\[\])|[pP]ath\.(lastI|i)ndexOf\('\['\) \+/,
  ];
  const others = SOURCE_PATHS.filter((path) => !/^src\/(emulator\/|core\/value-paths\.ts)/.test(path));
  expect(copies.flatMap((copy) => matching(copy, others))).toEqual([]);
});

test('every file that the pages on the architecture name exists', () => {
  const named = PAGES.flatMap((page) => filesNamedIn(read(`docs/${page}.md`)));
  expect(named.filter((path) => !SOURCE_PATHS.includes(path))).toEqual([]);
});

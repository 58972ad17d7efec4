// Writes docs/commands from the help's tables and from real runs; with --check only says whether the pages are current.
// Name commands to write only their pages.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { loadSource, root } from '../build/load-source.ts';
import { examplePlayer, SCENE_EXPORTS, SHOP } from './command-pages/scenes.mjs';
import { EXIT_MEANINGS } from './exit-meanings.mjs';
import { keepCurrent, table } from './generated-files.mjs';

const NOTICE =
  '<!-- Written by `npm run docs:commands` from the help and scripts/docs/command-pages/pages.yaml. Do not edit. -->';
/** These differ between runs or machines, and make no page out of date. */
const OF_ONE_RUN = [
  /^::.*[0-9a-f-]{36}.*/gm, // the marks around a GitHub job's output
  /\)\s+since\s+\S+Z/g, // the time of a lock
  /\b[\d.]+ ?m?s\b/g, // durations
  /\b\d{16}\b/g, // execution ids
  /\b[0-9a-f]{64}\b/g, // hashes that cover such an id
  /\b([0-9a-f]{12}|[0-9a-f]{32})\b/g, // ids of locks and requests
  /(process|pid)\s+\d+/g,
  /^ +\d+\.\d+\.\d+$/gm, // Node's version
  /\s+/g, // a line breaks by the length of the above, and of the temporary folder's path
];
const WIDEST_LINE = 200;

const code = await loadSource(
  `${SCENE_EXPORTS}
export { VERB_GROUPS, VERBS } from './src/cli/program.ts';
export { FLAG_GROUPS, inGroups } from './src/cli/flag-groups.ts';
export { EXIT } from './src/library/exit-codes.ts';
export { closeOpened } from './test/support/opened.ts';
`,
  root,
  // An example installs the fake yc, and none starts it, so the pages need no build.
  { 'fake-yc.cjs': '' },
);
const written = parse(readFileSync(join(root, 'scripts/docs/command-pages/pages.yaml'), 'utf8'));
const named = process.argv.slice(2).filter((word) => word !== '--check');
const play = examplePlayer(code);
const commands = new Map();
for (const [name, , load] of code.VERBS) commands.set(name, (await load()).command);
const sharedFlags = findSharedFlags();
const pages = { 'docs/commands/README.md': indexPage(), 'docs/commands/flags.md': flagsPage() };
for (const [name, command] of [...commands].filter(([name]) => named.length === 0 || named.includes(name))) {
  try {
    pages[`docs/commands/${name}.md`] = await commandPage(name, command);
  } catch (error) {
    console.error(`The page of ${name}: ${error.message}`);
    process.exitCode = 1;
  }
}
await code.closeOpened();
keepCurrent('docs:commands', pages, (text) => OF_ONE_RUN.reduce((rest, pattern) => rest.replace(pattern, ''), text));

function indexPage() {
  const groups = Object.entries(code.VERB_GROUPS).flatMap(([heading, verbs]) => [
    `## ${heading}`,
    table(
      ['command', 'use it to'],
      verbs.map(([name, summary]) => [`[\`infra ${name}\`](${name}.md)`, summary]),
    ),
  ]);
  const files = ['infra.yaml', 'shop.yaml'].map((name) =>
    fenced('yaml', [`# ${name}`, readFileSync(join(SHOP, name), 'utf8').trimEnd()]),
  );
  return page('Commands', [
    'On most days you need four commands: [`plan`](plan.md), [`apply`](apply.md), [`drift`](drift.md) and [`orphans`](orphans.md). [Shared flags](flags.md) has the flags that several commands take, and [The command line](../reference/command-line.md) the rules that all share.',
    ...groups,
    '## The files of the examples',
    'The examples show real output, without the progress lines. They run on the built-in emulator; leave `--emulator` out to use your cloud. To follow along, save these two files, and run `infra apply --emulator`.',
    ...files,
  ]);
}

async function commandPage(name, { operands, examples: lines }) {
  if (written[name] === undefined) throw new Error('scripts/docs/command-pages/pages.yaml has no entry for it.');
  const { purpose, see, examples, exits } = written[name];
  const played = [];
  for (const example of examples) played.push(...exampleText(example, await play(example)));
  const operandRows = operands.map(([syntax, help, choices]) => helpRow({ syntax, help, choices }));
  return page(`infra ${name}`, [
    purpose,
    fenced('text', [['infra', name, ...operands.map(([syntax]) => syntax), '[flags]'].join(' ')]),
    ...(operands.length === 0 ? [] : [table(['argument', 'meaning'], operandRows)]),
    '## Examples',
    ...(examples.every((example) => example.in === 'empty')
      ? []
      : ['These run in [a small repository](README.md#the-files-of-the-examples) with a topic and a service.']),
    ...played,
    '### More command lines',
    fenced('sh', lines),
    '## Flags',
    ...flagsSection(name),
    '## Exit codes',
    exitTable(exits),
    `See also: ${see}, [all exit codes](../reference/errors.md#exit-codes).`,
  ]);
}

function exampleText({ title, text = [], lines: most = Number.POSITIVE_INFINITY }, typed) {
  const session = typed.flatMap(({ line, output }) => {
    const lines = output.trimEnd().split('\n');
    const shown = lines.slice(0, most).map((one) => (one.length > WIDEST_LINE ? `${one.slice(0, WIDEST_LINE)}…` : one));
    return ['', `$ infra ${line}`, ...shown, ...(lines.length > most ? ['…'] : [])];
  });
  return [`### ${title}`, text, fenced('console', session.slice(1))].flat();
}

/** Each flag of a command, with its heading in the help and its row in a table. */
function flagRows(name) {
  return code
    .inGroups(commands.get(name).flags)
    .filter(({ flag }) => !flag.isRefused)
    .map(({ flag, heading }) => ({ command: name, heading, syntax: flag.syntax, cells: helpRow(flag) }));
}

/** The flags that several commands describe in the same words, each once and with those commands. */
function findSharedFlags() {
  const byText = new Map();
  for (const row of [...commands.keys()].flatMap(flagRows)) {
    const text = String(row.cells);
    byText.set(text, { ...row, users: [...(byText.get(text)?.users ?? []), row.command] });
  }
  return new Map([...byText].filter(([, { users }]) => users.length > 1));
}

function flagsSection(name) {
  const rows = flagRows(name);
  const own = rows.filter(({ cells }) => !sharedFlags.has(String(cells)));
  const shared = rows.filter((row) => !own.includes(row)).map((row) => `\`${longNameOf(row)}\``);
  const ownTable = table(
    ['flag', 'meaning'],
    own.map(({ cells }) => cells),
  );
  return [
    ...(own.length === 0 ? [] : [ownTable]),
    ...(shared.length === 0 ? [] : [`[Shared flags](flags.md): ${shared.join(', ')}.`]),
  ];
}

function longNameOf({ syntax }) {
  return /--[a-z-]+/.exec(syntax)[0];
}

function flagsPage() {
  const rows = [...sharedFlags.values()].sort(
    (a, b) => longNameOf(a).localeCompare(longNameOf(b), 'en') || b.users.length - a.users.length,
  );
  const withUsers = (row) => {
    const [flag, meaning] = row.cells;
    const isUsual = rows.every(
      (other) => longNameOf(other) !== longNameOf(row) || other.users.length <= row.users.length,
    );
    return [flag, isUsual ? meaning : `For ${row.users.map((name) => `\`${name}\``).join(', ')}: ${meaning}`];
  };
  return page('Shared flags', [
    "Several commands take these flags. A [command's page](README.md) names those that it takes, and describes its own.",
    ...Object.keys(code.FLAG_GROUPS).flatMap((heading) => {
      const ofGroup = rows.filter((row) => row.heading === heading);
      return ofGroup.length === 0 ? [] : [`## ${heading}`, table(['flag', 'meaning'], ofGroup.map(withUsers))];
    }),
  ]);
}

function helpRow({ syntax, help, choices, unset }) {
  const remarks = [
    ...(choices ? [`one of ${choices.join(', ')}`] : []),
    ...(typeof unset === 'string' ? [`default: ${unset}`] : []),
  ];
  const text = remarks.length === 0 ? help : `${help} (${remarks.join('; ')})`;
  const meaning = text.replace(/[<*[]/g, '\\$&').replace(/--[a-z][a-z-]*/g, '`$&`');
  return [`\`${syntax}\``, meaning].map((cell) => cell.replaceAll('|', '\\|'));
}

function exitTable(own) {
  const meanings = { [code.EXIT.bug]: null, [code.EXIT.usage]: null, ...own };
  const exits = Object.entries(code.EXIT).filter(([, exit]) => exit in meanings);
  return table(
    ['exit', 'meaning'],
    exits.map(([name, exit]) => [exit, meanings[exit] ?? EXIT_MEANINGS[name]]),
  );
}

function page(title, parts) {
  return `${[NOTICE, `# ${title}`, ...parts].join('\n\n')}\n`;
}

function fenced(language, lines) {
  return [`\`\`\`${language}`, ...lines, '```'].join('\n');
}

// Writes docs/commands from the help's tables and from real runs; with --check only says whether the pages are current.
// Name commands to write only their pages.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { loadSource, root } from '../build/load-source.mjs';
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
export { inGroups } from './src/cli/flag-groups.ts';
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
const pages = { 'docs/commands/README.md': indexPage() };
for (const [name, , load] of code.VERBS.filter(([name]) => named.length === 0 || named.includes(name))) {
  try {
    pages[`docs/commands/${name}.md`] = await commandPage(name, (await load()).command);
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
    'On most days you need four commands: [`plan`](plan.md), [`apply`](apply.md), [`drift`](drift.md) and [`orphans`](orphans.md). [The command line](../reference/command-line.md) has the rules that all commands share.',
    ...groups,
    '## The files of the examples',
    'The examples show real output, without the progress lines. They run on the built-in emulator; leave `--emulator` out to use your cloud. To follow along, save these two files, and run `infra apply --emulator`.',
    ...files,
  ]);
}

async function commandPage(name, { operands, flags, examples: lines }) {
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
    ...flagTables(flags),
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

/** A short list needs no groups. */
function flagTables(flags) {
  const grouped = code.inGroups(flags).filter(({ flag }) => !flag.isRefused);
  const tableOf = (rows) =>
    table(
      ['flag', 'meaning'],
      rows.map(({ flag }) => helpRow(flag)),
    );
  if (grouped.length <= 12) return [tableOf(grouped)];
  return [...new Set(grouped.map(({ heading }) => heading))].flatMap((heading, index) => [
    ...(index === 0 ? [] : [`**${heading}**`]),
    tableOf(grouped.filter((row) => row.heading === heading)),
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

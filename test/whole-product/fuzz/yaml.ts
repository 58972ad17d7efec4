import { deepStrictEqual, equal, ok } from 'node:assert/strict';
import { stringify } from 'yaml';
import { formatPlaybook } from '../../../src/playbook/syntax/format.ts';
import { Findings } from '../../../src/playbook/yaml/diagnostic-collector.ts';
import { FullReader } from '../../../src/playbook/yaml/full-reader.ts';
import { readLargeJson } from '../../../src/playbook/yaml/large-json.ts';
import { readInSlices } from '../../../src/playbook/yaml/sliced-reader.ts';
import { Origin, type TreeNode } from '../../../src/playbook/yaml/tree.ts';
import { damaged, failedOn, someLines, textsIn } from './damage.ts';
import { type Draw, drawFrom, pick } from './expressions.ts';

const PLAYBOOKS = [
  ...textsIn('src/playbook/modules/shipped', /\.yaml$/),
  ...textsIn('fixtures/playbooks', /playbook\.yaml$/),
];
const WORDS = [
  ...['0', '-0', '7', '1.0', '1e3', '1e+21', '1E400', '9007199254740993', '007', '0x1F', '0o7', '.inf', '1_000'],
  ...['a', 'b c', '~', 'null', 'True', 'no', 'é', '😀', '<<', '__proto__', 'workflow', '{{ a }}', 'x:y'],
];
const SNIPPETS = [
  ...WORDS,
  ...' \n\r\t:-#,[]{}"\'\\|>?&*!%@`+=\0\u0085\u00a0\u2028\ufeff',
  ...['\n\n', '\n  ', '\n    ', ': ', ':\n', '- ', '? ', ' #', '# c', '---', '...', '|-', '>+', '|2', "''", '""'],
  ...['&a ', '*a', '!!str ', '!!int ', '%YAML 1.1\n', '\\n', '\\x41', '\\u00e9', '\\U0001F600', '\\\n', 'workflow:'],
];
const STEPS = ['- a', '- step: a', '- { a: 1 }', '- a: |\n    b', '- a:\n    - b', '- &a b', '- "a\n  b"', '# c', ''];

/** Throws unless the seed's text gives a tree or a diagnostic, and every reader gives the same. */
export function tryYaml(seed: number): void {
  const draw = drawFrom(seed);
  const text = damaged(draw, yamlFrom(draw), SNIPPETS);
  try {
    compareReaders(text);
    const findings = new Findings();
    if (draw(8) === 0) equal(formatPlaybook(text, 'f', findings) === null, findings.failed);
  } catch (cause) {
    throw failedOn(text, cause);
  }
}

/** Holds the reader of large JSON, and reading in slices, to the full reader: values, offsets and errors. */
export function compareReaders(text: string): void {
  const origin = new Origin('f', text);
  const findings = new Findings();
  const full = new FullReader(origin, findings).read(text, 0);
  equal(full === null, findings.failed, 'The full reader must give either a tree or an error.');
  ok(
    findings.list().every(({ source }) => source !== null),
    'An error must have a place.',
  );

  const ofJson = new Findings();
  const json = readLargeJson(text, origin, ofJson);
  if (json !== undefined) deepStrictEqual([outline(json), ofJson.list()], [outline(full), findings.list()]);

  const reader = new FullReader(origin, new Findings());
  const sliced = readInSlices(text, ({ start, end }) => reader.read(text.slice(start, end), start));
  // The list of a sliced workflow has the offset of its key's colon.
  if (sliced !== null) deepStrictEqual(outline(sliced, false), outline(full, false));
}

/** Keeps the order of keys, which a comparison of Maps ignores. */
function outline(node: TreeNode | null, withOffsetsOfLists = true): unknown {
  if (node === null) return null;
  if (node.kind === 'scalar') return { offset: node.offset, value: node.value };
  const inner = (child: TreeNode) => outline(child, withOffsetsOfLists);
  if (node.kind === 'list') return { offset: withOffsetsOfLists && node.offset, items: node.items.map(inner) };
  const entries = [...node.entries.values()].map(({ key, offset, value }) => [key, offset, inner(value)]);
  return { offset: node.offset, entries };
}

function yamlFrom(draw: Draw): string {
  if (draw(25) === 0) return longWorkflow(draw);
  if (draw(5) === 0) return phrase(draw, 12);
  if (draw(3) === 0) return someLines(draw, pick(draw, PLAYBOOKS), 10);
  const types = ['PLAIN', 'PLAIN', 'QUOTE_DOUBLE', 'QUOTE_SINGLE', 'BLOCK_FOLDED', 'BLOCK_LITERAL'] as const;
  return stringify(collection(draw, 3), {
    collectionStyle: draw(3) === 0 ? 'flow' : 'any',
    defaultKeyType: draw(4) === 0 ? 'QUOTE_DOUBLE' : 'PLAIN',
    defaultStringType: types[draw(types.length)] ?? 'PLAIN',
    indent: 1 + draw(4),
    indentSeq: draw(2) === 0,
    lineWidth: draw(3) === 0 ? 10 : 80,
    minContentWidth: 0,
    nullStr: pick(draw, ['', 'null']),
  });
}

/** Just long enough to be cut. */
function longWorkflow(draw: Draw): string {
  const indent = pick(draw, ['', '  ']);
  const steps = Array.from({ length: 55 }, () => (draw(8) === 0 ? pick(draw, STEPS) : '- a'));
  const list = steps.join('\n').replace(/^(?=.)/gm, indent);
  return `${pick(draw, ['', 'a: 1\n', '---\na: &a |\n  b\n'])}workflow:\n${list}\n${pick(draw, ['', 'z: [1]\n'])}`;
}

function collection(draw: Draw, depth: number): unknown {
  const values = Array.from({ length: draw(4) }, () => {
    if (depth > 0 && draw(3) === 0) return collection(draw, depth - 1);
    return [null, true, 1, 'word', 'two\nlines\n', 'a few more words'][draw(9)] ?? (draw(6) ? phrase(draw, 4) : null);
  });
  return draw(3) === 0 ? values : Object.fromEntries(values.map((value) => [pick(draw, WORDS), value]));
}

function phrase(draw: Draw, most: number): string {
  return Array.from({ length: 1 + draw(most) }, () => pick(draw, SNIPPETS)).join('');
}

// The compiler lets any value into a template. So it can't see a URN that became text, or a sentence that lost its parts.
import { readdirSync, readFileSync } from 'node:fs';
import { parseAst } from 'rolldown/parseAst';
import { expect, test } from 'vitest';

interface Node {
  readonly type?: string;
  readonly start: number;
  readonly end: number;
  readonly quasis?: readonly Node[];
  readonly expressions?: readonly Node[];
}

/** Their texts are hashed, or are written to a playbook. */
const WITH_PLAIN_URNS = ['core/news/nightly-report.ts', 'plan/digest/frozen-phrases.ts', 'verbs/import/terraform.ts'];

const SOURCES = readdirSync('src', { recursive: true, encoding: 'utf8' })
  .map((path) => path.replaceAll('\\', '/'))
  .filter((path) => path.endsWith('.ts') && !path.startsWith('emulator/'))
  .map((path) => ({ path, text: readFileSync(`src/${path}`, 'utf8') }));

const namesIn = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([, name]) => name);
const makersIn = (text: string) => namesIn(text, /function (\w+)\([^()]*\): (?:Hint|Advice)\b/g);
const MAKERS = new Set(SOURCES.flatMap(({ text }) => makersIn(text)));

function mistakesIn(text: string, mayPrintUrns = false): readonly string[] {
  const makers = makersIn(text);
  const others = namesIn(text, /(?:function|const) (\w+)/g).filter((name) => !makers.includes(name));
  const isSentence = (value: string) => {
    const [, called] = /^(\w+)[(`]/.exec(value) ?? [];
    return MAKERS.has(called) && !others.includes(called);
  };
  const source = ({ start, end }: Node) => text.slice(start, end);
  const inTemplate = ({ quasis = [], expressions = [] }: Node, hasTag: boolean) => {
    const needsMention = !mayPrintUrns && quasis.some((part) => /[a-z] [a-z]|→/.test(source(part)));
    return expressions.map(source).flatMap((value) => {
      if (needsMention && /^([\w?]+\.)*urn$/.test(value)) return `write mention(${value})`;
      if (needsMention && /^(shortList\(.*\burns?\b|urns\.join)/.test(value)) return `write resourceList for ${value}`;
      return !hasTag && isSentence(value) ? `tag the template of ${value} with sentence` : [];
    });
  };
  const within = (node: Node, outer?: Node): readonly string[] => {
    if (node.type === 'NewExpression' && source(node).startsWith('new TypeError')) return [];
    const own = node.type === 'TemplateLiteral' ? inTemplate(node, outer?.type === 'TaggedTemplateExpression') : [];
    const inner = Object.values(node).filter((value) => typeof value === 'object' && value !== null);
    return [...own, ...inner.flatMap((value) => within(value, node))];
  };
  const isSuspect = /\$\{.*\burns?\b/.test(text) || namesIn(text, /\$\{(\w+)[(`]/g).some((name) => MAKERS.has(name));
  return isSuspect ? within(parseAst(text, { lang: 'ts' })) : [];
}

test.each([
  ['`It contains #{inner.urn}.`', ['write mention(inner.urn)']],
  ['advice`Then point #{urn} elsewhere`', ['write mention(urn)']],
  ['`It contains #{mention(urn)}.`', ['tag the template of mention(urn) with sentence']],
  ['`It contains #{shortList(urns)}.`', ['write resourceList for shortList(urns)']],
  ['sentence`It contains #{mention(urn)}.`', []],
  ['`#{stack} #{urn}`', []],
])('the check judges %s', (code, mistakes) => {
  expect(mistakesIn(code.replaceAll('#', '$'))).toEqual(mistakes);
});

test('a message has each resource as data', () => {
  const mistakes = SOURCES.flatMap(({ path, text }) =>
    mistakesIn(text, WITH_PLAIN_URNS.includes(path)).map((mistake) => `src/${path}: ${mistake}`),
  );
  expect(mistakes).toEqual([]);
});

// The compiler lets any value into a template. So it can't see a URN that became text, or a sentence that lost its parts.
import { readdirSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Node, TemplateExpression } from 'typescript/ast';
import * as ast from 'typescript/ast/is';
import { API, SignatureKind, type Type } from 'typescript/sync';
import { afterAll, expect, test } from 'vitest';

/** Their texts are hashed, or are written to a playbook. */
const WITH_PLAIN_URNS = ['core/news/nightly-report.ts', 'verbs/import/terraform.ts'];

/** These compare the parts themselves. */
const ON_PURPOSE = [
  'src/library/hints/next-command.ts: warned is no string',
  'src/library/hints/next-command.ts: completed is no string',
  'src/providers/kit/build-change.ts: a sentence is no key: Map.groupBy(keys, (key) => hindrances?.[key] ?? IMMUTABLE)',
  'src/views/human/step-groups.ts: [container, fields, step.stack, remarks] is no string',
  'src/views/human/step-groups.ts: [fields, step.stack, details, diagnostics, sequel] is no string',
];

const SOURCES = readdirSync('src', { recursive: true, encoding: 'utf8' })
  .map((path) => path.replaceAll('\\', '/'))
  .filter((path) => path.endsWith('.ts') && !path.startsWith('emulator/'));

const EXAMPLES: readonly (readonly [code: string, mistakes: readonly string[]])[] = [
  ['`It contains #{inner.urn}.`', ['write mention(inner.urn)']],
  ['advice`Then point #{urn} elsewhere`', ['write mention(urn)']],
  ['`It contains #{mention(urn)}.`', ['tag the template of mention(urn) with sentence']],
  ['`It contains #{shortList(urns)}.`', ['write resourceList for shortList(urns)']],
  ['sentence`It contains #{mention(urn)}.`', []],
  ['`#{stack} #{urn}`', []],
  ['`Not undone: #{why.detail}`', ['tag the template of why.detail with sentence']],
  ['`Or #{why.hint ?? stack}`', ['tag the template of why.hint ?? stack with sentence']],
  ['`Not undone: #{hintText(why.detail)}`', []],
  ['stack + why.detail', ['why.detail is no string']],
  ['why.detail === stack', ['why.detail is no string']],
  ["why.hint === null || why.detail !== ''", []],
  ['String(why.detail)', ['why.detail is no string']],
  ['JSON.stringify([stack, why.hint])', ['[stack, why.hint] is no string']],
  ['JSON.stringify(why)', ['why is no string']],
  ["[stack, why.detail].join(' ')", ['[stack, why.detail] is no string']],
  ['why.detail.includes(stack)', ['why.detail is no string']],
  ['why.detail.length', ['why.detail is no string']],
  ['new Set([why.detail])', ['a sentence is no key: new Set([why.detail])']],
  ['new Map([[why.detail, why]])', ['a sentence is no key: new Map([[why.detail, why]])']],
  ['new Map([[stack, why.detail]])', []],
  ['distinctBy([why], (one) => one.detail)', ['a sentence is no key: (one) => one.detail']],
  ['distinctBy([why], (one) => hintText(one.detail))', []],
  ['Map.groupBy([why], (one) => one.detail)', ['a sentence is no key: Map.groupBy([why], (one) => one.detail)']],
];
const EXAMPLES_FILE = resolve('src/examples.ts');
const EXAMPLES_TEXT = `
import { advice, type Hint, hintText, mention, sentence } from './core/command-hints.ts';
import { distinctBy } from './core/distinct.ts';
declare const why: { detail: Hint; hint: Hint | null }, stack: string, urn: string;
${EXAMPLES.map(([code]) => `${code.replaceAll('#', '$')};`).join('\n')}`;

const api = new API({ cwd: process.cwd() });
afterAll(() => api.close());
const [project] = api
  .createSnapshot({
    openProjects: [resolve('tsconfig.json')],
    fileSystem: { kind: 'layer', files: { [EXAMPLES_FILE]: EXAMPLES_TEXT } },
  })
  .getProjects();
if (project === undefined) throw new Error('tsconfig.json does not load');
const { checker, program } = project;

const alternatives = (type: Type) => (type.isUnionType() ? type.getTypes() : [type]);
const argumentsOf = (type: Type) => (type.isTypeReference() ? checker.getTypeArguments(type) : []);
const known = new Map<number, boolean>();

/** A sentence's list of parts, also as one alternative, or inside other lists. */
function hasParts(type: Type): boolean {
  if (!known.has(type.id)) {
    known.set(type.id, false);
    const isPart = (one: Type) =>
      one.isObjectType() &&
      (one.getSymbol()?.name === 'Mention' || (checker.isArrayLikeType(one) && argumentsOf(one).some(hasParts)));
    known.set(type.id, alternatives(type).some(isPart));
  }
  return known.get(type.id) === true;
}

/** Strings and lists share some members, such as `includes` and `length`. */
const isStringOrParts = (type: Type) =>
  hasParts(type) && alternatives(type).some((one) => !one.isObjectType() && one.getProperty('charAt'));

const holdsSentence = (type: Type) =>
  hasParts(type) ||
  type.getProperties().some((one) => /^(detail|hint)$/.test(one.name) && hasParts(checker.getTypeOfSymbol(one)));

/** Two lists with the same parts are different keys. */
const isKeyedBySentence = (type: Type) => argumentsOf(type).slice(0, 1).some(hasParts);

const returnsSentence = (type: Type) =>
  checker.getSignaturesOfType(type, SignatureKind.Call).some((one) => {
    const result = checker.getReturnTypeOfSignature(one);
    return result !== undefined && hasParts(result);
  });

/** An expression that is a mistake if its type `isWrong`. */
interface Suspect {
  readonly node: Node;
  readonly isWrong: (type: Type) => boolean;
  readonly mistake: (code: string) => string;
}

const asText = (nodes: readonly Node[], isWrong = hasParts): readonly Suspect[] =>
  nodes.map((node) => ({ node, isWrong, mistake: (code) => `${code} is no string` }));

/** A sentence may be compared with a literal or a constant, unless that has parts. */
const isFixed = (node: Node) => /^(null|undefined|true|false|\d+|'[^']*'|[A-Z_]+)$/.test(node.getText());

function suspectsAt(node: Node): readonly Suspect[] {
  if (ast.isBinaryExpression(node)) {
    const [operator, sides] = [node.operatorToken.getText(), [node.left, node.right]];
    if (/^[=!]==$/.test(operator))
      return asText(sides.some(isFixed) ? sides.filter(isFixed).filter(ast.isIdentifier) : sides);
    return /^\+=?$/.test(operator) ? asText(sides) : [];
  }
  if (ast.isPropertyAccessExpression(node)) {
    if (/^(join|toString)$/.test(node.name.text)) return asText([node.expression]);
    const isShared = /^(includes|indexOf|length|slice|at|concat)$/.test(node.name.text);
    return isShared ? asText([node.expression], isStringOrParts) : [];
  }
  if (!ast.isCallExpression(node) && !ast.isNewExpression(node)) return [];
  const called = node.expression.getText();
  if (/^(String|JSON\.stringify)$/.test(called)) return asText(node.arguments?.slice(0, 1) ?? [], holdsSentence);
  const mistake = (code: string) => `a sentence is no key: ${code}`;
  const keyOf = called === 'distinctBy' ? node.arguments?.[1] : undefined;
  if (keyOf !== undefined) return [{ node: keyOf, isWrong: returnsSentence, mistake }];
  return /^(Set|Map|Map\.groupBy)$/.test(called) ? [{ node, isWrong: isKeyedBySentence, mistake }] : [];
}

function suspectsInTemplate(template: TemplateExpression, mayPrintUrns: boolean): readonly Suspect[] {
  const words = [template.head, ...template.templateSpans.map(({ literal }) => literal)];
  const needsMention = !mayPrintUrns && words.some(({ text }) => /[a-z] [a-z]|→/.test(text));
  return template.templateSpans.flatMap(({ expression: node }): Suspect | [] => {
    if (needsMention && /^([\w?]+\.)*urn$/.test(node.getText()))
      return { node, isWrong: () => true, mistake: (code) => `write mention(${code})` };
    if (needsMention && /^(shortList\(.*\burns?\b|urns\.join)/.test(node.getText()))
      return { node, isWrong: () => true, mistake: (code) => `write resourceList for ${code}` };
    if (ast.isTaggedTemplateExpression(template.parent)) return [];
    return { node, isWrong: hasParts, mistake: (code) => `tag the template of ${code} with sentence` };
  });
}

function mistakesIn(root: Node | undefined, mayPrintUrns = false): readonly string[] {
  if (root === undefined) throw new Error('tsconfig.json leaves out a source file');
  const suspects: Suspect[] = [];
  const visit = (node: Node): void => {
    if (ast.isNewExpression(node) && node.expression.getText() === 'TypeError') return;
    suspects.push(...(ast.isTemplateExpression(node) ? suspectsInTemplate(node, mayPrintUrns) : suspectsAt(node)));
    node.forEachChild(visit);
  };
  visit(root);
  // Each question is a round trip to the compiler's process.
  const types = checker.getTypeAtLocation(suspects.map(({ node }) => node));
  return suspects.flatMap(({ node, isWrong, mistake }, at) =>
    types[at] && isWrong(types[at]) ? mistake(node.getText()) : [],
  );
}

test.each(EXAMPLES.map(([code, mistakes], at) => ({ code, mistakes, at })))(
  'the check judges $code',
  ({ mistakes, at }) => {
    expect(mistakesIn(program.getSourceFile(EXAMPLES_FILE)?.statements.at(at - EXAMPLES.length))).toEqual(mistakes);
  },
);

test('a message has each resource as data, and no sentence is taken for a string', { timeout: 180_000 }, () => {
  const mistakes = SOURCES.flatMap((path) =>
    mistakesIn(program.getSourceFile(resolve('src', path)), WITH_PLAIN_URNS.includes(path)).map(
      (mistake) => `src/${path}: ${mistake}`,
    ),
  );
  expect(mistakes.toSorted()).toEqual(ON_PURPOSE.toSorted());
});

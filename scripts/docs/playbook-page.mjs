// Fills the generated parts of docs/reference/playbook.md, values.md and the guide to modules. The examples' values come from the real evaluator.
import { fillParts, table } from './generated-files.mjs';

export const PLAYBOOK_EXPORTS = `
export { LOOP_KEYS, ROOT_KEYS, STEP_KEYS, TOOL_KEYS } from './src/playbook/syntax/keys.ts';
export { INPUT_KEYS } from './src/playbook/modules/input-keys.ts';
export { CALLER_KEYS } from './src/playbook/config/user-config.ts';
export { Budget } from './src/playbook/template/cost-budget.ts';
export { evaluateTemplate } from './src/playbook/template/evaluator.ts';
export { FILTERS } from './src/playbook/template/filters.ts';
export { ITEM_TESTS } from './src/playbook/template/list-filters.ts';
export { parseExpression } from './src/playbook/template/parser.ts';
`;

/** An editor shows each description alone, so each says what NoETL is. The page need not repeat that. */
const NOETL_PLAYBOOKS = /(?<=for )playbooks (written for|of) the workflow tool NoETL/;

const EXPRESSIONS = [
  ['literals, `.` and `[]`', "{'a': [true, none, 1.5]}.a[-1]"],
  ['`+ - * / // %` on numbers', '7 // 2 + 1'],
  ['`+` on lists or strings', "['a'] + ['b']"],
  ['`~` joins as strings', "'web-' ~ 1"],
  ['`== != < <= > >=`, `in`, `and`, `or`, `not`', "1 < 2 and 'a' not in ['b']"],
  ['`if` and `else`', "'big' if 2 > 1 else 'small'"],
  ['`is defined`, `is none`', "{'a': 1}.b is not defined"],
  ['`dict()`', "dict([['a', 1]], b=2)"],
  ['`range()`', 'range(3)'],
  ['slices of strings and lists', "'website'[:3]"],
];

export function playbookPage(code, page) {
  const example = (text) => {
    const value = code.evaluateTemplate(
      { parts: [code.parseExpression(text)], whole: true },
      { budget: new code.Budget() },
    );
    return [codeSpan(text), codeSpan(JSON.stringify(value))];
  };
  const filters = [
    ['`default(x)`', ...example("{'a': 1}.b | default('missing')")],
    ['`default(x, true)`', ...example("'' | default('empty', true)")],
    ['`secret`', ...example("'abc' | secret | upper")],
    ['`render(variables)`', ...example("'port {{ n }}' | render({'n': 80})")],
    ...[...code.FILTERS].map(([name, { parameters, example: text }]) => [
      codeSpan(parameters?.length > 0 ? `${name}(${parameters.join(', ')})` : name),
      ...example(text),
    ]),
  ];
  const tests = code.ITEM_TESTS.map(codeSpan).join(', ');
  const parts = {
    EXPRESSIONS: table(
      ['syntax', 'example', 'value'],
      EXPRESSIONS.map(([syntax, text]) => [syntax, ...example(text)]),
    ),
    FILTERS: `${table(['filter', 'example', 'value'], filters)}\n\nThe \`test\` of \`select\`, \`reject\`, \`selectattr\` and \`rejectattr\` is one of ${tests}.`,
  };
  return fillParts(page, (name) => parts[name] ?? keysText(code[name]));
}

function keysText(keys) {
  const rows = Object.entries(keys).map(([name, key]) => [
    codeSpan(name),
    key?.description?.replace(NOETL_PLAYBOOKS, 'NoETL') ?? null,
  ]);
  const used = rows.filter(([, description]) => description !== null);
  const ignored = rows.filter(([, description]) => description === null).map(([key]) => key);
  const note =
    ignored.length === 0 ? '' : `\n\nThese keys of NoETL are accepted, and have no effect: ${ignored.join(', ')}.`;
  return table(['key', 'meaning'], used) + note;
}

function codeSpan(text) {
  return `\`${text.replaceAll('|', '\\|')}\``;
}

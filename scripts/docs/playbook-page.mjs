// Fills the generated parts of docs/reference/playbook.md, values.md and the guide to modules. The examples' values come from the real evaluator.
import { fillParts, quoted, table } from './generated-files.mjs';

export const PLAYBOOK_EXPORTS = `
export { ROOT_KEYS, STEP_KEYS, TOOL_KEYS } from './src/playbook/syntax/keys.ts';
export { INPUT_KEYS } from './src/playbook/modules/input-keys.ts';
export { CALLER_KEYS } from './src/playbook/config/user-config.ts';
export { Budget } from './src/playbook/template/cost-budget.ts';
export { evaluateTemplate } from './src/playbook/template/evaluator.ts';
export { FILTERS } from './src/playbook/template/filters.ts';
export { ITEM_TESTS } from './src/playbook/template/list-filters.ts';
export { parseExpression } from './src/playbook/template/parser.ts';
`;

/** Few playbooks need these keys, so a page only names them. */
const RARE_KEYS = new Set(
  'kind spec tool next provider runtime service endpoint resource_id poll confirm known_desired version unchecked'.split(
    ' ',
  ),
);

/** These filters work as in Jinja, and their names say what they do. So they get no example. */
const PLAIN_FILTERS = new Set(
  'int float string abs round lower upper capitalize trim length first last min max sum sort list'.split(' '),
);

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
  const { plain, others } = Object.groupBy(code.FILTERS, ([name]) => (PLAIN_FILTERS.has(name) ? 'plain' : 'others'));
  const filters = [
    ['`default(x)`', ...example("{'a': 1}.b | default('missing')")],
    ['`default(x, true)`', ...example("'' | default('empty', true)")],
    ['`secret`', ...example("'abc' | secret | upper")],
    ['`render(variables)`', ...example("'port {{ n }}' | render({'n': 80})")],
    ...others.map(([name, filter]) => [signature(name, filter), ...example(filter.example)]),
  ];
  const tests = code.ITEM_TESTS.map(codeSpan).join(', ');
  const parts = {
    EXPRESSIONS: table(
      ['syntax', 'example', 'value'],
      EXPRESSIONS.map(([syntax, text]) => [syntax, ...example(text)]),
    ),
    FILTERS: [
      `These common filters work as in Jinja: ${plain.map(([name]) => codeSpan(name)).join(', ')}. The table has all the others.`,
      table(['filter', 'example', 'value'], filters),
      `The \`test\` of \`select\`, \`reject\`, \`selectattr\` and \`rejectattr\` is one of ${tests}.`,
    ].join('\n\n'),
  };
  // Both tables of keys have `timeout` and `until`. The page describes them once, among the settings.
  const { timeout: _timeout, until: _until, ...stepKeys } = code.STEP_KEYS;
  return fillParts(page, (name) => parts[name] ?? keysText(name === 'STEP_KEYS' ? stepKeys : code[name]));
}

/** A key without a description is one of NoETL's that infra ignores. KEY_IGNORED tells its user so. */
function keysText(keys) {
  const described = Object.entries(keys).filter(([, key]) => key?.description);
  const { rare, usual } = Object.groupBy(described, ([name]) => (RARE_KEYS.has(name) ? 'rare' : 'usual'));
  const rows = usual.map(([name, { description }]) => [codeSpan(name), description]);
  const parts = [table(['key', 'meaning'], rows)];
  if (rare) {
    const names = quoted(rare.map(([name]) => name));
    parts.push(`The table leaves out rarely needed keys, which \`infra explain KEY\` describes: ${names}.`);
  }
  return parts.join('\n\n');
}

function signature(name, { parameters }) {
  return codeSpan(parameters?.length > 0 ? `${name}(${parameters.join(', ')})` : name);
}

function codeSpan(text) {
  return `\`${text.replaceAll('|', '\\|')}\``;
}

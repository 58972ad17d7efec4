// Extends a template that chooses a value by `infra.stack`, so that advice never puts one choice inside another.
//
//   false if infra.stack == 'dev' else omit   and prod gets false:   false if infra.stack in ['dev', 'prod'] else omit

/** Stacks and values are expressions of a template. */
interface StackChoice {
  readonly byStack: ReadonlyMap<string, string>;
  readonly otherwise: string;
}

const STRING = /'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"/g;
const PLAIN_NAME = /'[^']*'|"[^"]*"/g;
const NAME = `(?:${PLAIN_NAME.source})`;
const TEST = String.raw`infra\.stack *(==|!=|in|not in) *(${NAME}|\[ *${NAME}(?: *, *${NAME})* *\])`;
const CONDITION = new RegExp(`^${TEST}$`);
const CONDITIONAL = new RegExp(`^(.+?) if ${TEST} else (.+)$`, 's');

export function choosesByStack(expression: string): boolean {
  return choiceIn(expression).byStack.size > 0;
}

/** The expression that gives `stack` the `value`, and each other stack its present one. All three are expressions. */
export function withValueFor(expression: string, stack: string, value: string): string {
  const { byStack, otherwise } = choiceIn(expression);
  const differing = [...new Map([...byStack, [stack, value]])].filter(([, own]) => own !== otherwise);
  const branches = [...Map.groupBy(differing, ([, own]) => own)].map(([own, alike]) => {
    const names = alike.map(([name]) => name).join(', ');
    return `${own} if infra.stack ${alike.length === 1 ? `== ${names}` : `in [${names}]`} else `;
  });
  return branches.join('') + otherwise;
}

function choiceIn(written: string): StackChoice {
  const expression = withoutBrackets(written);
  const whole = CONDITION.test(expression) ? `true if ${expression} else false` : expression;
  const [, first, operator = '', names = '', second = ''] = CONDITIONAL.exec(whole) ?? [];
  if (first === undefined || !isOperand(first)) return { byStack: new Map(), otherwise: expression };
  const [ofNamed, ofOthers] = ['==', 'in'].includes(operator) ? [first, second] : [second, first];
  // `in` with a string looks for a part of it.
  const isListed = operator.endsWith('in') === names.startsWith('[');
  if (!isListed || !isOperand(ofNamed)) return { byStack: new Map(), otherwise: expression };
  const { byStack, otherwise } = choiceIn(ofOthers);
  const named = (names.match(PLAIN_NAME) ?? []).map((name) => [`'${name.slice(1, -1)}'`, ofNamed] as const);
  return { byStack: new Map([...named, ...byStack, ...named]), otherwise };
}

/** Whole, and without a condition of its own. */
function isOperand(expression: string): boolean {
  return isBalanced(expression) && !/\bif\b/.test(expression.replace(STRING, ''));
}

function withoutBrackets(expression: string): string {
  const inner = /^\((.*)\)$/s.exec(expression.trim())?.[1];
  return inner !== undefined && isBalanced(inner) ? withoutBrackets(inner) : expression.trim();
}

function isBalanced(expression: string): boolean {
  let depth = 0;
  for (const character of expression.replace(STRING, '')) {
    depth += Number('([{'.includes(character)) - Number(')]}'.includes(character));
    if (depth < 0 || `'"`.includes(character)) return false;
  }
  return depth === 0;
}

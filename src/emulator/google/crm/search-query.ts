import { ownEntry } from '../../json.ts';
import { invalidArgument } from '../wire/errors.ts';

/** Reads each field that a query may name. `labels.*` stands for all fields with that prefix. */
export type SearchFields<T> = Readonly<Record<string, (item: T, field: string) => readonly string[]>>;
export type Join = 'AND' | 'OR';
type Matcher<T> = (item: T) => boolean;

/** `state=ACTIVE AND (displayName="A b" OR displayName:dev*)`; `implicit` joins terms with nothing between them. */
export function parseSearchQuery<T>(text: string, fields: SearchFields<T>, implicit: Join): Matcher<T> {
  const tokens: string[] = text.match(/"(?:[^"\\]|\\.)*"|[()]|(?:[^\s()"]|"(?:[^"\\]|\\.)*")+/g) ?? [];
  if (tokens.length === 0) return () => true;
  const malformed = () => invalidArgument(`Invalid query: ${text}`);

  function disjunction(): Matcher<T> {
    const operands = [conjunction()];
    while (takeJoin('OR')) operands.push(conjunction());
    return (item) => operands.some((operand) => operand(item));
  }

  function conjunction(): Matcher<T> {
    const operands = [primary()];
    while (takeJoin('AND')) operands.push(primary());
    return (item) => operands.every((operand) => operand(item));
  }

  /** Steps over a join of this kind, written or implied. */
  function takeJoin(join: Join): boolean {
    const next = tokens[0]?.toUpperCase();
    if (next !== join) return implicit === join && ![undefined, ')', 'AND', 'OR'].includes(next);
    tokens.shift();
    return true;
  }

  function primary(): Matcher<T> {
    const token = tokens.shift() ?? '';
    if (token.toUpperCase() === 'NOT') {
      const operand = primary();
      return (item) => !operand(item);
    }
    if (token !== '(') return term(token);
    const inner = disjunction();
    if (tokens.shift() !== ')') throw malformed();
    return inner;
  }

  function term(token: string): Matcher<T> {
    const [, minus, field, operator = '', attached] = /^(-?)([\w.-]+)(!=|=|:)(.*)$/s.exec(token) ?? [];
    // Both `name: value` and `name:"a b"` occur, so the value may be the next token.
    const value = attached || tokens.shift();
    if (field === undefined || value === undefined) throw malformed();
    const read = ownEntry(fields, field.startsWith('labels.') ? 'labels.*' : field);
    const wanted = unquote(value).toLowerCase();
    const negated = minus === '-' || operator === '!=';
    return (item) => {
      if (read === undefined) throw invalidArgument(`Invalid query: unknown field ${field}.`);
      return read(item, field).some((candidate) => matches(candidate.toLowerCase(), wanted, operator)) !== negated;
    };
  }

  const matcher = disjunction();
  if (tokens.length > 0) throw malformed();
  return matcher;
}

function matches(candidate: string, wanted: string, operator: string): boolean {
  if (wanted.endsWith('*')) return candidate.startsWith(wanted.slice(0, -1));
  return candidate === wanted || (operator === ':' && candidate.split(/\s+/).includes(wanted));
}

function unquote(value: string): string {
  if (value.length < 2 || !value.startsWith('"') || !value.endsWith('"')) return value;
  return value.slice(1, -1).replace(/\\(.)/gs, '$1');
}

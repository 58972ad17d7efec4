import { isObject, type Json, type JsonObject } from '../../json.ts';
import { invalidArgument } from '../wire/errors.ts';

type Test = (entry: JsonObject) => boolean;
type Comparison = (live: string, wanted: string) => boolean;

const TOKEN = /"(?:[^"\\]|\\.)*"|[<>!]=|[()<>=:]|[^\s()<>=:!"]+|\S/g;
const order = (live: string, wanted: string) => Date.parse(live) - Date.parse(wanted);
const COMPARISONS: ReadonlyMap<string, Comparison> = new Map<string, Comparison>([
  ['=', (live, wanted) => live === wanted],
  ['!=', (live, wanted) => live !== wanted],
  [':', (live, wanted) => live.toLowerCase().includes(wanted.toLowerCase())],
  ['>', (live, wanted) => order(live, wanted) > 0],
  ['>=', (live, wanted) => order(live, wanted) >= 0],
  ['<', (live, wanted) => order(live, wanted) < 0],
  ['<=', (live, wanted) => order(live, wanted) <= 0],
]);

/** Reads Cloud Logging's query language: comparisons of strings and times, NOT, AND, and OR, which binds tighter. */
export function parseFilter(filter: string): Test {
  const tokens: string[] = [...(filter.match(TOKEN) ?? [])];
  const unparseable = () => invalidArgument(`Unparseable filter: syntax error at "${tokens[0] ?? 'the end'}".`);
  const take = (word: string) => tokens[0] === word && tokens.shift() !== undefined;

  function conjunction(atom: () => Test): Test {
    const parts: Test[] = [];
    while (tokens.length > 0 && tokens[0] !== ')') {
      const choices = [term(atom)];
      while (take('OR')) choices.push(term(atom));
      parts.push((entry) => choices.some((test) => test(entry)));
      take('AND');
    }
    return (entry) => parts.every((test) => test(entry));
  }

  function term(atom: () => Test): Test {
    if (take('NOT')) {
      const negated = term(atom);
      return (entry) => !negated(entry);
    }
    if (!take('(')) return atom();
    const inner = conjunction(atom);
    if (!take(')')) throw unparseable();
    return inner;
  }

  function comparison(): Test {
    const path = tokens.shift()?.split('.') ?? [];
    const compare = COMPARISONS.get(tokens.shift() ?? '');
    if (compare === undefined) throw unparseable();
    return term(() => {
      const wanted = tokens.shift()?.replace(/^"|"$|\\(.)/g, '$1');
      if (wanted === undefined) throw unparseable();
      return (entry) => {
        const live = path.reduce<Json | undefined>((value, key) => (isObject(value) ? value[key] : undefined), entry);
        return live !== undefined && compare(String(live), wanted);
      };
    });
  }

  const test = conjunction(comparison);
  if (tokens.length > 0) throw unparseable();
  return test;
}

// Puts variables and references in place of the values of one environment.

import type { LongStep } from '../../../core/documents/short-form.ts';
import { expression, isVariable } from '../../../core/documents/terraform-import.ts';
import {
  isMap,
  isUnknown,
  mapMembers,
  type Reference,
  textAt,
  unknownOf,
  type Value,
  type ValueObject,
} from '../../../core/values/value.ts';
import { environmentOf, freeName, type Mention, type Variable } from './environment-values.ts';
import { inputOf, kindOf } from './step-accessors.ts';

type Part = string | Reference;

interface Replacement extends Pick<Variable, 'word' | 'isMeant'> {
  /** A string stays as it is. */
  readonly part: Part;
}

/** No value has more words than this, and looking up each run of words is faster than searching for each value. */
const MOST_WORDS = 16;
/** A mention is judged by this many characters on either side. */
const CONTEXT = 200;
/** Free text, and the inputs that a plan needs before anything exists. */
const TAKES_NO_RESULT = /^(role|display_?name|description|title|expression)$/i;
const MAY_BE_BASE64 = /^(body|data)$/;
/** A string that needs no escapes in an expression. */
const QUOTABLE = /^[\w .:@/=,+*-]*$/;

/** By IP address: the key of the step that reserves it. */
export function reservedAddresses(steps: readonly LongStep[]): ReadonlyMap<string, string> {
  const reserving = steps.filter(({ tool }) => kindOf(tool).endsWith('.addresses'));
  return new Map(reserving.map(({ key, tool }) => [textAt(inputOf(tool), 'address') || key, key]));
}

export class Variables {
  readonly #variables: readonly Variable[];
  readonly #byValue = new Map<string, Replacement>();
  readonly #used = new Set<string>();
  /** The decoded texts of the fields in Base64 that have a variable. */
  readonly #texts = new Map<string, Value>();
  readonly #ofStack: ValueObject;

  constructor(steps: readonly LongStep[], reserved: ReadonlyMap<string, string>, ofStack: ValueObject) {
    this.#ofStack = ofStack;
    const { variables, others } = environmentOf(steps, ofStack);
    this.#variables = variables;
    for (const id of others) this.#byValue.set(id, { part: id, word: id, isMeant: () => true });
    for (const { key, given = {} } of steps)
      for (const [field, value] of Object.entries(given))
        this.#addResult(value, { address: key, path: `resource.${field}` }, ({ key }) => !TAKES_NO_RESULT.test(key));
    for (const [address, key] of reserved)
      this.#addResult(
        address,
        { address: key, path: 'resource.address' },
        (at) => at.before + at.after === '' && at.key !== 'address',
      );
    for (const { name, value, word, isMeant } of variables) {
      const earlier = this.#byValue.get(value);
      // A bucket may be named like a project.
      if (earlier === undefined || typeof earlier.part === 'string')
        this.#byValue.set(value, { part: expression(`workload.${name}`), word, isMeant });
      // Cloud Storage spells a region in capitals.
      if (name.startsWith('region'))
        this.#byValue.set(value.toUpperCase(), { part: expression(`workload.${name} | upper`), word, isMeant });
    }
  }

  #addResult(value: string, part: Reference, isMeant: Variable['isMeant']): void {
    this.#byValue.set(value, { part, word: '', isMeant });
  }

  /** The variables that `applyTo` has used. */
  workload(): ValueObject {
    const definitions = this.#variables.filter(({ name }) => this.#used.has(name)).map((one) => one.definition);
    const inner = definitions.flatMap((one) => (isUnknown(one) ? one.refs.map(nameIn) : []));
    const used = this.#variables.filter(({ name }) => this.#used.has(name) || inner.includes(name));
    return Object.fromEntries([...used.map((one) => [one.name, one.definition ?? one.value]), ...this.#texts]);
  }

  applyTo<Step extends LongStep>(step: Step): Step {
    const notes = [...step.notes];
    const replaced = this.#replacer(step.key, notes);
    const tool = mapMembers(step.tool, (value, key) =>
      key === 'input' || key === 'options' ? replaced(value, '') : value,
    );
    return { ...step, tool, notes };
  }

  /** The keys under `defaults` take no step's result. */
  inKeys(keys: ValueObject): ValueObject {
    return mapMembers(keys, this.#replacer(null, []));
  }

  #replacer(own: string | null, notes: string[]) {
    const replaced = (value: Value, key: string): Value => {
      if (Array.isArray(value)) return value.map((item: Value) => replaced(item, key));
      if (isMap(value)) return this.#withKeys(mapMembers(value, replaced), notes);
      if (typeof value !== 'string' && !isUnknown(value)) return value;
      const given = typeof value === 'string' ? [value] : (value.parts ?? []);
      const parts = given.flatMap((part) => (typeof part === 'string' ? this.#partsOf(part, key, own) : part));
      if (parts.some((part) => typeof part !== 'string')) return this.#using(parts);
      return (typeof value === 'string' && MAY_BE_BASE64.test(key) && this.#decoded(value, key)) || value;
    };
    return replaced;
  }

  /** The text as a key that fits every environment: in the project `acme-prod`, `acme-prod-logs` becomes `logs`. */
  withoutValues(text: string): string {
    return this.#reworded(text, () => '');
  }

  withWords(text: string): string {
    return this.#reworded(text, ({ word }) => word);
  }

  /** A word for an id, which tells it from others even where a variable is all of it. */
  wordFor(id: string): string {
    return this.withoutValues(id) || this.withWords(id);
  }

  /** Replaces each variable's value, and drops a service account's domain and the separators that are left over. */
  #reworded(text: string, wordOf: (found: Replacement) => string): string {
    const pieces = this.#split(text, () => true);
    if (pieces.every((piece) => typeof piece === 'string' || typeof piece.part === 'string')) return text;
    return pieces
      .map((piece) => (typeof piece === 'string' ? piece : typeof piece.part === 'string' ? piece.part : wordOf(piece)))
      .join('')
      .replace(/@.*gserviceaccount\.com/, '')
      .replace(/([^A-Za-z0-9])[^A-Za-z0-9]+/g, '$1')
      .replace(/^[^A-Za-z0-9]|[^A-Za-z0-9]$/g, '');
  }

  /** `own` is the key of the step, which can't refer to itself. Null: the text can take no step's result. */
  #partsOf(text: string, key: string, own: string | null): Part[] {
    const fits = ({ part, isMeant }: Replacement, at: Omit<Mention, 'key'>) =>
      (typeof part === 'string' || isVariable(part) || (own !== null && part.address !== own)) &&
      isMeant({ ...at, key });
    return this.#split(text, fits).map((piece) => (typeof piece === 'string' ? piece : piece.part));
  }

  /** Splits a text at the known values. A value is made of whole words, and the longest one counts. */
  #split(text: string, fits: (found: Replacement, at: Omit<Mention, 'key'>) => boolean): (string | Replacement)[] {
    const words = [...text.matchAll(/[A-Za-z0-9]+/g)].map(({ index, 0: word }) => ({
      start: index,
      end: index + word.length,
    }));
    const pieces: (string | Replacement)[] = [];
    let done = 0;
    for (const [index, { start }] of words.entries())
      for (const { end } of words.slice(index, index + MOST_WORDS).reverse()) {
        const found = start < done ? undefined : this.#byValue.get(text.slice(start, end));
        if (found === undefined) continue;
        const at = { before: text.slice(Math.max(0, start - CONTEXT), start), after: text.slice(end, end + CONTEXT) };
        if (!fits(found, at)) continue;
        pieces.push(text.slice(done, start), found);
        done = end;
      }
    return [...pieces, text.slice(done)].filter((piece) => piece !== '');
  }

  #using(parts: readonly Part[]): Value {
    for (const part of parts) if (typeof part !== 'string' && isVariable(part)) this.#used.add(nameIn(part));
    return unknownOf(parts);
  }

  /** A template in a key is not evaluated. So a map whose keys have variables becomes one expression. */
  #withKeys(map: ValueObject, notes: string[]): Value {
    const entries = Object.entries(map).map(([key, value]) => ({ key, parts: this.#partsOf(key, '', null), value }));
    const varying = entries.filter(({ parts }) => parts.some((part) => typeof part !== 'string'));
    if (varying.length === 0) return map;
    const pairs = entries.map(({ parts, value }) => [expressionOf(unknownOf(parts)), expressionOf(value)]);
    if (pairs.flat().includes(null)) {
      notes.push(
        ...varying.map(({ key }) => `For a second environment, edit the key ${key}: it can hold no variable.`),
      );
      return map;
    }
    for (const { parts } of varying) this.#using(parts);
    return unknownOf([expression(`{${pairs.map((pair) => pair.join(': ')).join(', ')}}`)]);
  }

  /** Null unless the value is a text in Base64 that has a variable. */
  #decoded(value: string, key: string): Value {
    const text = Buffer.from(value, 'base64').toString();
    const parts = Buffer.from(text).toString('base64') === value ? this.#partsOf(text, '', null) : [];
    if (parts.every((part) => typeof part === 'string')) return null;
    const name = freeName(this.#texts.has(key) ? `${key}_${this.#texts.size + 1}` : key, text, this.#ofStack);
    this.#texts.set(name, this.#using(parts));
    return unknownOf([expression(`workload.${name} | b64encode`)]);
  }
}

function nameIn({ path }: Reference): string {
  return /^workload\.(\w+)/.exec(path)?.[1] ?? '';
}

/** Null for a value that is more than plain strings, variables and lists of them. */
function expressionOf(value: Value): string | null {
  if (typeof value === 'string') return QUOTABLE.test(value) ? `'${value}'` : null;
  const items = isUnknown(value)
    ? (value.parts ?? []).map((part) =>
        typeof part === 'string' ? expressionOf(part) : isVariable(part) ? part.path : null,
      )
    : Array.isArray(value)
      ? value.map(expressionOf)
      : [null];
  if (items.includes(null)) return null;
  return isUnknown(value) ? items.join(' ~ ') : `[${items.join(', ')}]`;
}

import { expression, isExpression, type TranslationStep } from '../../../core/documents/translation.ts';
import { groupBy } from '../../../core/graph.ts';
import {
  canonicalJson,
  display,
  isKnown,
  isMap,
  isUnknown,
  type Json,
  jsonEquals,
  type Reference,
  referencesIn,
  unknownOf,
  type Value,
  type ValueObject,
} from '../../../core/values/value.ts';
import { resultText } from '../../../playbook/syntax/write-playbook.ts';

/** Where a translated step stands in the playbook. */
export interface StepSlot {
  readonly name: string;
  /** Its key in that step's loop. */
  readonly element: string | null;
}

export type SlotOf = (key: string) => StepSlot;

const ITERATOR = 'each';
const PLAIN_KEY = /^[\w .:@/=,+-]{1,200}$/;

export function addressAt({ name, element }: StepSlot): string {
  return element === null ? name : `${name}[${element}]`;
}

/** Turns references by step key into templates, and those without a path into addresses. */
export function placed(value: Value, placeOf: SlotOf): Value {
  if (Array.isArray(value)) return value.map((item) => placed(item, placeOf));
  if (isMap(value)) return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, placed(item, placeOf)]));
  if (!isUnknown(value)) return value;
  return unknownOf((value.parts ?? []).map((part) => placedPart(part, placeOf)));
}

function placedPart(part: string | Reference, placeOf: SlotOf): string | Reference {
  if (typeof part === 'string' || isExpression(part)) return part;
  const { name, element } = placeOf(part.address);
  if (part.path === '') return addressAt({ name, element });
  return expression(resultText(name, part.path, element === null ? null : `'${element}'`));
}

/** The groups of steps that one loop each can write, by the loop's key. */
export function loopsAmong(steps: readonly TranslationStep[]): ReadonlyMap<string, readonly TranslationStep[]> {
  const loops = new Map([...groupBy(steps, ({ loop }) => loop?.key ?? '')].filter(([, group]) => areAlike(group)));
  const byKey = new Map(steps.map((step) => [step.key, step.loop]));
  const placeOf: SlotOf = (key) => {
    const loop = byKey.get(key);
    return loop && loops.has(loop.key) ? { name: loop.key, element: loop.element } : { name: key, element: null };
  };
  // A loop can choose among the elements of another loop, but not among separate steps.
  for (let before = -1; before !== loops.size; ) {
    before = loops.size;
    for (const [key, group] of loops) if (asLoop(group, placeOf) === null) loops.delete(key);
  }
  return loops;
}

function areAlike(group: readonly TranslationStep[]): boolean {
  const keys = new Set(group.map(({ key }) => key));
  const elements = new Set(group.map(({ loop }) => loop?.element ?? '').filter((element) => PLAIN_KEY.test(element)));
  const isOwnOrSecret = (reference: Reference) => keys.has(reference.address) || isExpression(reference);
  return (
    group.length > 1 &&
    elements.size === group.length &&
    allEqual(group.map(({ tool, notes }) => [tool['action'] ?? null, Object.keys(tool), notes])) &&
    !group.some(({ tool }) => referencesIn(tool).some(isOwnOrSecret))
  );
}

function allEqual(values: readonly (Value | undefined)[]): boolean {
  return new Set(values.map((value) => (value === undefined ? '' : canonicalJson(display(value))))).size === 1;
}

/** The `loop`, `desc` and tool of one step for all of these. Null if they differ in more than values. */
export function asLoop(group: readonly TranslationStep[], placeOf: SlotOf): ValueObject | null {
  const elements = group.map(({ loop }) => loop?.element ?? '');
  const steps = group.map(({ origin, tool }) => ({ desc: origin, ...tool }));
  const overList = new Template(elements, placeOf, `iter.${ITERATOR}`);
  const plain = overList.of(steps, '');
  if (!isMap(plain)) return null;
  if (overList.columns.size === 0) return { loop: { iterator: ITERATOR, in: elements }, ...plain };
  const overMap = new Template(elements, placeOf, `iter.${ITERATOR}.key`);
  const body = overMap.of(steps, '');
  const rowAt = (index: number) =>
    [...overMap.columns].flatMap(([name, cells]) => (cells[index] === undefined ? [] : [[name, cells[index]]]));
  const rows = Object.fromEntries(elements.map((element, index) => [element, Object.fromEntries(rowAt(index))]));
  return isMap(body) ? { loop: { iterator: ITERATOR, in: rows }, ...body } : null;
}

/** One value for each element of a loop. Undefined where an element lacks it. */
type Cells<T> = readonly (T | undefined)[];

/** Finds the one template that gives each element its value, and collects the values that differ. */
class Template {
  readonly columns = new Map<string, Cells<Json>>();
  readonly #elements: readonly string[];
  readonly #placeOf: SlotOf;
  readonly #key: string;

  constructor(elements: readonly string[], placeOf: SlotOf, key: string) {
    this.#elements = elements;
    this.#placeOf = placeOf;
    this.#key = key;
  }

  /** The template for these values. Undefined if there is none. */
  of(values: Cells<Value>, name: string): Value | undefined {
    if (allEqual(values)) return placed(values[0] ?? null, this.#placeOf);
    if (values.every(isMap)) return this.#ofMaps(values);
    if (values.every((value) => typeof value === 'string')) return unknownOf(this.#ofTexts(values, name));
    if (values.every(isUnknown))
      return this.#ofParts(
        values.map(({ parts }) => parts ?? []),
        name,
      );
    const arePlain = values.every((value) => value === undefined || isKnown(value));
    const areParallel = values.every(Array.isArray) && allEqual(values.map(({ length }) => length));
    if (areParallel && (!arePlain || values.flat().every(isMap))) {
      const items = (values[0] ?? []).map((_, index) =>
        this.of(
          values.map((list) => list[index]),
          name,
        ),
      );
      return items.every((item) => item !== undefined) ? items : undefined;
    }
    if (!arePlain) return undefined;
    return unknownOf([expression(this.#column(values, name) + (values.includes(undefined) ? ' | default(omit)' : ''))]);
  }

  #ofMaps(maps: readonly ValueObject[]): Value | undefined {
    const members = [...new Set(maps.flatMap(Object.keys))].map((key) => [
      key,
      this.of(
        maps.map((map) => map[key]),
        key,
      ),
    ]);
    return members.some(([, member]) => member === undefined) ? undefined : Object.fromEntries(members);
  }

  #ofParts(lists: readonly (readonly (string | Reference)[])[], name: string): Value | undefined {
    if (!allEqual(lists.map((parts) => parts.map((part) => (typeof part === 'string' ? null : part.path)))))
      return undefined;
    const parts = (lists[0] ?? []).flatMap((_, index) => {
      const column = lists.map((list) => list[index] ?? '');
      const references = column.filter((part) => typeof part !== 'string');
      return references.length === 0 ? this.#ofTexts(column.map(String), name) : this.#ofReferences(references, name);
    });
    return parts.every((part) => part !== undefined) ? unknownOf(parts) : undefined;
  }

  #ofReferences(references: readonly Reference[], column: string): readonly (string | Reference | undefined)[] {
    const [first] = references;
    const places = references.map(({ address }) => this.#placeOf(address));
    if (first?.path === '') return this.#ofTexts(places.map(addressAt), column);
    if (first === undefined || !allEqual(places.map(({ name }) => name))) return [undefined];
    const elements = places.map(({ element }) => element);
    if (allEqual(elements)) return [placedPart(first, this.#placeOf)];
    return [expression(resultText(this.#placeOf(first.address).name, first.path, this.#column(elements, column)))];
  }

  /** Strings that differ only by the element's key need no column. Names keep the path that they share. */
  #ofTexts(texts: readonly string[], name: string): readonly (string | Reference)[] {
    const [first = ''] = texts;
    if (allEqual(texts)) return [first];
    const around = texts
      .slice(0, 2)
      .map((text, index) => text.split(this.#elements[index] ?? ''))
      .find((pieces) => texts.every((text, index) => pieces.join(this.#elements[index]) === text));
    if (around !== undefined)
      return around.flatMap((piece, index) => (index === 0 ? [piece] : [expression(this.#key), piece]));
    const path = /^[a-z]\w*\/(\S*\/)?/.exec(first)?.[0] ?? '';
    const shared = texts.every((text) => text.startsWith(path)) ? path : '';
    return [
      shared,
      expression(
        this.#column(
          texts.map((text) => text.slice(shared.length)),
          name,
        ),
      ),
    ];
  }

  #column(cells: Cells<Json>, wanted: string): string {
    if (cells.every((cell, index) => jsonEquals(cell, this.#elements[index]))) return this.#key;
    const base = wanted.replace(/\W+|^(?=\d)/g, '_');
    let name = base;
    for (let count = 2; this.columns.has(name); count++) name = `${base}_${count}`;
    this.columns.set(name, cells);
    return `iter.${ITERATOR}.value.${name}`;
  }
}

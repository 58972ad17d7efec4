import {
  expression,
  isExpression,
  isVariable,
  type TranslationStep,
} from '../../../core/documents/terraform-import.ts';
import type { Keys } from '../../../core/value-paths.ts';
import {
  canonicalJson,
  display,
  isMap,
  isUnknown,
  mapMembers,
  type Reference,
  referencesIn,
  unknownOf,
  type Value,
  type ValueObject,
} from '../../../core/values/value.ts';
import { resultText } from '../../../playbook/syntax/write-playbook.ts';
import { type ColumnStyle, PLAIN_COLUMNS, SHORT_COLUMNS } from './loop-columns.ts';

/** Where a translated step stands in the playbook. */
export interface StepSlot {
  readonly name: string;
  /** Its key in that step's loop. */
  readonly element: string | null;
}

export type SlotOf = (key: string) => StepSlot;

export const PLAIN_KEY = /^[\w .:@/=,+-]{1,200}$/;

export function addressAt({ name, element }: StepSlot): string {
  return element === null ? name : `${name}[${element}]`;
}

/** Turns references by step key into templates, and those without a path into addresses. */
export function placed(value: Value, placeOf: SlotOf): Value {
  if (Array.isArray(value)) return value.map((item) => placed(item, placeOf));
  if (isMap(value)) return mapMembers(value, (item) => placed(item, placeOf));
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
  const loops = new Map([...Map.groupBy(steps, ({ loop }) => loop?.key ?? '')].filter(([, group]) => areAlike(group)));
  const byKey = new Map(steps.map((step) => [step.key, step.loop]));
  const placeOf: SlotOf = (key) => {
    const loop = byKey.get(key);
    return loop && loops.has(loop.key) ? { name: loop.key, element: loop.element } : { name: key, element: null };
  };
  // A loop can choose among the elements of another loop, but not among separate steps.
  for (let before = -1; before !== loops.size;) {
    before = loops.size;
    for (const [key, group] of loops) if (asLoop(group, placeOf) === null) loops.delete(key);
  }
  return loops;
}

function areAlike(group: readonly TranslationStep[]): boolean {
  const keys = new Set(group.map(({ key }) => key));
  const elements = new Set(group.map(({ loop }) => loop?.element ?? '').filter((element) => PLAIN_KEY.test(element)));
  const isOwnOrSecret = (one: Reference) => keys.has(one.address) || (isExpression(one) && !isVariable(one));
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
  const named = group[0]?.loop?.iterator;
  const [iterator, style] = named === undefined ? ['each', PLAIN_COLUMNS] : [named, SHORT_COLUMNS];
  const steps = group.map(({ origin, tool }) => (named === undefined ? { desc: origin, ...tool } : tool));
  const loop = { elements, placeOf, iterator, style };
  const overList = new Template({ ...loop, key: `iter.${iterator}` });
  const plain = overList.of(steps, []);
  if (!isMap(plain)) return null;
  if (overList.columns.size === 0) return { loop: { iterator, in: elements }, ...plain };
  const overMap = new Template({ ...loop, key: `iter.${iterator}.key` });
  const body = overMap.of(steps, []);
  const rowAt = (index: number) =>
    [...overMap.columns].flatMap(([name, cells]) => (cells[index] === undefined ? [] : [[name, cells[index]]]));
  const rows = Object.fromEntries(elements.map((element, index) => [element, Object.fromEntries(rowAt(index))]));
  return isMap(body) ? { loop: { iterator, in: rows }, ...body } : null;
}

/** One value for each element of a loop. Undefined where an element lacks it. */
type Cells = readonly (Value | undefined)[];
type Part = string | Reference;

interface Loop {
  readonly elements: readonly string[];
  readonly placeOf: SlotOf;
  readonly iterator: string;
  /** The expression for an element's key. */
  readonly key: string;
  readonly style: ColumnStyle;
}

/** Whether a loop's list may hold the value. One result in it would make every element wait for that step. */
function fitsCell(value: Value | undefined): boolean {
  return value === undefined || referencesIn(value).every(isVariable);
}

/** Finds the one template that gives each element its value, and collects the values that differ. */
class Template {
  readonly columns = new Map<string, Cells>();
  readonly #loop: Loop;

  constructor(loop: Loop) {
    this.#loop = loop;
  }

  /** The template for these values. Undefined if there is none. */
  of(values: Cells, path: Keys): Value | undefined {
    if (allEqual(values)) return placed(values[0] ?? null, this.#loop.placeOf);
    if (values.every(isMap)) return this.#ofMaps(values, path);
    if (values.every((value) => typeof value === 'string')) return unknownOf(this.#ofTexts(values, path));
    const arePlain = values.every(fitsCell);
    if (values.every(isUnknown)) {
      const lists = values.map(({ parts }) => parts ?? []);
      const shapes = lists.map((parts) =>
        parts.map((part) => (typeof part === 'string' ? null : isVariable(part) || part.path)),
      );
      if (allEqual(shapes)) return this.#ofParts(lists, path);
    }
    const areParallel = values.every(Array.isArray) && allEqual(values.map(({ length }) => length));
    if (areParallel && (!arePlain || (values.flat().every(isMap) && this.#loop.style.splitsList(values)))) {
      const items = (values[0] ?? []).map((_, index) =>
        this.of(
          values.map((list) => list[index]),
          path,
        ),
      );
      return items.every((item) => item !== undefined) ? items : undefined;
    }
    if (!arePlain) return undefined;
    return unknownOf([expression(this.#column(values, path) + (values.includes(undefined) ? ' | default(omit)' : ''))]);
  }

  #ofMaps(maps: readonly ValueObject[], path: Keys): Value | undefined {
    const members = [...new Set(maps.flatMap(Object.keys))].map((key) => [
      key,
      this.of(
        maps.map((map) => map[key]),
        [...path, key],
      ),
    ]);
    return members.some(([, member]) => member === undefined) ? undefined : Object.fromEntries(members);
  }

  #ofParts(lists: readonly (readonly Part[])[], path: Keys): Value | undefined {
    const parts = (lists[0] ?? []).flatMap((_, index) => {
      const column = lists.map((list) => list[index] ?? '');
      const references = column.filter((part) => typeof part !== 'string');
      return references.length === 0 ? this.#ofTexts(column.map(String), path) : this.#ofReferences(references, path);
    });
    return parts.every((part) => part !== undefined) ? unknownOf(parts) : undefined;
  }

  #ofReferences(references: readonly Reference[], path: Keys): readonly (Part | undefined)[] {
    const { placeOf } = this.#loop;
    const [first] = references;
    if (first !== undefined && isVariable(first)) {
      const cells = references.map((one) => unknownOf([one]));
      const sort = /^workload\.([a-z]+)/.exec(first.path)?.slice(1) ?? path;
      return [allEqual(cells) ? first : expression(this.#column(cells, sort))];
    }
    const places = references.map(({ address }) => placeOf(address));
    if (first?.path === '') return this.#ofTexts(places.map(addressAt), path);
    if (first === undefined || !allEqual(places.map(({ name }) => name))) return [undefined];
    const elements = places.map(({ element }) => element);
    if (allEqual(elements)) return [placedPart(first, placeOf)];
    return [expression(resultText(placeOf(first.address).name, first.path, this.#column(elements, path)))];
  }

  /** The template for these strings. If they differ only by the element's key, they need no column. */
  #ofTexts(texts: readonly string[], path: Keys): readonly Part[] {
    return (
      this.#aroundKey(texts) ??
      this.#loop.style
        .piecesOf(texts, path)
        .flatMap((piece) => this.#aroundKey(piece.texts) ?? expression(this.#column(piece.texts, piece.path)))
    );
  }

  /** The template for strings that are equal, or differ only by the element's key. Undefined for any others. */
  #aroundKey(texts: readonly string[]): readonly Part[] | undefined {
    const { elements, key } = this.#loop;
    if (allEqual(texts)) return texts.slice(0, 1);
    return texts
      .slice(0, 2)
      .map((text, index) => text.split(elements[index] ?? ''))
      .find((pieces) => texts.every((text, index) => pieces.join(elements[index]) === text))
      ?.flatMap((piece, index) => (index === 0 ? [piece] : [expression(key), piece]));
  }

  /** Puts the cells into a column of the loop, and returns the expression that reads it. */
  #column(cells: Cells, path: Keys): string {
    const { elements, key, iterator, style } = this.#loop;
    if (cells.every((cell, index) => cell === elements[index])) return key;
    const same = (name: string) => this.columns.get(name)?.every((cell, index) => allEqual([cell, cells[index]]));
    const names = style.namesOf(path).map((name) => name.replace(/\W+|^(?=\d)/g, '_'));
    let name =
      (style.sharesColumns && areTexts(cells) && [...this.columns.keys()].find(same)) ||
      names.find((one) => !this.columns.has(one));
    for (let count = 2; name === undefined; count++)
      if (!this.columns.has(`${names[0]}_${count}`)) name = `${names[0]}_${count}`;
    this.columns.set(name, cells);
    return `iter.${iterator}.value.${name}`;
  }
}

/** Whether the cells are texts. Only those may share a column: two switches or numbers may agree by chance. */
function areTexts(cells: Cells): boolean {
  return cells.every((cell) => typeof cell === 'string' || isUnknown(cell));
}

// Finds attributes that no item has. `rejectattr('extrenal')` would keep everybody without a word.
import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { positionOf, type SourceLocation } from '../yaml/tree.ts';
import type { Budget } from './cost-budget.ts';
import { isKnownMap, type Known } from './known-values.ts';
import { type Arguments, attributeOf, attributePath } from './list-filters.ts';
import { childOf, similarKey } from './path-lookup.ts';

/** Enough items to suggest a name from. */
const SAMPLE = 100;

/** The result of a filter's reading an attribute of a list's items. */
export interface AttributeUse {
  readonly attribute: string;
  /** Null if some item has the attribute. */
  readonly warning: Diagnostic | null;
}

/** Null if the filter refuses a missing attribute itself, or was told to expect one. */
export function attributeUse(filter: string, items: Known, args: Arguments, budget: Budget): AttributeUse | null {
  const [attribute, test] = [args.get('attribute'), args.get('test')];
  const takesMissing = ['selectattr', 'rejectattr', 'map'].includes(filter);
  if (!takesMissing || attribute === undefined || !Array.isArray(items) || items.length === 0) return null;
  if (test === 'defined' || test === 'undefined') return null;
  const name = String(attribute);
  if (items.some((item) => attributeOf(item, attribute) !== undefined)) return { attribute: name, warning: null };
  const suggestion = suggestionFor(items.slice(0, SAMPLE), attribute, budget);
  // The default of `map` says that the attribute is optional.
  if (filter === 'map' && suggestion === null) return null;
  const hint = suggestion ?? `if it is optional, give it to one item, or ask selectattr('${name}', 'defined') first`;
  const detail = `${filter} reads the attribute ${JSON.stringify(name)}, which no item has.`;
  return { attribute: name, warning: diagnostic('ATTRIBUTE_UNKNOWN', detail, { hint }) };
}

/** Suggests a key for the first part of the attribute that no item has. */
function suggestionFor(items: readonly Known[], attribute: Known, budget: Budget): string | null {
  let owners = items;
  for (const key of attributePath(attribute)) {
    const members = owners.map((owner) => childOf(owner, key)).filter((member) => member !== undefined);
    if (members.length === 0) return similarKey(String(key), owners.filter(isKnownMap), budget);
    owners = members;
  }
  return null;
}

/** A loop runs one template on many lists. An attribute is unknown only if none of them has it. */
export class AttributeUses {
  /** By template and attribute. Null: some item had it. */
  readonly #warnings = new Map<string, Diagnostic | null>();

  note(template: SourceLocation, { attribute, warning }: AttributeUse): void {
    const key = `${template.origin.file}:${template.offset}:${attribute}`;
    if (this.#warnings.get(key) !== null)
      this.#warnings.set(key, warning && { ...warning, source: positionOf(template) });
  }

  /** The warnings since the last call. */
  takeWarnings(): readonly Diagnostic[] {
    const warnings = [...this.#warnings.values()].flatMap((warning) => warning ?? []);
    this.#warnings.clear();
    return warnings;
  }
}

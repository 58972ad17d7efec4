// A kind that embeds another kind's type inherits its rules of comparison, choice and danger. No API table is read.
import { isAtOrBelow, isBelow, objectsAt, valueAt, withValue } from '../../../../core/value-paths.ts';
import { type JsonObject, objectOf } from '../../../../core/values/value.ts';
import { inEachElement } from '../../../kit/dangers.ts';
import type { FieldFacts, FieldTable } from '../../definition/field-facts.ts';
import type { ByPath, KindRules, Paths, Refinement } from './kind-rules.ts';

interface Source {
  readonly from: KindRules;
  /** The source's fields whose rules don't hold in the heir. */
  readonly except?: Paths;
}

/** The heir has some of the source's fields. */
interface AsFields extends Source {
  /** By the path of a source's field, its path in the heir. '' is the whole resource, and the first match counts. */
  readonly at: ByPath<string>;
}

/** Each element of the heir's `list` is a resource of the source's kind, and is named by its member `key`. */
interface AsElements extends Source {
  readonly list: string;
  readonly key: string;
}

type Embedding = AsFields | AsElements;

/** Adds the rules of the embedded types to a kind. For the same path, the kind's own rule wins. */
export function inherit(heir: Refinement, ...embeddings: readonly Embedding[]): Refinement {
  return embeddings.reduce(withRulesOf, heir);
}

function withRulesOf(kind: Refinement, embedding: Embedding): Refinement {
  const { compare, lists, choices, update } = mergeRulesOf(embedding);
  return {
    ...kind,
    compare: joined(kind.compare, compare),
    lists: joined(kind.lists, lists),
    choices: joined(kind.choices, choices),
    update: joined(kind.update, update),
    dangers: { ...dangersOf(embedding), ...kind.dangers },
    // Among the rows of fields, the first one wins.
    fields: { ...kind.fields, ...fieldsOf(embedding), ...kind.fields },
  };
}

function mergeRulesOf(embedding: Embedding) {
  const { compare = {}, lists = {}, choices = {}, update = {} } = embedding.from;
  const paths = (listed: Paths = []) => listed.flatMap((path) => pathInHeir(embedding, path) ?? []);
  const byPath = <T>(rules?: ByPath<T>, adapt?: (rule: T) => T) => relocated(embedding, rules, adapt);
  const view = (resource: JsonObject) => asSource(embedding, resource);
  return {
    compare: {
      same: byPath(
        compare.same,
        (same) => (declared, live, resource, step, numberOf) =>
          same(declared, live, view(resource), view(step), numberOf),
      ),
      keptByPrune: byPath(compare.keptByPrune, (isKept) => isKept === true || ((step) => isKept(view(step)))),
      exact: paths(compare.exact),
      keepFalse: paths(compare.keepFalse),
      notReturned: paths(compare.notReturned),
    },
    lists: {
      sets: paths(lists.sets),
      ordered: paths(lists.ordered),
      keyed: byPath(lists.keyed),
      shared: byPath(
        lists.shared,
        (isTheirs) => isTheirs === true || ((element, step, numberOf) => isTheirs(element, view(step), numberOf)),
      ),
    },
    choices: {
      alternatives: (choices.alternatives ?? []).map((group) => paths(group)).filter((group) => group.length > 1),
      excludes: byPath(choices.excludes),
      ruledOut: byPath(choices.ruledOut),
    },
    update: { notSentBack: paths(update.notSentBack), sentAlong: paths(update.sentAlong) },
  } satisfies KindRules;
}

function dangersOf(embedding: Embedding) {
  return relocated(embedding, embedding.from.dangers, (rules) =>
    'list' in embedding ? [rules].flat().map((rule) => inEachElement(embedding.list, embedding.key, rule)) : rules,
  );
}

/** Only an element has the source's defaults and movers. Google fills in and moves nothing in a template, for example. */
function fieldsOf(embedding: Embedding): FieldTable {
  if (!('list' in embedding)) return {};
  const { from, list, key } = embedding;
  const elementIn = (resource: JsonObject, path: string) =>
    objectsAt(resource, list).find((element) => isBelow(path, `${list}[${element[key]}]`));
  const rows: Record<string, FieldFacts> = {};
  for (const [paths, facts] of Object.entries(from.fields ?? {})) {
    if (facts.absent === undefined && facts.moved === undefined) continue;
    const mover = facts.moved && { moved: { ...facts.moved, elementIn } };
    for (const path of paths.split(' ')) rows[path] = { ...facts, ...mover, ...rows[path] };
  }
  return relocated(embedding, rows);
}

function relocated<T>(embedding: Embedding, rules: ByPath<T> = {}, adapt = (rule: T) => rule): ByPath<T> {
  const entries = Object.entries(rules).flatMap(([path, rule]) => {
    const own = pathInHeir(embedding, path);
    return own === null ? [] : [[own, adapt(rule)]];
  });
  return Object.fromEntries(entries);
}

/** Null if the field's rules are not inherited. */
function pathInHeir(embedding: Embedding, path: string): string | null {
  const isAround = (outer: string) => outer === '' || isAtOrBelow(path, outer);
  if (embedding.except?.some(isAround)) return null;
  if ('list' in embedding) return `${embedding.list}.${path}`;
  const place = Object.entries(embedding.at).find(([outer]) => isAround(outer));
  if (place === undefined) return null;
  const [inSource, inHeir] = place;
  return [...keysOf(inHeir), ...keysOf(path.slice(inSource.length))].join('.');
}

const keysOf = (path: string) => path.split('.').filter(Boolean);

/** The heir's fields at the source's paths, for a rule that reads beyond its own field. Empty for a list's elements. */
function asSource(embedding: Embedding, resource: JsonObject): JsonObject {
  if ('list' in embedding) return {};
  return Object.entries(embedding.at).reduceRight<JsonObject>((view, [inSource, inHeir]) => {
    const value = inHeir === '' ? resource : valueAt(resource, inHeir);
    if (value === undefined) return view;
    return inSource === '' ? objectOf(value) : withValue(view, keysOf(inSource), value);
  }, {});
}

/** Joins two groups of rules, such as `compare`. An empty rule adds no key, as the keys tell which rules a kind has. */
function joined<Group extends object>(own: Group, inherited: ByPath<object>): Group {
  const ownRules = new Map(Object.entries(own));
  const rules = Object.entries(inherited)
    .filter(([, rule]) => Object.keys(rule).length > 0)
    .map(([name, rule]) => [
      name,
      Array.isArray(rule) ? rule.concat(ownRules.get(name) ?? []) : { ...rule, ...ownRules.get(name) },
    ]);
  return { ...own, ...Object.fromEntries(rules) };
}

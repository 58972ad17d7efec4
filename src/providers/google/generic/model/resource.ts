import { SOURCES } from '../../../../core/secrets/secret-sources.ts';
import { lastId } from '../../../../core/text/last-part.ts';
import { textsIn, topField, valueAt } from '../../../../core/value-paths.ts';
import {
  canonicalJson,
  display,
  displayObject,
  isKnown,
  type JsonObject,
  jsonEquals,
  listOf,
  objectOf,
  omit,
  once,
  scalarText,
  sha256Hex,
  textAt,
  type ValueObject,
} from '../../../../core/values/value.ts';
import { nameForms } from '../../tables/name-forms.ts';
import { idsIn, projectOf, relativeName } from '../../tables/names.ts';
import { type ApiKind, type Collection, isFoundByFact } from './collections.ts';
import { Field } from './field.ts';
import type { Rules } from './kind-rules.ts';
import { type NamedPaths, NO_PATHS, namedPathsIn } from './named-paths.ts';

/**
 * A step's `MODIFIER_KEYS`, such as `options`, are kept in `desired` under this prefix, so that facts record them.
 */
export const MODIFIER = '@';
export const REVISION = '@revision';
/** A change of one of these sends the write-only fields again. A plain `revision` may be a field of the API. */
export const REVISING: readonly string[] = [REVISION, SOURCES];
/** The field with the labels of the key `labels`, if only the create may send them. */
export const CREATE_LABELS = '@labels';

const NATURAL_KEYS = ['displayName', 'shortName', 'title', 'email'];

/** How many ids end a name of this pattern. */
const ownIdsOf = once((pattern) => (/(\/\*)*$/.exec(pattern)?.[0].length ?? 0) / 2);

export function isMadeByRevision({ naming }: Rules): boolean {
  return naming.uniqueBy?.includes(REVISION) === true;
}

/** A declared resource in its collection. Unknown values appear as placeholders. */
export class Resource {
  readonly collection: Collection;
  readonly rules: Rules;
  readonly schema: Field;
  readonly desired: ValueObject;
  /** The relative name; '' if Google assigns it. */
  readonly name: string;
  /** The collection's own name: `projects/p/topics`. */
  readonly collectionName: string;
  /** The declared fields of the API. */
  readonly fields: JsonObject;
  readonly options: JsonObject;
  readonly createOnly: readonly string[];
  /** Those entries of `createOnly` that name an element. */
  readonly namedCreateOnly: NamedPaths;
  readonly sharedLists: readonly string[];
  readonly unchecked: readonly string[];
  #project: string | undefined;

  /** Null if the name or parent fits no collection of the kind. */
  static find(kind: ApiKind, desired: ValueObject, mayWait = true): Resource | null {
    const { name = '', parent = '', '@version': written = '' } = desired;
    const shown = displayObject({ name, parent, version: written });
    const version = textAt(shown, 'version');
    const collection =
      'name' in desired
        ? kind.byName(textAt(shown, 'name'), version, mayWait)
        : (kind.byParent(textAt(shown, 'parent'), version, mayWait) ?? kind.byParent('', version));
    return collection === undefined ? null : new Resource(collection, desired);
  }

  constructor(collection: Collection, desired: ValueObject) {
    const shown = displayObject(desired);
    const createOnly = shown['@create_only'];
    this.collection = collection;
    this.rules = collection.rules;
    this.schema = Field.of(collection);
    this.desired = desired;
    this.name = textAt(shown, 'name');
    this.options = objectOf(shown['@options']);
    this.createOnly = Array.isArray(createOnly) ? createOnly.map(String) : [];
    this.namedCreateOnly = createOnly === undefined ? NO_PATHS : namedPathsIn(this.createOnly, this.schema);
    this.sharedLists = listOf(shown['@shared_lists']).map(String);
    this.unchecked = listOf(shown['@unchecked']).map(String);
    this.collectionName = this.#collectionName(textAt(shown, 'parent'));
    const { parentPattern } = collection;
    const isInParent = this.name === '' && (parentPattern.includes('*') || shown['parent'] === parentPattern);
    const locator = isInParent ? 'parent' : 'name';
    this.fields = omit(shown, [locator, ...Object.keys(shown).filter((key) => key.startsWith(MODIFIER))]);
  }

  #collectionName(parent: string): string {
    const { parentPattern, word, pattern } = this.collection;
    if (this.name !== '') {
      const ownIds = ownIdsOf(pattern);
      return ownIds === 0 ? this.name : this.name.slice(0, -this.idsOf(this.name).slice(-ownIds).join('/').length - 1);
    }
    if (!parentPattern.includes('*')) return parentPattern === '' ? word : `${parentPattern}/${word}`;
    return `${parentPattern.endsWith('/global') ? parent.replace(/(\/global)?$/, '/global') : parent}/${word}`;
  }

  /** The ids in a name of this collection. If the name has placeholders, only the last ids are right. */
  idsOf(name: string): readonly string[] {
    const { pattern, slashes } = this.collection;
    return idsIn(name, pattern, slashes !== undefined) ?? name.split('/');
  }

  /** The name of the resource that holds the collection; '' if there is none. */
  get parent(): string {
    return this.collectionName.slice(0, -this.collection.word.length - 1);
  }

  /** The resource above this one where the path does not name it: a tag's `parent`, a bucket's project. */
  get owner(): string {
    const { project, projectId = project, parentId, parent = parentId } = this.options;
    if (projectId !== undefined) return `projects/${projectId}`;
    return this.collection.parentPattern.includes('*')
      ? ''
      : relativeName(String(this.fields['parent'] ?? parent ?? '')).replace(/^projects\/_\/buckets/, 'b');
  }

  get project(): string {
    this.#project ??= projectOf(this.collectionName) || projectOf(this.owner) || this.extendedProject;
    return this.#project;
  }

  /** The project that the resource adds a product to, and whose name it shares, as Firebase does. Otherwise ''. */
  get extendedProject(): string {
    return this.collection.pattern === 'projects/*' && this.isSingleton ? projectOf(this.name) : '';
  }

  /** Whether Google has no usual create for the resource. It mostly comes with its parent, and an update sets it. */
  get isSingleton(): boolean {
    const { create, update } = this.collection;
    return this.rules.naming.singleton?.(this.name) ?? (create === undefined && update !== undefined);
  }

  /** Whether the step has a new `revision` or a new secret version, which sends its write-only fields again. */
  isRevised(actual: JsonObject): boolean {
    return REVISING.some((key) => key in this.desired && !jsonEquals(display(this.desired[key] ?? null), actual[key]));
  }

  /** Each revision of the step is a resource of its own. */
  get isOfRevision(): boolean {
    return this.name === '' && REVISION in this.desired && isMadeByRevision(this.rules);
  }

  /**
   * Whether no list can tell the resource from its siblings, so that only the create's response and the log have its
   * name.
   */
  get isFoundByFact(): boolean {
    return this.isOfRevision || isFoundByFact(this.collection);
  }

  /** The fields that identify the resource, and make its URN. Empty if it has a name. */
  get key(): readonly string[] {
    if (this.name !== '') return [];
    if (this.isOfRevision) return [REVISION];
    const natural = NATURAL_KEYS.find((key) => key in this.fields);
    const declared = (keys: readonly string[]) => keys.filter((key) => key in this.fields);
    if (this.rules.naming.foundBy !== undefined) return declared(this.rules.naming.foundBy);
    if (natural !== undefined) return declared(['parent', natural]);
    return Object.keys(this.fields)
      .filter((key) => !this.schema.at(key).isWriteOnly && !this.createOnly.includes(key))
      .sort();
  }

  /** The fields that find the resource in a list. */
  get searchKey(): readonly string[] {
    return this.rules.naming.foundBy === undefined && this.uniqueUrn !== null ? this.#uniqueFields : this.key;
  }

  /** The path in `searchKey` of a title or an address, which Google returns as it was sent but for its case. */
  get titlePath(): string | undefined {
    const { naming } = this.rules;
    const searched = this.searchKey.filter((key) => !this.createOnly.some((path) => topField(path) === key));
    const paths = naming.foundBy === undefined ? [...(naming.uniqueBy ?? []), ...NATURAL_KEYS] : NATURAL_KEYS;
    return paths.find((path) => searched.includes(topField(path)));
  }

  get #uniqueFields(): readonly string[] {
    return [...new Set(this.rules.naming.uniqueBy?.map(topField))];
  }

  /** A URN of the values that `uniqueBy` names. Null for a step with a `name`, and while a value is unknown. */
  get uniqueUrn(): string | null {
    if (this.isOfRevision) return this.urn;
    const { service, kind, parentPattern } = this.collection;
    const needed = [...this.#uniqueFields, ...(parentPattern.includes('*') ? ['parent'] : [])];
    if (this.name !== '' || !needed.every((key) => isKnown(this.desired[key] ?? null))) return null;
    const values = (this.rules.naming.uniqueBy ?? []).flatMap((path) => {
      const value = valueAt(this.fields, path);
      // An empty object, such as `dailyRecurrence`, says all by being there.
      return jsonEquals(value, {}) ? path : (value ?? []);
    });
    if (values.length === 0) return null;
    return `google:${service}:${kind}:${this.collectionName}/${textsIn(values).join('/').toLowerCase()}`;
  }

  /** Null while a part of the name or key is unknown. */
  get urn(): string | null {
    const { service, kind } = this.collection;
    const parts = this.name === '' ? ['parent', '@options', ...this.key] : ['name'];
    if (!parts.every((key) => isKnown(this.desired[key] ?? null))) return null;
    return `google:${service}:${kind}:${this.name || `${this.collectionName}/${this.#keyText}`}`;
  }

  get #keyText(): string {
    if (this.isOfRevision) return `revision-${encodeURIComponent(scalarText(display(this.desired[REVISION] ?? null)))}`;
    const values = this.key.map((key) => this.fields[key] ?? null);
    const owner = this.key.includes('parent') || this.owner === '' ? '' : `${this.owner}/`;
    const isNatural = this.rules.naming.foundBy !== undefined || NATURAL_KEYS.some((key) => key in this.fields);
    return (
      owner + (isNatural ? values.map(scalarText).join('/') : sha256Hex(canonicalJson([this.key, values])).slice(0, 16))
    );
  }

  /** The relative name of a resource that Google listed or created in this collection; '' if the response has none. */
  nameOf(live: JsonObject): string {
    const { service, pattern, slashes, create, rules } = this.collection;
    // An encoded id may look like a full name, as an object at b/other/o/x does.
    const candidates = slashes === 'encoded' ? [] : [textAt(live, 'name'), textAt(live, 'selfLink')];
    const full = candidates
      .flatMap((text) => nameForms(service, relativeName(text)))
      .find((name) => idsIn(name, pattern, slashes !== undefined) !== null);
    if (full !== undefined) return full.replace(/^projects\/\d+(?=\/)/, `projects/${this.project}`);
    const nameFields = Object.entries(create?.carries ?? {}).filter(([slot]) => !/^\?|projectId$/.test(slot));
    const carried = nameFields.map(([slot]) => valueAt(live, slot));
    const ownId = carried.slice(pattern.endsWith('/*/*') ? -2 : -1).join('/');
    const id = ownId || String(live[rules.naming.part?.key ?? 'name'] ?? live['id'] ?? '');
    return id === '' ? '' : `${this.collectionName}/${slashes === undefined && ownId === '' ? lastId(id) : id}`;
  }
}

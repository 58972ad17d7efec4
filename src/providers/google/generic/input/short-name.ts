// Makes a step's full `name` or `parent` from its short name, the inputs for the other pieces, and the keys of place.

import { EXAMPLE_PLACES, type PlaceKey } from '../../../../core/steps/common-keys.ts';
import { withLikely } from '../../../../core/values/declared-results.ts';
import {
  display,
  isUnknown,
  joined,
  omit,
  type Unknown,
  type Value,
  type ValueObject,
} from '../../../../core/values/value.ts';
import { NAMING_PATH } from '../../definition/api-action.ts';
import { type InputCompletion, shortIdOf, stepNamedBy, withLinkFirst } from '../../definition/place-keys.ts';
import { isZone, relativeName } from '../../tables/names.ts';
import { type ApiKind, hasIdAsName } from '../model/collections.ts';
import { type NameTemplate, type Naming, namingOf, type Piece, placedIn } from '../model/name-templates.ts';

export type Verb = 'ensure' | 'delete' | 'describe' | 'list';

type Text = string | Unknown;

/** A template with a filter has no parts, so its text must tell: `web-{{ ... | hash }}`. */
const STARTS_AN_ID = /^[\w.-]+\{\{[^/]*$/;

/** Null if the value can't be part of a name. */
export function pieceOf(value: Value | undefined): Text | null {
  if (isUnknown(value)) return value;
  return typeof value === 'string' || typeof value === 'number' ? String(value) : null;
}

/** A template, and the full name of a parent that takes the place of its first segments. */
interface Candidate {
  readonly template: NameTemplate;
  readonly head: Text | null;
  readonly from: number;
}

export interface Completed {
  readonly input: ValueObject;
  /** The step does not write its name or parent in full. */
  readonly isShort: boolean;
}

export function withFullName(kind: ApiKind, verb: Verb, input: ValueObject, completion: InputCompletion): Completed {
  const naming = namingOf(kind);
  const hasPieces = Object.keys(input).some((key) => naming.inputs.has(key));
  const { name } = input;
  const isPlainlyFull = typeof name === 'string' && name.startsWith('projects/');
  if (isPlainlyFull && !hasPieces) return { input, isShort: false };
  return new NameBuilder(kind, verb, input, completion).complete();
}

class NameBuilder {
  readonly #kind: ApiKind;
  readonly #naming: Naming;
  readonly #verb: Verb;
  readonly #input: ValueObject;
  readonly #completion: InputCompletion;
  /** The inputs that the name has taken. */
  readonly #taken: string[] = [];

  constructor(kind: ApiKind, verb: Verb, input: ValueObject, completion: InputCompletion) {
    this.#kind = kind;
    this.#naming = namingOf(kind);
    this.#verb = verb;
    this.#input = input;
    this.#completion = completion;
  }

  complete(): Completed {
    const [target, templates] = this.#target();
    const candidate = this.#choose(templates.map((template) => this.#withHead(template)));
    const full = candidate && this.#fill(candidate);
    const isStray = (key: string) =>
      this.#naming.inputs.has(key) &&
      this.#completion.isDefaulted(key) &&
      (this.#verb === 'list' || !this.#naming.isField(key));
    const isLocator = (key: string) => full === undefined && key === 'parent' && !('name' in this.#input);
    const stray = Object.keys(this.#input).filter((key) => isStray(key) && !isLocator(key));
    if (full === undefined) return { input: omit(this.#input, stray), isShort: false };
    return { input: { [target]: full, ...omit(this.#input, [...this.#taken, ...stray]) }, isShort: true };
  }

  /** The input to complete, and the templates for it. None if the step writes it in full. */
  #target(): readonly ['name' | 'parent', readonly NameTemplate[]] {
    const { ofNames, ofListParents, ofCreateParents } = this.#naming;
    const nameKey = this.#keyOf('name');
    if (this.#verb !== 'list' && nameKey !== undefined) {
      const isShort = nameKey !== 'name' || this.#isShortName(this.#input['name'] ?? null);
      const isOwn = ({ pieces, segments }: NameTemplate) =>
        pieces.some(({ sort }) => sort === 'name') || segments.at(-1) === this.#input['name'];
      return ['name', isShort ? ofNames.filter(isOwn) : []];
    }
    const ofParents = this.#verb === 'list' ? ofListParents : ofCreateParents;
    const ofSingletons = ofNames.filter(({ pieces }) => pieces.every(({ sort }) => sort !== 'name'));
    if (ofParents.length === 0) return ['name', this.#verb === 'list' ? [] : ofSingletons];
    const needsNone = ofParents.some(({ pieces }) => pieces.length === 0) && !this.#hasOwnPiece();
    return ['parent', 'parent' in this.#input || needsNone ? [] : ofParents];
  }

  /** A name that waits for a result is a full one, unless the step shows that it is not. */
  #isShortName(name: Value): boolean {
    if (!isUnknown(name)) {
      const text = pieceOf(name);
      if (typeof text !== 'string' || text === '' || this.#kind.byName(text, '', false) !== undefined) return false;
      const mayHaveSlash = this.#kind
        .collections()
        .some(({ slashes, kind }) => slashes && this.#kind.name.endsWith(kind));
      return !text.includes('/') || (mayHaveSlash && !/^(?:projects\/|(?:https?:)?\/\/)/.test(text));
    }
    // An unknown value shows the address of its step, which has a slash in a module. Such a bucket's name stays as written.
    if (this.#kind.rules.naming.context !== undefined) return !String(display(name)).includes('/');
    if (hasSlash(name)) return false;
    const [first] = name.parts?.filter((part) => part !== '') ?? [];
    if (this.#hasOwnPiece() || typeof first === 'string' || STARTS_AN_ID.test(name.template?.text ?? '')) return true;
    if (this.#verb === 'ensure' && shortIdOf(name) !== null) return true;
    if (this.#takesProjectLikeItsValue(name)) return true;
    const hasAllPieces = this.#naming.ofNames.some(
      ({ pieces }) => pieces.length > 1 && pieces.every((one) => this.#isGiven(one)),
    );
    const { takesResultAsId = false } = this.#kind.rules.shortForm;
    return takesResultAsId && (hasAllPieces || this.#keyOf('parent') !== undefined);
  }

  /** Whether the name's likely value is a short name, which the key `project` completes. */
  #takesProjectLikeItsValue(name: Unknown): boolean {
    const isInProject = this.#naming.ofNames.some(({ owner }) => owner?.word === 'projects');
    if (!isInProject || !this.#completion.has('project') || shortIdOf(withLikely(name)) === null) return false;
    if (this.#kind.rules.service.hasNumericIds !== true) return true;
    // Linking puts a Compute step's link in place of its name. If that gives a name of this kind, it keeps its project.
    const linked = withLikely(withLinkFirst(name) ?? null);
    if (typeof linked !== 'string' || !linked.includes(`//${this.#kind.service}.`)) return true;
    return this.#kind.byName(relativeName(linked), '', false) === undefined;
  }

  #isGiven({ key, sort }: Piece): boolean {
    return this.#keyOf(key) !== undefined || (sort === 'place' && this.#naming.locationKey === null);
  }

  #hasOwnPiece(): boolean {
    return Object.keys(this.#input).some((key) => this.#naming.inputs.has(key) && this.#isOwn(key));
  }

  /** The spelling under which the input has this piece. The step's own comes before a default. */
  #keyOf(piece: string): string | undefined {
    const { aliases } = this.#kind.rules.naming;
    const given = [piece, ...(aliases?.[piece] ?? [])].filter((key) => pieceOf(this.#input[key]) !== null);
    return piece === 'name' ? given[0] : this.#first(given);
  }

  #first(keys: readonly string[]): string | undefined {
    return keys.find((key) => !this.#completion.isDefaulted(key)) ?? keys[0];
  }

  /** `project: projects/p` means `project: p`. */
  #valueOf(key: string, word: string): Text | null {
    const value = pieceOf(this.#input[key]);
    if (typeof value !== 'string' || key === 'name') return value;
    const prefix = [`${key}s/`, `${word}/`].find((one) => value.startsWith(one)) ?? '';
    return value.includes('/', prefix.length) ? value : value.slice(prefix.length);
  }

  /** Finds the innermost parent that the input gives by its full name. */
  #withHead(template: NameTemplate): Candidate | null {
    for (const piece of template.pieces.toReversed()) {
      const key = this.#keyOf(piece.key);
      const value = key === undefined ? null : this.#valueOf(key, piece.word);
      const head =
        typeof value === 'string' ? (this.#kind.rules.service.fullNames?.[piece.word]?.(value) ?? value) : value;
      if (head !== null && (piece.sort === 'name' ? head !== value : this.#isFull(head, piece, template)))
        return { template, head, from: piece.at + 1 };
    }
    const key = this.#naming.inputs.has('parent') ? this.#keyOf('parent') : undefined;
    const ownsPlace = template.owner !== undefined && this.#isOwn(this.#keyOf(template.owner.key));
    const head = key === undefined || (ownsPlace && !this.#isOwn(key)) ? null : pieceOf(this.#input[key]);
    return head === null ? { template, head, from: 0 } : this.#belowParent(template, head);
  }

  #isOwn(key: string | undefined): boolean {
    return key !== undefined && !this.#completion.isDefaulted(key);
  }

  /** An unknown parent is a full name, unless it is known to be an id, or the input has all the pieces around it. */
  #isFull(value: Text, piece: Piece, { pieces }: NameTemplate): boolean {
    if (typeof value === 'string' || hasSlash(value)) return typeof value !== 'string' || value.includes('/');
    if (piece.sort !== 'holder') return false;
    const outer = pieces.filter(({ at }) => at < piece.at);
    const isCompute = this.#kind.rules.service.hasNumericIds === true;
    // In Compute a project alone is no sign of an id, since the parent may be a link.
    if (outer.length > (isCompute ? 1 : 0) && outer.every((one) => this.#isGiven(one))) return false;
    // Compute's `name` is an id, but linking puts the step's link in its place.
    const path = value.refs.at(-1)?.path ?? '';
    const holder = this.#kind.other(this.#kind.name.replace(new RegExp(`(?<=\\.${piece.word})\\..*`), ''));
    const isNameOfHolder = path === 'resource.name' && holder.collections().some(hasIdAsName);
    const isId = shortIdOf(value) !== null || isNameOfHolder || /Id$/.test(path);
    return !isId || (isCompute && NAMING_PATH.test(value.refs[0]?.path ?? ''));
  }

  #belowParent(template: NameTemplate, head: Text): Candidate | null {
    const { segments, pieces, owner } = template;
    if (typeof head === 'string') {
      const given = relativeName(head).split('/');
      const fits = given.every((word, at) => segments[at] === word || segments[at]?.startsWith('{'));
      if (fits && given.length > 1 && given.length < segments.length) return { template, head, from: given.length };
      if (this.#naming.ofNames.length > 1) return null;
    }
    const last = pieces.findLast(({ sort }) => sort !== 'name');
    const isOwner = this.#naming.defaultable.includes('parent') || this.#placeKey(template) !== undefined;
    const upTo = last?.sort === 'place' && isOwner ? (owner ?? last) : last;
    return upTo === undefined ? null : { template, head, from: upTo.at + 1 };
  }

  /** A project's resource unless the input names another owner, and a global one unless it names a place. */
  #choose(all: readonly (Candidate | null)[]): Candidate | undefined {
    const possible = all.filter((one) => one !== null);
    const narrowed = (some: readonly Candidate[], test: (one: Candidate) => boolean) =>
      some.some(test) ? some.filter(test) : some;
    const headed = narrowed(possible, ({ head }) => head !== null);
    const named = narrowed(
      headed,
      ({ template: { owner } }) => owner !== undefined && this.#isOwn(this.#keyOf(owner.key)),
    );
    const candidates = narrowed(named, ({ template }) => template.owner?.word === 'projects');
    const key = candidates[0] && this.#placeKey(candidates[0].template);
    const place = key === undefined ? 'global' : String(display(this.#input[key] ?? null));
    const isZonal = key === 'zone' || (key === 'location' && isZone(place));
    const words = place === 'global' ? [] : ['locations', isZonal ? 'zones' : 'regions'];
    return placedIn(candidates, words, ({ template }) => template.place);
  }

  /** `location`, `region` and `zone` all give the place, unless the template has another use for that word. */
  #placeKey({ pieces }: NameTemplate): string | undefined {
    const isFree = (key: string) => !pieces.some((piece) => piece.key === key && piece.sort === 'holder');
    const isGiven = (key: string) => this.#naming.inputs.has(key) && pieceOf(this.#input[key]) !== null;
    return this.#first(['location', 'region', 'zone'].filter((key) => isGiven(key) && isFree(key)));
  }

  /** Undefined: a piece is missing, which is reported. */
  #fill({ template, head, from }: Candidate): Text | undefined {
    const values = new Map<string, Text>();
    const missing: [string, PlaceKey | null][] = [];
    for (const piece of template.pieces) {
      const key = piece.sort === 'place' ? this.#placeKeyFor(piece, template) : this.#keyOf(piece.key);
      if (key !== undefined) this.#taken.push(key);
      if (piece.at < from) continue;
      const value = key === undefined ? this.#fromKeys(piece) : this.#valueOf(key, piece.word);
      if (value == null) missing.push([piece.key, this.#placeKeyOf(piece)]);
      else values.set(piece.key, value);
    }
    if (head !== null && this.#naming.inputs.has('parent')) this.#taken.push(this.#keyOf('parent') ?? '');
    if (this.#input['name'] === template.segments.at(-1)) this.#taken.push('name');
    if (template.place === undefined && this.#input['location'] === 'global') this.#taken.push('location');
    if (missing.length > 0) return this.#refuse(missing);
    const textOf = (segments: readonly string[]) => {
      const parts = segments.join('/').split(/[{}]/);
      return parts.map((part, index) => (index % 2 === 0 ? part : (values.get(part) ?? '')));
    };
    const rest = template.segments.slice(from);
    if (head !== null) return joined(rest.length === 0 ? [head] : [head, ...textOf(['', ...rest])]);
    this.#noteShortParent(template, textOf);
    return joined(textOf(rest));
  }

  #placeKeyFor(piece: Piece, template: NameTemplate): string | undefined {
    const key = this.#placeKey(template);
    // A region is no zone, so an input of the other sort stays, and is refused as no field.
    const isOtherSort = key !== piece.key && key !== 'location' && piece.key !== 'location';
    return isOtherSort ? this.#keyOf(piece.key) : key;
  }

  #placeKeyOf({ sort, word }: Piece): PlaceKey | null {
    if (sort === 'owner') return word === 'projects' ? 'project' : null;
    if (sort !== 'place') return null;
    if (word !== 'locations') return word === 'zones' ? 'zone' : 'region';
    const location = this.#kind.rules.shortForm.locationOf?.(this.#input) ?? this.#naming.locationKey;
    return location === 'global' ? null : location;
  }

  #fromKeys(piece: Piece): Text | undefined {
    const key = this.#placeKeyOf(piece);
    if (key === null) return piece.sort === 'place' ? 'global' : undefined;
    return this.#completion.take(key, piece.key);
  }

  #refuse(missing: readonly [string, PlaceKey | null][]): undefined {
    const name = this.#input[this.#keyOf('name') ?? ''];
    const subject =
      name === undefined ? `google.${this.#kind.name}` : `The short name ${JSON.stringify(display(name))}`;
    const mayBeRegional =
      missing.some(([, place]) => place === 'zone') &&
      this.#naming.ofNames.some(({ place }) => place?.word === 'regions');
    const regional = `; for a regional one, write region: ${EXAMPLE_PLACES.region} in the input`;
    this.#completion.refuseMissing(subject, missing, mayBeRegional ? regional : '');
    return undefined;
  }

  #noteShortParent({ pieces, segments }: NameTemplate, textOf: (segments: readonly string[]) => readonly Text[]): void {
    const holder = pieces.findLast(({ sort, word }) => sort === 'holder' && !word.startsWith('{'));
    if (holder === undefined) return;
    const key = this.#keyOf(holder.key) ?? holder.key;
    const from = stepNamedBy(this.#input[key]);
    const idOf = (part: Unknown) => (part === this.#input[key] && from !== undefined ? '*' : shortIdOf(part));
    const parts = textOf(segments.slice(0, holder.at + 1)).map((part) => (isUnknown(part) ? idOf(part) : part));
    if (parts.includes(null)) return;
    this.#completion.shortNames.push({ path: [key], name: parts.join(''), service: this.#kind.service, from });
  }
}

function hasSlash({ parts }: Unknown): boolean {
  return parts?.some((part) => typeof part === 'string' && part.includes('/')) === true;
}

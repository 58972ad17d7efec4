import type { Hint } from '../../../../core/command-hints.ts';
import type { Diagnostic } from '../../../../core/diagnostics.ts';
import type { Occupant } from '../../../../core/steps/blocking-contents.ts';
import type { Json, JsonObject } from '../../../../core/values/value.ts';
import type { ListAnswer, Reads } from '../../read-kit/cached-reads.ts';

// The contents and dependent resources (users) that make Google refuse a delete. The descriptions of the delete methods
// and their options name them. A test checks each kind's rule against the API tables.

interface Named {
  readonly name: string;
  readonly body: JsonObject;
}

/** A collection of contents. */
export interface Contents {
  readonly kind: string;
  /** The path that follows the resource's name to make the list's parent. */
  readonly below?: string;
  /** Whether the item blocks the delete. Default: every item does. */
  readonly isInTheWay?: (item: JsonObject, outer: JsonObject) => boolean;
  /** Further parameters of the list. */
  readonly query?: Readonly<Record<string, string>>;
  /** Replaces the usual name and remedy of an item. */
  readonly describe?: (outer: Named, item: JsonObject) => Occupant;
  /** The list has only names, so each item is read. */
  readonly listsNamesOnly?: true;
  readonly remedy?: string;
}

/** A list in the live resource. */
export interface OwnList {
  readonly field: string;
  /** The relative name of what an element stands for. Default: the element is a link. */
  readonly nameOf?: (element: Json, outer: string) => string;
  readonly kindOf: (name: string) => string;
  /** Whether Google removes this dependent resource together with the deleted one. */
  readonly goesByItself?: (name: string) => boolean;
  /** Whether the element blocks the delete. Default: every element does. */
  readonly isInTheWay?: (element: JsonObject) => boolean;
  readonly remedy?: string;
}

/** The resources that can depend on the deleted one. They are looked for in its project. */
export interface Users {
  readonly kinds: readonly string[];
  /** Lists a kind in all locations. Its items have a `selfLink`. Default: the kind's list in the project. */
  readonly list?: (project: string, kind: string, reads: Reads) => Promise<ListAnswer>;
  /** The suffixes of the strings by which other resources refer to this one. Default: its name without the project. */
  readonly spellings?: (name: string) => readonly string[];
  /** Whether Google removes this dependent resource together with the deleted one. */
  readonly goesByItself?: (name: string, user: JsonObject, used: Named) => boolean;
  /** Explains a refusal that names a dependent resource which only Google can remove; else null. */
  readonly heldByGoogle?: (refusal: string) => Diagnostic | null;
}

export interface RefusedDelete {
  /** A string stands for the child collection of that name. */
  readonly contents?: readonly (string | Contents)[];
  readonly users?: Users;
  readonly listsUsers?: OwnList;
  /** Kinds of another API that are bound to the resource. A caller who may not list them gets no warning. */
  readonly boundBy?: readonly string[];
  /** The hint for dependent resources that no read shows before Google refuses. */
  readonly unlistedUsers?: (name: string) => Hint;
  /** The advice for a caller who can't list the contents. */
  readonly unlistedContents?: (name: string) => Hint;
  /** The option that makes Google delete the resource all the same. */
  readonly option?: string;
  /** The resource has no data but its contents, so deleting an empty one loses nothing. */
  readonly isMereContainer?: boolean;
}

export function isForced({ option = '' }: RefusedDelete, options: JsonObject): boolean {
  return options[option] === true || options[option] === 'true';
}

export function occupantNamed(kind: string, id: string): Pick<Occupant, 'id' | 'resourceType' | 'urn' | 'name'> {
  return {
    id,
    resourceType: kind,
    urn: `google:${kind.replace('.', ':')}:${id}`,
    name: id.replace(/^projects\/[^/]+\//, ''),
  };
}

// A row of the table of references, `services/references.ts`, and the ways to find a kind's rows in a value.

import type { Keys } from '../../../../core/value-paths.ts';
import { isMap, onceWeakly, type Value, type ValueObject } from '../../../../core/values/value.ts';

export interface Reference {
  /** The kinds that the field can name. Google's own resources, such as machine types, have templates between spaces. */
  readonly to: readonly string[];
  /**
   * The treatment of a bare id:
   * - `completed`: Google takes only a path, so infra makes one in the step's own project and place.
   * - `refused`: Google takes no id, and the id is not enough for a path. The plan warns.
   * - `sent`: Google takes it, or may. So it is sent as it is written.
   */
  readonly bareId: 'completed' | 'refused' | 'sent';
  /** For `sent`: the name that Google takes the id for. */
  readonly meaning?: string;
  /** That name is in the project of the network beside the field, which with a Shared VPC is not the step's own. */
  readonly followsNetwork?: boolean;
  /** For `refused`: the values that Google takes, if those are no paths. */
  readonly takes?: RegExp;
  /** For `refused`: what to write instead. */
  readonly instead?: (written: string) => string;
  /** The short values that Google takes as they are, and that name no resource. */
  readonly keywords?: readonly string[];
  /** The relative name behind a value that is no plain path, in the resource `own`. Null if there is none to check. */
  readonly nameIn?: (value: string, own: string) => string | null;
  /** The field takes other things too, and often a stranger's resource. A project that the run lacks is not checked. */
  readonly takesOthers?: boolean;
  /** For `completed`: the start of a link, if the field takes no relative name. */
  readonly base?: string;
  /** The field takes a relative name and no link, so a create sends the name that a link leads to. */
  readonly takesNoLink?: boolean;
  /**
   * The meaning of a bare id in a Terraform state. Null: only Google can tell. By default, the import completes an
   * id if a playbook's would be.
   */
  readonly inTerraform?: string | null;
  /** The collections of other kinds that a link may lead to. No short name means one of them. */
  readonly alsoTo?: readonly string[];
  /**
   * The resource must be in the region of the one that names it, and in its zone if both are zonal. If that one is
   * global, it must be global too, unless its kind never is.
   */
  readonly isLocal?: boolean;
  /** For `isLocal`: whether a regional or zonal resource with these fields may name a global one. */
  readonly mayBeGlobal?: (fields: ValueObject) => boolean;
  /** For `isLocal`: whether a global resource with these fields may name one in any region. */
  readonly spansRegions?: (fields: ValueObject) => boolean;
}

/** By a field's path without list positions. `*` stands for the keys of a map. */
export type References = Readonly<Record<string, Reference>>;

export interface ReferenceTable {
  /** By the type that facts have. */
  readonly byKind: Readonly<Record<string, () => References>>;
  /** Guesses for any kind, by the end of a field's path. They only order steps, where a wrong one does no harm. */
  readonly byFieldName: readonly (readonly [path: RegExp, reference: Reference])[];
}

interface Tree {
  readonly members: Map<string, Tree>;
  reference?: Reference;
}

const treeOf = onceWeakly((references: References): Tree => {
  const root: Tree = { members: new Map() };
  for (const [path, reference] of Object.entries(references)) {
    const leaf = path.split('.').reduce<Tree>((outer, key) => {
      return outer.members.getOrInsertComputed(key, () => ({ members: new Map() }));
    }, root);
    leaf.reference = reference;
  }
  return root;
});

const memberOf = (tree: Tree | undefined, key: string) => tree?.members.get(key) ?? tree?.members.get('*');

export function referenceAt(references: References, path: string): Reference | undefined {
  return path.split('.').reduce(memberOf, treeOf(references))?.reference;
}

/** The collection of each of a row's `to`: `networks`. */
export function collectionsNamedBy({ to }: Reference): string[] {
  return to.map((target) => /(\w+)(?:\/\{name\})?$/.exec(target)?.[1] ?? target);
}

/** The paths of the fields in which infra completes a short name. */
export function completedFields(references: References): string[] {
  return Object.keys(references).filter((path) => references[path]?.bareId === 'completed');
}

/** A value in a field that has a row. */
export interface Referring {
  readonly path: Keys;
  readonly value: Value;
  readonly reference: Reference;
  /** The objects around the value, the outermost first. */
  readonly around: readonly ValueObject[];
}

export function referringValues(references: References, fields: ValueObject): Referring[] {
  const found: Referring[] = [];
  const visit = (value: Value, tree: Tree, path: Keys, around: readonly ValueObject[]): void => {
    if (Array.isArray(value)) for (const [at, item] of value.entries()) visit(item, tree, [...path, `${at}`], around);
    else if (tree.reference !== undefined) found.push({ path, value, reference: tree.reference, around });
    else if (isMap(value))
      for (const key in value) {
        const inner = memberOf(tree, key);
        if (inner !== undefined) visit(value[key] ?? null, inner, [...path, key], [...around, value]);
      }
  };
  visit(fields, treeOf(references), [], []);
  return found;
}

/** Whether a text is a link, a relative name, or one of Compute's partial names such as `global/networks/web`. */
export function isPath(text: string): boolean {
  return /(?:^|\/)(?:projects|global|regions|zones|locations|accessPolicies)\//.test(text);
}

export const IP_ADDRESS = /^(?:\d+(?:\.\d+){3}$|[\da-f]*:[\da-f]*:)/i;

import type { Block } from './attributes.ts';

/** The exceptions of a Terraform type to the general rules in locate.ts and fields.ts. */
export interface TypeRule {
  /** The action without `google.` and the verb. */
  readonly kind?: string;
  /** Templates over attributes for `name`, or for `parent` where Google gives the name. */
  readonly input?: Readonly<Record<string, string>>;
  readonly options?: Readonly<Record<string, string>>;
  /** The API's field for `attribute` or `block.attribute` at any depth, where traits.json lacks it. A dotted path starts at the attribute's own block. */
  readonly rename?: Readonly<Record<string, string>>;
  readonly computed?: readonly string[];
  /** Rewrites blocks by their attribute's name; '' is the resource itself. */
  readonly reshape?: Readonly<Record<string, (block: Block, resource: Block) => Block>>;
  /** The attribute that holds the API's whole body as JSON. */
  readonly body?: string;
  /** Attributes that are inputs of the action, and no fields of the API. */
  readonly ownInputs?: readonly string[];
  /** The lists that resources of other types add elements to. */
  readonly addedTo?: { readonly by: RegExp; readonly paths: readonly string[] };
  /** Its attributes differ too much from the API's fields. */
  readonly needsLive?: true;
  readonly version?: string;
}

export const named = (kind: string, name: string, more: TypeRule = {}): TypeRule => ({
  kind,
  input: { name },
  ...more,
});
export const within = (kind: string, parent: string, more: TypeRule = {}): TypeRule => ({
  kind,
  input: { parent },
  ...more,
});

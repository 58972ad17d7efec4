// A provider's side of policies: its kinds, their fields, and a step's resource as a condition reads it.
import type { ComparedResource, Declaration } from '../steps/resource.ts';
import type { Json, JsonObject, ValueObject } from '../values/value.ts';

type ScalarType = 'text' | 'integer' | 'int64' | 'number' | 'boolean' | 'time' | 'duration' | 'bytes' | 'enum' | 'any';

/** The type of a resource, or of a field at any depth. */
export interface FieldShape {
  readonly type: ScalarType | 'object' | 'list' | 'map';
  /** Dotted, without list positions. */
  readonly path: string;
  /** An object's members. */
  readonly keys: readonly string[];
  /** An enum's values, and the one that stands for no value. */
  readonly values: readonly string[];
  readonly zero: string | undefined;
  readonly item: FieldShape;
  /** True for every key of a map. */
  has(key: string): boolean;
  at(key: string): FieldShape;
}

/** A shape as it is written down. A list has its element. `map` maps texts to texts. */
export type ShapeSpec = ScalarType | 'map' | readonly [ShapeSpec] | { readonly [key: string]: ShapeSpec };

export function shapeOf(spec: ShapeSpec, path = ''): FieldShape {
  const [element] = Array.isArray(spec) ? spec : [];
  const members: Readonly<Record<string, ShapeSpec>> = Object(typeof spec === 'string' || element ? null : spec);
  const type = typeof spec === 'string' ? spec : element ? 'list' : 'object';
  const known = new Map<string, FieldShape>();
  return {
    type,
    path,
    keys: Object.keys(members),
    values: [],
    zero: undefined,
    get item() {
      return shapeOf(element ?? 'any', path);
    },
    has: (key) => type !== 'object' || Object.hasOwn(members, key),
    at: (key) => {
      const inner = Object.hasOwn(members, key) ? members[key] : undefined;
      const shape =
        known.get(key) ?? shapeOf(inner ?? (type === 'map' ? 'text' : 'any'), path ? `${path}.${key}` : key);
      if (inner !== undefined) known.set(key, shape);
      return shape;
    },
  };
}

/** The values that the cloud gives to unset fields, by path. A function gets the object around the field. */
export type FieldDefaults = Readonly<Record<string, Json | ((siblings: JsonObject) => Json | undefined)>>;

export interface KindFields {
  readonly shape: FieldShape;
  readonly defaults: FieldDefaults;
}

export interface StepResource {
  readonly declaration: Declaration;
  readonly desired: ValueObject;
  readonly live: ComparedResource | null;
}

/** A step's resource. Secrets are redacted, and unknown values have their placeholders. */
export interface ResourceView extends KindFields {
  /** Few conditions ask for it. The location is in lower case; '' if it has none. */
  place(): { readonly project: string; readonly location: string };
  /** Null without a live resource. */
  readonly before: JsonObject | null;
  /** Without a live resource: as a create would make it. */
  readonly after: JsonObject;
}

/** The resource whose `list` has a step's resource as an element. */
export interface Holder extends KindFields {
  readonly kind: string;
  readonly list: string;
}

/**
 * A function that conditions may call. A method's receiver is its first argument. It throws if it can't answer.
 * A call is charged as one pass over the shorter arguments for each element of the longest, so it must do no more.
 */
export type PolicyFunction = (...args: readonly Json[]) => boolean;

export interface PolicyCatalogue {
  /** The step's kind, such as `google.storage.buckets`, and then other kinds that manage the same resource. */
  kindsOf(declaration: Declaration): readonly [string, ...string[]];
  /** The kinds that an entry of `resourceTypes` means: the vendor's name of a type, a kind, or a pattern. */
  kindsNamed(type: string): Iterable<string>;
  /** Kinds that a misspelt one may mean. */
  kindsNear(type: string): Iterable<string>;
  /** One for each version of its API, the usual one first. */
  shapesOf(kind: string): Iterable<FieldShape>;
  /** `isNew`: a live resource is replaced, so `after` keeps nothing of it. */
  viewOf(step: StepResource, isNew: boolean): ResourceView;
  holderOf?(step: StepResource): Holder | null;
  readonly functions?: Readonly<Record<string, PolicyFunction>>;
}

/** `google.storage.buckets` of `google.storage.buckets.ensure`. */
export function kindOfAction(action: string): string {
  return action.slice(0, action.lastIndexOf('.'));
}

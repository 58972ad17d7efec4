// The notation of a kind's table of fields: the key `fields` of its rules. `profileOf` reads it.
import type { Json, JsonObject } from '../../../core/values/value.ts';
import type { Limits } from '../tables/limits.ts';

/** The object around a value, and the whole resource. */
export interface Around {
  readonly holder: JsonObject;
  readonly resource: JsonObject;
}

/** The empty value of the field's type: `false`, `0` or `{}`. */
export const ZERO = Symbol('zero');
/** For `absent`: no value equals the field's absence, whatever Google's description says. */
export const NEVER = Symbol('never');
/** For `created`: the value depends on something that infra does not know, such as a version. */
export const VARIES = Symbol('varies');
/** For `created`: Google picks a value, such as an address. An import from Terraform does not enforce it. */
export const PICKED = Symbol('picked');
/** Like `PICKED`, where a plan accepts Google's later moves. So that import needs no `create_only` for it. */
export const FOLLOWED = Symbol('followed');

type Computed = (around: Around) => Json | undefined;

/** An object is the default only as a whole. */
type Usual = Json | RegExp | Set<Json> | Computed | typeof ZERO;

/** A default that Google spells in several ways. A policy reads the first. */
export const anyOf = (...values: readonly Json[]): Usual => new Set(values);

/** A default that depends on other fields. Undefined: it can't be told. Null: the field stays empty. */
export const given = (valueIn: Computed): Usual => valueIn;

/** Somebody else than a step who changes a field. `drift` does not report the field while no step declares it. */
export interface Mover {
  /** For messages: `autoscaler`. */
  readonly by: string;
  /**
   * Whether the mover has made the live value of the declared one. A plan then leaves it. `next` has at least the
   * fields that the update sets.
   */
  readonly explains?: (declared: Json, live: Json | undefined, resource: JsonObject, next?: JsonObject) => boolean;
  /** Set by `inherit`: finds the element that `explains` takes for the resource, by a path like `nodePools[a].version`. */
  readonly elementIn?: (resource: JsonObject, path: string) => JsonObject | undefined;
  /** For a version: the hint for a step that declares an older one than the one that runs. */
  readonly downgradeHint?: string;
  /**
   * It moves the field only in such a live resource. Baselines then keep the field. Without this member
   * they leave it out.
   */
  readonly onlyIn?: (live: JsonObject) => boolean;
  /** Each deployment or automatic upgrade moves it. So `import` leaves it out, and a state's value is not compared. */
  readonly isRollout?: true;
}

export interface NewerForm {
  /** From the top of the resource. */
  readonly path: string;
  /** For two spellings whose values differ: each gives one from the other. Null: it stays unset. */
  readonly fromOlder?: (older: Json) => Json;
  readonly toOlder?: (newer: Json) => Json;
}

/** The facts about a field that Google's discovery documents leave out. */
export interface FieldFacts {
  /** The value that the field's absence from a response means. */
  readonly absent?: Usual | typeof NEVER;
  /** Google may omit that value even if a request has set it, as from an older resource. So a plan takes the absent field for it. */
  readonly omitsDefault?: true;
  /** Google takes a `0` for the default, and may return that. Not for a zero that means "none" or "no limit". */
  readonly zeroIsDefault?: true;
  /** The value that a create without the field sets, if that is not `absent`. A short import leaves it out. */
  readonly created?: Usual | typeof VARIES | typeof PICKED | typeof FOLLOWED;
  /** The field has its default only while the object around it exists. */
  readonly needsHolder?: true;
  /** A parent or the project may give the field another default. So no request has the default in place of a clear. */
  readonly inherited?: true;
  /** Google may refuse the default beside other values, or change it. So a clear leaves the field out instead. */
  readonly neverSent?: true;
  /** The object's members are valid only together. So it is cleared whole, and never mixed with Google's own. */
  readonly isWhole?: true;
  /** People declare the field even with its default. So imports write it, and a state without it did not have it. */
  readonly alwaysWritten?: true;
  /** Google alone sets it, although its documents don't say so. Imports and baselines leave it out. */
  readonly outputOnly?: true;
  /** Whether imports leave the value out, as it repeats another field or is Google's. Each element of a list is asked. */
  readonly notImported?: (resource: JsonObject, value: Json) => boolean;
  /** The meaning of an empty object, where that is not the default. Imports spell it out. */
  readonly whenEmpty?: JsonObject;
  /** An update leaves this object's omitted members as they are. So a revert clears only the values inside them. */
  readonly keepsOmitted?: true;
  /** A word that asks Google to pick the value. A policy can't tell what it stands for. */
  readonly pickedBy?: string;
  readonly moved?: Mover;
  /** Google changes the field when one of these is edited. So a plan does not know its value after such an update. */
  readonly movesWith?: readonly string[];
  /** The limits that no generated row has, or has wrong. A plan warns of a new value beyond them. */
  readonly limits?: Limits;
  /** The field is the older spelling of this one. Google returns both, and a create refuses them together. */
  readonly newer?: NewerForm;
}

/**
 * By dotted path from the top of the resource, without list positions. `**.mode` is `mode` at any depth. Paths that are
 * separated by spaces share a row. For each fact, a kind's row comes before its service's.
 */
export type FieldTable = Readonly<Record<string, FieldFacts>>;

/** A create's default that imports still write, because a reader should see it or Google may change it. */
export const pinned = (created: Usual): FieldFacts => ({ created, alwaysWritten: true });

export const ALWAYS = () => true;
export const DEFAULT_ACCOUNT = /^\d+-compute@developer\.gserviceaccount\.com$/;

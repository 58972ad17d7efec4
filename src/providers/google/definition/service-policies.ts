import type { FieldDefaults, PolicyFunction } from '../../../core/policies/catalogue.ts';
import type { JsonObject } from '../../../core/values/value.ts';

type ByKind<T> = Readonly<Record<string, T>>;

/** A service as conditions see it. Its folder exports this as `policies`, from policies.ts. */
export interface ServicePolicies {
  /** Google's documented values for fields that are not set. */
  readonly defaults?: ByKind<FieldDefaults>;
  /** The fields as the step's `options` make them. */
  readonly withOptions?: ByKind<(fields: JsonObject, options: JsonObject) => JsonObject>;
  /** The functions that Google's custom constraints have for this service. */
  readonly functions?: Readonly<Record<string, PolicyFunction>>;
}

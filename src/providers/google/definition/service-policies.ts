import type { FieldDefaults, PolicyFunction } from '../../../core/policies/catalogue.ts';
import type { JsonObject } from '../../../core/values/value.ts';

type ByKind<T> = Readonly<Record<string, T>>;

/** How policy conditions see a service. Its policies.ts exports this as `policies`. */
export interface ServicePolicies {
  /** Google's documented values for fields that are not set. */
  readonly defaults?: ByKind<FieldDefaults>;
  /** By kind: returns the fields with the effect of the step's `options` applied. */
  readonly withOptions?: ByKind<(fields: JsonObject, options: JsonObject) => JsonObject>;
  /** The functions that Google's custom constraints have for this service. */
  readonly functions?: Readonly<Record<string, PolicyFunction>>;
}

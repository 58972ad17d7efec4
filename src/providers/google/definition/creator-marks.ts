// The terms in which services/creator-marks.ts says who has made a live resource.
import type { JsonObject } from '../../../core/values/value.ts';
import type { ApiRequest } from '../transport/client.ts';
import type { Asset } from './audit-names.ts';

/** What a mark may find out beyond the resource itself. Anything that is absent or unknown is empty. */
export interface Surroundings {
  /** All fields of the asset, or of another resource of its service. */
  fieldsOf(asset: Asset, name?: string): Promise<JsonObject>;
  policyOf(asset: Asset): Promise<JsonObject>;
  get(request: ApiRequest): Promise<JsonObject>;
  /** The fields of all resources in the asset's own list, such as the records of its zone. */
  listBeside(asset: Asset): Promise<readonly JsonObject[]>;
  /** Whether a stack or a state has a resource in the asset's own list, or a plain `--kind all` asks for them all. */
  declaresList(asset: Asset): boolean;
  /** The other results of an asset search that have the same service and home, in a collection such as `networks`. */
  siblings(asset: Asset, collection: string): readonly Asset[];
}

/** A resource has the mark if it meets all conditions. A pattern's group `id` captures the manager's name. */
export interface Mark {
  /** Matches `SERVICE/NAME`, such as `pubsub/projects/acme/topics/orders`. */
  readonly name?: RegExp;
  /** Matches the type in an asset search. */
  readonly type?: RegExp;
  /** Matches one label, as `KEY=VALUE`. */
  readonly label?: RegExp;
  readonly description?: RegExp;
  /** Matches the field at a dotted path, as JSON unless it is a string. */
  readonly field?: readonly [path: string, value: RegExp];
  readonly fields?: (fields: JsonObject) => boolean;
  readonly parent?: (parent: JsonObject, asset: Asset) => boolean;
  /** A condition that may need a request. It is tested last. */
  readonly confirm?: (asset: Asset, around: Surroundings) => boolean | Promise<boolean>;
  /** The resource comes and goes with its parent. It gets no step even if its kind is named, and losing it is no loss. */
  readonly isBuiltIn?: true;
}

export interface Origin {
  /** Completes "Left out: ...". */
  readonly group: string;
  /** The sort of resource that manages these, such as `GKE cluster`. Missing for Google's defaults, and for data. */
  readonly manager?: string;
  /** The manager's kind. A resource is no user of its manager. */
  readonly managerKind?: string;
  /** They are records or copies of another resource, and use nothing by themselves. */
  readonly usesNothing?: true;
  /** The manager's own service. It may put its labels on the manager too, which a person has made. */
  readonly service?: string;
  /** A default whose settings matter for safety, so that a short import gives it a step. */
  readonly isSafeguard?: true;
  readonly marks: readonly Mark[];
}

/** The labels by which a resource names its manager, which lies in the same project. */
export interface ManagerLabels {
  readonly service: string;
  readonly collection: string;
  readonly nameLabel: string;
  readonly locationLabel: string;
  /** Each region has a list of its own. */
  readonly isRegional?: true;
  /** Whether a live manager of another name has taken the resource over. */
  readonly uses?: (manager: JsonObject, asset: Asset) => boolean;
}

/** Matches the resources of a service whose names end like this. Both arguments are regular expressions. */
export function named(service: string, ending: string): RegExp {
  return new RegExp(`^${service}/(?:.*/)?(?:${ending})$`);
}

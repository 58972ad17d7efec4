import { type Hint, sentence } from '../../../core/command-hints.ts';
import type { ProviderResource, StepDraft } from '../../../core/documents/inventory.ts';
import { type JsonObject, objectOf } from '../../../core/values/value.ts';
import { ReadFailed } from '../../kit/reader-support.ts';
import type { PlacedGrant } from '../iam/policy.ts';
import type { Answer, FailedRead, Reads } from '../read-kit/cached-reads.ts';
import type { Asset } from './audit-names.ts';
import type { ScopeNames } from './suggested-step-names.ts';

/** How `inventory` and `import` find a kind's resources. */
export interface Listing {
  /** The value of `--kind`, and of `kind` in an inventory. */
  readonly name: string;
  readonly list: (survey: Survey, finder: Finder) => Promise<Listed>;
}

/** Lists kinds whose API may be disabled, or forbidden to the caller. */
export interface Finder {
  /** The containers in which it is worth asking a service, such as `compute`. */
  containersFor(service: string): Promise<readonly { readonly name: string }[]>;
  /** The live resources of a generic kind. If that list is incomplete, so is the kind `dependant`. */
  findFor(dependant: string, kind: string): Promise<readonly { name: string; body: JsonObject; home: string }[]>;
  /** Null if there is nothing, or if Google refuses, which becomes a warning. Throws ReadFailed on other failures. */
  accept<T>(answer: Answer<T>, kind: string, place: string): T | null;
}

export interface Listed {
  readonly resources: readonly (Pick<ProviderResource, 'id' | 'name'> &
    Partial<Pick<ProviderResource, 'status' | 'labels'>> & {
      /** The resource's name in an asset search, if it does not follow from the kind and id. */
      readonly asset?: Pick<Asset, 'service' | 'name'>;
    })[];
  readonly steps: readonly (ListedStep | Omission)[];
}

/** A step that declares a live resource. */
export interface ListedStep
  extends Pick<StepDraft, 'key' | 'names' | 'action' | 'input'>,
    Partial<Pick<StepDraft, 'tool' | 'within' | 'notes' | 'given' | 'hasFailed'>> {
  /** The project, folder or organisation in whose section the step is written. Null: the section of the folders. */
  readonly home: string | null;
  /** The name of the resource if the step has to be left out. Default: `key`. */
  readonly shown?: string;
  /** Inputs to drop if `plan` would refuse their live values. Any other refused input drops the step. */
  readonly droppable?: readonly string[];
  /** The pipeline that deploys the resource, and the fields that a short import leaves to it. */
  readonly deployed?: { readonly by: string; readonly paths: readonly string[] } | null;
}

/** A live resource that gets no step. */
export interface Omission {
  readonly why: string;
  readonly what: string;
  /** Another resource manages it. */
  readonly isManaged?: boolean;
}

/** The containers of a scope, which are read once and shared by all kinds. */
export interface Survey {
  readonly reads: Reads;
  /** Active folders, sorted by path. */
  readonly folders: readonly JsonObject[];
  /** Sorted by path, with those pending deletion. */
  readonly projects: readonly JsonObject[];
  /** Set if Resource Manager's API is off. `projects` then has only the project's id, and its number if known. */
  readonly refusedProject?: FailedRead | undefined;
  /** The ids of the active projects. */
  readonly projectIds: readonly string[];
  /** The names of the active projects, of the scope, and of the folders. */
  readonly containers: readonly string[];
  readonly names: ScopeNames;
  /** Replaces the number of one of the projects, at the start of a name, by its id. */
  readonly withId: (name: string) => string;
  /** `withId` for a resource that was found in the scope. It works even if the project's number is unknown. */
  readonly listedWithId: (name: string) => string;
  /** Why `import` leaves a grant out, or null. `home` is the container of the grant's resource. */
  readonly whyLeftOut: (grant: PlacedGrant, home: string | null) => Promise<string | null>;
}

export const UNDECLARABLE = 'resources that a playbook cannot declare';

const AT_ONCE = 20;

/** A read that a listing can't do without. */
export class NeededReadFailed extends ReadFailed {
  readonly read: FailedRead;

  constructor(read: FailedRead, what: Hint) {
    super({
      ...read.why,
      severity: 'error',
      detail: sentence`${what} can't be read, so nothing is listed: ${read.why.detail}`,
    });
    this.read = read;
  }
}

/** Whether the API is off in the project that Google counts the call against, which a reader can't change. */
export function isApiUnusable({ why }: FailedRead): boolean {
  return why.code === 'API_DISABLED' || why.code === 'QUOTA_PROJECT';
}

/** The value of a read. Throws ReadFailed, which ends the whole listing. */
export function given<T>(answer: Answer<T>, what: Hint): T {
  if (answer.kind === 'ok') return answer.value;
  throw new NeededReadFailed(answer, what);
}

/** Maps several items at a time and keeps their order. After a failure no further item is started. */
export async function mapSome<T, R>(
  items: readonly T[],
  work: (item: T) => Promise<R>,
  atOnce = AT_ONCE,
): Promise<readonly R[]> {
  const results: R[] = [];
  // A loop that throws closes the generator for the other workers too.
  const entries = (function* () {
    yield* items.entries();
  })();
  const worker = async (): Promise<void> => {
    for (const [index, item] of entries) results[index] = await work(item);
  };
  await Promise.all(Array.from({ length: Math.min(atOnce, items.length) }, worker));
  return results;
}

export function labelsOf({ labels }: JsonObject): Readonly<Record<string, string>> {
  return Object.fromEntries(Object.entries(objectOf(labels)).map(([key, value]) => [key, String(value)]));
}

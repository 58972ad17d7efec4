import { unknownTest } from '../../../core/values/placeholders.ts';
import { referencesIn, textAt, type Value } from '../../../core/values/value.ts';
import type { PlannedStep, PlannedWrite } from '../../preflight.ts';
import { GENERIC_KINDS, kindOf } from '../actions.ts';
import { Resource } from '../generic/model/resource.ts';
import { policyResource, splitFullName, takesGrants } from '../iam/requests.ts';

/** Where a permission is needed. */
export interface ResourceScope {
  /** The nearest project, folder, organisation or billing account that exists. Null: the name does not tell. */
  readonly container: string | null;
  /** The writes that create the resources between the container and this resource, innermost first. */
  readonly created: readonly PlannedWrite[];
  /** A resource inside the container, which may have grants of its own. */
  readonly resource?: ResourceName | undefined;
}

/** A permission that a write needs. Undefined: infra does not know which one Google checks. */
export interface Need {
  readonly permission: string | undefined;
  readonly place: ResourceScope;
  /** Set if the write only uses the resource: its name, or other words for it. */
  readonly used?: string;
  /** Why the write may succeed although the permission is missing there. */
  readonly doubt?: string | undefined;
}

export interface ResourceName {
  readonly service: string;
  readonly name: string;
}

const CONTAINER = /^(?:projects|folders|organizations|billingAccounts)\/[a-zA-Z\d][\w.:-]*(?=\/|$)/;

/** Whether a name that was made from the write's values has no unknown part. */
export function isKnownName(name: string, { desired }: Pick<PlannedWrite, 'desired'>): boolean {
  return !unknownTest(desired)(name);
}

/** Null for a hand-written kind. */
export function genericResource({
  declaration,
  desired,
}: Pick<PlannedWrite, 'declaration' | 'desired'>): Resource | null {
  const kind = declaration.action.generic === undefined ? null : GENERIC_KINDS.byAction(declaration.action.name);
  return kind === kindOf(declaration) ? Resource.find(kind.api, desired) : null;
}

/** The name of a folder or project. A new folder has none yet. */
export function containerName({ declaration, desired, observation }: PlannedStep): string | undefined {
  const project = kindOf(declaration).order.project?.(desired);
  return project ? `projects/${project}` : (observation?.id ?? undefined);
}

export function isContainer({ declaration }: PlannedStep): boolean {
  return ['hierarchy', 'creation'].includes(kindOf(declaration).order.stage);
}

/** Finds where permissions are needed, allowing for containers that the plan has yet to create. */
export class ScopeFinder {
  readonly #writes: ReadonlyMap<string, PlannedWrite>;
  readonly #byAddress = new Map<string, PlannedWrite>();
  readonly #byName = new Map<string, PlannedWrite>();

  constructor(plan: readonly PlannedWrite[]) {
    this.#writes = new Map(plan.map((write) => [write.declaration.address, write]));
    for (const write of plan.filter(({ change }) => change === 'create')) {
      const { declaration, desired } = write;
      const name = isContainer(write) ? containerName(write) : kindOf(declaration).order.name?.(desired);
      this.#byAddress.set(declaration.address, write);
      if (name) this.#byName.set(name, write);
    }
  }

  writeAt(address: string): PlannedWrite | undefined {
    return this.#writes.get(address);
  }

  /** The place of a container or full resource name. `written` is the same value with its references to other steps. */
  of(name: string, written: Value = null): ResourceScope {
    const resource = splitFullName(name) ?? undefined;
    const path = resource?.name ?? name;
    const container = CONTAINER.exec(path)?.[0] ?? null;
    const parts = path.split('/');
    const names = parts.map((_, index) => parts.slice(0, parts.length - index).join('/'));
    const referenced = container === null ? referencesIn(written).map(({ address }) => address) : [];
    const [creator] = [
      ...names.flatMap((one) => this.#byName.get(one) ?? []),
      ...referenced.flatMap((address) => this.#byAddress.get(address) ?? []),
    ];
    if (creator === undefined) return { container, created: [], resource };
    const around = this.around(creator);
    return { ...around, created: [creator, ...around.created] };
  }

  /** The place in which a write creates its resource, or the resource that it changes. */
  around(write: PlannedWrite): ResourceScope {
    const { declaration, desired, change } = write;
    const { order, policyEdit } = kindOf(declaration);
    if (isContainer(write))
      return change === 'create' ? this.ofField(write, 'parent') : existing(containerName(write) ?? null);
    if (policyEdit !== undefined) return this.ofField(write, 'resource');
    const resource = genericResource(write);
    if (resource !== null) return this.#aroundGeneric(write, resource);
    const project = order.project?.(desired) ?? '';
    const within = order.parent?.(desired) ?? '';
    const { service } = declaration.action;
    const written = Object.values(desired);
    if (within === '') return this.of(`projects/${project}`, written);
    return this.of(`//${service}.googleapis.com/${within}`, written);
  }

  ofField({ desired }: PlannedWrite, field: string): ResourceScope {
    return this.of(textAt(desired, field), desired[field]);
  }

  #aroundGeneric({ declaration, desired, change, observation }: PlannedWrite, resource: Resource): ResourceScope {
    const { service } = resource.collection;
    const written = ['name', 'parent', '@options'].map((key) => desired[key] ?? null);
    const full = (name: string) => `//${service}.googleapis.com/${name}`;
    const holder = resource.owner || resource.parent;
    // Some APIs name a project in their own way: `apps/p`.
    const [root] = String(kindOf(declaration).places(desired)['name']).match(CONTAINER) ?? [];
    if (change === 'create' || observation === null) {
      const place = this.of(full(holder), written);
      return place.created.length === 0 && root !== undefined ? { ...this.of(root), resource: place.resource } : place;
    }
    const container = root ?? CONTAINER.exec(holder)?.[0] ?? null;
    return { ...existing(container), resource: { service, name: observation.id ?? resource.name } };
  }
}

export function existing(container: string | null): ResourceScope {
  return { container, created: [] };
}

/** The resources at and around the place that have a policy of their own, innermost first. */
export function holdersOf({ resource }: ResourceScope, write: PlannedWrite): readonly string[] {
  if (resource === undefined) return [];
  const parts = resource.name.split('/');
  return parts
    .map((_, index) => parts.slice(0, parts.length - index).join('/'))
    .filter((name) => isKnownName(name, write) && !NO_HOLDER.test(name))
    .map((name) => policyResource(`//${resource.service}.googleapis.com/${name}`))
    .filter(takesGrants);
}

/** Containers are tested separately. An object has no policy in a bucket with uniform access. */
const NO_HOLDER = /^(projects|folders|organizations|billingAccounts)(\/[^/]+)?$|^b\/[^/]+\/|^[^/]*$/;

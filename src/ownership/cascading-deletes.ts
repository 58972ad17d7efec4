// A resource needs no request of its own if another delete takes it along.
import type { Owned } from '../core/log/fold.ts';
import { lazily, objectOf } from '../core/values/value.ts';
import type { ResourceKey } from './identity/resource-index.ts';
import type { Candidate, Container, Deletion } from './protection/deletion-candidates.ts';
import { waives } from './protection/deletion-waivers.ts';
import type { RetentionResult } from './protection/implicit-grants.ts';
import { Containment } from './uses/containment.ts';

type Type = Pick<Owned, 'provider' | 'resourceType'>;

/** Each method returns the name of the delete that takes the resource along, or undefined if there is none. */
export class CascadingDeletes {
  readonly #deletion: Deletion;
  readonly #result: RetentionResult;
  readonly #containment: Containment;

  constructor(deletion: Deletion, result: RetentionResult) {
    this.#deletion = deletion;
    this.#result = result;
    this.#containment = new Containment(deletion.ownership);
  }

  /** The resources that the run deletes, as candidates or by delete steps of the playbook. */
  readonly #going = lazily(() => {
    const { ownership, candidates, leaving = [] } = this.#deletion;
    const going = new Map<ResourceKey, Container>();
    for (const { owned, name, isForeign } of candidates)
      if (!isForeign && !this.#isRetained(owned)) going.set(ownership.keyOf(owned.urn), { ...owned, name });
    for (const [key, { name, isDelete }] of leaving) {
      const [owned] = ownership.resources.get(key) ?? [];
      if (isDelete && owned !== undefined) going.set(key, { ...owned, name });
    }
    return going;
  });

  /** For a grant that the cloud made with a resource: that resource's delete. See implicit-grants.ts. */
  holderOf({ owned }: Candidate): string | undefined {
    const holder = this.#result.implicitGrants.get(this.#deletion.ownership.keyOf(owned.urn));
    return holder && this.#going().get(holder)?.name;
  }

  /**
   * The container that takes the candidate along. A step says where its resource lies, and otherwise the log does. An
   * undeclared resource may also go by the delete of its other URN.
   */
  of({ owned, name, step }: Candidate): string | undefined {
    const { way, ownership } = this.#deletion;
    if (waives(way, 'implicitGrants')) return undefined;
    const isAuthoritative = step?.isAuthoritative ?? owned.authoritative !== undefined;
    const grant = isAuthoritative ? owned : undefined;
    if (step !== undefined) return this.among(step.containers ?? [], owned, grant);
    const key = ownership.keyOf(owned.urn);
    const around = this.#containment.ancestorsOf(key).flatMap((outer) => this.#going().get(outer) ?? []);
    if (waives(way, 'contentsGoAlong')) return this.among(around, owned, grant);
    const alias = this.#going().get(key)?.name ?? name;
    return alias === name ? this.among([...around, ...this.#deletedContainersOf(owned)], owned, grant) : alias;
  }

  /**
   * The first of the `containers` that is deleted, and takes a resource of this type along. `grant` is the resource, if
   * it is the grant of an authoritative step.
   */
  among(containers: readonly Container[], type: Type, grant?: Owned): string | undefined {
    const { way, ownership } = this.#deletion;
    // A lien or a Shared VPC host is in its project's way, so it needs a delete of its own.
    if (!ownership.hasTrait(type, 'endsWithContainer')) return undefined;
    const takesAlong = (outer: Container) => {
      if (ownership.hasTrait(outer, 'takesContents') && !waives(way, 'contentsGoAlong')) return true;
      // An authoritative step has removed the creator's role. Without its grants nobody might be able to delete a folder.
      const isHolder = outer.resourceId !== null && objectOf(grant?.lastDesired)['resource'] === outer.resourceId;
      return isHolder && ownership.hasTrait(outer, 'isContainer');
    };
    return containers.find((outer) => !this.#isRetained(outer) && takesAlong(outer))?.name;
  }

  /** The delete of a project around the resource, also in a way that sends a request for each of its contents. */
  ofProject({ owned }: Candidate): string | undefined {
    const { ownership } = this.#deletion;
    const around = this.#containment.ancestorsOf(ownership.keyOf(owned.urn));
    return around.flatMap((key) => this.#going().get(key) ?? []).find((one) => ownership.hasTrait(one, 'takesContents'))
      ?.name;
  }

  /** The containers that an earlier run has deleted. They have their URNs as names. */
  #deletedContainersOf({ provider, resourceType, urn, lastDesired }: Owned): readonly Container[] {
    const { catalogues, model } = this.#deletion.ownership;
    return (catalogues.get(provider)?.containersOf(resourceType, urn, lastDesired) ?? []).flatMap((name) => {
      const fact = model.tombstones.get(name);
      if (fact?.outcome !== 'deleted') return [];
      return { name, urn: name, provider, resourceType: fact.resource_type, resourceId: fact.resource_id ?? null };
    });
  }

  #isRetained({ urn }: Pick<Owned, 'urn'>): boolean {
    return this.#result.retained.has(this.#deletion.ownership.keyOf(urn));
  }
}

import { append } from '../../../../core/graph.ts';
import type { Instance } from '../../../kit/terraform/document.ts';
import type { TakeGrant } from '../../services/iam/terraform-grants.ts';

/** Several resources may make the same grant. The first one's step declares it for all of them. */
export class GrantClaims {
  readonly #owners = new Map<string, Instance>();
  readonly #reliedOn = new Map<Instance, Instance[]>();

  of(instance: Instance): TakeGrant {
    return (grant) => {
      const owner = this.#owners.get(grant);
      if (owner === undefined) this.#owners.set(grant, instance);
      else append(this.#reliedOn, instance, owner);
      return owner === undefined;
    };
  }

  /** Frees the grants of a resource that gets no step after all. */
  release(instance: Instance): void {
    for (const [grant, owner] of this.#owners) if (owner === instance) this.#owners.delete(grant);
  }

  /** The resource, and the others whose steps declare some of its grants. */
  declaring(instance: Instance): readonly Instance[] {
    return [...new Set([instance, ...(this.#reliedOn.get(instance) ?? [])])];
  }
}

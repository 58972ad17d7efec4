import type { JsonObject } from '../values/value.ts';

/** A container in a cloud's hierarchy. */
export interface HierarchyNode {
  readonly kind: 'organisation' | 'folder' | 'project' | 'billing account';
  readonly name: string;
  /**
   * The cloud keeps ordinary resources directly in containers of this kind: Google in projects, and Yandex in folders.
   */
  readonly isHome: boolean;
}

/** A step or an owned resource, with the data from which its containers can be worked out. */
export interface Locatable {
  /** The step's address, or the resource's URN if it has no step. */
  readonly key: string;
  readonly urn: string | null;
  readonly id: string | null;
  readonly fields: JsonObject;
  /** The keys of those that must succeed first. */
  readonly needs: readonly string[];
}

/**
 * Given all resources of a report, returns a function that lists a resource's containers, outermost first. It uses only
 * the names in the report, and reads nothing from the cloud. If the resource is itself a container, the list ends with
 * it. The list is empty if no container is known.
 */
export type Locator = (all: readonly Locatable[]) => (resource: Locatable) => readonly HierarchyNode[];

import type { JsonObject } from '../values/value.ts';

/** A container in a cloud's hierarchy. */
export interface HierarchyNode {
  readonly kind: 'organisation' | 'folder' | 'project' | 'billing account';
  readonly name: string;
  /** The cloud keeps its ordinary resources in places of this kind: Google in projects, Yandex in folders. */
  readonly isHome: boolean;
}

/** A step or an owned resource, with all that can tell where it lies. */
export interface Locatable {
  /** A step's address, else a URN. */
  readonly key: string;
  readonly urn: string | null;
  readonly id: string | null;
  readonly fields: JsonObject;
}

/**
 * A provider's way to a resource's containers, outermost first, from the names in one report. Nothing is read for it.
 * The path of a container ends with itself. It is empty if nothing is known.
 */
export type Locator = (all: readonly Locatable[]) => (resource: Locatable) => readonly HierarchyNode[];

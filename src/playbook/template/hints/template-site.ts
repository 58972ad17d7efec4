import type { Rendered, RenderedObject } from '../../../core/secrets/secret.ts';
import type { SourceLocation, TreeNode } from '../../yaml/tree.ts';
import type { Path } from '../path-lookup.ts';

/** A template that has failed, and all that it could have read. */
export interface TemplateSite {
  readonly text: string;
  /** The error's detail. */
  readonly message: string;
  readonly place: SourceLocation;
  readonly steps: readonly string[];
  readonly iter: RenderedObject | null;
  readonly hasBareItem: boolean;
  /** All elements of the step's innermost loop. */
  readonly elements: readonly Rendered[];
  /** The current key of that loop, and the expression that gives it. */
  readonly key: string | undefined;
  readonly keyExpression: string | undefined;
  /** Undefined if the path leads nowhere. */
  valueAt(name: string, path: Path): Rendered | undefined;
  /** As it is written, with the keys that are omitted. */
  readonly workload: TreeNode;
}

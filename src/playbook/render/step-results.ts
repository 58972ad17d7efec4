import type { RenderedObject } from '../../core/secrets/secret.ts';
import type { Operand } from '../template/evaluator.ts';
import type { Path } from '../template/path-lookup.ts';
import type { ResolvedReference } from './deferred-templates.ts';
import type { Variables } from './variables.ts';

/** The steps that a playbook's templates can refer to. */
export interface StepResults {
  has(name: string): boolean;
  names(): Iterable<string>;
  /** `root` is `steps` or a step's name. Throws TemplateError. */
  resolve(root: string, path: Path): ResolvedReference;
  /** The results of a loop, as a map by its keys. Null if the path chooses one of them. */
  ofLoop(root: string, path: Path): RenderedObject | null;
  /** Whether the step uses a module, so that `output` answers in place of `resolve`. */
  isOutput(root: string, path: Path): boolean;
  output(root: string, path: Path, reader: Variables): Operand;
}

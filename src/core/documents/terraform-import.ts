import type { Reference, ValueObject } from '../values/value.ts';
import type { LeftOut, StepDraft } from './inventory.ts';

/** A step that `import` drafts for a resource in a Terraform state, or for a part of such a resource. */
export interface TranslationStep extends Pick<StepDraft, 'key' | 'names' | 'section' | 'notes'> {
  /** The Terraform address of the resource that the step comes from. */
  readonly origin: string;
  /** The parts of that address: the names of the module calls, the type without its provider, and the block's name. */
  readonly block: { readonly modules: readonly string[]; readonly type: string; readonly label: string };
  /**
   * For an instance of a `count` or `for_each` block: the looped step that all the block's instances may be merged
   * into, and this instance's key (`element`) in that loop.
   */
  readonly loop: TranslationLoop | null;
  /**
   * The step's `tool`. A reference in it has the other step's `key` as its address. A reference without a path stands
   * for that step's name.
   */
  readonly tool: ValueObject;
  /**
   * The step's dependencies: for each Terraform block or module that the resource depends on, the keys of its
   * instances.
   */
  readonly after: readonly (readonly string[])[];
  /**
   * The values of the Terraform configuration that the step lacks or only guesses. If there are any, the step is held.
   */
  readonly losses: readonly string[];
  /** The notes that name values which the step does without. It is not held for them, but its resource is not whole. */
  readonly lacks?: readonly string[];
  readonly leftOutSecrets?: LeftOutSecrets | undefined;
}

/** In a part: the secrets that the imported stack keeps as they are, and that every other stack must give. */
export interface LeftOutSecrets {
  /** The imported stack. */
  readonly stack: string;
  /** The step's input reads each as `env.NAME`. The playbook omits that value in the imported stack. */
  readonly variables: readonly string[];
  /** The resource is nothing but its secret, so the imported stack skips the step. */
  readonly skipsStep: boolean;
}

export interface TranslationLoop extends Pick<StepDraft, 'key' | 'names'> {
  readonly element: string;
  /** Unset under `--no-short`. */
  readonly iterator?: string;
}

export interface TerraformResource {
  readonly address: string;
  /** The address as it may be shown, without secrets. */
  readonly origin: string;
  /** The Terraform address without instance keys. */
  readonly block: string;
  /** The keys of the steps that declare this resource. Null if the import leaves the resource out. */
  readonly steps: readonly string[] | null;
}

/** The resources of a Terraform state, translated into steps. */
export interface Translation {
  readonly steps: readonly TranslationStep[];
  readonly resources: readonly TerraformResource[];
  readonly leftOut: readonly LeftOut[];
  /** The keys that the steps need in the playbook's `defaults`. `remarks` are comment lines about them. */
  readonly defaults: ValueObject;
  readonly remarks: readonly string[];
}

/**
 * Translates a Terraform state into steps. `refusals` has the steps to leave out: it maps each such step's `key` to the
 * reason.
 */
export type Translator = (refusals: ReadonlyMap<string, string>) => Translation;

/** For the report and the playbook's comment. */
export const ABOUT_REMOVAL = 'After the first apply, a step or field that you remove leaves the cloud too.';

/** A pseudo-reference that the importer writes into the playbook as the template `{{ text }}`. */
export function expression(text: string): Reference {
  return { address: '', path: text };
}

export function isExpression({ address }: Reference): boolean {
  return address === '';
}

/** Whether the reference reads only `workload`. The other expressions read secrets from the environment. */
export function isVariable(reference: Reference): boolean {
  return isExpression(reference) && !reference.path.startsWith('env.');
}

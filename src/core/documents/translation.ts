import type { Reference, ValueObject } from '../values/value.ts';
import type { LeftOut, StepDraft } from './inventory.ts';

/** A step that declares a Terraform resource, or a part of one. */
export interface TranslationStep extends Pick<StepDraft, 'key' | 'names' | 'section' | 'notes'> {
  /** The resource's address in Terraform. */
  readonly origin: string;
  /** The loop that it may share with the other instances of its block, and its own key there. */
  readonly loop: (Pick<StepDraft, 'key' | 'names'> & { readonly element: string }) | null;
  /** References have the other step's key as their address. One without a path stands for that step's name. */
  readonly tool: ValueObject;
  /** For each block or module that the resource depends on, the keys of its instances. */
  readonly after: readonly (readonly string[])[];
  /** The configured values that it lacks or guesses. Any of them holds the step. */
  readonly losses: readonly string[];
}

export interface TerraformResource {
  readonly address: string;
  /** The address without any instance key, as a `removed` block takes it. */
  readonly block: string;
  /** The keys of the steps that declare it. Null: it is left out. */
  readonly steps: readonly string[] | null;
}

/** Terraform's resources as steps. */
export interface Translation {
  readonly steps: readonly TranslationStep[];
  readonly resources: readonly TerraformResource[];
  readonly leftOut: readonly LeftOut[];
  /** Keys that the steps need in `defaults`, and comment lines about them. */
  readonly defaults: ValueObject;
  readonly remarks: readonly string[];
}

/** `refusals` has the keys of steps to leave out, each with the reason. */
export type Translator = (refusals: ReadonlyMap<string, string>) => Translation;

/** A part of a text that is written as `{{ text }}`. */
export function expression(text: string): Reference {
  return { address: '', path: text };
}

export function isExpression({ address }: Reference): boolean {
  return address === '';
}

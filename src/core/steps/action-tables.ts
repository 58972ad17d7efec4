// What a cloud's tables say about the name of an action that does not exist. They load only after such an error.
import type { JsonObject } from '../values/value.ts';

export interface ActionTables {
  /** The service's kinds, by the names that the cloud's own reference gives them. */
  ownNames(service: string): readonly OwnName[];
  /** The step that grants a role on the holder, or a sentence if no step can. */
  grantOn(holder: GrantHolder, written: JsonObject): GrantStep | string;
}

interface OwnName {
  readonly name: string;
  readonly kind: string;
  /** Set if the kind has other places too. */
  readonly place?: 'region' | 'zone' | 'global' | undefined;
}

export interface GrantHolder {
  /** Null if the action names no kind that infra knows. */
  readonly kind: string | null;
  /** Such as `steps.files.resource`, if the written input names a step of that kind. */
  readonly result: string | undefined;
}

export interface GrantStep {
  /** Its action without the ending. */
  readonly kind: string;
  readonly input: JsonObject;
  /** A sentence on the placeholders. */
  readonly remark?: string | undefined;
}

/** The action that stands for a type of Terraform. */
export interface ActionOfType {
  readonly action: string;
  readonly isRegional: boolean;
  readonly authoritative: string | undefined;
}

export interface GuessTables extends ActionTables {
  /** Takes the type in the plural too. */
  actionOfType(type: string): ActionOfType | null;
}

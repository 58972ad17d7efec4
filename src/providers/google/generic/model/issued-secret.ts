import { NEW_REVISION } from '../../../../core/advised-edits.ts';
import { advice } from '../../../../core/command-hints.ts';
import type { JsonObject } from '../../../../core/values/value.ts';

/** The rules of a key: a resource whose secret only the create returns. */
export interface IssuedSecret {
  /** The secret's member in the create's response, and in `steps.<step>.resource`. */
  readonly field: string;
  /** The path of the object that has `field` in that response. Default: the response itself. */
  readonly secretIn?: string;
  /** The path in that response that has the resource. Default: the response is the resource. */
  readonly resourceIn?: string;
  /** The member of that response with an operation, which has to succeed before the secret is stored. */
  readonly operationIn?: string;
  /** The field with a key's id, for a key without `name`. */
  readonly idField?: string;
  /** The field with the time of the create, for a key that Google names. */
  readonly createdAt?: string;
  /** The only field that a step declares, if Google refuses a second key with the same value. */
  readonly uniqueField?: string;
  /** The time that a new key may need before it works. An old key is deleted only after that. */
  readonly worksAfterMs?: number;
  /** All keys of one list give the same access, whatever their fields. */
  readonly isListedByHolder?: true;
  /** The defaults of the fields that no read returns. */
  readonly unanswered?: JsonObject;
  /** Whether Google itself holds and rotates this key of the list. */
  readonly isGoogles?: (key: JsonObject) => boolean;
  /** The values of every new key. A create can't choose others. */
  readonly whenNew?: JsonObject;
  /** Google deletes a key only after an update to these values. */
  readonly beforeDelete?: JsonObject;
}

export const CHANGE_REVISION = advice`To make a new key, change the step's ${NEW_REVISION}.`;

/**
 * The replacement rules of a key that Google names. A new key can exist beside the old one, so the working key is never
 * deleted first.
 */
export const NO_REPLACEMENT = {
  refusal: () => ({
    detail: 'A replacement would delete the working key before its successor is stored.',
    hint: advice`Change the step's ${NEW_REVISION} instead.`,
  }),
};

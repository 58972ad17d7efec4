// A command about one rule of a security group. The rule may get its id only from the command before it.
import { jsonEquals } from '../../../core/values/value.ts';
import type { Words } from '../kind-types.ts';

export const RULE_ID = '--rule-id';

/** The flag follows `vpc security-group <verb> --id <id>`. */
const RULE_ID_AT = 5;

export function isAboutRule(words: Words): boolean {
  return words[RULE_ID_AT] === RULE_ID;
}

/** Whether two commands are equal, apart from the id of their rule. */
export function isSameCommand(one: Words, other: Words): boolean {
  const withoutId = (words: Words) => (isAboutRule(words) ? words.toSpliced(RULE_ID_AT + 1, 1) : words);
  return jsonEquals(withoutId(one), withoutId(other));
}

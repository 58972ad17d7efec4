import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import type { ValueObject } from '../../../core/values/value.ts';
import type { Words } from '../kind-types.ts';

/**
 * The flags that infra adds by itself, each with its effect if nothing else in the plan shows that.
 * test/support/yandex-services/added-flags.ts has a reason for each other flag that no input names.
 */
const EFFECTS = new Map<string, (desired: ValueObject) => string | null>([
  ['--generate-password', () => 'so the cloud makes a password, which Connection Manager keeps'],
  [
    '--disassociate-route-table',
    ({ route_table_id: next }) => (next ? 'so the subnet has no route table until the next command' : null),
  ],
]);

export function flagNotes(words: Words, desired: ValueObject): Diagnostic[] {
  return words.flatMap((word) => {
    const effect = EFFECTS.get(word)?.(desired);
    return effect == null ? [] : diagnostic('REQUEST_OPTION', `A command also has ${word}, ${effect}.`);
  });
}

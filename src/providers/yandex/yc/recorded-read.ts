import * as z from 'zod/mini';
import { hintText } from '../../../core/command-hints.ts';
import { CODES } from '../../../core/diagnostics.ts';
import { hideSecretPlaces } from '../../../core/secrets/secret-keys.ts';
import { mapLeaves } from '../../../core/value-paths.ts';
import { REDACTED } from '../../../core/values/redaction-marks.ts';
import type { Json } from '../../../core/values/value.ts';
import type { TapedRead } from '../../record-replay.ts';
import { SWITCHES } from '../inputs/machine-settings.ts';
import type { Words } from '../kind-types.ts';
import type { YcFailure } from './errors.ts';
import { isSpecRead } from './gateway-specification.ts';

/** A read's outcome, without the text of stderr. */
export type YcAnswer = { readonly body: unknown } | { readonly failure: YcFailure } | { readonly gone: true };

export function tapedRead(words: Words, folderId: string, ask: () => Promise<YcAnswer>): TapedRead<YcAnswer> {
  return {
    request: { service: 'yc', argv: words, folder_id: folderId },
    words: `yc ${words.join(' ')}`,
    ask,
    // A machine's metadata has its user data, and people put secrets into variables.
    hide: (body) =>
      isSpecRead(words)
        ? hideSecretPlaces(body)
        : (mapLeaves(body, (leaf, keys) =>
            mayBeSecret(words, keys) && !isSwitch(leaf, keys) ? REDACTED : leaf,
          ) as Json),
    shape: z.union([
      z.strictObject({ body: z.unknown() }),
      z.strictObject({ failure: z.object({ code: z.enum(Object.keys(CODES)), detail: z.string() }) }),
      z.strictObject({ gone: z.literal(true) }),
    ]),
    unanswered: ({ detail, hint }) => ({
      failure: { code: 'NOT_RECORDED', detail: hintText(detail), hint: hintText(hint ?? '') },
    }),
  };
}

function mayBeSecret(words: Words, keys: readonly string[]): boolean {
  // An operation's own metadata only names its subject.
  if (words.includes('list-operations') && !keys.includes('response')) return false;
  return keys.includes('metadata') || ['environment', 'command', 'args'].includes(keys.at(-2) ?? '');
}

/** A replayed plan compares these items with their inputs. */
function isSwitch(leaf: unknown, keys: readonly string[]): boolean {
  return (
    Object.values(SWITCHES).some(({ item }) => keys.join('.') === `metadata.${item}`) &&
    /^\s*(0|1|true|false)\s*$/i.test(String(leaf))
  );
}

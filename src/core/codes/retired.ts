import { type CodeEntry, entry } from './entry.ts';

/**
 * Codes that only earlier releases print. Users still have such output, so `infra explain` still explains these codes.
 */
export const RETIRED_CODES = {
  NOT_AVAILABLE: entry(
    'usage',
    'Not available in this version',
    'Up to 0.2.0, the command or option was known but not part of that version. Later versions have it, or report USAGE.',
  ),
} as const satisfies Record<string, CodeEntry>;

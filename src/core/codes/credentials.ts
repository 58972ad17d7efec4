import { type CodeEntry, entry } from './entry.ts';

export const CREDENTIALS = {
  AUTH_REQUIRED: entry(
    'auth',
    'No auth was given',
    'A call to the cloud needs an `auth` block on the step or in `defaults`. infra never picks up credentials unasked.',
  ),
  AUTHENTICATION: entry(
    'auth',
    'Authentication failed',
    'No usable credential could be obtained, or the cloud did not accept it.',
  ),
  PERMISSION_DENIED: entry(
    'auth',
    'Permission denied',
    'The cloud refused the call for this identity, or the resource does not exist: Google answers both alike.',
  ),
  QUOTA_PROJECT: entry(
    'auth',
    "The quota project can't be used",
    'Google bills API calls to a quota project. That project has the API disabled, or you may not use it.',
  ),
  UNKNOWN_CREDENTIAL: entry('usage', 'The credential is unknown', 'Your config.yaml has no credential of this name.'),
  ENDPOINT_NOT_ALLOWED: entry(
    'refused',
    'The endpoint is not allowed',
    "infra uses a playbook's endpoint only if you allow its origin with --allow-endpoint.",
  ),
  CREDENTIAL_MISDIRECTED: entry(
    'refused',
    'The credential may not be sent there',
    "Real credentials go to Google's API hosts over verified TLS only.",
  ),
} as const satisfies Record<string, CodeEntry>;

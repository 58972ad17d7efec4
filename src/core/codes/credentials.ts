import { type CodeEntry, entry } from './entry.ts';

export const CREDENTIALS = {
  AUTH_REQUIRED: entry(
    'auth',
    'No auth was given',
    'A step can call the cloud only if it has `auth`, on the step or in `defaults`. infra never uses the credentials of your machine unless `auth` asks for them.',
  ),
  AUTHENTICATION: entry(
    'auth',
    'Authentication failed',
    'infra could not get a usable credential, or the cloud did not accept the credential.',
  ),
  PERMISSION_DENIED: entry(
    'auth',
    'Permission denied',
    'The cloud refused the call for your identity. Google gives the same response for some resources that do not exist.',
  ),
  QUOTA_PROJECT: entry(
    'auth',
    "The quota project can't be used",
    'Google counts your API calls against a quota project. The API is disabled in that project, or you have no permission to use that project.',
  ),
  UNKNOWN_CREDENTIAL: entry(
    'usage',
    'The credential is unknown',
    '`auth` or `--credential` names a credential that your config.yaml does not have.',
  ),
  ENDPOINT_NOT_ALLOWED: entry(
    'refused',
    'The endpoint is not allowed',
    "A playbook's `endpoint` sends requests to another server than Google. infra uses an endpoint only if you allow its origin with `--allow-endpoint`.",
  ),
  CREDENTIAL_MISDIRECTED: entry(
    'refused',
    'The credential may not be sent there',
    "infra sends your Google credentials only to Google's API hosts, and only over verified TLS. An `endpoint` gets only a bearer token that is meant for that endpoint.",
  ),
} as const satisfies Record<string, CodeEntry>;

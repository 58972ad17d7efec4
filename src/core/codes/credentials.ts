import { type CodeEntry, entry } from './entry.ts';

export const CREDENTIALS = {
  AUTH_REQUIRED: entry(
    'auth',
    'No auth was given',
    "infra never uses your machine's credentials unless `auth`, on the step or in `defaults`, asks for them.",
  ),
  AUTHENTICATION: entry(
    'auth',
    'Authentication failed',
    'infra got no usable credential, or the cloud did not accept it.',
  ),
  PERMISSION_DENIED: entry(
    'auth',
    'Permission denied',
    'The cloud refused the call for your identity. Google gives the same response for some resources that do not exist.',
  ),
  QUOTA_PROJECT: entry(
    'auth',
    "The quota project can't be used",
    'Google counts your calls against a quota project. The API is disabled there, or you may not use that project.',
  ),
  UNKNOWN_CREDENTIAL: entry(
    'usage',
    'The credential is unknown',
    '`auth` or `--credential` names a credential that ~/.config/infra/config.yaml does not have.',
  ),
  ENDPOINT_NOT_ALLOWED: entry(
    'refused',
    'The endpoint is not allowed',
    "The playbook's `endpoint` would send requests to another server than Google. Or an S3 endpoint would send a CI job's token to another server than Yandex Object Storage.",
  ),
  CREDENTIAL_MISDIRECTED: entry(
    'refused',
    'The credential may not be sent there',
    "The run would send your Google credentials to a custom `endpoint`, or over a connection whose TLS certificate is not verified. infra sends them only to Google's API hosts, over verified TLS.",
  ),
} as const satisfies Record<string, CodeEntry>;

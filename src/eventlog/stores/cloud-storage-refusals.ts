import { advice, harmless, onRealCloud } from '../../core/command-hints.ts';
import { listOf, objectOf, textAt } from '../../core/values/value.ts';
import { tryParse } from '../rows/lossless-json.ts';
import { type BucketAnswer, type Cause, type Reason, reasonAmong } from './bucket-errors.ts';

/** The causes other than roles, by the reasons of Cloud Storage's JSON API. */
const CAUSES: readonly Cause[] = [
  {
    codes: ['accountDisabled', 'UserProjectAccountProblem', 'BILLING_DISABLED'],
    message: /billing account/i,
    means: "billing is disabled for the bucket's project",
    hint: advice`link that project to an open billing account: ${onRealCloud('gcloud billing projects link PROJECT --billing-account=ACCOUNT')}`,
  },
  {
    codes: [],
    message: /Permission denied on Cloud KMS key/i,
    means: "Cloud Storage may not use the bucket's Cloud KMS key",
    hint: onRealCloud('gcloud storage service-agent --project=PROJECT --authorize-cmek=KEY'),
  },
  {
    codes: [
      'cloudKmsBadKey',
      'cloudKmsDecryptionKeyNotFound',
      'cloudKmsDisabledKey',
      'cloudKmsEncryptionKeyNotFound',
      'cloudKmsKeyLocationNotAllowed',
    ],
    message: /Cloud KMS/,
    means: "the bucket's Cloud KMS key is disabled, destroyed or missing",
    hint: 'restore and enable each version of the key that has encrypted a part of the log',
  },
  {
    codes: ['resourceIsEncryptedWithCustomerEncryptionKey'],
    message: /customer-supplied encryption key/i,
    means: 'the object is encrypted with a customer-supplied key',
    hint: 'infra sends no such key: use a Cloud KMS key instead',
  },
  {
    codes: ['rateLimitExceeded', 'userRateLimitExceeded', 'RATE_LIMIT_EXCEEDED'],
    means: 'the rate limit is reached',
    hint: 'try again later, or raise INFRA_LEASE_TTL to wait longer',
    isPassing: true,
  },
  {
    codes: ['quotaExceeded', 'dailyLimitExceeded'],
    means: 'a quota is used up',
    hint: "raise the Cloud Storage quota of the bucket's project, or wait until it is renewed",
  },
  {
    codes: ['vpcServiceControls', 'SECURITY_POLICY_VIOLATED'],
    message: /vpcServiceControlsUniqueIdentifier/,
    means: 'a VPC Service Controls perimeter keeps the request out',
    hint: 'run inside the perimeter, or add an ingress rule for this identity',
  },
  {
    codes: [],
    message: /IP filtering condition/i,
    means: "the bucket's IP filter keeps this address out",
    hint: "run from an allowed network, or add this machine's address to the bucket's IP filter",
  },
  {
    codes: ['orgPolicyConstraintFailed'],
    message: /violates constraint/i,
    means: 'an organisation policy forbids the request',
    hint: advice`\`${harmless('gcloud org-policies list --project=PROJECT')}\`, for the bucket's project`,
  },
  {
    codes: ['userProjectMissing', 'AuthenticationRequiredRequesterPays'],
    message: /requester pays/i,
    means: 'the bucket has Requester Pays, and infra names no project to bill',
    hint: onRealCloud('gcloud storage buckets update gs://BUCKET --no-requester-pays'),
  },
  {
    codes: ['accessNotConfigured', 'SERVICE_DISABLED'],
    means: "the Cloud Storage API is disabled in the caller's project",
    hint: onRealCloud('gcloud services enable storage.googleapis.com storage-api.googleapis.com --project=PROJECT'),
  },
  {
    codes: ['ACCESS_TOKEN_SCOPE_INSUFFICIENT'],
    message: /scope\(s\) are not authorized|insufficient authentication scopes/i,
    means: "the token's scopes do not allow it",
    hint: 'give the machine or the token the scope cloud-platform',
  },
  {
    codes: ['countryBlocked'],
    message: /not available in your location/i,
    means: 'Google does not serve this location',
    hint: 'keep the log in another store',
  },
  {
    codes: ['authError'],
    message: /^Invalid Credentials/,
    means: 'the token has expired or is not valid',
    hint: advice`renew GOOGLE_OAUTH_ACCESS_TOKEN, or: ${harmless('gcloud auth application-default login')}`,
  },
];

/** A refused download has its message alone, as plain text. */
export function reasonOf({ status, body }: BucketAnswer): Reason {
  const text = status < 300 ? '' : body.toString();
  const error = objectOf(objectOf(tryParse(text))['error']);
  const codes = [...listOf(error['errors']), ...listOf(error['details'])].map((one) => textAt(objectOf(one), 'reason'));
  const code = codes.find((one) => CAUSES.some((cause) => cause.codes.includes(one))) ?? codes[0] ?? '';
  return reasonAmong(CAUSES, status, code, textAt(error, 'message') || text);
}

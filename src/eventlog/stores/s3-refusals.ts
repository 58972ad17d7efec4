import { type BucketAnswer, type Cause, noBucket, type Reason, reasonAmong, refusal } from './bucket-errors.ts';
import type { BucketLocation } from './location.ts';

/** The causes other than permissions, by the error codes of AWS, MinIO, Ceph and Yandex. */
const CAUSES: readonly Cause[] = [
  {
    codes: [
      'SlowDown',
      'SlowDownRead',
      'SlowDownWrite',
      'RequestLimitExceeded',
      'TooManyRequests',
      'Throttling',
      'ThrottlingException',
      'KMS.ThrottlingException',
    ],
    means: 'the rate limit is reached',
    hint: 'try again later, or raise INFRA_LEASE_TTL to wait longer',
    isPassing: true,
  },
  {
    codes: ['RequestTimeout', 'BadDigest', 'IncompleteBody'],
    means: 'the request did not arrive whole',
    hint: 'check the network and the proxy',
    isPassing: true,
  },
  {
    codes: ['RequestTimeTooSkewed', 'RequestExpired'],
    means: "the request's time is too far from the store's",
    hint: "correct this machine's clock",
    isDenial: true,
  },
  {
    codes: ['InvalidAccessKeyId'],
    means: 'the store does not know the access key',
    hint: 'check AWS_ACCESS_KEY_ID or AWS_PROFILE; a key of another provider also needs AWS_ENDPOINT_URL or endpoint_url',
  },
  {
    codes: ['SignatureDoesNotMatch'],
    means: 'the secret key does not belong to the access key',
    hint: "check AWS_SECRET_ACCESS_KEY, or the profile's aws_secret_access_key",
  },
  {
    codes: ['ExpiredToken', 'InvalidToken', 'InvalidTokenId', 'TokenRefreshRequired'],
    means: 'the session token has expired or is not valid',
    hint: 'sign in again, or renew AWS_SESSION_TOKEN and its keys',
    isDenial: true,
  },
  {
    codes: ['AccountProblem', 'AllAccessDisabled', 'NotSignedUp', 'UserSuspended', 'InvalidPayer'],
    means: "the bucket's account is suspended",
    hint: "check the account's billing, then ask the provider's support",
  },
  {
    codes: [
      'QuotaExceeded',
      'BucketMaxSizeExceeded',
      'CloudTotalAliveSizeQuotaExceed',
      'XMinioAdminBucketQuotaExceeded',
      'XMinioStorageFull',
    ],
    means: 'the bucket or its disk is full',
    hint: 'raise the quota, or free space outside the log',
    isPassing: false,
  },
  {
    codes: ['KMS.DisabledException', 'KMS.KMSInvalidStateException', 'KMS.NotFoundException', 'kms:KeyNotFound'],
    means: "the bucket's KMS key is disabled, being deleted or missing",
    hint: 'cancel its deletion, and enable it',
  },
  {
    codes: ['KMS.AccessDeniedException'],
    message: /\bkms:(Decrypt|GenerateDataKey)/,
    means: "the identity may not use the bucket's KMS key",
    hint: 'readers need kms:Decrypt on the key, writers also kms:GenerateDataKey',
    isDenial: true,
  },
  {
    codes: [],
    message: /explicit deny/,
    means: 'a policy denies it explicitly',
    hint: "a further grant does not help: look for the Deny in the bucket's, the identity's and the organisation's policies",
  },
  {
    codes: ['InvalidObjectState'],
    means: 'the object is archived',
    hint: 'restore it, and take the log out of the lifecycle rule',
  },
];

function element({ body }: BucketAnswer, name: string): string {
  return new RegExp(`<${name}>([^<]*)<`).exec(body.toString())?.[1] ?? '';
}

function reasonOf(answer: BucketAnswer): Reason {
  return reasonAmong(CAUSES, answer.status, element(answer, 'Code'), element(answer, 'Message'));
}

export function isNoSuchObject(answer: BucketAnswer): boolean {
  const { status, code, cause } = reasonOf(answer);
  return status === 404 && code !== 'NoSuchBucket' && cause === undefined;
}

const WRONG_REGION = ['AuthorizationHeaderMalformed', 'IllegalLocationConstraintException'];

/** The bucket's region, if the request was refused for naming another. */
export function rightRegion(answer: BucketAnswer): string | null {
  const { status, headers } = answer;
  if (status !== 301 && !(status === 400 && WRONG_REGION.includes(element(answer, 'Code')))) return null;
  return /^[a-z0-9-]{1,30}$/.exec(String(headers['x-amz-bucket-region'] ?? element(answer, 'Region')))?.[0] ?? null;
}

export function s3Refusal(location: BucketLocation, answer: BucketAnswer, action: string, accessHint: string): Error {
  const reason = reasonOf(answer);
  if (reason.status === 404 && reason.cause === undefined) return noBucket(location);
  return refusal(location, reason, action, usualHint(answer, accessHint));
}

function usualHint(answer: BucketAnswer, accessHint: string): string {
  if (answer.status === 401 || answer.status === 403) return accessHint;
  if (answer.status === 501) return 'the store must support conditional writes';
  const region = rightRegion(answer);
  return region === null ? "check AWS_REGION and AWS_ENDPOINT_URL, or the profile's" : `set AWS_REGION=${region}`;
}

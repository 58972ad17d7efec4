// A pipeline's keyless sign-in: the forge says who the job is, and a cloud trades that for access.
import { advice, type Hint, onRealCloud } from './command-hints.ts';

/** For a person, who lacks a job's token for Yandex Object Storage. */
export const REACHING_THE_LOG = advice`To reach the log, export AWS_PROFILE=infra AWS_REGION=ru-central1 AWS_ENDPOINT_URL_S3=https://storage.yandexcloud.net, and get a key that expires: ${onRealCloud('yc iam access-key issue-ephemeral --session-name infra --aws-profile infra')}`;

/** A job of `infra ci`. Its methods throw DiagnosticError. */
export interface JobIdentity {
  /** INFRA_IDENTITY_PROVIDER. */
  readonly provider: string;
  /** INFRA_SERVICE_ACCOUNT. `hint` is the remedy if it is not set. */
  account(hint?: Hint): string;
  /** Sends nothing. It is for a library that fetches and renews the ID token itself. */
  idTokenSource(audience: string): IdTokenSource;
  idToken(audience: string): Promise<string>;
}

/** GitLab hands the job its ID token. GitHub answers a request, with the token as `value`. */
export type IdTokenSource = { readonly token: string } | { readonly url: string; readonly bearer: string };

/** The access that the job's command gets. */
export interface JobAccess {
  /** Further environment variables. They hold no token. */
  readonly env: Readonly<Record<string, string>>;
  readonly tokens?: JobTokens;
  /** A failed job prints it, for the person who takes over. */
  readonly afterFailure?: Hint;
}

/** By recipient. They are no variables, so no playbook can read one, and they are functions, so no dump shows one. */
export interface JobTokens {
  readonly yc: () => string;
  readonly s3: S3Bearer;
}

/** A token that an S3 service takes in place of a signature. */
export interface S3Bearer {
  readonly token: () => string;
  /** The service of the token's own cloud. */
  readonly origin: string;
  /** The remedy if the service denies a request. */
  readonly accessHint: string;
}

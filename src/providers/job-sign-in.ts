import type { JobAccess, JobIdentity } from '../core/job-sign-in.ts';
import type { HttpClient } from '../http/client.ts';

/** It has nothing of a playbook or of infra.yaml, so a pull request can't change where a token goes. */
export interface JobSignInRequest {
  readonly identity: JobIdentity;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** A private folder, which is removed when the command ends. */
  readonly folder: string;
  readonly http: HttpClient;
  /** Tells the job's log why it waits. */
  wait(seconds: number, why: string): Promise<void>;
}

/** Throws DiagnosticError, which never has a token. */
export type JobSignIn = (request: JobSignInRequest) => Promise<JobAccess>;

import { failure } from '../../core/diagnostics.ts';
import type { JobAccess } from '../../core/job-sign-in.ts';
import type { JobSignInRequest } from '../../providers/job-sign-in.ts';
import { CLOUDS, cloudOf } from './registry.ts';

/** Signs a job of `infra ci` in to the cloud that its identity provider names. Throws DiagnosticError. */
export function signInJob(request: JobSignInRequest): Promise<JobAccess> {
  const { pipelineSignIn, vocabulary } = CLOUDS[cloudOf(request.identity.provider)];
  if (pipelineSignIn !== null) return pipelineSignIn(request);
  throw failure('USAGE', `infra ci can't sign in to ${vocabulary.title}.`, 'give the job credentials of its own');
}

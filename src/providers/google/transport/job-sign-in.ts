// Keyless sign-in: Google's library trades the job's ID token for a service account's token, and renews it.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { failure } from '../../../core/diagnostics.ts';
import type { IdTokenSource, JobAccess } from '../../../core/job-sign-in.ts';
import type { JobSignInRequest } from '../../job-sign-in.ts';

const PROVIDER = /^projects\/\d+\/locations\/global\/workloadIdentityPools\/[a-z0-9-]+\/providers\/[a-z0-9-]+$/;
const ACCOUNT = /^[a-z0-9-]+@[a-z0-9.-]+$/;

/** Writes a credential file into a private folder, and returns the variable that selects it. Sends nothing. */
export async function signInJob({ identity, env, folder }: JobSignInRequest): Promise<JobAccess> {
  const { provider } = identity;
  const account = identity.account();
  if (!PROVIDER.test(provider)) {
    const detail = `The identity provider "${provider}" is not projects/<number>/locations/global/workloadIdentityPools/<pool>/providers/<name>.`;
    const unprotected = env['GITLAB_CI'] ? ', with "Protect variable" off: a merge request gets no protected one' : '';
    throw failure('USAGE', detail, `set the repository's variable INFRA_PROJECT_NUMBER${unprotected}`);
  }
  if (!ACCOUNT.test(account)) throw failure('USAGE', 'INFRA_SERVICE_ACCOUNT is not the address of a service account.');
  const audience = `//iam.googleapis.com/${provider}`;
  const credential = {
    type: 'external_account',
    audience,
    subject_token_type: 'urn:ietf:params:oauth:token-type:jwt',
    token_url: 'https://sts.googleapis.com/v1/token',
    service_account_impersonation_url: `https://iamcredentials.googleapis.com/v1/projects/-/serviceAccounts/${account}:generateAccessToken`,
    credential_source: await credentialSource(identity.idTokenSource(`https:${audience}`), folder),
  };
  const path = join(folder, 'credential.json');
  await writeFile(path, JSON.stringify(credential), { mode: 0o600 });
  return { env: { GOOGLE_APPLICATION_CREDENTIALS: path } };
}

/** GitHub's ID tokens last minutes, so each renewal asks for a new one. */
async function credentialSource(source: IdTokenSource, folder: string): Promise<object> {
  if ('url' in source) {
    const format = { type: 'json', subject_token_field_name: 'value' };
    return { url: source.url, headers: { authorization: `Bearer ${source.bearer}` }, format };
  }
  const file = join(folder, 'id-token');
  await writeFile(file, source.token, { mode: 0o600 });
  return { file };
}

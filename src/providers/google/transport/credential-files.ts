import { constants, open } from 'node:fs/promises';
import { platform } from 'node:os';
import path from 'node:path';
import * as z from 'zod/mini';
import type { Hint } from '../../../core/command-hints.ts';
import { type Code, DiagnosticError, diagnostic } from '../../../core/diagnostics.ts';
import { lastId } from '../../../core/text/last-part.ts';
import { decodeText } from '../../../core/text/text-encoding.ts';
import {
  type EnvVars,
  isJsonObject,
  type JsonObject,
  listOf,
  objectOf,
  orNull,
  textAt,
} from '../../../core/values/value.ts';
import { SIGN_IN, signInAs } from './gcloud-command.ts';

/** A credential file's JSON for google-auth-library. Only its `type` may be shown. */
export type CredentialFile = JsonObject & { readonly type: string; readonly quota_project_id?: string };

const MAX_BYTES = 256 * 1024;

/** Tokens are exchanged with Google over TLS only; a file that names another place is refused. */
const googleUrl = z.string().check(z.refine(isGoogleUrl, 'not an https URL of googleapis.com'));
const universe = z.optional(z.literal('googleapis.com'));
const secret = z.string().check(z.minLength(1));
const common = { universe_domain: universe, quota_project_id: z.optional(z.string()) };

const serviceAccount = z.looseObject({
  ...common,
  type: z.literal('service_account'),
  client_email: secret,
  private_key: secret,
});
const authorizedUser = z.looseObject({
  ...common,
  type: z.literal('authorized_user'),
  client_id: secret,
  client_secret: secret,
  refresh_token: secret,
});
const externalAccount = z.looseObject({
  ...common,
  type: z.literal('external_account'),
  audience: secret,
  subject_token_type: secret,
  token_url: googleUrl,
  token_info_url: z.optional(googleUrl),
  service_account_impersonation_url: z.optional(googleUrl),
  credential_source: z.looseObject({}),
});
const externalUser = z.looseObject({
  ...common,
  type: z.literal('external_account_authorized_user'),
  token_url: googleUrl,
  refresh_token: secret,
});
const logins = [serviceAccount, authorizedUser, externalAccount, externalUser] as const;
const impersonated = z.looseObject({
  ...common,
  type: z.literal('impersonated_service_account'),
  service_account_impersonation_url: googleUrl,
  source_credentials: z.discriminatedUnion('type', logins),
});
const anyCredential = z.discriminatedUnion('type', [...logins, impersonated]);

function isGoogleUrl(text: string): boolean {
  const url = URL.parse(text);
  if (url?.protocol !== 'https:' || url.username !== '' || url.password !== '') return false;
  return url.hostname === 'googleapis.com' || url.hostname.endsWith('.googleapis.com');
}

/** The error of a credential that no retry can fix. */
export function unusable(code: Code, detail: Hint, hint: Hint | null = null): DiagnosticError {
  return new DiagnosticError([diagnostic(code, detail, { hint, retryable: false })]);
}

/** Accepts only a service account in the googleapis.com universe. Throws DiagnosticError. */
export async function readKeyFile(name: string): Promise<CredentialFile> {
  const file = await readCredentialFile(name, 'key_file', serviceAccount);
  if (file === null) throw unusable('AUTHENTICATION', 'The credential file (key_file) does not exist.');
  return file;
}

/** Reads GOOGLE_APPLICATION_CREDENTIALS, else gcloud's login. Null if there is neither. Throws DiagnosticError. */
export async function readDefaultCredentials(environment: EnvVars): Promise<CredentialFile | null> {
  const variable = 'GOOGLE_APPLICATION_CREDENTIALS';
  if (environment[variable]) {
    const file = await readCredentialFile(environment[variable], variable, anyCredential);
    if (file === null) throw badFile(variable, 'the file does not exist');
    return file;
  }
  const folder = gcloudFolder(environment);
  if (folder === null) return null;
  const name = path.join(folder, 'application_default_credentials.json');
  return readCredentialFile(name, 'application default credentials', anyCredential);
}

function gcloudFolder({ CLOUDSDK_CONFIG, APPDATA, HOME }: EnvVars): string | null {
  if (CLOUDSDK_CONFIG) return CLOUDSDK_CONFIG;
  if (platform() === 'win32') return APPDATA === undefined ? null : path.join(APPDATA, 'gcloud');
  return HOME ? path.join(HOME, '.config', 'gcloud') : null;
}

/** The trimmed text of a token file, or null if it can't be read. */
export async function readTokenFile(name: string): Promise<string | null> {
  const content = await readSmallFile(name);
  return content === null || content === 'missing' ? null : content.text.trim();
}

/** Null if the file does not exist. `role` names it in diagnostics. */
async function readCredentialFile(name: string, role: string, schema: z.ZodMiniType): Promise<CredentialFile | null> {
  const content = await readSmallFile(name);
  if (content === 'missing') return null;
  if (content === null) throw badFile(role, "the file can't be read, is not a regular file, or is too large");
  const json: unknown = orNull(() => JSON.parse(content.text));
  if (!isJsonObject(json)) throw badFile(role, 'the file is not a JSON object');
  const parsed = schema.safeParse(json);
  if (!parsed.success) throw badFile(role, explain(parsed.error));
  return parsed.data as CredentialFile;
}

async function readSmallFile(file: string): Promise<{ readonly text: string } | 'missing' | null> {
  try {
    // Non-blocking, so that a pipe is refused instead of waited for.
    await using handle = await open(file, constants.O_RDONLY | constants.O_NONBLOCK);
    const stats = await handle.stat();
    if (!stats.isFile() || stats.size > MAX_BYTES) return null;
    const text = decodeText(await handle.readFile());
    return text === null ? null : { text };
  } catch (error) {
    return error instanceof Error && 'code' in error && error.code === 'ENOENT' ? 'missing' : null;
  }
}

/** Names the keys that don't fit, never their values. */
function explain(error: z.core.$ZodError): string {
  const keys = [...new Set(error.issues.map((issue) => issue.path.map(String).join('.')))];
  if (keys.some((key) => key.endsWith('universe_domain')))
    return 'its universe_domain is not googleapis.com, and no other universe is supported';
  if (keys.some((key) => key === 'type' || key.endsWith('.type'))) return 'its type is not supported here';
  return `these keys are missing or not valid: ${keys.slice(0, 10).join(', ')}`;
}

/** The service account of a key, or the one that a federated or impersonating credential acts as. */
export function accountOf(file: CredentialFile | undefined): string | undefined {
  const fields = objectOf(file);
  const actedAs = /\/([^/]+):generateAccessToken$/.exec(textAt(fields, 'service_account_impersonation_url'))?.[1];
  return actedAs ?? (textAt(fields, 'client_email') || undefined);
}

/** The command that renews a person's login. A plain one would drop the file's impersonation, and act as the person. */
export function signInAgain(file: CredentialFile | undefined): Hint | null {
  if (file?.type === 'authorized_user') return SIGN_IN;
  if (objectOf(file?.['source_credentials'])['type'] !== 'authorized_user') return null;
  const delegates = listOf(file?.['delegates']).map((name) => lastId(String(name)));
  return signInAs([...delegates, accountOf(file)]);
}

function badFile(role: string, problem: string): DiagnosticError {
  const hint = role === 'key_file' ? null : SIGN_IN;
  return unusable('AUTHENTICATION', `The credential file (${role}) can't be used: ${problem}.`, hint);
}

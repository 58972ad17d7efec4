import { cloudOfAuth, VOCABULARIES } from '../../core/cloud-names.ts';
import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import type { AuthSpec, Playbook } from '../../core/steps/step.ts';
import { didYouMean } from '../../core/text/did-you-mean.ts';
import type { CallerConfig } from '../../playbook/config/user-config.ts';
import type { TokenOf } from '../../playbook/secrets/tokens.ts';
import type { Call } from '../run/call.ts';
import { tokenInFile } from '../wiring/google.ts';

/** An unknown credential name is an error. If the caller has no credentials at all, it is reported once as unused. */
export function checkCredentialNames(
  { steps }: Playbook,
  configured: readonly string[],
  file: string,
): readonly Diagnostic[] {
  const named = steps.flatMap(({ skip, auth, address, source, positions }) => {
    const name = auth?.credential ?? null;
    if (skip !== null || auth === null || name === null || configured.includes(name)) return [];
    return [{ name, auth, address, source: positions.get('auth.credential') ?? positions.get('auth') ?? source }];
  });
  if (configured.length > 0) {
    return named.map(({ name, address, source }) => {
      const detail = `The credential ${name} is not in ${file}: there are ${configured.join(', ')}.`;
      return diagnostic('UNKNOWN_CREDENTIAL', detail, { address, source, hint: didYouMean(name, configured) });
    });
  }
  const firstUses = new Map(named.toReversed().map((use) => [use.name, use]));
  return [...firstUses].reverse().map(([name, { auth, source }]) => {
    const detail = `${file} has no credentials, so the name ${name} has no effect. infra uses ${loginOf(auth)}.`;
    return diagnostic('CREDENTIAL_NAME_UNUSED', detail, {
      source,
      hint: `to use another login, add credentials.${name} to ${file}`,
    });
  });
}

function loginOf({ type, tokenEnv }: AuthSpec): string {
  if (type === 'bearer') return `the token in ${tokenEnv ?? 'the playbook'}`;
  return `your own login: ${VOCABULARIES[cloudOfAuth(type)].login.detail}`;
}

/** The variables that a playbook's `token_env` may name. */
const TOKEN_VARIABLES = /^(?:INFRA_[A-Z0-9_]+|GOOGLE_OAUTH_ACCESS_TOKEN)$/;

/**
 * The caller's bearer tokens, so that the loader can refuse an input that contains one. An untrusted playbook gets
 * none, because a refusal would confirm a guess. `validate` reads no credential.
 */
export async function knownTokens(
  { host, flags, command }: Call,
  credentials: CallerConfig['credentials'],
): Promise<TokenOf> {
  if (flags.untrusted || command === 'validate') return () => null;
  const own = new Map<string, string | null>();
  for (const [name, { token_env: variable, token_file: file }] of Object.entries(credentials)) {
    if (file !== undefined) own.set(name, await tokenInFile(file));
    else if (variable !== undefined) own.set(name, host.env[variable] ?? null);
  }
  return ({ credential, tokenEnv }) => {
    const named = credential === null ? undefined : own.get(credential);
    if (named !== undefined) return named;
    return tokenEnv !== null && TOKEN_VARIABLES.test(tokenEnv) ? (host.env[tokenEnv] ?? null) : null;
  };
}

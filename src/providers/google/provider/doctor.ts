import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import {
  codeOf,
  type DoctorCheck,
  failed,
  identityOf,
  identityReason,
  ok,
  type Probe,
  prevented,
  skipped,
  warned,
} from '../../doctor.ts';
import type { ProviderRequest } from '../../lifecycle-provider.ts';
import { checkSetup, type Setup } from '../preflight/setup.ts';
import type { GoogleClient } from '../transport/client.ts';
import type { Quota } from '../transport/quota-project.ts';
import { createGoogleReader } from './read-only-provider.ts';

type Connection =
  | {
      readonly kind: 'open';
      readonly client: GoogleClient;
      readonly about: Quota & { readonly authenticationSource: string };
    }
  | { readonly kind: 'unusable'; readonly why: Diagnostic };

const DENIALS: readonly (string | undefined)[] = ['PERMISSION_DENIED', 'NOT_VISIBLE'];

/** Without a credential, not even the connection can be checked. */
export async function diagnoseGoogle(
  { request, scope, missingAuth }: Probe,
  connect: (request: ProviderRequest) => Promise<Connection>,
  signal: AbortSignal,
): Promise<readonly DoctorCheck[]> {
  const what = 'google availability';
  if (missingAuth !== null) return [failed(what, missingAuth)];
  const opened = await connect(request);
  if (opened.kind === 'unusable') return [failed(what, opened.why)];
  const reader = createGoogleReader(opened.client, { ...opened.about, scopeId: scope ?? '', signal });
  const available = await reader.checkAvailability();
  if (!available.available && available.authenticated !== false) {
    const code = codeOf(available.errorCode, 'UNAVAILABLE');
    return [failed(what, diagnostic(code, `Google's APIs: ${identityReason(code)}`, { hint: available.hint ?? null }))];
  }
  const who = await identityOf('google', reader);
  const setup = await checkSetup(opened.client, opened.about, scope);
  // The identity's read needs no permission. If it is denied and no other read shows access, the credential is useless.
  const isShutOut = DENIALS.includes(who.why?.code) && setup.permissions?.unanswered !== null;
  const identity = isShutOut && who.why ? failed(who.name, who.why) : who;
  const reach = available.available
    ? ok(what, "Google's APIs respond.")
    : prevented(what, 'No API can be called without a token.');
  return [reach, identity, ...accessFindings(setup, scope)];
}

function accessFindings(setup: Setup, scope: string | null): readonly DoctorCheck[] {
  const { quotaProject, unusable, disabled, permissions } = setup;
  const [quota, access] = ['google quota project', 'google permissions'];
  const named =
    quotaProject === null ? skipped(quota, "None is set: the credential's own is used.") : ok(quota, quotaProject);
  const findings = [
    unusable === null ? named : warned(quota, unusable),
    ...(disabled === null ? [] : [warned('google APIs', disabled)]),
  ];
  if (permissions === null)
    return [...findings, skipped(access, 'No scope: give --from projects/<id> or organizations/<number>.')];
  const { asked, unanswered, missing } = permissions;
  if (unanswered !== null) return [...findings, failed(access, unanswered)];
  return [
    ...findings,
    missing === null ? ok(access, `All ${asked} that were asked for, on ${scope}.`) : warned(access, missing),
  ];
}

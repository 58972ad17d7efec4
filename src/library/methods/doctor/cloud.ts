import { type CloudName, DEFAULT_CLOUD } from '../../../core/cloud-names.ts';
import { diagnostic } from '../../../core/diagnostics.ts';
import { type DoctorCheck, skipped, warned } from '../../../providers/doctor.ts';
import { scopeAuthority } from '../../playbooks/scope-sign-in.ts';
import type { Call } from '../../run/call.ts';
import { withReaders } from '../../wiring/providers.ts';
import { CLOUDS } from '../../wiring/registry.ts';
import { credentialWays } from '../../workspace/built-in-credentials.ts';
import type { LoadedPlaybook, Workspace } from '../../workspace/workspace.ts';

/** Checks the connection, identity and permissions with a few reads. Throws DiagnosticError for a bad `--from`. */
export async function checkCloud(
  call: Call,
  workspace: Workspace,
  provider: CloudName,
  applied: LoadedPlaybook | null,
): Promise<readonly DoctorCheck[]> {
  const { flags } = call;
  const what = `${provider} availability`;
  const meant = flags.provider ?? DEFAULT_CLOUD;
  if (provider !== meant && (await CLOUDS[meant].scopes()).recognises(flags.from ?? ''))
    return [skipped(what, `--from names a scope of ${CLOUDS[meant].vocabulary.title}.`)];
  const { own, unloaded } = await scopeAuthority(call, workspace, provider, applied);
  const scope = (await CLOUDS[provider].scopes()).toDiagnose(flags, own.settings, workspace.config.guard);
  const hasAuth = own.auth !== null || flags.emulator;
  const noCredential = `No credential: give ${credentialWays(provider)}, or list a playbook with an auth in infra.yaml.`;
  if (!hasAuth && flags.provider !== provider)
    return [unloaded === undefined ? skipped(what, noCredential) : warned(what, unloaded)];
  const missingAuth = hasAuth ? null : diagnostic('AUTH_REQUIRED', noCredential);
  const probe = { request: { ...own, provider }, scope, missingAuth };
  return withReaders(call, workspace, [], (readers) => readers[provider].diagnose(probe));
}

import { CODES, type Code, diagnostic, isError } from '../../../core/diagnostics.ts';
import type { InventoryProvider, ProviderRequest, ProviderStatus } from '../../../providers/lifecycle-provider.ts';
import type { Flags } from '../../flags.ts';
import { scopeAuthority } from '../../playbooks/scope-sign-in.ts';
import type { Call } from '../../run/call.ts';
import { googleScopeName } from '../../wiring/google.ts';
import { type Readers, withReaders } from '../../wiring/providers.ts';
import { credentialWays } from '../../workspace/built-in-credentials.ts';
import type { LoadedPlaybook, Workspace } from '../../workspace/workspace.ts';
import { type Finding, failed, ok, skipped, warned } from './finding.ts';

interface Probe {
  readonly readers: Readers;
  readonly request: ProviderRequest;
  readonly scope: string | null;
  readonly hasAuth: boolean;
}

type Setup = NonNullable<Awaited<ReturnType<Readers['google']['checkSetup']>>>;

const DENIALS: readonly (string | undefined)[] = ['PERMISSION_DENIED', 'NOT_VISIBLE'];

/** Checks the connection, identity and permissions with a few reads. Throws DiagnosticError for a bad `--from`. */
export async function checkCloud(
  call: Call,
  workspace: Workspace,
  provider: string,
  applied: LoadedPlaybook | null,
): Promise<readonly Finding[]> {
  const { flags } = call;
  if (provider === 'yandex' && flags.provider === null && /^(organizations|folders|projects)\//.test(flags.from ?? ''))
    return [skipped('yandex availability', '--from names a scope of Google Cloud.')];
  const { own, unloaded } = await scopeAuthority(call, workspace, provider, applied);
  const request = { ...own, provider };
  const scope = await scopeOf(flags, workspace, request);
  const hasAuth = request.auth !== null || flags.emulator;
  const what = `${provider} availability`;
  if (!hasAuth && flags.provider !== provider)
    return [unloaded === undefined ? skipped(what, noCredential(provider)) : warned(what, unloaded)];
  const check = provider === 'google' ? checkGoogle : checkYandex;
  return withReaders(call, workspace, [], (readers) => check({ readers, request, scope, hasAuth }));
}

function noCredential(provider: string): string {
  return `No credential: give ${credentialWays(provider)}, or list a playbook with an auth in infra.yaml.`;
}

const NO_FOLDER = 'No folder: give --folder, or stacks.<stack>.settings.folder_id of your config.yaml.';

/** Without a credential, not even the connection can be checked. */
async function checkGoogle({ readers, request, scope, hasAuth }: Probe): Promise<readonly Finding[]> {
  const what = 'google availability';
  if (!hasAuth) return [failed(what, diagnostic('AUTH_REQUIRED', noCredential('google')))];
  const opened = await readers.openOn(scope ?? '', request);
  if (opened.kind === 'unusable') return [failed(what, opened.why)];
  const available = await opened.provider.checkAvailability();
  if (!available.available && available.authenticated !== false) {
    const code = codeOf(available.errorCode, 'UNAVAILABLE');
    return [failed(what, diagnostic(code, `Google's APIs: ${identityReason(code)}`, { hint: available.hint ?? null }))];
  }
  const who = await identityOf('google', opened.provider);
  const setup = await readers.google.checkSetup(request, scope);
  // The identity's read needs no permission. If it is denied and no other read shows access, the credential is useless.
  const isShutOut = DENIALS.includes(who.why?.code) && setup?.permissions?.unanswered !== null;
  const identity = isShutOut && who.why ? failed(who.name, who.why) : who;
  const reach = available.available
    ? ok(what, "Google's APIs respond.")
    : skipped(what, 'No API can be called without a token.');
  return [reach, identity, ...(setup === null ? [] : accessFindings(setup, scope))];
}

/** Checks the `yc` program even without a credential. */
async function checkYandex({ readers, request, scope, hasAuth }: Probe): Promise<readonly Finding[]> {
  const who = 'yandex identity';
  const program = await checkYc(readers);
  if (!hasAuth) return [program, failed(who, diagnostic('AUTH_REQUIRED', noCredential('yandex')))];
  // A program that is not yc gets no further command.
  if (program.status === 'fail') return [program];
  if (scope === null) return [program, skipped(who, NO_FOLDER)];
  const inFolder = { ...request, settings: { ...request.settings, folder_id: scope } };
  const opened = await readers.openOn(scope, inFolder);
  if (opened.kind === 'unusable') return [program, failed(who, opened.why)];
  const trees = await checkTrees(readers, inFolder);
  return [program, await identityOf('yandex', opened.provider), await checkYandexAccess(opened.provider), trees];
}

async function checkTrees(readers: Readers, request: ProviderRequest): Promise<Finding> {
  const what = 'yandex commands';
  const { expected = [], moved = [], unread = [] } = (await readers.yandex.findMovedTrees(request)) ?? {};
  if (moved.length > 0) {
    const detail = `infra writes the commands of the tree v0, but yc has another default for ${moved.join(', ')}.`;
    const hint = moved.map((service) => `yc config set services.${service}.version v0`).join('; ');
    return warned(what, diagnostic('UNSUPPORTED', detail, { hint }));
  }
  if (unread.length > 0 || expected.length === 0)
    return skipped(what, `yc shows no help for ${unread.join(', ') || 'its services'}.`);
  return ok(what, `None of ${expected.length} services has another default command tree than v0.`);
}

async function checkYc(readers: Readers): Promise<Finding> {
  const what = 'yandex availability';
  const checked = await readers.yandex.checkYc();
  if (checked.kind === 'unusable') return failed(what, checked.why);
  if (checked.errorCode === null) return ok(what, 'yc runs.');
  const code = codeOf(checked.errorCode, 'UNAVAILABLE');
  return failed(what, diagnostic(code, YC_REASONS[code] ?? 'yc --version failed. The other checks are skipped.'));
}

async function scopeOf(flags: Flags, { config }: Workspace, { provider, settings }: ProviderRequest) {
  if (provider === 'yandex') {
    const folder = flags.folder ?? (flags.provider === 'yandex' ? flags.from : null) ?? settings?.['folder_id'];
    return typeof folder === 'string' ? folder : null;
  }
  if (flags.from !== null) return googleScopeName(flags.from);
  const organization = config.guard?.requireOrg ?? null;
  return organization === null ? null : `organizations/${organization}`;
}

async function identityOf(provider: string, reader: InventoryProvider): Promise<Finding> {
  const { authenticationSource, scopeId } = reader.identity;
  const who = `${provider} identity`;
  const status = await reader.checkAuthentication();
  const identity = `${authenticationSource}${scopeId === '' ? '' : `, on ${scopeId}`}`;
  if (status.refusal !== undefined) {
    const why = { ...status.refusal, detail: `${identity}: ${status.refusal.detail}` };
    return isError(why) ? failed(who, why) : warned(who, why);
  }
  if (status.authenticated === true) return ok(who, identity);
  const code = codeOf(status.errorCode, status.authenticated === false ? 'AUTHENTICATION' : 'UNAVAILABLE');
  return failed(who, diagnostic(code, `${identity}: ${identityReason(code)}`, { hint: status.hint ?? null }));
}

function codeOf(errorCode: ProviderStatus['errorCode'], fallback: Code): Code {
  return errorCode !== null && Object.hasOwn(CODES, errorCode) ? (errorCode as Code) : fallback;
}

// Fixed messages: the output of a cloud or program may hold secrets.
const YC_REASONS: Partial<Record<Code, string>> = {
  INVALID_RESPONSE: 'The program is not yc: its --version output is unexpected. The other checks are skipped.',
  UNAVAILABLE: 'yc could not be started.',
};
const IDENTITY_REASONS: Partial<Record<Code, string>> = {
  AUTHENTICATION: 'the credentials are not accepted.',
  PERMISSION_DENIED: 'these credentials may not read it, or it is not there.',
  NOT_FOUND: 'it is not there.',
  CONFLICT: 'it exists, but is not active: it is being deleted or blocked.',
  TIMEOUT: 'no response came in time.',
  THROTTLED: 'a rate limit is reached.',
  SCOPE_MISMATCH: 'the response is about a different resource.',
  INVALID_RESPONSE: 'the response has an unexpected shape.',
  COMMAND_FAILED: 'the command ended with an error that infra does not recognise.',
};

function identityReason(code: Code): string {
  return IDENTITY_REASONS[code] ?? `${CODES[code].summary.toLowerCase()}.`;
}

function accessFindings(setup: Setup, scope: string | null): readonly Finding[] {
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
  return [...findings, missing === null ? ok(access, `All of ${asked} on ${scope}.`) : warned(access, missing)];
}

/** Listing networks is the cheapest read that every run needs. */
async function checkYandexAccess(reader: InventoryProvider): Promise<Finding> {
  const listed = await reader.listResources('network');
  if (listed.kind === 'failed') return failed('yandex permissions', listed.why);
  return ok('yandex permissions', `Networks of the folder can be listed (${listed.found.length}).`);
}

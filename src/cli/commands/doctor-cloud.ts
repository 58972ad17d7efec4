import { CODES, type Code, diagnostic } from '../../core/diagnostics.ts';
import { UNSCOPED } from '../../core/facts.ts';
import type { OwnAuthority } from '../../ownership/readers.ts';
import type { InventoryProvider, ProviderStatus } from '../../providers/lifecycle-provider.ts';
import { text } from '../command.ts';
import type { Readers } from '../compose/composition.ts';
import { googleScopeName } from '../compose/google.ts';
import { authorityOf } from '../project/authority.ts';
import type { Place } from '../project/place.ts';
import { withReaders } from '../workflow/reading.ts';
import type { WorkflowCall } from '../workflow/types.ts';
import { type Finding, failed, ok, skipped, warned } from './doctor-finding.ts';

type ProviderName = 'google' | 'yandex';

/** Checks the connection, identity and permissions with a few reads. Throws DiagnosticError for a bad `--from`. */
export async function checkCloud(
  call: WorkflowCall,
  place: Place,
  provider: ProviderName,
): Promise<readonly Finding[]> {
  const { flags, invocation } = call;
  const isForGoogle = /^(organizations|folders|projects)\//.test(text(invocation.options, 'from') ?? '');
  if (isForGoogle && provider === 'yandex' && text(invocation.options, 'provider') === undefined)
    return [skipped('yandex availability', '--from names a scope of Google Cloud.')];
  const stack = flags.stack ?? place.config.stack ?? UNSCOPED;
  const own = authorityOf(flags, place, []).authOf(stack, provider);
  const scope = await scopeOf(call, place, provider, own);
  const hasAuth = own.auth !== null || flags.emulator;
  if (!hasAuth && text(invocation.options, 'provider') !== provider)
    return [skipped(`${provider} availability`, NO_CREDENTIAL)];
  return await withReaders(call, place, [], (readers) =>
    provider === 'google' ? checkGoogle(readers, own, scope, hasAuth) : checkYandex(readers, own, scope, hasAuth),
  );
}

const NO_CREDENTIAL =
  'No credential: give --credential, or --stack with stacks.<stack>.credential of your config.yaml.';
const NO_FOLDER = 'No folder: give --folder, or stacks.<stack>.settings.folder_id of your config.yaml.';

/** Without a credential, not even the connection can be checked. */
async function checkGoogle(
  readers: Readers,
  own: Required<OwnAuthority>,
  scope: string | null,
  hasAuth: boolean,
): Promise<readonly Finding[]> {
  const what = 'google availability';
  if (!hasAuth) return [failed(what, diagnostic('AUTH_REQUIRED', NO_CREDENTIAL))];
  const request = { ...own, provider: 'google' };
  const opened = await readers.openOn(scope ?? '', request);
  if (opened.kind === 'unusable') return [failed(what, opened.why)];
  const available = await opened.provider.checkAvailability();
  if (!available.available) {
    const code = codeOf(available.errorCode, 'UNAVAILABLE');
    return [failed(what, diagnostic(code, `Google's APIs: ${identityReason(code)}`, { hint: available.hint ?? null }))];
  }
  const who = await identityOf('google', opened.provider);
  return [ok(what, "Google's APIs answer."), who, ...(await checkGoogleAccess(readers, request, scope))];
}

/** Checks the `yc` program even without a credential. */
async function checkYandex(
  readers: Readers,
  own: Required<OwnAuthority>,
  scope: string | null,
  hasAuth: boolean,
): Promise<readonly Finding[]> {
  const who = 'yandex identity';
  const program = await checkYc(readers);
  if (!hasAuth) return [program, failed(who, diagnostic('AUTH_REQUIRED', NO_CREDENTIAL))];
  // A program that is not yc gets no further command.
  if (program.why !== null) return [program];
  if (scope === null) return [program, skipped(who, NO_FOLDER)];
  const settings = { ...own.settings, folder_id: scope };
  const opened = await readers.openOn(scope, { ...own, provider: 'yandex', settings });
  if (opened.kind === 'unusable') return [program, failed(who, opened.why)];
  return [program, await identityOf('yandex', opened.provider), ...(await checkYandexAccess(opened.provider))];
}

async function checkYc(readers: Readers): Promise<Finding> {
  const what = 'yandex availability';
  const checked = await readers.checkYc();
  if (checked.kind === 'unusable') return failed(what, checked.why);
  if (checked.errorCode === null) return ok(what, 'yc runs.');
  const code = codeOf(checked.errorCode, 'UNAVAILABLE');
  return failed(what, diagnostic(code, availabilityReason(code)));
}

async function scopeOf({ invocation }: WorkflowCall, { config }: Place, provider: ProviderName, own: OwnAuthority) {
  const folder = text(invocation.options, 'folder') ?? null;
  const from = text(invocation.options, 'from') ?? null;
  if (provider === 'yandex') {
    const named = text(invocation.options, 'provider') === 'yandex' ? from : null;
    return folder ?? named ?? textIn(own.settings?.['folder_id']);
  }
  if (from !== null) return googleScopeName(from);
  const organization = config.guard?.requireOrg ?? null;
  return organization === null ? null : `organizations/${organization}`;
}

function textIn(value: unknown): string | null {
  return typeof value === 'string' ? value : null;
}

async function identityOf(provider: ProviderName, reader: InventoryProvider): Promise<Finding> {
  const { authenticationSource, scopeId } = reader.identity;
  const who = `${provider} identity`;
  const status = await reader.checkAuthentication();
  const identity = `${authenticationSource}${scopeId === '' ? '' : `, on ${scopeId}`}`;
  if (status.authenticated === true) return ok(who, identity);
  const code = codeOf(status.errorCode, status.authenticated === false ? 'AUTHENTICATION' : 'UNAVAILABLE');
  return failed(who, diagnostic(code, `${identity}: ${identityReason(code)}`, { hint: status.hint ?? null }));
}

function codeOf(errorCode: ProviderStatus['errorCode'], fallback: Code): Code {
  return errorCode !== null && Object.hasOwn(CODES, errorCode) ? (errorCode as Code) : fallback;
}

// Fixed texts: the output of a cloud or program may hold secrets.

function availabilityReason(code: Code): string {
  switch (code) {
    case 'INVALID_RESPONSE':
      return 'The program is not yc: its --version output is unexpected. The other checks are skipped.';
    case 'UNAVAILABLE':
      return 'yc could not be started.';
    default:
      return 'yc --version failed. The other checks are skipped.';
  }
}

function identityReason(code: Code): string {
  switch (code) {
    case 'AUTHENTICATION':
      return 'the credentials are not accepted.';
    case 'PERMISSION_DENIED':
      return 'these credentials may not read it, or it is not there.';
    case 'NOT_FOUND':
      return 'it is not there.';
    case 'CONFLICT':
      return 'it answers, but is not active: it is being deleted or blocked.';
    case 'TIMEOUT':
      return 'no answer came in time.';
    case 'THROTTLED':
      return 'a rate limit is reached.';
    case 'SCOPE_MISMATCH':
      return 'the answer is about a different resource.';
    case 'INVALID_RESPONSE':
      return 'the answer has an unexpected shape.';
    case 'COMMAND_FAILED':
      return 'the command ended with an error that infra does not recognise.';
    default:
      return `${CODES[code].summary.toLowerCase()}.`;
  }
}

/** Google refuses the whole test if one permission does not apply to the kind of resource. */
const PROJECT_PERMISSIONS = [
  'resourcemanager.projects.get',
  'resourcemanager.projects.update',
  'resourcemanager.projects.getIamPolicy',
  'resourcemanager.projects.setIamPolicy',
  'serviceusage.services.list',
  'serviceusage.services.enable',
];
const PARENT_PERMISSIONS = [
  'resourcemanager.folders.create',
  'resourcemanager.folders.list',
  'resourcemanager.projects.create',
  'resourcemanager.projects.list',
];

async function checkGoogleAccess(
  readers: Readers,
  request: Parameters<Readers['openGoogle']>[0],
  scope: string | null,
): Promise<readonly Finding[]> {
  const opened = await readers.openGoogle(request);
  if (opened.kind === 'unusable') return [];
  const { quotaProject } = opened.about;
  const quota =
    quotaProject === null
      ? skipped('google quota project', "None is set: the credential's own is used.")
      : ok('google quota project', quotaProject);
  const name = 'google permissions';
  if (scope === null) return [quota, skipped(name, 'No scope: give --from organizations/<number>.')];
  const permissions = scope.startsWith('projects/') ? PROJECT_PERMISSIONS : PARENT_PERMISSIONS;
  const answer = await opened.client.call({
    service: 'crm',
    method: 'POST',
    path: `${scope}:testIamPermissions`,
    body: { permissions },
    repeatability: 'read',
  });
  if (answer.kind !== 'ok')
    return [quota, failed(name, answer.kind === 'refused' ? answer.failure.diagnostic : answer.diagnostic)];
  const granted = answer.body['permissions'];
  const missing = permissions.filter((item) => !(Array.isArray(granted) && granted.includes(item)));
  if (missing.length === 0) return [quota, ok(name, `All of ${permissions.length} on ${scope}.`)];
  return [quota, warned(name, diagnostic('PERMISSION_DENIED', `Missing on ${scope}: ${missing.join(', ')}.`))];
}

/** Listing networks is the cheapest read that every run needs. */
async function checkYandexAccess(reader: InventoryProvider): Promise<readonly Finding[]> {
  const listed = await reader.listResources('network');
  const name = 'yandex permissions';
  return listed.kind === 'failed'
    ? [failed(name, listed.why)]
    : [ok(name, `Networks of the folder can be listed (${listed.found.length}).`)];
}

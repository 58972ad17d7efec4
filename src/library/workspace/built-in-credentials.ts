import { CLOUD_NAMES, cloudOfAuth, isCloudName, VOCABULARIES } from '../../core/cloud-names.ts';
import { type Diagnostic, diagnostic, failure } from '../../core/diagnostics.ts';
import { UNSCOPED } from '../../core/log/facts.ts';
import { allServicesAt } from '../../core/steps/service-short-names.ts';
import type { AuthSpec, EndpointSpec, Step } from '../../core/steps/step.ts';
import { didYouMean } from '../../core/text/did-you-mean.ts';
import { isJsonObject, type JsonObject, once, onceWeakly } from '../../core/values/value.ts';
import type { OwnAuthority } from '../../ownership/cloud-readers.ts';
import { prepare } from '../../plan/prepare/prepare.ts';
import { entryOfStack } from '../../playbook/config/stacks.ts';
import type { Call } from '../run/call.ts';
import { endpointOrigin, literalDefault } from './configuration.ts';
import type { LoadedPlaybook, Workspace } from './workspace.ts';

type Caller = Pick<Call, 'flags' | 'catalogues'>;

/** The credentials that need no config.yaml. */
const logins = () => CLOUD_NAMES.map((name) => VOCABULARIES[name].login.type);

export function builtInCredential(name: string): AuthSpec | null {
  const type = logins().find((login) => login === name);
  return type === undefined ? null : { type, credential: null, scopes: [], token: null, tokenEnv: null };
}

/** The auth, endpoint and settings with which a command reads resources that it knows from the log. */
export interface Authority {
  /** `step` is the step that declares the resource, if any. Throws DiagnosticError (UNKNOWN_CREDENTIAL). */
  authOf(stack: string, provider?: string, step?: OwnAuthority): Required<OwnAuthority>;
  /** Only log rows of this target count. */
  readonly target: string;
}

/**
 * Auth: `--credential`, else `stacks.<stack>` in the caller's config, else the playbooks. Endpoint: `--endpoint`, else
 * the log's target, else the playbooks. An endpoint from the log is as untrusted as a playbook's.
 */
export function authorityOf(
  call: Caller,
  workspace: Workspace,
  playbooks: readonly LoadedPlaybook[] = [],
  logTarget: string | null = null,
): Authority {
  const { flags } = call;
  const given = flags.endpoint === null ? null : endpointSpec(flags.endpoint);
  const chosen = flags.credential === null ? null : credentialSpec(flags.credential, workspace, given !== null);
  const recorded = given === null && logTarget !== null && URL.canParse(logTarget) ? endpointSpec(logTarget) : null;
  const withAuth = (part: 'steps' | 'defaults') =>
    playbooks.flatMap(({ playbook, options }) =>
      (playbook[part] ?? [])
        .filter((step) => step.skip === null && step.auth !== null)
        .map((step) => ({ step, stack: step.stack ?? options.stack ?? UNSCOPED })),
    );
  // The last step may have left the playbooks, while the log still has its resource.
  const lenders = withAuth('steps');
  const steps = lenders.length > 0 ? lenders : withAuth('defaults');
  // Drift asks for each resource, so the steps are counted once for each provider and stack.
  const usualOf = once((provider: string | undefined) => {
    const ofProvider = steps.filter((item) => provider === undefined || item.step.provider === provider);
    return once((stack) => {
      const ofStack = ofProvider.filter((item) => item.stack === stack);
      const similar = ofStack.length > 0 ? ofStack : ofProvider;
      const settings = mostCommon(ofStack, 'settings');
      return { auth: mostCommon(similar, 'auth'), endpoint: mostCommon(similar, 'endpoint'), settings };
    });
  });
  return {
    target: logTarget ?? targetOf(call, playbooks),
    authOf: (stack, provider, step) => {
      const usual = usualOf(provider)(stack);
      const callerAuth = chosen ?? stackCredential(workspace, stack, provider, given !== null);
      return {
        auth: callerAuth ?? step?.auth ?? usual.auth,
        endpoint: given ?? recorded ?? step?.endpoint ?? usual.endpoint,
        settings: mergedSettings(workspace, stack, step?.settings ?? usual.settings),
      };
    },
  };
}

/** The authority of a command that has only `--stack`, or the stack of infra.yaml, to go by. */
export function stackAuthority(call: Caller, workspace: Workspace, provider: string): Required<OwnAuthority> {
  return authorityOf(call, workspace).authOf(stackOf(call, workspace), provider);
}

export function stackOf({ flags }: Caller, { config }: Workspace): string {
  return flags.stack ?? config.stack ?? UNSCOPED;
}

export function suitsProvider(auth: AuthSpec | null, provider: string): boolean {
  return cloudOfAuth(auth?.type) === provider;
}

export function signsIn({ auth }: Pick<OwnAuthority, 'auth'>, provider: string): boolean {
  return auth !== null && suitsProvider(auth, provider);
}

/** `stacks.<stack>.credential`, if its type suits the provider. */
function stackCredential(workspace: Workspace, stack: string, provider: string | undefined, forOwnEndpoint: boolean) {
  const name = entryOfStack(workspace.config.stacks, stack)?.credential ?? null;
  const auth = name === null ? null : credentialSpec(name, workspace, forOwnEndpoint);
  return provider === undefined || suitsProvider(auth, provider) ? auth : null;
}

/** The caller's settings override the playbook's, which override those of infra.yaml. */
function mergedSettings({ config }: Workspace, stack: string, declared: Step['settings']): JsonObject | null {
  const parts = [literalDefault(config, 'settings'), declared, entryOfStack(config.stacks, stack)?.settings].filter(
    isJsonObject,
  );
  return parts.length === 0 ? null : Object.assign({}, ...parts);
}

/**
 * The auth for a named credential. Its token variable is passed on only to an endpoint that the caller gave, never to
 * a playbook's.
 */
function credentialSpec(name: string, { config }: Workspace, forOwnEndpoint: boolean): AuthSpec {
  const names = Object.keys(config.credentials);
  const credential = names.includes(name) ? config.credentials[name] : undefined;
  if (credential === undefined) {
    const builtIn = builtInCredential(name);
    if (builtIn !== null) return builtIn;
    const known = names.length === 0 ? 'none is configured' : `there are ${names.join(', ')}`;
    const detail = `The credential ${name} is not in ${config.envListing.file}: ${known}.`;
    throw failure(
      'UNKNOWN_CREDENTIAL',
      detail,
      didYouMean(name, [...names, ...logins()]) ??
        `add it under credentials in that file, such as ${name}: { type: gcp_adc }, or { type: yc_profile } for Yandex`,
    );
  }
  const tokenEnv = forOwnEndpoint ? (credential.token_env ?? null) : null;
  return { type: credential.type, credential: name, scopes: [], token: null, tokenEnv };
}

/** Checks the value of `--endpoint`. Throws DiagnosticError (USAGE). */
function baseUrl(word: string): URL {
  endpointOrigin(word, '--endpoint');
  const url = new URL(word);
  if (url.search === '' && url.hash === '') return url;
  throw failure('USAGE', '--endpoint must be a base URL, without a query or a fragment.');
}

function endpointSpec(word: string): EndpointSpec {
  const { origin, pathname } = baseUrl(word);
  return allServicesAt(`${origin}${pathname.replace(/\/{1,100}$/, '')}`);
}

/** The target that the flags or the playbooks select; by default the real cloud. Throws DiagnosticError (USAGE). */
export function targetOf({ flags, catalogues }: Caller, playbooks: readonly LoadedPlaybook[] = []): string {
  const { emulator, endpoint } = flags;
  const origin = endpoint === null ? null : baseUrl(endpoint).origin;
  if (emulator) return 'emulator';
  if (origin !== null) return origin;
  const targets = playbooks.map((loaded) => targetOfPlaybook(loaded, catalogues));
  const [first = 'cloud', ...others] = new Set(targets);
  if (others.length === 0) return first;
  const detail = `The playbooks use several clouds (${[first, ...others].join(', ')}), but this command checks one at a time.`;
  throw failure('USAGE', detail, 'choose one with --endpoint, or give fewer playbooks');
}

/** It links every step, so it is computed once. It ignores --target, which may name a resource that no playbook declares. */
const targetOfPlaybook = onceWeakly(
  ({ playbook, options }: LoadedPlaybook, catalogues: Caller['catalogues']) =>
    prepare({ catalogues }, playbook, { ...options, targets: [], excludes: [] }, 'plan').target,
);

function mostCommon<Key extends keyof Step>(steps: readonly { readonly step: Step }[], key: Key): Step[Key] | null {
  const groups = Map.groupBy(steps, ({ step }) => JSON.stringify(step[key]));
  const [largest] = [...groups.values()].sort((a, b) => b.length - a.length);
  return largest?.[0]?.step[key] ?? null;
}

/** An auth in playbook form. A named credential overrides the type. */
export function authText(auth: AuthSpec | null): JsonObject {
  const name = auth?.credential ?? null;
  if (auth !== null && cloudOfAuth(auth.type) !== 'google')
    return { type: auth.type, ...(name === null ? {} : { credential: name }) };
  const tokenEnv = auth?.tokenEnv ?? null;
  const scopes = auth?.scopes ?? [];
  return {
    type: tokenEnv === null ? 'gcp_adc' : 'bearer',
    ...(name === null ? {} : { credential: name }),
    ...(tokenEnv === null && scopes.length > 0 ? { scopes: [...scopes] } : {}),
    ...(tokenEnv === null ? {} : { token_env: tokenEnv }),
  };
}

export function endpointText(endpoint: EndpointSpec): JsonObject {
  return Object.fromEntries(Object.entries(endpoint).filter(([, url]) => url !== null));
}

export function credentialWays(provider: string): string {
  const named = '--credential <name> of ~/.config/infra/config.yaml';
  if (!isCloudName(provider)) return named;
  const { type, summary } = VOCABULARIES[provider].login;
  return `--credential ${type} for ${summary}, ${named}`;
}

/** The error of a command that has neither a playbook nor a credential. */
export function noAuth(command: string, provider: string, otherWays: string): Diagnostic {
  const detail = `infra ${command} has no playbook to take an auth from, and there is no ambient fallback.`;
  const hint = `give ${credentialWays(provider)}, ${otherWays}`;
  return diagnostic('AUTH_REQUIRED', detail, { hint, retryable: false });
}

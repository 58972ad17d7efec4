import { type Diagnostic, DiagnosticError, diagnostic } from '../../core/diagnostics.ts';
import { UNSCOPED } from '../../core/facts.ts';
import { didYouMean } from '../../core/nearest.ts';
import { allServicesAt } from '../../core/services.ts';
import type { AuthSpec, EndpointSpec, Step } from '../../core/step.ts';
import { isJsonObject, type JsonObject } from '../../core/value.ts';
import type { OwnAuthority } from '../../ownership/readers.ts';
import { prepare } from '../../plan/prepare.ts';
import { literalValue } from '../../playbook/yaml/shape.ts';
import { child } from '../../playbook/yaml/tree.ts';
import { CATALOGUES } from '../compose/catalogues.ts';
import type { WorkflowFlags } from '../workflow/flags.ts';
import type { Project } from '../workflow/types.ts';
import { endpointOrigin } from './configuration.ts';
import type { Place } from './place.ts';

/** The auth, endpoint and settings with which a verb reads resources that it knows from the log. */
export interface Authority {
  /** `step` is the step that declares the resource, if any. Throws DiagnosticError (UNKNOWN_CREDENTIAL). */
  authOf(stack: string, provider?: string, step?: Own): Required<OwnAuthority>;
  /** Only log rows of this target count. */
  readonly target: string;
}

type Own = Pick<Step, 'auth' | 'endpoint' | 'settings'>;

/**
 * Auth: `--credential`, else `stacks.<stack>` in the caller's config, else the playbooks. Endpoint: `--endpoint`, else
 * the log's target, else the playbooks. An endpoint from the log is as untrusted as a playbook's.
 */
export function authorityOf(
  flags: WorkflowFlags,
  place: Place,
  projects: readonly Project[],
  ofRows: string | null = null,
): Authority {
  const given = flags.endpoint === null ? null : endpointSpec(flags.endpoint);
  if (flags.credential !== null) credentialSpec(flags.credential, place, given !== null);
  const steps = projects.flatMap((project) => provided(project));
  const recorded = given === null && ofRows !== null && URL.canParse(ofRows) ? endpointSpec(ofRows) : null;
  return {
    target: ofRows ?? targetOf(flags, projects),
    authOf: (stack, provider, step) => {
      const mine = steps.filter(({ step }) => provider === undefined || step.provider === provider);
      const own = mine.filter((item) => item.stack === stack);
      const fallback = own.length > 0 ? own : mine;
      const endpoint = given ?? recorded ?? step?.endpoint ?? mostCommon(fallback.map((item) => item.step.endpoint));
      const name = flags.credential ?? place.config.stacks.get(stack)?.credential ?? null;
      const named = name === null ? null : credentialSpec(name, place, given !== null);
      const isOf = flags.credential !== null || named === null || fits(named, provider);
      const auth = named !== null && isOf ? named : (step?.auth ?? mostCommon(fallback.map((item) => item.step.auth)));
      const declared = step?.settings ?? mostCommon(own.map((item) => item.step.settings));
      return { auth, endpoint, settings: settingsOf(place, stack, declared) };
    },
  };
}

/** Whether the credential's type suits the provider. */
function fits({ type }: AuthSpec, provider: string | undefined): boolean {
  return provider === undefined || (type === 'yc_profile') === (provider === 'yandex');
}

/** The caller's settings override the playbook's, which override those of infra.yaml. */
function settingsOf({ config }: Place, stack: string, declared: Step['settings']): JsonObject | null {
  const node = child(config.project?.defaults ?? null, 'settings');
  const base = node === null ? null : literalValue(node);
  const parts = [base, declared, config.stacks.get(stack)?.settings ?? null];
  const said = parts.filter((part): part is JsonObject => part !== null && isJsonObject(part));
  return said.length === 0 ? null : Object.assign({}, ...said);
}

interface ProvidedStep {
  readonly step: Step;
  readonly stack: string;
}

function provided({ playbook, options }: Project): readonly ProvidedStep[] {
  return playbook.steps
    .filter((step) => step.skip === null && step.auth !== null)
    .map((step) => ({ step, stack: step.stack ?? options.stack ?? UNSCOPED }));
}

/**
 * The auth for a named credential. Its token variable is passed on only to an endpoint that the caller gave, never to
 * a playbook's.
 */
export function credentialSpec(name: string, { config }: Place, forOwnEndpoint: boolean): AuthSpec {
  const names = Object.keys(config.credentials);
  const credential = names.includes(name) ? config.credentials[name] : undefined;
  if (credential === undefined) {
    const known = names.length === 0 ? 'none is configured' : `there are ${names.join(', ')}`;
    const detail = `The credential ${name} is not in your config.yaml: ${known}.`;
    throw new DiagnosticError([diagnostic('UNKNOWN_CREDENTIAL', detail, { hint: didYouMean(name, names) })]);
  }
  const tokenEnv = forOwnEndpoint ? (credential.token_env ?? null) : null;
  return { type: credential.type, credential: name, scopes: [], token: null, tokenEnv };
}

/** Turns `--endpoint` into the URL of each service. Throws DiagnosticError (USAGE). */
export function endpointSpec(word: string): EndpointSpec {
  endpointOrigin(word, '--endpoint');
  const { origin, pathname, search, hash } = new URL(word);
  if (search !== '' || hash !== '')
    throw new DiagnosticError([diagnostic('USAGE', '--endpoint must be a base URL, without a query or a fragment.')]);
  const base = `${origin}${pathname.replace(/\/{1,100}$/, '')}`;
  return allServicesAt(base);
}

function targetOf({ emulator, endpoint }: WorkflowFlags, projects: readonly Project[]): string {
  if (emulator) return 'emulator';
  if (endpoint !== null) return endpointOrigin(endpoint, '--endpoint');
  const targets = projects.map(
    // Ignore --target: it may name an owned resource that no playbook declares.
    ({ playbook, options }) =>
      prepare({ catalogues: CATALOGUES }, playbook, { ...options, targets: [], excludes: [] }, 'plan').target,
  );
  const [first = 'cloud', ...others] = new Set(targets);
  if (others.length === 0) return first;
  const detail = `The playbooks use several clouds (${[first, ...others].join(', ')}), but this command checks one at a time.`;
  throw new DiagnosticError([
    diagnostic('USAGE', detail, { hint: 'choose one with --endpoint, or give fewer playbooks' }),
  ]);
}

function mostCommon<T>(values: readonly (T | null)[]): T | null {
  const counts = new Map<string, { readonly value: T | null; count: number }>();
  for (const value of values) {
    const key = JSON.stringify(value);
    const known = counts.get(key) ?? { value, count: 0 };
    known.count += 1;
    counts.set(key, known);
  }
  return [...counts.values()].sort((a, b) => b.count - a.count)[0]?.value ?? null;
}

/** An auth in playbook form. A named credential overrides the type. */
export function authText(auth: AuthSpec | null): JsonObject {
  const name = auth?.credential ?? null;
  if (auth?.type === 'yc_profile') return { type: auth.type, ...(name === null ? {} : { credential: name }) };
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

/** The error of a verb that has neither a playbook nor a credential. */
export function noAuth(command: string, ways: string): Diagnostic {
  const detail = `infra ${command} has no playbook to take an auth from, and there is no ambient fallback.`;
  return diagnostic('AUTH_REQUIRED', detail, { hint: ways, retryable: false });
}

/** The hint for verbs that start from the log. */
export const LOG_AUTH_HINT =
  'give --credential <name> of your own config.yaml, stacks.<stack>.credential there, or the playbook';
/** The hint for verbs that take no playbook. */
export const SCOPE_AUTH_HINT =
  'give --credential <name> of your own config.yaml, or --stack <stack> with stacks.<stack>.credential there';

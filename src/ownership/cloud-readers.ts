import { type Diagnostic, diagnostic } from '../core/diagnostics.ts';
import type { FieldMemory } from '../core/log/facts.ts';
import type { Declaration, Observation, Unreadable } from '../core/steps/action-spec.ts';
import type { Catalogues, OwnershipCatalogue } from '../core/steps/catalogue.ts';
import type { Step } from '../core/steps/step.ts';
import { once } from '../core/values/value.ts';
import type { CloudProvider, ProviderRequest, ReadSession } from '../providers/lifecycle-provider.ts';
import type { Target } from '../providers/read-records.ts';

export type OpenedReader =
  { readonly kind: 'open'; readonly provider: CloudProvider } | { readonly kind: 'unusable'; readonly why: Diagnostic };

/** Opens providers that can read a cloud but not write to it. */
export interface ReaderPool {
  open(request: ProviderRequest): Promise<OpenedReader>;
}

/** The credential, endpoint and settings with which a provider reaches its cloud. */
export type OwnAuthority = Pick<ProviderRequest, 'auth' | 'endpoint' | 'settings'>;

/** The means by which a command that makes no plan, such as `drift` or `orphans`, reads the clouds. */
export interface CloudAccess {
  readonly catalogues: Catalogues<OwnershipCatalogue>;
  readonly readers: ReaderPool;
  /** How to reach the provider's cloud for a resource of `stack`. Pass the resource's `step` if a step declares it. */
  authOf(stack: string, provider: string, step?: Pick<Step, 'auth' | 'endpoint' | 'settings'>): OwnAuthority;
}

/** Returns the same read session for each call with the same provider, so that resources share cached reads. */
export type Sessions = (provider: CloudProvider) => ReadSession;

export function readSessions(): Sessions {
  return once((provider: CloudProvider) => provider.openSession());
}

/**
 * The request that opens the provider for a declared resource. Settings that the resource's URN implies, such as its
 * folder, override the `given` settings.
 */
export function providerRequest(
  catalogues: Catalogues<OwnershipCatalogue>,
  declaration: Declaration,
  given: OwnAuthority,
): ProviderRequest {
  const { provider } = declaration.action;
  const { auth, endpoint, settings = null } = given;
  const scope = catalogues.get(provider)?.labels?.settingsOf(declaration);
  return { provider, auth, endpoint, settings: scope === undefined ? settings : { ...settings, ...scope } };
}

export function openReader(access: CloudAccess, stack: string, declaration: Declaration, step?: Step) {
  const authority = access.authOf(stack, declaration.action.provider, step);
  return access.readers.open(providerRequest(access.catalogues, declaration, authority));
}

export function declaredTarget(declaration: Declaration, resourceId: string | null = null): Target {
  return {
    declaration,
    desired: declaration.desired,
    resourceId,
    pending: new Set(),
    purpose: 'compare',
    plan: null,
    interrupted: null,
  };
}

/** A resource that is ready to be read: display names in `target` are replaced by ids, and `session` is open. */
export type ReadyToRead = { readonly kind: 'ready'; readonly session: ReadSession; readonly target: Target };

export async function resolveTarget(
  opened: OpenedReader,
  target: Target,
  sessionOf: Sessions,
): Promise<ReadyToRead | Unreadable> {
  if (opened.kind === 'unusable') return { kind: 'unreadable', why: opened.why };
  const session = sessionOf(opened.provider);
  const resolved = await session.resolve(target);
  if (resolved.kind === 'failed') return { kind: 'unreadable', why: resolved.why };
  return { kind: 'ready', session, target: { ...target, desired: resolved.desired } };
}

export async function readTarget(opened: OpenedReader, target: Target, sessionOf: Sessions): Promise<Observation> {
  const resolved = await resolveTarget(opened, target, sessionOf);
  return resolved.kind === 'ready' ? await resolved.session.observe(resolved.target) : resolved;
}

export function unknownKind(urn: string): Diagnostic {
  return diagnostic('UNSUPPORTED', 'this version does not know how to read a resource of this kind.', { urn });
}

/**
 * The `Target` with which a provider reads an owned resource, to compare it with its last applied values.
 * `declaration`, `resourceId` and `memory` come from the resource's last fact in the log, and not from a step.
 */
export function recordedTarget(
  declaration: Declaration,
  resourceId: string | null,
  memory?: FieldMemory,
  isClearedByApply = false,
): Target {
  return {
    ...declaredTarget(declaration, resourceId),
    history: { memory, isOurs: true, prunes: false, isClearedByApply },
  };
}

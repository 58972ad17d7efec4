import { type Diagnostic, diagnostic } from '../core/diagnostics.ts';
import type { FieldMemory } from '../core/log/facts.ts';
import type { Catalogues, OwnershipCatalogue } from '../core/steps/catalogue.ts';
import type { ComparedObservation, Declaration } from '../core/steps/resource.ts';
import type { Step } from '../core/steps/step.ts';
import { once } from '../core/values/value.ts';
import type { CloudProvider, ProviderRequest, ReadSession, Target } from '../providers/lifecycle-provider.ts';

export type OpenedReader =
  | { readonly kind: 'open'; readonly provider: CloudProvider }
  | { readonly kind: 'unusable'; readonly why: Diagnostic };

/** Opens providers that have no way to write. */
export interface ReaderPool {
  open(request: ProviderRequest): Promise<OpenedReader>;
}

/** The credential, endpoint and settings to reach a cloud with. */
export type OwnAuthority = Pick<ProviderRequest, 'auth' | 'endpoint' | 'settings'>;

/** Lets a verb read the clouds without planning. */
export interface CloudAccess {
  readonly catalogues: Catalogues<OwnershipCatalogue>;
  readonly readers: ReaderPool;
  /** `step` is the one that declares the resource, if any does. */
  authOf(stack: string, provider: string, step?: Pick<Step, 'auth' | 'endpoint' | 'settings'>): OwnAuthority;
}

/** One session per provider, so that resources share their reads. */
export type Sessions = (provider: CloudProvider) => ReadSession;

export function readSessions(): Sessions {
  return once((provider: CloudProvider) => provider.openSession());
}

/** The scope that the resource's URN names overrides the caller's settings. */
export function providerRequest(
  catalogues: Catalogues<OwnershipCatalogue>,
  declaration: Declaration,
  given: OwnAuthority,
): ProviderRequest {
  const { provider } = declaration.action;
  const { auth, endpoint, settings = null } = given;
  const scope = catalogues.get(provider)?.settingsOf?.(declaration);
  return { provider, auth, endpoint, settings: scope === undefined ? settings : { ...settings, ...scope } };
}

export function openReader(access: CloudAccess, stack: string, declaration: Declaration, step?: Step) {
  const authority = access.authOf(stack, declaration.action.provider, step);
  return access.readers.open(providerRequest(access.catalogues, declaration, authority));
}

export function declaredTarget(declaration: Declaration, resourceId: string | null = null): Target {
  return { declaration, desired: declaration.desired, resourceId, pending: new Set(), forDelete: false };
}

export type Unreadable = Extract<ComparedObservation, { kind: 'unreadable' }>;

/** A target whose display names are replaced by ids, and the session to read it with. */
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

export async function readTarget(
  opened: OpenedReader,
  target: Target,
  sessionOf: Sessions,
): Promise<ComparedObservation> {
  const resolved = await resolveTarget(opened, target, sessionOf);
  return resolved.kind === 'ready' ? await resolved.session.observe(resolved.target) : resolved;
}

export function unknownKind(urn: string): Diagnostic {
  return diagnostic('UNSUPPORTED', 'this version does not know how to read a resource of this kind.', { urn });
}

/** The target for reading a resource as one of its facts describes it. */
export function recordedTarget(declaration: Declaration, resourceId: string | null, memory?: FieldMemory): Target {
  return { ...declaredTarget(declaration, resourceId), history: { memory, isOurs: true, prunes: false } };
}

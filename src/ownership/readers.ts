import type { Diagnostic } from '../core/diagnostics.ts';
import type { Declaration, Observation, ProviderCatalogue } from '../core/resource.ts';
import type { Step } from '../core/step.ts';
import type { JsonObject } from '../core/value.ts';
import type { CloudProvider, ProviderRequest, ReadSession } from '../providers/lifecycle-provider.ts';
import type { AliasQuestion } from './aliases.ts';
import type { Catalogues } from './identity.ts';

export type OpenedReader =
  | { readonly kind: 'open'; readonly provider: CloudProvider }
  | { readonly kind: 'unusable'; readonly why: Diagnostic };

/** Opens providers that have no way to write. */
export interface ReaderPool {
  open(request: ProviderRequest): Promise<OpenedReader>;
}

/** Whose authority is used, where, and with which settings. */
export type OwnAuthority = Pick<ProviderRequest, 'auth' | 'endpoint' | 'settings'>;

/** How a verb that does not plan reaches the clouds. */
export interface Looking {
  readonly readers: ReaderPool;
  /** The credential, endpoint and settings for a stack's resources; `step` is the one that declares the resource. */
  authOf(stack: string, provider: string, step?: Pick<Step, 'auth' | 'endpoint' | 'settings'>): OwnAuthority;
}

/** One session per provider, so that resources share their reads. */
export function readSessions(): (provider: CloudProvider) => ReadSession {
  const sessions = new Map<CloudProvider, ReadSession>();
  return (provider) => {
    const session = sessions.get(provider) ?? provider.openSession();
    sessions.set(provider, session);
    return session;
  };
}

/** The caller's settings, overridden by the scope that the resource's URN names. */
export function settingsFor(
  catalogue: ProviderCatalogue | null | undefined,
  declaration: Declaration | null,
  settings: JsonObject | null | undefined,
): JsonObject | null {
  const own = declaration === null ? undefined : catalogue?.settingsOf?.(declaration);
  return own === undefined ? (settings ?? null) : { ...settings, ...own };
}

export function openReader(
  looking: Looking & { readonly catalogues: Catalogues },
  stack: string,
  declaration: Declaration,
): Promise<OpenedReader> {
  const { provider } = declaration.action;
  const { auth, endpoint, settings } = looking.authOf(stack, provider);
  return looking.readers.open({
    provider,
    auth,
    endpoint,
    settings: settingsFor(looking.catalogues.get(provider), declaration, settings),
  });
}

/** Reads a resource whose declaration refers to no other step. */
export async function readDeclared(
  opened: OpenedReader,
  declaration: Declaration,
  resourceId: string | null = null,
  sessionOf = readSessions(),
): Promise<Observation> {
  if (opened.kind === 'unusable') return { kind: 'unreadable', why: opened.why };
  const session = sessionOf(opened.provider);
  const target = {
    declaration,
    desired: declaration.desired,
    resourceId,
    pending: new Set<string>(),
    forDelete: false,
  };
  const resolved = await session.resolve(target);
  if (resolved.kind === 'failed') return { kind: 'unreadable', why: resolved.why };
  return await session.observe({ ...target, desired: resolved.desired });
}

/** Asks about a URN's aliases with the stack's credential. */
export function aliasQuestion(
  looking: Looking & { readonly catalogues: Catalogues },
  stack: string,
  urn: string,
): AliasQuestion {
  return { urn, read: async (container) => readDeclared(await openReader(looking, stack, container), container) };
}

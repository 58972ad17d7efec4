import { diagnostic } from '../../core/diagnostics.ts';
import type { Declaration, InputProblem } from '../../core/steps/action-spec.ts';
import type {
  InventoryProvider,
  OpenedProvider,
  ProviderPool,
  ProviderRequest,
} from '../../providers/lifecycle-provider.ts';
import type { Flags } from '../flags.ts';
import type { Call } from '../run/call.ts';
import type { LoadedPlaybook, Workspace } from '../workspace/workspace.ts';

export type Unusable = Extract<OpenedProvider, { kind: 'unusable' }>;
export type OpenedInventory = { readonly kind: 'open'; readonly provider: InventoryProvider } | Unusable;

/** Opens the providers of one cloud. Their code loads at the first use. */
export interface Cloud extends ProviderPool {
  /** Opens a read-only provider on a scope. */
  openOn(scopeId: string, request: ProviderRequest): Promise<OpenedInventory>;
  /** Checks what a step needs on this machine: the files that it sends, or an emulator that serves it. */
  checkLocally?(declaration: Declaration): Promise<readonly InputProblem[]>;
}

export interface CloudContext {
  readonly call: Call;
  readonly workspace: Workspace;
  /** The first one seeds an emulator. Without any, it has only the state of earlier runs. */
  readonly playbooks: readonly LoadedPlaybook[];
  /** An emulator saves its state only if this is set. */
  readonly mayWrite: boolean;
  /** The providers refuse every write. */
  readonly readOnly: boolean;
  readonly signal: AbortSignal;
  /** Awaited before every write. Throws DiagnosticError to keep it from being sent. */
  readonly fence?: (() => Promise<void>) | undefined;
}

/** A stored plan and `--untrusted` override the flags. */
export function modeOf({ call, playbooks }: CloudContext): Pick<Flags, 'offline' | 'emulator'> {
  return playbooks[0]?.options ?? call.flags;
}

export const OFFLINE: Unusable = { kind: 'unusable', why: diagnostic('UNDECIDED', 'offline: nothing was read.') };

/** Calls `open` once for each key. Keys are compared as JSON. */
export function openOnce<T>(opened: Map<string, T>, key: unknown, open: () => T): T {
  const text = JSON.stringify(key);
  const found = opened.get(text) ?? open();
  opened.set(text, found);
  return found;
}

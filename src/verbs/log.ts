import { FORMAT_VERSION } from '../core/documents/enums.ts';
import type { OwnedEntry, OwnedReport } from '../core/documents/reports.ts';
import { claimsOn, forStack, type Owned } from '../core/log/fold.ts';
import type { Catalogues } from '../core/steps/catalogue.ts';
import type { LogState } from '../eventlog/event-log.ts';
import { Ownership } from '../ownership/identity/resource-index.ts';
import { byUrn } from '../ownership/orphans.ts';
import { reportEntry, stackNotice } from './watching/owned-report-parts.ts';

export interface OwnedRequest {
  readonly catalogues: Catalogues;
  /** The log, folded up to `at`. */
  readonly state: LogState;
  readonly target: string;
  /** Null: every stack. */
  readonly stack: string | null;
  /** Null: now. */
  readonly at: Date | null;
}

/** `infra log owned`: the owned resources, by URN. */
export function listOwned(request: OwnedRequest): OwnedReport {
  const { state, target, stack, at } = request;
  const model = stack === null ? state.model : forStack(state.model, stack);
  const ownership = new Ownership(request.catalogues, state.model);
  const items = [...model.owned.values()].sort(byUrn);
  return {
    format_version: FORMAT_VERSION,
    command: 'log owned',
    target,
    stack,
    at: at === null ? null : at.toISOString(),
    owned: items.map((item) => ownedEntry(ownership, state, item)),
    tombstoned: model.tombstones.size,
    diagnostics: [...state.diagnostics, ...stackNotice(state.model, stack)],
  };
}

export function ownedEntry(ownership: Ownership, state: LogState, claim: Owned): OwnedEntry {
  const { provider, resourceId, step, urn } = claim;
  const stacks = claimsOn(state.model.owned.get(urn)).map(({ stack }) => stack);
  return { ...reportEntry(ownership, state, claim), provider, resource_id: resourceId, step, stacks: stacks.sort() };
}

import * as z from 'zod/mini';
import type { Diagnostic } from '../../core/diagnostics.ts';
import type { ProviderFact } from '../../core/log/facts.ts';
import type { Owned } from '../../core/log/fold.ts';
import type { StackRow } from '../../core/log/stack-rows.ts';
import type { LogState, OpenIntent } from '../../eventlog/event-log.ts';
import type { InspectableLog } from '../../eventlog/history.ts';
import { standInLog } from '../../eventlog/stand-in-logs.ts';
import { RECORDED_DIAGNOSTIC } from '../../providers/record-replay.ts';
import { withReplayedDiagnostics } from './diagnostics.ts';

/** The log's folded state, as JSON. It has neither the rows nor their actors. */
export interface LogSnapshot {
  readonly owned: readonly Owned[];
  readonly tombstones: readonly (readonly [urn: string, fact: ProviderFact])[];
  /** Newest last. */
  readonly protection: readonly (readonly [urn: string, isProtected: boolean | null])[];
  readonly open_intents: readonly OpenIntent[];
  /** Missing if the log has none. */
  readonly stack_rows?: readonly StackRow[] | undefined;
  readonly targets: readonly string[];
  readonly diagnostics: readonly Diagnostic[];
}

const text = z.string();
const STACK_ROW = z.union([
  z.object({ type: z.literal('stack.leftovers'), stack: text, playbook: text, urns: z.array(text) }),
  z.object({ type: z.enum(['stack.outputs', 'stack.needs']), stack: text, outputs: z.record(text, z.unknown()) }),
]);
export const LOG_SNAPSHOT = z.object({
  owned: z.array(z.object({ urn: text, stack: text, provider: text, resourceType: text })),
  tombstones: z.array(z.tuple([text, z.object({ urn: text })])),
  protection: z.array(z.tuple([text, z.nullable(z.boolean())])),
  open_intents: z.array(z.object({ intent: z.object({ urn: text, address: text }) })),
  stack_rows: z.optional(z.array(STACK_ROW)),
  targets: z.array(text),
  diagnostics: z.array(RECORDED_DIAGNOSTIC),
});

export function snapshotOf({ model, openIntents, stackRows, targets, diagnostics }: LogState): LogSnapshot {
  const { owned, tombstones } = model;
  const protection = [...model.protection].map(([urn, value]) => [urn, value ?? null] as const);
  const resources = { owned: [...owned.values()], tombstones: [...tombstones], protection };
  return {
    ...resources,
    open_intents: openIntents,
    ...(stackRows.length > 0 && { stack_rows: stackRows }),
    targets,
    diagnostics,
  };
}

/** A log that returns the snapshot for any target, and takes no rows. */
export function snapshotLog(url: string, snapshot: LogSnapshot): InspectableLog {
  const owned = new Map(snapshot.owned.map((one) => [one.urn, one]));
  const protection = new Map(snapshot.protection.map(([urn, value]) => [urn, value ?? undefined]));
  const read = async (): Promise<LogState> => ({
    model: { owned, tombstones: new Map(snapshot.tombstones), protection },
    openIntents: snapshot.open_intents,
    stackRows: snapshot.stack_rows ?? [],
    targets: snapshot.targets,
    diagnostics: withReplayedDiagnostics(snapshot.diagnostics),
    factsOf: async () => [],
    head: null,
  });
  return standInLog(url, 'The log of a recording', read);
}

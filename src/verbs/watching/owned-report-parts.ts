// The parts that the reports on owned resources share: `drift`, `orphans` and `log owned`.

import { advice, type Hint, infra } from '../../core/command-hints.ts';
import { type Diagnostic, diagnostic, throwErrors } from '../../core/diagnostics.ts';
import type { OrphanEntry } from '../../core/documents/reports.ts';
import { type Gap, gapsOf, NO_LOG, namedGap } from '../../core/documents/unchecked-reasons.ts';
import { type Owned, type OwnershipModel, stacksOf } from '../../core/log/fold.ts';
import type { KnownFindings } from '../../core/news/finding-lifecycle.ts';
import { hideSourceValues } from '../../core/secrets/logged-sources.ts';
import type { Catalogues } from '../../core/steps/catalogue.ts';
import type { LogState } from '../../eventlog/event-log.ts';
import type { CloudAccess } from '../../ownership/cloud-readers.ts';
import type { Ownership } from '../../ownership/identity/resource-index.ts';
import type { Selection } from '../../ownership/identity/target-selection.ts';
import { isProtected, protectionOf } from '../../ownership/protection/protection.ts';
import type { EnginePorts, VerbOptions } from '../../plan/engine-ports.ts';
import type { Ignores } from '../../plan/ignore-entries.ts';

/** A request for a report on the resources that a log or Terraform's states claim. */
export interface ClaimsRequest extends CloudAccess, Selection, Pick<EnginePorts, 'prices'> {
  readonly catalogues: Catalogues;
  readonly state: Pick<LogState, 'model' | 'marks'>;
  readonly target: string;
  /** The findings of an earlier report. This one then has the evidence for how each has ended. */
  readonly known?: KnownFindings | undefined;
  /** For `--who` without a log's times: only later changes count. Milliseconds since the epoch. */
  readonly historySince?: number;
  /** In a report on several stacks: collects the selecting words that any stack knows. The caller refuses the rest. */
  readonly knownWords?: Set<string> | undefined;
}

/** The part of a request that `drift` and `orphans` share, if they read a log. */
export interface ReportRequest extends ClaimsRequest {
  readonly state: LogState;
  readonly options: VerbOptions;
}

/** The options of every run of `drift` and `orphans`, with or without playbooks and states. */
export interface WatchOptions extends Ignores, Pick<ClaimsRequest, 'prices' | 'targets' | 'known'> {
  /** The number of entries under `ignore`, if infra.yaml has that key. */
  readonly ignoreLength: number | undefined;
  readonly strict?: boolean;
  /** `--all`. */
  readonly isOfAllStacks: boolean;
  /** `--grants`, with the members of `--leave-out`. */
  readonly grantSearch: { readonly leaveOut: readonly string[] | null } | null;
  /** `--who`, with the listener for its wait. */
  readonly authorSearch: { onWaiting(change: number): void } | null;
  /** Adds the caller's flags to the commands in the hints. */
  completeHints(diagnostics: readonly Diagnostic[]): readonly Diagnostic[];
}

/** An owned resource as `log owned` and `orphans` show it. */
export function reportEntry(ownership: Ownership, { marks }: LogState, item: Owned, needsConsent = false): OrphanEntry {
  const since = marks?.get(item.urn)?.ownedSince ?? null;
  return {
    urn: item.urn,
    stack: item.stack,
    resource_type: item.resourceType,
    last_desired: hideSourceValues(item.lastDesired),
    last_execution_id: item.lastExecutionId,
    since: since === null ? null : new Date(since).toISOString(),
    protected: isProtected(protectionOf(ownership, item, { needsConsent })),
  };
}

/** Warns when `--stack` names a stack that the log has never seen, and lists those that own something. */
export function stackNotice(model: OwnershipModel, stack: string | null): readonly Diagnostic[] {
  const stacks = stacksOf(model);
  const wasKnown = [...model.tombstones.values()].some((fact) => fact.stack === stack);
  if (stack === null || stacks.length === 0 || wasKnown || stacks.includes(stack)) return [];
  const detail = `nothing in the log is owned by stack ${JSON.stringify(stack)}. These stacks own something: ${stacks.join(', ')}.`;
  return [diagnostic('UNKNOWN_STACK', detail)];
}

/** The part of the log that a report could not go by. */
export function logGaps({ model, targets, diagnostics }: LogState): readonly Gap[] {
  const isEmpty = targets.length + model.owned.size + model.tombstones.size === 0;
  return [
    ...(isEmpty ? [NO_LOG] : []),
    ...gapsOf({ unread_log: Number(diagnostics.some(({ unread }) => unread?.hidesFacts)) }),
  ];
}

/** The identity pool through which a pipeline of `init --ci` signs in. */
const PIPELINE_POOL = /\/workloadIdentityPools\/infra-\d+$/;

/**
 * For `--all`: the lasting stacks that own something in the log, less those that the run has `checked`. A pipeline's
 * bootstrap is left out of infra.yaml on purpose.
 */
export function unlistedStacks(
  model: OwnershipModel,
  checked: readonly string[],
  isEphemeral = model.isEphemeral,
): readonly Gap[] {
  const bootstraps = [...model.owned.values()].filter(({ urn }) => PIPELINE_POOL.test(urn)).map(({ stack }) => stack);
  const known = [...checked, ...bootstraps];
  const unlisted = stacksOf(model).filter((stack) => !known.includes(stack) && isEphemeral?.(stack) !== true);
  return namedGap('unlisted_stacks', unlisted);
}

/**
 * Throws DiagnosticError if `--target` or `--exclude` names nothing: an empty report would read as "all is well". With
 * several stacks, it only collects the `knownWords`.
 */
export function refuseUnknown(
  { targets, excludes, knownWords }: Selection & Pick<ReportRequest, 'knownWords'>,
  isKnown: (word: string) => boolean,
  hint: Hint = advice`${infra('log owned')} lists what is owned`,
): void {
  if (knownWords !== undefined) {
    for (const word of [...targets, ...excludes].filter(isKnown)) knownWords.add(word);
    return;
  }
  const unknown = (word: string) =>
    diagnostic('UNKNOWN_STEP', `no resource has the URN, address or step name ${JSON.stringify(word)}.`, { hint });
  throwErrors([...targets, ...excludes].filter((word) => !isKnown(word)).map(unknown));
}

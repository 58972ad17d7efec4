import type { Severity } from '../../core/codes/entry.ts';
import type { Diagnostic } from '../../core/diagnostics.ts';
import type { Coverage, Difference, StreamEvent } from '../../core/documents/events.ts';
import type { Outcome } from '../../core/documents/plan.ts';
import type { DriftEntry } from '../../core/documents/reports.ts';
import { diagnosticDocument, differenceDocument } from './diagnostic.ts';
import { appliedStepDocument, deferredKeys, notChecked, outputChangeKeys, planSummary, stepDocument } from './plan.ts';
import { priceKeys } from './prices.ts';
import { jsonLine } from './render.ts';
import { grantDocument, leftOutKeys, orphanDocument, searchedKeys, unmanagedDocument } from './reports.ts';

type Level = 'info' | 'warn' | 'error';

export function ndjsonLine(event: StreamEvent, isoTime: string): string {
  return jsonLine(eventDocument(event, isoTime));
}

/** `type`, `@timestamp` and `@level` come first, then the event's own fields. */
export function eventDocument(event: StreamEvent, isoTime: string): object {
  return { type: event.type, '@timestamp': isoTime, '@level': levelOf(event), ...payload(event) };
}

/** The first reason carries the differences from the reviewed plan. */
export function failureEvents(
  reasons: readonly Diagnostic[],
  differences: readonly Difference[] | null,
): readonly StreamEvent[] {
  const extra = differences !== null && differences.length > 0 ? { differences } : {};
  return reasons.map((diagnostic, index) => ({ type: 'diagnostic', diagnostic, ...(index === 0 && extra) }));
}

const SEVERITIES: Readonly<Record<Severity, Level>> = { error: 'error', warning: 'warn', note: 'info' };
const OUTCOME_LEVELS: Partial<Readonly<Record<Outcome, Level>>> = {
  failed: 'error',
  refused: 'error',
  uncertain: 'error',
  blocked: 'warn',
  pending: 'warn',
  rolled_back: 'warn',
};

function levelOf(event: StreamEvent): Level {
  if (event.type === 'diagnostic') return SEVERITIES[event.diagnostic.severity];
  return event.type === 'step_outcome' ? (OUTCOME_LEVELS[event.step.outcome] ?? 'info') : 'info';
}

function gapKeys({ gaps }: Coverage): object {
  return gaps === undefined ? {} : notChecked(gaps);
}

/**
 * The members that a `drift_result` prints. Most are in no report's JSON, but releases have printed them here, and
 * scripts may read them.
 */
// biome-ignore format: a table
const RELEASED = {
  entry: [
    'urn', 'stack', 'drift', 'fields', 'diff', 'desired', 'actual', 'why', 'ignored', 'ignored_fields', 'purge_time',
    'leaves', 'dropped', 'spellings', 'unmanaged_fields', 'last_execution_id', 'price', 'terraform', 'changed_by',
    'known', 'dangers', 'source', 'step', 'isEnforced', 'hasStaleResult', 'hasUnlistedChange', 'irreversible',
    'deployedBy', 'deployedPaths', 'knownPaths', 'endedPaths', 'written', 'live', 'policies', 'remedies',
  ],
  leaf: ['field', 'path', 'desired', 'actual', 'changeable', 'unsetPath', 'appliedPath', 'elements'],
  unmanaged: [
    'path', 'before', 'actual', 'danger', 'verdict', 'added_keys', 'wasSet', 'isNoChange', 'isOfPresence',
    'mayBeInCopy', 'why', 'whyParts', 'newKeys', 'of',
  ],
  danger: ['kind', 'path', 'text', 'subject', 'gist', 'furtherPaths', 'isRelative', 'isInDiff', 'stacks'],
} as const;

function driftResult(entry: DriftEntry): object {
  const only = <Holder extends object>(holder: Holder, keys: readonly (keyof Holder)[]) =>
    Object.fromEntries(Object.entries(holder).filter(([key]) => keys.some((one) => one === key)));
  return {
    ...only(entry, RELEASED.entry),
    leaves: entry.leaves?.map((leaf) => only(leaf, RELEASED.leaf)),
    unmanaged_fields: entry.unmanaged_fields.map((field) => only(field, RELEASED.unmanaged)),
    dangers: entry.dangers?.map((danger) => only(danger, RELEASED.danger)),
    ...priceKeys(entry),
  };
}

function payload(event: StreamEvent): object {
  switch (event.type) {
    case 'step_planned':
      return { step: stepDocument(event.step) };
    case 'step_start':
      return { address: event.address, action: event.action, change: event.change, urn: event.urn };
    case 'step_outcome':
      return { step: appliedStepDocument(event.step) };
    case 'plan_summary':
      return {
        summary: planSummary(event),
        digest: event.digest,
        undeclared: event.undeclared,
        ...gapKeys(event),
        ...outputChangeKeys(event),
        ...deferredKeys(event),
      };
    case 'summary':
      return {
        summary: event.summary,
        ...('execution_id' in event
          ? { execution_id: event.execution_id, ...outputChangeKeys(event), ...deferredKeys(event) }
          : { ...(event.searched && searchedKeys(event.searched)), ...(event.leftOut && leftOutKeys(event.leftOut)) }),
        ...gapKeys(event),
      };
    case 'drift_result':
      return { resource: driftResult(event.resource) };
    case 'orphan_result':
      return { orphan: orphanDocument(event.orphan) };
    case 'grant_result':
      return { grant: grantDocument(event.grant) };
    case 'unmanaged_result':
      return { resource: unmanagedDocument(event.resource) };
    case 'diagnostic':
      return {
        diagnostic: diagnosticDocument(event.diagnostic),
        ...(event.differences === undefined ? {} : { differences: event.differences.map(differenceDocument) }),
      };
    default: {
      const { type: _type, ...rest } = event;
      return rest;
    }
  }
}

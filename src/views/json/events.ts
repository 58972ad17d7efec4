import type { Severity } from '../../core/codes/entry.ts';
import type { Diagnostic } from '../../core/diagnostics.ts';
import type { Coverage, Difference, StreamEvent } from '../../core/documents/events.ts';
import type { Outcome } from '../../core/documents/plan.ts';
import { diagnosticDocument, differenceDocument } from './diagnostic.ts';
import { appliedStepDocument, deferredKeys, notChecked, outputChangeKeys, planSummary, stepDocument } from './plan.ts';
import { jsonLine } from './render.ts';
import {
  driftEntryDocument,
  grantDocument,
  leftOutKeys,
  orphanDocument,
  searchedKeys,
  unmanagedDocument,
} from './reports.ts';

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
      return { resource: driftEntryDocument(event.resource) };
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

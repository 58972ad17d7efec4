import type { Diagnostic } from '../../../core/diagnostics.ts';
import type { HistoryEntry } from '../../../core/documents/reports.ts';
import type { ProviderFact } from '../../../core/log/facts.ts';
import { textsHiddenLater } from '../../../core/secrets/logged-secrets.ts';
import { isWithin } from '../../../core/steps/address.ts';
import { type ExactJson, isJsonObject, type Json } from '../../../core/values/value.ts';
import { type HasHistory, type HistoryRow, newestRows, startWindow, type Warn } from '../../../eventlog/history.ts';
import type { Flags } from '../../flags.ts';
import type { Call } from '../../run/call.ts';
import { hidingVariables, type ListedEnv } from '../../run/secret-variables.ts';
import { withLogs } from '../../wiring/logs.ts';
import { openWorkspace } from '../../workspace/workspace.ts';

interface History {
  readonly entries: readonly HistoryEntry[];
  readonly diagnostics: readonly Diagnostic[];
}

/** `infra log show`: the rows of all targets, in stored order. */
export async function logShow(call: Call): Promise<History> {
  const { flags, listener } = call;
  const { limit } = flags;
  const workspace = await openWorkspace(call);
  const diagnostics: Diagnostic[] = [];
  const warn: Warn = (item) => diagnostics.push(item);
  const rows = await withLogs(call, workspace, ({ log, parts }) => {
    const isFiltered = flags.stack !== null || flags.targets.length > 0;
    return limit === null || isFiltered ? filtered(log, flags, warn) : newestRows(parts, limit, warn);
  });
  const entries: readonly HistoryEntry[] = historyEntries(call, rows, workspace.config);
  for (const [index, { item }] of entries.entries()) {
    const target = rows[index]?.entry.target;
    if (item.kind === 'fact') listener.stream({ type: 'fact', provider_fact: item.fact, ...(target && { target }) });
  }
  return { entries, diagnostics };
}

async function filtered(log: HasHistory, { stack, targets, limit }: Flags, warn: Warn): Promise<readonly HistoryRow[]> {
  const isWanted = rowFilter(stack, targets);
  const window = startWindow(limit);
  const areUrns = targets.length > 0 && targets.every((target) => URN.test(target));
  await log.history(
    (row) => {
      if (isWanted(row)) window.add(row);
    },
    (urn, of) => (stack === null || of === stack) && (!areUrns || targets.includes(urn)),
    warn,
  );
  return window.rows();
}

/** Tells a URN from a step's address. */
const URN = /^[a-z]+:[a-z]+:/;

/** An outcome matches if its intent did. */
function rowFilter(stack: string | null, targets: readonly string[]): (row: HistoryRow) => boolean {
  if (stack === null && targets.length === 0) return () => true;
  const intents = new Set<number>();
  const fits = (subject: { readonly stack: string; readonly urn: string; readonly address: string | null }) =>
    (stack === null || subject.stack === stack) &&
    (targets.length === 0 || targets.some((target) => isNamed(subject, target)));
  return ({ entry: { item, sequence } }) => {
    switch (item.kind) {
      case 'fact':
        return fits({ ...item.fact, address: item.fact.step ?? null });
      case 'intent':
        if (!fits(item.intent)) return false;
        if (sequence !== null) intents.add(sequence);
        return true;
      case 'outcome':
        return intents.has(item.outcome.intent_sequence);
      case 'stack':
        return targets.length === 0 && item.row.stack === stack;
      case 'nothing':
        return false;
    }
  };
}

function isNamed({ urn, address }: { readonly urn: string; readonly address: string | null }, target: string): boolean {
  return urn === target || isWithin(address, target);
}

export function historyEntries(
  { listener }: Call,
  rows: readonly HistoryRow[],
  env: ListedEnv,
): readonly HistoryEntry[] {
  const newestFirst = rows.map(({ entry }) => entry.item).reverse();
  for (const item of newestFirst) {
    if (item.kind === 'fact') listener.names?.addFact(item.fact);
    if (item.kind === 'intent') listener.names?.addFact({ ...item.intent.provider_fact, step: item.intent.address });
  }
  const facts = newestFirst.flatMap((item) =>
    item.kind === 'intent' ? item.intent.provider_fact : item.kind === 'fact' ? item.fact : [],
  );
  const stackRows = newestFirst.flatMap((item) => (item.kind === 'stack' ? item.row : []));
  const hide = hidingVariables(env, textsHiddenLater(facts, stackRows));
  return rows.map(({ json, actor, executionId, commit, entry: { item, sequence, recordedAt } }) => {
    const shown = item.kind === 'fact' ? { ...item, fact: withHiddenValues(item.fact, hide) } : item;
    const run = commit && executionId !== null && { commit: { execution_id: executionId, ...commit } };
    return { sequence, recordedAt, actor, ...run, item: shownItem(shown, json), json: hide(json as Json) };
  });
}

function withHiddenValues(fact: ProviderFact, hide: (value: Json) => Json): ProviderFact {
  const unsent = fact.memory?.unsent?.map((edit) => ({ ...edit, former: hide(edit.former) }));
  return { ...fact, desired: hide(fact.desired), ...(unsent && { memory: { ...fact.memory, unsent } }) };
}

function shownItem(item: HistoryRow['entry']['item'], json: ExactJson): HistoryEntry['item'] {
  switch (item.kind) {
    case 'fact':
      return item;
    case 'intent': {
      const { urn, address, operation } = item.intent;
      return { kind: 'intent', urn, address, operation };
    }
    case 'outcome': {
      const { intent_sequence, status, code, operation_name } = item.outcome;
      return { kind: 'outcome', intentSequence: intent_sequence, status, code, operationName: operation_name };
    }
    case 'stack': {
      const { row } = item;
      if (row.type === 'stack.leftovers')
        return { kind: 'leftovers', stack: row.stack, playbook: row.playbook, count: row.urns.length };
      const needed = row.type === 'stack.needs' ? row.needed : null;
      return { kind: 'outputs', stack: row.stack, needed, names: Object.keys(row.outputs) };
    }
    case 'nothing':
      return { kind: 'other', type: typeOf(json) };
  }
}

function typeOf(json: ExactJson): string {
  const type = textMember(json, 'type') ?? textMember(json, 'event_type') ?? 'row';
  return type === 'log.lease' ? `${type} ${textMember(json, 'action')} ${textMember(json, 'id')}` : type;
}

function textMember(json: unknown, key: string): string | null {
  return isJsonObject(json) && typeof json[key] === 'string' ? json[key] : null;
}

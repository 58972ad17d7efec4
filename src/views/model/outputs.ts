import { shortList } from '../../core/diagnostics.ts';
import type { OutputChange, Plan } from '../../core/documents/plan.ts';
import { stackPrefix } from '../../core/steps/address.ts';
import { rewording } from '../../core/values/readable-unknowns.ts';
import { hideSensitive, hidingOf } from '../../core/values/terraform-outputs.ts';
import { type Json, type JsonObject, jsonEquals, omit, scalarText } from '../../core/values/value.ts';
import { count, escapeText } from '../text.ts';
import { type Detail, type Entry, type EntrySection, entry, list, wantsEverything } from './view.ts';

export const OUTPUTS = 'Outputs';

function rowsOf(outputs: JsonObject, shown = (value: Json) => value) {
  return Object.entries(outputs).map(
    ([name, value]) => [escapeText(name), escapeText(scalarText(shown(value)))] as const,
  );
}

type WithOutputs = Pick<Plan, 'outputs' | 'output_changes' | 'unchanged_outputs' | 'unknown_outputs'>;

export function withReadableOutputs(plan: WithOutputs, detail: Detail, hasEnded = false): WithOutputs {
  const reword = plan.unknown_outputs && rewording(plan.unknown_outputs, wantsEverything(detail), hasEnded);
  if (!reword) return plan;
  const { outputs, output_changes } = plan;
  // A replaced resource gets its name again, and a change needs two sides that differ.
  const changed = (output: OutputChange) => (jsonEquals(reword(output.after), output.before) ? output : reword(output));
  return {
    ...plan,
    ...(outputs && reword({ outputs })),
    ...(output_changes && { output_changes: output_changes.map(changed) }),
  };
}

/** Below the steps of a plan or an apply. The published outputs that change have their own sections. */
export function outputsSection(plan: Pick<Plan, 'outputs' | 'output_changes' | 'unchanged_outputs'>): EntrySection {
  const { outputs = {}, output_changes = [], unchanged_outputs = [] } = plan;
  const published = output_changes.map(({ stack, name }) => stackPrefix(stack) + name);
  const unchanged = new Set(unchanged_outputs.map(escapeText));
  const rows = rowsOf(omit(outputs, published), hideSensitive);
  const entries = rows.map(([name, text]) => entry(name, { text, isRepeat: unchanged.has(name) }));
  return list(OUTPUTS, 'info', entries);
}

export function outputsTable(outputs: JsonObject): EntrySection {
  const entries = rowsOf(outputs).map(([name, text]) => entry(name, { details: [text] }));
  return { layout: 'table', title: OUTPUTS, columns: ['name', 'value'], entries };
}

type Publishing = Pick<Plan, 'output_changes'>;

/** One section for each stack whose published outputs change. It names the stacks that need them. */
export function outputChangeSections({ output_changes = [] }: Publishing): readonly EntrySection[] {
  return [...Map.groupBy(output_changes, ({ stack }) => stack)].map(([stack, changes]) => {
    const users = changes[0]?.needed_by ?? [];
    const title = `Published outputs of stack ${stack}${users.length === 0 ? '' : `, needed by ${users.join(', ')}`}`;
    return list(escapeText(title), 'change', changes.map(changeEntry));
  });
}

/** Fewer outputs are as quickly read as their count. */
const FEWEST_COUNTED = 5;

/** The sections of outputs, which a short report only counts, because its reader looks for something else. */
export function countedOutputs(sections: readonly EntrySection[], { output_changes = [] }: Publishing) {
  const total = sections.flatMap(({ entries }) => entries).filter(({ isRepeat }) => !isRepeat).length;
  if (total < FEWEST_COUNTED) return sections;
  const kept = output_changes.filter(({ outcome }) => outcome === 'kept');
  const names = escapeText(shortList(kept.map(({ stack, name }) => stackPrefix(stack) + name)));
  const brief = [
    `Outputs (${total}): -v lists them.`,
    ...(kept.length === 0 ? [] : [`Not published, because their steps did not succeed: ${names}`]),
  ];
  return sections.map((section) => ({ ...section, brief }));
}

const INKS = { publish: 'add', update: 'change', withdraw: 'remove' } as const;
const DONE = { publish: 'published', update: 'changed', withdraw: 'withdrawn' } as const;
const PLANNED = { publish: 'publish', update: 'change', withdraw: 'withdraw' } as const;

function changeEntry(output: OutputChange): Entry {
  const { name, change, outcome } = output;
  const text = outcome === 'kept' ? 'not published, because its steps did not succeed' : changeText(output);
  const status = outcome === 'kept' ? 'skipped' : 'changes';
  return entry(escapeText(name), { text: escapeText(text), ink: INKS[change], status, rule: `${change}-output` });
}

function changeText({ change, before, after, secret, outcome }: OutputChange): string {
  if (secret && change === 'publish') return 'a secret, so only its name is recorded';
  const verb = (outcome === undefined ? PLANNED : DONE)[change];
  if (secret && change === 'update' && before === null) return `${verb} to a secret, which is not published`;
  const shown = hidingOf([before, after]);
  const [old, now] = [
    scalarText(shown(before)),
    secret ? 'a secret, which is not published' : scalarText(shown(after)),
  ];
  if (change === 'withdraw') return secret ? verb : `${verb} ${old}`;
  return change === 'publish' ? `${verb} ${now}` : `${verb} ${old} -> ${now}`;
}

/** For a summary: `2 outputs to publish`, or after an apply `2 outputs published`. */
export function outputCounts({ output_changes = [] }: Publishing): readonly string[] {
  const wordsOf = ({ change, outcome }: OutputChange) => {
    if (outcome === undefined) return `to ${PLANNED[change]}`;
    return outcome === 'kept' ? 'not published' : DONE[change];
  };
  return [...Map.groupBy(output_changes, wordsOf)].map(([words, { length }]) => `${count(length, 'output')} ${words}`);
}

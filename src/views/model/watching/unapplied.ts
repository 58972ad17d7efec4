// The part of a nightly drift report that `--unapplied` adds.
import { shortList } from '../../../core/diagnostics.ts';
import type { RecordKind } from '../../../core/documents/plan.ts';
import type { DriftReport } from '../../../core/documents/reports.ts';
import type { UnappliedChange } from '../../../core/documents/unapplied.ts';
import { UNSCOPED } from '../../../core/log/facts.ts';
import { accessText } from '../../../core/steps/member-access.ts';
import { escapeText, nonZero } from '../../text.ts';
import { diffDetails } from '../diff.ts';
import type { NextStep } from '../ending.ts';
import { namedEntry } from '../resource-names.ts';
import { type Entry, entry, list, type ResourceNames, type Section } from '../view.ts';
import { verbOf } from '../words.ts';

const changesIn = ({ unapplied }: DriftReport) => unapplied?.changes ?? [];

/** One for each stack. */
export function unappliedSections(report: DriftReport, names: ResourceNames | undefined): readonly Section[] {
  return [...Map.groupBy(changesIn(report), ({ stack }) => stack)].map(([stack, changes]) =>
    list(
      `Not applied${stack === UNSCOPED ? '' : ` in stack ${escapeText(stack)}`}: live → declared`,
      'change',
      changes.map((change) => changeEntry(change, report, names)),
    ),
  );
}

function changeEntry(change: UnappliedChange, report: DriftReport, names: ResourceNames | undefined): Entry {
  const { stack, address, step, reasons, revoked, source } = change;
  // The words of a Yandex grant lack its member.
  const words = names?.of(step?.urn ?? '', stack)?.words ?? address;
  const access = revoked === undefined || words.includes(revoked.member) ? [] : [escapeText(accessText(revoked))];
  const shown = entry(escapeText(step === null ? `output ${address}` : address), {
    text: step === null ? '' : `(${actOf(step, change.isHeld)})`,
    status: 'deviates',
    rule: 'unapplied',
    details: [...access, ...diffDetails(change, 'change', report.place_names)],
    remarks: reasons.map(escapeText),
    source,
  });
  return step?.urn == null ? shown : namedEntry(names, { urn: step.urn, stack }, shown);
}

const RECORDS: Readonly<Record<RecordKind, string>> = {
  own: 'to own',
  protect: 'to change its protection',
  tombstone: 'to go with its container',
  rename: 'to take over',
  release: 'to stop managing',
  offer: 'to hand over to another stack',
};

function actOf({ change, record, words }: NonNullable<UnappliedChange['step']>, isHeld: boolean): string {
  if (change === 'blocked') return 'blocked';
  if (isHeld) return 'held, so the access stays';
  const write = change === 'none' ? [] : [`to ${verbOf(change, words).base}`];
  return [...write, ...(record === null ? [] : [RECORDS[record]])].join(', and ');
}

export function unappliedCounts(report: DriftReport): readonly string[] {
  return nonZero({ 'not applied': changesIn(report).length });
}

/** An unapplied prune is a finding, so it need not stand under "No longer declared" too. */
export function withoutUnappliedPrunes(report: DriftReport): DriftReport {
  const told = new Set(changesIn(report).map(({ stack, address }) => `${stack} ${address}`));
  return { ...report, undeclared: report.undeclared.filter(({ stack, urn }) => !told.has(`${stack} ${urn}`)) };
}

export function unappliedOfStack({ unapplied }: DriftReport, name: string): DriftReport['unapplied'] {
  return unapplied && { ...unapplied, changes: unapplied.changes.filter(({ stack }) => stack === name) };
}

export function unappliedSteps(report: DriftReport): readonly NextStep[] {
  if (report.unapplied === undefined) return [];
  const isStuck = ({ step, isHeld }: UnappliedChange) => isHeld || step?.change === 'blocked';
  const stuck = changesIn(report).filter(isStuck);
  const stuckAddresses = new Set<string | undefined>(stuck.map(({ address }) => address));
  // `drift` itself reports a new step, which waits for the same apply.
  const newSteps = report.resources.filter(
    ({ drift, ignored, step }) => drift === 'not_managed' && ignored === null && !stuckAddresses.has(step?.address),
  );
  const ready = [
    ...changesIn(report).filter((one) => !isStuck(one)),
    ...newSteps.filter(({ isEnforced }) => isEnforced),
  ];
  const labels = [
    ready.length > 0 &&
      `To apply what is merged, approve its waiting apply job, or merge a pull request that touches ${stacksOf(ready)}.`,
    stuck.length > 0 &&
      `To see how to release a blocked or held step, read the plan of a pull request that touches ${stacksOf(stuck)}.`,
  ];
  return labels.filter((label) => label !== false).map((label) => ({ label }));
}

function stacksOf(changes: readonly { readonly stack: string }[]): string {
  const stacks = [...new Set(changes.map(({ stack }) => stack))];
  if (stacks.includes(UNSCOPED)) return 'the playbook';
  return `${stacks.length === 1 ? 'stack' : 'each of the stacks'} ${escapeText(shortList(stacks))}`;
}

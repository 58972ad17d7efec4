import { ranked } from '../../../core/changes/dangers.ts';
import { differencesOf } from '../../../core/changes/differences.ts';
import { LEFT_OUT } from '../../../core/changes/ignored-by-drift.ts';
import type { CloudName } from '../../../core/cloud-names.ts';
import { mention, sentence } from '../../../core/command-hints.ts';
import { type Diagnostic, shortList } from '../../../core/diagnostics.ts';
import type { Verdict } from '../../../core/documents/plan.ts';
import {
  type AppliedDependency,
  countVerdicts,
  type DriftEntry,
  type DriftReport,
  driftGaps,
  hasDrift,
  type NotUndone,
  type WaitingWork,
} from '../../../core/documents/reports.ts';
import { groupBy } from '../../../core/graph.ts';
import { pendingWords } from '../../../core/steps/readiness.ts';
import { count, escapeText, nonZero } from '../../text.ts';
import { authorTexts, briefAuthor } from '../authors.ts';
import { notQuotedBy } from '../danger-kinds.ts';
import { driftDangerLines } from '../dangers.ts';
import { diffDetails, spellingCount, spellingDetails, unmanagedDetails } from '../diff.ts';
import { violationLines } from '../plan/stopped-steps.ts';
import { undeclaredSection } from '../plan/undeclared.ts';
import { priceDetails, priceLines } from '../prices.ts';
import { namedEntry, namedText } from '../resource-names.ts';
import { urnResource } from '../resources.ts';
import { stackLine, stacksOf } from '../stacks.ts';
import { toldGaps, verdictLine } from '../verdict-line.ts';
import { type Detail, type Entry, entry, type Ink, list, type Status, type View, view, withClosing } from '../view.ts';
import { dangerousGrantLines, grantsSection } from '../watching/grants.ts';
import { acceptGrantsLines, revokeGrantsLines } from '../watching/ignore-entries.ts';
import {
  oldCopyRemarks,
  placeWords,
  statesWords,
  terraformClosing,
  terraformRemarks,
} from '../watching/terraform-drift.ts';
import { leftOutSections } from '../watching/unmanaged.ts';
import { exemptSection, violationsSection } from '../watching/violations.ts';
import { worstLine } from '../watching/worst-findings.ts';
import { targetWords } from '../words.ts';

type Group = Verdict | 'ignored' | 'dangerous' | 'deploy' | 'unsure' | 'unmanaged_fields';

/** Most urgent first. */
const GROUPS: readonly (readonly [Group, string, Ink])[] = [
  ['dangerous', 'Modified dangerously: last applied → live', 'remove'],
  ['missing', 'Missing: owned, but gone', 'remove'],
  ['modified', 'Modified: last applied → live', 'change'],
  ['unchecked', 'Unchecked: could not be read', 'warning'],
  ['untracked', 'Untracked: declared and live, but not owned', 'change'],
  ['not_managed', 'Not created yet', 'info'],
  ['deploy', 'Deployed by a pipeline: this counts only with --strict', 'info'],
  ['unsure', 'Unsure: somebody set it, or the cloud began to return it. This counts only with --strict', 'warning'],
  ['unmanaged_fields', 'Changed, but not declared: this counts only with --strict', 'info'],
  ['ignored', 'Ignored', 'dim'],
  ['in_sync', 'In sync', 'add'],
];

const BESIDE_TERRAFORM: Partial<Readonly<Record<Group, string>>> = {
  dangerous: 'Modified dangerously: state → live',
  missing: 'Missing: in the state, but gone',
  modified: 'Modified: state → live',
  unmanaged_fields: 'Set, but empty in the state: this counts only with --strict',
};

/** The entries of `ignore` for more grants push the dangers off the last screen. */
const FEW_GRANTS = 10;

export function driftView(report: DriftReport, detail: Detail, now = 0): View {
  const { verbose, names } = detail;
  const { states, grants = [] } = report;
  const groups = groupBy(report.resources, groupOf);
  const [dangerous, ...lists] = GROUPS.filter(([group]) => verbose || group !== 'in_sync').map(([group, title, ink]) =>
    list(
      (states && BESIDE_TERRAFORM[group]) ?? title,
      ink,
      groups.get(group)?.map((item) => namedEntry(names, item, resourceEntry(item, report, { verbose, now }))) ?? [],
    ),
  );
  const stacks = stacksOf(report);
  const verdict = verdictOf(report);
  const dangers = ranked([
    ...driftDangerLines(report, now, names),
    ...dangerousGrantLines(grants, now, names, report.place_names),
  ]);
  const ofStacks = stacks === null ? '' : ` of ${stacks.noun} ${stacks.names}`;
  return view({
    title: `Drift${states ? ` from ${statesWords(states)}` : ofStacks} on ${targetWords(report.target)}`,
    headline: stacks === null ? [verdict] : [`${verdict} in ${stacks.noun} `, { code: stacks.names }],
    dangers,
    worst:
      grants.length > FEW_GRANTS ? worstLine({ grants, modified: groups.get('dangerous')?.length ?? 0 }) : undefined,
    sections: [
      ...(dangerous ? [dangerous] : []),
      violationsSection(report.violations ?? [], names),
      grantsSection(grants, now, states !== undefined, names, report.place_names),
      ...lists,
      undeclaredSection(report, detail),
      exemptSection(report.violations ?? [], names),
      ...leftOutSections(report.leftOut ?? [], verbose),
    ],
    resources: () => report.resources.map(({ urn, desired }) => urnResource(urn, desired)),
    diagnostics: notQuotedBy(report.diagnostics, dangers).filter((item) => verbose || !isStandingNote(item)),
    summary: verdictLine(summaryOf(report), driftGaps(report), detail) + leftOutSentence(report, verbose),
    closing: [
      ...(report.stacks ?? []).map((stack) => stackLine(stack, driftCounts(ofStack(report, stack)) || 'owns nothing')),
      ...priceLines(report.resources),
      ...spellingCount(report.resources),
      ...violationLines(report.violations ?? [], report.resources.length, detail),
      ...revokeGrantsLines(grants, report.unallowed),
      ...(states ? terraformClosing(report, verbose) : acceptGrantsLines(report)),
    ],
  });
}

export interface WaysOut {
  readonly undo: readonly string[];
  readonly accept: readonly string[];
  /** For each drifted stack whose playbook was not read, the `drift` that reads it. */
  readonly recheck: readonly string[];
  readonly dependencies: readonly AppliedDependency[];
  readonly notUndone: NotUndone;
  readonly waiting: WaitingWork;
}

const UNDO_NEEDS_PLAYBOOK =
  'An unread playbook may have steps that are not created yet. To get an undo that spares them:';

/** Ends the report with the commands that undo and accept its changes. */
export function withWaysOut(shown: View, next: WaysOut | null, { names }: Detail): View {
  if (next === null) return shown;
  const { undo, accept, recheck, dependencies, notUndone, waiting } = next;
  const purposes = [...(undo.length > 0 ? ['undo'] : []), ...(accept.length > 0 ? ['accept'] : [])];
  const heading = purposes.length > 1 ? 'To undo the changes, or to accept them:' : `To ${purposes[0]} the changes:`;
  return withClosing(shown, [
    ...notUndoneLines(notUndone, undo.length > 0),
    ...waitingSentences(waiting).map(escapeText),
    ...dependencies.map((dependency) => escapeText(namedText(dependencySentence(dependency), names))),
    ...(purposes.length === 0 ? [] : [heading]),
    ...[...undo, ...accept].map((command) => ({ command })),
    ...(recheck.length === 0 ? [] : [UNDO_NEEDS_PLAYBOOK, ...recheck.map((command) => ({ command }))]),
  ]);
}

function waitingSentences({ stranded, edited }: WaitingWork): readonly string[] {
  const byNeeds = [
    ...groupBy(stranded, ({ needs }) => `${shortList(needs)}, which ${needs.length === 1 ? 'is' : 'are'}`),
  ];
  return [
    ...byNeeds.map(
      ([needs, alike]) =>
        `No undo is printed for ${shortList(alike.map(({ step }) => step))}: it needs ${needs} not created yet. Run drift with the playbook of your last apply.`,
    ),
    ...(edited.length === 0
      ? []
      : [`The undo also applies your edit of ${shortList(edited)}, which is not applied yet.`]),
  ];
}

const WHY_APPLIED: Readonly<Record<AppliedDependency['why'], string>> = {
  modified: 'and puts back',
  edited: 'whose values differ from the last apply',
  missing: 'which is missing',
  untracked: 'which no stack owns yet',
  unchecked: 'which was not checked',
};

function dependencySentence({ urn, why, fields }: AppliedDependency) {
  const reason = fields.length === 0 ? WHY_APPLIED[why] : `${WHY_APPLIED[why]} ${shortList(fields)}`;
  return sentence`The undo can't leave out ${mention(urn)}, ${reason}.`;
}

const REVOKING: Readonly<Record<string, string>> = {
  google: 'an authoritative step removes such grants',
  yandex: "yc's remove-access-binding revokes such a grant",
} satisfies Record<CloudName, string>;

function notUndoneLines(notUndone: NotUndone, hasUndo: boolean): readonly string[] {
  const { data, grants, providersOfGrants, unenforced, fields, others, violations } = notUndone;
  const parts = [
    data > 0 && `the lost data of ${count(data, 'missing resource')}`,
    grants > 0 &&
      `${count(grants, 'unrecorded grant')} (${providersOfGrants.map((provider) => REVOKING[provider]).join('; ')})`,
    unenforced > 0 && `${count(unenforced, 'resource')} that no step enforces`,
    fields > 0 && `${count(fields, 'undeclared field')} that --revert can't put back (its plan says what to do)`,
    others > 0 && `${count(others, 'resource')} without a changed field`,
    violations > 0 && count(violations, 'policy violation'),
  ].filter((part) => part !== false);
  const lead = hasUndo ? 'The undo below does not cover' : 'No command undoes';
  return parts.length === 0 ? [] : [`${lead} ${parts.join(', nor ')}.`];
}

function ofStack(report: DriftReport, name: string): DriftReport {
  const isOwn = ({ stack }: { readonly stack: string }) => stack === name;
  const resources = report.resources.filter(isOwn);
  const summary = { ...report.summary, ...countVerdicts(resources) };
  const [grants, violations] = [report.grants?.filter(isOwn), report.violations?.filter(isOwn)];
  return { ...report, resources, summary, grants, violations, undeclared: report.undeclared.filter(isOwn) };
}

/** A note that each run of the stack would repeat. */
function isStandingNote({ code, severity }: Diagnostic): boolean {
  return severity === 'note' && (code === 'OTHER_STACK' || code === 'SECRET_NOT_COMPARED');
}

/** These are the same in each run of a stack. */
const ALWAYS_LEFT_OUT: readonly string[] = [LEFT_OUT.moved_fields, LEFT_OUT.create_only, LEFT_OUT.shared_elements];

function leftOutSentence({ leftOut = [] }: DriftReport, verbose: boolean): string {
  const total = leftOut.reduce((sum, { what }) => sum + what.length, 0);
  const isRoutine = leftOut.every(({ why }) => ALWAYS_LEFT_OUT.includes(why));
  return isRoutine || verbose ? '' : ` Left out on purpose: ${total} (see -v).`;
}

function verdictOf(report: DriftReport): string {
  if (hasDrift(report)) return 'Drift';
  if (report.resources.length === 0) return 'Nothing compared';
  if (report.resources.some(isUnsure)) return 'Unsure';
  if (report.resources.some((item) => groupOf(item) === 'deploy')) return 'Deployed';
  const gaps = toldGaps(driftGaps(report));
  if (gaps.length === 0) return 'No drift';
  return gaps.every(({ reason }) => reason === 'grants') ? 'No drift of fields' : 'Partly checked';
}

function summaryOf(report: DriftReport): string {
  if (report.resources.length > 0 || hasDrift(report)) return `${verdictOf(report)}: ${driftCounts(report)}.`;
  const isLeftOut = report.gaps?.some(({ reason }) => reason === 'unselected_resources');
  return isLeftOut || report.states
    ? 'Nothing was compared.'
    : 'Nothing is owned here, so there is nothing to compare.';
}

/** Also a resource whose drift is ignored field by field may have another field that is unsure. */
function isUnsure({ ignored, ignored_fields, unmanaged_fields }: DriftEntry): boolean {
  if (ignored !== null && Object.keys(ignored_fields).length === 0) return false;
  return unmanaged_fields.some(({ path, verdict }) => verdict === 'unsure' && !Object.hasOwn(ignored_fields, path));
}

function groupOf({ ignored, drift, dangers = [], unmanaged_fields, ignored_fields, deployedBy }: DriftEntry): Group {
  if (ignored !== null) return 'ignored';
  if (deployedBy !== undefined && drift === 'in_sync') return 'deploy';
  if (dangers.some(({ kind }) => kind !== 'dropped-field')) return 'dangerous';
  const news = unmanaged_fields.filter(({ path }) => !Object.hasOwn(ignored_fields, path));
  if (drift !== 'in_sync' || news.length === 0) return drift;
  return news.some(({ verdict }) => verdict === 'unsure') ? 'unsure' : 'unmanaged_fields';
}

const HARMLESS: Partial<Readonly<Record<Group, Status>>> = {
  in_sync: 'ok',
  ignored: 'skipped',
  deploy: 'changes',
  unsure: 'changes',
  unmanaged_fields: 'changes',
};

function labelBesideState({ mayBeInCopy, wasSet }: DriftEntry['unmanaged_fields'][number], item: DriftEntry): string {
  if (mayBeInCopy) return 'has no resource of its own';
  if (groupOf(item) === 'deploy') return 'deployed';
  return wasSet ? 'differs from the state' : 'not in the state';
}

const RESTORE_FIRST = 'A new one would not have its data. If there is a backup, restore it first.';

function resourceEntry(
  item: DriftEntry,
  report: DriftReport,
  { verbose, now }: { verbose: boolean; now: number },
): Entry {
  const places = report.place_names;
  const restorable = item.purge_time === null ? [] : [`deleted; it can be restored until ${item.purge_time}`];
  const { terraform, deployedBy } = item;
  const deployed =
    deployedBy === undefined
      ? []
      : [`Deployed by ${deployedBy}. A state does not say whether ignore_changes covers that.`];
  const ofStack = report.stack === null ? `(stack ${escapeText(item.stack)})` : '';
  const since = item.drift === 'untracked' ? 'ever' : 'fact';
  // A member that displaces a declared one, or changes its meaning, is in both lists.
  const declared = new Set(differencesOf(item).map(({ path }) => path));
  const undeclared = item.unmanaged_fields.filter(({ path }) => !declared.has(path));
  return entry(escapeText(item.urn), {
    text: report.states ? (terraform ? `(${placeWords(terraform)})` : '') : ofStack,
    status: HARMLESS[groupOf(item)] ?? 'deviates',
    rule: ruleOf(item),
    details: [
      ...diffDetails(item, 'drift', places),
      ...undeclared.flatMap((field) =>
        unmanagedDetails({ unmanaged_fields: [field] }, places, terraform && labelBesideState(field, item)),
      ),
      ...(verbose ? spellingDetails(item.spellings, places) : []),
      ...priceDetails(item),
      ...authorTexts(item, now, report.states ? 'month' : since, places),
    ],
    remarks: [
      ...(item.why === null ? [] : [item.why]),
      ...newsRemarks(item),
      ...restorable,
      ...(item.hasLostData && item.ignored === null ? [RESTORE_FIRST] : []),
      ...deployed,
      ...irreversibleTexts(item),
      ...ignoredTexts(item),
      ...oldCopyRemarks(item),
      ...terraformRemarks(terraform),
    ].map(escapeText),
    source: item.source ?? null,
    resource: item.urn,
    about: item,
    author: briefAuthor(item),
  });
}

/** Tells the old findings of a resource that is news from the new ones. */
function newsRemarks({ known, knownPaths = [], endedPaths = [], omittedChanges = 0 }: DriftEntry): readonly string[] {
  if (known) return [];
  return [
    ...(knownPaths.length === 0 ? [] : [`Known since an earlier check: ${shortList(knownPaths)}.`]),
    ...(endedPaths.length === 0 ? [] : [`No longer a finding: ${shortList(endedPaths)}.`]),
    ...(omittedChanges === 0
      ? []
      : [`The commands below may also cover ${count(omittedChanges, 'other change')} of it, which the issue lists.`]),
  ];
}

/** SARIF's rules, whose names must not change. */
function ruleOf(item: DriftEntry): string {
  const group = groupOf(item);
  if (group === 'dangerous') return item.drift;
  return group === 'unsure' ? 'unmanaged_fields' : group;
}

function irreversibleTexts({ drift, ignored, irreversible = [], ignored_fields }: DriftEntry): readonly string[] {
  if (drift !== 'modified' || ignored !== null) return [];
  return [...groupBy(irreversible, ({ why }) => why)].flatMap(([why, fields]) => {
    const open = fields.flatMap(({ paths }) => paths).filter((path) => !Object.hasOwn(ignored_fields, path));
    return open.length === 0 ? [] : `--revert can't put back ${shortList(open)}. ${why}`;
  });
}

function ignoredTexts({ drift, ignored, ignored_fields }: DriftEntry): readonly string[] {
  if (ignored !== null) return [`${drift}: ${ignored}`];
  return Object.entries(ignored_fields).map(([field, reason]) => `${field} is ignored: ${reason}`);
}

/** `2 in sync, 1 missing`. */
export function driftCounts(report: DriftReport): string {
  const { summary, undeclared, resources, grants = [], violations = [] } = report;
  const urns = new Set(resources.map(({ urn }) => urn));
  const unready = report.diagnostics.filter((one) => pendingWords(one) !== undefined && urns.has(one.urn ?? ''));
  const broken = violations.filter(({ exempted }) => exempted === null).length;
  const withDropped = resources.filter(({ dropped = [] }) => dropped.length > 0).length;
  const { in_sync, missing, modified, untracked, not_managed, unchecked, ignored } = summary;
  const verdicts = { 'in sync': in_sync, missing, modified, untracked, 'not created yet': not_managed, unchecked };
  return nonZero({
    ...verdicts,
    ignored,
    'no longer declared': undeclared.length,
    'deployed by a pipeline': resources.filter((item) => groupOf(item) === 'deploy').length,
    'with unsure changes': resources.filter((item) => groupOf(item) === 'unsure').length,
    'with harmless undeclared changes': resources.filter((item) => groupOf(item) === 'unmanaged_fields').length,
    'with dropped fields': withDropped,
    'not known to be ready': new Set(unready.map(({ urn }) => urn)).size,
    [`unrecorded ${grants.length === 1 ? 'grant' : 'grants'}`]: grants.length,
    [`policy ${broken === 1 ? 'violation' : 'violations'}`]: broken,
    'exempt from a policy': violations.length - broken,
  }).join(', ');
}

import { ranked } from '../../../core/changes/dangers.ts';
import { differencesOf } from '../../../core/changes/differences.ts';
import { type Diagnostic, shortList } from '../../../core/diagnostics.ts';
import type { Verdict } from '../../../core/documents/plan.ts';
import {
  countVerdicts,
  type DriftEntry,
  type DriftReport,
  driftGaps,
  type EndedFinding,
} from '../../../core/documents/reports.ts';
import { UNSCOPED } from '../../../core/log/facts.ts';
import { countKnown, driftWithoutKnown } from '../../../core/news/known-findings.ts';
import { isUrn, stackPrefix } from '../../../core/steps/address.ts';
import { count, escapeText, stackPhrase } from '../../text.ts';
import { authorTexts, briefAuthor } from '../authors.ts';
import { type DangerLine, notQuotedBy } from '../danger-kinds.ts';
import { driftDangerLines } from '../dangers.ts';
import { diffDetails, spellingDetails, unmanagedDetails } from '../diff.ts';
import { ending, headlineVerdict } from '../ending.ts';
import type { FailureWarning } from '../gap-words.ts';
import { violationLines } from '../plan/stopped-steps.ts';
import { undeclaredSection } from '../plan/undeclared.ts';
import { priceDetails, priceLines } from '../prices.ts';
import { namedEntry } from '../resource-names.ts';
import { urnResource } from '../resources.ts';
import { stackLine } from '../stacks.ts';
import {
  type Detail,
  type Entry,
  entry,
  type Ink,
  type Line,
  list,
  type ResourceNames,
  type Status,
  type View,
  view,
} from '../view.ts';
import { briefName, driftSteps, type WaysOut } from '../watching/drift-steps.ts';
import {
  type DriftVerdict,
  driftCounts,
  driftVerdict,
  type Group,
  groupOf,
  hasFinding,
  worstDrift,
} from '../watching/drift-summary.ts';
import { dangerousGrantLines, grantsSection } from '../watching/grants.ts';
import { notUndoneSections } from '../watching/nightly-issue.ts';
import { endedEditsSection, openEditWords } from '../watching/open-edits.ts';
import {
  oldCopyRemarks,
  placeWords,
  statesWords,
  terraformRemarks,
  terraformSteps,
} from '../watching/terraform-drift.ts';
import { unappliedOfStack, unappliedSections, unappliedSteps, withoutUnappliedPrunes } from '../watching/unapplied.ts';
import { leftOutSections } from '../watching/unmanaged.ts';
import { exemptSection, violationsSection } from '../watching/violations.ts';
import { targetWords } from '../words.ts';

/** Most urgent first. */
const GROUPS: readonly (readonly [Group, string, Ink])[] = [
  ['dangerous', 'Modified dangerously: last applied → live', 'remove'],
  ['missing', 'Missing: owned, but gone', 'remove'],
  ['modified', 'Modified: last applied → live', 'change'],
  ['open_edit', 'Open edits, which apply does not send', 'warning'],
  ['unchecked', 'Not read', 'warning'],
  ['untracked', 'Not adopted: live, but no stack owns it', 'change'],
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

export interface DriftOptions {
  readonly now?: number;
  /** The commands for the changes that a part of the report lists. */
  readonly waysOut?: (listed: DriftReport) => WaysOut | null;
  /** The run's report, if this one is only a part of it. */
  readonly whole?: DriftReport;
}

export function driftView(report: DriftReport, detail: Detail, options: DriftOptions = {}): View {
  return viewOf(report, driftVerdict(report), detail, { ...options, hasAdvice: true });
}

/** The report of `--known`, which only counts the known findings. */
export function newDriftView(whole: DriftReport, detail: Detail, options: DriftOptions): View {
  const { notUndone = [] } = whole;
  if (whole.resources.length + notUndone.length === 0 && !hasFinding(whole)) return driftView(whole, detail, options);
  const rest = driftWithoutKnown(whole);
  const hasNews = hasFinding(rest);
  const known = countKnown(whole.resources, whole.grants, whole.violations);
  const dangerous = notUndone.filter(({ isDangerous }) => isDangerous).length;
  const ends = `${count(notUndone.length, 'finding')} ended without a proven undo`;
  const counts = driftCounts(rest, [
    ...(notUndone.length === 0 ? [] : [dangerous === 0 ? ends : `${ends} (${dangerous} dangerous)`]),
    ...(known === 0 ? [] : [count(known, 'known finding')]),
  ]);
  const quiet = dangerous === 0 ? 'Nothing new' : 'Check the live values';
  const verdict = { verdict: hasNews ? 'New drift' : quiet, counts, isAllClear: !hasNews && dangerous === 0 };
  const shown = viewOf(rest, verdict, detail, { ...options, whole, hasAdvice: hasNews });
  const ended = (whole.endedGrants ?? []).map((name) => entry(escapeText(name)));
  const edits = endedEditsSection((whole.endedEdits ?? []).map((name) => entry(escapeText(name))));
  const unproven = notUndoneSections(notUndone.map((one) => ({ state: one.state, entry: endedEntry(one) })));
  const revoked = list('Revoked or accepted since', 'info', ended);
  return view({ ...shown, sections: [...shown.sections, ...unproven, revoked, edits] });
}

function endedEntry({ name, authors, isDangerous }: EndedFinding): Entry {
  const author = briefAuthor({ changed_by: authors });
  return entry(escapeText(name), { text: isDangerous ? 'dangerous' : '', details: author === '' ? [] : [author] });
}

const REFRESHED = 'changes that Terraform has since refreshed';

function viewOf(
  report: DriftReport,
  verdict: DriftVerdict,
  detail: Detail,
  { now = 0, waysOut = () => null, whole = report, hasAdvice }: DriftOptions & { readonly hasAdvice: boolean },
): View {
  const { verbose, names } = detail;
  const { states, grants = [], violations = [] } = report;
  const stacks = stacksIn(whole);
  const groups = Map.groupBy(report.resources, groupOf);
  const addresses = stacks.length < 2 ? names : names && withStacks(names);
  const edits = openEditWords(report, addresses);
  const entryOf = (item: DriftEntry) => {
    const isStackTold = stacks.length < 2 || names?.of(item.urn, item.stack)?.step.startsWith(stackPrefix(item.stack));
    const listed = resourceEntry(item, report, { verbose, now, namesStack: !isStackTold });
    return namedEntry(names, item, { ...listed, remarks: [...edits.remarksOf(item), ...listed.remarks] });
  };
  const unread = unreadWarnings(groups.get('unchecked') ?? [], addresses);
  const isListed = (group: Group) => (group === 'in_sync' ? verbose : group !== 'unchecked' || unread.length === 0);
  const [dangerous, ...lists] = GROUPS.filter(([group]) => isListed(group)).map(([group, title, ink]) =>
    list((states && BESIDE_TERRAFORM[group]) ?? title, ink, groups.get(group)?.map(entryOf) ?? []),
  );
  const dangers = ranked([
    ...driftDangerLines(report, now, addresses, detail.startsWithDangers),
    ...dangerousGrantLines(grants, now, addresses, report.place_names).map(asStanding),
  ]);
  const undeclared = undeclaredSection(withoutUnappliedPrunes(report), detail);
  const gaps = driftGaps(whole);
  const [noun, stackNames] = stackPhrase(stacks);
  const hasStacks = stacks.length > 0 && !stacks.includes(UNSCOPED);
  const source = states ? ` from ${statesWords(states)}` : hasStacks ? ` of ${noun} ${stackNames}` : '';
  const heading = verdict.isAllClear ? headlineVerdict(verdict, gaps) : `${verdict.verdict}`;
  const nextSteps = () => (states ? terraformSteps(report, verbose) : driftSteps(report, waysOut(report), addresses));
  const claimsSync = whole.resources.length > 0 && !hasFinding(report);
  const { failures = [], ...end } = ending(
    {
      summary: verdict.isAllClear ? verdict : `${[verdict.verdict, verdict.counts].filter(Boolean).join(': ')}.`,
      gaps,
      limits: states && (verbose || claimsSync) ? [REFRESHED] : [],
      facts: closingFacts(report, whole, detail),
      next: hasAdvice ? [...nextSteps(), ...edits.next, ...unappliedSteps(report)] : [],
    },
    detail,
  );
  const told = notQuotedBy(report.diagnostics, dangers).filter((item) => verbose || !isStandingNote(item));
  return view({
    title: `Drift${source} on ${targetWords(report.target)}`,
    // The title says "Drift" already.
    headline: heading === 'Drift' ? null : hasStacks ? [`${heading} in ${noun} `, { code: stackNames }] : [heading],
    dangers,
    worst: worstDrift(report, addresses),
    sections: [
      ...(dangerous ? [dangerous] : []),
      violationsSection(violations, addresses),
      grantsSection(grants, now, states !== undefined, names, report.place_names),
      ...unappliedSections(report, names),
      ...lists,
      hasAdvice ? undeclared : { ...undeclared, note: undefined },
      exemptSection(violations, names),
      ...leftOutSections(report.leftOut ?? [], verbose),
    ],
    resources: () => report.resources.map(({ urn, desired }) => urnResource(urn, desired)),
    diagnostics: stacks.length < 2 ? told : told.map((item) => withStackInAddress(item, whole)),
    ...end,
    failures: failures.flatMap((one) => (one.reason === 'unread' && unread.length > 0 ? unread : one)),
  });
}

function closingFacts(report: DriftReport, whole: DriftReport, detail: Detail): readonly Line[] {
  const { verbose } = detail;
  return [
    ...stackLines(report, whole, verbose),
    // An only price stands in its entry.
    ...(verbose || report.resources.flatMap(priceDetails).length > 1
      ? priceLines(report.resources, undefined, detail)
      : []),
    ...violationLines(report.violations ?? [], report.resources.length, detail),
  ];
}

/** Stacks of one playbook have the same steps. So a line that has no room for the resource says `prod:ssh`. */
function withStacks(names: ResourceNames): ResourceNames {
  const of: ResourceNames['of'] = (urn, stack) => {
    const named = names.of(urn, stack);
    return named && { ...named, step: addressIn(stack, named.step) };
  };
  return { ...names, of };
}

function withStackInAddress(item: Diagnostic, { resources }: DriftReport): Diagnostic {
  const [owner, ...others] = resources.filter(({ urn }) => urn === item.urn);
  return item.address === null || others.length > 0
    ? item
    : { ...item, address: addressIn(owner?.stack, item.address) };
}

function addressIn(stack: string | null | undefined, step: string): string {
  const prefix = stack === UNSCOPED || isUrn(step) ? '' : stackPrefix(stack ?? undefined);
  return step.startsWith(prefix) ? step : prefix + step;
}

/** A grant that no stack owns may be years old. */
function asStanding(line: DangerLine): DangerLine {
  return line.kind === 'role-gained' ? { ...line, heading: 'role-granted' } : line;
}

/** More failed reads get a list, and one warning that counts them. */
const FEW_UNREAD = 3;

/** None under `-v` and for programs, which get the entries. */
function unreadWarnings(items: readonly DriftEntry[], names: Detail['names']): readonly FailureWarning[] {
  if (names?.showsUrns !== false || items.length > FEW_UNREAD) return [];
  return items.map((item) => ({
    reason: 'unread',
    isToldBy: () => false,
    text: `${briefName(item, names)} could not be read: ${escapeText(item.why ?? '')}`,
  }));
}

/** Without `--stack`, a report has each stack of the log that owns something. */
function stacksIn({ states, stack, stacks, resources }: DriftReport): readonly string[] {
  if (states) return [];
  return stacks ?? (stack === null ? [...new Set(resources.map((item) => item.stack))].sort() : [stack]);
}

/** Each stack's counts, unless the summary says as much. */
function stackLines(report: DriftReport, whole: DriftReport, verbose: boolean): readonly Line[] {
  const parts = (whole.stacks ?? []).map((stack) => ({
    stack,
    own: ofStack(report, stack),
    all: ofStack(whole, stack),
  }));
  const isPlain = ({ resources, summary, grants = [], violations = [] }: DriftReport) =>
    resources.length > 0 && summary.in_sync === resources.length && grants.length + violations.length === 0;
  // The line of a stack whose findings are all known would read as an all-clear.
  const told = parts.filter(({ own, all }) => hasFinding(own) || !hasFinding(all));
  if (parts.length < 2 || (!verbose && told.every(({ own }) => isPlain(own)))) return [];
  return told.map(({ stack, own }) => stackLine(stack, driftCounts(own) || 'owns nothing'));
}

function ofStack(report: DriftReport, name: string): DriftReport {
  const isOwn = ({ stack }: { readonly stack: string }) => stack === name;
  const resources = report.resources.filter(isOwn);
  const summary = { ...report.summary, ...countVerdicts(resources) };
  const [grants, violations] = [report.grants?.filter(isOwn), report.violations?.filter(isOwn)];
  return {
    ...report,
    resources,
    summary,
    grants,
    violations,
    undeclared: report.undeclared.filter(isOwn),
    unapplied: unappliedOfStack(report, name),
    leftOut: [],
  };
}

/** A note that each run of the stack would repeat. */
function isStandingNote({ code, severity }: Diagnostic): boolean {
  return severity === 'note' && (code === 'OTHER_STACK' || code === 'SECRET_NOT_COMPARED');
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

function resourceEntry(
  item: DriftEntry,
  report: DriftReport,
  { verbose, now, namesStack }: { verbose: boolean; now: number; namesStack: boolean },
): Entry {
  const places = report.place_names;
  const restorable = item.purge_time === null ? [] : [`deleted; it can be restored until ${item.purge_time}`];
  const { terraform, deployedBy } = item;
  const deployed =
    deployedBy === undefined
      ? []
      : [`Deployed by ${deployedBy}. A state does not say whether ignore_changes covers that.`];
  const ofStack = namesStack ? `(stack ${escapeText(item.stack)})` : '';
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
      ...(item.hasLostData && item.ignored === null ? ['A new one would not have its data.'] : []),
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
  if (group === 'dangerous' || group === 'open_edit') return item.drift;
  return group === 'unsure' ? 'unmanaged_fields' : group;
}

function irreversibleTexts({ drift, ignored, irreversible = [], ignored_fields }: DriftEntry): readonly string[] {
  if (drift !== 'modified' || ignored !== null) return [];
  return [...Map.groupBy(irreversible, ({ why }) => why)].flatMap(([why, fields]) => {
    const open = fields.flatMap(({ paths }) => paths).filter((path) => !Object.hasOwn(ignored_fields, path));
    return open.length === 0 ? [] : `--revert can't put back ${shortList(open)}. ${why}`;
  });
}

const VERDICT_WORDS: Readonly<Partial<Record<Verdict, string>>> = {
  untracked: 'not adopted',
  not_managed: 'not created yet',
  unchecked: 'not read',
};

function ignoredTexts({ drift, ignored, ignored_fields }: DriftEntry): readonly string[] {
  if (ignored !== null) return [`${VERDICT_WORDS[drift] ?? drift}: ${ignored}`];
  return Object.entries(ignored_fields).map(([field, reason]) => `${field} is ignored: ${reason}`);
}

import { ranked } from '../../../core/changes/dangers.ts';
import { type Hint, hintText } from '../../../core/command-hints.ts';
import type { Diagnostic } from '../../../core/diagnostics.ts';
import { KINDS_WITHOUT_ASSETS } from '../../../core/documents/inventory.ts';
import {
  type OrphanEntry,
  type OrphansReport,
  orphansGaps,
  whyTerraformMayOwn,
} from '../../../core/documents/reports.ts';
import type { Gap } from '../../../core/documents/unchecked-reasons.ts';
import { UNSEEN_USERS } from '../../../core/documents/unmanaged-line.ts';
import { orphanPriceText } from '../../../core/prices/price-text.ts';
import { shellCommand } from '../../shell.ts';
import { count, escapeHint, escapeText } from '../../text.ts';
import { authorTexts, briefAuthor } from '../authors.ts';
import { agedCells, pricedCells } from '../orphan-cells.ts';
import { priceLines } from '../prices.ts';
import { namedEntry, namedText, nameOf } from '../resource-names.ts';
import { urnResource } from '../resources.ts';
import { stackLine, stacksOf } from '../stacks.ts';
import { gapText, verdictLine } from '../verdict-line.ts';
import {
  type Detail,
  type Entry,
  type EntrySection,
  entry,
  type Line,
  list,
  type ResourceNames,
  type View,
  view,
} from '../view.ts';
import { dangerousGrantLines, grantsSection } from '../watching/grants.ts';
import { acceptGrantsLines, revokeGrantsLines } from '../watching/ignore-entries.ts';
import {
  leftOutOfSearch,
  leftOutSections,
  managedText,
  unmanagedEntry,
  unmanagedSection,
  unmanagedWaysOut,
  WAIT_A_WEEK,
} from '../watching/unmanaged.ts';
import { isPublicResource, ordinaryGrantsLines, unmanagedDangerLines } from '../watching/unmanaged-dangers.ts';
import { worstLine } from '../watching/worst-findings.ts';
import { targetWords } from '../words.ts';

/** The playbook that `--plan-destroy` wrote. */
export interface WrittenRemoval {
  readonly file: string;
  readonly command: string;
  readonly steps: number;
  readonly kept: readonly { readonly urn: string; readonly why: Hint; readonly couldGoToo?: readonly string[] }[];
  /** The warnings that the file has too. They are not escaped. */
  readonly cautions?: readonly string[];
  /** Set if `--target` names an unmanaged resource: the URNs of those that have a step. */
  readonly named?: readonly string[];
}

interface OrphansDetail extends Partial<Detail> {
  readonly now?: number;
  /** The run has `--known`, or is a nightly job. */
  readonly isWatched?: boolean;
}

export function orphansView(
  report: OrphansReport,
  removal: WrittenRemoval | null,
  { verbose = false, now = 0, names: steps, isWatched = false }: OrphansDetail = {},
): View {
  const { orphans, grants, unmanaged, diagnostics } = report;
  const { noun, names } = stacksOf(report) ?? { noun: 'stack', names: '' };
  const orphansOf = (name: string) => count(orphans.filter(({ stack }) => stack === name).length, 'orphan');
  // Unmanaged resources belong to no stack, and each stack's "0 orphans" would read as an all-clear.
  const isOnlyUnmanaged = orphans.length === 0 && Boolean(unmanaged?.resources.length);
  const states = count(report.states?.length ?? 0, 'Terraform state');
  const place = report.byLogAlone ? `in ${escapeText(report.byLogAlone.scope)}` : `beside ${states}`;
  const subject = hasNoStack(report) ? `Unmanaged resources ${place}` : `Orphans of ${noun} ${names}`;
  const found = unmanaged?.resources ?? [];
  const total = priceLines([...orphans, ...found]);
  const isShort = steps?.showsUrns === false;
  const isNewsOfGrants = isWatched && grants.length > 0 && found.length === 0;
  const ofStacks = ownedSections(report, now, steps);
  const doubts = list('Warning: Terraform may own some of the findings below', 'warning', doubtsOf(report));
  const ofGrants = grantsSection(grants, now, hasNoStack(report) && !report.byLogAlone, steps);
  const ofSearch = unmanagedSection(found, { isShort, now, hasStates: 'states' in report });
  return view({
    title: `${subject} on ${targetWords(report.target)}`,
    headline: hasNoStack(report)
      ? [headlineOf(report), ` ${place}`]
      : [headlineOf(report), ` in ${noun} `, { code: names }],
    dangers: ranked([...dangerousGrantLines(grants, now, steps), ...unmanagedDangerLines(found, steps === undefined)]),
    worst: worstLine({ grants, unmanaged: found }),
    sections: [
      ...(found.some(isPublicResource)
        ? [doubts, ofSearch, ofGrants, ...ofStacks]
        : [...ofStacks, doubts, ofGrants, ofSearch]),
      ...leftOutSections(unmanaged?.leftOut ?? [], verbose),
    ],
    resources: () => orphans.map(({ urn, last_desired }) => urnResource(urn, last_desired)),
    diagnostics: diagnostics.filter((one) => !isInClosingLines(one)),
    summary: verdictLine(summaryLine(report), verbose ? orphansGaps(report) : shortGaps(report), { verbose }),
    opening: orphans.length > 0 || unmanaged?.resources.length ? [...total, { warning: UNSEEN_USERS }] : [],
    closing: [
      ...(isOnlyUnmanaged ? [] : (report.stacks ?? [])).map((stack) => stackLine(stack, orphansOf(stack))),
      ...total,
      ...(unmanaged === undefined || isNewsOfGrants ? [] : leftOutOfSearch(unmanaged, verbose)),
      ...(isShort && !verbose ? ordinaryGrantsLines(found) : []),
      ...noStateLines(report),
      ...(unmanaged?.resources.length ? [UNSEEN_USERS] : []),
      ...(removal === null
        ? new Set([...revokeGrantsLines(grants), ...waysOut(report, isWatched), ...acceptGrantsLines(report)])
        : removalLines(report, removal, steps)),
    ],
  });
}

function ownedSections(report: OrphansReport, now: number, steps: ResourceNames | undefined): readonly EntrySection[] {
  const { orphans, conflicts, aliases } = report;
  return [
    list(
      'Owned, and declared by no playbook',
      'bold',
      orphans.map((orphan) =>
        namedEntry(steps, orphan, {
          ...orphanEntry(orphan, now, steps?.showsUrns ?? true),
          text: report.stacks ? `(stack ${escapeText(orphan.stack)})` : '',
        }),
      ),
    ),
    {
      ...list(
        'Owned by several stacks',
        'bold',
        conflicts.map((one) => conflictEntry(one, steps)),
      ),
      separator: ': ',
    },
    list('One resource under several names', 'bold', aliases.map(aliasEntry)),
  ];
}

/** The answer to `--plan-destroy` with named resources: what goes, what stays, and why. The rest of the search is left out. */
export function namedRemovalView(report: OrphansReport, removal: WrittenRemoval, detail: Detail, now: number): View {
  const { file, steps, kept, named } = removal;
  const [going, staying] = [new Set<string | null>(named), new Set(kept.map(({ urn }) => urn))];
  const resources = report.unmanaged?.resources.filter(({ urn }) => going.has(urn)) ?? [];
  const orphans = report.orphans.filter(({ urn }) => !staying.has(urn));
  const entries = [
    ...resources.map((resource) => unmanagedEntry(resource, now)),
    ...orphans.map((orphan) => namedEntry(detail.names, orphan, orphanEntry(orphan, now, false))),
  ];
  const counts = [`${steps} to delete`, ...(kept.length === 0 ? [] : [`${kept.length} not to be deleted`])];
  // The orphans that were not named are not the question.
  const gaps = shortGaps(report).filter(({ reason }) => reason !== 'unselected_resources');
  return view({
    title: `Clean-up on ${targetWords(report.target)}`,
    headline: [counts.join(', ')],
    sections: [list('To be deleted', 'bold', entries)],
    diagnostics: report.diagnostics.filter((one) => !isInClosingLines(one)),
    summary: verdictLine(`${counts.join(', ')}.`, gaps, detail),
    closing: [
      ...priceLines([...resources, ...orphans], 'List price of these'),
      ...noStateLines(report),
      ...(steps === 0 ? [] : [UNSEEN_USERS]),
      ...cautionLines(removal),
      ...keptLines(removal, detail.names),
      '',
      ...(steps === 0
        ? [`All of these stay, so ${escapeText(file)} was not written.`]
        : reviewLines(removal, kept.length > 0)),
      ...(steps === 0 ? importsToDelete(report, staying) : []),
    ],
  });
}

/** Where the cloud allows a delete only after an import, the answer has that way. Its cautions already say to wait. */
function importsToDelete({ unmanaged, states }: OrphansReport, urns: ReadonlySet<string | null>): readonly Line[] {
  const needsImport = unmanaged?.resources.some((one) => one.needsImport && urns.has(one.urn));
  return unmanaged && needsImport
    ? unmanagedWaysOut(unmanaged, states !== undefined).filter((line) => line !== WAIT_A_WEEK)
    : [];
}

function noStateLines({ diagnostics }: OrphansReport): readonly Line[] {
  return diagnostics.flatMap(({ code, detail }) => (code === 'NO_STATE_READ' ? escapeText(hintText(detail)) : []));
}

function isInClosingLines({ code, severity }: Diagnostic): boolean {
  return code === 'NO_STATE_READ' || (code === 'NOT_PRUNED' && severity === 'note');
}

function waysOut(
  { orphans, commands, unmanaged, states, diagnostics }: OrphansReport,
  isWatched: boolean,
): readonly Line[] {
  const mayBeOthers = diagnostics.some(({ code }) => code === 'NO_PLAYBOOK');
  return [
    ...(orphans.length === 0 || mayBeOthers || !commands
      ? []
      : commandLines(commands, Boolean(unmanaged?.resources.length))),
    ...(unmanaged === undefined ? [] : unmanagedWaysOut(unmanaged, states !== undefined, isWatched)),
  ];
}

function commandLines(
  { prune, forget }: NonNullable<OrphansReport['commands']>,
  hasUnmanaged: boolean,
): readonly Line[] {
  const these = hasUnmanaged ? 'those that a stack owns' : 'these';
  return [
    ...(prune === null
      ? [`To delete ${these}, add --plan-destroy clean-up.yaml.`]
      : [`To delete ${these}:`, { command: prune }]),
    'To keep one:',
    { command: forget },
  ];
}

function doubtsOf(report: OrphansReport): readonly Entry[] {
  const hasFindings = report.grants.length > 0 || Boolean(report.unmanaged?.resources.length);
  const doubts = hasFindings ? whyTerraformMayOwn(report) : [];
  return doubts.map((gap) => entry(gapText(gap), { status: 'doubtful', rule: 'terraform-may-own' }));
}

/** A run without a playbook only searches for unmanaged resources. */
function hasNoStack(report: OrphansReport): boolean {
  return (report.states ?? report.byLogAlone) !== undefined && stacksOf(report) === null;
}

const KIND = /^\w+(\.\w+)+$/;
const FEWEST_KINDS_COUNTED = 3;

/** Leaves the kinds that no search covers to `-v`. After a failed list or a warning, every kind is named. */
export function shortGaps(report: OrphansReport): readonly Gap[] {
  const gaps = orphansGaps(report);
  if (report.unmanaged?.failedLists?.length || report.diagnostics.some(({ severity }) => severity !== 'note'))
    return gaps;
  return gaps.flatMap((gap) => {
    const { reason, names = [] } = gap;
    const kinds = names.filter((name) => KIND.test(name));
    if (reason !== 'not_searched' || kinds.length < FEWEST_KINDS_COUNTED) return gap;
    const rest = names.filter((name) => !kinds.includes(name) && name !== KINDS_WITHOUT_ASSETS);
    return [{ ...gap, names: [] }, ...(rest.length === 0 ? [] : [{ ...gap, names: rest }])];
  });
}

function orphanEntry(orphan: OrphanEntry, now: number, hasRun: boolean): Entry {
  const since = orphan.since === null ? [] : [`since ${orphan.since}`];
  const run = hasRun ? [`run ${orphan.last_execution_id}`] : [];
  const facts = [...since, ...run, ...(orphan.protected ? ['protected'] : [])];
  const line = [orphanPriceText(orphan), facts.join(', ')].filter(Boolean).join('; ');
  const details = [escapeText(line), ...authorTexts(orphan, now, 'fact')].filter(Boolean);
  return entry(escapeText(orphan.urn), {
    status: 'deviates',
    rule: 'orphan',
    details,
    author: briefAuthor(orphan),
    resource: orphan.urn,
    orphan: {
      ...pricedCells(orphan),
      ...agedCells(orphan.since, now),
      about: [
        escapeText(
          `Owned by stack ${orphan.stack}, and declared by no playbook${orphan.protected ? '; protected' : ''}`,
        ),
        ...authorTexts(orphan, now, 'fact'),
      ],
      users: null,
    },
  });
}

function conflictEntry({ urn, stacks }: OrphansReport['conflicts'][number], names: ResourceNames | undefined): Entry {
  const named = namedEntry(names, { urn }, entry(escapeText(urn), { status: 'doubtful', rule: 'several-stacks' }));
  return { ...named, text: [named.text, escapeText(stacks.join(', '))].filter(Boolean).join(': ') };
}

function aliasEntry({ resource_id, urns }: OrphansReport['aliases'][number]): Entry {
  return entry(escapeText(resource_id), { status: 'doubtful', rule: 'several-names', details: urns.map(escapeText) });
}

function headlineOf(report: OrphansReport): string {
  const { orphans, grants, unmanaged } = report;
  if (orphans.length > 0) return `Orphans (${orphans.length})`;
  if (unmanaged?.resources.length) return `Unmanaged resources (${unmanaged.resources.length})`;
  return grants.length > 0 ? `Unrecorded grants (${grants.length})` : orphanCount(report);
}

function summaryLine(report: OrphansReport): string {
  const { orphans, conflicts, grants, unmanaged } = report;
  const strangers = unmanaged?.resources.length ?? 0;
  const counts = [
    ...(orphans.length > 0 || strangers === 0 ? [orphanCount(report)] : []),
    ...(strangers === 0 ? [] : [count(strangers, 'unmanaged resource')]),
    ...(conflicts.length === 0 ? [] : [count(conflicts.length, 'conflict')]),
    ...(grants.length === 0 ? [] : [`${count(grants.length, 'grant')} that the log does not record`]),
  ];
  const protectedOnes = orphans.filter((orphan) => orphan.protected).length;
  const kept = protectedOnes === 0 ? '' : `; ${protectedOnes} protected`;
  return `${counts.join(', ')}${kept}.${unmanaged === undefined ? '' : ` ${managedText(unmanaged)}.`}`;
}

function removalLines(
  { unmanaged, states }: OrphansReport,
  removal: WrittenRemoval,
  names: ResourceNames | undefined,
): readonly Line[] {
  const { file, steps, kept } = removal;
  const unwritten = `so ${escapeText(file)} was not written.`;
  const without = unmanaged?.resources.length
    ? [
        `${kept.length === 0 ? 'No --target names a resource to delete' : 'All of these stay'}, ${unwritten}`,
        ...unmanagedWaysOut(unmanaged, states !== undefined),
      ]
    : [`There is nothing to delete, ${unwritten}`];
  return [
    ...cautionLines(removal),
    ...keptLines(removal, names),
    '',
    ...(steps === 0 ? without : reviewLines(removal)),
  ];
}

const cautionLines = ({ cautions = [] }: WrittenRemoval): readonly Line[] => cautions.map(escapeText);

function keptLines({ kept }: WrittenRemoval, names: ResourceNames | undefined): readonly Line[] {
  const lines = kept.flatMap(({ urn, why, couldGoToo = [] }): readonly Line[] => {
    const targets = couldGoToo.map((one) => `      ${escapeText(shellCommand(['--target', one]))}`);
    const offer = `    ${targets.length === 1 ? 'This' : 'These'} could go too, if you add:`;
    return [
      `  ${nameOf(names, { urn })}: ${namedText(escapeHint(why), names)}`,
      ...(targets.length === 0 ? [] : [offer, { snippet: targets.join('\n') }]),
    ];
  });
  return lines.length === 0 ? [] : ['', 'Not to be deleted:', ...lines];
}

function reviewLines({ steps, command }: WrittenRemoval, isRest = false): readonly Line[] {
  const which = isRest ? 'the rest' : steps === 1 ? 'it' : `these ${steps}`;
  return [`To delete ${which}, review the playbook that was written:`, { command }];
}

function orphanCount(report: OrphansReport): string {
  const { orphans, diagnostics } = report;
  if (orphans.length > 0) return count(orphans.length, 'orphan');
  if (diagnostics.some(({ code }) => code === 'OTHER_TARGET')) return 'Nothing to check at this target';
  if (diagnostics.some(({ code }) => code === 'OPEN_INTENT')) return 'An unfinished create may have left an orphan';
  if (hasNoStack(report))
    return orphansGaps(report).length === 0 ? 'Nothing is unmanaged' : 'Nothing unmanaged among what was checked';
  return orphansGaps(report).length === 0 ? 'No orphans' : 'Nothing orphaned among what was checked';
}

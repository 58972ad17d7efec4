import type { Severity } from '../../core/codes/entry.ts';
import { hintText } from '../../core/command-hints.ts';
import { type Diagnostic, detailWithUses, inOwnFile, type SourcePosition } from '../../core/diagnostics.ts';
import { distinctBy } from '../../core/distinct.ts';
import { diagnosticKey } from '../human/diagnostics.ts';
import { withSharedDoubtsOnce } from '../human/group-by-cause.ts';
import { DANGERS } from '../model/danger-kinds.ts';
import { detailTexts } from '../model/details.ts';
import { type Entry, entryHead, failureTexts, lineText, type Section, type Status, type View } from '../model/view.ts';
import { escapeText, position } from '../text.ts';

/** The facts about the run that the formats for pipelines use. */
export interface RunContext {
  readonly command: string;
  readonly version: string;
  /** The playbook of the command line, for findings without a position. */
  readonly playbook: string | null;
  /** A file's path from the root of the repository. */
  pathOf(file: string): string;
}

/** A diagnostic, a danger or an entry, as an annotation or a SARIF result. */
export interface CiFinding {
  readonly rule: string;
  /** The same for each finding of a rule. */
  readonly title: string;
  readonly severity: Severity;
  readonly name: string | null;
  /** Escaped. */
  readonly lines: readonly string[];
  readonly source: SourcePosition | null;
}

const SEVERITIES: Readonly<Record<Status, Severity | null>> = {
  ok: null,
  skipped: 'note',
  changes: 'note',
  doubtful: 'warning',
  deviates: 'warning',
  failed: 'error',
};
const ORDER: readonly Severity[] = ['error', 'warning', 'note'];

/** Most severe first, because a forge shows only the first few. */
export function findingsOf(view: View): readonly CiFinding[] {
  const { dangers, diagnostics, sections } = withSharedDoubtsOnce(view);
  const ofDangers = dangers.map((danger): CiFinding => {
    const { kind, name, source } = danger;
    const { title } = DANGERS[kind];
    return { rule: kind, title, severity: 'warning', name, lines: [entryHead(danger)], source };
  });
  const ofEntries = sections.flatMap((section) => section.entries.flatMap((item) => entryFindings(item, section)));
  return [
    ...ofDangers,
    ...failureFindings(view),
    ...oneDoubtPerPlace(diagnostics).map((item) => diagnosticFinding(item)),
    ...ofEntries,
  ]
    .map((finding) => ({ ...finding, source: finding.source && inRepository(finding.source) }))
    .sort((a, b) => ORDER.indexOf(a.severity) - ORDER.indexOf(b.severity));
}

function failureFindings(view: View): readonly CiFinding[] {
  const title = 'Incomplete: something could not be read';
  return failureTexts(view).map((text) => ({
    rule: 'incomplete',
    title,
    severity: 'warning',
    name: null,
    lines: [text],
    source: null,
  }));
}

/** A doubtful value gets one annotation, however many steps inherit it. */
function oneDoubtPerPlace(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  const keyOf = (one: Diagnostic) =>
    one.code === 'DOUBTFUL_VALUE' && one.source !== null ? diagnosticKey(one) + position(one.source) : one;
  return distinctBy(diagnostics, keyOf, 'first');
}

/** The warnings that dangers quote, under their own codes. */
export function quotedFindings({ dangers }: View): readonly CiFinding[] {
  return dangers.flatMap(({ name, source, quotes = [] }) =>
    quotes.map((item) => ({ ...diagnosticFinding(item, { name, source }), source: source && inRepository(source) })),
  );
}

/** An installed module, like a shipped one, is no file that a forge could show. */
const INSTALLED = /(^|\/)node_modules\//;

export function inRepository(source: SourcePosition): SourcePosition {
  const own = inOwnFile(source);
  return own.usedAt !== undefined && INSTALLED.test(own.file) ? inRepository(own.usedAt) : own;
}

function entryFindings(item: Entry, section: Section): readonly CiFinding[] {
  const { rule, name, source } = item;
  const diagnosed = item.diagnostics.map((one) => diagnosticFinding(one, item));
  // One failure is one error.
  const severity = diagnosed.some((one) => one.severity === 'error') ? 'note' : SEVERITIES[item.status];
  if (severity === null) return diagnosed;
  const title = section.layout === 'list' ? section.title : `${section.title}: ${rule}`;
  const lines = [...entryTexts(item, section), ...(section.layout === 'list' ? [title] : [])];
  return [{ rule, title, severity, name, lines, source }, ...diagnosed];
}

export function diagnosticFinding(item: Diagnostic, owner?: Pick<Entry, 'name' | 'source'>): CiFinding {
  const { code, summary, severity, operation, hint } = item;
  const subject = item.address ?? item.urn ?? owner?.name ?? null;
  const lines = [
    `${subject === null ? '' : `${subject}: `}${hintText(detailWithUses(item)) || summary}`,
    ...(operation === null ? [] : [`operation: ${operation}`]),
    ...(hint === null ? [] : [`hint: ${hintText(hint)}`]),
  ].map(escapeText);
  const source = item.source ?? owner?.source ?? null;
  return { rule: code, title: `${code}: ${summary}`, severity, name: subject && escapeText(subject), lines, source };
}

export function entryTexts(item: Entry, section: Section): readonly string[] {
  const labels = section.layout === 'table' ? (section.columns ?? []).slice(1) : [];
  const details = item.details
    .flatMap(detailTexts)
    .map((detail, at) => (labels[at] ? `${labels[at]}: ${detail}` : detail));
  return [entryHead(item), ...details, ...item.remarks.map(hintText)];
}

/** The entries that are no findings, such as an inventory's resources. */
export function listingsOf({ sections }: View): readonly Pick<CiFinding, 'title' | 'lines'>[] {
  return sections.flatMap((section) => {
    const lines = section.entries.flatMap((item) => (item.status === 'ok' ? entryTexts(item, section) : []));
    return lines.length === 0 ? [] : { title: section.title, lines };
  });
}

/** Everything of a view that is no finding and no entry. */
export function summaryTexts({ title, sections, summary, closing }: View): readonly string[] {
  return [title, summary, ...sections.map(({ note }) => note), ...closing.map(lineText)].flatMap((text) => text || []);
}

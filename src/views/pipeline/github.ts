import { hintText } from '../../core/command-hints.ts';
import type { Diagnostic } from '../../core/diagnostics.ts';
import type { View } from '../model/view.ts';
import { escapeText } from '../text.ts';
import { type CiFinding, findingsOf, listingsOf, type RunContext, summaryTexts } from './findings.ts';

const COMMANDS = { error: 'error', warning: 'warning', note: 'notice' } as const;

type Annotation = Pick<CiFinding, 'severity' | 'title' | 'lines' | 'source'>;

/** Workflow commands of GitHub Actions, one a line. */
export function renderGithub(view: View, context: RunContext): string {
  const findings = findingsOf(view);
  const notice = (title: string, lines: readonly string[]): readonly Annotation[] =>
    lines.length === 0 ? [] : [{ severity: 'note', title, lines, source: null }];
  const annotations = [
    ...findings.filter(({ severity }) => severity !== 'note'),
    ...notice(`infra ${context.command}`, summaryTexts(view)),
    ...findings.filter(({ severity }) => severity === 'note'),
    ...listingsOf(view).flatMap(({ title, lines }) => notice(title, lines)),
  ];
  return annotations.map((item) => commandLine(item, context)).join('');
}

/** The annotation of a problem that is the job's own, and so in no report and no file. */
export function diagnosticCommand({ severity, code, detail, hint }: Diagnostic): string {
  const lines = (hint === null ? [detail] : [detail, hint]).map(hintText);
  return commandLine({ severity, title: code, lines, source: null }, { pathOf: (file) => file });
}

function commandLine({ severity, title, lines, source }: Annotation, { pathOf }: Pick<RunContext, 'pathOf'>): string {
  const inFile = source === null || source.isWholeFile ? '' : `line=${source.line},col=${source.column},`;
  const place = source === null ? '' : `file=${property(pathOf(source.file))},${inFile}`;
  const message = lines.map((line) => escapeText(line).replaceAll('%', '%25')).join('%0A');
  return `::${COMMANDS[severity]} ${place}title=${property(title)}::${message}\n`;
}

function property(text: string): string {
  return escapeText(text).replace(/[%:,]/g, encodeURIComponent);
}

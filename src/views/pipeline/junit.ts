import { type Diagnostic, isError } from '../../core/diagnostics.ts';
import { DANGERS } from '../model/danger-kinds.ts';
import { type Entry, entryHead, failureTexts, type Section, type Status, type View } from '../model/view.ts';
import { block, escapeText } from '../text.ts';
import { diagnosticFinding, entryTexts, inRepository, type RunContext, summaryTexts } from './findings.ts';

interface TestCase extends Pick<Entry, 'name' | 'rule' | 'source'> {
  readonly result: 'passed' | 'skipped' | 'failure';
  readonly message: string;
  readonly lines: readonly string[];
}

const RESULTS: Readonly<Record<Status, TestCase['result']>> = {
  ok: 'passed',
  changes: 'passed',
  doubtful: 'passed',
  skipped: 'skipped',
  deviates: 'failure',
  failed: 'failure',
};

/** One suite, with a test for each entry and for each error of the run. */
export function renderJunit(view: View, context: RunContext): string {
  const name = `infra ${context.command}`;
  const found = [
    ...view.diagnostics.filter(isError).map(errorCase),
    ...view.sections.flatMap((section) => section.entries.map((item) => entryCase(item, section))),
  ];
  // Some servers fail a report without tests.
  const run: TestCase = { name, rule: 'ok', source: null, result: 'passed', message: '', lines: summaryTexts(view) };
  const cases = found.length === 0 ? [run] : withUniqueNames(found);
  const counted = (wanted: TestCase['result']) => cases.filter(({ result }) => result === wanted).length;
  const totals = { name, tests: cases.length, failures: counted('failure'), errors: 0 };
  const output = [
    ...view.dangers.map((danger) => `${DANGERS[danger.kind].title}: ${entryHead(danger)}`),
    ...view.diagnostics.filter((item) => !isError(item)).flatMap(diagnosticTexts),
    ...failureTexts(view).map((text) => `warning: ${text}`),
    ...summaryTexts(view),
  ];
  return block([
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites${attributes(totals)}>`,
    `  <testsuite${attributes({ ...totals, skipped: counted('skipped') })}>`,
    ...cases.flatMap((item) => caseLines(item, context)),
    `    <system-out>${content(output)}</system-out>`,
    '  </testsuite>',
    '</testsuites>',
  ]);
}

function errorCase(item: Diagnostic): TestCase {
  const { rule, name, title, lines, source } = diagnosticFinding(item);
  return { name: name === null ? rule : `${name}: ${rule}`, rule, source, result: 'failure', message: title, lines };
}

function entryCase(item: Entry, section: Section): TestCase {
  const error = item.diagnostics.find(isError);
  return {
    name: item.name,
    rule: error?.code ?? item.rule,
    source: item.source,
    result: error === undefined ? RESULTS[item.status] : 'failure',
    message: error?.summary ?? entryHead({ name: section.title, text: item.text }),
    lines: [...entryTexts(item, section), ...item.diagnostics.flatMap(diagnosticTexts)],
  };
}

function diagnosticTexts(item: Diagnostic): readonly string[] {
  const { severity, title, lines } = diagnosticFinding(item);
  return [`${severity} ${title}`, ...lines];
}

/** GitLab shows only one test of each name. */
function withUniqueNames(cases: readonly TestCase[]): readonly TestCase[] {
  const seen = new Map<string, number>();
  return cases.map((item) => {
    const number = (seen.get(item.name) ?? 0) + 1;
    seen.set(item.name, number);
    return number === 1 ? item : { ...item, name: `${item.name} (${number})` };
  });
}

function caseLines({ name, rule, source, result, message, lines }: TestCase, context: RunContext): readonly string[] {
  const at = source && inRepository(source);
  const place = at && { file: context.pathOf(at.file), line: at.line };
  const body =
    result === 'failure'
      ? `<failure${attributes({ type: rule, message })}>${content(lines)}</failure>`
      : `<system-out>${content(lines)}</system-out>`;
  return [
    `    <testcase${attributes({ name, classname: `infra ${context.command}`, ...place })}>`,
    ...(result === 'skipped' ? [`      <skipped${attributes({ message })}/>`] : []),
    `      ${body}`,
    '    </testcase>',
  ];
}

function attributes(values: Readonly<Record<string, string | number>>): string {
  return Object.entries(values)
    .map(([key, value]) => ` ${key}="${xml(String(value))}"`)
    .join('');
}

/** Jenkins and GitLab publish the file that `[[ATTACHMENT|path]]` names. */
function content(lines: readonly string[]): string {
  return lines.map(xml).join('\n').replaceAll('[[ATTACHMENT|', '[[ATTACHMENT\\|');
}

const ENTITIES: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };

/** XML has no way to write U+FFFE and U+FFFF. */
function xml(text: string): string {
  return escapeText(text).replace(/[&<>"\ufffe\uffff]/g, (character) => ENTITIES[character] ?? '\ufffd');
}

import { distinctHints, type Hint, hintOf, hintText, joinHints } from '../../core/advice.ts';
import { isRelated } from '../../core/changes/baseline.ts';
import type { DescribedDanger } from '../../core/changes/dangers.ts';
import { type Danger, otherStacksOf, ranked } from '../../core/changes/dangers.ts';
import type { FieldGrant } from '../../core/changes/field-dangers.ts';
import type { Diagnostic } from '../../core/diagnostics.ts';
import type { PlanStep } from '../../core/documents/plan.ts';
import type { DriftReport } from '../../core/documents/reports.ts';
import { groupBy } from '../../core/graph.ts';
import { nameInUrn } from '../../core/steps/address.ts';
import { stackList } from '../../core/steps/phrases.ts';
import { objectOf } from '../../core/values/value.ts';
import { count, escapeHint, escapeText } from '../text.ts';
import { lastAuthorText } from './authors.ts';
import { type DangerLine, notQuotedBy } from './danger-kinds.ts';
import { valueText } from './values.ts';
import type { Detail, ResourceNames } from './view.ts';
import { subjectOf, verbOf } from './words.ts';

type Wording = Pick<DangerLine, 'text' | 'parts' | 'role' | 'reason'>;

/** `doubtOf` says why a step's change may not take place, if there is such a reason. */
export function stepDangerLines<Step extends PlanStep>(
  steps: readonly Step[],
  doubtOf: (step: Step) => string | null,
): readonly DangerLine[] {
  const lost = lostNames(steps);
  const lines = steps.flatMap((step) =>
    step.dangers
      .filter((danger) => !('isInDiff' in danger))
      .map((danger) => {
        const { text, ...wording } = dangerWording(step, danger);
        const doubt = doubtOf(step);
        const line = doubt === null ? text : `${text} (${doubt})`;
        const quotes = step.diagnostics.filter((item) => isQuotedBy(danger, item));
        const name = escapeText(step.address);
        const sentence = withCodesAndHints(line, quotes);
        const isSubtle = danger.kind === 'role-gained' && !('grant' in danger);
        const [{ source }, { kind }] = [step, danger];
        const brief = kind === 'data-loss' ? withCodesAndHints(withoutListed(line, step, lost), quotes) : undefined;
        const identity = { kind, name, resource: step.address, source };
        return { ...identity, text: hintText(sentence), sentence, brief, ...wording, quotes, isSubtle };
      }),
  );
  return ranked(lines);
}

/** A step's entry has its values. So its dangers of one kind become one, which only names the fields. */
export function withoutValuesIn<Step extends PlanStep>(
  steps: readonly Step[],
  { names, brief }: Detail,
): readonly Step[] {
  if (names?.showsUrns !== false || brief) return steps;
  return steps.map((step) => {
    const alike = groupBy(step.dangers, (danger) => (shortWords(step, danger) === null ? danger : danger.kind));
    const dangers = [...alike.values()].flatMap(([first, ...others]): readonly Danger[] => {
      if (first === undefined) return [];
      const words = new Set([first, ...others].flatMap((danger) => shortWords(step, danger) ?? []));
      return [words.size === 0 ? first : { kind: first.kind, path: null, text: [...words].join(', ') }];
    });
    return dangers.length === 0 ? step : { ...step, dangers };
  });
}

/** Null if the danger's text repeats no values of the step's entry. */
function shortWords({ change, diff, unmanaged_fields = [] }: PlanStep, danger: Danger): string | null {
  if (!('text' in danger) || danger.path === null) return null;
  const { kind, path, text } = danger;
  if (kind === 'outside-change') return path + (/; no apply [^;]*$/.exec(text)?.[0].replace(/^; (.*)/, ' ($1)') ?? '');
  const shown = [...Object.keys(diff), ...unmanaged_fields.map((field) => field.path)];
  if (change !== 'create' && !shown.some((field) => isRelated(field, path))) return null;
  if ((kind === 'public-access' || kind === 'data-expiry') && text.startsWith(`${path} `))
    return text.startsWith(`${path} no longer `) ? text : path;
  // As in `it lets requests through the perimeter: { … }`.
  return /^([^[{:]*): [[{].*[\]}]$/.exec(text)?.[1] ?? null;
}

/** The URNs and the full names of the resources that have a line under "Data lost". */
function lostNames(steps: readonly PlanStep[]): ReadonlySet<string> {
  const lost = steps.filter(({ dangers }) => dangers.some(({ kind }) => kind === 'data-loss'));
  return new Set(lost.flatMap(({ urn }) => (urn === null ? [] : [escapeText(urn), nameIn(urn)])));
}

function nameIn(urn: string): string {
  return escapeText(nameInUrn(urn));
}

/** The list of names that ends a sentence. */
const LAST_LIST = /(?<=(?: in|:) )[^\s,]+(?:, [^\s,]+)*(?=\.(?: |$)|, and \d+ more)/g;

/** Counts the contents that are `lost`. A warning lists them by URN, or by their name inside the step's resource. */
function withoutListed(line: string, { urn }: PlanStep, lost: ReadonlySet<string>): string {
  return line.replace(LAST_LIST, (list) => {
    const names = list.split(', ');
    const others = names.filter((name) => !lost.has(name) && !lost.has(`${nameIn(urn ?? '')}/${name}`));
    const listed = names.length - others.length;
    return listed === 0 ? list : [...others, `${count(listed, 'resource')} of this list`].join(', ');
  });
}

/** A sentence for the end of a summary, with a space before it. Empty unless a step has the danger `other-stack`. */
export function otherStacksSentence(steps: readonly PlanStep[], verb: 'changes' | 'changed'): string {
  const stacks = otherStacksOf(steps);
  return stacks.length === 0 ? '' : escapeText(` It ${verb} resources of ${stackList(stacks)}.`);
}

function isQuotedBy(danger: Danger, { code, severity, detail }: Diagnostic): boolean {
  if (severity === 'error' || detail === '' || 'grant' in danger) return false;
  if (danger.kind === 'dropped-field') return code === 'FIELD_DROPPED' && detail.startsWith(`${danger.path} `);
  return 'contents' in danger ? danger.contents.includes(detail) : danger.text === detail;
}

function withCodesAndHints(line: string, quotes: readonly Diagnostic[]): Hint {
  const codes = new Set(quotes.map(({ code }) => ` [${code}]`));
  const hints = distinctHints(quotes.map(hintOf).filter((hint) => hint !== null));
  return joinHints([line + escapeText([...codes].join('')), ...hints.map(escapeHint)], ' Hint: ');
}

/** The steps without the warnings that `dangers` print. */
export function withoutQuoted<Step extends PlanStep>(
  steps: readonly Step[],
  dangers: readonly DangerLine[],
): readonly Step[] {
  const quoting = groupBy(
    dangers.filter(({ quotes }) => quotes?.length),
    ({ name }) => name,
  );
  if (quoting.size === 0) return steps;
  return steps.map((step) => {
    const own = quoting.get(escapeText(step.address));
    return own ? { ...step, diagnostics: notQuotedBy(step.diagnostics, own) } : step;
  });
}

/** A short report has the values and the authors in the resource's entry, and here one line for each kind of danger. */
export function driftDangerLines(report: DriftReport, now: number, names?: ResourceNames): readonly DangerLine[] {
  const remarks = groupBy(report.diagnostics, ({ urn }) => urn);
  const isShort = names?.showsUrns === false;
  const lines = report.resources.flatMap(({ urn, stack, dangers = [], source = null, changed_by }) => {
    const named = dangers.length === 0 ? undefined : names?.of(urn, stack);
    const name = escapeText(named?.step ?? urn);
    const quotesOf = (danger: Danger) => remarks.get(urn)?.filter((item) => isQuotedBy(danger, item)) ?? [];
    // No entry has a dropped field, or the words of a quoted warning.
    const isInEntry = (danger: Danger) => isShort && danger.kind !== 'dropped-field' && quotesOf(danger).length === 0;
    return [...groupBy(dangers, (danger) => (isInEntry(danger) ? danger.kind : danger)).values()].flatMap((alike) => {
      const [danger] = alike;
      if (danger === undefined) return [];
      const { kind, path } = danger;
      const what = escapeText(isInEntry(danger) ? [...new Set(alike.map(withoutValues))].join(', ') : danger.text);
      const detail = kind === 'dropped-field' ? escapeText(path ?? '') : what;
      const author = kind === 'dropped-field' || isShort ? '' : lastAuthorText({ changed_by }, now);
      const quotes = quotesOf(danger);
      // A field that many steps have dropped is told once, so its text is the same for all.
      const subject = named === undefined || kind === 'dropped-field' ? '' : `${named.words}: `;
      const sentence = withCodesAndHints(`${subject}${what}${author}`, quotes);
      return { kind, name, resource: urn, text: hintText(sentence), sentence, parts: [name, detail], source, quotes };
    });
  });
  return ranked(lines);
}

/** A text that starts with its field goes on with values. Any other says what happened, as who gained a role. */
function withoutValues({ path, text }: DescribedDanger): string {
  const [field = ''] = text.split(' ', 1);
  const outermost = (key: string) => key.split(/[.[]/, 1).join('');
  return path !== null && outermost(field) === outermost(path) ? field : text;
}

export function dangerWording(step: PlanStep, danger: Danger): Wording {
  const subject = subjectOf(step).text;
  if ('grant' in danger) return grantWording(danger.grant, danger.kind === 'role-lost' ? 'loses' : 'gains', subject);
  if ('contents' in danger) {
    const removal = `${verbOf(step.change === 'replace' ? 'replace' : 'delete', step.words).base} ${subject}`;
    return { text: [removal, escapeText(danger.contents)].filter(Boolean).join('. '), parts: [subject] };
  }
  if (danger.kind === 'dropped-field')
    return { text: escapeText(danger.text), parts: [step.address, danger.path ?? ''].map(escapeText) };
  const reason = escapeText(danger.text);
  const text = `${subject}: ${reason}`;
  // Only the text says which access comes or goes, and who owns or manages the resource.
  return {
    text,
    reason,
    parts: [['role-lost', 'role-gained', 'other-stack', 'managed-elsewhere'].includes(danger.kind) ? text : subject],
  };
}

function grantWording({ resource, condition, ...grant }: FieldGrant, verb: string, subject: string): Wording {
  const [member, role] = [escapeText(grant.member), escapeText(grant.role)];
  const on = `on ${resource === null ? subject : escapeText(resource)}`;
  const place = condition === null ? on : `${on} when ${valueText(objectOf(condition)['expression'] ?? condition)}`;
  return { text: `${member} ${verb} ${role} ${place}`, role, parts: [member, role, place] };
}

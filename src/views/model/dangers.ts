import type { DescribedDanger } from '../../core/changes/dangers.ts';
import { type Danger, otherStacksOf, ranked } from '../../core/changes/dangers.ts';
import type { FieldGrant } from '../../core/changes/field-dangers.ts';
import { distinctHints, type Hint, hintText, joinHints } from '../../core/command-hints.ts';
import { contentsSentence, type Diagnostic } from '../../core/diagnostics.ts';
import type { PlanStep } from '../../core/documents/plan.ts';
import type { DriftReport } from '../../core/documents/reports.ts';
import { nameInUrn } from '../../core/steps/address.ts';
import { stackList } from '../../core/steps/reason-phrases.ts';
import { topField } from '../../core/value-paths.ts';
import { objectOf } from '../../core/values/value.ts';
import { count, escapeHint, escapeText } from '../text.ts';
import { lastAuthorText } from './authors.ts';
import { type DangerLine, gravestFirst, notQuotedBy } from './danger-kinds.ts';
import { ARROW } from './details.ts';
import { NO_TITLE, type TitleOf, titledProse, titlesIn, valuesOf } from './place-names.ts';
import { untoldValues, withTheirValues } from './plan/danger-values.ts';
import { namedText } from './resource-names.ts';
import { valueText } from './values.ts';
import type { Detail, ResourceNames } from './view.ts';
import { subjectSentence, verbOf } from './words.ts';

type Wording = Pick<DangerLine, 'text' | 'parts' | 'grant' | 'grantedOn' | 'halves'>;
/** `values` are those of the step's diff that the danger's own text lacks. */
type Naming = Pick<Detail, 'names' | 'places'> & { readonly values?: string };

/** `doubtOf` says why a step's change may not take place, if there is such a reason. */
export function stepDangerLines<Step extends PlanStep>(
  steps: readonly Step[],
  doubtOf: (step: Step) => string | null,
  detail: Partial<Detail> = {},
): readonly DangerLine[] {
  const { names, places, startsWithDangers } = detail;
  const lost = lostNames(steps);
  const lines = steps.flatMap((step) =>
    step.dangers
      .filter((danger) => !('isInDiff' in danger || 'isOnlyInJson' in danger))
      .map((danger) => {
        const warnings = step.diagnostics.filter((item) => isQuotedBy(danger, item));
        const coded = startsWithDangers ? [] : warnings;
        const values = untoldValues(step, danger, warnings, detail);
        const naming = { names, places: warnings.length === 0 ? places : undefined, values };
        const doubt = doubtOf(step);
        const ending = doubt === null ? '' : ` (${doubt})`;
        const quoted = warnings.map(({ detail }) => detail);
        const { text, grant, halves, ...wording } = dangerWording(step, danger, naming, quoted);
        const sentence = withCodesAndHints(text + ending, coded);
        const counted = () =>
          dangerWording(
            step,
            danger,
            naming,
            warnings.map((one) => withoutListed(one, step, lost)),
          );
        return {
          kind: danger.kind,
          ...(isBroadGrant(danger) && { heading: 'broad-role' as const }),
          ...(danger.kind === 'role-gained' && !('grant' in danger) && WIDER_ACCESS),
          name: escapeText(step.address),
          resource: step.address,
          source: step.source,
          text: hintText(sentence),
          sentence,
          brief: danger.kind === 'data-loss' ? withCodesAndHints(counted().text + ending, coded) : undefined,
          ...wording,
          grant: grant && { ...grant, after: grant.after + ending },
          halves:
            doubt === null && halves
              ? { ...halves, reason: hintText(withCodesAndHints(halves.reason, coded)) }
              : undefined,
          quotes: warnings,
        };
      }),
  );
  // A program groups the dangers by their kind.
  return names === undefined ? ranked(lines) : gravestFirst(lines);
}

const WIDER_ACCESS = { heading: 'wider-access' } as const;

export function isBroadGrant(danger: Danger): danger is Extract<Danger, { grant: FieldGrant }> {
  return danger.kind === 'role-gained' && 'grant' in danger && danger.grant.isBroad === true;
}

/** The URNs and the full names of the resources that have a line under "Data lost". */
function lostNames(steps: readonly PlanStep[]): ReadonlySet<string> {
  const lost = steps.filter(({ dangers }) => dangers.some(({ kind }) => kind === 'data-loss'));
  return new Set(lost.flatMap(({ urn }) => (urn === null ? [] : [urn, nameInUrn(urn)])));
}

/** The warning's detail, in which the contents that are `lost` are only counted. */
function withoutListed(warning: Diagnostic, { urn }: PlanStep, lost: ReadonlySet<string>): Hint {
  const contents = warning.inReport?.contents;
  if (contents === undefined) return warning.detail;
  const others = contents.names.filter((name) => !lost.has(name) && !lost.has(`${nameInUrn(urn ?? '')}/${name}`));
  const listed = contents.names.length - others.length;
  if (listed === 0) return warning.detail;
  return contentsSentence({ ...contents, names: [...others, `${count(listed, 'resource')} of this list`] });
}

/** A sentence for the end of a summary, with a space before it. Empty unless a step has the danger `other-stack`. */
export function otherStacksSentence(steps: readonly PlanStep[], verb: 'changes' | 'changed'): string {
  const stacks = otherStacksOf(steps);
  return stacks.length === 0 ? '' : escapeText(` It ${verb} resources of ${stackList(stacks)}.`);
}

function isQuotedBy(danger: Danger, { code, severity, detail, inReport }: Diagnostic): boolean {
  if (severity === 'error' || detail === '' || 'grant' in danger) return false;
  if (danger.kind === 'dropped-field')
    return (code === 'FIELD_DROPPED' ? inReport?.field : inReport?.openEdit) === danger.path;
  return 'contents' in danger ? code === 'CONTENTS_GO' && danger.contents !== '' : danger.text === hintText(detail);
}

function withCodesAndHints(line: string, quotes: readonly Diagnostic[]): Hint {
  const codes = new Set(quotes.map(({ code }) => ` [${code}]`));
  const hints = distinctHints(quotes.map(({ hint }) => hint).filter((hint) => hint !== null));
  return joinHints([line + escapeText([...codes].join('')), ...hints.map(escapeHint)], ' Hint: ');
}

/** The steps without the warnings that `dangers` print. If those print only the details, the steps keep the rest. */
export function withoutQuoted<Step extends PlanStep>(
  steps: readonly Step[],
  dangers: readonly DangerLine[],
  { startsWithDangers }: Pick<Detail, 'startsWithDangers'> = {},
): readonly Step[] {
  const quoting = Map.groupBy(
    dangers.filter(({ quotes }) => quotes?.length),
    ({ name }) => name,
  );
  if (quoting.size === 0) return steps;
  return steps.map((step) => {
    const own = quoting.get(escapeText(step.address));
    if (own === undefined) return step;
    const others = notQuotedBy(step.diagnostics, own);
    const all = step.diagnostics.map((one) => (others.includes(one) ? one : { ...one, detail: '' }));
    return { ...step, diagnostics: startsWithDangers ? all : others };
  });
}

/** A short report has one line for each kind of danger. Authors stand in the entry, and so do values that were just above. */
export function driftDangerLines(
  report: DriftReport,
  now: number,
  names?: ResourceNames,
  startsWithDangers = false,
): readonly DangerLine[] {
  const remarks = Map.groupBy(report.diagnostics, ({ urn }) => urn);
  const isShort = names?.showsUrns === false;
  const lines = report.resources.flatMap((item) => {
    const { urn, stack, dangers = [], source = null } = item;
    const named = dangers.length === 0 ? undefined : names?.of(urn, stack);
    const name = escapeText(named?.step ?? urn);
    const quotesOf = (danger: Danger) => remarks.get(urn)?.filter((one) => isQuotedBy(danger, one)) ?? [];
    // No entry has a dropped field, or the words of a quoted warning.
    const isInEntry = (danger: Danger) => isShort && danger.kind !== 'dropped-field' && quotesOf(danger).length === 0;
    return [...Map.groupBy(dangers, (danger) => (isInEntry(danger) ? danger.kind : danger)).values()].flatMap(
      (alike) => {
        const [danger] = alike;
        if (danger === undefined) return [];
        const { kind, path } = danger;
        const what = escapeText(isInEntry(danger) ? [...new Set(alike.map(withoutValues))].join(', ') : danger.text);
        const valued = isInEntry(danger) && startsWithDangers ? escapeText(withTheirValues(alike)) : what;
        const detail = kind === 'dropped-field' ? escapeText(path ?? '') : what;
        const quotes = quotesOf(danger);
        const places = quotes.length === 0 ? report.place_names : undefined;
        const author = kind === 'dropped-field' || isShort ? '' : lastAuthorText(item, now, places);
        // A field that many steps have dropped is told once, so its text is the same for all.
        const subject = named === undefined || kind === 'dropped-field' ? '' : `${named.titledWords(places)}: `;
        const sentence = withCodesAndHints(
          `${subject}${hintText(titledProse(valued, places, valuesOf(item), { byClause: true }))}${author}`,
          quotes,
        );
        const line = {
          kind,
          name,
          resource: urn,
          text: hintText(sentence),
          sentence,
          parts: [name, detail],
          source,
          quotes,
        };
        // A grant has no path.
        return kind === 'role-gained' && path !== null ? { ...line, ...WIDER_ACCESS } : line;
      },
    );
  });
  return ranked(lines);
}

/** A text that starts with its field goes on with values. Any other says what happened, as who gained a role. */
function withoutValues({ path, text, subject }: DescribedDanger): string {
  return path !== null && subject !== undefined && topField(subject) === topField(path) ? subject : text;
}

/** `quoted` has the details of the warnings that the danger repeats, with their resources as data. */
export function dangerWording(
  step: PlanStep,
  danger: Danger,
  naming: Naming = {},
  quoted: readonly Hint[] = [],
): Wording {
  if ('grant' in danger)
    return grantWording(step, danger.grant, danger.kind === 'role-lost' ? 'loses' : 'gains', naming);
  const { names, places, values = '' } = naming;
  const plain = namedText(subjectSentence(step, NO_TITLE), names);
  const subject = places
    ? namedText(
        subjectSentence(
          step,
          titlesIn(places, () => plain),
        ),
        names,
      )
    : plain;
  const worded = (prose: Hint) =>
    namedText(escapeHint(titledProse(prose, places, valuesOf(step), { byClause: true })), names);
  if ('contents' in danger) {
    const removal = `${verbOf(step.change === 'replace' ? 'replace' : 'delete', step.words).base} ${subject}${values && `: ${values}`}`;
    const contents = worded(quoted.length === 0 ? danger.contents : joinHints(quoted, ' '));
    const halves = quoted.length === 0 ? undefined : { subject: removal, reason: contents };
    return { text: [removal, contents].filter(Boolean).join('. '), halves, parts: [plain] };
  }
  if (danger.kind === 'dropped-field')
    return { text: worded(danger.text), parts: [step.address, danger.path ?? ''].map(escapeText) };
  const reason = withValues(worded(quoted[0] ?? danger.text), values, danger);
  const text = `${subject}: ${reason}`;
  // Only the text says which access comes or goes, and who owns or manages the resource.
  return {
    text,
    halves: { subject, reason },
    parts: [['role-lost', 'role-gained', 'other-stack', 'managed-elsewhere'].includes(danger.kind) ? text : plain],
  };
}

/** `tier: small → large` says more than a text of the field and its new value, and takes its place. */
function withValues(words: string, values: string, { path, subject, text }: DescribedDanger): string {
  if (values === '') return words;
  if (path === null) return `${values}. ${words}`;
  if (subject === undefined || !text.startsWith(subject) || !values.startsWith(`${subject}: `))
    return `${words} (${values})`;
  const sides = values.slice(subject.length + 2);
  return sides.endsWith(ARROW + words.slice(subject.length).replace(/^:? /, '')) ? values : `${words} (${sides})`;
}

function grantWording(step: PlanStep, grant: FieldGrant, verb: string, { names, places }: Naming): Wording {
  const { condition } = grant;
  const [member, role] = [escapeText(grant.member), escapeText(grant.role)];
  const when = condition === null ? '' : ` when ${valueText(objectOf(condition)['expression'] ?? condition)}`;
  const holder = (titleOf: TitleOf) =>
    grant.resource === null
      ? namedText(subjectSentence(step, titleOf), names)
      : escapeText(grant.resource) + titleOf(grant.resource);
  const resource = holder(NO_TITLE) + when;
  const titleOf = titlesIn(places, () => `${member} ${role} ${resource}`);
  const [before, after] = [`${member}${titleOf(member)} ${verb} `, `${titleOf(role)} on ${holder(titleOf)}${when}`];
  return {
    text: before + role + after,
    grant: { role, before, after },
    grantedOn: resource,
    parts: [member, role, `on ${resource}`],
  };
}

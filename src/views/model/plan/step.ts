import type { FieldDiff } from '../../../core/changes/change.ts';
import type { Hint } from '../../../core/command-hints.ts';
import { type Diagnostic, isError } from '../../../core/diagnostics.ts';
import { isOpenEdit } from '../../../core/documents/open-edits.ts';
import { goesWithContainer, isPending, type PlanStep, type Verdict } from '../../../core/documents/plan.ts';
import { firstQuoted } from '../../../core/steps/address.ts';
import { pendingWords } from '../../../core/steps/readiness.ts';
import { rewording } from '../../../core/values/readable-unknowns.ts';
import { isJsonObject, type JsonObject, jsonEquals, mapMembers, omit } from '../../../core/values/value.ts';
import { shellQuote } from '../../shell.ts';
import { escapeHint, escapeText } from '../../text.ts';
import { type EntryDetail, fieldDetail, isOfField, type ValueLine } from '../details.ts';
import { diffDetails, resetDetails, spellingDetails, unmanagedDetails } from '../diff.ts';
import { foldsParts } from '../folds.ts';
import { LIVE_ID, listedFields, partOf } from '../parts.ts';
import {
  type PlaceNames,
  titled,
  titledDiagnostics,
  titledProse,
  titledWords,
  titlesIn,
  valuesOf,
} from '../place-names.ts';
import { priceDetails } from '../prices.ts';
import { namedText } from '../resource-names.ts';
import { valueDetails } from '../values.ts';
import { type Detail, type Entry, type Status, type StepEntry, wantsEverything } from '../view.ts';
import { kindOf, MARKS, subjectOf, subjectOfChange, subjectTells, verbOf } from '../words.ts';
import { archiveRemark } from './archive-contents.ts';
import { preflightDetails } from './preflight.ts';
import { EXISTS_ALREADY, recordRemark, recordSequel } from './record-words.ts';
import { predecessorDetails, type Succession, successorDetails } from './successors.ts';

const VERDICTS: Readonly<Record<Verdict, EntryDetail | null>> = {
  in_sync: null,
  missing: fieldDetail('drift', 'owned, but gone'),
  modified: fieldDetail('drift', 'differs from the values recorded in the log'),
  untracked: fieldDetail('drift', 'it is live, but not adopted'),
  not_managed: null,
  unchecked: fieldDetail('drift', 'unchecked, the resource could not be read'),
};

export function stepEntry(step: PlanStep, options: Detail, succession?: Succession): StepEntry {
  const { places } = options;
  const { text: subject, mentioned } = subjectOfChange(
    step,
    titlesIn(places, () => subjectOf(step).text),
  );
  const { sign, ink } = MARKS[goesWithContainer(step) ? 'delete' : step.change];
  const act = actOf(step, options);
  return {
    name: escapeText(step.address),
    text: `${act} ${subject}`,
    sign,
    ink: step.held === null ? ink : 'dim',
    status: statusOf(step),
    rule: ruleOf(step, options),
    details: [
      ...urnOf(step, options.names),
      ...withoutDigestLabel(step, fieldsOf(step, mentioned, options, succession), options),
      ...priceDetails(step),
      ...remarksOf(step, options),
    ],
    remarks: [],
    diagnostics: titledDiagnostics(step.diagnostics, places, valuesOf(step)),
    source: step.source,
    resource: step.address,
    about: step,
    tally: tallyOf(step),
    part: foldsParts(options) ? partOf(step, places) : undefined,
    container: step.container,
    step,
    cause: causeOf(step)?.code,
    act,
    subject,
    // Later copies set these. If they had to add them, each copy would get a hidden class of its own.
    showsPosition: false,
    sequel: undefined,
    ...keeping(step),
  };
}

/** Programs match the rule with the JSON's `change`. */
function ruleOf(step: PlanStep, { isAnnotated }: Detail): string {
  if (step.held !== null) return 'held';
  if (step.change === 'none' && !isAnnotated && step.diagnostics.some(isOpenEdit)) return 'open_edit';
  return goesWithContainer(step) && !isAnnotated ? 'delete' : step.change;
}

export function withReadableUnknowns(step: PlanStep, options: Detail): PlanStep {
  const reword = step.withUnknowns && rewording(step.withUnknowns, wantsEverything(options));
  if (!reword) return step;
  const { input, desired, diff, leaves, resets } = step;
  const dangers = step.dangers.map((one) => ('grant' in one ? { ...one, grant: reword(one.grant) } : one));
  // With the same name on both sides, a line would not say why it is there.
  const shown = <T extends FieldDiff>(sides: T) => {
    const readable = reword(sides);
    return jsonEquals(readable.desired, readable.actual) ? sides : readable;
  };
  return {
    ...step,
    ...reword({ input, desired, resets }),
    diff: mapMembers(diff, shown),
    leaves: leaves?.map(shown),
    dangers,
  };
}

/** The line that `-v` adds. The address of a prune is its URN already. */
export function urnOf({ urn, address }: PlanStep, names: Detail['names']): readonly EntryDetail[] {
  return names?.showsUrns && urn !== null && urn !== address ? [fieldDetail('urn', escapeText(urn))] : [];
}

function tallyOf(step: PlanStep): string | undefined {
  if (step.held !== null) return undefined;
  const isDeleted = (step.change === 'delete' && step.present !== false) || goesWithContainer(step);
  if (isDeleted) return 'delete';
  const isProtectionOnly = step.change === 'none' && step.record === 'protect';
  return isProtectionOnly ? 'record the changed protection of' : undefined;
}

/** Why the step is held, escaped. */
export function holdSentence({ hold, held }: Pick<PlanStep, 'hold' | 'held'>): Hint {
  if (hold?.reason !== 'retained') return escapeHint(held ?? '');
  // JSON keeps the phrase's own words, which scripts may compare.
  return hold.isFound ? 'it existed before this stack' : escapeHint(hold.text);
}

export function holdDetails(step: PlanStep, places: PlaceNames): readonly EntryDetail[] {
  return step.held === null ? [] : [{ kind: 'hold', why: titledProse(holdSentence(step), places, valuesOf(step)) }];
}

export function keeping(step: PlanStep): Pick<Entry, 'keptBy' | 'keeper' | 'keptKind' | 'isInBlock'> {
  const { hold, held } = step;
  if (held === null || hold?.reason !== 'retained') return {};
  // The block of `unprotect` names each of its resources, so their entries may be folded.
  if (hold.isProtected)
    return hold.unprotect === undefined ? {} : { keptBy: holdSentence({ hold, held }), isInBlock: true };
  return {
    keptBy: holdSentence({ hold, held }),
    keeper: hold.keeper && escapeText(hold.keeper),
    keptKind: kindOf(step),
  };
}

function statusOf(step: PlanStep): Status {
  if (step.held !== null || step.change === 'skipped' || step.change === 'unknown') return 'skipped';
  if (step.change === 'blocked') return 'failed';
  if (isPending(step)) return 'changes';
  return doubtAbout(step) === null || step.namesNobody ? 'ok' : 'skipped';
}

/** A destroy or prune leaves the resource to another stack that claims it. */
export function staysForOthers({ change, reconcile, diagnostics }: PlanStep): boolean {
  return change === 'none' && reconcile === null && diagnostics.some(({ code }) => code === 'OTHER_STACK');
}

/**
 * The words for an API that a destroy or prune does not disable. Null for any other step. An API that the stack does
 * not own is not read, and so may be off.
 */
export function apiLeft({ change, record, diagnostics }: PlanStep): 'left enabled' | 'left alone' | null {
  if (change !== 'none' || !diagnostics.some(({ code }) => code === 'API_NOT_DISABLED')) return null;
  return record === null ? 'left alone' : 'left enabled';
}

/** It is the only such doubt that comes without a warning. */
export const NO_MEMBER = 'with no member to add';

/** A summary counts the edits themselves, also those of a step that changes something else. */
export const WITH_OPEN_EDIT = 'has an edit that apply does not send';

/** The words for a step that changes nothing, although its resource is not known to be as declared. */
export function doubtAbout({ change, reconcile, diagnostics, namesNobody }: PlanStep): string | null {
  if (change !== 'none' || reconcile === null) return null;
  if (namesNobody) return NO_MEMBER;
  if (diagnostics.some(({ code }) => code === 'INSTANCE_STOPPED')) return 'not checked';
  if (diagnostics.some(({ code }) => code === 'FAILED_STATE')) return 'in a failed state';
  if (diagnostics.some(({ code }) => code === 'ENTRY_LOST')) return 'not in the current version';
  if (diagnostics.some(({ code }) => code === 'OLDER_SOURCE')) return 'deployed from older content';
  if (diagnostics.some(({ code }) => code === 'EMPTY_NOT_SENT')) return 'without a declared empty value';
  if (diagnostics.some(({ code }) => code === 'CREATE_UNFINISHED')) return 'with an unfinished create';
  if (diagnostics.some(isOpenEdit)) return WITH_OPEN_EDIT;
  if (diagnostics.some(isAboutIdleEdit)) return 'edited without effect';
  return diagnostics.map(pendingWords).find((words) => words !== undefined) ?? null;
}

function isAboutIdleEdit({ code, severity }: Diagnostic): boolean {
  return severity !== 'note' && (code === 'EDIT_NOT_SENT' || code === 'PROTECTION_UNCHANGED');
}

/** The number of steps with each such doubt. */
export function countDoubts(steps: readonly PlanStep[]): Readonly<Record<string, number>> {
  const groups = Map.groupBy(
    steps.flatMap((step) => doubtAbout(step) ?? []),
    (words) => words,
  );
  return Object.fromEntries([...groups].map(([words, { length }]) => [words, length]));
}

function actOf(step: PlanStep, { names, places }: Detail): string {
  const { change } = step;
  if (change === 'none') return `${unchangedWords(step)}:`;
  if (change === 'blocked') return `${blockedWords(step, names)}:`;
  const why = step.held === null ? null : namedText(titledProse(holdSentence(step), places, valuesOf(step)), names);
  const held = why === null ? '' : `held (${why}), `;
  if (change === 'skipped') return `${held}skipped:`;
  if (change === 'unknown') return `${held}not read, so its change is not known:`;
  if (change === 'delete' && step.present === false) return `${held}already gone, nothing to delete:`;
  const { base } = verbOf(change, step.words);
  return why === null ? base : `${held}would ${base}`;
}

function causeOf({ change, diagnostics }: PlanStep): Diagnostic | undefined {
  return change === 'blocked' ? diagnostics.find(isError) : undefined;
}

function blockedWords(step: PlanStep, names: Detail['names']): string {
  const cause = causeOf(step);
  if (cause === undefined) return 'blocked';
  const blocker = cause.code === 'BLOCKED' ? cause.blocker?.step : undefined;
  if (blocker !== undefined) return `blocked by ${escapeText(names?.of(blocker)?.step ?? blocker)}`;
  const isImmutable = step.leaves?.some(({ changeable }) => changeable === 'no');
  // Some immutable fields, such as tags, have another way than a replacement.
  if (cause.code === 'UNSUPPORTED' && isImmutable && cause.replacement?.lead !== undefined)
    return 'requires replacement';
  return `blocked (${escapeText(cause.summary.replace(/^(?!Google|Yandex|Terraform)[A-Z](?![A-Z])/, (first) => first.toLowerCase()))})`;
}

function unchangedWords(step: PlanStep): string {
  const { present, record, reconcile } = step;
  if (reconcile === 'adopt' && record === null) {
    if (present === false) return 'not there';
    return step.found === 'leaves' ? 'found, and not adopted' : 'already owned, and unchanged';
  }
  const isDelete = reconcile === null;
  const doubt = doubtAbout(step);
  const recording = record === null ? '' : recordSequel(step, record, doubt === WITH_OPEN_EDIT);
  if (staysForOthers(step)) return `stays for another stack${recording}`;
  if (apiLeft(step) !== null) return `${apiLeft(step)}${recording}`;
  if (goesWithContainer(step)) return 'deleted with its container';
  if (isDelete || present === false) return `already gone${recording}`;
  return `${doubt ?? (step.found === 'records' ? EXISTS_ALREADY : 'unchanged')}${recording}`;
}

function fieldsOf(
  step: PlanStep,
  mentioned: ReadonlySet<string>,
  options: Detail,
  succession: Succession | undefined,
): readonly EntryDetail[] {
  if (!options.verbose && isBlockedByAnother(step)) return [];
  const { places } = options;
  const shown = (fields: JsonObject | null) => withoutOwnLabels(step, withoutResting(step, fields), options);
  const former = succession && { ...succession, applied: shown(succession.applied) };
  if (former && step.change === 'create') return successorDetails(former, shown(step.desired), places);
  if (former && step.change === 'delete') return predecessorDetails(former, shown(step.actual), places);
  switch (step.change) {
    case 'create':
    case 'unknown':
    case 'blocked':
      return Object.keys(step.diff).length > 0 && step.present === true
        ? diffDetails(step, 'change', places)
        : valueDetails(shown(step.desired), mentioned, places);
    case 'update':
    case 'move':
    case 'undelete':
      return diffDetails(step, 'change', places);
    case 'replace':
      // No update is sent, so there is none for the cloud to refuse.
      return diffDetails(
        { ...step, leaves: step.leaves?.map((leaf) => ({ ...leaf, changeable: 'yes' })) },
        'change',
        places,
      ).concat(resetDetails(step.resets, places));
    case 'adopt':
      return [...diffDetails(step, 'compare', places), ...unmanagedDetails(step, places)];
    case 'delete':
      return valueDetails(shown({ ...listedFields(step), ...step.actual }), mentioned, places);
    case 'read':
      return options.verbose ? valueDetails(step.input, mentioned, places) : [];
    case 'none':
      return goesWithContainer(step) ? valueDetails(listedFields(step), mentioned, places) : [];
    case 'skipped':
      return [];
  }
}

/** The label stays if it is the only difference, which is then in an input that no read returns. */
function withoutDigestLabel(
  { words }: PlanStep,
  fields: readonly EntryDetail[],
  detail: Detail,
): readonly EntryDetail[] {
  const label = words?.digestLabel;
  if (wantsEverything(detail) || label === undefined) return fields;
  const isLabel = ({ key, lead, sign }: ValueLine) => key === label && lead === '' && sign === undefined;
  const others = fields
    .filter((one) => !isOfField(one) || one.path !== `labels.${label}`)
    .map((one) => (isOfField(one) ? { ...one, lines: one.lines.filter((line) => !isLabel(line)) } : one));
  return others.length === 0 ? fields : others;
}

/** It was compared with nothing, and all its fields would bury the step that is at fault. */
function isBlockedByAnother({ change, diff, diagnostics }: PlanStep): boolean {
  return change === 'blocked' && Object.keys(diff).length === 0 && diagnostics.some(({ code }) => code === 'BLOCKED');
}

function withoutOwnLabels({ words }: PlanStep, fields: JsonObject, detail: Detail): JsonObject {
  if (wantsEverything(detail) || words?.ownerLabels === undefined || !isJsonObject(fields['labels'])) return fields;
  const labels = omit(fields['labels'], words.ownerLabels.concat(words.digestLabel ?? []));
  return Object.keys(labels).length === 0 ? omit(fields, ['labels']) : { ...fields, labels };
}

function withoutResting({ words }: PlanStep, fields: JsonObject | null): JsonObject {
  const resting = Object.entries(words?.atRest ?? {}).filter(([key, value]) => jsonEquals(fields?.[key], value));
  return omit(
    fields ?? {},
    resting.map(([key]) => key),
  );
}

function remarksOf(step: PlanStep, options: Detail): readonly EntryDetail[] {
  const { places } = options;
  const remarks: (EntryDetail | null)[] = [
    // The heading of any other change has the reason.
    ...(step.change === 'none' || step.change === 'blocked' ? holdDetails(step, places) : []),
    archiveRemark(step, options),
    presenceRemark(step),
    idRemark(step, places),
    addressRemark(step),
    recordRemark(step, options),
    step.drift === null || step.change === 'none' ? null : VERDICTS[step.drift],
    ...preflightDetails(step, places),
    ...(options.verbose
      ? [...spellingDetails(step.spellings, places), ...step.would_call.map((call) => callDetail(call, step, places))]
      : []),
  ];
  return remarks.filter((remark) => remark !== null);
}

/** The notes that most first plans have. Listings of steps show them only with `-v`. */
export function isRoutineNote({ change }: PlanStep, { code, severity, inReport }: Diagnostic): boolean {
  if (severity !== 'note') return false;
  return inReport?.isRoutine || code === 'WRITE_ONLY' || (code === 'NOT_VISIBLE' && change === 'create');
}

function presenceRemark(step: PlanStep): EntryDetail | null {
  if (step.present !== 'unknown' || step.change !== 'create') return null;
  if (step.diagnostics.some((item) => item.code === 'NOT_VISIBLE')) return null;
  return fieldDetail('not visible to this identity', 'if it already exists, the create will fail');
}

/** Digests and facts have the address, so it names a result by its reference even once the plan knows the value. */
function addressRemark({ change, address, unknown, depends_on }: PlanStep): EntryDetail | null {
  if (change !== 'create' || unknown.length > 0 || firstQuoted(address, depends_on) === undefined) return null;
  return fieldDetail('the value is known', 'the address keeps the reference, so that it never changes');
}

function idRemark(step: PlanStep, places: PlaceNames): EntryDetail | null {
  if (step.change === 'none' || step.change === 'read') return null;
  const id = step.resource_id;
  const known = [
    id === null || subjectTells(step, id)
      ? null
      : titled(places, (titleOf) => `id ${id}${titleOf(id)}`, subjectOf(step).text),
    step.state === null || isStateObvious(step) ? null : `state ${step.state}`,
  ];
  const text = known.filter((part) => part !== null).join(', ');
  if (text === '') return null;
  return { ...fieldDetail('live', escapeText(text)), ...(known[1] === null && { path: LIVE_ID }) };
}

/** A delete step's target exists, so a state that only says so is left out. */
function isStateObvious({ change, state, resource_id: id }: PlanStep): boolean {
  return change === 'delete' && id === null && !/delet|pend|clos|disab/i.test(state ?? '');
}

function callDetail(call: PlanStep['would_call'][number], { desired }: PlanStep, places: PlaceNames): EntryDetail {
  return 'argv' in call
    ? fieldDetail('runs', titledWords(call.argv, shellQuote, places, desired))
    : fieldDetail('sends', titledWords([call.method, call.url], escapeText, places, desired));
}

// Dangers come from changes, codes and values. A diagnostic's text may be quoted, but never decides.
import type { FieldDetails } from '../../core/changes/comparison.ts';
import type { Code } from '../../core/diagnostics.ts';
import { hasPendingWrite, type PlanStep } from '../../core/documents/plan.ts';
import type { DriftEntry } from '../../core/documents/reports.ts';
import { type Json, type JsonObject, objectOf } from '../../core/values/value.ts';
import { escapeText } from '../text.ts';
import { type Grant, grantsIn, isPublic, newOpenings } from './access.ts';
import { type Danger, type DangerKind, ranked } from './danger-kinds.ts';
import { outsideChanges } from './outside-changes.ts';
import { goesWithContainer } from './step.ts';
import { valueText } from './values.ts';
import { subjectOf, verbOf } from './words.ts';

type Found = Pick<Danger, 'kind' | 'text' | 'parts'>;

const BY_CODE: ReadonlyMap<string, DangerKind> = new Map<Code, DangerKind>([
  ['STOPS_WORKLOADS', 'stopped-workload'],
  ['RESTARTS', 'stopped-workload'],
  ['OPEN_TO_EVERYBODY', 'public-access'],
  ['GRANTS_LOST', 'role-lost'],
]);

/** Fields, and the value with which nothing runs. */
const STOPS: readonly (readonly [path: string, value: Json])[] = [
  ['settings.activationPolicy', 'NEVER'],
  ['scaling.manualInstanceCount', 0],
  ['targetSize', 0],
  ['initialNodeCount', 0],
];

/** `doubtOf` says why a step's change may not take place, if there is such a reason. */
export function stepDangers<Step extends PlanStep>(
  steps: readonly Step[],
  doubtOf: (step: Step) => string | null,
): readonly Danger[] {
  const replaced = new Set(steps.filter(({ change }) => change === 'replace').map(({ address }) => address));
  const dangers = steps.flatMap((step) => {
    const found = [...(mayChange(step) ? ofChange(step, replaced) : []), ...droppedFields(step.address, step)];
    const doubt = doubtOf(step);
    return found.map(({ kind, text, parts }) => ({
      kind,
      name: escapeText(step.address),
      text: doubt === null ? text : `${text} (${doubt})`,
      parts,
      source: step.source,
    }));
  });
  return ranked(dangers);
}

export function driftDangers(entries: readonly DriftEntry[]): readonly Danger[] {
  const dangers = entries.flatMap((item) => {
    const name = escapeText(item.urn);
    const isModified = item.drift === 'modified' && item.ignored === null;
    const live = objectOf(item.actual);
    const opened = isModified ? newOpenings(asDeclared(live, item.diff), live) : [];
    const exposures = opened.map((text): Found => ({ kind: 'public-access', text, parts: [name, text] }));
    const found = [...exposures, ...droppedFields(item.urn, item)];
    return found.map((one) => ({ ...one, name, source: item.source ?? null }));
  });
  return ranked(dangers);
}

/** A step that was not read counts, so that an offline plan shows what a pull request asks for. */
function mayChange(step: PlanStep): boolean {
  if (step.held !== null || (step.change === 'delete' && step.present === false)) return false;
  return hasPendingWrite(step) || step.change === 'unknown' || goesWithContainer(step);
}

function isDeletion(step: PlanStep): boolean {
  return step.change === 'delete' || goesWithContainer(step);
}

function ofChange(step: PlanStep, replaced: ReadonlySet<string>): readonly Found[] {
  const subject = subjectOf(step).text;
  const about = (kind: DangerKind, text: string): Found => ({ kind, text: `${subject}: ${text}`, parts: [subject] });
  const [before, after] = sidesOf(step);
  const warned = step.diagnostics.flatMap(({ code, detail }) => {
    const kind = BY_CODE.get(code);
    if (kind === undefined) return [];
    const found = about(kind, escapeText(detail));
    // Only the detail names the lost grants.
    return kind === 'role-lost' ? { ...found, parts: [found.text] } : found;
  });
  // A resource inside a replaced one is missing because of this plan.
  const isRemade = step.change === 'create' && step.depends_on.some((address) => replaced.has(address));
  return [
    ...removals(step, subject),
    ...warned,
    ...(step.change === 'update' ? stops(before, after) : []).map((text) => about('stopped-workload', text)),
    ...newOpenings(before, after).map((text) => about('public-access', text)),
    ...(step.change === 'move' ? [about('move', moveText(step))] : []),
    ...roleChanges(grantsIn(before, subject), grantsIn(after, subject)),
    ...(isRemade ? [] : outsideChanges(step)).map((text) => about('outside-change', text)),
  ];
}

/** The resource's fields before and after the step. */
function sidesOf(step: PlanStep): readonly [JsonObject, JsonObject] {
  const { change, desired, actual, diff } = step;
  if (isDeletion(step)) return [{ ...desired, ...actual }, {}];
  const isInPlace = change === 'update' || change === 'move';
  return isInPlace ? [actual ?? {}, asDeclared(actual ?? {}, diff)] : [{}, desired ?? {}];
}

function asDeclared(live: JsonObject, diff: PlanStep['diff']): JsonObject {
  return { ...live, ...Object.fromEntries(Object.entries(diff).map(([field, { desired }]) => [field, desired])) };
}

function moveText({ diff: { parent } }: PlanStep): string {
  const [from, to] = [parent?.actual, parent?.desired].map((name = null) => valueText(name));
  return `moves from ${from} to ${to}, and inherits other grants and policies`;
}

function stops(before: JsonObject, after: JsonObject): readonly string[] {
  const at = (fields: Json, path: string) =>
    path.split('.').reduce((value, key) => objectOf(value)[key] ?? null, fields);
  const reached = STOPS.filter(([path, value]) => at(after, path) === value && at(before, path) !== value);
  return reached.map(([path, value]) => `${path} becomes ${value}, which stops it`);
}

function removals(step: PlanStep, subject: string): readonly Found[] {
  const isReplaced = step.change === 'replace';
  // A removed grant is listed as a lost role.
  if (!(isReplaced || isDeletion(step)) || step.words?.noun === 'grant') return [];
  const text = `${verbOf(isReplaced ? 'replace' : 'delete', step.words).base} ${subject}`;
  const parts = [subject];
  const contents = step.diagnostics.filter(({ code }) => code === 'CONTENTS_GO');
  const losesData = step.losesData === true || contents.some(({ severity }) => severity !== 'note');
  const inFull = [text, contents.map(({ detail }) => escapeText(detail)).join(' ')].filter(Boolean).join('. ');
  const kinds: DangerKind[] = losesData ? ['data-loss'] : [];
  if (isReplaced) kinds.push('replacement');
  else if (!losesData) kinds.push('deletion');
  return kinds.map((kind) => ({ kind, text: kind === 'replacement' ? text : inFull, parts }));
}

function roleChanges(before: readonly Grant[], after: readonly Grant[]): readonly Found[] {
  const without = (grants: readonly Grant[], others: readonly Grant[]) =>
    grants.filter((grant) => !others.some(({ member, role }) => member === grant.member && role === grant.role));
  const found = (kind: DangerKind, verb: string, { member, role, place }: Grant): Found => ({
    kind,
    text: `${member} ${verb} ${role} on ${place}`,
    parts: [member, role, `on ${place}`],
  });
  return [
    ...without(after, before).map((grant) => found(isPublic(grant) ? 'public-access' : 'role-gained', 'gains', grant)),
    ...without(before, after).map((grant) => found('role-lost', 'loses', grant)),
  ];
}

function droppedFields(name: string, { dropped = [], leaves = [] }: FieldDetails): readonly Found[] {
  return dropped.map(({ path, actual }) => {
    const isCleared = leaves.some((leaf) => leaf.path === path && leaf.desired === null);
    const text = `${escapeText(path)} left the playbook and ${isCleared ? 'is cleared; it was' : 'stays'} ${valueText(actual)}`;
    return { kind: 'dropped-field', text, parts: [name, path].map(escapeText) };
  });
}

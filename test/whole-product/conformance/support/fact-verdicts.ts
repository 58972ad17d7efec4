import { isAtOrBelow } from '../../../../src/core/value-paths.ts';
import { type Json, jsonEquals, objectOf } from '../../../../src/core/values/value.ts';
import type { Outcome, PlannedProbe } from './fact-plans.ts';
import type { Fact, Probe } from './fact-probes.ts';
import type { RecordedKind } from './recorded.ts';
import { Recording } from './recording.ts';

const UNDECLARABLE = 'no step can declare it alone';
const EARLY_LINK = 'blocked, because the edit names a resource that does not exist';
const UNSEEN = 'the edit is no difference';

/** What may become of a field with each fact, and whether that is a fault. */
export const VERDICTS = {
  immutable: {
    'an update without a warning that names the field': true,
    'even `changeable: yes`': true,
    'an update with a warning': false,
    'an update, because Google or a refinement has a method or a rule for it': false,
    'blocked, because no read could confirm it': false,
    'blocked by a second source': false,
    [UNSEEN]: false,
    [UNDECLARABLE]: false,
  },
  updatable: {
    'blocked, with advice to replace, by no source': true,
    "blocked, because Google's description or a refinement calls it fixed": false,
    'blocked, because the API has no update or infra no method': false,
    [EARLY_LINK]: false,
    'an update': false,
    [UNSEEN]: false,
    [UNDECLARABLE]: false,
  },
  notReturned: {
    'compared, so the diff never ends': true,
    [UNSEEN]: true,
    'compared with the last applied value': false,
    [UNDECLARABLE]: false,
  },
  sensitive: { 'printed by a plan or a describe step': true, hidden: false },
  input: { 'refused as output only': true, accepted: false },
  method: {
    blocked: true,
    'blocked, because the method takes no such edit': false,
    'sent by that method': false,
    'sent by another request': false,
    [UNDECLARABLE]: false,
  },
} as const satisfies Record<Fact, Record<string, boolean>>;

type Verdict<Of extends Fact> = keyof (typeof VERDICTS)[Of];

export function verdictOn({ probe, unedited, edited, isPrinted }: Outcome): string {
  const { fact } = probe;
  if (fact === 'sensitive') return isPrinted ? 'printed by a plan or a describe step' : 'hidden';
  if (fact === 'input') return edited === undefined ? 'refused as output only' : 'accepted';
  if (edited === undefined) return UNDECLARABLE;
  if (edited.diagnostics.some(({ detail }) => detail.includes('this step does not wait for it'))) return EARLY_LINK;
  const isRefused = edited.diagnostics.some(({ code }) => code === 'UNSUPPORTED' || code === 'DOUBTFUL_MATCH');
  if (!['none', 'update'].includes(edited.change) && !isRefused)
    return `unexpected: ${JSON.stringify(edited.diagnostics)}`;
  if (fact === 'notReturned' && unedited?.change !== 'none') return 'compared, so the diff never ends';
  if (edited.change === 'none') return UNSEEN;
  if (fact === 'notReturned') return 'compared with the last applied value';
  return { immutable: onImmutable, updatable: onUpdatable, method: onMethod }[fact](probe, edited);
}

function onImmutable(probe: Probe, { change, leaves = [], diagnostics }: PlannedProbe): Verdict<'immutable'> {
  if (change === 'blocked')
    return diagnostics.some(({ detail }) => detail.includes('no read could confirm'))
      ? 'blocked, because no read could confirm it'
      : 'blocked by a second source';
  const path = probe.path.replace('*', 'key');
  const isNamed = diagnostics.some(({ severity, detail }) => severity === 'warning' && detail.includes(path));
  const isPromised = leaves.length > 0 && leaves.every(({ changeable }) => changeable === 'yes');
  if (isNamed && !isPromised) return 'an update with a warning';
  if (isAllowed(probe)) return 'an update, because Google or a refinement has a method or a rule for it';
  return isPromised ? 'even `changeable: yes`' : 'an update without a warning that names the field';
}

/** The sources that say that Google changes the edited field. It reads them itself, and does not ask the model. */
function isAllowed({ collection: { own = {}, lists, update, rules }, fields, path }: Probe): boolean {
  const allowed = [
    ...Object.values(own).flatMap(({ sets }) => sets ?? []),
    ...(update?.takes?.split(' ') ?? []),
    ...Object.keys({ ...lists, ...rules.update.methods, ...rules.update.calls, ...rules.changes.canUpdateTo }),
    ...(rules.update.setters ?? []).flatMap(({ slots }) => Object.keys(slots)),
    ...(rules.changes.changeable ?? []),
  ];
  return allowed.some((one) => isAtOrBelow(one, path) && fields.some((field) => field.path === one));
}

function onUpdatable({ fields, collection }: Probe, { change, diagnostics }: PlannedProbe): Verdict<'updatable'> {
  if (change !== 'blocked') return 'an update';
  const { update, customUpdate, facts, rules } = collection;
  if (fields.some(({ isFixed, path }) => isFixed || rules.changes.canUpdateTo?.[path] !== undefined))
    return "blocked, because Google's description or a refinement calls it fixed";
  const hasNoUpdate = (update ?? customUpdate ?? facts.methods?.[fields[0]?.path ?? '']) === undefined;
  return hasNoUpdate || !diagnostics.some(({ detail }) => detail.includes('in place'))
    ? 'blocked, because the API has no update or infra no method'
    : 'blocked, with advice to replace, by no source';
}

function onMethod({ collection, path }: Probe, { change, would_call: calls }: PlannedProbe): Verdict<'method'> {
  if (change === 'blocked')
    return collection.rules.changes.changedElsewhere?.[path]
      ? 'blocked, because the method takes no such edit'
      : 'blocked';
  const suffix = collection.facts.methods?.[path]?.suffix ?? '';
  return calls.some(({ url }) => url.includes(suffix)) ? 'sent by that method' : 'sent by another request';
}

/** The facts that recorded traffic of the real Google contradicts. */
export function contradictionsIn({ kind, samples }: RecordedKind): string[] {
  return samples
    .filter(({ tier }) => tier !== 'unknown')
    .flatMap((sample) => {
      const recording = recordingOf(kind, sample);
      if (recording === null) return [];
      const { notReturned = [], immutable = [] } = recording.collection.facts;
      const { trace } = recording;
      const at = (body: Json | undefined, path: string) => valuesAt(body, path.split('.'));
      const reads = (path: string, part = trace) =>
        part.filter(({ role }) => role === 'get').map(({ answer }) => at(answer, path));
      const isUpdated = (path: string) =>
        trace.some(({ role, body }, position) => {
          const before = reads(path, trace.slice(0, position)).at(-1);
          const [after = []] = reads(path, trace.slice(position));
          // A further element of a list changes no member of the others.
          const isEdited = before?.length === after.length && !jsonEquals(before, after);
          return role === 'update' && isEdited && jsonEquals(after, at(body, path));
        });
      return [
        ...notReturned.filter((path) => reads(path).flat().length > 0).map((path) => `answers ${path}`),
        ...immutable.filter(isUpdated).map((path) => `updates ${path}`),
      ].map((words) => `${recording.kind} ${words}`);
    });
}

/** Null for a sample that no API table has, or that was never read. */
function recordingOf(kind: string, sample: RecordedKind['samples'][number]): Recording | null {
  try {
    return new Recording(kind.replace(/\..*/, ''), sample);
  } catch {
    return null;
  }
}

function valuesAt(value: Json | undefined, [key, ...rest]: readonly string[]): Json[] {
  if (key === undefined) return value === undefined ? [] : [value];
  if (Array.isArray(value)) return value.flatMap((item) => valuesAt(item, [key, ...rest]));
  const members = key === '*' ? Object.values(objectOf(value)) : [objectOf(value)[key]];
  return members.flatMap((member) => valuesAt(member, rest));
}

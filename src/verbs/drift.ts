import { diagnostic } from '../core/diagnostics.ts';
import { driftBetween, driftVerdict } from '../core/diff.ts';
import { type Owned, stackName } from '../core/fold.ts';
import { FORMAT_VERSION, type Verdict } from '../core/plan.ts';
import type { DriftEntry, DriftReport, DriftSummary } from '../core/reports.ts';
import type { Declaration, Observation } from '../core/resource.ts';
import type { Playbook } from '../core/step.ts';
import { displayObject, type Json } from '../core/value.ts';
import type { LogState } from '../eventlog/event-log.ts';
import { resolveAliases } from '../ownership/aliases.ts';
import { isNameTaken, isRenamable, namesakeOf, Ownership } from '../ownership/identity.ts';
import { byUrn, isNameOf, isSelected } from '../ownership/orphans.ts';
import { aliasQuestion, type Looking, openReader, readDeclared, readSessions } from '../ownership/readers.ts';
import type { EnginePorts, VerbOptions } from '../plan/ports.ts';
import { findUndeclared, type Resolved } from '../plan/undeclared.ts';
import { readTime } from '../playbook/scalars.ts';
import { type DeclaredResource, declaredResources } from './declared.ts';
import { refuseUnknown, stackNotice } from './owned.ts';

export interface DriftRequest extends Looking, Pick<EnginePorts, 'otherPlaybooks'> {
  readonly state: LogState;
  readonly catalogues: EnginePorts['catalogues'];
  readonly target: string;
  /** Null: every stack. */
  readonly stack: string | null;
  /** URNs, or addresses and step names of the playbook; empty: all. */
  readonly targets: readonly string[];
  /** The same, to be left out. */
  readonly excludes: readonly string[];
  /** Its resources are checked too, even where no stack owns them. */
  readonly playbook: Playbook | null;
  readonly options: VerbOptions;
  readonly ignores: readonly DriftIgnore[];
  /** Milliseconds since the epoch, for ignores that expire. */
  readonly now: number;
  onResult(entry: DriftEntry): void;
}

/** One resource to check. */
interface Subject {
  readonly urn: string;
  readonly stack: string;
  /** The address of the step that declares it, or declared it last. */
  readonly step: string | null;
  /** The URN that the step gives it, which differs while a rename is pending. */
  readonly declaredUrn: string | null;
  readonly desired: Json;
  readonly isOwned: boolean;
  readonly fields: Declaration['fields'];
  observe(): Promise<Observation>;
}

type Sessions = ReturnType<typeof readSessions>;

/** `infra drift`: compares the owned resources in the log with the live ones. It writes nothing. */
export async function findDrift(request: DriftRequest): Promise<DriftReport> {
  const { state, stack, playbook, options } = request;
  const isOfStack = (item: { readonly stack: string | null }) => stack === null || stackName(item.stack) === stack;
  const sessions = readSessions();
  const logged = new Ownership(request.catalogues, state.model);
  const playbooks = playbook === null ? [] : [playbook];
  const ensured = playbooks.flatMap((one) => declaredResources(request, logged, one, sessions));
  const declared = await Promise.all(ensured.filter(({ item }) => isOfStack(item)).map(declaredSubject));
  const owned = [...state.model.owned.values()]
    .filter(isOfStack)
    .map((item) => ownedSubject(request, logged, item, sessions));
  const { ownership } = await resolveAliases(logged, [
    ...[...owned, ...declared].map((subject) => aliasQuestion(request, subject.stack, subject.urn)),
    ...[...request.targets, ...request.excludes].map((word) => aliasQuestion(request, stackName(stack), word)),
  ]);

  const resolved = new Map<string, Resolved>();
  const checks = select(request, ownership, merge(ownership, owned, declared)).map(async (subject) => {
    const seen = await subject.observe();
    const id = seen.kind === 'present' ? seen.id : null;
    if (subject.isOwned) return [compare(request, subject, seen)];
    if (subject.step !== null && !('why' in seen)) resolved.set(subject.step, { urn: subject.urn, id });
    // A resource that turns out to be owned under another URN is reported under that one.
    return ownership.withId(id).some(isOfStack) ? [] : [compare(request, subject, seen)];
  });
  const resources = (await Promise.all(checks)).flat();
  const undeclared = await findUndeclared(request, ownership, { playbooks, resolved, options });
  return {
    format_version: FORMAT_VERSION,
    command: 'drift',
    target: request.target,
    stack,
    resources,
    undeclared: undeclared.entries.filter(isOfStack),
    summary: summaryOf(resources),
    diagnostics: [
      ...state.diagnostics,
      ...undeclared.diagnostics,
      ...stackNotice(state.model, declared.length > 0 ? null : stack),
    ],
  };
}

function ownedSubject(request: DriftRequest, ownership: Ownership, owned: Owned, sessions: Sessions): Subject {
  const { urn, stack, step, resourceId } = owned;
  const declaration = ownership.declarationOf(owned);
  const observe = async (): Promise<Observation> => {
    if (declaration === null) return { kind: 'unreadable', why: diagnostic('UNSUPPORTED', UNKNOWN_KIND, { urn }) };
    const seen = await readDeclared(await openReader(request, stack, declaration), declaration, resourceId, sessions);
    const isReplaced = namesakeOf(owned, seen) !== null || (isNameTaken(seen) && resourceId !== null);
    return isReplaced ? { kind: 'absent' } : seen;
  };
  const desired = declaration === null ? owned.lastDesired : displayObject(declaration.desired);
  return { urn, stack, step, declaredUrn: null, desired, isOwned: true, fields: declaration?.fields ?? {}, observe };
}

const UNKNOWN_KIND = 'this version does not know how to read a resource of this kind.';

async function declaredSubject({ item, urn, owned, locate, observe }: DeclaredResource): Promise<Subject> {
  const { catalogue, declaration, step } = item;
  const desired = displayObject(declaration.desired);
  const live = owned === null && (urn === null || isRenamable(declaration)) ? await locate() : null;
  return {
    urn: (owned ?? live?.owned)?.urn ?? urn ?? live?.urn ?? catalogue.urnOf(declaration, desired) ?? step.address,
    stack: stackName(item.stack),
    step: step.address,
    declaredUrn: urn,
    desired,
    isOwned: false,
    fields: declaration.fields,
    observe,
  };
}

/** One subject per stack and URN, in the playbook's spelling, else in the canonical one. */
function merge(ownership: Ownership, owned: readonly Subject[], declared: readonly Subject[]): readonly Subject[] {
  const steps = new Map(declared.map((subject) => [ownership.keyOf(subject.urn), subject]));
  const merged = new Map<string, Subject>();
  for (const subject of owned) {
    const canonical = ownership.canonicalUrn(subject.urn);
    const own = steps.get(ownership.keyOf(subject.urn));
    const { step, declaredUrn } = own ?? subject;
    const slot = `${subject.stack} ${canonical}`;
    if (!merged.has(slot) || subject.urn === (own?.urn ?? canonical))
      merged.set(slot, { ...subject, step, declaredUrn });
  }
  return [...merged.values(), ...declared.filter(({ urn }) => ownership.entryOf(urn) === null)].sort(byUrn);
}

function select(request: DriftRequest, ownership: Ownership, subjects: readonly Subject[]): readonly Subject[] {
  const matches = (subject: Subject, word: string) =>
    word === subject.declaredUrn || isNameOf(ownership, subject, word);
  refuseUnknown(request, (word) => subjects.some((subject) => matches(subject, word)));
  return subjects.filter((subject) => isSelected(request, (word) => matches(subject, word)));
}

function compare(
  request: DriftRequest,
  { urn, stack, desired, isOwned, fields }: Subject,
  seen: Observation,
): DriftEntry {
  const drift = driftVerdict(isOwned ? desired : null, seen, fields);
  const present = seen.kind === 'present' ? seen : null;
  const diff = drift === 'modified' && present !== null ? driftBetween(desired, present.actual, fields) : {};
  const ignored = ignoredOf(request.ignores, urn, drift, Object.keys(diff), request.now);
  const entry: DriftEntry = {
    urn,
    stack,
    drift,
    fields: Object.keys(diff),
    diff,
    desired,
    actual: present?.actual ?? null,
    why: 'why' in seen ? seen.why.detail : null,
    ignored: ignored.whole,
    ignored_fields: ignored.fields,
    purge_time: present?.purgeTime ?? null,
  };
  request.onResult(entry);
  return entry;
}

function summaryOf(entries: readonly DriftEntry[]): DriftSummary {
  const counts: Record<Verdict | 'ignored', number> = {
    in_sync: 0,
    missing: 0,
    modified: 0,
    untracked: 0,
    not_managed: 0,
    unchecked: 0,
    ignored: 0,
  };
  for (const entry of entries) counts[entry.ignored === null ? entry.drift : 'ignored'] += 1;
  return counts;
}

/** A known deviation that drift shows as ignored; from infra.yaml. */
export interface DriftIgnore {
  /** A URN, `*` for any run of characters. */
  readonly urn: string;
  /** Null: every field. */
  readonly field: string | null;
  readonly reason: string;
  /** A date (through its end, UTC) or a time; null: no end. */
  readonly until: string | null;
}

const IGNORABLE: ReadonlySet<Verdict> = new Set<Verdict>(['modified', 'missing', 'untracked', 'not_managed']);

/** The reasons that infra.yaml gives for ignoring a deviation. */
export interface Ignored {
  /** Set when unexpired ignores cover the whole deviation. A failed read is never ignored. */
  readonly whole: string | null;
  /** By ignored field. */
  readonly fields: Readonly<Record<string, string>>;
}

const NOTHING: Ignored = { whole: null, fields: {} };

export function ignoredOf(
  ignores: readonly DriftIgnore[],
  urn: string,
  drift: Verdict,
  differing: readonly string[],
  now: number,
): Ignored {
  if (!IGNORABLE.has(drift)) return NOTHING;
  const valid = ignores.filter((ignore) => matches(ignore.urn, urn) && !isExpired(ignore.until, now));
  const whole = valid.find((ignore) => ignore.field === null);
  if (whole !== undefined) return { whole: whole.reason, fields: {} };
  if (drift !== 'modified') return NOTHING;
  const reasons = differing.flatMap((field) => {
    const reason = valid.find((ignore) => ignore.field === field)?.reason;
    return reason === undefined ? [] : [[field, reason] as const];
  });
  const isWhole = reasons.length > 0 && reasons.length === differing.length;
  const all = [...new Set(reasons.map(([, reason]) => reason))].join('; ');
  return { whole: isWhole ? all : null, fields: Object.fromEntries(reasons) };
}

function matches(pattern: string, urn: string): boolean {
  const parts = pattern.split('*');
  const [first = '', ...rest] = parts;
  if (rest.length === 0) return pattern === urn;
  const last = rest.pop() ?? '';
  if (!urn.startsWith(first) || !urn.endsWith(last) || urn.length < first.length + last.length) return false;
  let at = first.length;
  for (const part of rest) {
    const found = urn.indexOf(part, at);
    if (found < 0) return false;
    at = found + part.length;
  }
  return at <= urn.length - last.length;
}

function isExpired(until: string | null, now: number): boolean {
  if (until === null) return false;
  const end = readTime(until)?.getTime() ?? Number.NaN;
  return Number.isNaN(end) || end < now;
}

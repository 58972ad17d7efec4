import { isAtOrBelow } from '../core/changes/baseline.ts';
import type { UnmanagedField } from '../core/changes/change.ts';
import { dangersOfPastChange } from '../core/changes/dangers.ts';
import { comparableSides, driftFrom, driftVerdict } from '../core/changes/diff.ts';
import { type Differing, differencesOf } from '../core/changes/differences.ts';
import type { Omission } from '../core/changes/omissions.ts';
import type { Diagnostic } from '../core/diagnostics.ts';
import { gapsOf, uncomparedPlaces } from '../core/documents/gaps.ts';
import { countEach, FORMAT_VERSION, VERDICTS, type Verdict } from '../core/documents/plan.ts';
import type { DriftEntry, DriftReport } from '../core/documents/reports.ts';
import { type Owned, stackName } from '../core/log/fold.ts';
import type { Violation } from '../core/policies/findings.ts';
import { withoutMovedValues } from '../core/secrets/moved-values.ts';
import { printAddress } from '../core/steps/address.ts';
import type { ComparedObservation, ComparedResource, Declaration } from '../core/steps/resource.ts';
import type { Playbook, Step } from '../core/steps/step.ts';
import { matchesPattern } from '../core/text/pattern.ts';
import { displayObject, type Json } from '../core/values/value.ts';
import { resolveAliases } from '../ownership/aliases.ts';
import { contestedWarning } from '../ownership/claims.ts';
import { ownedEntries } from '../ownership/entries.ts';
import { hasOtherId, isNameTaken, Ownership } from '../ownership/identity.ts';
import { byUrn } from '../ownership/orphans.ts';
import {
  openReader,
  readSessions,
  readTarget,
  recordedTarget,
  type Sessions,
  unknownKind,
} from '../ownership/readers.ts';
import { isNameOf, isSelected } from '../ownership/selection.ts';
import { droppedFields, unmanagedDangers } from '../plan/dangers/step-dangers.ts';
import { withEarlyReads } from '../plan/decide/early-reads.ts';
import { type DeclaredResource, declaredResources } from '../plan/decide/live-steps.ts';
import type { Resolved } from '../plan/declarations.ts';
import { unansweredClaims, withUnanswered } from '../plan/deletion/unanswered-claims.ts';
import { findUndeclared } from '../plan/deletion/undeclared.ts';
import type { EnginePorts } from '../plan/ports.ts';
import { readTime } from '../playbook/syntax/scalars.ts';
import { countOmissions } from './drift/omissions.ts';
import { faultOf, remarksOn } from './drift/remarks.ts';
import { uncomparedSecrets, withSecretsOf } from './drift/secrets.ts';
import { undeclaredDrift } from './drift/undeclared.ts';
import { violationsOf } from './drift/violations.ts';
import { logGaps, type ReportRequest, refuseUnknown, stackNotice } from './watching/owned.ts';

export interface DriftRequest extends ReportRequest, Pick<EnginePorts, 'otherPlaybooks' | 'policies'> {
  /** Null: every stack. */
  readonly stack: string | null;
  /** Its resources are checked too, even where no stack owns them. */
  readonly playbook: Playbook | null;
  /** The stack's claims on resources that another stack applied last. */
  readonly overtaken?: readonly Owned[];
  /** A harmless change of an undeclared field is drift too. */
  readonly strict?: boolean;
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
  /** The same step as a fact names it: apart from its playbook. */
  readonly author: Pick<Owned, 'step' | 'playbook'>;
  /** The URN that the step gives it, which differs while a rename is pending. */
  readonly declaredUrn: string | null;
  readonly desired: Json;
  /** Null if only the playbook has it. */
  readonly owned: Owned | null;
  /** Null for a kind that this version does not know. */
  readonly declaration: Declaration | null;
  observe(peers: readonly Declaration[]): Promise<ComparedObservation>;
}

/** `infra drift`: compares the owned resources in the log with the live ones. It writes nothing. */
export async function findDrift(request: DriftRequest, sessions = readSessions()): Promise<DriftReport> {
  const { state, stack, options } = request;
  const isOfStack = (item: { readonly stack: string | null }) => stack === null || stackName(item.stack) === stack;
  const model = withoutMovedValues(state.model, request.playbook?.steps ?? []);
  const logged = new Ownership(request.catalogues, model);
  const playbook = request.playbook && (await withEarlyReads(request, logged, request.playbook, sessions));
  const playbooks = playbook === null ? [] : [playbook];
  const ensured = playbooks.flatMap((one) => declaredResources(request, logged, one, sessions));
  const declared = await Promise.all(ensured.filter(({ item }) => isOfStack(item)).map(declaredSubject));
  const stepOf = new Map<string | undefined, Step | undefined>(
    ensured.map(({ owned, item }) => [owned?.urn, item.step]),
  );
  // Only a read told which owned resources these steps declare.
  const located = declared.filter(({ urn, declaredUrn }) => declaredUrn === null && logged.entryOf(urn) !== null);
  const steps = new Map(ensured.map(({ item }) => [item.step.address, item.step]));
  for (const { urn, step } of located) stepOf.set(urn, steps.get(step ?? ''));
  const owned = [...model.owned.values(), ...(request.overtaken ?? [])]
    .filter(isOfStack)
    .map((item) => ownedSubject(request, logged, item, sessions, stepOf.get(item.urn)));
  const selectors = [...request.targets, ...request.excludes].map((urn) => ({ urn, stack: stackName(stack) }));
  const questions = [...owned, ...declared, ...selectors].map((subject) => ({
    urn: subject.urn,
    open: (container: Declaration) => openReader(request, subject.stack, container),
  }));
  const { ownership } = await resolveAliases(logged, questions);

  const resolved = new Map<string, Resolved>(located.map(({ step, urn }) => [step ?? '', { urn, id: null }]));
  const remarks = new Map<string, readonly Diagnostic[]>();
  const violations = new Map<Subject, readonly Violation[]>();
  const withoutBaseline = new Set<Subject>();
  const sources = new Map(ensured.map(({ item }) => [item.step.address, item.step.source]));
  const all = merge(ownership, owned, declared);
  const subjects = select(request, ownership, all);
  let secrets = 0;
  const omissions: (Omission & { readonly urn: string })[] = [];
  const peers = subjects.flatMap(({ declaration }) => declaration ?? []);
  const checks = subjects.map(async (subject) => {
    const seen = await subject.observe(peers);
    const id = seen.kind === 'present' ? seen.id : null;
    const isDeclared = playbook === null || subject.declaredUrn !== null || stepOf.has(subject.urn);
    const { changes, lacksBaseline, omitted, warnings } = undeclaredDrift(
      request.catalogues,
      subject,
      seen,
      isDeclared,
    );
    const unseen = seen.kind === 'present' && subject.owned !== null ? (seen.omitted ?? []) : [];
    for (const omission of [...omitted, ...unseen]) omissions.push({ ...omission, urn: subject.urn });
    if (lacksBaseline) withoutBaseline.add(subject);
    remarks.set(subject.urn, [
      ...remarksOn(
        subject,
        seen,
        stepOf.get(subject.urn) ?? (subject.declaredUrn === null ? undefined : steps.get(subject.step ?? '')),
      ),
      ...warnings,
      ...uncomparedSecrets(subject.urn, subject.desired, seen),
    ]);
    if (seen.kind === 'present' && subject.owned !== null) secrets += uncomparedPlaces(subject.desired, seen).length;
    const compared = async () => {
      const { policies } = request;
      if (policies !== undefined) violations.set(subject, await violationsOf(policies, subject, seen));
      return [{ ...compare(request, subject, seen, changes), source: sources.get(subject.step ?? '') }];
    };
    if (subject.owned !== null) return compared();
    if (subject.step !== null && !('why' in seen)) resolved.set(subject.step, { urn: subject.urn, id });
    // A resource that turns out to be owned under another URN is reported under that one.
    return ownership.withId(id).some(isOfStack) ? [] : compared();
  });
  const resources = (await Promise.all(checks)).flat();
  const undeclared = await findUndeclared(request, ownership, { playbooks, resolved, options });
  const unanswered = await unansweredClaims(request, ownership, { playbooks, resolved, options });
  const verdicts = resources.map(({ ignored, drift }) => (ignored === null ? drift : 'ignored'));
  const notice = stackNotice(state.model, declared.length + owned.length > 0 ? null : stack);
  const contested = resources.flatMap(({ urn }) => contestedWarning(state, ownership, urn));
  const { gaps, leftOut } = countOmissions(omissions, request.now);
  return {
    format_version: FORMAT_VERSION,
    command: 'drift',
    target: request.target,
    stack,
    resources,
    undeclared: undeclared.entries.filter(isOfStack),
    violations: request.policies && subjects.flatMap((subject) => violations.get(subject) ?? []),
    summary: { ...countEach([...VERDICTS, 'ignored'], verdicts), no_baseline: withoutBaseline.size },
    gaps: [...gapsOf({ unselected_resources: all.length - subjects.length, secrets }), ...gaps, ...logGaps(state)],
    leftOut,
    diagnostics: [
      ...state.diagnostics,
      ...withUnanswered(undeclared.diagnostics, unanswered),
      ...contested,
      ...notice,
      ...resources.flatMap(({ urn }) => remarks.get(urn) ?? []),
    ],
  };
}

function ownedSubject(
  request: DriftRequest,
  ownership: Ownership,
  owned: Owned,
  sessions: Sessions,
  declaredBy?: Step,
): Subject {
  const { urn, stack, step, resourceId } = owned;
  const fromFact = ownership.declarationOf(owned);
  const declaration = fromFact && withSecretsOf(declaredBy, fromFact);
  const observe: Subject['observe'] = async (peers): Promise<ComparedObservation> => {
    if (declaration === null) return { kind: 'unreadable', why: unknownKind(urn) };
    const opened = await openReader(request, stack, declaration);
    const target = { ...recordedTarget(declaration, resourceId, owned.memory), entries: () => ownedEntries(ownership) };
    const seen = await readTarget(opened, { ...target, peers, checksUndeclared: true }, sessions);
    const isReplaced = hasOtherId(owned, seen) || (isNameTaken(seen) && resourceId !== null);
    return isReplaced ? { kind: 'absent' } : seen;
  };
  const desired = declaration === null ? owned.lastDesired : displayObject(declaration.desired);
  return { urn, stack, step, author: owned, declaredUrn: null, desired, owned, declaration, observe };
}

async function declaredSubject({ item, urn, locate, observe }: DeclaredResource): Promise<Subject> {
  const { catalogue, declaration, step } = item;
  const desired = displayObject(declaration.desired);
  const located = await locate();
  return {
    urn: located.owned?.urn ?? located.urn ?? catalogue.urnOf(declaration, desired) ?? step.address,
    stack: stackName(item.stack),
    step: step.address,
    author: { step: printAddress(step.segments), playbook: item.playbook },
    declaredUrn: urn,
    desired,
    owned: null,
    declaration,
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
    const { step, author, declaredUrn } = own ?? subject;
    const slot = `${subject.stack} ${canonical}`;
    if (!merged.has(slot) || subject.urn === (own?.urn ?? canonical))
      merged.set(slot, { ...subject, step, author, declaredUrn });
  }
  return [...merged.values(), ...declared.filter(({ urn }) => ownership.entryOf(urn) === null)].sort(byUrn);
}

function select(request: DriftRequest, ownership: Ownership, subjects: readonly Subject[]): readonly Subject[] {
  const matches = (subject: Subject, word: string) =>
    word === subject.declaredUrn ||
    isNameOf(ownership, { ...subject.author, urn: subject.urn, stack: subject.stack }, word, request);
  refuseUnknown(request, (word) => subjects.some((subject) => matches(subject, word)));
  return subjects.filter((subject) => isSelected(request, (word) => matches(subject, word)));
}

function compare(
  request: DriftRequest,
  subject: Subject,
  seen: ComparedObservation,
  unmanaged: readonly UnmanagedField[],
): DriftEntry {
  const { urn, stack, desired, owned } = subject;
  const fields = subject.declaration?.fields ?? {};
  const ofDeclared = driftVerdict(owned && desired, seen, fields);
  const counted = unmanaged.filter(({ danger }) => danger !== null || request.strict === true);
  const fault = faultOf(seen);
  const drift = ofDeclared === 'in_sync' && (counted.length > 0 || fault !== null) ? 'modified' : ofDeclared;
  const live = seen.kind === 'present' ? seen : null;
  const diff = ofDeclared === 'modified' && live !== null ? driftFrom(desired, live, fields) : {};
  const declared = differingPaths(request, urn, { diff, leaves: live?.change.leaves });
  const differing = [...declared, ...(fault === null ? [] : ['state']), ...pathsOf(counted)];
  const { ignored, ignored_fields } = ignoredOf(request, urn, drift, differing);
  const excused = ignoredOf(request, urn, 'modified', pathsOf(unmanaged)).ignored_fields;
  const entry: DriftEntry = {
    urn,
    stack,
    drift,
    fields: Object.keys(diff),
    diff,
    desired,
    actual: live?.actual ?? null,
    why: 'why' in seen ? seen.why.detail : fault,
    ignored,
    ignored_fields: { ...ignored_fields, ...excused },
    unmanaged_fields: unmanaged,
    purge_time: live?.purgeTime ?? null,
    leaves: ofDeclared === 'modified' ? live?.change.leaves : undefined,
    dropped: live?.change.dropped,
    spellings: live?.change.memory.spellings,
  };
  const unexcused = unmanaged.filter(({ path }) => !Object.hasOwn(excused, path));
  const ofDrift = ofDeclared === 'modified' ? dangersOfDrift(request, subject, live) : [];
  // A member that has displaced a declared one is both a declared and an undeclared difference.
  const ofOthers = unmanagedDangers(unexcused).filter(({ text }) => !ofDrift.some((known) => known.text === text));
  const dangers = [...(ignored === null ? [...ofDrift, ...ofOthers] : []), ...droppedFields(entry)];
  request.onResult({ ...entry, dangers });
  return { ...entry, dangers };
}

/** The fields that differ. Where an ignore names a part of one, each of its differences counts by itself. */
function differingPaths({ ignores }: DriftRequest, urn: string, { diff, leaves }: Differing): readonly string[] {
  const named = ignores.flatMap((ignore) => (matchesPattern(ignore.urn, urn) ? (ignore.field ?? []) : []));
  return Object.entries(diff).flatMap(([field, sides]) => {
    const isPartNamed = !named.includes(field) && named.some((path) => isAtOrBelow(path, field));
    return isPartNamed ? differencesOf({ diff: { [field]: sides }, leaves }).map(({ path }) => path) : field;
  });
}

function pathsOf(fields: readonly UnmanagedField[]): readonly string[] {
  return fields.map(({ path }) => path);
}

/** Somebody has gone from the recorded values to the live ones, which is the reverse of the step's change. */
function dangersOfDrift({ catalogues }: DriftRequest, { declaration }: Subject, live: ComparedResource | null) {
  if (declaration === null || live === null) return [];
  const { provider, resourceType } = declaration.action;
  const [now, recorded] = comparableSides(live.change);
  const catalogue = catalogues.get(provider);
  return catalogue ? dangersOfPastChange(catalogue, resourceType, [recorded, now]) : [];
}

/** A known deviation that drift shows as ignored; from infra.yaml. */
export interface DriftIgnore {
  /** A URN, `*` for any run of characters. */
  readonly urn: string;
  /** A field's path, with all that is inside it. Null: every field. */
  readonly field: string | null;
  readonly reason: string;
  /** A date (through its end, UTC) or a time; null: no end. */
  readonly until: string | null;
}

/** The reasons that infra.yaml gives for ignoring a deviation. A failed read is never ignored. */
export function ignoredOf(
  { ignores, now }: Pick<DriftRequest, 'ignores' | 'now'>,
  urn: string,
  drift: Verdict,
  differing: readonly string[],
): Pick<DriftEntry, 'ignored' | 'ignored_fields'> {
  const isCurrent = ({ until }: DriftIgnore) => until === null || (readTime(until)?.getTime() ?? Number.NaN) >= now;
  const isDeviation = drift !== 'in_sync' && drift !== 'unchecked';
  const valid = isDeviation ? ignores.filter((ignore) => matchesPattern(ignore.urn, urn) && isCurrent(ignore)) : [];
  const whole = valid.find(({ field }) => field === null);
  if (whole !== undefined || drift !== 'modified') return { ignored: whole?.reason ?? null, ignored_fields: {} };
  const used = differing.flatMap((field) => {
    const ignore = valid.find((one) => one.field !== null && isAtOrBelow(field, one.field));
    return ignore === undefined ? [] : { field, reason: ignore.reason };
  });
  const isCovered = used.length > 0 && used.length === differing.length;
  return {
    ignored: isCovered ? [...new Set(used.map(({ reason }) => reason))].join('; ') : null,
    ignored_fields: Object.fromEntries(used.map(({ field, reason }) => [field, reason])),
  };
}

import { advice, infra, mention, sentence } from '../core/command-hints.ts';
import { blockedBy, type Diagnostic, DiagnosticError, diagnostic, throwErrors } from '../core/diagnostics.ts';
import { FORMAT_VERSION } from '../core/documents/enums.ts';
import type { OrphansReport } from '../core/documents/reports.ts';
import { gapsOf } from '../core/documents/unchecked-reasons.ts';
import {
  detectStackConflicts,
  forStack,
  type Owned,
  type OwnershipModel,
  type StackConflict,
  saysGone,
} from '../core/log/fold.ts';
import { withoutMovedValues } from '../core/secrets/former-plain-text.ts';
import type { Declaration } from '../core/steps/action-spec.ts';
import { isGeneratedName } from '../core/steps/generated-names.ts';
import { isUnreadAddress } from '../core/steps/needed-outputs.ts';
import { phrase } from '../core/steps/reason-phrases.ts';
import { type Playbook, playbooksIn } from '../core/steps/step.ts';
import { displayObject, isKnown } from '../core/values/value.ts';
import type { Marks } from '../eventlog/event-log.ts';
import { isGone, ownedReader, type ReadOwned } from '../ownership/already-deleted.ts';
import { isSharedByDesign } from '../ownership/claims.ts';
import { openReader, readSessions } from '../ownership/cloud-readers.ts';
import { isRenamable, Ownership, type Placed } from '../ownership/identity/resource-index.ts';
import { coversLoop, whyOtherName } from '../ownership/identity/shifted-loops.ts';
import { isNameOf, isSelected } from '../ownership/identity/target-selection.ts';
import { forgetAdvice, managersOf } from '../ownership/managed-by-other-resource.ts';
import { byUrn, detectAliases, detectOrphans, detectOrphansScoped } from '../ownership/orphans.ts';
import { resolveAliases } from '../ownership/project-number-aliases.ts';
import type { Keeper } from '../ownership/protection/deletion-candidates.ts';
import { readLiveGuards } from '../ownership/protection/live-protection.ts';
import { appliedProtect } from '../ownership/protection/protection.ts';
import { liveStateOf, useGraph } from '../ownership/uses/use-graph.ts';
import type { Planning } from '../plan/context.ts';
import { isOutdated } from '../plan/decide/is-outdated.ts';
import { type DeclaredResource, declaredResources, prepareAll } from '../plan/decide/read-without-planning.ts';
import { withEarlyReads } from '../plan/decide/resolve-identities.ts';
import { mayUseCandidate } from '../plan/deletion/declared-users.ts';
import { enterCandidates } from '../plan/deletion/deletion-planner.ts';
import { editedQueues } from '../plan/deletion/edited-queues.ts';
import { logGapIn } from '../plan/deletion/incomplete-log.ts';
import { earlierRequest } from '../plan/intents/messages.ts';
import type { Prepared } from '../plan/prepare/prepare.ts';
import type { CleanUpRequest } from './orphans/plan-destroy.ts';
import { pruneObstacles } from './orphans/prune-obstacles.ts';
import { logGaps, type ReportRequest, refuseUnknown, reportEntry, stackNotice } from './watching/owned-report-parts.ts';

export interface OrphansRequest extends ReportRequest {
  readonly stack: string;
  /** Whether the caller named the stack; one taken from the playbooks may simply be new. */
  readonly isStackGiven: boolean;
  /** Whether infra.yaml lists the stack. */
  readonly isListedStack: (stack: string) => boolean;
  readonly playbooks: readonly Playbook[];
  /** `--plan-destroy`: also reads the cloud's own deletion protection. */
  readonly forCleanUp?: boolean;
  /** The `targets` that name unmanaged resources. They select none of the stack's. */
  readonly namedOrphans?: readonly string[] | undefined;
}

/** The report, and what a clean-up needs. */
export interface FoundOrphans extends Omit<CleanUpRequest, 'catalogues' | 'includeFound' | 'endpointOf'> {
  readonly report: OrphansReport & { readonly stack: string };
  readonly playbooks: readonly Prepared[];
  /** The stack's orphans that `--target` does not name, and `--exclude` does not either. */
  readonly unnamed: readonly Owned[];
}

/** The playbooks' resources, and the names under which the log may have them. */
interface Declarations {
  readonly resources: readonly DeclaredResource[];
  readonly urns: Set<string>;
  readonly places: Placed[];
}

interface Selection {
  /** Every orphan of the stack. */
  readonly all: readonly Owned[];
  /** Those that `--target` and `--exclude` select. */
  readonly orphans: readonly Owned[];
  /** Those that `--exclude` names. */
  readonly excluded: readonly Owned[];
}

/** A finished search for orphans. */
interface Search extends Selection {
  readonly request: OrphansRequest;
  readonly playbooks: readonly Playbook[];
  readonly declared: Declarations;
  readonly ownership: Ownership;
  readonly isEditedQueue: (orphan: Owned) => boolean;
}

export const EXACT_URN =
  'Only --plan-destroy takes an unmanaged resource, and only by its exact URN, as the report lists it.';

/** `infra orphans`: the resources that the stack owns and none of the playbooks declares. */
export async function findOrphans(request: OrphansRequest): Promise<FoundOrphans> {
  const steps = request.playbooks.flatMap((playbook) => playbook.steps);
  const logged = new Ownership(request.catalogues, withoutMovedValues(request.state.model, steps));
  const playbooks = await playbooksToCompare(request, logged);
  const declared = await findDeclared(request, logged, playbooks);
  const ownership = await withAliases(request, logged, declared);
  refuseUnknownNames(request, ownership);

  const { stackRows } = request.state;
  const tests = playbooks.map((one) => editedQueues({ prepared: prepareAll(request, one), ownership, stackRows }));
  const isEditedQueue = (orphan: Owned) => tests.some((test) => test(orphan));
  const selection = selectOrphans(request, ownership, declared);
  const search = { request, playbooks, declared, ownership, isEditedQueue, ...selection };
  const report = await reportOf(search);
  return { report, ...(await prepareCleanUp(search)) };
}

/** The playbooks, with the results of the read steps that the names of their resources depend on. */
function playbooksToCompare(request: OrphansRequest, logged: Ownership): Promise<readonly Playbook[]> {
  // Steps that wait for an unpublished output can't be identified, and need not be if the stack owns nothing.
  const ownsNothing = forStack(request.state.model, request.stack).owned.size === 0;
  const compared = request.playbooks.filter((one) => !(ownsNothing && readsUnknownNeeds(one)));
  return Promise.all(compared.map((one) => withEarlyReads(request, logged, one)));
}

/** Identifies each step's resource, also if the log has it under an earlier name. Throws DiagnosticError if it can't. */
async function findDeclared(request: OrphansRequest, logged: Ownership, playbooks: readonly Playbook[]) {
  const { stack } = request;
  const resources = playbooks.flatMap((playbook) => declaredResources(request, logged, playbook));
  const ofStack = resources.filter(({ owned }) => owned?.stack === stack);
  const urns = new Set(ofStack.map(({ item }) => item.declaration.urn));
  const whyShifted = (one: DeclaredResource) => (coversLoop(urns, one.item, logged) ? null : one.whyShifted());
  const shifts = ofStack.map(async (one) => whyOtherName(one.item, one.owned) ?? (await whyShifted(one)) ?? []);
  throwErrors((await Promise.all(shifts)).flat());
  const declared = await declarationsOf(resources);
  addNewlyKeyed(declared, logged, stack);
  await addRenamed(declared, logged, stack);
  return declared;
}

/** Throws DiagnosticError if `--target` or `--exclude` names no resource. */
function refuseUnknownNames(request: OrphansRequest, ownership: Ownership): void {
  const owned = [...ownership.model.owned.values()];
  const isKnownName = (word: string) =>
    request.namedOrphans?.includes(word) || owned.some((item) => isNameOf(ownership, item, word, request));
  refuseUnknown(request, isKnownName, request.namedOrphans && EXACT_URN);
}

function selectOrphans(request: OrphansRequest, ownership: Ownership, declared: Declarations): Selection {
  const all = detectOrphansScoped(ownership, request.stack, declared);
  const orphans = all.filter((item) => isSelected(request, (word) => isNameOf(ownership, item, word, request)));
  const excluded = all.filter((item) => request.excludes.some((word) => isNameOf(ownership, item, word, request)));
  return { all, orphans, excluded };
}

async function reportOf(search: Search): Promise<FoundOrphans['report']> {
  const { request, declared, ownership, all, orphans } = search;
  const { state, stack } = request;
  const aliases = detectAliases(ownership).filter((group) => group.some((item) => item.stack === stack));
  const notice = stackNotice(ownership.model, request.isStackGiven ? stack : null);
  const managers = await managersOf(
    ownership,
    orphans.map((orphan) => ({ owned: orphan })),
  );
  return {
    format_version: FORMAT_VERSION,
    command: 'orphans',
    target: request.target,
    stack,
    orphans: orphanEntries(search),
    conflicts: conflictsOf(state.marks ?? new Map(), aliases, stack).filter(
      ({ urn, stacks }) => !(stacks.every(request.isListedStack) && isSharedByDesign(ownership, urn)),
    ),
    aliases: aliases.map((group) => aliasEntry(ownership, group)),
    grants: [],
    sighted: request.known ? existingUrns(ownership.model) : [],
    gaps: [...gapsOf({ unselected_resources: all.length - orphans.length }), ...logGaps(state)],
    diagnostics: [
      ...state.diagnostics,
      ...notice,
      ...unfinishedCreates(request, declared),
      ...ofOtherRepositories(request, orphans),
      ...forgetAdvice(managers),
    ],
  };
}

/** Finds what stays, what uses the orphans, and what protects them. It reads the cloud only under `--plan-destroy`. */
async function prepareCleanUp(search: Search): Promise<Omit<FoundOrphans, 'report'>> {
  const { request, playbooks, declared, ownership, all, orphans, excluded } = search;
  const { state, stack } = request;
  const undeclared = new Set(detectOrphans(ownership, declared));
  const staying = [...ownership.model.owned.values()].filter((item) => !undeclared.has(item));
  const open = (declaration: Declaration) => openReader(request, stack, declaration);
  const deletions = request.forCleanUp ? orphans.map((orphan) => ({ owned: orphan, open })) : [];
  const sessionOf = readSessions();
  const read = trustingTheLog(ownership, ownedReader(ownership, deletions, sessionOf));
  const openIntents = new Map(state.openIntents.map((open) => [open.intent.urn, open]));
  const log = { ownership, stackRows: state.stackRows, openIntents };
  const graph = useGraph(log);
  const candidates = deletions.map(({ owned }) => ({ owned, name: owned.urn }));
  await enterCandidates({ ownership, graph, candidates }, read);
  return {
    playbooks: playbooks.map((playbook) => prepareAll(request, playbook)),
    ownership,
    orphans,
    excluded,
    isEditedQueue: search.isEditedQueue,
    unnamed: request.targets.length === 0 ? [] : all.filter((one) => !orphans.includes(one) && !excluded.includes(one)),
    declared: [...staying, ...declared.places],
    graph,
    keepers: deletions.length > 0 ? await keepersAmong(declared.resources, log) : [],
    live: await readLiveGuards(ownership, deletions, sessionOf),
    read,
    logGap: logGapIn(state.diagnostics),
  };
}

function orphanEntries({ request: { state, playbooks }, ownership, orphans, isEditedQueue }: Search) {
  const obstaclesOf = pruneObstacles(ownership, playbooks, orphans, isEditedQueue);
  return orphans.map((item) => ({
    ...reportEntry(ownership, state, item, isEditedQueue(item)),
    obstacles: obstaclesOf(item),
  }));
}

/** The resources that the log has, and does not know to be deleted. */
function existingUrns({ owned, tombstones }: OwnershipModel): readonly string[] {
  return [...owned.keys(), ...[...tombstones].flatMap(([urn, fact]) => (saysGone(fact) ? [] : urn))];
}

/** Warns that orphans may be another repository's: `init` gives each the same stacks, and they may share a log. */
function ofOtherRepositories({ playbooks }: OrphansRequest, orphans: readonly Owned[]): readonly Diagnostic[] {
  const given = playbooks.flatMap(playbooksIn).map(({ name }) => name);
  const others = new Set(orphans.flatMap(({ playbook }) => playbook ?? []).filter((name) => !given.includes(name)));
  if (![...given, ...others].some(isGeneratedName)) return [];
  return [...others].map((name) =>
    diagnostic('NO_PLAYBOOK', `Another repository on this log may own the orphans from the playbook "${name}".`, {
      hint: "If it does, leave them alone, and give this repository's stacks other names.",
    }),
  );
}

/** Warns of each interrupted create that no playbook declares. It may have left a resource that nobody owns yet. */
function unfinishedCreates({ state, stack }: OrphansRequest, declared: Declarations): readonly Diagnostic[] {
  return state.openIntents
    .filter(({ intent, isRunning }) => !isRunning && intent.stack === stack && intent.operation === 'create')
    .filter(({ intent }) => !declared.urns.has(intent.urn))
    .map((open) => {
      const { urn } = open.intent;
      const detail = sentence`${earlierRequest(open, urn)}, which no playbook declares. If it exists, it is an orphan.`;
      return diagnostic('OPEN_INTENT', detail, { urn, severity: 'warning', hint: infra('recover', '--stack', stack) });
    });
}

function readsUnknownNeeds({ steps }: Playbook): boolean {
  return steps.some(({ dependsOn }) => dependsOn.some(isUnreadAddress));
}

/**
 * Returns a reader that lets only a project or a data store be gone. A clean-up takes any other kept resource to exist,
 * as the log says.
 */
function trustingTheLog(ownership: Ownership, read: ReadOwned): ReadOwned {
  return async (owned) => {
    const seen = await read(owned);
    const mayBeGone = ownership.holdsData(owned) || ownership.hasTrait(owned, 'takesContents');
    return mayBeGone || !isGone({ owned, seen }) ? seen : null;
  };
}

/**
 * The declared resources, as users that may keep an orphan. One whose fact shows such a use is read, because the fact
 * may be outdated.
 */
async function keepersAmong(resources: readonly DeclaredResource[], log: Pick<Planning, 'ownership' | 'stackRows'>) {
  const reads = resources.map(async ({ item, urn, owned, observe }): Promise<readonly Keeper[]> => {
    const { declaration, spec, step } = item;
    const values = displayObject(declaration.desired);
    const asDeclared = { ...spec, urn: owned?.urn ?? urn ?? step.address, lastDesired: values };
    const unsent = owned?.memory?.unsent;
    const declared: Keeper = {
      standing: 'declared',
      resource: unsent === undefined ? asDeclared : { ...asDeclared, memory: { unsent } },
      name: phrase('user_declared', asDeclared.urn),
    };
    if (owned === null || !mayUseCandidate(log, owned)) return [declared];
    const seen = await observe();
    if (seen.kind === 'absent') return [declared];
    const resource = { ...owned, live: seen.kind === 'present' ? liveStateOf(log.ownership, owned, seen) : undefined };
    if (isOutdated(item, declaration.desired, owned, seen))
      return [
        declared,
        { standing: 'outdated', resource, name: phrase('user_until_update', step.address, 'is not applied yet') },
      ];
    const pinning = { declared: values, isOutdated: false };
    return [
      { ...declared, resource },
      { standing: 'pinned', resource: { ...resource, pinning }, name: phrase('user_pinned', step.address) },
    ];
  });
  return (await Promise.all(reads)).flat();
}

/** The URNs of the declared resources. It reads the cloud only for those with an id that the log does not have. */
async function declarationsOf(resources: readonly DeclaredResource[]): Promise<Declarations> {
  const located = resources.map(async (resource) => {
    const { urn, owned, why } = await resource.locate();
    // `addRenamed` checks the other kinds, if an orphan is of their type.
    const mustKnow = resource.urn === null && !isRenamable(resource.item.declaration);
    if (mustKnow && (urn === null || why !== null)) throw unidentified(resource, why);
    // The step's own fact stands in for a path that can't be looked up, but the path may have been edited since.
    const seen =
      owned !== null && owned.urn !== urn && resource.item.declaration.lookups ? await resource.observe() : null;
    if (seen?.kind === 'unreadable' && seen.why.code === 'NOT_FOUND') throw unidentified(resource, seen.why);
    return { item: resource.item, urn, owned };
  });
  const declared: Declarations = { resources, urns: new Set(), places: [] };
  for (const { item, urn, owned } of await Promise.all(located)) {
    if (owned !== null) declared.urns.add(owned.urn);
    if (urn === null) continue;
    declared.urns.add(urn);
    const { desired } = item.declaration;
    // A step with references is inside another declared resource, which keeps the containers already.
    if (isKnown(desired)) declared.places.push({ ...item.spec, urn, lastDesired: displayObject(desired) });
  }
  return declared;
}

/** Counts a seeming orphan as declared if a step that the log lacks finds its live id: it was moved or renamed. */
async function addRenamed(declared: Declarations, ownership: Ownership, stack: string): Promise<void> {
  const suspects = detectOrphansScoped(ownership, stack, declared).filter((one) => ownership.placeOfOwned(one));
  const types = new Set(suspects.map(({ resourceType }) => resourceType));
  const reads = declared.resources
    .filter(({ item, owned }) => owned === null && types.has(item.spec.resourceType))
    .map(async (resource) => {
      const seen = await resource.observe();
      if ('why' in seen) throw unidentified(resource, seen.why);
      if (seen.kind === 'present')
        for (const { urn } of ownership.withId(resource.item.spec, seen.id)) declared.urns.add(urn);
    });
  await Promise.all(reads);
}

/** Counts a seeming orphan as declared if the log has it by its position in a loop, and it has gained a key since. */
function addNewlyKeyed(declared: Declarations, ownership: Ownership, stack: string): void {
  const names = new Set(
    declared.resources.flatMap(({ item: { spec, declaration, catalogue }, urn, owned }) => {
      if (owned !== null || urn === null || declaration.options['positional_ids'] === undefined) return [];
      return catalogue.deletion.uniqueName({ ...spec, urn, lastDesired: displayObject(declaration.desired) }) ?? [];
    }),
  );
  if (names.size === 0) return;
  for (const owned of detectOrphansScoped(ownership, stack, declared)) {
    const name = ownership.catalogues.get(owned.provider)?.deletion.uniqueName(owned);
    if (names.has(name ?? '') && /\[\d+\]/.test(owned.step ?? '')) declared.urns.add(owned.urn);
  }
}

function unidentified({ item: { step } }: DeclaredResource, why: Diagnostic | null): DiagnosticError {
  const detail = sentence`infra can't list orphans without knowing which resource this step declares. It needs an id that neither the log nor the cloud gives${why === null ? '.' : sentence`: ${why.detail}`}`;
  const hint = 'Apply the playbook first, or use a credential that can read it.';
  return new DiagnosticError([
    blockedBy('unknown_value', detail, { address: step.address, source: step.source, hint }),
  ]);
}

/**
 * The ownership with the aliases of the declared resources and the orphans. Throws DiagnosticError if a resource that
 * looks orphaned may be an alias of one that must stay.
 */
async function withAliases(request: OrphansRequest, logged: Ownership, declared: Declarations): Promise<Ownership> {
  const { stack, targets, excludes } = request;
  const selected = detectOrphans(logged, declared).filter(
    (item) => item.stack === stack && isSelected(request, (word) => isNameOf(logged, item, word, request)),
  );
  const suspects = new Set(selected.map(({ urn }) => urn));
  const open = (container: Declaration) => openReader(request, stack, container);
  const asked = [...declared.urns, ...targets, ...excludes, ...suspects];
  const questions = asked.map((urn) => ({ urn, open, isDeleted: suspects.has(urn) }));
  const { ownership, unresolved } = await resolveAliases(logged, questions);
  const hasProtectTrue = (urn: string) => appliedProtect(logged, urn) === true;
  const errors = unresolved.flatMap(({ urns, why }) => {
    const urn = urns.find((one) => suspects.has(one) && !hasProtectTrue(one)) ?? urns.find((one) => suspects.has(one));
    const other = urn === urns[0] ? urns[1] : urns[0];
    if (urn === undefined || (suspects.has(other) && !hasProtectTrue(other))) return [];
    const detail = sentence`it looks orphaned, but may be or contain ${mention(other)}, which must stay. The read that would tell failed: ${why.detail}`;
    const hint = advice`Use a credential that can read it, or stop managing it: ${infra('forget', urn)}`;
    return [blockedBy('unreadable_resource', detail, { urn, hint })];
  });
  throwErrors(errors);
  return ownership;
}

/** The report's entry for the URNs of one resource. Without a cloud id, it is shown by the last part of its URN. */
function aliasEntry(ownership: Ownership, group: readonly Owned[]): OrphansReport['aliases'][number] {
  const urns = group.map(({ urn }) => urn);
  const id = group.find(({ resourceId }) => resourceId !== null)?.resourceId;
  const canonical = ownership.canonicalUrn(urns[0] ?? '');
  return { resource_id: id ?? canonical.split(':').slice(3).join(':'), urns };
}

/** Resources that several stacks claim, under one URN or under different ones. */
function conflictsOf(marks: Marks, aliases: readonly (readonly Owned[])[], stack: string): readonly StackConflict[] {
  const claimed = detectStackConflicts(marks).filter(({ stacks }) => stacks.includes(stack));
  const known = new Set(claimed.map(({ urn }) => urn));
  const named = aliases.flatMap((group): readonly StackConflict[] => {
    const stacks = [...new Set(group.map((item) => item.stack))].sort();
    const mine = group.find((item) => item.stack === stack);
    return stacks.length < 2 || mine === undefined || known.has(mine.urn) ? [] : [{ urn: mine.urn, stacks }];
  });
  return [...claimed, ...named].sort(byUrn);
}

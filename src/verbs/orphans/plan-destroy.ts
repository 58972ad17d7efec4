import { advice, type Hint, infra, mention, PLAYBOOK, sentence } from '../../core/command-hints.ts';
import { type Diagnostic, DiagnosticError, diagnostic } from '../../core/diagnostics.ts';
import { addUnlessCycle, type Edges, topologicalOrder } from '../../core/graph.ts';
import { isMade, type Owned } from '../../core/log/fold.ts';
import type { Catalogues } from '../../core/steps/catalogue.ts';
import { type Phrase, phraseSentence } from '../../core/steps/reason-phrases.ts';
import type { EndpointSpec } from '../../core/steps/step.ts';
import { textsIn } from '../../core/value-paths.ts';
import type { JsonObject } from '../../core/values/value.ts';
import type { ReadOwned } from '../../ownership/already-deleted.ts';
import type { Ownership, Placed } from '../../ownership/identity/resource-index.ts';
import type { Keeper } from '../../ownership/protection/deletion-candidates.ts';
import type { LiveResources } from '../../ownership/protection/live-protection.ts';
import type { UseGraph } from '../../ownership/uses/use-graph.ts';
import { wayPastOpenEdit, wordsOfStack } from '../../plan/advice/past-open-edit.ts';
import { wayPast } from '../../plan/advice/past-protection.ts';
import type { Advising } from '../../plan/advice/place-edits.ts';
import { isLeftEnabled, type Outcome, planDeletions } from '../../plan/deletion/deletion-planner.ts';
import { refusedByLogGap } from '../../plan/deletion/incomplete-log.ts';
import { planElsewhere } from '../../plan/deletion/remaining-users.ts';
import { DEFAULT_OPTIONS } from '../../plan/engine-ports.ts';
import { graphOf } from '../../plan/graph/edges.ts';
import { linkRemovals, type Removal } from '../../plan/prepare/delete-steps.ts';
import type { LinkRequest } from '../../plan/prepare/link-steps.ts';
import { nameSteps } from '../import/names.ts';
import { type Kept, type NamedDelete, type NamedRequest, type OwnOrphans, planNamedDeletes } from './named-deletes.ts';

export interface CleanUpRequest extends Pick<Advising, 'ports'> {
  readonly catalogues: Catalogues;
  readonly ownership: Ownership;
  readonly orphans: readonly Owned[];
  readonly isEditedQueue: (orphan: Owned) => boolean;
  /** These stay, and so do their containers. */
  readonly declared: readonly Placed[];
  readonly excluded: readonly Placed[];
  readonly graph: UseGraph;
  readonly keepers: readonly Keeper[];
  /** By URN, why an orphan stays for another stack of infra.yaml, or for a list that has its grant. */
  readonly declaredByOthers?: ReadonlyMap<string, Phrase>;
  readonly live: LiveResources;
  readonly read: ReadOwned;
  /** Set if part of the log could not be read. */
  readonly logGap: Diagnostic | null;
  readonly includeFound: boolean;
  /** Names are checked strictly only where there is no endpoint. */
  endpointOf(provider: string): EndpointSpec | null;
}

interface CleanUpStep {
  readonly name: string;
  readonly owned: Owned;
  readonly tool: JsonObject;
  /** Only the steps that the provider would not put first by itself. */
  readonly dependsOn: readonly string[];
}

export interface CleanUp {
  readonly steps: readonly CleanUpStep[];
  readonly kept: readonly Kept[];
  readonly diagnostics: readonly Diagnostic[];
  /** The orphans that have no step, because they go with their container. */
  readonly contents?: readonly Owned[] | undefined;
  /** Those of the deleted resources that nobody owns. */
  readonly named?: readonly NamedDelete[];
  /** The kept resources that people are advised to import and destroy. */
  readonly afterImport?: readonly NamedDelete[];
}

const WITH_CONTAINER = 'it goes with its container, and the next clean-up records that';

/** `infra orphans --plan-destroy`: the steps of a playbook that deletes the orphans, dependants first. */
export async function planCleanUp(request: CleanUpRequest): Promise<CleanUp> {
  const { catalogues, ownership, orphans, logGap } = request;
  if (logGap !== null && orphans.length > 0) throw new DiagnosticError([refusedByLogGap(logGap)]);
  const { removals, undeletable } = link(request, orphans);
  for (const [urn, why] of request.declaredByOthers ?? []) undeletable.set(urn, why);
  const { outcomes, order, staysPublic } = await planDeletions(
    {
      way: 'clean-up',
      ownership,
      graph: request.graph,
      candidates: orphans.map((owned) => ({
        owned,
        name: owned.urn,
        needsConsent: request.isEditedQueue(owned),
        whyUndeletable: undeletable.get(owned.urn),
      })),
      staying: { declared: request.declared, excluded: request.excluded, keepers: request.keepers },
      live: request.live,
      found: request.includeFound ? 'delete' : 'keep',
    },
    request.read,
  );
  const kept = new Map<string, Hint>();
  for (const [name, outcome] of outcomes) {
    const why = whyWithoutStep(outcome, ownership.entryOf(name));
    if (why !== null) for (const urn of ownership.urnsOf(ownership.keyOf(name))) kept.set(urn, why);
  }
  const going = removals.filter(({ owned }) => !kept.has(owned.urn));
  return {
    steps: namedInOrder(going, graphOf(order(going.map(({ item }) => item)))),
    contents: orphans.filter(({ urn }) => outcomes.get(urn)?.kind === 'within'),
    kept: [...kept].map(([urn, why]) => ({ urn, why })),
    diagnostics: [
      ...[...outcomes].flatMap(([urn, outcome]) => howToRelease(request, urn, outcome)),
      ...staysPublic(catalogues, { ...request, ownership }),
    ],
  };
}

type Linking = Pick<CleanUpRequest, 'catalogues' | 'endpointOf'>;

function link({ catalogues, endpointOf }: Linking, resources: readonly Owned[]) {
  const linking: LinkRequest = { catalogues, options: DEFAULT_OPTIONS, verb: 'plan' };
  return linkRemovals(linking, resources, (one) => ({ endpoint: endpointOf(one.provider) }));
}

/** Adds the unmanaged resources that `--target` names to the clean-up of a stack's own orphans. */
export async function withNamedOrphans(
  own: CleanUp,
  request: NamedRequest & Linking & Pick<OwnOrphans, 'couldGo'>,
): Promise<CleanUp> {
  const orphans = own.steps.map(({ owned }) => owned);
  const { deletes, kept, afterImport, earlier } = await planNamedDeletes(
    request,
    { going: orphans, couldGo: request.couldGo },
    (some) => link(request, some),
  );
  const { removals } = link(request, [...orphans, ...deletes.map(({ owned }) => owned)]);
  const urns = new Map(own.steps.map(({ name, owned }) => [name, owned.urn]));
  const ofOwn = own.steps.map(
    ({ owned, dependsOn }) => [owned.urn, dependsOn.flatMap((name) => urns.get(name) ?? [])] as const,
  );
  const edges = graphOf(removals.map(({ item }) => item));
  for (const [urn, users] of [...ofOwn, ...earlier])
    for (const user of users) if (!edges.get(urn)?.includes(user)) addUnlessCycle(edges, urn, user);
  // JSON has no closing lines.
  const notes = kept.map(({ urn, why, couldGoToo = [] }) => {
    const targets = couldGoToo.map((one) => `--target ${one}`).join(' ');
    const hint = targets === '' ? null : `These could go too: ${targets}`;
    return diagnostic('NOT_PRUNED', sentence`It stays: ${why}.`, { severity: 'note', urn, hint });
  });
  return {
    steps: namedInOrder(removals, edges, new Set(deletes.map(({ owned }) => owned.urn))),
    kept: [...own.kept, ...kept],
    diagnostics: [...own.diagnostics, ...notes],
    contents: own.contents,
    named: deletes,
    afterImport,
  };
}

/** A warning that says how to free a kept orphan, if its reason alone does not. */
function howToRelease(request: CleanUpRequest, urn: string, outcome: Outcome): readonly Diagnostic[] {
  if (isLeftEnabled(outcome)) {
    const hint = advice`To stop managing it: ${infra('forget', urn)}`;
    return [diagnostic('API_NOT_DISABLED', 'Other services may need it.', { urn, hint })];
  }
  if (outcome.kind !== 'keep') return [];
  const { kind, why, openEditOf, user = openEditOf } = outcome.reason;
  const stack = request.orphans[0]?.stack;
  if (user !== undefined) {
    const plan = user.stack === undefined || user.stack === stack ? infra('plan', PLAYBOOK) : planElsewhere(user.stack);
    const end = openEditOf
      ? wayPastOpenEdit(
          openEditOf,
          (openEditOf.stack ?? stack) === stack ? [PLAYBOOK] : wordsOfStack(openEditOf.stack ?? ''),
        )
      : advice`Point ${mention(user.urn)} elsewhere or remove it, and apply that: \`${plan}\`.`;
    const way = advice`${end} To keep this resource unmanaged: ${infra('forget', urn)}`;
    return [
      diagnostic('IN_USE', sentence`It stays: ${phraseSentence(why)}.`, {
        severity: 'warning',
        urn,
        hint: way,
        retryable: null,
      }),
    ];
  }
  const owned = request.orphans.find((one) => one.urn === urn);
  const hint = owned && outcome.reason.obstacle && wayPast(request, outcome.reason, { way: 'clean-up', owned })?.hint;
  if (kind !== 'contained' || hint === undefined) return [];
  return [diagnostic('PROTECTED', sentence`It stays: ${phraseSentence(why)}.`, { severity: 'warning', urn, hint })];
}

/** Why the orphan gets no delete step. Null if it gets one, as does one that is gone: its step records that. */
function whyWithoutStep(outcome: Outcome, owned: Owned | null): Hint | null {
  if (outcome.kind === 'keep') return phraseSentence(outcome.reason.why);
  if (outcome.kind === 'release') return phraseSentence(outcome.why);
  if (outcome.kind !== 'within') return null;
  return owned === null || isMade(owned) ? WITH_CONTAINER : `found as declared; ${WITH_CONTAINER}`;
}

/** `pg-data-old`, or the part of an account's address before its project. */
function shortIdOf({ resourceId, urn }: Owned): string {
  return (resourceId ?? urn).replace(/.*[/:]/, '').replace(/@.*/, '');
}

/**
 * The delete steps with their names, dependants first. `earlier` has, by URN, the resources that must go before. The
 * `unmanaged` are named by kind and id, if that is unique.
 */
function namedInOrder(
  removals: readonly Removal[],
  earlier: Edges,
  unmanaged: ReadonlySet<string> = new Set(),
): readonly CleanUpStep[] {
  const providerOrder = graphOf(removals.map(({ item }) => item));
  const names = nameSteps(
    removals.map(({ owned, tool }) => ({
      key: owned.urn,
      names: [
        ...(unmanaged.has(owned.urn) ? [`delete ${owned.resourceType} ${shortIdOf(owned)}`] : []),
        `delete ${owned.resourceType} ${textsIn(tool['input'] ?? null).join(' ')}`,
        `delete ${owned.urn}`,
      ],
    })),
  );
  const nameOf = (urn: string) => names.get(urn) ?? urn;
  const steps = new Map<string, CleanUpStep>();
  const edges = new Map<string, readonly string[]>();
  for (const { owned, tool } of removals) {
    const name = nameOf(owned.urn);
    const implied = new Set(providerOrder.get(owned.urn)?.map(nameOf));
    const dependsOn = (earlier.get(owned.urn) ?? []).map(nameOf).filter((inner) => !implied.has(inner));
    steps.set(name, { name, owned, tool, dependsOn });
    edges.set(name, [...implied, ...dependsOn]);
  }
  const ordering = topologicalOrder(edges);
  // Facts that contain each other give a cycle, which the plan of the written playbook reports.
  return ordering.kind === 'ordered' ? ordering.order.flatMap((name) => steps.get(name) ?? []) : [...steps.values()];
}

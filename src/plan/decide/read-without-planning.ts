import { causeOf, type Diagnostic, isError } from '../../core/diagnostics.ts';
import { type Owned, stackName } from '../../core/log/fold.ts';
import type { Observation, Unreadable } from '../../core/steps/action-spec.ts';
import type { Catalogues } from '../../core/steps/catalogue.ts';
import { BLANK_STEP, type Playbook } from '../../core/steps/step.ts';
import {
  isKnown,
  type Json,
  lazily,
  once,
  onceWeakly,
  type Reference,
  referencesIn,
  undecidedIn,
  type ValueObject,
} from '../../core/values/value.ts';
import {
  type CloudAccess,
  declaredTarget,
  openReader,
  type ReadyToRead,
  readSessions,
  resolveTarget,
  type Sessions,
} from '../../ownership/cloud-readers.ts';
import { isNameTaken, isRenamable, type Ownership } from '../../ownership/identity/resource-index.ts';
import { isKeptByPosition, loopOf, mayHaveShifted, shiftsAmong } from '../../ownership/identity/shifted-loops.ts';
import { StepResources } from '../../ownership/identity/step-resources.ts';
import type { Selection } from '../../ownership/identity/target-selection.ts';
import type { Target } from '../../providers/read-records.ts';
import type { Planning } from '../context.ts';
import type { VerbOptions } from '../engine-ports.ts';
import type { PreparedStep } from '../prepare/link-steps.ts';
import { checkGuardOffline, type Prepared, prepare, withKeysOf } from '../prepare/prepare.ts';
import type { StepResult } from '../prepare/references.ts';
import { StepRun } from '../step-run.ts';
import { unreadIdentity } from './unknown-results.ts';

interface LiveRequest extends Pick<Target, 'peers'> {
  readonly access: CloudAccess;
  readonly prepared: Prepared;
  readonly ownership: Ownership;
  readonly sessionOf: Sessions;
  /**
   * If true, a resource counts as absent, instead of unreadable, if a resource that it needs is missing or not visible,
   * or if another resource has its name. "Not visible" for the resource itself is still returned as that.
   */
  readonly hiddenIsAbsent?: boolean;
}

/** The resource that a step means. `why` is the error of a read that would have told. */
interface Located {
  readonly urn: string | null;
  readonly owned: Owned | null;
  readonly why: Diagnostic | null;
}

const ABSENT: Observation = { kind: 'absent' };
/**
 * The error codes which mean that a step names no existing resource: its parent's path of display names matches
 * nothing, or the read step that would identify the resource has no result.
 */
const NAMES_NOTHING: ReadonlySet<string> = new Set(['NOT_FOUND', 'TEMPLATE_DECIDES']);

/**
 * Reads the live resources of a playbook's steps without planning them. Each resource is read once, on demand, after
 * the resources that its step refers to.
 */
export class LiveSteps {
  readonly resources: StepResources;
  readonly #request: LiveRequest;
  readonly results = new Map<string, StepResult>();

  constructor(request: LiveRequest) {
    this.#request = request;
    this.resources = new StepResources(request.ownership, request.prepared.declared);
  }

  /** Reads the resource of an ensure step. */
  readonly observe = once(async (item: PreparedStep): Promise<Observation> => {
    const { hiddenIsAbsent } = this.#request;
    const resolved = await this.resolve(item);
    if (resolved.kind === 'unreadable')
      return hiddenIsAbsent && NAMES_NOTHING.has(resolved.why.code) ? ABSENT : resolved;
    const seen = await resolved.session.observe(resolved.target);
    if (seen.kind === 'present') this.#publish(item, resolved.target, seen.resource);
    return hiddenIsAbsent && isNameTaken(seen) ? ABSENT : seen;
  });

  /**
   * Fills in the step's references and resolves its display names, so that its resource can be read. A reference to a
   * resource that does not exist stays unknown.
   */
  async resolve(item: PreparedStep): Promise<ReadyToRead | Unreadable> {
    const { access, ownership, sessionOf, hiddenIsAbsent, peers } = this.#request;
    const run = new StepRun(item, ownership);
    const pending = new Set(hiddenIsAbsent ? await this.#missingNeeds(item) : []);
    const referred = [...new Set(referencesIn(run.desired).map((ref) => ref.address))];
    const reads = referred.map(async (address) => ({ address, seen: await this.readReferred(address) }));
    for (const { address, seen } of await Promise.all(reads)) {
      if (seen?.kind === 'absent' || (seen?.kind === 'not_visible' && hiddenIsAbsent)) pending.add(address);
      else if (seen !== null && 'why' in seen) return { kind: 'unreadable', why: seen.why };
    }
    try {
      run.desired = run.desiredWith((address) => this.results.get(address));
    } catch (error) {
      return { kind: 'unreadable', why: causeOf(error) };
    }
    if (item.awaitedReads !== undefined) return { kind: 'unreadable', why: unreadIdentity(item) };
    const opened = await openReader(access, run.stack, item.declaration, item.step);
    const target = declaredTarget(item.declaration, this.resources.ownedOf(item)?.resourceId);
    const urnsOf = (id: string) => ownership.withBareId(id).map(({ urn }) => urn);
    return await resolveTarget(
      opened,
      { ...target, desired: run.desired, pending, peers, deletedId: run.deletedId, urnsOf },
      sessionOf,
    );
  }

  /**
   * Finds the resource that an ensure step means. The playbook and the log tell that, unless the URN holds a value that
   * the log lacks, such as a read's result or a sink's writer. Then the cloud tells, as it does in a plan. If the cloud
   * can't, it is the resource that the step recorded last.
   */
  readonly locate = once(async (item: PreparedStep): Promise<Located> => {
    const { ownership, prepared } = this.#request;
    const { catalogue, declaration } = item;
    const inLog = this.resources.ownedOf(item);
    // A resource that is found by its former title may have values that the log can't fill in.
    const logged = { urn: this.resources.urnOf(item) ?? inLog?.urn ?? null, owned: inLog, why: null };
    // The log may have a folder under another URN, which only its parent's id leads to.
    const mayBeElsewhere =
      declaration.lookups !== undefined || (isRenamable(declaration) && !isKnown(declaration.desired));
    if (logged.owned !== null || (declaration.urn !== null && !mayBeElsewhere)) return logged;
    if (logged.urn !== null && ownership.model.tombstones.has(logged.urn)) return logged;
    const found = prepared.options.offline ? null : await this.resolve(item);
    const urn = found?.kind === 'ready' ? catalogue.urnOf(declaration, found.target.desired) : null;
    if (found?.kind === 'ready' && urn !== null) {
      const owned = ownership.entryOf(urn, stackName(item.stack)) ?? this.resources.ownedAt(item, found.target.desired);
      return { urn, owned, why: null };
    }
    const recorded = this.#needsCloud(item) ? this.resources.recordedUrn(item) : null;
    const why = found?.kind === 'unreadable' ? found.why : null;
    return { urn: recorded ?? logged.urn, owned: recorded === null ? null : ownership.entryOf(recorded), why };
  });

  /** The error if the step is a loop's element without a key, and the list has shifted. `values` are the best known. */
  async whyShifted(item: PreparedStep, values = item.declaration.desired): Promise<Diagnostic | null> {
    if (!mayHaveShifted(item, values, this.#request.ownership)) return null;
    return (await this.#shiftsIn(loopOf(item))).get(item.step.address) ?? null;
  }

  readonly #loops = lazily(() => {
    const ensures = [...this.#request.prepared.declared.values()].filter(({ spec }) => spec.kind === 'ensure');
    return Map.groupBy(ensures.filter(isKeptByPosition), loopOf);
  });

  readonly #shiftsIn = once(async (loop: string) => {
    const elements = (this.#loops().get(loop) ?? []).map(async (item) => {
      const found = isKnown(item.declaration.desired) ? null : await this.resolve(item);
      return { item, values: found?.kind === 'ready' ? found.target.desired : item.declaration.desired };
    });
    return shiftsAmong(await Promise.all(elements), this.#request.ownership);
  });

  /** Whether only the cloud can tell the step's resource. False if it refers only to ids that the log would have. */
  #needsCloud({ declaration: { desired, lookups } }: PreparedStep): boolean {
    const isInLog = ({ address, path, tailOf = path }: Reference) => {
      const other = this.#request.prepared.declared.get(address);
      const isLogged = other?.spec.kind === 'ensure' && !other.spec.traits?.needsReadForName;
      return tailOf === 'resource.name' && isLogged && !this.#needsCloud(other);
    };
    return lookups !== undefined || undecidedIn(desired).length > 0 || !referencesIn(desired).every(isInLog);
  }

  /**
   * The addresses of the steps that this step needs, such as its project, whose resources are absent, hidden or
   * soft-deleted. Such a resource can't contain this step's resource.
   */
  async #missingNeeds({ declaration }: PreparedStep): Promise<readonly string[]> {
    const missing = declaration.needs.map(async (address) => {
      const item = this.#request.prepared.declared.get(address);
      if (item?.spec.kind !== 'ensure') return [];
      const seen = await this.observe(item);
      const isDeleted = seen.kind === 'present' && seen.softDeleted;
      return isDeleted || seen.kind === 'absent' || seen.kind === 'not_visible' ? [address] : [];
    });
    return (await Promise.all(missing)).flat();
  }

  /**
   * Reads the resource of the step at `address`. If the resource exists, stores the step's result in `results`. For an
   * ensure step, returns what the read saw. For a read step, returns an `unreadable` observation if the read fails.
   * Returns null in every other case.
   */
  async readReferred(address: string): Promise<Observation | null> {
    const item = this.#request.prepared.declared.get(address);
    if (item === undefined || item.spec.kind === 'delete') return null;
    if (item.spec.kind === 'ensure') return await this.observe(item);
    const resolved = await this.resolve(item);
    if (resolved.kind === 'unreadable') return resolved;
    if (!isKnown(resolved.target.desired)) return null;
    const answer = await resolved.session.read(item.declaration, resolved.target.desired);
    if (answer.kind === 'failed') return { kind: 'unreadable', why: answer.why };
    this.#publish(item, resolved.target, answer.resource);
    return null;
  }

  #publish(item: PreparedStep, { desired }: Target, resource: Json): void {
    const run = new StepRun(item, this.#request.ownership);
    run.desired = desired;
    run.publish(resource);
    this.results.set(run.address, run.result);
  }
}

/** Access to the cloud in which each step's resource is read with that step's own auth. */
export function accessOfSteps({ catalogues, pool }: Planning['ports']): CloudAccess {
  return { catalogues, readers: pool, authOf: (_stack, _provider, step) => step ?? BLANK_STEP };
}

/**
 * Reads the results of the steps at `addresses` from the cloud as it is now. A step whose resource does not exist has
 * no result. `failures` has the reads that failed.
 */
export async function liveResults(
  from: Pick<Planning, 'ports' | 'prepared' | 'ownership'>,
  addresses: ReadonlySet<string>,
) {
  const live = new LiveSteps({
    ...from,
    prepared: withKeysOf(from.ownership, from.prepared),
    access: accessOfSteps(from.ports),
    sessionOf: readSessions(),
    hiddenIsAbsent: true,
  });
  const reads = [...addresses].map(async (address): Promise<readonly Diagnostic[]> => {
    const seen = await live.readReferred(address);
    const item = from.prepared.declared.get(address);
    // "Not visible" may only mean that the resource does not exist. But if the log owns the resource, a missing
    // permission is more likely, so that is reported.
    const isDenied = seen?.kind === 'not_visible' && item !== undefined && live.resources.ownedOf(item) !== null;
    return seen?.kind === 'unreadable' || isDenied ? [{ ...seen.why, address, severity: 'error' }] : [];
  });
  const failures = (await Promise.all(reads)).flat();
  return { results: (address: string) => live.results.get(address), failures };
}

/** One reader for each plan, so that a parent that several steps share is read only once. */
export const liveStepsOf = onceWeakly((planning: Planning): LiveSteps => {
  const access = accessOfSteps(planning.ports);
  return new LiveSteps({ ...planning, access, hiddenIsAbsent: true });
});

/**
 * Reads the resource of the ensure step at `address` without planning that step. It uses the step's auth and the name
 * that the step declares now, not the name in the log. Returns the read, and the step's values with references and
 * display names filled in. The resource counts as absent if its parent is missing, and as unreadable if the step's
 * guard forbids it. For example, `destroy` uses this for a resource that the log does not have.
 */
export async function readAsDeclared(
  planning: Planning,
  address: string,
): Promise<{ desired: ValueObject; seen: Observation }> {
  const item = planning.prepared.declared.get(address);
  if (item === undefined) throw new TypeError(`${address} is not a step of the playbook`);
  const live = liveStepsOf(planning);
  const resolved = await live.resolve(item);
  if (resolved.kind === 'unreadable') return { desired: item.declaration.desired, seen: await live.observe(item) };
  const { desired } = resolved.target;
  const why = checkGuardOffline(item, desired).find(isError);
  return { desired, seen: why === undefined ? await live.observe(item) : { kind: 'unreadable', why } };
}

/**
 * The resource that an ensure step declares, as `drift` and `orphans` see it. Those commands read the cloud but make no
 * plan.
 */
export interface DeclaredResource {
  readonly item: PreparedStep;
  /** The resource's URN as far as the playbook and the log tell it, without any read. Null if they are not enough. */
  readonly urn: string | null;
  readonly owned: Owned | null;
  locate(): Promise<Located>;
  observe(): Promise<Observation>;
  whyShifted(): Promise<Diagnostic | null>;
}

type PlaybookAccess = CloudAccess & Selection & { readonly catalogues: Catalogues; readonly options: VerbOptions };

const PREPARED = new WeakMap<Playbook, { readonly options: VerbOptions; readonly prepared: Prepared }>();

/** Prepares all the steps of a playbook, ignoring `--target` and `--exclude`. A command may ask several times. */
export function prepareAll(access: Pick<PlaybookAccess, 'catalogues' | 'options'>, playbook: Playbook): Prepared {
  const { options } = access;
  const known = PREPARED.get(playbook);
  if (known?.options === options) return known.prepared;
  const prepared = prepare(access, playbook, { ...options, targets: [], excludes: [] }, 'plan');
  PREPARED.set(playbook, { options, prepared });
  return prepared;
}

/**
 * Prepares all the steps of a playbook, ignoring `--target` and `--exclude`, and returns them with a reader for their
 * live resources.
 */
export function openLiveSteps(access: PlaybookAccess, ownership: Ownership, playbook: Playbook, sessionOf: Sessions) {
  const prepared = withKeysOf(ownership, prepareAll(access, playbook));
  const ensures = [...prepared.steps.values()].filter(({ spec }) => spec.kind === 'ensure');
  const peers = access.targets.length === 0 ? ensures.map(({ declaration }) => declaration) : [];
  return { prepared, ensures, live: new LiveSteps({ access, prepared, ownership, sessionOf, peers }) };
}

/**
 * The resource of every ensure step of a playbook, ignoring `--target` and `--exclude`. Nothing is read until the
 * caller asks.
 */
export function declaredResources(
  access: PlaybookAccess,
  ownership: Ownership,
  playbook: Playbook,
  sessionOf = readSessions(),
): readonly DeclaredResource[] {
  const { ensures, live } = openLiveSteps(access, ownership, playbook, sessionOf);
  const { resources } = live;
  return ensures.map((item) => ({
    item,
    urn: resources.urnOf(item),
    owned: resources.ownedOf(item),
    observe: () => live.observe(item),
    locate: () => live.locate(item),
    whyShifted: () => live.whyShifted(item),
  }));
}

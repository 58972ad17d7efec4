import { departureFrom, staleBecause, whyNamesake } from '../../../../core/changes/changed-since-plan.ts';
import type { Diagnostic } from '../../../../core/diagnostics.ts';
import { pollUntil } from '../../../../core/poll-until.ts';
import type { PresentObservation } from '../../../../core/steps/action-spec.ts';
import type { CreationMark } from '../../../../core/steps/creation-mark.ts';
import { failureOf } from '../../../../core/steps/readiness.ts';
import type { Keys } from '../../../../core/value-paths.ts';
import type { Target } from '../../../read-records.ts';
import type { WriteOperation } from '../../../write-records.ts';
import type { Writing } from '../../definition/define-resource.ts';
import { failedRead, type Reads } from '../../read-kit/cached-reads.ts';
import { freshReads, looks, retryingReads } from '../../write-kit/send.ts';
import { creationMarkIn } from '../deletion/creation-marks.ts';
import { compareLive, mergeBehind } from '../merge/comparison.ts';
import { SpellingLearner } from '../merge/learn-normalised-values.ts';
import type { Live } from '../model/requests.ts';
import type { Resource } from '../model/resource.ts';
import { currentCopies, sourcesOf } from '../read/copied-sources.ts';
import { withManagedMembers } from '../read/listed-members.ts';
import { inOtherProject, type Lookup, lookUp } from '../read/observe.ts';
import { DeclaredSecrets } from '../secrets/declared-secrets.ts';
import { editToShow } from './edit.ts';
import { stillFailed } from './write-verdicts.ts';

export type Found = { readonly kind: 'found'; readonly live: Live; readonly seen: PresentObservation };
export type Read = Exclude<Lookup, { live: Live }> | { readonly kind: 'deleted'; readonly live: Live } | Found;

function emptyValuesOfCreate({ reportsAtOnce, isBuiltInPart }: WriteOperation): Target['emptyValues'] {
  if (reportsAtOnce === true) return 'untracked';
  return isBuiltInPart === true ? 'unsent' : 'created';
}

/** Reads the resource of one write, and compares it with its step. */
export class LiveReader {
  readonly spellings: SpellingLearner;
  /** The resource's name; '' until Google has assigned one. */
  name: string;
  lastSeen: PresentObservation | null;
  /** The UID from the first read that found the resource. A later read may find one that was recreated out of band. */
  creationMark: CreationMark | undefined;
  readonly #resource: Resource;
  readonly #operation: WriteOperation;
  readonly #writing: Writing;
  readonly #hasWritten: () => boolean;

  constructor(resource: Resource, operation: WriteOperation, writing: Writing, hasWritten: () => boolean) {
    this.#resource = resource;
    this.#operation = operation;
    this.#writing = writing;
    this.#hasWritten = hasWritten;
    this.spellings = new SpellingLearner(
      operation.observation === null
        ? {
            secrets: new DeclaredSecrets(resource, operation),
            emptyValues: emptyValuesOfCreate(operation),
            isUnwrittenPart: resource.isSingleton || operation.isBuiltInPart,
          }
        : {
            ...mergeBehind(operation.observation).mergeHistory,
            chosen: operation.observation.change.memory.chosen ?? [],
          },
    );
    this.name = operation.observation?.id ?? resource.name;
    this.lastSeen = operation.observation;
  }

  /** A read that may find nothing does not wait for access, because some APIs return 403 for a missing resource. */
  reads(waitsForAccess = false): Reads {
    return waitsForAccess ? retryingReads(this.#writing) : freshReads(this.#writing);
  }

  async read(waitsForAccess = false): Promise<Read> {
    const lookup = await lookUp(this.#resource, this.reads(waitsForAccess), this.name);
    if (!('live' in lookup)) return lookup;
    if (lookup.kind === 'deleted') return { kind: 'deleted', live: lookup.live };
    const isNew = this.lastSeen === null && !this.#hasWritten();
    const foreign = isNew ? await inOtherProject(this.#resource, lookup.live, this.reads()) : null;
    if (foreign !== null) return failedRead(foreign);
    const { mergeHistory } = this.spellings;
    const whole = await withManagedMembers(this.#resource, lookup.live, mergeHistory, this.reads(waitsForAccess));
    return whole.kind === 'ok' ? this.compare(whole.value) : whole;
  }

  /** Reads the objects that the write is about to copy, so that its fact remembers their content. */
  async readSources(): Promise<void> {
    const sources = sourcesOf(this.#resource);
    if (sources.length === 0) return;
    const { observation } = this.#operation;
    const paths = observation && editToShow(this.#resource, mergeBehind(observation)).paths;
    const overlap = (a: Keys, b: Keys) => a.every((key, index) => key === (b[index] ?? key));
    const sent = sources.filter(({ sentAs }) => paths?.some((path) => overlap(path, sentAs)) ?? true);
    const { mergeHistory } = this.spellings;
    const { copies = { remembered: [], outdated: [], diff: {}, remarks: [] } } = mergeHistory;
    const kept = copies.remembered.filter(({ object }) => !sent.some((source) => source.object === object));
    const written = [...kept, ...(await currentCopies(sent, this.reads()))];
    this.spellings.mergeHistory = { ...mergeHistory, copies: { ...copies, written } };
  }

  async compare(live: Live): Promise<Found> {
    this.name = live.name;
    const compare = () => compareLive(this.#resource, live, this.spellings.mergeHistory, this.reads());
    const seen = await compare();
    this.creationMark ??= seen.creationMark;
    this.lastSeen = this.spellings.learnFrom(mergeBehind(seen).merged.findings) ? await compare() : seen;
    return { kind: 'found', live, seen: this.lastSeen };
  }

  /** The last read after an update, with the cleared fields that have stayed taken for Google's defaults. */
  async withDefaults(last: Found): Promise<Found> {
    return this.spellings.acceptUnchanged(mergeBehind(last.seen).merged.findings)
      ? await this.compare(last.live)
      : last;
  }

  readUntil(isEnough: (read: Read) => boolean, delays: readonly number[], waitsForAccess = false): Promise<Read> {
    const waiting = { ...looks(this.#writing, delays, this.#operation.poll), signal: this.#writing.hooks.signal };
    return pollUntil(waiting, () => this.read(waitsForAccess), isEnough);
  }

  /** Compares only the UID, so that a delete still carries the etag that the plan read. */
  async whyNotDeletable(): Promise<Diagnostic | null> {
    if (this.#operation.change !== 'delete' || this.lastSeen?.creationMark === undefined) return null;
    const now = await lookUp(this.#resource, this.reads(), this.name);
    if (now.kind === 'failed') return now.why;
    return now.kind === 'found' ? whyNamesake(this.#operation, creationMarkIn(now.live.body, this.#resource)) : null;
  }

  /** The resource to build a request from after a wait, or why the request must not be sent any more. */
  async afterWait(before: Live): Promise<Live | Diagnostic> {
    const then = this.lastSeen;
    const isPart = this.#resource.rules.naming.part !== undefined;
    // Google itself refuses a second create of a name.
    if (then === null && this.#resource.name !== '' && !isPart) return before;
    const now = await this.read(then !== null && this.#operation.change !== 'delete');
    if (now.kind === 'failed') return then === null && !isPart ? before : now.why;
    const change = this.#operation.change === 'delete' ? 'delete' : 'update';
    const failure = now.kind === 'found' && change === 'update' ? failureOf(now.seen) : undefined;
    // A failed resource that no update repairs will never become ready.
    if (then !== null && failure !== undefined && !failure.isRepairable) return stillFailed(failure);
    if (now.kind === 'missing' && this.#operation.change !== 'update') return { ...before, holder: now.holder ?? {} };
    const departure = departureFrom({ change, observation: then }, now.kind === 'found' ? now.seen : null);
    if (departure === null) return now.kind === 'found' ? now.live : before;
    // A resource that somebody else has made must not count as this step's.
    if (then === null) this.lastSeen = null;
    return staleBecause(departure);
  }
}

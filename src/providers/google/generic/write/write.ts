import { departureFrom, type OwnEffects, staleBecause } from '../../../../core/changes/changed-since-plan.ts';
import { advice, type Hint, infra, SOME_URN } from '../../../../core/command-hints.ts';
import { type Diagnostic, diagnostic } from '../../../../core/diagnostics.ts';
import type { PresentObservation } from '../../../../core/steps/action-spec.ts';
import { isOtherMark } from '../../../../core/steps/creation-mark.ts';
import { failureOf } from '../../../../core/steps/readiness.ts';
import { lastId } from '../../../../core/text/last-part.ts';
import { type Keys, memberAt } from '../../../../core/value-paths.ts';
import { displayObject, type JsonObject, jsonEquals } from '../../../../core/values/value.ts';
import { about } from '../../../kit/linking.ts';
import { unreturnedWarnings } from '../../../kit/unchecked.ts';
import type { Creation, WriteOperation, WriteResult } from '../../../write-records.ts';
import type { Writing } from '../../definition/define-resource.ts';
import { mayBeOfLostCreate } from '../../read-kit/creation-time.ts';
import { LOOKS_MS } from '../../read-kit/observations.ts';
import { isNotFound, type Unfinished } from '../../transport/operations.ts';
import { scrubRefusal } from '../../transport/scrub-error-text.ts';
import { done, failed, noop, notSent, partlyDone, uncertain } from '../../write-kit/results.ts';
import { backOff, lastRefusal, longestWaitSecs, SHORT_LOOKS_MS } from '../../write-kit/send.ts';
import { type OpenSecrets, openSecrets } from '../../write-kit/unwrap-secrets.ts';
import { answeredMark, hasOtherLabels, isAnsweredBy } from '../deletion/creation-marks.ts';
import { boundTo, unbindWrite } from '../deletion/unbind-policies.ts';
import { mergeBehind } from '../merge/comparison.ts';
import {
  type ApiWrite,
  createWrite,
  deleteWrite,
  followUpWrite,
  generationOf,
  getRequest,
  type Live,
  ownWrite,
  sentInCreate,
  writesAround,
} from '../model/requests.ts';
import { Resource } from '../model/resource.ts';
import { whyCreateIsRefused } from '../read/assess-write.ts';
import { canRestore, withProjectNumber } from '../read/observe.ts';
import { carriedTexts, fieldsAlong, liveSecrets } from '../secrets/live-secrets.ts';
import {
  alreadyThere,
  cameAsDeclared,
  confirmByAnswer,
  fieldsNotAsCreated,
  hiddenByList,
  isSomebodyElses,
  mayBeNamesake,
  mayReplacePassword,
} from './create-verdicts.ts';
import { editOfDeclared, editToSend } from './edit.ts';
import { NOT_THERE_YET, whyStillAbsent } from './kinds-without-create.ts';
import { type Found, LiveReader, type Read } from './live-reader.ts';
import { Sender } from './sender.ts';
import { updateWrites } from './update-requests.ts';
import {
  changedMeanwhile,
  differing,
  effectsOfRequests,
  isConflict,
  isPending,
  mayBeLeft,
  mayHaveSecret,
  notKept,
  sendsAgain,
  sendsUnreadSecret,
  stillFailed,
  stoppedWrite,
  UNCONFIRMED,
} from './write-verdicts.ts';

/** Attempts at a write that meets other people's changes or gets no response. */
const MAX_TRIES = 4;

type Refused = Unfinished & { readonly kind: 'refused' };

export async function applyChange(
  resource: Resource,
  operation: WriteOperation,
  writing: Writing,
): Promise<WriteResult> {
  const secrets = await openSecrets(operation, writing);
  if (secrets.kind === 'failed') return failed(operation, secrets.why);
  const desired = resource.rules.hooks.aroundWrite?.desired(resource.desired, operation) ?? resource.desired;
  const written = desired === resource.desired ? resource : new Resource(resource.collection, desired);
  return new Writer(written, operation, writing, secrets.value).apply();
}

/** Carries out one planned change of a generic resource, from its first request to the read that confirms it. */
class Writer {
  readonly #resource: Resource;
  readonly #operation: WriteOperation;
  readonly #writing: Writing;
  readonly #sender: Sender;
  readonly #secrets: OpenSecrets;
  /** The resource with its secrets, to build requests from. */
  readonly #toSend: Resource;
  readonly #discarded: JsonObject;
  readonly #reader: LiveReader;
  readonly #startedAt = Date.now();
  /** The create has restored a resource, or found one that no response attributes to this step. */
  #isUnproven = false;
  /** The list that a group's new members share has stood in for this write's own read. */
  #wasAbsentInSharedList = false;

  constructor(resource: Resource, operation: WriteOperation, writing: Writing, secrets: OpenSecrets) {
    this.#secrets = secrets;
    this.#resource = resource;
    this.#operation = operation;
    this.#writing = writing;
    this.#reader = new LiveReader(resource, operation, writing, () => this.#sender.done.length > 0);
    this.#sender = new Sender(resource, operation, writing, {
      afterWait: (live) => this.#reader.afterWait(live),
      isLeftBehind: async () => (await this.#reader.read()).kind === 'found',
    });
    const takesString = (keys: Keys) => fieldsAlong(resource.schema, keys).at(-1)?.type === 'text';
    const filled = secrets.fill(displayObject(resource.desired), takesString);
    this.#discarded = (operation.change === 'create' && resource.rules.create.discardedSecrets?.(filled)) || {};
    this.#toSend = new Resource(resource.collection, { ...filled, ...this.#discarded });
  }

  async apply(): Promise<WriteResult> {
    const result = await this.#runWithHook();
    const readiness = this.#operation.change === 'delete' ? undefined : this.#reader.lastSeen?.readiness;
    if (result.kind === 'noop') return { ...result, readiness };
    if (result.kind === 'done') return { ...this.#creation(), ...result, readiness };
    const { declaration, change, observation } = this.#operation;
    const { done: succeeded, hasFailedOperation } = this.#sender;
    const left = hasFailedOperation && change !== 'delete' ? await this.#reader.read() : null;
    const stopped = { ...result, why: about(declaration, this.#scrub(result.why)) };
    const seen = this.#reader.lastSeen;
    // The intent stays open, so that the next run's read settles who owns the resource.
    if (seen === null && left?.kind === 'failed') return uncertain(this.#operation, mayBeLeft(stopped.why));
    if (seen === null || change === 'delete') return stopped;
    // A failed operation may have set a secret. The open intent makes a revert send the former one.
    const hasSentSecret = hasFailedOperation && observation !== null && sendsUnreadSecret(this.#resource, observation);
    if (hasSentSecret && stopped.kind === 'failed') return uncertain(this.#operation, mayHaveSecret(stopped.why));
    // A fact would say that the built-in part has its password.
    if (mergeBehind(seen).unwritten.length > 0) return stopped;
    const { normalized, memory } = seen.change;
    const wasKept = hasFailedOperation && !jsonEquals(normalized, observation?.change.normalized);
    // If the create lost its response, the intent stays open, and the next run's read settles who owns the resource.
    if (succeeded.length === 0 && !wasKept) return this.#isUnproven ? uncertain(this.#operation, stopped.why) : stopped;
    // The stack owns a resource even if its create was only partly done.
    const { id, undeclared } = seen;
    const ended = { ...partlyDone(stopped, succeeded, normalized), ...this.#creation(), id, memory, undeclared };
    // Only another deploy is left, and the confirmed digest covers that.
    const failure = failureOf(seen);
    const deploysAgain = succeeded.length === 0 && failure?.isRepairable && !failure.isOfExecution && !isPending(seen);
    return deploysAgain && ended.partly ? { ...ended, partly: { ...ended.partly, cause: 'failed_deploy' } } : ended;
  }

  #runWithHook(): Promise<WriteResult> {
    const { aroundWrite } = this.#resource.rules.hooks;
    if (aroundWrite === undefined) return this.#run();
    const { change, observation } = this.#operation;
    const { before, after } = writesAround(this.#resource, change === 'update' ? observation : null);
    const sending = (call: ApiWrite) => () => this.#sender.send(call, { name: this.#reader.name, body: {} });
    return aroundWrite.run(this.#resource, this.#operation, {
      before: before && sending(before),
      write: () => this.#run(),
      after: after && sending(after),
      read: () => this.#reader.read().then((now) => (now.kind === 'found' ? now.seen : null)),
    });
  }

  #creation(): Creation {
    return { creationMark: this.#reader.creationMark, isUnproven: this.#isUnproven };
  }

  #scrub(why: Diagnostic): Diagnostic {
    if (this.#reader.lastSeen === null) return this.#secrets.scrub(why, [this.#discarded]);
    const { schema } = this.#resource;
    const { input, merged } = mergeBehind(this.#reader.lastSeen);
    const secrets = liveSecrets(input.live, schema, { models: [input.applied ?? {}], hidden: input.memory?.hidden });
    const scrubbed = this.#secrets.scrub(why, [...secrets.values(), this.#discarded]);
    return scrubRefusal(scrubbed, carriedTexts(input.live, schema, merged.seen ?? null));
  }

  async #run(): Promise<WriteResult> {
    const { change, observation } = this.#operation;
    const resumed = await this.#sender.resume();
    if (resumed?.kind === 'refused' && change === 'create') return this.#afterFailedCreate(resumed);
    if (resumed?.kind === 'pending' || resumed?.kind === 'refused') return this.#ended(resumed);
    if (change !== 'delete') await this.#reader.readSources();
    if (change === 'create') return resumed?.kind === 'ok' ? this.#afterResumedCreate(resumed.body) : this.#create();
    if (observation === null) return noop();
    if (resumed?.kind === 'ok') this.#reader.spellings.resumed(mergeBehind(observation).merged.findings);
    // The plan's read will do, unless it lacks the holder of a part, or the machine was stopped since.
    const isEnough =
      resumed === null && this.#resource.rules.naming.part === undefined && observation.restart === undefined;
    const read = await (isEnough
      ? this.#reader.compare({ name: this.#reader.name, body: mergeBehind(observation).input.live })
      : this.#reader.read());
    if (read.kind === 'failed') return failed(this.#operation, read.why);
    // The delete has succeeded, so a resource that still shows is a stale read or a new resource.
    if (change === 'delete' && resumed?.kind === 'ok' && read.kind === 'found')
      return this.#confirmDelete(read.live, null);
    const stale = isEnough ? await this.#reader.whyNotDeletable() : this.#whyStale(observation, read);
    if (stale !== null) return notSent(this.#operation, stale);
    if (change === 'delete' || read.kind !== 'found') return this.#unbindAndDelete(read);
    return this.#update(read, { repairs: failureOf(observation)?.isRepairable === true });
  }

  /**
   * Sends the create, after a read if a blind one could duplicate or overwrite a resource. A resource that comes with
   * its parent is updated instead, and a soft-deleted one is restored.
   */
  async #create(): Promise<WriteResult> {
    const resource = this.#resource;
    const { freshDependencies, isBuiltInPart = false } = this.#operation;
    const lacksCreate = resource.isSingleton && resource.rules.create.setUp === undefined;
    const comesWithParent = lacksCreate || isBuiltInPart;
    // A create was perhaps planned without a read, and Google seldom refuses a duplicate of a resource that it names.
    const isNamedByGoogle = resource.name === '';
    const mayExist = isNamedByGoogle && freshDependencies;
    if (mayExist && resource.rules.create.refusesDuplicate)
      this.#wasAbsentInSharedList = (await this.#operation.wasJustAbsent?.()) === true;
    const readsFirst =
      comesWithParent ||
      resource.isSingleton ||
      resource.rules.naming.part !== undefined ||
      resource.rules.naming.createOverwrites === true ||
      canRestore(resource) ||
      mayReplacePassword(resource) ||
      (mayExist && !this.#wasAbsentInSharedList);
    const read = readsFirst ? await this.#reader.read(!canRestore(resource)) : null;
    if (read?.kind === 'found' && !comesWithParent) return alreadyThere(this.#operation, read.seen);
    if (read?.kind === 'found') return cameAsDeclared(read.seen) ?? this.#update(read);
    if (read?.kind === 'failed' && !canRestore(resource)) return failed(this.#operation, read.why);
    const blank = { name: this.#reader.name, body: {}, holder: (read?.kind === 'missing' && read.holder) || {} };
    if (lacksCreate) return this.#setAbsent(blank);
    return read?.kind === 'deleted' ? this.#restore(read.live) : this.#sendCreate(blank);
  }

  /** A kind without a create gets its update, which may bring it about. With nothing to send, it can only appear. */
  async #setAbsent(blank: Live): Promise<WriteResult> {
    const resource = this.#resource;
    if (updateWrites(resource, editOfDeclared(resource)).length > 0)
      return this.#update(await this.#reader.compare(blank), { isAbsent: true });
    const { retryBudget } = this.#writing;
    while (await retryBudget.outlasts(NOT_THERE_YET, getRequest(resource, blank.name))) {
      const read = await this.#reader.read(true);
      if (read.kind === 'found') return cameAsDeclared(read.seen) ?? this.#update(read);
      if (read.kind === 'failed') return failed(this.#operation, read.why);
    }
    return failed(this.#operation, retryBudget.interruptionOf(NOT_THERE_YET) ?? whyStillAbsent(resource));
  }

  /** Retries a create only after a read has shown that the attempt without a response created nothing. */
  async #sendCreate(blank: Live): Promise<WriteResult> {
    // The plan could not judge the values that were unknown.
    const refusal = whyCreateIsRefused(this.#resource);
    if (refusal !== null) return notSent(this.#operation, refusal);
    const numbered = await withProjectNumber(this.#toSend, this.#reader.reads(true));
    if (numbered.kind === 'failed') return failed(this.#operation, numbered.why);
    const create = createWrite(numbered.value);
    for (let tries = 1; ; tries += 1) {
      const sent = await this.#sender.send(create, blank, true);
      const isRepeat = tries > 1;
      if (sent.kind === 'ok') return this.#afterCreate(sent.body);
      if (sent.kind === 'unsent' && isRepeat) return uncertain(this.#operation, sent.why);
      if (sent.kind === 'refused') return this.#afterRefusedCreate(sent, isRepeat);
      if (sent.kind !== 'lost') return this.#ended(sent);
      const now = await this.#lookForCreated(SHORT_LOOKS_MS);
      if (now.kind === 'found') return this.#afterLostCreate(now, this.#startedAt);
      // Google refuses no duplicate of a resource that it names itself.
      const isSafeToRepeat = !sent.accepted && now.kind === 'missing' && this.#resource.name !== '';
      if (!isSafeToRepeat || tries === MAX_TRIES) return this.#ended(sent);
    }
  }

  /** "Already exists" may be about somebody else's resource, or about the one that an earlier attempt made. */
  async #afterRefusedCreate(sent: Refused, isRepeat: boolean): Promise<WriteResult> {
    if (this.#reader.lastSeen !== null) return this.#afterFailedCreate(sent);
    if (sent.failure.status !== 409) return this.#ended(sent);
    const mayBeOurs = isRepeat || this.#operation.repeat;
    const now = await this.#lookForCreated(mayBeOurs ? SHORT_LOOKS_MS : [0]);
    if (now.kind === 'found') return this.#afterLostCreate(now, isRepeat ? this.#startedAt : null);
    return isRepeat ? uncertain(this.#operation, sent.failure.diagnostic) : this.#ended(sent);
  }

  #lookForCreated(delays: readonly number[]): Promise<Read> {
    return this.#reader.readUntil(({ kind }) => kind === 'found', delays);
  }

  /** The operation may have left the resource behind. If a recent change explains the failure, an update repairs it. */
  async #afterFailedCreate(sent: Refused): Promise<WriteResult> {
    if (!this.#sender.hasFailedOperation) return this.#ended(sent);
    this.#reader.spellings.created(sentInCreate(this.#resource));
    const left = await this.#reader.read();
    const request = createWrite(this.#resource).build({ name: this.#reader.name, body: {} });
    const isRepairable = left.kind === 'found' && failureOf(left.seen)?.isRepairable === true;
    if (!isRepairable || !(await this.#writing.retryBudget.outlasts(sent.failure, request)))
      return this.#ended(lastRefusal(this.#writing, sent.failure));
    const now = await this.#reader.read();
    return now.kind === 'found' ? this.#update(now, { repairs: true }) : this.#ended(sent);
  }

  async #restore(live: Live): Promise<WriteResult> {
    const undelete = ownWrite(this.#toSend, 'undelete', () => ({ body: {} })) ?? createWrite(this.#toSend);
    const sent = await this.#sender.send(undelete, live);
    if (sent.kind !== 'ok' && sent.kind !== 'lost') return this.#ended(sent);
    this.#isUnproven = true;
    return this.#finishCreate(null);
  }

  /** The earlier run's operation may be that of the update after the create, which must not be sent twice. */
  #afterResumedCreate(answer: JsonObject | null): Promise<WriteResult> {
    this.#reader.spellings.mergeHistory = { ...this.#reader.spellings.mergeHistory, unanswered: 'create' };
    return this.#afterCreate(answer);
  }

  async #afterCreate(answer: JsonObject | null): Promise<WriteResult> {
    this.#reader.spellings.created(sentInCreate(this.#resource));
    const followUp = followUpWrite(this.#resource);
    const sent = followUp && (await this.#sender.send(followUp, { name: this.#reader.name, body: {} }));
    // A resumed run may have made the call already.
    if (sent !== null && sent.kind !== 'ok' && !isNotFound(sent)) {
      // This read lets the failed step record the new resource as the stack's own.
      await this.#reader.read();
      return this.#ended(sent);
    }
    const context = { mergeHistory: this.#reader.spellings.mergeHistory, reads: this.#reader.reads() };
    return (await confirmByAnswer(this.#resource, this.#operation, answer, context)) ?? this.#finishCreate(answer);
  }

  /** Judges a resource that no response attributes to this step. `lostSince` is null if this write lost no response. */
  async #afterLostCreate(found: Found, lostSince: number | null): Promise<WriteResult> {
    const { createdAt } = found.seen;
    // Somebody may have made it in the seconds since the list, so the clocks get no allowance here.
    const cameFirst = this.#wasAbsentInSharedList && createdAt !== undefined && createdAt < this.#startedAt;
    const { rules, fields } = this.#resource;
    const isRivals = rules.create.refusesDuplicate === true && hasOtherLabels(found.seen.resource, fields);
    if (cameFirst || isRivals || !mayBeOfLostCreate(this.#operation, createdAt, lostSince))
      return alreadyThere(this.#operation, found.seen);
    const wasRefused = this.#operation.isAbsentByList && isSomebodyElses(this.#resource, found.seen, this.#startedAt);
    if (wasRefused) return hiddenByList(found.seen);
    const doubted = fieldsNotAsCreated(this.#resource, found.seen);
    if (doubted.length > 0) {
      this.#reader.lastSeen = null;
      return uncertain(this.#operation, mayBeNamesake(found.seen, doubted));
    }
    this.#isUnproven = true;
    const createdWith = Object.keys(sentInCreate(this.#resource));
    this.#reader.spellings.mergeHistory = { ...this.#reader.spellings.mergeHistory, unanswered: 'create', createdWith };
    const result = await this.#update(await this.#reader.compare(found.live));
    const { followUp } = rules.create;
    if (result.kind !== 'done' || followUp === undefined || followUpWrite(this.#resource) === null) return result;
    // Nothing is deleted from a resource that may be somebody else's.
    const left = followUp.unfinished(found.live).map((one) => about(this.#operation.declaration, one));
    return { ...result, warnings: [...result.warnings, ...left] };
  }

  async #finishCreate(answer: JsonObject | null): Promise<WriteResult> {
    const given = this.#resource.nameOf(answer ?? {});
    this.#reader.name ||= given;
    let inARow = 0;
    const needed = this.#resource.rules.health.waitUntilReadable?.reads ?? 1;
    const isSettled = ({ kind }: Read) => {
      inARow = kind === 'found' ? inARow + 1 : 0;
      return inARow >= needed;
    };
    const delays = LOOKS_MS.flatMap((delay) => [delay, ...Array<number>(needed - 1).fill(0)]);
    // A kind that needs several reads may return 403 or 404 for minutes.
    const appearsLate = needed > 1 && this.#operation.reportsAtOnce !== true;
    let read = await this.#reader.readUntil(isSettled, delays, !appearsLate);
    while (appearsLate && read.kind !== 'found' && (await this.#waitToAppear())) read = await this.#reader.read();
    if (read.kind === 'found') this.#keepAnsweredMark(answer ?? {}, read);
    if (read.kind === 'found') return this.#update(read, { rounds: 1 });
    // No later run could find this name, so it is recorded without a confirming read.
    if (given !== '' && this.#resource.isFoundByFact) return done({ id: given, resource: { name: given } });
    const isRenamed = given !== '' && given !== this.#reader.name;
    const hint = isRenamed
      ? `Google named it ${given}. Write that "name", or declare it by "parent".`
      : this.#hintIfResumed();
    const detail = 'Google accepted the create, but a read does not show the resource.';
    return uncertain(this.#operation, diagnostic('OUTCOME_UNKNOWN', detail, { hint }));
  }

  /** Each run would resume an earlier run's operation again, also if somebody has deleted its resource since. */
  #hintIfResumed(): Hint | null {
    if (this.#operation.pendingOperation === null) return null;
    const abandon = infra('recover', '--abandon', this.#resource.urn ?? SOME_URN);
    return advice`Apply again in a few minutes. If somebody has deleted the resource: ${abandon}`;
  }

  /** The stack owns the resource that the response describes, even if it has been recreated out of band since. */
  #keepAnsweredMark(answer: JsonObject, { live, seen }: Found): void {
    if (seen.creationMark === undefined || isAnsweredBy(answer, live.body) !== false) return;
    this.#reader.creationMark = answeredMark(answer);
    this.#isUnproven = true;
  }

  #waitToAppear(): Promise<boolean> {
    const reason = `the new ${lastId(this.#reader.name)} to appear`;
    return this.#writing.retryBudget.pause(reason, longestWaitSecs(this.#operation) * 1000);
  }

  /**
   * Sends the differing fields and reads. If a field is still missing, it is sent again while `rounds` last. `repairs`:
   * a failed resource gets one update even if no field differs. `isAbsent`: `first` only stands in for a resource, so
   * every declared field is sent.
   */
  async #update(first: Found, { rounds = 2, repairs = false, isAbsent = false } = {}): Promise<WriteResult> {
    let read = first;
    const awaitsRepair = (round: number) => repairs && round === 0 && failureOf(read.seen) !== undefined;
    const isBlank = () => isAbsent && read === first;
    for (let round = 0, tries = 0; isPending(read.seen) || awaitsRepair(round) || isBlank();) {
      const [blocker] = isBlank() ? [] : read.seen.change.refusals;
      if (blocker !== undefined && this.#sender.done.length === 0) return failed(this.#operation, blocker);
      if (blocker !== undefined || round === rounds) return failed(this.#operation, notKept(read.seen));
      const sent = await this.#sendUpdates(read, isBlank());
      const isOvertaken = sent?.kind === 'refused' && isConflict(sent.failure);
      const next = isOvertaken ? await this.#afterConflict(read, sent, tries) : await this.#confirm(read, sent);
      if (next.kind !== 'found') return next;
      read = next;
      if (isOvertaken) tries += 1;
      else round += 1;
    }
    const failure = failureOf(read.seen);
    if (failure !== undefined) return failed(this.#operation, stillFailed(failure));
    const isUntouched =
      read === first && this.#operation.change === 'update' && this.#operation.pendingOperation === null;
    if (isUntouched) return noop(read.seen);
    const { id, resource, change, undeclared } = read.seen;
    const located = this.#reader.spellings.warnings.map((one) => about(this.#operation.declaration, one));
    const warnings = [...located, ...unreturnedWarnings(this.#operation, read.seen)];
    return { kind: 'done', id, resource, warnings, memory: change.memory, undeclared };
  }

  /** Reads again after a conflict, and goes on only if the difference is still the planned one. */
  async #afterConflict(read: Found, sent: Unfinished, tries: number): Promise<Found | WriteResult> {
    await backOff(this.#writing, tries);
    const now = await this.#reader.read();
    if (now.kind === 'failed' || tries + 1 === MAX_TRIES) return this.#ended(sent);
    const stale = this.#whyStale(read.seen, now);
    if (stale !== null) return notSent(this.#operation, stale);
    return now.kind === 'found' ? now : this.#ended(sent);
  }

  /** The resource after an update. `sent` is null if Google carried all of it out. */
  async #confirm(read: Found, sent: Unfinished | null): Promise<Found | WriteResult> {
    const decided = mergeBehind(read.seen);
    if (sent !== null && (sent.kind !== 'lost' || sendsAgain(read.seen)))
      return this.#ended(sent, differing(read.seen));
    if (sent === null) this.#reader.spellings.updated(decided.merged.findings);
    const isDone = (now: Read) => now.kind === 'found' && !isPending(now.seen);
    const isSound = (now: Read) => isDone(now) && now.kind === 'found' && failureOf(now.seen) === undefined;
    const last = await this.#reader.readUntil(isSound, SHORT_LOOKS_MS, true);
    if (sent !== null && !isDone(last)) return this.#ended(sent);
    if (last.kind !== 'found') return uncertain(this.#operation, UNCONFIRMED);
    const now = this.#writing.hooks.signal.aborted ? last : await this.#reader.withDefaults(last);
    const planned = { change: 'update', observation: read.seen } as const;
    const departure = departureFrom(planned, now.seen);
    if (departure === null) return now;
    // A value that is neither the old nor the written one may be Google's normalised form of the written one.
    const ofOthers = departureFrom(planned, now.seen, effectsOfRequests(read.seen, differing(read.seen)));
    return failed(
      this.#operation,
      ofOthers === null ? notKept(now.seen, departure.fields) : changedMeanwhile(ofOthers),
    );
  }

  /** Returns null if all updates succeeded. Each write changes the etag, so the next one needs a new read. */
  async #sendUpdates(first: Found, isAbsent: boolean): Promise<Unfinished | null> {
    const { fields } = this.#toSend;
    const secretAt = (keys: Keys) => memberAt(fields, keys);
    const edit = isAbsent
      ? editOfDeclared(this.#toSend)
      : editToSend(this.#resource, mergeBehind(first.seen), secretAt);
    const written: string[] = [];
    for (const [index, write] of updateWrites(this.#resource, edit).entries()) {
      const read = index === 0 ? first : await this.#reader.read();
      if (read.kind !== 'found') return { kind: 'lost', accepted: true, why: UNCONFIRMED };
      const stale = this.#whyStale(first.seen, read, effectsOfRequests(first.seen, written));
      if (stale !== null) return { kind: 'unsent', why: stale };
      const sent = await this.#sender.send(write, read.live);
      if (sent.kind !== 'ok') return sent;
      written.push(...write.fields);
    }
    return null;
  }

  /** The request clears whole lists and takes no etag, so a new read must show no binding that the plan did not. */
  async #unbindAndDelete(first: Read): Promise<WriteResult> {
    const bindingsIn = (read: Read) => (read.kind === 'found' ? boundTo(this.#resource, read.live.body) : []);
    if (bindingsIn(first).length === 0) return this.#delete(first);
    const now = await this.#reader.read();
    if (now.kind === 'failed') return failed(this.#operation, now.why);
    const planned = boundTo(this.#resource, this.#operation.observation?.resource);
    const further = bindingsIn(now).find((name) => !planned.includes(name));
    if (further !== undefined) return notSent(this.#operation, staleBecause({ words: `it was bound to ${further}` }));
    const stale = first.kind === 'found' ? this.#whyStale(first.seen, now) : null;
    if (stale !== null) return notSent(this.#operation, stale);
    const unbind = now.kind === 'found' ? unbindWrite(this.#resource, now.live.body) : null;
    if (now.kind !== 'found' || unbind === null) return this.#delete(now);
    const sent = await this.#sender.send(unbind, now.live);
    if (sent.kind !== 'ok' && sent.kind !== 'lost') return this.#ended(sent);
    const isUnbound = (read: Read) => read.kind !== 'failed' && bindingsIn(read).length === 0;
    const unbound = await this.#reader.readUntil(isUnbound, SHORT_LOOKS_MS);
    if (!isUnbound(unbound)) return sent.kind === 'ok' ? uncertain(this.#operation, UNCONFIRMED) : this.#ended(sent);
    const result = await this.#delete(unbound);
    return 'why' in result ? partlyDone(result, [unbind.build(now.live)], null) : result;
  }

  async #delete(first: Read): Promise<WriteResult> {
    let read = first;
    for (let tries = 1; read.kind === 'found'; tries += 1) {
      const sent = await this.#sender.send(deleteWrite(this.#resource, read.live.body), read.live);
      if (sent.kind === 'ok') return this.#confirmDelete(read.live, null);
      if (sent.kind === 'lost') return this.#confirmDelete(read.live, sent.why);
      if (sent.kind !== 'refused' || !(isConflict(sent.failure) || sent.failure.status === 404))
        return this.#ended(sent);
      const now = await this.#reader.read();
      if (this.#isWrittenAnew(read.live, now))
        return notSent(this.#operation, staleBecause({ words: 'it was written anew' }));
      if (now.kind === 'failed' || tries === MAX_TRIES || (now.kind === 'found' && now.seen.etag === read.seen.etag))
        return this.#ended(sent);
      // Deleting its contents in this run moves a resource's etag. Any other change needs a new review.
      const isEdited = now.kind === 'found' && !this.#operation.freshDependencies;
      const stale = this.#whyStale(read.seen, now) ?? (isEdited ? staleBecause({ words: 'its etag changed' }) : null);
      if (stale !== null) return notSent(this.#operation, stale);
      read = now;
    }
    return noop({ id: this.#reader.name });
  }

  #isWrittenAnew({ body }: Live, now: Read): boolean {
    return now.kind === 'found' && generationOf(this.#resource, now.live.body) !== generationOf(this.#resource, body);
  }

  /** Reads until the resource is gone. `lost` says why the delete got no response. */
  async #confirmDelete(deleted: Live, lost: Diagnostic | null): Promise<WriteResult> {
    // Some APIs return 403 for a resource that is gone.
    const isGone = (now: Read) => {
      if (now.kind === 'failed') return now.status === 403 && lost === null;
      if (now.kind !== 'found' || this.#isWrittenAnew(deleted, now)) return true;
      return isOtherMark(this.#operation.observation?.creationMark, now.seen.creationMark);
    };
    if (lost !== null && !this.#resource.isFoundByFact) this.#reader.name = this.#resource.name;
    const now = await this.#reader.readUntil(isGone, lost === null ? LOOKS_MS : SHORT_LOOKS_MS);
    return isGone(now) ? done({ id: deleted.name }) : uncertain(this.#operation, lost ?? UNCONFIRMED);
  }

  /**
   * Why the write is stale. Null if `now` needs no change beyond that of `then`, the read that the requests were built
   * from.
   */
  #whyStale(then: PresentObservation, now: Read, own?: OwnEffects): Diagnostic | null {
    const change = this.#operation.change === 'delete' ? 'delete' : 'update';
    const departure = departureFrom({ change, observation: then }, now.kind === 'found' ? now.seen : null, own);
    return departure && staleBecause(departure);
  }

  #ended(sent: Unfinished, updated: readonly string[] = []): WriteResult {
    return stoppedWrite(this.#operation, sent, updated, this.#reader.lastSeen?.change);
  }
}

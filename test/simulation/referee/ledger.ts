import type { AppliedStep, PlannedStep } from '../../../types/library.d.ts';
import { type Kind, livePath } from '../kinds/kind.ts';
import { type Declared, PREVIEW, STACKS, type Stack } from '../playbooks.ts';
import { valueAt } from '../values.ts';
import { type Exchange, labelOf, type Thing, type Things } from '../world/things.ts';
import type { Exception } from './exceptions.ts';
import { type Command, type Confirmed, changesBetween, declaredLabel, stepsOf } from './seen.ts';

/**
 * One thing from its create to its delete. A killed run leaves no report, so the referee keeps apart what is certain
 * and what may be so.
 */
export class Biography {
  /** A resource that its only stack has forgotten counts as the console's. */
  maker: Stack | 'console';
  /** The write that made it. */
  readonly request: string;
  /** The thing that had its name before, unless a run of `infra` has reported that one as gone. */
  readonly predecessor: Biography | undefined;
  /** These stacks certainly own it. */
  readonly claims = new Set<Stack>();
  /** These stacks have confirmed an apply or an adoption with a step for it. */
  readonly knownTo = new Set<Stack>();
  /** The values of its dials that a confirmed run may have seen, as `path=value`. */
  readonly valuesSeen = new Set<string>();
  /** The labels of the things that its last applied step needed. */
  needs: readonly string[] = [];
  /** Somebody made it while a create of its name was still running. */
  cameDuringCreate = false;
  mayBeAdopted = false;
  /** A lasting stack has certainly claimed it at some time. */
  wasLasting = false;
  /** Somebody has forgotten or abandoned it. */
  wasGivenUp = false;
  isCertainlyProtected = false;
  /** Somebody in the console has changed it or its parts. */
  wasTouched = false;
  /** The stacks whose runs have changed it. */
  readonly writers = new Set<Stack>();

  constructor(maker: Stack | 'console', request: string, predecessor: Biography | undefined) {
    this.maker = maker;
    this.request = request;
    this.predecessor = predecessor;
  }

  get isOwn(): boolean {
    return this.maker !== 'console' || this.mayBeAdopted;
  }

  get mayBeDisposable(): boolean {
    return this.maker === PREVIEW && !this.wasLasting;
  }
}

/** A step that a stack has certainly recorded. */
export interface Applied extends Declared {
  readonly stack: Stack;
  readonly urn: string;
  readonly thing: Thing;
  readonly biography: Biography;
}

/** What the referee remembers of a life. */
export class Ledger {
  /** By stack and label. */
  readonly applied = new Map<string, Applied>();
  /** The labels for which a plan with `protect: false` was confirmed. */
  readonly released = new Set<string>();
  /** The labels for which a create was sent, and not answered or not confirmed. */
  readonly unanswered = new Set<string>();
  /** The labels whose claim the preview's destroy has ended without a delete. */
  readonly givenUpByPreview = new Set<string>();
  /** The labels of a `--take-over` that was killed. */
  readonly cutTakeOvers = new Set<string>();
  /** How often each exception was needed. */
  readonly excused = new Map<Exception, number>();
  readonly #kinds = new Map<string, Kind>();
  readonly #labels = new Map<string, Set<string>>();
  readonly #living = new Map<string, Biography>();
  readonly #goneUnnoticed = new Map<string, Biography>();

  /** Learns which things the playbooks name, and which URN stands for each. */
  learn({ declared, document }: Command): void {
    for (const one of declared) this.#kinds.set(declaredLabel(one), one.kind);
    for (const { address, urn } of stepsOf(document as { steps?: PlannedStep[] } | null)) {
      const step = declared.find((one) => one.address === address);
      if (step !== undefined && urn) this.#labels.set(urn, this.labelsOf(urn).add(declaredLabel(step)));
    }
  }

  kindOf(thing: Thing): Kind | undefined {
    return this.#kinds.get(labelOf(thing));
  }

  /** Other things are the cloud's own additions, such as a machine's boot disk. */
  isKnown(thing: Thing): boolean {
    return this.#kinds.has(labelOf(thing)) || thing.name.endsWith('hand');
  }

  /** A URN of Yandex has several labels once its resource was renamed. */
  labelsOf(urn: string | null): Set<string> {
    return this.#labels.get(urn ?? '') ?? new Set();
  }

  isStepOf(thing: Thing, { address, urn }: PlannedStep, declared: readonly Declared[]): boolean {
    const label = labelOf(thing);
    return this.mayName(urn, label) || declared.some((one) => one.address === address && declaredLabel(one) === label);
  }

  /** A URN with a late value was in no document, if its run was killed. It still has its collection and mostly its name. */
  mayName(urn: string | null, label: string): boolean {
    const labels = this.labelsOf(urn);
    if (urn === null || labels.size > 0) return labels.has(label);
    const [, collection = '', name = ''] = /(\w+) (.*)/.exec(label) ?? [];
    // The URN of a stranger's grant has the name of its resource too.
    if (urn.startsWith('google:iam:binding:') && collection !== 'grant') return false;
    return collection === 'tagBindings' ? urn.includes(collection) : urn.includes(name);
  }

  biographyOf({ key }: Thing): Biography {
    const biography = this.#living.get(key) ?? new Biography('console', '', undefined);
    this.#living.set(key, biography);
    return biography;
  }

  excuse(exception: Exception): true {
    this.excused.set(exception, (this.excused.get(exception) ?? 0) + 1);
    return true;
  }

  /** Follows one exchange. `command` is the one that was running. */
  follow(exchange: Exchange, command: Command | null): void {
    const { by, request, before, after } = exchange;
    const actor = by === 'infra' && command !== null ? command.stack : 'console';
    for (const thing of before.values()) if (isUnansweredCreate(exchange, thing)) this.unanswered.add(labelOf(thing));
    for (const change of changesBetween(before, after)) {
      const { thing } = change;
      const label = labelOf(thing);
      if (change.before === undefined) {
        const born = new Biography(actor, request, this.#goneUnnoticed.get(label));
        born.cameDuringCreate = actor === 'console' && meetsCreate(born, thing, exchange, command?.exchanges ?? []);
        // A baseline passes to a namesake that the cloud knows only by its name.
        for (const seen of born.predecessor?.valuesSeen ?? []) born.valuesSeen.add(seen);
        this.#living.set(thing.key, born);
        this.#goneUnnoticed.delete(label);
      }
      const biography = this.biographyOf(thing);
      const parent = after.get(thing.parent ?? '');
      for (const one of parent === undefined ? [biography] : [biography, this.biographyOf(parent)])
        if (actor === 'console') one.wasTouched = true;
        else one.writers.add(actor);
      if (change.after !== undefined) continue;
      this.#living.delete(thing.key);
      this.#goneUnnoticed.set(label, biography);
    }
  }

  /** Notes what a confirmed run may do, whether or not it lives to report it. */
  expect({ shown, stack, argv, declared, exitCode }: Confirmed, things: Things): void {
    for (const step of stepsOf(shown.document)) {
      const own = [...shown.declared, ...declared].filter(({ address }) => address === step.address);
      const labels = [...this.labelsOf(step.urn), ...own.map(declaredLabel)];
      const isReleased = own.some((one) => one.step['protect'] === false);
      const isRecorded = step.change !== 'none' || step.record !== null;
      for (const label of labels) {
        if (isReleased) this.released.add(label);
        if (exitCode === null && argv.includes('--take-over')) this.cutTakeOvers.add(label);
        if (stack === PREVIEW && (step.record === 'release' || step.record === 'tombstone'))
          this.givenUpByPreview.add(label);
        // A tombstone ends the claims of all stacks, and a take-over may. That includes claims on an earlier thing.
        const endsAll = step.record === 'tombstone' || argv.includes('--take-over');
        for (const each of endsAll ? STACKS : isRecorded ? [stack] : []) this.applied.delete(`${each} ${label}`);
      }
      for (const thing of [...things.values()].filter((one) => labels.includes(labelOf(one)))) {
        const biography = this.biographyOf(thing);
        if (argv[0] !== 'destroy' && step.change !== 'delete') biography.knownTo.add(stack);
        for (const dial of this.kindOf(thing)?.dials ?? [])
          biography.valuesSeen.add(`${dial.input}=${valueAt(thing.fields, livePath(dial))}`);
        if (isReleased) biography.isCertainlyProtected = false;
        if (argv[0] === 'adopt') biography.mayBeAdopted = true;
        if (
          step.record === 'release' ||
          step.record === 'tombstone' ||
          (step.change === 'delete' && step.held === null)
        )
          biography.claims.delete(stack);
        if (argv.includes('--take-over') || step.record === 'tombstone') this.#endClaims(biography);
        // The tombstone of a namesake's step ends the claims on the earlier thing.
        if (step.record === 'tombstone') biography.predecessor?.claims.clear();
      }
    }
  }

  /** Notes what a report says of a step whose thing nobody else touched during the run. */
  settle({ shown, stack }: Confirmed, step: AppliedStep, thing: Thing): void {
    const declared = shown.declared.find(({ address }) => address === step.address);
    const isRecorded = step.provider_fact !== null && step.provider_fact.verb !== 'delete';
    if (declared === undefined || step.urn === null || !isRecorded) return;
    const biography = this.biographyOf(thing);
    biography.claims.add(stack);
    biography.needs = declared.needs;
    biography.wasLasting ||= stack !== PREVIEW;
    if (declared.step['protect'] === true) biography.isCertainlyProtected = true;
    this.applied.set(`${stack} ${labelOf(thing)}`, { ...declared, stack, urn: step.urn, thing, biography });
  }

  /** A report says that the step's resource is gone, so a later one of its name is no namesake. */
  noticeGone(urn: string | null): void {
    for (const label of this.labelsOf(urn)) this.#goneUnnoticed.delete(label);
  }

  /** After `forget` or `recover --abandon`. */
  giveUp(urn: string, things: Things, isForgotten: boolean): void {
    const labels = this.labelsOf(urn);
    for (const label of labels) this.released.add(label);
    for (const [key, applied] of this.applied) if (applied.urn === urn) this.applied.delete(key);
    for (const thing of things.values()) {
      if (!labels.has(labelOf(thing))) continue;
      const biography = this.biographyOf(thing);
      if (
        isForgotten &&
        biography.knownTo.size === 1 &&
        biography.claims.size === 1 &&
        biography.predecessor === undefined
      ) {
        Object.assign(biography, { maker: 'console', mayBeAdopted: false });
        biography.knownTo.clear();
      }
      this.#endClaims(biography);
      biography.predecessor?.claims.clear();
      biography.wasGivenUp = true;
      biography.isCertainlyProtected = false;
    }
  }

  #endClaims(biography: Biography): void {
    biography.claims.clear();
    for (const [key, applied] of this.applied) if (applied.biography === biography) this.applied.delete(key);
  }
}

/** Whether the console's `act` has made the thing after the command's create of it, or beside one that proves nothing. */
function meetsCreate({ predecessor }: Biography, thing: Thing, act: Exchange, all: readonly Exchange[]): boolean {
  const madePredecessor = ({ by, request }: Exchange) => by === 'infra' && request === predecessor?.request;
  return (
    predecessor?.cameDuringCreate === true ||
    sentBefore(act, all).some(madePredecessor) ||
    all.some((one) => isOpenEndedCreate(one, thing))
  );
}

/** Only a refusal proves that a create has made nothing. A lost request, a 503 or a failed operation doesn't. */
function isOpenEndedCreate({ by, isWrite, request, answer, before, after }: Exchange, { name, type }: Thing): boolean {
  const method = type.startsWith('pubsub.') ? 'PUT ' : 'POST ';
  const isCreate = by === 'infra' && isWrite && request.startsWith(method) && request.includes(name);
  return isCreate && !/"code":\s*4\d\d/.test(answer) && changesBetween(before, after).length === 0;
}

/** A create whose "already exists" never reached `infra`. A request on the thing itself has its name in the path. */
function isUnansweredCreate({ by, request, fate, answer }: Exchange, { name }: Thing): boolean {
  if (by !== 'infra' || (fate !== 'lost' && !/"code":\s*5\d\d/.test(answer))) return false;
  const [, path = ''] = /^POST ([^? ]*)/.exec(request) ?? [];
  return path !== '' && !path.includes(name) && new RegExp(`(Id=|"name":"([^"]*/)?)${name}\\b`).test(request);
}

/** With the request that was on its way during a race, since Google takes some second creates for updates. */
function sentBefore(act: Exchange, all: readonly Exchange[]): Exchange[] {
  const at = all.indexOf(act);
  const raced = act.isRace === true ? all.slice(at).find(({ by }) => by === 'infra') : undefined;
  return [...all.slice(0, at), ...(raced?.fate === 'answered' ? [raced] : [])];
}

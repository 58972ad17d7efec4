import type { AppliedStep, Diagnostic, PlannedStep } from '@stateless-infra/infra';
import type { Kind } from '../kinds/kind.ts';
import { type Declared, PREVIEW, STACKS, type Stack } from '../playbooks.ts';
import { valueAt } from '../values.ts';
import { type Exchange, hasCreationTime, labelOf, type Thing, type Things } from '../world/things.ts';
import { Tally } from './exceptions.ts';
import {
  type Command,
  type Confirmed,
  changesBetween,
  declaredLabel,
  liveValueOf,
  openEditsIn,
  stepsOf,
  thingsLabelled,
} from './seen.ts';

/**
 * One thing from its create to its delete. A killed run leaves no report, so the oracle keeps apart what is certain
 * and what may be so.
 */
export class Biography {
  /** A resource that its only stack has forgotten counts as the console's. */
  maker: Stack | 'console';
  /** The write that made it. */
  readonly request: string;
  readonly bornAt: number;
  /** The thing that had its name before, unless a run of `infra` has reported that one as gone. */
  readonly predecessor: Biography | undefined;
  /** These stacks certainly own it. */
  readonly claims = new Set<Stack>();
  /** These stacks have certainly owned it at some time. */
  readonly recordedBy = new Set<Stack>();
  /** These stacks have confirmed an apply or an adoption with a step for it. */
  readonly knownTo = new Set<Stack>();
  /** The values of its mutable fields that a confirmed run may have seen, as `path=value`. */
  readonly valuesSeen = new Set<string>();
  /** By stack: the step of its last apply, where that is certain. An adoption leaves it. */
  readonly lastApplies = new Map<Stack, Declared>();
  /** The step that a report has last settled for it, in any stack. */
  lastSettled: Declared | undefined;
  /** By a field's path: the stack whose step has given it its live value, until that stack leaves the value alone. */
  readonly givers = new Map<string, Stack>();
  /** The labels of the things that its last applied step needed. */
  needs: readonly string[] = [];
  /** Somebody made it while a create of its name was still running. */
  cameDuringCreate = false;
  /** A run may take it for the result of its own create, which got no answer. */
  meetsUnansweredCreate = false;
  /** A create of its name was still open. Whichever command settles that create records it, at least as found. */
  meetsOpenCreate = false;
  /** Its create landed after a later run had sent it again, or had given it up. */
  landedAfterRepeat = false;
  /** It has no id, and this command's operation to delete it succeeded without effect. */
  hollowlyDeletedBy: Command | undefined;
  /** The command that made it, with the protection that its step had. */
  origin: { readonly command: Command; readonly isProtected: boolean } | undefined;
  /**
   * The preview's destroy has ended its claim without a delete, or a `--take-over` was killed, or it was taken for a
   * part of its former container, or its create landed too late. A new claim ends this.
   */
  wasLetGo: 'by the preview' | 'by a cut take-over' | 'with its container' | 'before it landed' | undefined;
  /** A report says that `protect: false` was recorded. */
  wasReleased = false;
  mayBeAdopted = false;
  /** A lasting stack has certainly claimed it at some time. */
  wasLasting = false;
  /** Somebody has forgotten or abandoned it. Or it is an API, which a prune or a destroy leaves enabled. */
  wasGivenUp = false;
  isCertainlyProtected = false;
  /** Somebody in the console, or a late request, has changed it or its parts. */
  wasTouched = false;
  /** A run has removed the label that an `until` waits for, which no step declares. */
  wasClosedByRun = false;
  /** The stacks whose runs have changed it. */
  readonly writers = new Set<Stack>();

  constructor(maker: Stack | 'console', request: string, predecessor: Biography | undefined, bornAt: number) {
    this.bornAt = bornAt;
    this.maker = maker;
    this.request = request;
    this.predecessor = predecessor;
  }

  /** The stack may have ended its claim. */
  leave(stack: Stack): void {
    this.claims.delete(stack);
    for (const [path, giver] of this.givers) if (giver === stack) this.givers.delete(path);
  }

  get isOwn(): boolean {
    return this.maker !== 'console' || this.mayBeAdopted;
  }

  /** A stack owns it, or has its create open. */
  get isInLog(): boolean {
    const wasLeft = this.wasGivenUp || this.wasLetGo !== undefined || this.landedAfterRepeat;
    return this.claims.size > 0 || (this.maker !== 'console' && !wasLeft);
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
  readonly isAdoption: boolean;
  /** That run's warnings of them. */
  readonly openEdits: readonly Diagnostic[];
}

interface Period {
  readonly from: number;
  readonly to: number;
}

/** A create takes effect within this time, if it does at all. */
const LANDING_MS = 5 * 60_000;
/** The clocks of a cloud and of the machine may differ by so much. */
const SKEW_MS = 60_000;

/** What the oracle remembers of a simulated run. */
export class Ledger {
  /** By stack and label. */
  readonly applied = new Map<string, Applied>();
  /** By label, the URN for which `protect: false` was confirmed, until the resource is gone or applied without it. */
  readonly released = new Map<string, string | null>();
  readonly tally = new Tally();
  /** By label: when a create was sent that got no answer, until a report settles it. */
  readonly #unanswered = new Map<string, Period>();
  /** The labels of the writes that may be open without an answer, until a report settles them. */
  readonly silent = new Set<string>();
  /** By stack and label: the playbooks that have ever declared it. */
  readonly #files = new Map<string, Set<string>>();
  readonly #declared = new Map<string, Declared>();
  readonly #gates = new Set<string>();
  readonly #labels = new Map<string, Set<string>>();
  readonly #living = new Map<string, Biography>();
  readonly #goneUnnoticed = new Map<string, Biography>();

  /** Learns which things the playbooks name, and which URN stands for each. */
  learn({ declared, deleteSteps, elsewhere, document, stack }: Command): void {
    for (const one of [...declared, ...deleteSteps, ...elsewhere]) {
      const label = declaredLabel(one);
      this.#declared.set(label, one);
      if (one.step['until'] !== undefined) this.#gates.add(label);
      this.#files.set(`${stack} ${label}`, this.filesOf(stack, label).add(one.file));
    }
    for (const { address, urn } of stepsOf(document as { steps?: PlannedStep[] } | null)) {
      const step = [...declared, ...deleteSteps].find((one) => one.address === address);
      if (step !== undefined && urn) this.#labels.set(urn, this.labelsOf(urn).add(declaredLabel(step)));
    }
  }

  filesOf(stack: Stack, label: string): Set<string> {
    return this.#files.get(`${stack} ${label}`) ?? new Set();
  }

  /** The part of a command that answers for the thing: that of the stack which declares it, plans it, or has its parent. */
  partFor<Seen extends Command>(command: Seen, thing: Thing, things: Things): Seen {
    const { parts } = command;
    if (parts === undefined) return command;
    const plansIt = (part: Command) =>
      'shown' in part && stepsOf((part as Confirmed).shown.document).some((step) => this.isStepOf(thing, step, []));
    const own = parts.find(({ stack }) => this.filesOf(stack, labelOf(thing)).size > 0) ?? parts.find(plansIt);
    const parent = things.get(thing.parent ?? '');
    return own ?? (parent === undefined ? command : this.partFor(command, parent, things));
  }

  kindOf(thing: Thing): Kind | undefined {
    return this.#declared.get(labelOf(thing))?.kind;
  }

  /** Whether a step of the thing has ever had an `until`. */
  isGate(thing: Thing): boolean {
    return this.#gates.has(labelOf(thing));
  }

  /** The labels of the things that its latest step needed. */
  needsOf(thing: Thing): readonly string[] {
    return this.#declared.get(labelOf(thing))?.needs ?? [];
  }

  /** Other things are the cloud's own additions, such as a machine's boot disk. */
  isKnown(thing: Thing): boolean {
    return this.#declared.has(labelOf(thing)) || thing.name.endsWith('hand');
  }

  /** A URN of Yandex has several labels once its resource was renamed. */
  labelsOf(urn: string | null): Set<string> {
    return this.#labels.get(urn ?? '') ?? new Set();
  }

  urnsOf(label: string): string[] {
    return [...this.#labels].filter(([, labels]) => labels.has(label)).map(([urn]) => urn);
  }

  isStepOf(
    thing: Thing,
    { address, urn, resource_id, input, change }: PlannedStep,
    declared: readonly Declared[],
  ): boolean {
    // Anybody can change a title, or give it to another thing. A step that shows no id is still judged by its title.
    const isTitled = valueAt(input, 'displayName') !== undefined;
    if (isTitled && thing.key.endsWith(`/${resource_id}`)) return true;
    if (isTitled && change === 'delete' && isSiblingOf(thing, resource_id)) return false;
    const label = labelOf(thing);
    const namesIt = (one: Declared) => declaredLabel(one) === label || one.step['resource_id'] === thing.key;
    return this.mayName(urn, label) || declared.some((one) => one.address === address && namesIt(one));
  }

  /** A URN with a late value was in no document, if its run was killed. It still has its collection and mostly its name. */
  mayName(urn: string | null, label: string): boolean {
    const labels = this.labelsOf(urn);
    if (urn === null || labels.size > 0) return labels.has(label);
    const [, collection = '', name = ''] = /(\w+) (.*)/.exec(label) ?? [];
    // The URN of a stranger's grant has the name of its resource too.
    if (urn.startsWith('google:iam:binding:') && collection !== 'grant') return false;
    const lacksName = collection === 'tagBindings' || (collection === 'memberships' && !urn.includes('@'));
    return lacksName ? urn.includes(collection) : urn.includes(name);
  }

  biographyOf({ key }: Thing): Biography {
    const biography = this.#living.get(key) ?? new Biography('console', '', undefined, 0);
    this.#living.set(key, biography);
    return biography;
  }

  /** A create of this label was sent in the period, and no answer says what became of it. */
  noteUnanswered(label: string, period: Period, things: Things): void {
    this.#unanswered.set(label, { ...period, from: this.#unanswered.get(label)?.from ?? period.from });
    for (const thing of thingsLabelled(things, label)) this.#compareWithUnanswered(thing);
  }

  /** Where the cloud gives no time of creation, only the end of the open create ends the doubt. */
  #compareWithUnanswered(thing: Thing): void {
    const period = this.#unanswered.get(labelOf(thing));
    if (period === undefined) return;
    const biography = this.biographyOf(thing);
    biography.meetsOpenCreate = true;
    const isInTime = biography.bornAt >= period.from - SKEW_MS && biography.bornAt <= period.to + LANDING_MS + SKEW_MS;
    biography.meetsUnansweredCreate ||= isInTime || !hasCreationTime(thing);
  }

  noteHollowDelete({ request, after }: Exchange, command: Command): void {
    for (const thing of after.values())
      if (thing.parent !== null && request.includes(` delete ${thing.name} `))
        this.biographyOf(thing).hollowlyDeletedBy = command;
  }

  /** A report gives the step a definite outcome. A create that may still land stays open. */
  noteSettled(label: string, isGone: boolean, now: number): void {
    if (isGone && now - (this.#unanswered.get(label)?.to ?? 0) < LANDING_MS) return;
    this.#unanswered.delete(label);
    this.silent.delete(label);
  }

  /** Follows one exchange. `command` is the one that sent it, or else the one that was running. */
  follow(exchange: Exchange, command: Command | undefined): void {
    const { by, before, after, at } = exchange;
    for (const thing of before.values())
      if (isUnansweredCreate(exchange, thing)) this.noteUnanswered(labelOf(thing), { from: at, to: at }, before);
    for (const change of changesBetween(before, after)) {
      const { thing } = change;
      const part = command && this.partFor(command, thing, before);
      const actor = by !== 'console' && part !== undefined ? part.stack : 'console';
      if (change.before === undefined) this.#bear(thing, actor, exchange, part);
      const biography = this.biographyOf(thing);
      const parent = after.get(thing.parent ?? '');
      for (const one of parent === undefined ? [biography] : [biography, this.biographyOf(parent)]) {
        one.wasTouched ||= by !== 'infra';
        if (actor !== 'console') one.writers.add(actor);
      }
      // A rename in place moves the stack's record to the new name, where its report settles it again.
      if (change.before && change.after && change.before.name !== change.after.name)
        this.applied.delete(`${actor} ${labelOf(change.before)}`);
      if (change.after !== undefined) continue;
      this.#living.delete(thing.key);
      this.applied.delete(`${actor} ${labelOf(thing)}`);
      this.#goneUnnoticed.set(labelOf(thing), biography);
      // A delete step may take what others use, and the cloud then edits those.
      for (const user of this.#living.values()) user.wasTouched ||= user.needs.includes(labelOf(thing));
    }
  }

  #bear(thing: Thing, maker: Stack | 'console', exchange: Exchange, command: Command | undefined): void {
    const label = labelOf(thing);
    const born = new Biography(maker, exchange.request, this.#goneUnnoticed.get(label), exchange.at);
    born.wasGivenUp = followsItsContainer(thing, exchange);
    born.cameDuringCreate = maker === 'console' && meetsCreate(born, thing, exchange, command?.exchanges ?? []);
    // A restored resource comes back with others' edits.
    born.wasTouched = exchange.request.includes(':undelete') && born.predecessor?.wasTouched !== false;
    // An open edit passes to a namesake, and so does a baseline if the cloud knows the thing only by its name.
    born.wasClosedByRun = born.predecessor?.wasClosedByRun === true;
    for (const seen of born.predecessor?.valuesSeen ?? []) born.valuesSeen.add(seen);
    if (maker !== 'console' && command !== undefined) {
      const { declared } = 'shown' in command ? (command as Confirmed).shown : command;
      const protect = declared.find((one) => declaredLabel(one) === label)?.step['protect'];
      // A rollback deletes the Yandex disk that its run has created.
      const holdsData = this.kindOf(thing)?.holdsData === true && thing.type !== 'compute.disk';
      const isByDefault = holdsData && maker !== PREVIEW && !this.released.has(label);
      born.origin = { command, isProtected: protect === true || (protect === undefined && isByDefault) };
    }
    this.#living.set(thing.key, born);
    this.#goneUnnoticed.delete(label);
    this.#compareWithUnanswered(thing);
  }

  /** Notes what a confirmed run may do, whether or not it lives to report it. */
  expect({ shown, stack, argv, declared }: Confirmed, things: Things): void {
    for (const step of stepsOf(shown.document)) {
      const own = [...shown.declared, ...shown.deleteSteps, ...declared].filter(
        ({ address }) => address === step.address,
      );
      const labels = [...this.labelsOf(step.urn), ...own.map(declaredLabel)];
      const isReleased = own.some((one) => one.step['protect'] === false);
      // In the plan that deletes, `protect: false` ends the default protection, and no applied `protect: true`.
      const isOnlyConsent = argv[0] === 'destroy' || step.change === 'replace';
      const isRecorded = step.change !== 'none' || step.record !== null;
      for (const label of labels) {
        if (isReleased && argv[0] !== 'destroy') this.released.set(label, step.urn);
        // A tombstone ends the claims of all stacks, and a take-over may. That includes claims on an earlier thing.
        const endsAll = step.record === 'tombstone' || argv.includes('--take-over');
        for (const each of endsAll ? STACKS : isRecorded ? [stack] : []) this.applied.delete(`${each} ${label}`);
      }
      for (const thing of [...things.values()].filter((one) => labels.includes(labelOf(one)))) {
        const biography = this.biographyOf(thing);
        if (argv[0] !== 'destroy' && step.change !== 'delete') biography.knownTo.add(stack);
        for (const field of this.kindOf(thing)?.mutableFields ?? [])
          biography.valuesSeen.add(`${field.input}=${liveValueOf(thing, field)}`);
        if (isReleased && !isOnlyConsent) biography.isCertainlyProtected = false;
        if (stack === PREVIEW && (step.record === 'release' || step.record === 'tombstone'))
          biography.wasLetGo = 'by the preview';
        if (step.record === 'tombstone' && this.#lostContainerAtBirth(thing)) biography.wasLetGo = 'with its container';
        if (thing.type === 'api' && step.record === 'release') biography.wasGivenUp = true;
        if (argv[0] === 'adopt') biography.mayBeAdopted = true;
        else if (isRecorded) biography.lastApplies.delete(stack);
        if (
          step.record === 'release' ||
          step.record === 'tombstone' ||
          (step.change === 'delete' && step.held === null)
        )
          biography.leave(stack);
        if (argv.includes('--take-over') || step.record === 'tombstone') this.#endClaims(biography);
        // The tombstone of a namesake's step ends the claims on the earlier thing.
        if (step.record === 'tombstone') biography.predecessor?.claims.clear();
      }
    }
  }

  /** Whether a person deleted something that it needs during the run that made it. */
  #lostContainerAtBirth(thing: Thing): boolean {
    const needs = this.needsOf(thing);
    const exchanges = this.biographyOf(thing).origin?.command.exchanges ?? [];
    return exchanges.some(
      ({ by, before, after }) =>
        by === 'console' && [...before.values()].some((one) => !after.has(one.key) && needs.includes(labelOf(one))),
    );
  }

  /** Notes what a report says of a step whose thing nobody else touched during the run. */
  settle({ shown, stack, argv }: Confirmed, step: AppliedStep, thing: Thing): void {
    const declared = shown.declared.find(({ address }) => address === step.address);
    const isRecorded = step.provider_fact !== null && step.provider_fact.verb !== 'delete';
    if (declared === undefined || step.urn === null || !isRecorded) return;
    const biography = this.biographyOf(thing);
    biography.claims.add(stack);
    biography.recordedBy.add(stack);
    biography.lastSettled = declared;
    biography.wasLetGo = undefined;
    biography.wasReleased ||= declared.step['protect'] === false;
    biography.needs = declared.needs;
    biography.wasLasting ||= stack !== PREVIEW;
    if (declared.step['protect'] === true) biography.isCertainlyProtected = true;
    const isAdoption = argv[0] === 'adopt';
    if (!isAdoption) biography.lastApplies.set(stack, declared);
    const applied = { ...declared, stack, urn: step.urn, thing, biography, isAdoption };
    this.applied.set(`${stack} ${labelOf(thing)}`, { ...applied, openEdits: openEditsIn(step.diagnostics) });
  }

  /** Applying a step without `protect` ends the stack's `protect: false`. That of another stack or playbook may last. */
  endRelease(run: Confirmed, thing: Thing): void {
    const biography = this.biographyOf(thing);
    const steps = [...run.shown.declared, ...run.declared, ...run.elsewhere].filter(
      (one) => declaredLabel(one) === labelOf(thing),
    );
    const lacksWord = ({ step: keys }: Declared) => keys['protect'] === undefined && keys['reconcile'] !== 'report';
    const isOnlyStack = !thing.name.endsWith('all') && biography.claims.has(run.stack);
    if (run.argv[0] !== 'apply' || !isOnlyStack || steps.length === 0 || !steps.every(lacksWord)) return;
    biography.wasReleased = false;
    this.released.delete(labelOf(thing));
  }

  /** A report says that the step's resource is gone, so a later one of its name is no namesake. */
  noticeGone(urn: string | null): void {
    for (const label of this.labelsOf(urn)) {
      this.#goneUnnoticed.delete(label);
      // Each stack has a URN of its own for a name on Yandex. That one is absent says nothing of another.
      const isOfOtherStep = urn?.startsWith('yandex:') && this.released.get(label) !== urn;
      if (!isOfOtherStep) this.released.delete(label);
    }
  }

  /** After `forget` or `recover --abandon`. */
  giveUp(urn: string, things: Things, isForgotten: boolean): void {
    const labels = this.labelsOf(urn);
    for (const label of labels) this.released.set(label, urn);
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
    biography.recordedBy.clear();
    biography.claims.clear();
    biography.lastApplies.clear();
    biography.givers.clear();
    for (const [key, applied] of this.applied) if (applied.biography === biography) this.applied.delete(key);
  }
}

/**
 * An undelete of a container brings back the contents, which no step has asked for. A provider that is undeleted in a
 * deleted pool counts as deleted with that pool.
 */
export function followsItsContainer({ parent, type }: Thing, { request, before, after }: Exchange): boolean {
  if (!request.includes(':undelete') || parent === null || before.has(parent)) return false;
  return after.has(parent) || type === 'iam.providers';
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
  const method = type.startsWith('pubsub.') && type !== 'pubsub.schemas' ? 'PUT ' : 'POST ';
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

/** Whether the thing is in the collection of that id, and has another id there. */
function isSiblingOf({ key }: Thing, id: string | null): boolean {
  const parentOf = (path: string) => path.slice(0, path.lastIndexOf('/'));
  return id?.includes('/') === true && !key.endsWith(`/${id}`) && parentOf(key).endsWith(`/${parentOf(id)}`);
}

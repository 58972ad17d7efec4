// The steps of a run's resources, from its playbooks, the log's state and the log's rows.

import { CLOUD_NAMES } from '../../core/cloud-names.ts';
import type { PlanStep } from '../../core/documents/plan.ts';
import { append } from '../../core/graph.ts';
import { hasValues } from '../../core/log/fact-changes.ts';
import { type ProviderFact, UNSCOPED } from '../../core/log/facts.ts';
import { allClaims, claimsOn, type Owned } from '../../core/log/fold.ts';
import { isUrn, nameInUrn, stackPrefix } from '../../core/steps/address.ts';
import type { LazyCatalogues } from '../../core/steps/catalogue.ts';
import { displayObject, type Json, objectOf, onceWeakly } from '../../core/values/value.ts';
import type { LogState } from '../../eventlog/event-log.ts';
import { type StepUrn, stepsNamed } from '../../ownership/identity/target-selection.ts';
import type { KnownSteps } from '../../views/model/resource-names.ts';
import type { PastMoment } from '../../views/model/view.ts';
import type { Described } from '../../views/model/words.ts';

/** A step of a playbook. Without an action, the log has the words for its resource. */
export type DeclaredStep = Pick<PlanStep, 'address' | 'urn' | 'stack'> & (Described | { readonly action?: undefined });

type Logged = Pick<Owned, 'urn' | 'stack' | 'step' | 'provider' | 'resourceType' | 'resourceId' | 'lastDesired'> & {
  readonly isRequest?: boolean;
  readonly playbook?: string | null;
};

interface PastFact extends Logged, PastMoment {
  /** It is an intent's, so its values may never have been applied. */
  readonly isPlanned: boolean;
}

/** The catalogues and the redaction with which a logged resource is worded. */
interface Vocabulary {
  readonly catalogues: LazyCatalogues;
  hide(desired: Json): Json;
}

export class StepNames implements KnownSteps {
  #vocabulary: Vocabulary | null = null;
  /** By target, the state before the run wrote anything. */
  readonly #states = new Map<string, LogState>();
  /** By URN. */
  readonly #declared = new Map<string, DeclaredStep[]>();
  /** By URN, newest first. */
  readonly #facts = new Map<string, PastFact[]>();
  /** The addresses of the steps without a URN. Such a step may get another resource than the log has for it. */
  readonly #unnamed = new Set<string>();
  /** By the name of the outermost step. */
  #namesakes: ReadonlyMap<string, readonly StepUrn[]> | null = null;

  useVocabulary(vocabulary: Vocabulary): void {
    this.#vocabulary = vocabulary;
  }

  addState(target: string, state: LogState): void {
    this.#states.getOrInsert(target, state);
    this.#namesakes = null;
  }

  addSteps(steps: readonly DeclaredStep[]): void {
    for (const step of steps) {
      if (step.urn === null) this.#unnamed.add(step.address);
      // The address of a prune is the URN.
      if (step.urn === null || isUrn(step.address)) continue;
      append(this.#declared, step.urn, step);
    }
    this.#namesakes = null;
  }

  /** Newest first. */
  addFact(fact: ProviderFact): void {
    const at = { run: fact.execution_id, isDelete: fact.verb === 'delete' };
    append(this.#facts, fact.urn, { ...loggedOf(fact), ...at, isPlanned: fact.outcome === 'planned' });
  }

  /** Loads the providers that only the log has named. */
  async complete(): Promise<void> {
    const catalogues = this.#vocabulary?.catalogues;
    if (catalogues === undefined || CLOUD_NAMES.every((name) => catalogues.has(name))) return;
    const owned = [...this.#states.values()].flatMap(({ model }) => [...model.owned.values()]);
    await catalogues.loadFor([...owned, ...[...this.#facts.values()].flat()]);
  }

  of(urn: string, stack: string | null = null, at?: PastMoment): ReturnType<KnownSteps['of']> {
    const declared = ofStack(this.#declared.get(urn) ?? [], stack);
    const logged = this.#logged(urn).filter(({ step }) => declared !== undefined || (step !== null && step !== urn));
    const claim = logged.find((one) => one.stack === stack) ?? logged[0];
    // Another stack's step does not name this stack's claim.
    const isDeclared = declared !== undefined && (claim?.stack !== stack || (declared.stack ?? stack) === stack);
    const step = (isDeclared ? declared.address : claim?.step) ?? declared?.address;
    if (step === undefined) return undefined;
    const values = (at && this.#factAt(urn, at)) ?? claim;
    const described = declared?.action === undefined ? values && this.#described(values) : declared;
    if (described === undefined) return undefined;
    // The words of a resource without a name end with its URN.
    const withoutUrn = { ...described, urn: nameInUrn(urn) || null };
    return {
      step,
      described: withoutUrn,
      isFromLog: !isDeclared && this.#declared.size > 0,
      playbook: claim?.playbook,
    };
  }

  operandOf(urn: string, verb: string, stack: string | null): string {
    const claims = this.#logged(urn);
    const [claim] = claims;
    const declared = this.#declared.get(urn) ?? [];
    const isOpen = claims.some(({ isRequest }) => isRequest);
    // A request is found by the address that it was sent under, which for a prune is the URN.
    const step = (verb === 'recover' && !isOpen ? declared[0]?.address : claim?.step) ?? urn;
    const owner = claim?.stack ?? declared[0]?.stack ?? UNSCOPED;
    // A renamed step is only found where infra.yaml lists its playbook, and a step would choose among sharing stacks.
    const isRenamed = declared.some(({ address }) => ![step, stackPrefix(owner) + step].includes(address));
    const isShared = claims.some((other) => other.stack !== owner || other.step !== step);
    if (isUrn(step) || step.startsWith('-') || isRenamed || isShared || (stack ?? owner) !== owner) return urn;
    if (verb === 'forget' && (this.#unnamed.has(step) || this.#unnamed.has(stackPrefix(owner) + step))) return urn;
    const others = this.#stepsLike(step).filter((one) => one.urn !== urn && one.stack === (stack ?? one.stack));
    // `why` takes a word with a colon for a member.
    const words = verb === 'why' || owner === UNSCOPED ? [step] : [step, stackPrefix(owner) + step];
    return words.find((word) => stepsNamed(others, word).length === 0) ?? urn;
  }

  /** The claims and open requests, else what a row says of a resource that is gone. */
  #logged(urn: string): readonly Logged[] {
    for (const { model, openIntents } of this.#states.values()) {
      const open = openIntents.filter(({ intent }) => intent.urn === urn);
      const requests = open.map(({ intent }) => ({
        ...loggedOf({ ...intent.provider_fact, step: intent.address }),
        isRequest: true,
      }));
      const found = [...claimsOn(model.owned.get(urn)), ...requests];
      if (found.length > 0) return found;
    }
    const facts = this.#facts.get(urn) ?? [];
    // The fact of a prune or of `forget` has no step, so an older one tells it.
    const fact = facts.find(({ step }) => step !== null) ?? facts.at(-1);
    return fact === undefined ? [] : [withValues(fact, facts)];
  }

  #factAt(urn: string, { run, isDelete }: PastMoment): Logged | undefined {
    const facts = this.#facts.get(urn) ?? [];
    const fact = facts.find((one) => String(one.run) === String(run) && one.isDelete === isDelete);
    return fact && withValues(fact, facts);
  }

  #stepsLike(address: string): readonly StepUrn[] {
    this.#namesakes ??= Map.groupBy(this.#allSteps(), (one) => outermostName(one.address));
    return this.#namesakes.get(outermostName(address)) ?? [];
  }

  #allSteps(): readonly StepUrn[] {
    const logged = [...this.#states.values()].flatMap(({ model, openIntents }) => [
      ...allClaims(model).map(({ step, urn, stack }) => ({ address: step ?? urn, urn, stack })),
      ...openIntents.map(({ intent }) => intent),
    ]);
    const declared = [...this.#declared].flatMap(([urn, steps]) =>
      steps.map(({ address, stack }) => ({ address: address.replace(/^[^:[/]+:/, ''), urn, stack: stack ?? UNSCOPED })),
    );
    return [...logged, ...declared];
  }

  /** Undefined for a kind that this version does not know. */
  readonly #described = onceWeakly((logged: Logged): Described | undefined => {
    const { provider, resourceType, urn, resourceId, lastDesired } = logged;
    const catalogue = this.#vocabulary?.catalogues.get(provider);
    const ours = catalogue?.fromForeign(resourceType, urn, lastDesired);
    const declaration = ours && catalogue?.declarationOf(resourceType, ours.urn, ours.desired);
    if (!declaration) return undefined;
    const { name: action, words } = declaration.action;
    const desired = objectOf(this.#vocabulary?.hide(displayObject(declaration.desired)));
    return { action, words, input: {}, desired, actual: null, resource_id: resourceId, urn };
  });
}

/** A fact without values takes the last applied ones. `facts` are newest first. */
function withValues(fact: PastFact, facts: readonly PastFact[]): Logged {
  if (hasValues(fact.lastDesired)) return fact;
  const older = facts.slice(facts.indexOf(fact)).find((one) => hasValues(one.lastDesired) && !one.isPlanned);
  return older === undefined ? fact : { ...fact, lastDesired: older.lastDesired };
}

function ofStack(steps: readonly DeclaredStep[], stack: string | null): DeclaredStep | undefined {
  return steps.findLast((step) => step.stack === stack) ?? steps.at(-1);
}

function outermostName(address: string): string {
  return address.split(/[[/]/, 1).join('');
}

function loggedOf({ urn, stack, step = urn, provider, resource_type, resource_id, desired }: ProviderFact): Logged {
  const own = { urn, stack, step: step === urn ? null : step, provider };
  return { ...own, resourceType: resource_type, resourceId: resource_id ?? null, lastDesired: desired };
}

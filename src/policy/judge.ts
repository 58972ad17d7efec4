// Judges resources by the policies of one run.

import { setImmediate as nextTurn } from 'node:timers/promises';
import { type Diagnostic, failure } from '../core/diagnostics.ts';
import type { Holder, KindFields, PolicyCatalogue, ResourceView } from '../core/policies/catalogue.ts';
import type { Policies, PolicyFinding, PolicySubject } from '../core/policies/findings.ts';
import { matchesPattern } from '../core/text/pattern.ts';
import { type UnknownTest, unknownTest } from '../core/values/placeholders.ts';
import { display, isKnown, type JsonObject, lazily, once, unknownOf } from '../core/values/value.ts';
import type { Exemption } from '../playbook/config/project.ts';
import { Budget, OverBudget } from './condition/budget.ts';
import { Compiler, type Evaluate, type Variables } from './condition/compile.ts';
import { decidingKeys, STEP_SHAPE } from './condition/field-check.ts';
import { Functions } from './condition/functions.ts';
import { Failure, Fields, UNKNOWN, type Value } from './condition/values.ts';
import type { Policy } from './policy-file.ts';
import { Targets } from './targets.ts';

export interface RunPolicies {
  /** Those of `--policy`. No exemption holds for them. */
  readonly ofCaller: readonly Policy[];
  readonly ofProject: readonly Policy[];
  /** Further policies, by stack. */
  readonly ofStacks: ReadonlyMap<string, readonly Policy[]>;
  /** Only those that have not ended. */
  readonly exemptions: readonly Exemption[];
  /** By provider. */
  readonly catalogues: ReadonlyMap<string, PolicyCatalogue>;
}

/** A policy, with all that is worked out only once for it. */
interface Rule {
  readonly policy: Policy;
  readonly targets: Targets;
  readonly exemptions: readonly Exemption[];
  compiled(): { readonly evaluate: Evaluate; readonly keys: readonly string[] | null };
  /** The finding of every violation that is not exempt. */
  violation(): PolicyFinding;
  /** The resource that it judged last, and its result. */
  lastJudged: SubjectValues | null;
  lastAnswer: Answer | null;
}

type Answer = Pick<PolicyFinding, 'verdict' | 'why'>;
const VIOLATED: Answer = { verdict: 'violated', why: null };

/** Bounds the memory that findings take. */
const STEPS_PER_FINDING = 500;
/** About a tenth of a second. */
const STEPS_PER_TURN = 1_000_000;
/** Makes `step.dangers` incomplete. */
const MORE_DANGERS = unknownOf([{ address: 'dangers', path: '' }]);

export class Judge implements Policies {
  readonly #run: RunPolicies;
  readonly #budget = new Budget();
  readonly #functions: Functions;
  #spentAtTurn = 0;
  #turn: Promise<void> | null = null;
  readonly #ruleOf = once(
    (policy: Policy): Rule => ({
      policy,
      targets: new Targets(policy, [...this.#run.catalogues.values()]),
      exemptions: this.#run.ofCaller.includes(policy) ? [] : this.#run.exemptions,
      compiled: lazily(() => ({
        evaluate: new Compiler(this.#budget, this.#functions).compile(policy.expression),
        keys: decidingKeys(policy.expression),
      })),
      violation: lazily(() => findingOf(policy, VIOLATED, null)),
      lastJudged: null,
      lastAnswer: null,
    }),
  );
  readonly #ofStack = once((stack: string) => {
    const { ofCaller, ofProject, ofStacks } = this.#run;
    const all = [...new Set([...ofCaller, ...ofProject, ...(ofStacks.get(stack) ?? [])])].map(this.#ruleOf);
    return {
      forKinds: once((names: string) => {
        const kinds = names.split(' ');
        const rules = all.filter(({ targets }) => kinds.some((kind) => targets.includes(kind)));
        return once((methods: string) => rules.filter(({ policy }) => appliesTo(policy, methods.split(' '))));
      }),
      naming: once((kind: string) => all.filter(({ targets }) => targets.named.has(kind))),
    };
  });

  constructor(run: RunPolicies) {
    this.#run = run;
    const functions = Object.assign({}, ...[...run.catalogues.values()].map((catalogue) => catalogue.functions));
    this.#functions = new Functions(this.#budget, functions);
  }

  /** The wrong kinds and fields of these policies. */
  problemsOf(policies: readonly Policy[]): readonly Diagnostic[] {
    return [...new Set(policies)].flatMap((policy) => this.#ruleOf(policy).targets.problems());
  }

  judge(subject: PolicySubject): readonly PolicyFinding[] {
    for (const judging = this.#judging(subject); ; ) {
      const { done, value } = judging.next();
      if (done === true) return value;
    }
  }

  async judgeInTurns(subject: PolicySubject): Promise<readonly PolicyFinding[]> {
    for (const judging = this.#judging(subject); ; ) {
      while (this.#isTurnDue) await this.#nextTurn();
      const { done, value } = judging.next();
      if (done === true) return value;
    }
  }

  get #isTurnDue(): boolean {
    return this.#budget.spentByRun - this.#spentAtTurn >= STEPS_PER_TURN;
  }

  /** All subjects wait for the same turn. Turns of their own would all come before the next signal. */
  #nextTurn(): Promise<void> {
    this.#turn ??= nextTurn().then(() => {
      this.#spentAtTurn = this.#budget.spentByRun;
      this.#turn = null;
    });
    return this.#turn;
  }

  /** Pauses before a condition if a turn is due. */
  *#judging(subject: PolicySubject): Generator<void, readonly PolicyFinding[]> {
    const catalogue = this.#run.catalogues.get(subject.declaration.action.provider);
    if (catalogue === undefined) return [];
    const kinds = catalogue.kindsOf(subject.declaration);
    const { forKinds, naming } = this.#ofStack(subject.stack);
    const own = forKinds(kinds.join(' '))(subject.methods.join(' '));
    const holder = subject.methods.includes('DELETE') ? null : (catalogue.holderOf?.(subject) ?? null);
    if (own.length === 0 && holder === null) return [];
    const ofHolder = (holder === null ? [] : naming(holder.kind)).filter(
      (rule) =>
        !own.includes(rule) &&
        appliesTo(rule.policy, ['CREATE', 'UPDATE']) &&
        rule.targets.readsField(holder?.list ?? ''),
    );
    if (own.length + ofHolder.length === 0) return [];

    const view = catalogue.viewOf(subject, subject.change === 'replace');
    const values = new SubjectValues(subject, kinds[0], view, this.#functions);
    const findings: PolicyFinding[] = [];
    for (const rule of own) {
      if (this.#isTurnDue) yield;
      const answer = this.#answerOnce(rule, view, values);
      if (answer !== null) this.#report(rule, subject, answer, findings);
    }
    for (const rule of ofHolder) {
      if (this.#isTurnDue) yield;
      const answer = holder && this.#answer(rule, holder, values.inHolder(holder));
      // The holder's other fields are judged with its own step.
      if (answer !== null && (answer.verdict !== 'deferred' || values.hasUnknowns))
        this.#report(rule, subject, answer, findings);
    }
    return findings;
  }

  /** The resources of a loop mostly agree in the fields that a policy reads. They then share its result. */
  #answerOnce(rule: Rule, view: KindFields, values: SubjectValues): Answer | null {
    const { lastJudged, policy } = rule;
    const { keys } = rule.compiled();
    const isRepeat = lastJudged !== null && keys !== null && values.agreesWith(lastJudged, keys);
    this.#budget.spendOfRun(1 + (keys?.length ?? 0));
    if (!isRepeat || this.#budget.isUsedUp) rule.lastAnswer = this.#answer(rule, view, values.variables(policy));
    rule.lastJudged = values;
    return rule.lastAnswer;
  }

  /** Null if the policy passes. */
  #answer(rule: Rule, { shape }: KindFields, variables: Variables): Answer | null {
    this.#budget.startCondition();
    if (this.#budget.isUsedUp) {
      const detail = 'The policies need more than 100,000,000 steps of work for this run, so it is refused.';
      throw failure('POLICY_UNDECIDED', detail, 'simplify the conditions, or plan fewer steps at once');
    }
    const mismatch = rule.targets.mismatchWith(shape);
    const value = mismatch === null ? this.#evaluate(rule, variables) : new Failure(mismatch);
    if (value === UNKNOWN) return { verdict: 'deferred', why: null };
    if (typeof value === 'boolean') return value === (rule.policy.actionType === 'DENY') ? VIOLATED : null;
    return {
      verdict: 'undecided',
      why: value instanceof Failure ? value.why : 'its result is neither true nor false.',
    };
  }

  #evaluate({ compiled }: Rule, variables: Variables): Value {
    try {
      return compiled().evaluate(variables);
    } catch (error) {
      if (error instanceof OverBudget) return new Failure(error.message);
      // A loop can build a value that is deeper than the call stack.
      if (error instanceof RangeError) return new Failure('it nests too deep.');
      throw error;
    }
  }

  #report(rule: Rule, { urn }: PolicySubject, answer: Answer, findings: PolicyFinding[]): void {
    const { policy, exemptions } = rule;
    this.#budget.spendOfRun(STEPS_PER_FINDING + policy.description.length + exemptions.length);
    const exempted = exemptions.find((one) => one.policy === policy.name && matchesPattern(one.urn, urn))?.reason;
    if (exempted === undefined) findings.push(answer === VIOLATED ? rule.violation() : findingOf(policy, answer, null));
    else if (answer.verdict !== 'deferred') findings.push(findingOf(policy, answer, exempted));
  }
}

function findingOf(policy: Policy, { verdict, why }: Answer, exempted: string | null): PolicyFinding {
  const { name, description, severity, places } = policy;
  const place = `${places.name.file}:${places.name.line}`;
  return { policy: name, description, severity, verdict, why, exempted, place };
}

function appliesTo(policy: Policy, methods: readonly string[]): boolean {
  return policy.methods.some((method) => methods.includes(method));
}

/** The variables for one subject. Each is made when a condition first reads it, and all policies share it. */
class SubjectValues {
  readonly hasUnknowns: boolean;
  readonly #isUnknown: UnknownTest | null;
  readonly #subject: PolicySubject;
  readonly #kind: string;
  readonly #view: ResourceView;
  readonly #functions: Functions;
  readonly resource: Fields;
  #others: Variables | undefined;
  readonly #shared: Variables = (name) => {
    if (name === 'resource') return this.resource;
    this.#others ??= once((other: string) => this.#variable(other));
    return this.#others(name);
  };
  /** Null if the resource has unknown parts, and so agrees with no other. */
  readonly #fingerprints: Map<string, string> | null;

  constructor(subject: PolicySubject, kind: string, view: ResourceView, functions: Functions) {
    this.hasUnknowns = !isKnown(subject.desired);
    this.#isUnknown = this.hasUnknowns ? unknownTest([subject.desired, MORE_DANGERS]) : null;
    this.#subject = subject;
    this.#kind = kind;
    this.#view = view;
    this.#functions = functions;
    const isAsItIs = subject.methods.includes('DELETE') || subject.change === 'none';
    this.resource = isAsItIs
      ? this.#fields(view.before ?? view.after, view, view.before === null && subject.isUnread)
      : this.#fields(view.after, view, false);
    this.#fingerprints = this.resource.isKnown ? new Map() : null;
  }

  agreesWith(other: SubjectValues, keys: readonly string[]): boolean {
    if (other.#view.shape !== this.#view.shape || this.#fingerprints === null || other.#fingerprints === null)
      return false;
    return keys.every((key) => this.#fingerprintOf(key) === other.#fingerprintOf(key));
  }

  #fingerprintOf(key: string): string {
    const known = this.#fingerprints?.get(key);
    if (known !== undefined) return known;
    const made = this.resource.fingerprintOf(key);
    this.#fingerprints?.set(key, made);
    return made;
  }

  /** A step that was not read counts as a create. For a policy of updates alone, its old resource is unknown. */
  variables({ methods }: Policy): Variables {
    if (this.#subject.change !== 'unknown' || methods.includes('CREATE')) return this.#shared;
    return (name) => {
      if (name === 'oldResource') return UNKNOWN;
      return name === 'step' ? this.#step('update') : this.#shared(name);
    };
  }

  /** The holder, as if the resource were the only element of its list. */
  inHolder(holder: Holder): Variables {
    const around = (element: JsonObject | null) =>
      this.#fields({ [holder.list]: holder.isSingle ? (element ?? {}) : [element ?? []].flat() }, holder, true);
    const { before, after } = this.#view;
    const held = new Map([
      ['resource', around(after)],
      ['oldResource', around(before)],
    ]);
    return (name) => held.get(name) ?? this.#shared(name);
  }

  #variable(name: string): Value | undefined {
    const { methods, change } = this.#subject;
    const view = this.#view;
    switch (name) {
      case 'step':
        return this.#step(change === 'unknown' ? 'create' : change);
      case 'oldResource':
        if (view.before !== null) return this.#fields(view.before, view, false);
        return methods.includes('DELETE') ? this.resource : null;
      default:
        return undefined;
    }
  }

  #step(change: string): Fields {
    const { address, stack, dangers } = this.#subject;
    const { project, location } = this.#view.place();
    const more = this.hasUnknowns ? [display(MORE_DANGERS)] : [];
    const json = { address, stack, kind: this.#kind, change, project, location, dangers: [...dangers(), ...more] };
    return this.#fields(json, { shape: STEP_SHAPE, defaults: {} }, false);
  }

  #fields(json: JsonObject, { shape, defaults }: KindFields, isPartial: boolean): Fields {
    const { convert } = this.#functions;
    return new Fields(json, shape, { defaults, isUnknown: this.#isUnknown, isPartial, convert });
  }
}

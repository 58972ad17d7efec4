// Judges resources by the policies of one run.

import { setImmediate as nextTurn } from 'node:timers/promises';
import { type Diagnostic, failure } from '../core/diagnostics.ts';
import type { KindFields, PolicyCatalogue } from '../core/policies/catalogue.ts';
import type { Policies, PolicyFinding, PolicySubject } from '../core/policies/findings.ts';
import { matchesPattern } from '../core/text/pattern.ts';
import { lazily, once, sha256Hex } from '../core/values/value.ts';
import type { Exemption } from '../playbook/config/project.ts';
import { Budget, OverBudget } from './condition/budget.ts';
import { Compiler, type Evaluate, type Variables } from './condition/compile.ts';
import { decidingKeys, readsOf } from './condition/field-check.ts';
import { Functions } from './condition/functions.ts';
import { Failure, secretAt, UNKNOWN, type Value } from './condition/values.ts';
import { SubjectValues } from './condition-variables.ts';
import type { Policy } from './policy-file.ts';
import { Targets } from './target-kinds.ts';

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
  compiled(): { readonly evaluate: Evaluate; readonly keys: readonly string[] | null; readonly readsDangers: boolean };
  /** The finding of every violation that is not exempt. */
  violation(): PolicyFinding;
  /** The resource that it judged last, and its result. Null if no other resource can share that result. */
  lastJudged: SubjectValues | null;
  lastAnswer: Answer | null;
}

interface Answer extends Pick<PolicyFinding, 'verdict' | 'why' | 'remedy'> {
  /** It is a warning, whatever the policy's severity. */
  readonly onlyWarns?: boolean;
  /** See `Failure`. */
  readonly quoted?: string;
}

const VIOLATED: Answer = { verdict: 'violated', why: null, remedy: null };

/** Bounds the memory that findings take. */
const STEPS_PER_FINDING = 500;
/** About a tenth of a second. */
const STEPS_PER_TURN = 1_000_000;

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
        readsDangers: readsOf(policy.expression).some(({ path }) => path[0] === 'step' && path[1] === 'dangers'),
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
      marks: lazily(() => Object.fromEntries(all.map(({ policy }) => [policy.name, markOf(policy)]))),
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

  marksOf(stack: string): Readonly<Record<string, string>> {
    return this.#ofStack(stack).marks();
  }

  judge(subject: PolicySubject): readonly PolicyFinding[] {
    for (const judging = this.#judging(subject); ;) {
      const { done, value } = judging.next();
      if (done === true) return value;
    }
  }

  async judgeInTurns(subject: PolicySubject): Promise<readonly PolicyFinding[]> {
    for (const judging = this.#judging(subject); ;) {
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
    const { methods, isOnlyDanger } = subject;
    const ofKind = forKinds(kinds.join(' '))(methods.join(' '));
    const own = isOnlyDanger ? ofKind.filter((rule) => rule.compiled().readsDangers) : ofKind;
    const holder = isOnlyDanger || methods.includes('DELETE') ? null : (catalogue.holderOf?.(subject) ?? null);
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
      if (answer !== null && (answer.verdict !== 'deferred' || answer.why !== null || values.hasUnknowns))
        this.#report(rule, subject, answer, findings);
    }
    return findings;
  }

  /** The resources of a loop mostly agree in the fields that a policy reads. They then share its result. */
  #answerOnce(rule: Rule, view: KindFields, values: SubjectValues): Answer | null {
    const { lastJudged } = rule;
    const { keys } = rule.compiled();
    const isRepeat = lastJudged !== null && keys !== null && values.agreesWith(lastJudged, keys);
    this.#budget.spendOfRun(1 + (keys?.length ?? 0));
    const { dependentReads } = values;
    if (!isRepeat || this.#budget.isUsedUp) rule.lastAnswer = this.#answerForAnySecret(rule, view, values);
    rule.lastJudged = values.dependentReads === dependentReads ? values : null;
    return rule.lastAnswer;
  }

  /** A policy on `step.dangers` passes only if it would also pass with a secret that lets the public in. */
  #answerForAnySecret(rule: Rule, view: KindFields, values: SubjectValues): Answer | null {
    const variables = values.variables(rule.policy);
    const answer = this.#answer(rule, view, variables);
    const open = answer === null && rule.compiled().readsDangers ? values.ifSecretOpens(variables) : null;
    if (open === null) return answer;
    return this.#answer(rule, view, open.variables) === null ? null : answerOf(secretAt(open.path));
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
    if (typeof value === 'boolean') return value === (rule.policy.actionType === 'DENY') ? VIOLATED : null;
    return answerOf(value instanceof Failure ? value : new Failure('its result is neither true nor false.'));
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

  #report(rule: Rule, { urn, quote }: PolicySubject, found: Answer, findings: PolicyFinding[]): void {
    const { policy, exemptions } = rule;
    const { why, quoted = '' } = found;
    const quotesResource = quote !== undefined && why !== null && !policy.condition.includes(quoted);
    const answer = quotesResource ? { ...found, why: why.replaceAll(quoted, quote) } : found;
    this.#budget.spendOfRun(STEPS_PER_FINDING + policy.description.length + exemptions.length);
    const exempted = exemptions.find((one) => one.policy === policy.name && matchesPattern(one.urn, urn))?.reason;
    if (exempted === undefined) findings.push(answer === VIOLATED ? rule.violation() : findingOf(policy, answer, null));
    else if (answer.verdict !== 'deferred') findings.push(findingOf(policy, answer, exempted));
  }
}

function answerOf(failure: Failure): Answer {
  const { outcome = 'undecided', remedy = null } = failure.doubt ?? {};
  const why = failure === UNKNOWN ? null : failure.why;
  return {
    verdict: outcome === 'deferred' ? outcome : 'undecided',
    why,
    remedy,
    onlyWarns: outcome === 'warned',
    quoted: failure.quoted,
  };
}

function findingOf(
  policy: Policy,
  { verdict, why, remedy, onlyWarns }: Answer,
  exempted: string | null,
): PolicyFinding {
  const { name, description, places } = policy;
  const place = `${places.name.file}:${places.name.line}`;
  const severity = onlyWarns ? 'warning' : policy.severity;
  return { policy: name, description, severity, verdict, why, remedy, exempted, place };
}

function markOf({ name, resourceTypes, methods, condition, actionType }: Policy): string {
  return sha256Hex(JSON.stringify([name, resourceTypes, methods, condition, actionType])).slice(0, 8);
}

function appliesTo(policy: Policy, methods: readonly string[]): boolean {
  return policy.methods.some((method) => methods.includes(method));
}

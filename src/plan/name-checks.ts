// Warns of the names and values in a plan's writes that the cloud will refuse. It runs on the finished plan and only for
// a review, so it changes no decision and no digest, and an apply sends no request for it.

import type { Diagnostic } from '../core/diagnostics.ts';
import { hasPendingWrite, type Plan } from '../core/documents/plan.ts';
import { causesOf, type Gap, type GapReason } from '../core/documents/unchecked-reasons.ts';
import { dayAt } from '../core/expiry.ts';
import type { CatalogueQuestion, NamingStep, Unanswered, UndeclaredReference } from '../core/steps/name-checks.ts';
import { once } from '../core/values/value.ts';
import type { Planning } from './context.ts';
import { existingPlaces } from './guard.ts';
import type { PlanRun } from './plan-run.ts';
import { isConverging } from './prepare/prepare.ts';
import type { StepRun } from './step-run.ts';

/** A warning, or null if all is well. */
type Verdict = Diagnostic | Unanswered | null;

interface Checked {
  readonly name: string;
  readonly verdict: Verdict;
}

/** Returns the finished plan with its warnings, and with the references and values that could not be checked. */
export async function withNameChecks(planning: Planning, planned: PlanRun): Promise<Plan> {
  const { plan } = planned;
  if (!isConverging(planning.prepared)) return plan;
  const { warnings, gaps } = await checkNames(planning, planned);
  // The steps' events are out already, so each warning gets its own.
  for (const diagnostic of warnings) planning.ports.emit({ type: 'diagnostic', diagnostic });
  const byStep = Map.groupBy(warnings, ({ address }) => address);
  const steps = plan.steps.map((step) => {
    const own = byStep.get(step.address);
    return own === undefined ? step : { ...step, diagnostics: [...step.diagnostics, ...own] };
  });
  return { ...plan, steps, gaps: [...(plan.gaps ?? []), ...gaps] };
}

async function checkNames(planning: Planning, planned: PlanRun) {
  const { steps } = planned;
  const writing = [...steps.values()].filter((run) => writeOf(run) !== null);
  const clouds = [...new Set(writing.map(({ item }) => item.catalogue))].map((catalogue) => {
    const items = [...planning.prepared.declared.values()].filter((item) => item.catalogue === catalogue);
    return { catalogue, named: items.map((item) => namingStep(item, steps.get(item.step.address))) };
  });
  const today = dayAt(planning.ports.clock.now());
  const findings = (await Promise.all(clouds.map(({ catalogue, named }) => catalogue.checkNames(named, today)))).flat();
  const review = new Review(planning, planned, writing);
  const [references, values] = await Promise.all([
    Promise.all(findings.flatMap(({ undeclared }) => undeclared.map((one) => review.checkReference(one)))),
    Promise.all(clouds.flatMap(({ named }) => named.map((one) => review.checkValues(one, named)))),
  ]);
  const read = [...references, ...values.flat()].map(({ verdict }) => verdict);
  const warnings = [
    ...findings.flatMap((one) => one.warnings),
    ...read.flatMap((one) => (one === null || isUnanswered(one) ? [] : one)),
  ];
  return {
    warnings: warnings.map((one) => steps.get(one.address ?? '')?.locate(one) ?? one),
    gaps: [...unanswered('unread_references', references), ...unanswered('unread_catalogues', values.flat())],
  };
}

function isUnanswered(verdict: Verdict): verdict is Unanswered {
  return verdict !== null && 'failure' in verdict;
}

function unanswered(reason: GapReason, all: readonly Checked[]): readonly Gap[] {
  const open = all.flatMap(({ name, verdict }) => (isUnanswered(verdict) ? { name, ...verdict } : []));
  const names = [...new Set(open.map(({ name }) => name))];
  const causes = causesOf(open.map(({ failure }) => failure));
  return names.length === 0 ? [] : [{ reason, count: names.length, failed: causes.length > 0, causes, names }];
}

function namingStep({ step, spec, declaration }: StepRun['item'], run: StepRun | undefined): NamingStep {
  return {
    step,
    spec,
    desired: (run ?? declaration).desired,
    live: run?.live ?? null,
    write: writeOf(run),
    lacksHolder: run?.diagnostics.some(({ code }) => code === 'NOT_FOUND') === true,
  };
}

function writeOf(run: StepRun | undefined): NamingStep['write'] {
  if (run?.kind !== 'ensure') return null;
  if (run.provider === null) return 'create';
  if (!hasPendingWrite(run)) return null;
  return run.write === 'create' ? 'create' : 'update';
}

const guardOf = ({ item }: StepRun) => JSON.stringify(item.step.guard);

/** Decides which references and catalogues are read, and reads them. */
class Review {
  readonly #planning: Planning;
  readonly #planned: PlanRun;
  /** The places that the plan creates. They have only what the cloud puts there itself, and can't be read yet. */
  readonly #newPlaces: ReadonlySet<string | null | undefined>;
  readonly #placesUnder: (guard: string) => ReadonlySet<string>;

  constructor(planning: Planning, planned: PlanRun, writing: readonly StepRun[]) {
    this.#planning = planning;
    this.#planned = planned;
    const creates = writing.filter(({ change }) => change === 'create');
    this.#newPlaces = new Set(
      creates.map(({ item, desired }) => item.catalogue.guard.createdPlace(item.declaration, desired)),
    );
    this.#placesUnder = once(
      (guard) =>
        new Set(writing.filter((run) => guardOf(run) === guard).flatMap((run) => existingPlaces(run, new Map()))),
    );
  }

  async checkReference(reference: UndeclaredReference): Promise<Checked> {
    return { name: reference.name, verdict: await this.#verdictOnReference(reference) };
  }

  async #verdictOnReference(reference: UndeclaredReference): Promise<Verdict> {
    const { ownership } = this.#planning;
    const run = this.#planned.steps.get(reference.address);
    if (run === undefined) return null;
    const kind = { provider: run.item.spec.provider, resourceType: reference.resourceType };
    if (ownership.entryOf(reference.urn) !== null || ownership.withId(kind, reference.name).length > 0) return null;
    if (run.provider === null && reference.isStepName) return reference.warning('unread');
    if (run.provider !== null && reference.isUnreadable) return reference.warning('unread');
    const answer = await this.#isMissing(run, reference);
    if (typeof answer === 'object') return answer;
    return answer ? reference.warning('missing') : null;
  }

  async #isMissing(run: StepRun, reference: UndeclaredReference): Promise<boolean | Unanswered> {
    // The emulator lacks all that was made outside infra.
    if (run.provider === null || (this.#planning.prepared.options.emulator && !reference.isNear())) return false;
    if (this.#newPlaces.has(reference.place)) return reference.isNear();
    if (!(await this.#guardAllows(run, reference.place))) return false;
    return (await this.#planned.sessionOf(run.provider).isMissing?.(reference)) ?? false;
  }

  async checkValues(step: NamingStep, all: readonly NamingStep[]): Promise<readonly Checked[]> {
    const run = this.#planned.steps.get(step.step.address);
    if (step.write === null || run?.provider == null) return [];
    const questions = (await this.#planned.sessionOf(run.provider).catalogueQuestions?.(step, all)) ?? [];
    return Promise.all(questions.map(async (one) => ({ name: one.value, verdict: await this.#answer(run, one) })));
  }

  async #answer(run: StepRun, { place, isCustom, ask }: CatalogueQuestion): Promise<Verdict> {
    if (isCustom && this.#planning.prepared.options.emulator) return null;
    const isReadable = place === null || (!this.#newPlaces.has(place) && (await this.#guardAllows(run, place)));
    return isReadable ? ask() : { failure: null };
  }

  /** Whether the step's guard allows a read in `place`. Only the checked places of the writes count. */
  async #guardAllows(run: StepRun, place: string): Promise<boolean> {
    const { guard } = run.item.step;
    if (guard === null) return true;
    if (run.provider === null || !this.#placesUnder(guardOf(run)).has(place)) return false;
    return (await this.#planned.sessionOf(run.provider).checkGuard(guard, [place])).length === 0;
  }
}

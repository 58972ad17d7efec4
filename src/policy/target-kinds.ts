// The kinds that a policy judges, and the check of its fields against them.
import { type Diagnostic, diagnostic } from '../core/diagnostics.ts';
import type { FieldShape, PolicyCatalogue } from '../core/policies/catalogue.ts';
import { didYouMean } from '../core/text/did-you-mean.ts';
import { matchesPattern } from '../core/text/pattern.ts';
import { once } from '../core/values/value.ts';
import { type Read, readsOf, wrongLiteral, wrongRead } from './condition/field-check.ts';
import type { Policy } from './policy-file.ts';
import { wrongStepValue } from './step-values.ts';

/** A cloud's own name for a type has a slash. A kind of infra has none. */
export function isVendorType(type: string): boolean {
  return type.includes('/');
}

export class Targets {
  readonly #policy: Policy;
  readonly #catalogues: readonly PolicyCatalogue[];
  readonly #patterns: readonly string[];
  /** The kinds that it names without a pattern. */
  readonly named: ReadonlySet<string>;
  #reads: readonly Read[] | undefined;

  constructor(policy: Policy, catalogues: readonly PolicyCatalogue[]) {
    this.#policy = policy;
    this.#catalogues = catalogues;
    this.#patterns = policy.resourceTypes.filter((type) => type.includes('*') && !isVendorType(type));
    const names = policy.resourceTypes.filter((type) => !this.#patterns.includes(type));
    this.named = new Set(names.flatMap((type) => [...this.kindsNamed(type)]));
  }

  includes(kind: string): boolean {
    return this.named.has(kind) || this.#patterns.some((pattern) => matchesPattern(pattern, kind));
  }

  readsField(key: string): boolean {
    return this.#allReads.some(({ path }) => path[1] === key);
  }

  /**
   * Why the condition can't be decided for a resource of this shape. A policy for several kinds may read a field that
   * only some have. It then fails only where it does read it.
   */
  readonly mismatchWith = once((shape: FieldShape) => {
    const { resourceTypes } = this.#policy;
    const isForOneShape = this.#patterns.length === 0 && resourceTypes.length === 1;
    if (isForOneShape) return wrongRead(this.#allReads, () => [shape]);
    return wrongLiteral(this.#allReads, shape) ?? wrongRead(this.#allReads, () => this.#shapes());
  });

  /** Why it can't be decided for the kinds that it names: in their newest version, or for a literal in any version. */
  get mismatch(): string | null {
    const found = [...this.named].map((kind) => {
      const shapes = this.#catalogues.flatMap((catalogue) => [...catalogue.shapesOf(kind)]);
      const reasons = shapes.map((shape, at) =>
        at === 0 ? this.mismatchWith(shape) : wrongLiteral(this.#allReads, shape),
      );
      return reasons.find((reason) => reason !== null) ?? null;
    });
    return found.includes(null) ? null : (found[0] ?? null);
  }

  /** A policy in infra's own format has to be right. One for Google may be about types and shapes that infra lacks. */
  problems(): readonly Diagnostic[] {
    const { name, resourceTypes, places, condition, expression, governsTags } = this.#policy;
    const unknown = resourceTypes.filter((type) => this.kindsNamed(type).next().done);
    const found = unknown.map((type) => {
      const source = places.resourceTypes;
      if (isVendorType(type))
        return diagnostic('POLICY_UNUSED', `${name}: infra has no kind for ${type}, so no step is judged for it.`, {
          source,
        });
      const hint = didYouMean(
        type,
        this.#catalogues.flatMap((catalogue) => [...catalogue.kindsNear(type)]),
      );
      return diagnostic('POLICY_INVALID', `${name}: there is no kind ${type}.`, { source, hint });
    });
    const hasOwnKinds = found.length === 0 && !resourceTypes.some(isVendorType);
    if (governsTags) {
      const detail = `${name}: infra does not judge tags, so GOVERN_TAGS has no effect.`;
      found.push(diagnostic('POLICY_UNUSED', detail, { source: places.name }));
    }
    const wrongField = hasOwnKinds ? wrongRead(this.#allReads, () => this.#shapes()) : null;
    // Google's libraries never read `step`, and are spared the search.
    const wrong = wrongField ?? (condition.includes('step') ? wrongStepValue(expression, this.#catalogues) : null);
    if (wrong === null) return found;
    return [...found, diagnostic('POLICY_INVALID', `${name}: ${wrong}`, { source: places.condition })];
  }

  *kindsNamed(type: string): Generator<string> {
    for (const catalogue of this.#catalogues) yield* catalogue.kindsNamed(type);
  }

  get #allReads(): readonly Read[] {
    this.#reads ??= readsOf(this.#policy.expression);
    return this.#reads;
  }

  *#shapes(): Generator<FieldShape> {
    for (const type of this.#policy.resourceTypes)
      for (const catalogue of this.#catalogues)
        for (const kind of catalogue.kindsNamed(type)) yield* catalogue.shapesOf(kind);
  }
}

import { lazily, once } from '../../../../core/values/value.ts';
import { NO_RULES, type Refinement, type Rules, type ShortFormRules } from './kind-rules.ts';
import { SpelledNames } from './reference-forms.ts';
import type { ReferenceTable } from './references.ts';
import type { Service, ServiceRules } from './service-rules.ts';

export type ShortForms = Readonly<Record<string, ShortFormRules>>;
export type Losses = Readonly<Record<string, Rules['loses']>>;

/** The indexes over the rules in `services/`. None of them reads an API table. */
export class RuleBook {
  readonly refinements: readonly Refinement[];
  readonly services: readonly Service[];
  readonly spelledNames: SpelledNames;
  readonly #shortForms: ShortForms;
  readonly #references: ReferenceTable['byKind'];
  readonly #losses: Losses;
  readonly #byKind: ReadonlyMap<string, Refinement>;
  readonly #byService: ReadonlyMap<string, Service>;

  constructor(
    refinements: readonly Refinement[],
    services: readonly Service[],
    shortForms: ShortForms = {},
    references: ReferenceTable = { byKind: {}, byFieldName: [] },
    losses: Losses = {},
  ) {
    this.#losses = losses;
    this.#references = references.byKind;
    this.#shortForms = shortForms;
    this.refinements = refinements;
    this.services = services;
    this.spelledNames = new SpelledNames(
      services.flatMap(({ referredTo }) => referredTo ?? []),
      references.byFieldName,
    );
    this.#byKind = new Map(refinements.map((one) => [one.kind, one]));
    this.#byService = new Map(services.map((one) => [one.name, one]));
  }

  /** By the action without `google.` and the verb: `pubsub.topics`. */
  readonly ofKind = once((kind): Rules => {
    const references = lazily(() => this.#references[kind]?.() ?? NO_RULES.references);
    return {
      ...(this.#byKind.get(kind) ?? NO_RULES),
      service: this.ofService(kind.replace(/\..*/, '')),
      shortForm: this.#shortFormOf(kind),
      loses: this.#losses[kind],
      get references() {
        return references();
      },
    };
  });

  #shortFormOf(kind: string): ShortFormRules {
    const outer = kind.includes('.') ? this.#shortFormOf(kind.replace(/\.[^.]*$/, '')) : {};
    return {
      ...(outer.location && { location: outer.location }),
      ...(outer.mayBeZonal && { mayBeZonal: true }),
      ...this.#shortForms[kind],
    };
  }

  ofService(name: string): ServiceRules {
    return this.#byService.get(name) ?? {};
  }

  /** The kinds directly below this one that hold data. */
  dataKindsIn(kind: string): readonly string[] {
    return this.refinements
      .filter((inner) => inner.deletion.holdsData === true && inner.kind.replace(/\.\w+$/, '') === kind)
      .map((inner) => inner.kind);
  }
}

import { lazily, once } from '../../../../core/values/value.ts';
import { NO_RULES, type Refinement, type Rules, type ShortFormRules } from './kind-rules.ts';
import { SpelledNames } from './reference-forms.ts';
import type { ReferenceTable } from './references.ts';
import type { Service, ServiceRules } from './service-rules.ts';

/** The indexes over the rules in `services/`. None of them reads an API table. */
export class RuleBook {
  readonly refinements: readonly Refinement[];
  readonly services: readonly Service[];
  readonly spelledNames: SpelledNames;
  readonly #resultsAsIds: readonly string[];
  readonly #references: ReferenceTable['byKind'];
  readonly #byKind: ReadonlyMap<string, Refinement>;
  readonly #byService: ReadonlyMap<string, Service>;

  constructor(
    refinements: readonly Refinement[],
    services: readonly Service[],
    resultsAsIds: readonly string[] = [],
    references: ReferenceTable = { byKind: {}, byFieldName: [] },
  ) {
    this.#references = references.byKind;
    this.#resultsAsIds = resultsAsIds;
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
      get references() {
        return references();
      },
    };
  });

  #shortFormOf(kind: string): ShortFormRules {
    if (!kind.includes('.')) return this.ofService(kind).shortForm ?? {};
    const outer = this.#shortFormOf(kind.replace(/\.[^.]*$/, ''));
    return {
      ...(outer.location && { location: outer.location }),
      ...(outer.mayBeZonal && { mayBeZonal: true }),
      ...this.#byKind.get(kind)?.shortForm,
      ...(this.#resultsAsIds.includes(kind) && { takesResultAsId: true }),
    };
  }

  ofService(name: string): ServiceRules {
    return this.#byService.get(name) ?? {};
  }

  /** The kinds directly below this one that hold data. */
  dataKindsIn(kind: string) {
    return this.refinements.filter(
      (inner) => inner.deletion.holdsData === true && inner.kind.replace(/\.\w+$/, '') === kind,
    );
  }
}

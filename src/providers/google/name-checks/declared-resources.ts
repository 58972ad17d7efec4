// The resources that a run's steps declare, and the one that a wrong name probably means.

import type { NamingStep } from '../../../core/steps/name-checks.ts';
import { lastId } from '../../../core/text/last-part.ts';
import { isKnown, isUnknown, lazily, objectOf, once, textAt, type Value } from '../../../core/values/value.ts';
import { nearestDeclared, type Suggestion } from '../../kit/nearest-declared.ts';
import { actionNamed } from '../actions.ts';
import { BY_PRODUCTS } from '../services/implicitly-created.ts';
import { CONVENTIONS } from '../tables/conventions.ts';
import { mainName } from '../tables/name-forms.ts';
import { afterProject, mayShareProject, projectOf } from '../tables/names.ts';

/** Each search compares with all names of the kind, and a plan may have thousands of both. */
const MOST_COMPARISONS = 100_000;

/** '' while it is unknown. */
export function nameOf({ desired, live }: NamingStep): string {
  return textAt(desired, 'name') || (live?.id ?? '');
}

/** The part of a name that people choose: the last id, without the domain of an account. */
export function shortNameOf(name: string): string {
  return lastId(name).replace(/@.*/, '');
}

const collectionOf = (name: string) => name.slice(0, name.lastIndexOf('/'));

export class DeclaredNames {
  readonly #byKind;
  readonly #byAddress;
  readonly #projects;
  readonly #byCollection;
  #comparisons = 0;

  constructor(steps: readonly NamingStep[]) {
    const declaring = () => steps.filter(({ spec }) => spec.kind === 'ensure');
    this.#byKind = lazily(() => Map.groupBy(declaring(), ({ spec }) => spec.resourceType));
    this.#byCollection = lazily(() => Map.groupBy(declaring(), (one) => collectionOf(nameOf(one))));
    this.#projects = lazily(() => new Set(steps.flatMap(projectsOf)));
    this.#byAddress = lazily(() => new Map(steps.map((one) => [one.step.address, one])));
  }

  readonly #ofKind = once((kind) => {
    const all = this.ofKind(kind);
    const named = all.filter((one) => nameOf(one) !== '');
    const service = kind.replace(/\..*/, '');
    // `US` and `us` are one location.
    const keyOf = (name: string) =>
      afterProject(mainName(service, name)).replace(/^\/locations\/[A-Z]+/, (place) => place.toLowerCase());
    const byName = Map.groupBy(named, (one) => keyOf(nameOf(one)));
    return {
      named,
      stepsLike: (name: string) => byName.get(keyOf(name)) ?? [],
      byStepName: lazily(() => Map.groupBy(named, ({ step }) => lastId(step.name))),
      lateEndings: [...new Set(all.filter(({ desired }) => !isKnown(desired['name'] ?? null)).map(knownEnding))],
    };
  });

  readonly #byProducts = once((kind) =>
    Object.entries(BY_PRODUCTS[kind] ?? {}).flatMap(([maker, namesOf]) =>
      (this.#byKind().get(maker) ?? []).flatMap(({ write, desired }) => (write === null ? [] : namesOf(desired))),
    ),
  );

  at(address: string): NamingStep | undefined {
    return this.#byAddress().get(address);
  }

  ofKind(kind: string): readonly NamingStep[] {
    return this.#byKind().get(kind) ?? [];
  }

  /** The steps of these kinds that declare the resource. */
  named(kinds: readonly string[], name: string): readonly NamingStep[] {
    return kinds
      .flatMap((kind) => this.#ofKind(kind).stepsLike(name))
      .filter((one) => mayShareProject(name, nameOf(one)));
  }

  /** The steps of these kinds whose results an unknown value waits for. */
  behind(value: Value | undefined, kinds: readonly string[]): readonly NamingStep[] {
    const sources = isUnknown(value) ? value.refs.flatMap(({ address }) => this.at(address) ?? []) : [];
    return sources.filter(({ spec }) => kinds.includes(spec.resourceType));
  }

  /** The kind of a declared resource of this service in the same collection. */
  kindBeside(service: string, name: string): string | undefined {
    return this.#byCollection()
      .get(collectionOf(name))
      ?.find(({ spec }) => spec.service === service)?.spec.resourceType;
  }

  /** Whether the resource is in a project that no step of the run works in. */
  isStrangers(name: string): boolean {
    return projectOf(name) !== '' && !this.#projects().has(projectOf(name));
  }

  /** The declared address that reserves an IP address. */
  readonly byIpAddress = lazily(() => {
    const ipOf = ({ desired, live }: NamingStep) =>
      textAt(desired, 'address') || textAt(objectOf(live?.resource), 'address');
    const kinds = CONVENTIONS.flatMap(({ reservedAddresses = [] }) => reservedAddresses);
    return Map.groupBy(
      kinds.flatMap((kind) => this.#ofKind(kind).named),
      ipOf,
    );
  });

  /** Whether a step declares the resource, may turn out to, or makes it by itself. */
  covers(kind: string, name: string): boolean {
    const { lateEndings } = this.#ofKind(kind);
    return (
      this.named([kind], name).length > 0 ||
      lateEndings.some((ending) => name.endsWith(ending)) ||
      this.#byProducts(kind).some((pattern) => pattern.test(name))
    );
  }

  stepCalled(kind: string, name: string): NamingStep | undefined {
    const steps = this.#ofKind(kind).byStepName().get(shortNameOf(name));
    return steps?.find((one) => mayShareProject(name, nameOf(one))) ?? steps?.[0];
  }

  /** By kind, and then by the wrong name. Null if the run declares nothing of that kind. */
  readonly suggestionFor = once((kind) => once((name) => this.#suggest(this.#ofKind(kind).named, name)));

  #suggest(all: readonly NamingStep[], name: string): Suggestion<NamingStep> | null {
    this.#comparisons += all.length;
    if (this.#comparisons > MOST_COMPARISONS) return null;
    const wanted = shortNameOf(name);
    const idOf = (one: NamingStep) => shortNameOf(nameOf(one));
    const isBeside = (one: NamingStep) => Number(collectionOf(nameOf(one)) === collectionOf(name));
    // Of namesakes, such as a subnet in each region, the first is suggested.
    const inProject = all.filter((one) => mayShareProject(name, nameOf(one))).sort((a, b) => isBeside(b) - isBeside(a));
    const found = nearestDeclared(wanted, inProject, [idOf, ({ step }) => lastId(step.name)]);
    if (found?.isNear) return found;
    const anywhere = nearestDeclared(wanted, all, [idOf]);
    return anywhere && { ...anywhere, isNear: false };
  }
}

function projectsOf({ spec, desired, step }: NamingStep): readonly unknown[] {
  return [actionNamed(spec.name)?.resource?.order.project?.(desired), step.commonKeys?.project];
}

/** The end of a name that waits for a result. */
function knownEnding({ desired: { name } }: NamingStep): string {
  const last = isUnknown(name) ? name.parts?.at(-1) : undefined;
  return typeof last === 'string' ? last : '';
}

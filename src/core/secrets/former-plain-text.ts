// Hides the values that the log has in clear and that are secret now. A run with the playbook redacts them when it reads
// the fact, so that no report prints them. Its apply records the fact again without them.

import type { Owned, OwnershipModel } from '../log/fold.ts';
import { localAddress, type Step } from '../steps/step.ts';
import { dottedPath, eachLeaf, type Keys, mapLeaves, memberAt } from '../value-paths.ts';
import { holdsHidden, isHidden } from '../values/redaction-marks.ts';
import {
  display,
  isUnknown,
  type Json,
  jsonEquals,
  objectOf,
  omit,
  textAt,
  type Unknown,
  type Value,
} from '../values/value.ts';
import { hideAt, mentionsSecret, type NamedValue, namedValuesIn } from './env-and-header-values.ts';
import { mapClaims } from './logged-secrets.ts';
import { sourceHider } from './logged-sources.ts';
import type { Rendered } from './secret.ts';
import { hideLike } from './secret-keys.ts';

/**
 * A secret must be this long to be searched for inside other strings. A shorter secret too often occurs in public
 * strings.
 */
const SHORTEST_PART = 10;

export function withoutMovedValues(model: OwnershipModel, steps: readonly Step[]): OwnershipModel {
  const changed = hideMovedValues([...model.owned.values()], steps).filter((one) => one !== model.owned.get(one.urn));
  if (changed.length === 0) return model;
  return { ...model, owned: new Map([...model.owned, ...changed.map((one) => [one.urn, one] as const)]) };
}

/**
 * Returns all `entries`. Whatever a step's input hides is hidden at that place of its last applied values. So is a
 * variable, header or metadata item that the step now takes from a secret store, and a source that may be a secret result.
 */
export function hideMovedValues(entries: readonly Owned[], steps: readonly Step[]): readonly Owned[] {
  const finder = new MoveFinder(steps);
  const hideSources = sourceHider(steps);
  const hidden = (owned: Owned): Owned => {
    const lastDesired = finder.hide(owned);
    if (lastDesired === owned.lastDesired || jsonEquals(lastDesired, owned.lastDesired)) return hideSources(owned);
    return hideSources({ ...owned, lastDesired, loggedDesired: owned.loggedDesired ?? (() => owned.lastDesired) });
  };
  return entries.map((owned) => mapClaims(owned, hidden));
}

/** A text that contains a secret variable's value stays hidden, unless a step declares it in the open. */
function withDeclaredTexts({ lastDesired, loggedDesired }: Owned, steps: readonly Step[]): Json {
  if (loggedDesired === undefined || steps.length === 0) return lastDesired;
  const [logged, declared] = [loggedDesired(), new Set<Rendered | undefined>()];
  for (const { input } of steps) eachLeaf(input, (leaf) => declared.add(leaf));
  const isWaiting = (keys: Keys) => steps.some(({ input }) => isUnknown((memberAt(input, keys) ?? null) as Value));
  return mapLeaves(lastDesired, (leaf, keys) => {
    const text = memberAt(logged, keys) ?? null;
    return isHidden(leaf) && (declared.has(text) || isWaiting(keys)) ? text : leaf;
  }) as Json;
}

class MoveFinder {
  readonly #byName: ReadonlyMap<string, readonly Step[]>;
  readonly #byAddress: ReadonlyMap<string, readonly Step[]>;
  /** The addresses of the steps that manage secrets, such as Secret Manager's secrets and versions. */
  readonly #stores: ReadonlySet<string>;
  /** The secrets that this run knows without reading a payload, such as the data of a new secret version. */
  readonly #secrets: string[] = [];

  constructor(steps: readonly Step[]) {
    const ensuring = steps.filter(({ action }) => action.endsWith('.ensure'));
    this.#byName = Map.groupBy(ensuring, ({ input }) => textAt(input, 'name'));
    this.#byAddress = Map.groupBy(ensuring, localAddress);
    this.#stores = new Set(steps.flatMap(({ action, address }) => (mentionsSecret(action) ? address : [])));
    for (const secret of steps.flatMap(({ secrets }) => [...(secrets?.values() ?? [])]))
      if (secret.refs.length === 0) eachLeaf(secret.reveal() ?? [], (leaf) => this.#secrets.push(String(leaf).trim()));
  }

  hide(owned: Owned): Json {
    const steps = this.#stepsOf(owned);
    const withoutMoved = hideAt(withDeclaredTexts(owned, steps), this.#movedIn(owned, steps));
    if (steps.every(({ secrets }) => secrets === undefined)) return withoutMoved;
    return hideLike(
      withoutMoved,
      steps.map(({ input }) => display(input)),
    );
  }

  #movedIn(owned: Owned, steps: readonly Step[]): readonly NamedValue[] {
    const applied = namedValuesIn(owned.lastDesired);
    if (applied.length === 0) return applied;
    const inputs = steps.map((step) => this.#knownInput(step));
    const declared = inputs.flatMap(({ input }) => namedValuesIn(input));
    const unknownPaths = inputs.flatMap((one) => one.unknownPaths);
    // A stored adoption may have live values that no playbook declared, and such values may be secrets.
    const hidesRemoved = inputs.some(
      ({ input }) => mentionsSecret(JSON.stringify(input)) || holdsHidden(input) || owned.origin === 'adopted',
    );
    return applied.filter(({ id, text }) => {
      const successors = declared.flatMap((one) => (one.id === id ? one.text : []));
      const mayStay = successors.includes(text) || unknownPaths.some((path) => id.startsWith(`${path}.`));
      if (text === '' || mayStay) return false;
      if (successors.length === 0) return hidesRemoved || this.#isSecret(text);
      return successors.some(mentionsSecret) ? !mentionsSecret(text) : !successors.includes('') && this.#isSecret(text);
    });
  }

  #isSecret(text: string): boolean {
    return this.#secrets.some((secret) => text === secret || (secret.length >= SHORTEST_PART && text.includes(secret)));
  }

  /**
   * The steps that declare this owned resource. They are matched by the resource's name, because a step may have been
   * renamed. Failing that they are matched by address, because a step may give only the last part of the name.
   */
  #stepsOf({ lastDesired, step, resourceType }: Owned): readonly Step[] {
    const name = textAt(objectOf(lastDesired), 'name');
    const named = name === '' ? undefined : this.#byName.get(name);
    return (named ?? this.#byAddress.get(step ?? '') ?? []).filter(
      ({ action, input }) => action.includes(resourceType) && name.endsWith(textAt(input, 'name')),
    );
  }

  /**
   * The step's input without its `name` and with each unknown value replaced, and the paths of the unknown values. An
   * unknown value becomes the word `secret` if it will be a secret's name, and an empty string otherwise.
   */
  #knownInput(step: Step): { readonly input: Json; readonly unknownPaths: readonly string[] } {
    const unknownPaths: string[] = [];
    const namesSecret = ({ parts, refs }: Unknown) =>
      parts !== null && refs.some(({ address, path }) => this.#stores.has(address) && path === 'resource.name');
    const input = mapLeaves(omit(step.input, ['name']), (leaf, keys) => {
      const value = leaf as Value;
      // Compare booleans as strings, because a fact records a variable's `true` as the string "true".
      if (!isUnknown(value)) return typeof leaf === 'boolean' ? String(leaf) : leaf;
      unknownPaths.push(
        dottedPath(
          keys
            .join('.')
            .replace(/\.(name|key)$/, '')
            .split('.'),
        ),
      );
      return namesSecret(value) ? 'secret' : '';
    });
    return { input: input as Json, unknownPaths };
  }
}

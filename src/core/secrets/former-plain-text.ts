// Hides values that a playbook once declared in plain text and is now moving into a secret store. The log still has the
// old text. A run with the new playbook redacts that text when it reads the fact, so that no diff prints it.

import { groupBy } from '../graph.ts';
import type { Owned, OwnershipModel } from '../log/fold.ts';
import { localAddress, type Step } from '../steps/step.ts';
import { dottedPath, eachLeaf, mapLeaves } from '../value-paths.ts';
import { holdsHidden } from '../values/redaction-marks.ts';
import { isUnknown, type Json, objectOf, omit, textAt, type Unknown, type Value } from '../values/value.ts';
import { hideAt, mentionsSecret, type NamedValue, namedValuesIn } from './env-and-header-values.ts';
import { sourceHider } from './logged-sources.ts';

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
 * Returns all `entries`, and redacts in their last applied values each environment variable, header or metadata item
 * that the `steps` have since moved into a secret. For example, the log has a plain text for `DB_URL`, and the step now
 * takes `DB_URL` from a secret store. It also hides the sources that may be secret results.
 */
export function hideMovedValues(entries: readonly Owned[], steps: readonly Step[]): readonly Owned[] {
  let finder: MoveFinder | undefined;
  const hideSources = sourceHider(steps);
  const hidden = (owned: Owned) => hideSources(withoutMoved(owned));
  const withoutMoved = (owned: Owned): Owned => {
    const applied = namedValuesIn(owned.lastDesired);
    if (applied.length === 0) return owned;
    finder ??= new MoveFinder(steps);
    const moved = finder.movedAmong(applied, owned);
    return moved.length === 0 ? owned : { ...owned, lastDesired: hideAt(owned.lastDesired, moved) };
  };
  return entries.map((owned) => {
    const { sharing } = owned;
    return sharing ? { ...hidden(owned), sharing: { ...sharing, rivals: sharing.rivals.map(hidden) } } : hidden(owned);
  });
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
    this.#byName = groupBy(ensuring, ({ input }) => textAt(input, 'name'));
    this.#byAddress = groupBy(ensuring, localAddress);
    this.#stores = new Set(steps.flatMap(({ action, address }) => (mentionsSecret(action) ? address : [])));
    for (const secret of steps.flatMap(({ secrets }) => [...(secrets?.values() ?? [])]))
      if (secret.refs.length === 0) eachLeaf(secret.reveal() ?? [], (leaf) => this.#secrets.push(String(leaf).trim()));
  }

  movedAmong(applied: readonly NamedValue[], owned: Owned): readonly NamedValue[] {
    const inputs = this.#stepsOf(owned).map((step) => this.#knownInput(step));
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

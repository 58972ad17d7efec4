import type { Owned } from '../../core/fold.ts';
import { REDACTED } from '../../core/redaction.ts';
import { type Keys, mapLeaves, memberAt, type Rendered, redactedPlaces } from '../../core/secret.ts';
import { hideCopies, hideLike, hideSecretPlaces } from '../../core/secret-places.ts';
import type { Step } from '../../core/step.ts';
import { display, type Json } from '../../core/value.ts';

/** Variables, headers, metadata and payloads, where people keep secrets under any name. */
const FREE_FORM = /(\.env|metadata\.items)\.value$|(variables|headers|substitutions)\.|^\.payload\.data$/i;

/**
 * A live value that equals a declared secret is recorded as that secret's name. A replay puts the value that it is given
 * there, so the two are equal again.
 */
function namedSecrets(steps: readonly Step[]): readonly (readonly [name: string, value: Json])[] {
  return steps.flatMap(({ address, secrets = new Map() }) =>
    [...secrets].flatMap(([path, secret]) => {
      const value: Json | undefined = secret.refs.length === 0 ? secret.reveal() : undefined;
      return value === undefined ? [] : [[`${REDACTED} (${address} ${path})`, value] as const];
    }),
  );
}

/** Takes the secrets out of a recording. It hides all that a plan hides, and in doubt more. */
export class Concealer {
  /** The log's resources. Release 0.2.0 recorded some secrets in clear. */
  readonly owned: readonly Owned[];
  readonly #texts: readonly string[];
  readonly #names: ReadonlyMap<Rendered | undefined, string>;
  /** The declared and recorded values that are no secret. */
  readonly #public: ReadonlySet<Rendered>;
  readonly #secretPaths: readonly string[];

  constructor(steps: readonly Step[], owned: readonly Owned[]) {
    const secrets = namedSecrets(steps);
    this.#texts = secrets.flatMap(([, value]) => leavesOf(value).map(String));
    this.#names = new Map(secrets.map(([name, value]) => [value, name]));
    const inputs = new Map(steps.map(({ address, input }) => [address, display(input)]));
    this.owned = owned.map((one) => {
      const lastDesired = hideLike(one.lastDesired, [inputs.get(one.step ?? '')]);
      return { ...one, lastDesired: this.withoutCopies(lastDesired) };
    });
    const declared = [...inputs.values(), ...this.owned.map(({ lastDesired }) => lastDesired)];
    this.#public = new Set(declared.flatMap(leavesOf));
    const dropped = owned.flatMap(({ memory }) => memory?.dropped ?? []).filter(({ secret }) => secret);
    const droppedPaths = dropped.map(({ path }) => `.${path.replace(/\[.*?\]/g, '')}`);
    this.#secretPaths = [...new Set([...declared.flatMap(redactedPlaces).map(pathOf), ...droppedPaths])];
  }

  withoutCopies(value: Json): Json {
    return hideCopies(value, this.#texts);
  }

  /** `hidden` is the body without the secrets that its provider knows. */
  conceal(body: Json, hidden: Json): Json {
    return mapLeaves(this.withoutCopies(hideSecretPlaces(hidden)), (leaf, keys) =>
      leaf === REDACTED || this.#mayBeSecret(leaf, keys) ? (this.#names.get(memberAt(body, keys)) ?? REDACTED) : leaf,
    ) as Json;
  }

  #mayBeSecret(leaf: Rendered, keys: Keys): boolean {
    if (typeof leaf !== 'string' || leaf === '' || this.#public.has(leaf)) return false;
    const path = pathOf(keys);
    return FREE_FORM.test(path) || this.#secretPaths.some((secretPath) => `${path}.`.includes(`${secretPath}.`));
  }
}

/** Gives a function that puts this run's secrets where a recording has their names. */
export function restorer(steps: readonly Step[]): (recorded: Json) => Json {
  const values = new Map<Rendered, Json>(namedSecrets(steps));
  const isName = (leaf: Rendered) => typeof leaf === 'string' && leaf.startsWith(REDACTED);
  return (recorded) => mapLeaves(recorded, (leaf) => (isName(leaf) ? (values.get(leaf) ?? REDACTED) : leaf)) as Json;
}

/** Without the indexes of lists, because a live list may have another order. */
function pathOf(keys: Keys): string {
  return keys.map((key) => (/^\d+$/.test(key) ? '' : `.${key}`)).join('');
}

function leavesOf(value: Json): readonly Rendered[] {
  const leaves: Rendered[] = [];
  mapLeaves(value, (leaf) => leaves.push(leaf));
  return leaves;
}

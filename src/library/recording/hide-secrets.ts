import { valuesInForce } from '../../core/changes/open-edits.ts';
import type { ProviderFact } from '../../core/log/facts.ts';
import type { Owned } from '../../core/log/fold.ts';
import { namedValueAt } from '../../core/secrets/env-and-header-values.ts';
import { hideMovedValues } from '../../core/secrets/former-plain-text.ts';
import { hideSourceValues } from '../../core/secrets/logged-sources.ts';
import type { Rendered } from '../../core/secrets/secret.ts';
import { mayBeCredential } from '../../core/secrets/secret-forms.ts';
import { hideCopies, hideLike, hideSecretPlaces, redactedPlaces } from '../../core/secrets/secret-keys.ts';
import { markedResults } from '../../core/secrets/secret-results.ts';
import type { Step } from '../../core/steps/step.ts';
import {
  anchoredPath,
  eachLeaf,
  type Keys,
  mapLeaves,
  memberAt,
  pathKeys,
  withoutPositions,
} from '../../core/value-paths.ts';
import { isHidden, isNamedMark, namedMark, REDACTED } from '../../core/values/redaction-marks.ts';
import { display, type Json, type JsonObject, mapMembers } from '../../core/values/value.ts';
import { withRecordedDiagnostics } from './diagnostics.ts';
import type { LogSnapshot } from './log.ts';

/** Fields in which people keep secrets under any name, by their path. */
const FREE_FORM_FIELDS: readonly RegExp[] = [
  /\.(env|metadata\.items)\.value$/i,
  /(variables|envVars|headers|substitutions|annotations|config\.metadata|configOverrides|softwareConfig\.properties)\./i,
  /\.(env|args|arguments?|commands?|script|body|payload(\.data)?)$/i,
];
/** A webhook's path or query is its password. */
const URL_WITH_PATH = /^https?:\/\/[^/?]+(\?|\/.)/i;
const GOOGLE_LINK = /^https:\/\/[\w.-]+\.(googleapis\.com|cloudfunctions\.net)\/[^?]*$/;

/** Text of several lines is a script, a file or a query. */
function isFreeForm(text: string, path: string): boolean {
  const isWebhook = URL_WITH_PATH.test(text) && !GOOGLE_LINK.test(text);
  return isWebhook || text.trim().includes('\n') || FREE_FORM_FIELDS.some((field) => field.test(path));
}

/**
 * A live value that equals a declared secret is recorded as that secret's name. A replay puts the value that it is given
 * there, so the two are equal again.
 */
function namedSecrets(steps: readonly Step[]): readonly (readonly [name: string, value: Json])[] {
  return steps.flatMap(({ address, secrets = new Map() }) =>
    [...secrets].flatMap(([path, secret]) => {
      const value: Json | undefined = secret.refs.length === 0 ? secret.reveal() : undefined;
      return value === undefined ? [] : [[namedMark(`${address} ${path}`), value] as const];
    }),
  );
}

/** The playbook of the recorded plan. */
export interface RecordedPlaybook {
  readonly steps: readonly Step[];
  readonly stacks: ReadonlySet<string>;
  /** The exposed variables. */
  readonly env: JsonObject;
}

/** Takes the secrets out of a recording. It hides all that a plan hides, and in doubt more. */
export class Concealer {
  readonly log: LogSnapshot;
  /** A variable has its value only if the steps show it anyway. */
  readonly env: JsonObject;
  readonly #texts: readonly string[];
  readonly #names: ReadonlyMap<Rendered | undefined, string>;
  /** The strings that the playbook declares or its stacks have applied, and that are no secret. Google trims some. */
  readonly #public: ReadonlySet<string>;
  /** Without the indexes of lists, because a live list may have another order. */
  readonly #secretPaths: readonly string[];

  constructor({ steps, stacks, env }: RecordedPlaybook, log: LogSnapshot) {
    const secrets = namedSecrets(steps);
    this.#texts = secrets.flatMap(([, value]) => leavesOf(value).map(String));
    this.#names = new Map(secrets.map(([name, value]) => [value, name]));
    const inputs = new Map(steps.map(({ address, input }) => [address, display(input)]));
    // A stored fact may have secrets in clear.
    const owned = hideMovedValues(log.owned, steps).map(
      ({ loggedSources: _sources, loggedDesired: _desired, ...one }) => {
        const lastDesired = hideLike(one.lastDesired, [inputs.get(one.step ?? '')]);
        // A value of an earlier revision may have become a secret since.
        const { serving: _serving, ...memory } = one.memory ?? {};
        const unsent = memory.unsent?.map((edit) => ({ ...edit, former: this.withoutCopies(edit.former) }));
        return {
          ...one,
          lastDesired: this.withoutCopies(lastDesired),
          memory: one.memory && { ...memory, ...(unsent && { unsent }) },
        };
      },
    );
    const applied = owned
      .filter(({ stack }) => stacks.has(stack))
      .flatMap(({ lastDesired, memory }) => [lastDesired, memory?.spellings ?? null]);
    this.#public = new Set([...inputs.values(), ...applied].flatMap(textsOf));
    const inForce = owned.flatMap(({ lastDesired, memory }) =>
      memory?.unsent ? [valuesInForce(lastDesired, memory.unsent)] : [],
    );
    const places = [...inputs.values(), ...owned.map(({ lastDesired }) => lastDesired), ...inForce].flatMap((value) =>
      redactedPlaces(value),
    );
    const dropped = owned.flatMap(({ memory }) => memory?.dropped ?? []).filter(({ secret }) => secret);
    const droppedPaths = dropped.map(({ path }) => `.${withoutPositions(path)}`);
    const results = markedResults(steps).map(({ path }) => pathKeys(path).slice(1));
    this.#secretPaths = [...new Set([...[...places, ...results].map(anchoredPath), ...droppedPaths])];
    this.log = this.#concealLog({ ...log, owned }, stacks);
    this.env = shownVariables(env, steps);
  }

  readonly isPublic = (text: string): boolean => this.#public.has(text.trim());

  withoutCopies(value: Json): Json {
    return hideCopies(value, this.#texts);
  }

  /** Comes before `withoutCopies`, which searches each string alone. */
  withSentencesAsText<T>(value: T): T {
    return withRecordedDiagnostics(value, (text) => this.withoutCopies(text) !== text);
  }

  /** `hidden` is the body without the secrets that its provider knows. */
  conceal(body: Json, hidden: Json): Json {
    return mapLeaves(this.withoutCopies(hideSecretPlaces(hidden)), (leaf, keys) =>
      isHidden(leaf) || this.#mayBeSecret(leaf, body, keys)
        ? (this.#names.get(memberAt(body, keys)) ?? REDACTED)
        : leaf,
    ) as Json;
  }

  /** Other stacks' values are treated as live ones, because their playbooks are not sent along. */
  #concealLog(log: LogSnapshot, stacks: ReadonlySet<string>): LogSnapshot {
    const fact = (one: ProviderFact): ProviderFact =>
      stacks.has(one.stack) ? one : { ...one, desired: this.conceal(one.desired, one.desired), memory: {} };
    const resource = (one: Owned): Owned =>
      stacks.has(one.stack) ? one : { ...one, lastDesired: this.conceal(one.lastDesired, one.lastDesired), memory: {} };
    const concealed: LogSnapshot = {
      ...log,
      diagnostics: this.withSentencesAsText(log.diagnostics),
      owned: log.owned.map(resource),
      tombstones: log.tombstones.map(([urn, one]) => [urn, withoutSourceValues(fact(one))]),
      open_intents: log.open_intents.map(({ intent, ...open }) => ({
        ...open,
        intent: { ...intent, provider_fact: withoutSourceValues(fact(intent.provider_fact)) },
      })),
    };
    return this.withoutCopies(concealed as unknown as Json) as unknown as LogSnapshot;
  }

  #mayBeSecret(leaf: Rendered, body: Json, keys: Keys): boolean {
    if (typeof leaf !== 'string' || leaf === '' || this.isPublic(leaf)) return false;
    if (namedValueAt(body, keys) !== null || mayBeCredential(leaf)) return true;
    const path = anchoredPath(keys);
    return isFreeForm(leaf, path) || this.#secretPaths.some((secretPath) => `${path}.`.includes(`${secretPath}.`));
  }
}

function withoutSourceValues(fact: ProviderFact): ProviderFact {
  return { ...fact, desired: hideSourceValues(fact.desired) };
}

/** A step may have made a public variable secret. */
function shownVariables(env: JsonObject, steps: readonly Step[]): JsonObject {
  const hidden = steps.flatMap(({ secrets }) => [...(secrets?.values() ?? [])].flatMap(({ variables }) => variables));
  return mapMembers(env, (value, name) => (hidden.includes(name) ? null : value));
}

/** Gives a function that puts this run's secrets where a recording has their names. */
export function restorer(steps: readonly Step[]): (recorded: Json) => Json {
  const values = new Map<Rendered, Json>(namedSecrets(steps));
  return (recorded) =>
    mapLeaves(recorded, (leaf) => (isNamedMark(leaf) ? (values.get(leaf) ?? REDACTED) : leaf)) as Json;
}

function leavesOf(value: Json): readonly Rendered[] {
  const leaves: Rendered[] = [];
  eachLeaf(value, (leaf) => leaves.push(leaf));
  return leaves;
}

function textsOf(value: Json): readonly string[] {
  return leavesOf(value).map((leaf) => String(leaf).trim());
}

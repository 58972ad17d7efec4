import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { type RenderedObject, Secret } from '../../core/secrets/secret.ts';
import { isNamedLikeSecret, isPublicText } from '../../core/secrets/secret-words.ts';
import { didYouMean } from '../../core/text/did-you-mean.ts';
import { isHidden } from '../../core/values/redaction-marks.ts';
import type { JsonObject } from '../../core/values/value.ts';
import { Missing, similarKey } from '../template/path-lookup.ts';

const PREFIX = 'env.';

/** The caller's config.yaml as a hint names it, and its `expose_env`. */
export interface EnvListing {
  readonly file: string;
  readonly names: readonly string[];
}

/** The exposed variables, and which of them are secret. All playbooks of a plan share one. */
export class ExposedEnv {
  readonly exposed: JsonObject;
  /** False for commands that send no secret: one that is not set is then left without a value. */
  readonly needsSecrets: boolean;
  /** The variables that a secret place uses. Rendering starts over when it has found more. */
  readonly usedAsSecret = new Set<string>();
  /** The variables that a template has got a value or a stand-in for, other than as a whole payload. */
  readonly used = new Set<string>();
  /** Like `used`, but also those that a template has done without, as by `default`. */
  readonly asked = new Set<string>();
  /** The variables that are the whole payload of a secret version. */
  readonly payloads = new Set<string>();
  /** Null if the playbook is untrusted. */
  readonly #listing: EnvListing | null;

  constructor(
    exposed: JsonObject,
    needsSecrets: boolean,
    listing: EnvListing | null = { file: '~/.config/infra/config.yaml', names: [] },
  ) {
    this.exposed = exposed;
    this.needsSecrets = needsSecrets;
    this.#listing = listing;
  }

  /** It grows whenever a rendering finds something out that earlier templates should have known. */
  get discoveries(): number {
    return this.usedAsSecret.size + [...this.payloads].filter((name) => this.#isNeededElsewhere(name)).length;
  }

  /** The value of `env`. While tracing, every variable is a secret, so that a result tells which ones it came from. */
  values(isTracing: boolean): RenderedObject {
    return Object.fromEntries(
      Object.entries(this.exposed).map(([name, value]) => [
        name,
        isTracing || this.#isSecret(name) ? Secret.of(value, PREFIX + name) : value,
      ]),
    );
  }

  get secretTexts(): readonly string[] {
    return Object.keys(this.exposed).flatMap((name) => (this.#isSecret(name) ? this.#textOf(name) : []));
  }

  /** Stands in for a secret variable that is empty or not set. Null: read the variable as usual. */
  standIn(name: string, isTracing: boolean): Secret | Missing | null {
    if (this.#textOf(name) !== '' || !(isTracing || this.#isSecret(name))) return null;
    if (isTracing || !this.needsSecrets) return Secret.of(undefined, PREFIX + name);
    if (!Object.hasOwn(this.exposed, name)) return null;
    const hint = `give ${name} its value; CI leaves a secret empty when the job has no access to it`;
    return new Missing(`${PREFIX}${name} is a secret, and it is empty`, () => hint);
  }

  /** Why a template can't read this variable. Null if it can. It never tells whether an unlisted one is set. */
  missing(name: string): Missing | null {
    if (Object.hasOwn(this.exposed, name)) return null;
    const listing = this.#listing;
    const orDefault = this.#isSecret(name) ? '' : ', or use `| default(...)`';
    if (listing?.names.includes(name))
      return new Missing(`${PREFIX}${name} is not set`, () => `set the environment variable ${name}${orDefault}`);
    return new Missing(`env has no ${JSON.stringify(name)}`, (budget) =>
      listing === null
        ? '--untrusted hides every environment variable: use `| default(...)`'
        : (similarKey(name, [this.exposed], budget) ?? `list ${name} under expose_env in ${listing.file}${orDefault}`),
    );
  }

  /** Stands in for a string that is just `{{ env.NAME }}`, if that is a secret and is not set. */
  unsetSecret(template: string): Secret | null {
    const name = wholeVariable(template);
    return name !== undefined && this.#isSecret(name) && this.#textOf(name) === ''
      ? Secret.of(undefined, PREFIX + name)
      : null;
  }

  /**
   * The secret for a version's payload that is just `{{ env.NAME }}`. No plan compares a payload, so the variable may be
   * missing until the version is sent. Null: render the template as usual.
   */
  payload(template: string): Secret | null {
    const name = wholeVariable(template);
    if (name === undefined || isHidden(this.#textOf(name))) return null;
    this.payloads.add(name);
    if (this.#textOf(name) !== '') return Secret.of(this.exposed[name], PREFIX + name);
    if (this.#isNeededElsewhere(name)) return null;
    const whyMissing = this.needsSecrets ? this.#missingPayload(name) : null;
    return new Secret({ sources: [PREFIX + name], whyMissing }, () => undefined);
  }

  /** Another template could fall back on a default, and the plan would differ from that of a run with the variable. */
  #isNeededElsewhere(name: string): boolean {
    return this.needsSecrets && this.asked.has(name) && this.#textOf(name) === '';
  }

  /** It never tells whether an unlisted variable is set. */
  #missingPayload(name: string): Diagnostic {
    const missing = (why: string, hint: string) =>
      diagnostic('PAYLOAD_MISSING', `The apply needs ${PREFIX}${name} for the new version, and here ${why}.`, { hint });
    const listing = this.#listing;
    if (listing === null) return missing('--untrusted hides it', `Give ${name} to the run that applies.`);
    if (Object.hasOwn(this.exposed, name))
      return missing(
        'it is empty',
        `Give ${name} its value for the apply. CI leaves a secret empty in a job without access.`,
      );
    if (listing.names.includes(name)) return missing('it is not set', `Set ${name} for the apply.`);
    const listIt = `For the apply, set ${name} and list it under expose_env in ${listing.file}.`;
    const meant = didYouMean(name, listing.names);
    return missing('it is not under expose_env', meant === null ? listIt : `${listIt} Or ${meant}`);
  }

  /** Notes that these sources reach a secret place. */
  markSecret(sources: readonly string[]): void {
    const names = sources.filter((source) => source.startsWith(PREFIX)).map((source) => source.slice(PREFIX.length));
    for (const name of names) if (!isNamedLikeSecret(name)) this.usedAsSecret.add(name);
  }

  /** The source of a string that is exactly one variable's value. */
  sourceOf(text: string): string | null {
    const name = Object.keys(this.exposed).find((one) => this.exposed[one] === text);
    return name === undefined || text === '' ? null : PREFIX + name;
  }

  #isSecret(name: string): boolean {
    const text = this.#textOf(name);
    return this.usedAsSecret.has(name) || (isNamedLikeSecret(name) && (text === '' || !isPublicText(text)));
  }

  #textOf(name: string): string {
    return Object.hasOwn(this.exposed, name) ? String(this.exposed[name]).trim() : '';
  }
}

/** The name in a string that is just `{{ env.NAME }}`. */
function wholeVariable(template: string): string | undefined {
  return /^\{\{ *env\.(\w+) *\}\}$/.exec(template)?.[1];
}

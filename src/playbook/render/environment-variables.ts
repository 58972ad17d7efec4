import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { wayToPublicEnv } from '../../core/secrets/public-env.ts';
import { ENV, type RenderedObject, Secret, variablesIn } from '../../core/secrets/secret.ts';
import { hasSecretForm } from '../../core/secrets/secret-forms.ts';
import { isNamedLikeSecret, isPublicText } from '../../core/secrets/secret-words.ts';
import { didYouMean } from '../../core/text/did-you-mean.ts';
import { isHidden } from '../../core/values/redaction-marks.ts';
import type { JsonObject } from '../../core/values/value.ts';
import { mapMembers } from '../../core/values/value.ts';
import { TemplateError } from '../template/expression.ts';
import { Missing, similarKey } from '../template/path-lookup.ts';

/** The commit, branch, tag and numbers that GitHub and GitLab give to each job. They are public under either list. */
const FORGE_VARIABLES: ReadonlySet<string> = new Set([
  ...['GITHUB_SHA', 'GITHUB_REF', 'GITHUB_REF_NAME', 'GITHUB_HEAD_REF', 'GITHUB_BASE_REF'],
  ...['GITHUB_RUN_ID', 'GITHUB_RUN_NUMBER', 'GITHUB_RUN_ATTEMPT'],
  ...['CI_COMMIT_SHA', 'CI_COMMIT_SHORT_SHA', 'CI_COMMIT_BRANCH', 'CI_COMMIT_TAG'],
  ...['CI_COMMIT_REF_NAME', 'CI_COMMIT_REF_SLUG', 'CI_MERGE_REQUEST_IID'],
  ...['CI_PIPELINE_ID', 'CI_PIPELINE_IID', 'CI_JOB_ID'],
]);

export function isForgeVariable(name: string): boolean {
  return FORGE_VARIABLES.has(name);
}

/** The lists of variables in the caller's config.yaml. */
export interface EnvListing {
  /** As a hint names it. */
  readonly file: string;
  /** Those under `expose_env` or `public_env`. */
  readonly names: readonly string[];
  readonly publicNames: readonly string[];
}

/**
 * The exposed variables. Each is secret, unless it is listed as public. A secret one is *unmarked* until its name, its
 * value or a template says that it is secret: such a one may just lack its entry under `public_env`. All playbooks of a
 * plan share one.
 */
export class ExposedEnv {
  readonly exposed: JsonObject;
  /** False for commands that send no secret: one that is not set is then left without a value. */
  readonly needsSecrets: boolean;
  /** The variables that a secret place or the filter `secret` uses. Rendering starts over when it has found more. */
  readonly #marked = new Set<string>();
  /** The variables that a template has got a value or a stand-in for, other than as a whole payload. */
  readonly used = new Set<string>();
  /** Like `used`, but also those that a template has done without, as by `default`. */
  readonly asked = new Set<string>();
  /** The variables that are the whole payload of a secret version. */
  readonly payloads = new Set<string>();
  /** Null if the playbook is untrusted. */
  readonly #listing: EnvListing | null;
  /** False for a report, which takes a variable without a value for marked: its value may have a secret's form. */
  readonly #judgesUnset: boolean;

  constructor(
    exposed: JsonObject,
    needsSecrets: boolean,
    listing: EnvListing | null = { file: '~/.config/infra/config.yaml', names: [], publicNames: [] },
    judgesUnset = needsSecrets,
  ) {
    this.exposed = exposed;
    this.needsSecrets = needsSecrets;
    this.#listing = listing;
    this.#judgesUnset = judgesUnset;
  }

  /** It grows whenever a rendering finds something out that earlier templates should have known. */
  get discoveries(): number {
    return this.#marked.size + [...this.payloads].filter((name) => this.#isNeededElsewhere(name)).length;
  }

  /** The value of `env`. While tracing, every variable is a secret, so that a result tells which ones it came from. */
  values(isTracing: boolean): RenderedObject {
    return mapMembers(this.exposed, (value, name) =>
      isTracing || this.#isSecret(name) ? Secret.of(value, ENV + name) : value,
    );
  }

  get secretTexts(): readonly string[] {
    return Object.keys(this.exposed).flatMap((name) => (this.#isSecret(name) ? this.#textOf(name) : []));
  }

  /** Stands in for a secret variable that is empty or not set. Null: read the variable as usual. */
  standIn(name: string, isTracing: boolean): Secret | Missing | null {
    if (this.#textOf(name) !== '' || !(isTracing || this.#isSecret(name))) return null;
    const isEmpty = Object.hasOwn(this.exposed, name);
    const isNeeded = this.needsSecrets || (isEmpty && this.isUnmarked(name));
    if (isTracing || !isNeeded) return Secret.of(undefined, ENV + name);
    if (!isEmpty) return null;
    const hint = `give ${name} its value; CI leaves a secret empty when the job has no access to it`;
    return new Missing(`${ENV}${name} is a secret, and it is empty`, () => hint + this.#orPublic(name));
  }

  /** Why a template can't read this variable. Null if it can. It never tells whether an unlisted one is set. */
  missing(name: string): Missing | null {
    if (Object.hasOwn(this.exposed, name)) return null;
    const listing = this.#listing;
    const orDefault = this.#isSecret(name) ? '' : ', or use `| default(...)`';
    if (listing?.names.includes(name))
      return new Missing(`${ENV}${name} is not set`, () => `set the environment variable ${name}${orDefault}`);
    const orPublic = this.#isSecret(name) || isForgeVariable(name) ? '' : ', or under public_env if it is no secret';
    return new Missing(`env has no ${JSON.stringify(name)}`, (budget) =>
      listing === null
        ? '--untrusted hides every environment variable: use `| default(...)`'
        : (similarKey(name, [this.exposed], budget) ??
          `list ${name} under expose_env in ${listing.file}${orPublic}${orDefault}`),
    );
  }

  /** Stands in for a string that is just `{{ env.NAME }}`, if that is a secret and is not set. */
  unsetSecret(template: string): Secret | null {
    const name = wholeVariable(template);
    return name !== undefined && this.#isSecret(name) && this.#textOf(name) === ''
      ? Secret.of(undefined, ENV + name)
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
    if (this.#textOf(name) !== '') return Secret.of(this.exposed[name], ENV + name);
    if (this.#isNeededElsewhere(name)) return null;
    const whyMissing = this.needsSecrets ? this.#missingPayload(name) : null;
    return new Secret({ sources: [ENV + name], whyMissing }, () => undefined);
  }

  /** Another template could fall back on a default, and the plan would differ from that of a run with the variable. */
  #isNeededElsewhere(name: string): boolean {
    return this.needsSecrets && this.asked.has(name) && this.#textOf(name) === '';
  }

  /** It never tells whether an unlisted variable is set. */
  #missingPayload(name: string): Diagnostic {
    const missing = (why: string, hint: string) =>
      diagnostic('PAYLOAD_MISSING', `The apply needs ${ENV}${name} for the new version, and here ${why}.`, { hint });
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

  /** Notes that these sources reach a secret place. That also makes a public variable secret, in all other places. */
  markSecret(sources: readonly string[]): void {
    for (const name of variablesIn(sources)) if (!this.#isSecret(name) || this.isUnmarked(name)) this.#marked.add(name);
  }

  /** Notes that these sources pass through the filter `secret`. A public variable is hidden only there. */
  markFiltered(sources: readonly string[]): void {
    for (const name of variablesIn(sources)) if (this.isUnmarked(name)) this.#marked.add(name);
  }

  isUnmarked(name: string): boolean {
    const text = this.#textOf(name);
    if (text === '' && !this.#judgesUnset) return false;
    const isNamed = isNamedLikeSecret(name) && (text === '' || !isPublicText(text));
    return this.#isSecret(name) && !this.#marked.has(name) && !isNamed && !hasSecretForm(text, false);
  }

  /** Throws TemplateError for an unmarked variable: a review would show its default, and hide its value. */
  refuseOptional(name: string): void {
    if (!this.isUnmarked(name)) return;
    const detail = `${ENV}${name} counts as a secret, so it can't stand under \`default\` or \`is defined\`.`;
    throw new TemplateError('SECRET_MISPLACED', detail, this.wayToDecide([name]));
  }

  /** The hint for unmarked variables in a place that takes either a public value or a marked secret. */
  wayToDecide(names: readonly string[]): string {
    return `${wayToPublicEnv(names, this.#listing?.file)}; otherwise write {{ ${ENV}${names[0]} | secret }}`;
  }

  /** The hint for a secret in a place that takes none. Null if no variable is among its sources. */
  wayToPublic(sources: readonly string[]): string | null {
    const names = variablesIn(sources);
    if (names.length === 0) return null;
    const isInSecret = names.some((name) => this.#marked.has(name));
    return `${wayToPublicEnv(names, this.#listing?.file)}${isInSecret ? ', and keep it out of secret fields' : ''}`;
  }

  #orPublic(name: string): string {
    return this.isUnmarked(name) ? `. Or ${wayToPublicEnv([name], this.#listing?.file)}` : '';
  }

  /** The source of a string that is exactly one variable's value. */
  sourceOf(text: string): string | null {
    const name = Object.keys(this.exposed).find((one) => this.exposed[one] === text);
    return name === undefined || text === '' ? null : ENV + name;
  }

  #isSecret(name: string): boolean {
    if (this.#marked.has(name)) return true;
    if (isForgeVariable(name) || this.#listing?.publicNames.includes(name))
      return hasSecretForm(this.#textOf(name), false);
    // An unlisted variable has no value. Its name only decides whether a command without secrets can do without it.
    return Object.hasOwn(this.exposed, name) || this.#listing?.names.includes(name) || isNamedLikeSecret(name);
  }

  #textOf(name: string): string {
    return Object.hasOwn(this.exposed, name) ? String(this.exposed[name]).trim() : '';
  }
}

/** The name in a string that is just `{{ env.NAME }}`. */
function wholeVariable(template: string): string | undefined {
  return /^\{\{ *env\.(\w+) *\}\}$/.exec(template)?.[1];
}

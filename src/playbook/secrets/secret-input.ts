import { compareText } from '../../core/graph.ts';
import { mayCarrySecret } from '../../core/secrets/env-and-header-values.ts';
import {
  BLANKED_LITERAL,
  hasLiteral,
  type PublicText,
  withoutLiterals,
  withoutSecretWords,
} from '../../core/secrets/public-text.ts';
import { ENV, LOCATORS, type Rendered, Secret, WRITTEN } from '../../core/secrets/secret.ts';
import { hasSecretForm } from '../../core/secrets/secret-forms.ts';
import { isSecretLeaf, isSecretPlace } from '../../core/secrets/secret-keys.ts';
import { placedSecrets } from '../../core/secrets/secret-sources.ts';
import type { ActionSpec } from '../../core/steps/action-spec.ts';
import type { Step } from '../../core/steps/step.ts';
import { eachLeaf, isPosition, type Keys, mapLeaves, memberAt, placeText } from '../../core/value-paths.ts';
import { NO_SECRET, PLAIN_WORD, textWith } from '../../core/values/readable-unknowns.ts';
import { isHidden, REDACTED } from '../../core/values/redaction-marks.ts';
import { isUnknown, type Unknown, type Value, type ValueObject } from '../../core/values/value.ts';
import { sampleOf } from '../render/deferred-templates.ts';
import type { ExposedEnv } from '../render/environment-variables.ts';
import type { Renderer } from '../render/render.ts';
import { sourcesIn } from '../template/secret-propagation.ts';
import { nodeAt, type TreeNode } from '../yaml/tree.ts';
import { secretOfUnknown, sourceOfResult } from './deferred-secrets.ts';

interface InputOfStep {
  readonly step: string;
  readonly action: ActionSpec;
  readonly node: TreeNode;
  readonly renderer: Renderer;
  readonly environment: ExposedEnv;
}

/** Renders a step's input and takes its secrets out, so that no later stage can show or store one. */
export class SecretInput {
  readonly #of: InputOfStep;
  readonly #secrets = new Map<string, Secret>();
  /** Null if it has an error. */
  readonly #input: Rendered;
  #trace: Rendered | undefined;

  constructor(of: InputOfStep) {
    this.#of = of;
    this.#input = of.renderer.inputWithSecrets(of.node, of.step);
  }

  split(): Pick<Step, 'input' | 'secrets'> {
    const { action, renderer } = this.#of;
    const takesSecrets = action.traits?.findsSecretsByPlace || action.secrets !== undefined;
    if (this.#input === null) {
      // The error may quote a variable that turns out to be secret, or miss one that this command does not need.
      if (takesSecrets) eachLeaf(this.#traced, (_, keys) => this.#markVariables(this.#traced, keys));
      return { input: {} };
    }
    const mayRefuseResult = renderer.dependencies.size > 0 && Boolean(action.secretHints?.size);
    if (!takesSecrets && !renderer.hasSecrets && !mayRefuseResult) return { input: this.#input as ValueObject };
    const input = mapLeaves(this.#input, (leaf, keys) => this.#takeOut(leaf, keys)) as ValueObject;
    if (this.#secrets.size === 0) return { input };
    // Facts list the sources in this order, which must not depend on the order of the playbook's keys.
    const placed = placedSecrets({ input, secrets: this.#secrets }).sort((a, b) => compareText(a.place, b.place));
    return { input, secrets: new Map(placed.map(({ path, secret }) => [path, secret])) };
  }

  #takeOut(leaf: Rendered, keys: Keys): Rendered {
    const { action, renderer, node } = this.#of;
    const secret = leaf instanceof Secret ? leaf : this.#secretByPlace(leaf as Value, keys);
    if (secret === null) return leaf;
    this.#markVariables(this.#input, keys, secret);
    const text = this.#publicText(secret, keys);
    const place = `"${placeText(this.#input, keys)}"`;
    if (!action.traits?.findsSecretsByPlace && !action.secrets?.inputs?.includes(keys.join('.')))
      renderer.refuseSecret(
        nodeAt(node, keys),
        `${place} of ${action.name}`,
        secret,
        action.secretHints?.get(String(keys[0])),
      );
    else if (secret.refs.length === 0 && secret.reveal() === '' && this.#of.environment.needsSecrets)
      renderer.findings.invalid(
        `${place} is a secret, and it is empty.`,
        nodeAt(node, keys),
        'give it a value, or leave it out',
      );
    else this.#checkUnmarked(secret, keys, place);
    const isShown =
      secret.sources.length > 0 && this.#unmarkedIn(secret).length === secret.sources.length && !hasLiteral(text);
    this.#secrets.set(keys.join('.'), secret.with({ publicText: () => text, isShown }));
    return REDACTED;
  }

  /** No review sees a secret, so a setting must not become one merely because nobody has listed it as public. */
  #checkUnmarked(secret: Secret, keys: Keys, place: string): void {
    const { renderer, node, environment } = this.#of;
    const names = this.#unmarkedIn(secret);
    if (names.length === 0) return;
    // No plan reads a payload, so none could compare the string.
    const isBesidePayload = secret.refs.some(({ isPayload }) => isPayload);
    const takesSecrets =
      mayCarrySecret(this.#input, keys) || hasSecretForm(textWith(secret.publicText(), PLAIN_WORD), false);
    if (takesSecrets && !isBesidePayload) return;
    const harm = isBesidePayload ? 'no plan would notice a new value' : 'no review would see this setting';
    const detail = `${names.map((name) => ENV + name).join(', ')} in ${place} counts as a secret, so ${harm}.`;
    const hint = LOCATORS.includes(keys.join('.'))
      ? environment.wayToPublic(secret.sources)
      : environment.wayToDecide(names);
    renderer.findings.add('SECRET_MISPLACED', detail, nodeAt(node, keys), { hint });
  }

  #unmarkedIn({ variables }: Secret): readonly string[] {
    return variables.filter((name) => this.#of.environment.isUnmarked(name));
  }

  #publicText(secret: Secret, keys: Keys): PublicText {
    if (memberAt(this.#input, keys) instanceof Secret || secret.refs.length > 0) {
      const text = withoutLiterals(secret.publicText());
      return this.#isSecretPlace(this.#input, keys) ? withoutSecretWords(text) : text;
    }
    const literal = withoutLiterals([String(secret.reveal())]);
    return hasLiteral(literal) ? literal : [BLANKED_LITERAL];
  }

  /** Null if the value is public, or is a literal that the kind will refuse. */
  #secretByPlace(leaf: Value, keys: Keys): Secret | null {
    const { traits, fileInputs } = this.#of.action;
    // The keys of an archive are the names of files, and its values their paths.
    if (keys[0] === 'archive' && fileInputs?.includes('archive')) return null;
    if (isUnknown(leaf)) return this.#resultByPlace(leaf, keys);
    if (typeof leaf !== 'string' && typeof leaf !== 'number') return null;
    // In a secret's place the mark was pasted from a plan. It must not overwrite the secret, so it is never sent.
    if (isHidden(leaf))
      return !traits?.findsSecretsByPlace || this.#isSecretPlace(this.#input, keys) || this.#refusesLiteral(keys)
        ? null
        : Secret.lookAlike();
    if (!this.#countsAsSecret(leaf, keys)) return null;
    const traced = memberAt(this.#traced, keys);
    if (traced instanceof Secret) {
      const isFallback = traced.reveal() === undefined;
      return Secret.of(String(leaf), ...(isFallback ? [WRITTEN] : traced.sources));
    }
    if (leaf !== '') this.#checkLiteral(keys);
    return leaf === '' || this.#refusesLiteral(keys) ? null : Secret.of(String(leaf), WRITTEN);
  }

  #countsAsSecret(leaf: string | number, keys: Keys): boolean {
    if (leaf === '') return this.#isSecretPlace(this.#input, keys);
    const { traits, fieldMarks } = this.#of.action;
    return (
      this.#isMarked(keys) ||
      fieldMarks?.isNewerSecret?.(keys, leaf) ||
      (traits?.findsSecretsByPlace === true && isSecretLeaf(leaf, this.#input, keys))
    );
  }

  /** A generic kind refuses a literal itself. */
  #checkLiteral(keys: Keys): void {
    const { action, renderer, node } = this.#of;
    if (action.kind !== 'ensure' || !action.secrets?.refuseLiteral?.includes(keys.join('.'))) return;
    renderer.findings.invalid(
      `"${placeText(this.#input, keys)}" is a secret, so its value must come from the environment or from a secret version.`,
      nodeAt(node, keys),
      'write "{{ env.NAME }}", and list NAME under expose_env in ~/.config/infra/config.yaml',
    );
  }

  #resultByPlace(result: Unknown, keys: Keys): Secret | null {
    const isName = result.refs.every(({ path }) => path === 'resource.name') && !this.#isMarked(keys);
    if (this.#refusesLiteral(keys)) return null;
    if (!isName && this.#isSecretPlace(this.#input, keys))
      return secretOfUnknown(result, result.refs.map(sourceOfResult));
    return this.#resultByForm(result, keys, isName);
  }

  /** Judges a value that waits for results as the written-out one would be, with a plain word for each result. */
  #resultByForm(result: Unknown, keys: Keys, isName: boolean): Secret | null {
    const { action } = this.#of;
    const hidesIt = action.traits?.findsSecretsByPlace === true;
    if (action.kind === 'read' || !(hidesIt || action.secretHints?.has(String(keys[0])))) return null;
    const isElement = isPosition(keys.at(-1) ?? '');
    const isSecretWith = (word: string) => {
      const sample = sampleOf(result, word);
      // In `--api-key={{ steps.key.resource.name }}`, the option only names a secret.
      if (typeof sample !== 'string' || (isElement && isName && sample.replace(/^[\w.-]+=/, '') === word)) return false;
      return hasSecretForm(sample, isElement);
    };
    if (!isSecretWith(PLAIN_WORD)) return null;
    const isWritten = isSecretWith(NO_SECRET);
    // Such a kind refuses the value in any case once it is known. Until then, only a written password needs hiding.
    if (!hidesIt && !isWritten) return null;
    const traced = sourcesIn(memberAt(this.#traced, keys) ?? null);
    const written = isWritten && traced.length === 0 ? [WRITTEN] : traced;
    return secretOfUnknown(result, [...written, ...result.refs.map(sourceOfResult)]).with({ isByForm: true });
  }

  #refusesLiteral(keys: Keys): boolean {
    const { kind, fieldMarks } = this.#of.action;
    return kind === 'ensure' && fieldMarks?.refusesLiteral?.(keys) === true;
  }

  #isMarked(keys: Keys): boolean {
    const { fieldMarks, secrets } = this.#of.action;
    return fieldMarks?.isSecret?.(keys) === true || secrets?.inputs?.includes(keys.join('.')) === true;
  }

  #isSecretPlace(root: Rendered, keys: Keys): boolean {
    return this.#isMarked(keys) || (this.#of.action.traits?.findsSecretsByPlace === true && isSecretPlace(root, keys));
  }

  /** A variable that reaches one secret place is secret everywhere. The trace also has the public ones. */
  #markVariables(root: Rendered, keys: Keys, secret: Rendered = null): void {
    if (this.#isSecretPlace(root, keys) || this.#of.action.fieldMarks?.isNewerSecret?.(keys, PLAIN_WORD))
      this.#of.environment.markSecret(sourcesIn([secret, memberAt(this.#traced, keys) ?? null]));
  }

  get #traced(): Rendered {
    this.#trace ??= this.#of.renderer.trace(this.#of.node);
    return this.#trace;
  }
}

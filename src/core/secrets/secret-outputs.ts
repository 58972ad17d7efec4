// An output is as hidden as its value would be in a step.

import type { Output, Step } from '../steps/step.ts';
import { type Keys, mapLeaves } from '../value-paths.ts';
import { REDACTED } from '../values/redaction-marks.ts';
import { display, isUnknown, type Json, type Value } from '../values/value.ts';
import { Secret, WRITTEN } from './secret.ts';
import { hasSecretForm } from './secret-forms.ts';
import { hideCopies, isSecretLeaf } from './secret-keys.ts';
import { isPublicText, isSecretField } from './secret-words.ts';

const ONE_EXPRESSION = /^\{\{(?!.*\{\{).*\}\}$/s;

type NamedOutput = Pick<Output, 'name' | 'value' | 'secrets'> & { readonly isSecret?: boolean };

/**
 * Hides each part that is a secret by its form, its key or the output's name, or that contains one of the `secrets`. An
 * output with such a part is secret.
 */
export function hideOutput<T extends NamedOutput>(output: T, secrets: readonly string[] = []): T {
  const root = { output: display(output.value) };
  const isSecret = (leaf: Value, keys: Keys) => {
    // A report shows the text around the results that a template waits for.
    const shown = isUnknown(leaf) && leaf.template !== null ? leaf.template.text : display(leaf);
    if (hideCopies(shown, secrets) !== shown) return true;
    // The result may turn out to be the name of a secret. It is judged once it is known.
    if (isUnknown(leaf) && (leaf.parts?.length === 1 || ONE_EXPRESSION.test(String(shown))))
      return hasSecretForm(String(shown), false);
    const isByName = keys.length === 0 && typeof shown === 'string' && isSecretField(output.name);
    return (isByName && !isPublicText(shown)) || isSecretLeaf(shown, root, ['output', ...keys]);
  };
  const found: Secret[] = [];
  const value = mapLeaves(output.value, (leaf, keys) => {
    if (!isSecret(leaf as Value, keys)) return leaf;
    found.push(Secret.of(display(leaf as Value), WRITTEN));
    return REDACTED;
  });
  if (found.length === 0) return output;
  return { ...output, value, isSecret: true, secrets: [...(output.secrets ?? []), ...found] };
}

/** Also hides what a step's secret field takes from the playbook. Variables and results carry a mark of their own. */
export function hideOutputs(outputs: readonly Output[], steps: readonly Step[]): readonly Output[] {
  const written = steps
    .flatMap(({ secrets }) => [...(secrets?.values() ?? [])])
    .filter(({ refs, sources }) => refs.length === 0 && sources.every((source) => !source.startsWith('env.')))
    .map((secret): Json | undefined => secret.reveal())
    .filter((value) => typeof value === 'string');
  return outputs.map((output) => hideOutput(output, written));
}

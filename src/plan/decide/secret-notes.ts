import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { placedSecrets } from '../../core/secrets/secret-sources.ts';
import type { Step } from '../../core/steps/step.ts';

/** Names each secret's source and destination, so that a reviewer sees where a playbook sends it. */
export function secretNotes(step: Step): readonly Diagnostic[] {
  return placedSecrets(step).map(({ place, secret }) =>
    diagnostic('SECRET_USED', `${place}: secret from ${secret.sources.join(', ')}`),
  );
}

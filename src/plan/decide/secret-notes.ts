import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { placedSecrets } from '../../core/secrets/secret-sources.ts';
import type { Step } from '../../core/steps/step.ts';

/**
 * One note for each secret that the step uses, with its source and the input that receives it. A reviewer can then see
 * where the playbook sends its secrets.
 */
export function secretNotes(step: Step): readonly Diagnostic[] {
  return placedSecrets(step)
    .filter(({ secret }) => !secret.isLookAlike)
    .map(({ place, secret }) => {
      // The step's fields say which steps such a secret comes from.
      const isRoutine = secret.sources.length > 0 && secret.sources.every((source) => source.startsWith('steps.'));
      return diagnostic('SECRET_USED', `${place}: secret from ${secret.sources.join(', ')}`, {
        inReport: { isRoutine },
      });
    });
}

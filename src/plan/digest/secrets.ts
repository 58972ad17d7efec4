import { placedSecrets } from '../../core/secrets/secret-sources.ts';
import { type JsonObject, sha256Hex } from '../../core/values/value.ts';
import type { PlannedStep } from '../step-run.ts';

/**
 * The names of the step's secret variables, and a hash of each hidden string's public text. `apply` reads the files
 * again, so only this notices an edit of the command around a token.
 */
export function digestedSecrets({ item, kind, change }: PlannedStep): JsonObject {
  const secrets = placedSecrets(item.step);
  if (secrets.length === 0 || kind === 'delete') return {};
  const variables = secrets.flatMap(({ secret }) => secret.variables);
  const texts = secrets.map(({ place, secret }) => {
    const hashed = JSON.stringify([secret.variables, secret.publicText()]);
    return [place, sha256Hex(hashed).slice(0, 16)];
  });
  return {
    ...(variables.length > 0 && { secret_variables: [...new Set(variables)].sort() }),
    ...(change !== 'none' && { around_secret: Object.fromEntries(texts) }),
  };
}

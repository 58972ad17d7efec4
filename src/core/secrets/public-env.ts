// The advice for an environment variable that is secret only because config.yaml does not call it public.

import { type Secret, variablesIn } from './secret.ts';

export function wayToPublicEnv(names: readonly string[], file = 'your config.yaml'): string {
  const [subject, object] = names.length === 1 ? [`${names[0]} is`, 'it'] : [`${names.join(' and ')} are`, 'them'];
  return `if ${subject} no secret, add ${object} to public_env in ${file}`;
}

/** The hint for a secret in a place that takes none. */
export function usePublicValue({ sources }: Pick<Secret, 'sources'>): string {
  const names = variablesIn(sources);
  const otherwise = 'if this one is no secret, rename it and keep it out of secret places';
  return `use a public value; ${names.length === 0 ? otherwise : wayToPublicEnv(names)}`;
}

import type { Kind, Names, Traits } from './kind.ts';

export const ORGANIZATION = 'organizations/123456789012';
export const BILLING_ACCOUNT = 'billingAccounts/0A1B2C-3D4E5F-6A7B8C';
/** It exists from the start, with its APIs, and no stack owns it. */
export const PROJECT_ID = 'acme-main';
export const PROJECT = `projects/${PROJECT_ID}`;
/** A group of Cloud Identity that exists from the start. */
export const STAFF = 'groups/staff';
export const REGION = 'europe-west1';
export const ZONE = 'europe-west1-b';
export const LOCATION = `${PROJECT}/locations/${REGION}`;

/** `words` are the action without `google.`, and without `.ensure`. */
export function google(id: string, words: string, input: Kind['input'], traits: Traits = {}): Kind {
  const [service, ...collections] = words.split('.');
  const action = /\.(link|enable|ensure_binding)$/.test(words) ? `google.${words}` : `google.${words}.ensure`;
  const type = `${service}.${collections.at(-1)}`;
  return { id, action, type, loop: 'Google: Writer', input, needs: [], mutableFields: [], ...traits };
}

/** A kind whose input starts with its full name. */
export function named(
  id: string,
  words: string,
  parent: string | ((names: Names) => string),
  fields: Kind['input'],
  traits: Traits,
): Kind {
  const input = (names: Names) => {
    const above = typeof parent === 'string' ? parent : parent(names);
    return { name: `${above}/${words.split('.').at(-1)}/${names.name}`, ...fields(names) };
  };
  return google(id, words, input, traits);
}

export const under = (collection: string, kind: string) => (names: Names) => `${collection}/${names.of(kind)}`;
export const nothing = () => ({});
export const DATA = { holdsData: true } as const;

import { ACTIONS, CURATED, GENERIC_KINDS } from '../actions.ts';
import { DEFAULT_KINDS } from '../inventory/inventory.ts';
import { serviceNames } from '../tables/tables.ts';

/** The names that shells complete. Kinds are written without `google.`. */
export const NAMES = {
  services: serviceNames,
  kindsAfter: (typed: string) => {
    const written = [...ACTIONS.keys()].map((action) => action.replace(/^google\.|\.\w+$/g, ''));
    return [...written, ...genericKinds(typed)];
  },
  listableKinds: (typed: string) => [...DEFAULT_KINDS, ...genericKinds(typed)],
};

/** Only one table is read: until the service is typed, the others are offered as `spanner.`. */
function genericKinds(typed: string): readonly string[] {
  const service = serviceNames().find((name) => typed.startsWith(`${name}.`));
  return service === undefined
    ? [...serviceNames().map((name) => `${name}.`), ...CURATED]
    : GENERIC_KINDS.kindsOf(service);
}

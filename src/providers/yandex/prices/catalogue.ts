import type { PriceCatalogue } from '../../../core/prices/catalogue.ts';
import { listOf, objectOf, omit } from '../../../core/values/value.ts';
import { ADDRESS_FIELDS } from '../machine/public-address.ts';
import { yandexPolicies } from '../policies.ts';
import { BILLING, folderOf, placeOf } from './formulas.ts';

export const yandexPrices: PriceCatalogue = {
  currency: 'RUB',
  asOf: '2026-07-29',
  billingOf: async (kind) => BILLING[kind],
  viewOf: (step, isNew) => {
    const { before, after } = yandexPolicies.viewOf(step, isNew);
    // Policies see only the inputs, but a price also depends on the status and on settings that no step declares.
    const { status = null, public_addresses = null } = objectOf(step.live?.resource);
    const { address_id = null } = step.live?.change.before ?? {};
    const others = { ...step.live?.undeclared?.({}).live, status, public_addresses, address_id };
    const isReaddressed = ADDRESS_FIELDS.some((field) => step.live?.change.diff[field] !== undefined);
    const kept = isReaddressed ? omit(others, ['public_addresses', 'address_id']) : others;
    return { before: before && { ...others, ...before }, after: isNew ? after : { ...kept, ...after } };
  },
  namesOf: ({ urn, id }, fields) => {
    const path = urn?.split(':')[3] ?? '';
    // A link to a folder finds any resource of a kind in it.
    return [path, folderOf(path), id ?? '', ...listOf(fields['public_addresses']).map(String)];
  },
  linkedName: (link) => link,
  placeOf,
  loadTable: async () => (await import('./unit-prices.ts')).table,
};

import type { JsonObject } from '../../../../../src/core/values/value.ts';
import {
  type Asset,
  type AuditEntry,
  type AuditNames,
  collectionOf,
} from '../../../../../src/providers/google/definition/audit-names.ts';
import type { Surroundings } from '../../../../../src/providers/google/definition/creator-marks.ts';

export const SHOP = 'projects/shop';

/** A result of an asset search in the project `shop`. */
export function asset(name: string, more: Partial<Asset> = {}): Asset {
  const empty = { service: '', type: '', title: '', description: '', labels: {}, attributes: {} };
  return { ...empty, name, isRead: false, home: SHOP, ...more };
}

/** The names of the resources that an entry in the log of `shop` changes. */
export function namesInEntry({ namesIn }: AuditNames, method: string, name: string, more: Partial<AuditEntry> = {}) {
  return namesIn?.({ method, name, project: 'shop', labels: {}, payload: {}, ...more });
}

/** `known` has the fields of resources by their names, and the responses to requests by their paths. */
export function surroundings(known: Record<string, JsonObject> = {}, others: readonly Asset[] = []): Surroundings {
  return {
    fieldsOf: async (one, name = one.name) => known[name] ?? {},
    get: async ({ path }) => known[path] ?? {},
    siblings: (_, collection) => others.filter(({ name }) => collectionOf(name) === collection),
    policyOf: async () => ({}),
    listBeside: async () => [],
    declaresList: () => false,
  };
}

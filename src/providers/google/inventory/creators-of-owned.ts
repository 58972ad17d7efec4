// Judges the resources that a stack owns, by what the log and the run know of them. It sends no request.
import type { Identified } from '../../../core/steps/action-spec.ts';
import type { ClaimedOrigins } from '../../../core/steps/catalogue.ts';
import { type JsonObject, lazily, objectOf, textAt } from '../../../core/values/value.ts';
import { GENERIC_KINDS } from '../actions.ts';
import { listNameOf } from '../definition/audit-names.ts';
import type { Surroundings } from '../definition/creator-marks.ts';
import { UNWATCHED } from '../services/unwatched-by-drift.ts';
import { projectOf } from '../tables/names.ts';
import { matchField, originOf } from './creators.ts';
import { plainAsset } from './neighbouring-resources.ts';

const SIGNS = Object.entries(UNWATCHED).flatMap(([words, signs]) => signs.map((sign) => ({ ...sign, words })));

function nameOf({ lastDesired, resourceId }: Identified): string {
  return textAt(objectOf(lastDesired), 'name') || (resourceId ?? '');
}

export function claimedOrigins(all: readonly Identified[]): ClaimedOrigins {
  const logged = lazily(() => new Map(all.map((one) => [nameOf(one), objectOf(one.lastDesired)])));
  const lists = lazily(() => Map.groupBy(logged().values(), (fields) => listNameOf(textAt(fields, 'name'))));
  const around: Surroundings = {
    fieldsOf: async (asset, name = asset.name) => (name === asset.name ? asset.attributes : (logged().get(name) ?? {})),
    policyOf: async () => ({}),
    get: async () => ({}),
    listBeside: async ({ name }) => lists().get(listNameOf(name)) ?? [],
    declaresList: () => true,
    siblings: () => [],
  };
  return {
    managerOf: async (owned, live) => {
      const service = GENERIC_KINDS.named(owned.resourceType)?.service;
      if (service === undefined) return null;
      const name = nameOf(owned);
      const asset = plainAsset(service, name, `projects/${projectOf(name)}`, objectOf(live ?? owned.lastDesired));
      return (await originOf(asset, around))?.managedBy ?? null;
    },
    unwatchedBeside: ({ resourceType, lastDesired }) => unwatchedBeside(resourceType, objectOf(lastDesired)),
  };
}

function unwatchedBeside(resourceType: string, fields: JsonObject): string | null {
  const rows = SIGNS.filter(({ kind }) => kind === resourceType);
  return rows.find(({ field }) => field === undefined || matchField(field, fields) !== null)?.words ?? null;
}

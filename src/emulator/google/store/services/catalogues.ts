// Google's catalogues of roles, machine types, GKE's versions and functions' runtimes. Each says no to what public
// sources show to be wrong, and yes to the rest.
import type { JsonObject } from '../../../json.ts';
import { isPredefinedRole } from '../../iam/bindings.ts';
import { ApiError } from '../../wire/errors.ts';
import { type Habits, idOf, type StoreRequest } from '../request.ts';
import { notFound } from './compute-catalog.ts';

export function predefinedRole({ name }: StoreRequest): JsonObject | undefined {
  if (!name.startsWith('roles/')) return undefined;
  if (!isPredefinedRole(name)) throw new ApiError('NOT_FOUND', `The role named ${name} was not found.`);
  return { name, stage: 'GA', etag: 'AA==' };
}

const SHARED_CORE = /^(f1-micro|g1-small|e2-(micro|small|medium))$/;
const SHAPED = /^[a-z][a-z\d]{1,5}-(standard|(high|mega|ultra|hyper|edge|max)(mem|[cgt]pu))-\d+[a-z\d-]*$|custom-|^x4-/;
/** Compute Engine's "Regions and zones" lists no N1 machines there. */
const WITHOUT_N1 = /^(europe-(west(8|9|10|12)|southwest1)|us-(east5|south1)|me-central\d|africa-south1)-/;

export function hasMachineType(type: string, zone: string): boolean {
  return (SHARED_CORE.test(type) || SHAPED.test(type)) && !(/^[nfg]1-/.test(type) && WITHOUT_N1.test(zone));
}

export const MACHINE_TYPES: Habits = {
  methods: {
    get: (request) => {
      const [name = '', zone] = [request.id, idOf(request, 'zones')];
      if (!hasMachineType(name, zone)) throw notFound(request);
      return { kind: 'compute#machineType', name, zone };
    },
  },
};

/** By GKE's release schedule, the extended support of each earlier minor version has ended. */
const OLDEST_GKE_MINOR = 30;
/** Google lists full versions. A minor version stands for all of its own. */
const GKE_VERSIONS = Array.from({ length: 12 }, (_, at) => `1.${OLDEST_GKE_MINOR + at}`).reverse();

export function isRetiredGkeVersion(version: string): boolean {
  return Number(/^1\.(\d+)/.exec(version)?.[1]) < OLDEST_GKE_MINOR;
}

export const SERVER_CONFIG: Habits = {
  methods: { list: () => ({ validMasterVersions: GKE_VERSIONS, validNodeVersions: GKE_VERSIONS }) },
};

/** From Cloud Run functions' "Runtime support". */
export const RETIRED_RUNTIMES =
  `nodejs6 nodejs8 nodejs10 nodejs12 nodejs14 nodejs16 nodejs18 python37 python38 go111 go113
  go116 go118 go119 go120 java11 dotnet3 dotnet6 php74 ruby26 ruby27 ruby30`.split(/\s+/);
const CURRENT_RUNTIMES = `nodejs20 nodejs22 nodejs24 nodejs26 python39 python310 python311 python312 python313 python314
  go121 go122 go123 go124 go125 go126 java17 java21 java25 dotnet8 dotnet10 php81 php82 php83 php84 php85 ruby32 ruby33
  ruby34 ruby40`.split(/\s+/);

export const RUNTIMES: Habits = {
  methods: {
    list: () => ({
      runtimes: [
        ...CURRENT_RUNTIMES.map((name) => ({ name, stage: 'GA', environment: 'GEN_2' })),
        ...RETIRED_RUNTIMES.map((name) => ({ name, stage: 'DECOMMISSIONED', environment: 'GEN_2' })),
      ],
    }),
  },
};

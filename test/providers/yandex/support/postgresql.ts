import { NETWORK } from '../../../support/yandex-services/documented.ts';
import { EVERYTHING, only, openServices, type Steps } from '../../../support/yandex-services/steps.ts';

export const PG_CLUSTER = 'managed-postgresql cluster';
export const BARE: Steps = {
  ...NETWORK,
  ...only(EVERYTHING, 'pg'),
  owner: ['postgresql.user', { cluster_dependency: 'pg', name: 'app' }],
};
export const POSTGRES: Steps = {
  ...BARE,
  ...only(EVERYTHING, 'db'),
  analyst: [
    'postgresql.user',
    { cluster_dependency: 'pg', name: 'analyst', permissions: ['shop'] },
    { protect: false },
  ],
};
export const openPostgres = () => openServices(POSTGRES, { services: { clusterNeedsUser: true } });
export const namesOf = (part: readonly Record<string, unknown>[] = []) => part.map(({ name }) => name);

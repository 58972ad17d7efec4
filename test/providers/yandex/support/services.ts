import { FOLDER } from '../../../support/cloud/yandex.ts';
import { NETWORK } from '../../../support/yandex-services/documented.ts';
import { EVERYTHING, only, type Steps, SUBNET } from '../../../support/yandex-services/steps.ts';

export const FAST = { operationPolls: 0 };

export const DATABASE = { ...NETWORK, ...only(EVERYTHING, 'pg') };

export const WITH_KEY: Steps = { secret: ['lockbox.secret', { name: 'app' }], ...only(EVERYTHING, 'account', 'key') };

export const WATCHED = {
  ...only(EVERYTHING, 'net', 'gateway', 'routes', 'sub', 'account', 'editor', 'zone', 'web', 'pg', 'db'),
  owner: ['postgresql.user', { cluster_dependency: 'pg', name: 'app', conn_limit: 20 }],
} as const;

export const IN_FOLDER = `--provider yandex --folder ${FOLDER} --credential sandbox`;

export const ROUTED = only(EVERYTHING, 'net', 'gateway', 'routes', 'sub');

export const RECORDS = only(EVERYTHING, 'net', 'zone', 'web');

export const APP: Steps = {
  app: ['serverless.container', { name: 'app', image: 'cr.yandex/x/app:1', environment: { A: '1' } }],
};

export const WITH_CLUSTER = { ...only(EVERYTHING, 'net', 'pg'), sub: ['vpc.subnet', SUBNET] } as const;

import { expect, it } from 'vitest';
import { merging } from '../../support/merging.ts';
import { describeEdits, fixed } from '../support/verdicts.ts';

const composerImage = (imageVersion: string) => ({ config: { softwareConfig: { imageVersion } } });

describeEdits('composer.environments', [
  ...fixed('config.nodeConfig.serviceAccount', 'config.encryptionConfig.kmsKeyName'),
  ...fixed('config.privateEnvironmentConfig.cloudSqlIpv4CidrBlock'),
  ['config.nodeConfig.network', 'a', 'b', 'fixed', composerImage('composer-2.9.1-airflow-2.9.3')],
  ['config.nodeConfig.network', 'a', 'b', 'update', composerImage('composer-3-airflow-2.9.3-build.1')],
  ['config.softwareConfig.imageVersion', 'composer-2.9.1-airflow-2.10.2', 'composer-2-airflow-2.10', 'same'],
  ['config.softwareConfig.imageVersion', 'composer-2.9.1-airflow-2.10.2', 'composer-2-airflow-2.1', 'update'],
]);

it('updates one aspect of a Composer environment at a time', async () => {
  const config = { nodeCount: 4, softwareConfig: { pypiPackages: { numpy: '>=2' } } };
  const { sent } = await merging(
    'composer.environments',
    { config, labels: { team: 'data' } },
    { config: { nodeCount: 3 } },
  );
  expect(sent.map(({ query }) => query?.['updateMask'])).toEqual([
    'config.nodeCount',
    'config.softwareConfig.pypiPackages',
    'labels',
  ]);
});

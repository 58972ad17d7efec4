import { describeEdits, fixed } from '../support/verdicts.ts';

describeEdits('spanner.instances', [
  ['config', 'eur3', 'nam3', 'elsewhere'],
  ['processingUnits', 3000, 1000, 'update'],
  ['processingUnits', 3000, 1000, 'moved', { autoscalingConfig: { autoscalingLimits: { maxNodes: 3 } } }],
]);

describeEdits('spanner.instances.databases', [
  ...fixed('databaseDialect', 'encryptionConfig.kmsKeyName'),
  ['extraStatements', ['a'], ['b'], 'elsewhere'],
]);

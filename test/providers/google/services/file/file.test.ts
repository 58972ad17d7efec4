import { describeEdits, fixed } from '../support/verdicts.ts';

describeEdits('file.instances', [
  ...fixed('tier', 'protocol', 'networks[].network', 'kmsKeyName', 'fileShares[].name', 'fileShares[].sourceBackup'),
  ['fileShares[]', { name: 'a', capacityGb: '1024' }, { name: 'a', capacityGb: 2048 }, 'update'],
]);

import { describeEdits, fixed } from '../support/verdicts.ts';

describeEdits('alloydb.clusters', fixed('encryptionConfig.kmsKeyName'));

import { describeEdits, fixed } from '../support/verdicts.ts';

describeEdits('firestore.databases', fixed('locationId', 'cmekConfig.kmsKeyName', 'databaseEdition'));

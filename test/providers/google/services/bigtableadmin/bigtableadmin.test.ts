import { describeEdits } from '../support/verdicts.ts';

describeEdits('bigtableadmin.instances.tables', [['columnFamilies.a.gcRule.maxNumVersions', 1, 2, 'elsewhere']]);

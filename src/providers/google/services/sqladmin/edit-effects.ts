import { valueAt } from '../../../../core/value-paths.ts';
import type { EditEffect, EditedValue, UpdateSides } from '../../../kit/edit-effects.ts';
import { within } from '../../generic/model/common-rules.ts';
import { WITH_REPLICAS } from './instance-updates.ts';
import { isPrimary } from './promotion.ts';

/** Common flags that the server takes while it runs. Only a further request would tell of the others. */
const DYNAMIC_FLAG =
  /\[(log_(?!bin)\w+|general_log|slow_query_log|long_query_time|(maintenance_)?work_mem|autovacuum_(analyze|vacuum)_\w+|cloudsql[._]iam_authentication)\]/;

const RESTARTS = 'restarts the instance, and ends its connections';

const isRunning = (_: EditedValue, { before }: UpdateSides) => valueAt(before, 'settings.activationPolicy') !== 'NEVER';

const isPromotion = ({ desired }: EditedValue) => isPrimary({ instanceType: desired });

export const INSTANCE_EFFECTS: readonly EditEffect[] = [
  {
    sort: 'irreversible',
    fields: ['databaseVersion'],
    consequence: "is an upgrade, which can't be undone",
    hint: `Try it on a clone first. The only way back is to restore a backup into a new instance. For a major version, a primary with older replicas needs ${WITH_REPLICAS}: true.`,
  },
  { sort: 'irreversible', fields: ['settings.autoUpgradeEnabled'], holdsFor: ({ desired }) => desired === true },
  {
    sort: 'restart',
    fields: [
      'databaseVersion',
      'maintenanceVersion',
      ...within('settings', ['tier', 'edition', 'availabilityType', 'locationPreference.zone', 'timeZone']),
      ...within('settings', ['databaseReplicationEnabled', 'locationPreference.followGaeApplication']),
      ...within('settings', ['dataCacheConfig', 'activeDirectoryConfig']),
      ...within('settings', ['ipConfiguration.privateNetwork', 'insightsConfig.queryStringLength']),
      ...within('settings.backupConfiguration', ['binaryLogEnabled', 'pointInTimeRecoveryEnabled']),
    ],
    consequence: RESTARTS,
    holdsFor: isRunning,
  },
  {
    sort: 'restart',
    fields: ['settings.connectionPoolConfig.connectionPoolingEnabled'],
    consequence: RESTARTS,
    holdsFor: (edit, instance) => isRunning(edit, instance) && edit.desired === true,
  },
  {
    sort: 'irreversible',
    fields: ['settings.ipConfiguration.privateNetwork'],
    consequence: "gives the instance a private address, which can't be taken away",
    holdsFor: ({ actual }) => !actual,
  },
  { sort: 'irreversible', fields: ['instanceType'], holdsFor: isPromotion },
  // Google documents this restart only for Compute's machines.
  {
    sort: 'restart',
    fields: ['settings.advancedMachineFeatures'],
    consequence: 'may restart the instance',
    holdsFor: isRunning,
  },
  { sort: 'restart', fields: ['instanceType'], consequence: 'may restart the instance', holdsFor: isPromotion },
  {
    sort: 'restart',
    fields: ['settings.databaseFlags'],
    consequence: 'may restart the instance',
    hint: "Google's list of database flags says which of them need a restart.",
    holdsFor: (edit, instance) => isRunning(edit, instance) && !DYNAMIC_FLAG.test(edit.path),
  },
];

import { objectOf } from '../../../../core/values/value.ts';
import { keepsWith, protects, shortens } from '../../../kit/dangers.ts';
import { withMask } from '../../generic/model/common-rules.ts';
import { type Completion, refine } from '../../generic/model/kind-rules.ts';
import type { Contents } from '../../generic/model/refused-delete.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('bigtableadmin', {
  product: 'Bigtable',
  fields: { '**.storageUtilizationGibPerNode': { zeroIsDefault: true } },
});

const protectedIn = (kind: string, what: string): Contents => ({
  kind,
  listsNamesOnly: true,
  isInTheWay: ({ deletionProtection }) => deletionProtection === true,
  remedy: `Turn deletionProtection off for those ${what} first.`,
});

const PROFILE_CHOICES = [
  ['multiClusterRoutingUseAny', 'singleClusterRouting'],
  ['priority', 'standardIsolation', 'dataBoostIsolationReadOnly'],
];

/** Bigtable refuses a mask that names the former choice beside the new one. */
const withoutFormerChoices: Completion = (request) => {
  const isSent = (field: string) => field in objectOf(request.body);
  const decided = PROFILE_CHOICES.filter((group) => group.some(isSent)).flat();
  return withMask(request, (paths) => paths.filter((path) => isSent(path) || !decided.includes(path)));
};

// The update method's description names column families only to say that it refuses them.
export const refinement = [
  refine('bigtableadmin.instances.tables', {
    changes: {
      fixed: ['columnFamilies'],
      changedElsewhere: {
        columnFamilies:
          'Add or change a family with `cbt createfamily` or `cbt setgcpolicy`, and plan again. With `cbt deletefamily`, you lose its data.',
      },
    },
    dangers: {
      'automatedBackupPolicy.retentionPeriod': [protects(), shortens],
      'changeStreamConfig.retentionPeriod': [keepsWith(), shortens],
    },
    deletion: {
      holdsData: true,
      guard: 'deletionProtection',
      refused: {
        contents: [protectedIn('bigtableadmin.instances.tables.authorizedViews', 'views')],
      },
    },
  }),
  refine('bigtableadmin.instances', {
    order: { otherApis: () => ['bigtable.googleapis.com'] },
    deletion: {
      holdsData: true,
      refused: {
        contents: [
          { kind: 'bigtableadmin.instances.clusters.backups', below: '/clusters/-' },
          protectedIn('bigtableadmin.instances.tables', 'tables'),
        ],
      },
    },
  }),
  refine('bigtableadmin.instances.appProfiles', { requests: { complete: { update: withoutFormerChoices } } }),
  refine('bigtableadmin.instances.clusters', {
    summary: 'node count {serveNodes}, {defaultStorageType}',
    deletion: { holdsData: true, refused: { contents: ['backups'] } },
    fields: {
      serveNodes: {
        moved: { by: 'autoscaler', onlyIn: ({ clusterConfig }) => 'clusterAutoscalingConfig' in Object(clusterConfig) },
      },
    },
  }),
  refine('bigtableadmin.instances.clusters.backups', {
    dangers: { expireTime: shortens },
    deletion: { holdsData: true },
  }),
  refine('bigtableadmin.instances.logicalViews', { deletion: { guard: 'deletionProtection' } }),
  refine('bigtableadmin.instances.materializedViews', { deletion: { guard: 'deletionProtection' } }),
  refine('bigtableadmin.instances.tables.authorizedViews', { deletion: { guard: 'deletionProtection' } }),
];

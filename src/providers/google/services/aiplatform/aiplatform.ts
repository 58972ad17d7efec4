import { type DangerRules, expiresAfter, expiresByDefault } from '../../../kit/dangers.ts';
import { VARIES } from '../../definition/field-facts.ts';
import { within } from '../../generic/model/common-rules.ts';
import { refine } from '../../generic/model/kind-rules.ts';
import { describeService } from '../../generic/model/service-rules.ts';
import { SAVED_COPY } from '../saved-copies.ts';
import { copiesObjects } from '../storage/object-sources.ts';

export const service = describeService('aiplatform', {
  product: 'Vertex AI',
  fields: { serviceAccount: { created: VARIES }, offlineStorageTtlDays: { zeroIsDefault: true } },
});

const FEATURE_TTL = expiresByDefault(4000);
const EXPIRY = { expireTime: expiresAfter, ttl: expiresAfter };
const MEMORY_EXPIRY = { ...EXPIRY, revisionExpireTime: expiresAfter, revisionTtl: expiresAfter };

const memoryTtls = (config: string): DangerRules => ({
  [`${config}.ttlConfig.defaultTtl`]: expiresAfter,
  [`${config}.ttlConfig.granularTtlConfig.createTtl`]: expiresAfter,
  [`${config}.ttlConfig.granularTtlConfig.generateCreatedTtl`]: expiresAfter,
  [`${config}.ttlConfig.granularTtlConfig.generateUpdatedTtl`]: expiresAfter,
  [`${config}.ttlConfig.memoryRevisionDefaultTtl`]: expiresByDefault('31536000s'),
});

export const refinement = [
  refine('aiplatform.datasets', { deletion: { holdsData: true } }),
  refine('aiplatform.featureOnlineStores', {
    deletion: { holdsData: true, refused: { contents: ['featureViews'], option: 'force' } },
  }),
  refine('aiplatform.featurestores', {
    dangers: { onlineStorageTtlDays: FEATURE_TTL },
    deletion: { holdsData: true, refused: { contents: ['entityTypes'], option: 'force' } },
  }),
  refine('aiplatform.featurestores.entityTypes', {
    dangers: { offlineStorageTtlDays: FEATURE_TTL },
    deletion: { holdsData: true, refused: { contents: ['features'], option: 'force' } },
  }),
  refine('aiplatform.indexes', {
    changes: {
      fixed: within('metadata.config', ['dimensions', 'distanceMeasureType', 'featureNormType', 'shardSize']),
      changeable: ['displayName'],
    },
    update: { ownUpdates: [['metadata']] },
    deletion: { holdsData: true },
  }),
  refine('aiplatform.memoryBanks', {
    dangers: memoryTtls('managedSemanticMemoryConfig'),
    deletion: { holdsData: true },
  }),
  refine('aiplatform.memoryBanks.memories', { dangers: MEMORY_EXPIRY }),
  refine('aiplatform.modelDeploymentMonitoringJobs', { dangers: { logTtl: expiresAfter } }),
  refine('aiplatform.metadataStores', { deletion: { holdsData: true } }),
  refine('aiplatform.models', { deletion: { holdsData: true } }),
  refine('aiplatform.ragCorpora', {
    deletion: { holdsData: true, refused: { contents: ['ragFiles'], option: 'force' } },
  }),
  refine('aiplatform.tensorboards', { deletion: { holdsData: true } }),
  refine('aiplatform.agents', { deletion: { refused: { contents: ['tasks'], option: 'force' } }, loses: 'its tasks' }),
  refine('aiplatform.featureGroups', { deletion: { refused: { contents: ['features'], option: 'force' } } }),
  refine('aiplatform.reasoningEngines', {
    loses: 'its sessions and memories',
    copies: copiesObjects(
      ...within('spec.packageSpec', ['pickleObjectGcsUri', 'dependencyFilesGcsUri', 'requirementsGcsUri']),
    ),
    dangers: memoryTtls('contextSpec.memoryBankConfig'),
    deletion: { refused: { contents: ['memories', 'sessions'], option: 'force' } },
  }),
  refine('aiplatform.reasoningEngines.memories', { dangers: MEMORY_EXPIRY }),
  refine('aiplatform.reasoningEngines.sessions', { dangers: EXPIRY, loses: 'its history' }),
  refine('aiplatform.collaborativeProjects', { loses: 'its memories' }),
  refine('aiplatform.datasets.datasetVersions', SAVED_COPY),
  refine('aiplatform.exampleStores', { loses: 'its examples' }),
  refine('aiplatform.featurestores.entityTypes.features', { loses: 'its values' }),
  refine('aiplatform.notebookRuntimes', { loses: 'the files on its disks' }),
  refine('aiplatform.publishers.files', { loses: 'its content' }),
  refine('aiplatform.ragCorpora.ragFiles', { loses: 'its content' }),
  refine('aiplatform.reasoningEngines.sandboxEnvironmentSnapshots', SAVED_COPY),
  refine('aiplatform.reasoningEngines.sandboxEnvironments', { loses: 'its files' }),
  refine('aiplatform.studies', { loses: 'its trials' }),
  refine('aiplatform.studies.trials', { loses: 'its measurements' }),
  refine('aiplatform.tensorboards.experiments', { loses: 'its measurements' }),
  refine('aiplatform.tensorboards.experiments.runs', { loses: 'its measurements' }),
  refine('aiplatform.tensorboards.experiments.runs.timeSeries', { loses: 'its measurements' }),
];

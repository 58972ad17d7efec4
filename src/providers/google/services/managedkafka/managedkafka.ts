import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('managedkafka', { product: 'Managed Kafka' });

export const refinement = [
  refine('managedkafka.clusters', { deletion: { holdsData: true } }),
  refine('managedkafka.clusters.topics', { deletion: { holdsData: true } }),
  refine('managedkafka.schemaRegistries', { deletion: { holdsData: true } }),
];

import type { Json, JsonObject } from '../../../core/value.ts';
import { refine } from '../generic/refine.ts';

const autoscaled = (_declared: Json, _live: Json | undefined, { autoscalingConfig }: JsonObject) =>
  autoscalingConfig === undefined ? null : 'autoscalingConfig';

const instance = refine('spanner.instances', {
  knownInDepth: true,
  fixed: ['config'],
  changedElsewhere: { config: 'Move the instance with `gcloud spanner instances move`, and plan again.' },
  uncertain: ['instanceType', 'tags'],
  movedByGoogle: { nodeCount: autoscaled, processingUnits: autoscaled },
  // Google answers the capacity in both units, and takes it in one.
  notSentBack: ['nodeCount', 'processingUnits'],
});

const database = refine('spanner.instances.databases', {
  knownInDepth: true,
  fixed: ['databaseDialect', 'encryptionConfig'],
  ordered: ['extraStatements'],
  changedElsewhere: {
    extraStatements:
      'Change the schema with `gcloud spanner databases ddl update`, and list extraStatements under create_only.',
  },
});

export const refinement = [instance, database];

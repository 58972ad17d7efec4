import { NEVER } from '../../definition/field-facts.ts';
import { refine } from '../../generic/model/kind-rules.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('firestore', {
  product: 'Firestore',
  hasWildcardIds: true,
  fields: { state: { outputOnly: true }, ttlConfig: { absent: NEVER } },
});

export const refinement = [
  refine('firestore.backups', { loses: 'the data that it has saved' }),
  refine('firestore.databases.changeStreams', { loses: 'the changes that it retains' }),
];

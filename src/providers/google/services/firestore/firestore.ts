import { NEVER } from '../../definition/field-facts.ts';
import { refine } from '../../generic/model/kind-rules.ts';
import { describeService } from '../../generic/model/service-rules.ts';
import { SAVED_COPY } from '../saved-copies.ts';

export const service = describeService('firestore', {
  product: 'Firestore',
  hasWildcardIds: true,
  fields: { state: { outputOnly: true }, ttlConfig: { absent: NEVER } },
});

export const refinement = [
  refine('firestore.backups', SAVED_COPY),
  refine('firestore.databases.changeStreams', { loses: 'the changes that it retains' }),
];

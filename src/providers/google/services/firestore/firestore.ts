import { NEVER } from '../../definition/field-facts.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('firestore', {
  product: 'Firestore',
  hasWildcardIds: true,
  fields: { state: { outputOnly: true }, ttlConfig: { absent: NEVER } },
});

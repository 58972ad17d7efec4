import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('firestore', {
  product: 'Firestore',
  reported: ['.state'],
  hasWildcardIds: true,
});

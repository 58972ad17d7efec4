import { describeEdits, swapped } from '../support/verdicts.ts';

const TRANSFORMS = swapped(
  'messageTransforms',
  { javascriptUdf: { code: 'a' } },
  { javascriptUdf: { code: 'b' } },
  'update',
);

describeEdits('pubsub.topics', [TRANSFORMS]);

describeEdits('pubsub.subscriptions', [
  TRANSFORMS,
  ['pushConfig.attributes', null, { 'x-goog-version': 'v1' }, 'same'],
]);

import { describeEdits } from '../support/verdicts.ts';

describeEdits('cloudscheduler.jobs', [
  ['httpTarget.uri', 'https://a.example/', 'https://a.example', 'same'],
  ['httpTarget.uri', 'https://a.example/?b', 'https://a.example?b', 'same'],
  ['httpTarget.uri', 'https://a.example/', 'https://a.example/b', 'update'],
  ['attemptDeadline', null, '60s', 'same', { pubsubTarget: { topicName: 't' } }],
]);

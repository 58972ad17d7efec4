import { describeEdits } from '../support/verdicts.ts';

describeEdits('storage.buckets', [
  ['lifecycle.rule[].condition', { age: 30 }, { age: 30, daysSinceNoncurrentTime: 0 }, 'update'],
]);

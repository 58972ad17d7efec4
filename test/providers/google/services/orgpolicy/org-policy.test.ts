import { describeEdits } from '../support/verdicts.ts';

const CONDITION = 'spec.rules[].condition.expression';
const tagged = (value: number) => `resource.matchTagId('tagKeys/1', 'tagValues/${value}')`;
const IN_OLDER_WORDS = "resource.matchLabels('labelKeys/1', 'labelValues/2')";

describeEdits('orgpolicy.policies', [
  [CONDITION, IN_OLDER_WORDS, tagged(2), 'same'],
  [CONDITION, IN_OLDER_WORDS, tagged(3), 'update'],
  ['spec.rules[].values.allowedValues', ['a', 'b'], ['b', 'a'], 'same'],
  ['dryRunSpec.rules[].values.deniedValues', ['a', 'b'], ['b', 'a'], 'same'],
]);
